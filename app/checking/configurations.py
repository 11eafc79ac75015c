"""Configuration invariants: quorums intersect, the window is respected, and each number has one configuration.

Raft has no window. Instead, the majorities of consecutive configurations must intersect. (Ongaro's dissertation, 4.1)

A configuration is a numbered set of voters with its phase-1 and phase-2 quorum sizes (`q1`, `q2`). It governs the
slots from `from_slot` on. A `seq` is an event's position in the simulation's event log.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.checking.groups import Group
from app.checking.verdict import INVALID, Verdict

KEEP_CONFIGURATIONS = 256


class Configurations:
    """Checks configuration events.

    _seen: number -> (the configuration, seq), for the last `KEEP_CONFIGURATIONS` configurations.
    _window: the number of slots between choosing a configuration and using it.
    _latest: Raft only: (number, configuration, seq) of the latest one.
    """

    def __init__(self) -> None:
        self._seen: dict[int, tuple[tuple[Any, ...], int]] = {}
        self._window = 0
        self._uses_terms = False
        self._latest: tuple[int, Group, int] | None = None
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "run-started": self._on_run_started,
            "configuration-in-force": self._on_configuration,
            "configuration-chosen": self._on_chosen,
        }

    def _on_run_started(self, seq: int, event: Any) -> list[Verdict]:
        self._window = int(event.constants.get("window", 0))
        self._uses_terms = bool(event.constants.get("terms", False))
        return []

    def _on_chosen(self, seq: int, event: Any) -> list[Verdict]:
        verdicts = self._on_configuration(seq, event)
        if event.from_slot < event.slot + self._window:
            fields: dict[str, str | int] = {
                "number": event.number,
                "slot": event.slot,
                "from_slot": event.from_slot,
                "window": self._window,
            }
            verdicts.append(
                Verdict("configurations", INVALID, seq, (seq,), "configuration-too-early", fields)
            )
        return verdicts

    def _on_configuration(self, seq: int, event: Any) -> list[Verdict]:
        current = (event.members, event.incarnations, event.q1, event.q2, event.from_slot)
        before, before_seq = self._seen.setdefault(event.number, (current, seq))
        if len(self._seen) > KEEP_CONFIGURATIONS:
            del self._seen[next(iter(self._seen))]
        fields: dict[str, str | int] = {"number": event.number}
        if before != current:
            return [Verdict("configurations", INVALID, seq, (before_seq, seq), "two-configurations", fields)]
        if event.q1 + event.q2 > len(event.members):
            return self._check_change(seq, event) if self._uses_terms and before_seq == seq else []
        fields |= {"q1": event.q1, "q2": event.q2, "members": len(event.members)}
        return [Verdict("configurations", INVALID, seq, (seq,), "quorums-do-not-meet", fields)]

    def _check_change(self, seq: int, event: Any) -> list[Verdict]:
        """Check that every quorum of a new Raft configuration intersects every quorum of the one before it."""
        members = dict(zip(event.members, event.incarnations, strict=True))
        new = Group(members, event.q1, event.q2, event.from_slot)
        previous, self._latest = self._latest, (event.number, new, seq)
        if previous is None or _quorums_intersect(previous[1], new):
            return []
        fields: dict[str, str | int] = {"number": event.number, "before": previous[0]}
        return [Verdict("configurations", INVALID, seq, (previous[2], seq), "majorities-do-not-meet", fields)]


def _quorums_intersect(old: Group, new: Group) -> bool:
    """Return whether every election quorum of either configuration shares a voter with every commit quorum of the other.

    A rejoin replaces one incarnation with a later one. The two never vote at the same time, so they count as one voter
    if nothing else changes.
    """
    shared = sum(1 for node, incarnation in old.members.items() if new.members.get(node) == incarnation)
    is_rejoin = len(old.members) == len(new.members) == shared + 1 and all(
        new.members.get(node, -1) >= incarnation for node, incarnation in old.members.items()
    )
    shared += is_rejoin
    only_old, only_new = len(old.members) - shared, len(new.members) - shared
    return all(
        max(0, old_size - only_old) + max(0, new_size - only_new) > shared
        for old_size, new_size in ((old.q1, new.q2), (old.q2, new.q1))
    )
