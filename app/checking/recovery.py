"""Checks recovery: after a restart or state transfer, a replica's state covers everything that it trimmed.

To trim is to delete the votes in old slots from disk. A `seq` is an event's position in the simulation's event log.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.checking.slots import Slots
from app.checking.verdict import INVALID, Verdict
from app.vocabulary.ids import NodeId

_DATA_LOSS_FAULTS = ("wipe", "bit-rot", "lost-fsync")
"""Faults that destroy persisted data."""


class Recovery:
    """Tracks how far each replica has trimmed. It must see an event before `Slots` moves the replica's position.

    _trimmed: replica -> (highest trimmed slot, seq).
    _reached: see `Slots.reached`.
    """

    def __init__(self, slots: Slots) -> None:
        self._trimmed: dict[NodeId, tuple[int, int]] = {}
        self._reached = slots.reached
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "votes-trimmed": self._on_trimmed,
            "replica-started": self._on_started,
            "state-received": self._on_state,
            "fault-began": self._on_fault,
        }

    def _on_trimmed(self, seq: int, event: Any) -> list[Verdict]:
        reached, reached_seq = self._reached.get(event.node, (event.last, 0))
        if event.last > reached:
            fields: dict[str, str | int] = {"node": event.node, "slot": event.last, "applied": reached}
            return [Verdict("recovery", INVALID, seq, (reached_seq, seq), "trimmed-before-applied", fields)]
        before = self._trimmed.get(event.node, (0, 0))
        if event.last > before[0]:
            self._trimmed[event.node] = (event.last, seq)
        return []

    def _on_started(self, seq: int, event: Any) -> list[Verdict]:
        trimmed, trimmed_seq = self._trimmed.get(event.node, (0, 0))
        if event.applied >= trimmed:
            return []
        fields: dict[str, str | int] = {"node": event.node, "slot": event.applied, "trimmed": trimmed}
        return [Verdict("recovery", INVALID, seq, (trimmed_seq, seq), "trimmed-before-saved", fields)]

    def _on_state(self, seq: int, event: Any) -> list[Verdict]:
        reached, reached_seq = self._reached.get(event.node, (0, 0))
        if event.slot < reached:
            fields: dict[str, str | int] = {"node": event.node, "slot": event.slot, "before": reached}
            return [Verdict("recovery", INVALID, seq, (reached_seq, seq), "state-went-back", fields)]
        return []

    def _on_fault(self, seq: int, event: Any) -> list[Verdict]:
        if event.fault in _DATA_LOSS_FAULTS:
            for node in event.nodes:
                self._trimmed.pop(node, None)
        return []
