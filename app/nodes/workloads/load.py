"""Building blocks for generating a workload's operations."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from msgspec import Struct

from app.simulation.randomness import Stream
from app.vocabulary.ids import NodeId

Operation = tuple[str, Any]
"""A function `f` and its `value`, as in a Jepsen history."""


class Load(Struct):
    """The input of a workload's generator.

    Attributes:
        key_count, max_writes_per_key: 0 selects the workload's default.
        node: The node that will receive the next operation.
    """

    rng: Stream
    key_count: int
    max_writes_per_key: int
    max_txn_length: int
    node: NodeId = ""


class Keys:
    """A fixed number of active keys. Low positions are used more often, and a key is replaced after enough writes."""

    def __init__(self, load: Load, default_count: int, default_writes: int) -> None:
        self._rng, self._writes_max = load.rng, load.max_writes_per_key or default_writes
        self.active = list(range(load.key_count or default_count))
        self.writes = dict.fromkeys(self.active, 0)

    def _position(self) -> int:
        return min(self._rng.uniform_int(0, len(self.active) - 1) for _ in range(2))

    def read(self) -> int:
        return self.active[self._position()]

    def write(self) -> tuple[int, int]:
        """Return a key, and a value that it never had."""
        position = self._position()
        key = self.active[position]
        self.writes[key] += 1
        if self.writes[key] >= self._writes_max:
            self.active[position] = len(self.writes)
            self.writes[len(self.writes)] = 0
        return key, self.writes[key]


def with_reads(updates: Iterator[Operation], rng: Stream) -> Iterator[Operation]:
    """Mix updates and reads evenly. An update comes first, so that even a short test has one."""
    for update in updates:
        yield update
        while rng.chance_ppm(500_000):
            yield "read", None
