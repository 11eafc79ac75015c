"""Applies chosen values in slot order. Shared by all log replication protocols.

A value is a batch of requests. "Chosen" is the Paxos term for committed, and a slot is a log index.
"""

from __future__ import annotations

from typing import Any
from zlib import crc32

import msgspec
from msgspec import Struct

from app.consensus.configuration import Configurations, Reconfigure
from app.consensus.values import mark_of
from app.vocabulary.replicated import Outcome, StateMachine, Value

_encode = msgspec.msgpack.Encoder().encode
_marks: dict[int, tuple[Value, int]] = {}
"""The marks of recent values, by identity, because all replicas apply the same object. An entry keeps its value alive."""
MARKS_MAX = 256


def _cache_mark(value: Value) -> tuple[Value, int]:
    if len(_marks) >= MARKS_MAX:
        _marks.clear()
    known = _marks[id(value)] = (value, mark_of(value))
    return known


class Snapshot(Struct, frozen=True, array_like=True, gc=False):
    """The state machine after `slot`.

    digest: checksum of the log up to `slot`. See `Chosen.digest`.
    configurations: those that may govern later slots. See `Configurations.snapshot`.
    """

    slot: int
    digest: int
    state: Any
    configurations: tuple[Any, ...] = ()


class Chosen:
    """One replica's chosen values and the state machine they are applied to.

    chosen: slot -> value, from slot `first` on. Earlier slots are trimmed.
    chosen_to: the end of the gapless prefix of chosen slots known here.
    applied: the last applied slot.
    known_to: the highest slot that another replica has reported as chosen.
    digest: checksum of all values and results up to `applied`.
    marks: the checksums of the values that the last call of `apply` applied.
    configurations: the voters for the slots after `applied`.
    news: (slot, value, outcomes) of the slots applied since the consumer last cleared the list.
    """

    __slots__ = (
        "applied",
        "chosen",
        "chosen_to",
        "configurations",
        "digest",
        "first",
        "known_to",
        "machine",
        "marks",
        "news",
    )

    def __init__(
        self, machine: StateMachine, snapshot: Snapshot | None, configurations: Configurations
    ) -> None:
        self.machine = machine
        self.configurations = configurations
        self.chosen: dict[int, Value] = {}
        self.chosen_to = self.known_to = self.applied = 0
        self.digest = 0
        self.marks: tuple[int, ...] = ()
        self.first = 1
        self.news: list[tuple[int, Value, tuple[Outcome, ...]]] = []
        if snapshot is not None:
            self.install(snapshot)

    def choose(self, slot: int, value: Value) -> None:
        """Record that `value` is chosen in `slot`."""
        if slot <= self.chosen_to or slot in self.chosen:
            return
        chosen, up_to = self.chosen, self.chosen_to
        chosen[slot] = value
        while up_to + 1 in chosen:
            up_to += 1
        self.chosen_to = up_to
        if self.known_to < self.chosen_to:
            self.known_to = self.chosen_to

    def apply(self) -> list[tuple[int, Value, tuple[Outcome, ...]]]:
        """Apply the gapless prefix of chosen values. Return the newly applied slots with their outcomes."""
        applied: list[tuple[int, Value, tuple[Outcome, ...]]] = []
        machine, configurations = self.machine, self.configurations
        slot, marks = self.applied, []
        while slot < self.chosen_to:
            slot += 1
            value = self.chosen[slot]
            outcomes, answers = [], []
            for request in value:
                # The protocol handles reconfiguration itself. Everything else goes to the state machine.
                if type(request.op) is Reconfigure:
                    outcome = configurations.apply(slot, request.op)
                else:
                    outcome = machine.apply(slot, request)
                outcomes.append(outcome)
                answers.append((outcome.status, outcome.result))
            if len(configurations.held) > 1:
                configurations.settle(slot)
            _, mark = _marks.get(id(value)) or _cache_mark(value)
            marks.append(mark)
            self.digest = crc32(_encode(answers), self.digest ^ mark)
            applied.append((slot, value, tuple(outcomes)))
        self.applied, self.marks = self.chosen_to, tuple(marks)
        self.news += applied
        return applied

    def checksum(self) -> int:
        """Return a checksum of the applied log, its results and the resulting state."""
        return self.digest ^ self.machine.checksum()

    def snapshot(self) -> Snapshot:
        """Return a snapshot as of `applied`."""
        return Snapshot(self.applied, self.digest, self.machine.snapshot(), self.configurations.snapshot())

    def install(self, snapshot: Snapshot) -> None:
        """Restore the state from a snapshot."""
        self.machine.restore(snapshot.state)
        self.configurations.restore(snapshot.configurations)
        slot = snapshot.slot
        self.applied = self.chosen_to = slot
        self.digest = snapshot.digest
        self.trim(slot)
        while self.chosen_to + 1 in self.chosen:
            self.chosen_to += 1
        self.known_to = max(self.known_to, self.chosen_to)

    def trim(self, up_to: int) -> None:
        """Discard the values up to slot `up_to`. A replica that needs them gets a snapshot instead."""
        chosen = self.chosen
        for slot in range(self.first, min(up_to, self.chosen_to) + 1):
            chosen.pop(slot, None)
        self.first = max(self.first, up_to + 1)

    def values_from(self, slot: int, at_most: int) -> tuple[Value, ...]:
        """Return up to `at_most` consecutive chosen values, starting at `slot`, which must not be trimmed."""
        end = min(self.chosen_to, slot + at_most - 1)
        return tuple([self.chosen[number] for number in range(slot, end + 1)])
