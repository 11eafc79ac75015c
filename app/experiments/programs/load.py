"""The operations that each workload generates, as `(f, value)`. See `app.consensus.external.workloads`."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import count
from typing import Any

from app.experiments.programs.options import TestOptions
from app.simulation.randomness import Stream

Operation = tuple[str, Any]

REGISTER_VALUES = 5
OPERATIONS_PER_REGISTER = 60
"""lin-kv then moves to a new key, which keeps the linearizability check short."""


class Keys:
    """A fixed number of active keys. Low positions are used more often, and a key is replaced after enough writes."""

    def __init__(self, rng: Stream, active: int, writes_max: int) -> None:
        self._rng, self._writes_max = rng, writes_max
        self.active = list(range(active))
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


def _echo(options: TestOptions, rng: Stream) -> Iterator[Operation]:
    return (("echo", f"Message {number}") for number in count(1))


def _unique_ids(options: TestOptions, rng: Stream) -> Iterator[Operation]:
    return (("generate", None) for _ in count())


def _with_reads(updates: Iterator[Operation], rng: Stream) -> Iterator[Operation]:
    """Mix updates and reads evenly. An update comes first, so that even a short test has one."""
    for update in updates:
        yield update
        while rng.chance_ppm(500_000):
            yield "read", None


def _set(f: str) -> Callable[[TestOptions, Stream], Iterator[Operation]]:
    return lambda options, rng: _with_reads(((f, element) for element in count()), rng)


def _counter(lowest: int) -> Callable[[TestOptions, Stream], Iterator[Operation]]:
    return lambda options, rng: _with_reads((("add", rng.uniform_int(lowest, 4)) for _ in count()), rng)


def _lin_kv(options: TestOptions, rng: Stream) -> Iterator[Operation]:
    keys = Keys(rng, options.key_count or 1, options.max_writes_per_key or OPERATIONS_PER_REGISTER)
    latest: dict[int, int] = {}
    while True:
        key, value = keys.write()[0], rng.uniform_int(0, REGISTER_VALUES - 1)
        f = rng.pick(("read", "read", "write", "cas")) if key in latest else "write"
        if f == "read":
            yield f, [key, None]
            continue
        expected = rng.pick((latest.get(key), rng.uniform_int(0, REGISTER_VALUES - 1)))
        yield f, [key, value if f == "write" else [expected, value]]
        if f == "write" or expected == latest[key]:
            latest[key] = value


def _transactions(write: str) -> Callable[[TestOptions, Stream], Iterator[Operation]]:
    def generate(options: TestOptions, rng: Stream) -> Iterator[Operation]:
        keys = Keys(rng, options.key_count or 10, options.max_writes_per_key or 16)
        while True:
            steps = range(rng.uniform_int(1, options.max_txn_length))
            yield (
                "txn",
                [
                    ["r", keys.read(), None] if rng.chance_ppm(500_000) else [write, *keys.write()]
                    for _ in steps
                ],
            )

    return generate


class Load:
    """The operations of one test."""

    def __init__(self, options: TestOptions, rng: Stream) -> None:
        self._workload, self._rng = options.settings.workload, rng
        self._logs = Keys(rng, options.key_count or 4, options.max_writes_per_key or 256)
        self._assigned: dict[str, None] = {}
        self._operations = _GENERATORS[self._workload](options, rng) if self._workload != "kafka" else None

    def next(self, node: str) -> Operation:
        """Return the next operation, which a client of `node` will perform."""
        if self._operations is not None:
            return next(self._operations)
        if node not in self._assigned or self._rng.chance_ppm(100_000):
            self._assigned[node] = None
            keys = self._rng.shuffle(self._logs.active)[: self._rng.uniform_int(1, len(self._logs.active))]
            return "assign", [str(key) for key in sorted(keys)]
        if self._rng.chance_ppm(500_000):
            return "poll", [["poll"]]
        key, message = self._logs.write()
        return "send", [["send", str(key), message]]


_GENERATORS: dict[str, Callable[[TestOptions, Stream], Iterator[Operation]]] = {
    "echo": _echo,
    "unique-ids": _unique_ids,
    "broadcast": _set("broadcast"),
    "g-set": _set("add"),
    "g-counter": _counter(0),
    "pn-counter": _counter(-5),
    "lin-kv": _lin_kv,
    "txn-rw-register": _transactions("w"),
    "txn-list-append": _transactions("append"),
}
