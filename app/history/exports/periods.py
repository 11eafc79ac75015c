"""Turn changes of the cluster state into periods in which a field had one value.

Fields keep their names, except where the obvious query would then be wrong. What a node only believes, or Kubernetes
has only been told, says so in its name. `leader` and `running_on` give the facts.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import count
from typing import Any, NamedTuple

import msgspec

from app.vocabulary.base import Change, ClusterState
from app.vocabulary.state import fold

ONLY_IN_THE_LOG = frozenset({"message", "request", "vote", "commit", "placement", "Event", "Lease"})
"""Kinds that repeat an entry. Most stay in the state for as long as the dashboard needs them, which means nothing."""
REPORT_KINDS = frozenset({"figures", "episode", "problem", "outage", "backends"})
"""An outage stays in the state after its end, and a later release may correct it. The SQL views have the report."""
OMITTED_KINDS = ONLY_IN_THE_LOG | REPORT_KINDS
ONLY_FIELD = {"configuration": "members", "fault": "fault", "key": "value", "partition": "groups"}
"""Kinds with one row per period, so that a query can count them. The entry that began the period has the other fields."""
BELIEFS = ("leader", "leading", "role")
"""The fields of a replica's memory that are outdated while it is paused or cut off."""
INTEGER_RANGE = range(-(2**63), 2**63)

Fact = tuple[str, str, str, Any]
"""(kind, id, field, value)"""
Source = tuple[str, str, str]
"""A field of the cluster state that gives rise to facts: (kind, id, name)."""
LEADER: Source = ("tally", "leadership", "leader")


class Start(NamedTuple):
    """number: the period's position among all starts. is_earlier: it began before the export does."""

    number: int
    at_us: int
    seq: int
    is_earlier: bool


Period = tuple[Fact, Start]


class Periods:
    """Follows the cluster state, and holds only the periods that have not ended."""

    def __init__(self) -> None:
        self._state: ClusterState = {}
        self._open: dict[Source, dict[Fact, Start]] = {}
        self._numbers = count(1)

    def apply(self, changes: Iterable[Change]) -> Iterable[Source]:
        """Fold the changes of one entry. Return the fields that they have changed, to be passed to `update`."""
        changed: dict[Source, None] = {}
        for change in changes:
            kind, id_, fields = change
            if kind in OMITTED_KINDS:
                continue
            before = self._state.get(kind, {}).get(id_, {})
            for name in before if fields is None else fields:
                if fields is None or fields[name] != before.get(name):
                    changed[kind, id_, name] = None
            if (kind, id_, "state") in changed and kind == "node":
                changed["memory", id_, "running"] = None
            if kind == "configuration":  # Replicas have no leader until their first election.
                changed[LEADER] = None
            fold(self._state, (change,))
        return changed

    def update(self, source: Source, at_us: int, seq: int, is_earlier: bool = False) -> list[Period]:
        """Start the periods of a field's new value, and return those that it ends."""
        before = self._open.pop(source, {})
        current = {
            fact: before.pop(fact) if fact in before else Start(next(self._numbers), at_us, seq, is_earlier)
            for fact in dict.fromkeys(facts_of(self._state, *source))
        }
        if current:
            self._open[source] = current
        return list(before.items())

    def ongoing(self) -> Iterator[Period]:
        """Yield the periods that have not ended."""
        for periods in self._open.values():
            yield from periods.items()


def facts_of(state: ClusterState, kind: str, id_: str, name: str) -> Iterable[Fact]:
    """Return the rows that stand for one field of an entity."""
    value = state.get(kind, {}).get(id_, {}).get(name)
    if (kind, id_, name) == LEADER:
        return [("cluster", "cluster", "leader", value) if value else ("cluster", "cluster", "no_leader", 1)]
    if value is None or ONLY_FIELD.get(kind, name) != name:
        return ()
    if (kind, name) == ("memory", "running"):
        is_up = state.get("node", {}).get(id_, {}).get("state") == "up"
        return [("Pod", row[0], "running_on", id_) for row in value if is_up]
    if kind == "memory" and name in BELIEFS:
        name = f"believed_{name}"
    elif (kind, id_) == ("configuration", "next"):
        name = f"next_{name}"
    elif name == "status" and kind[:1].isupper():
        name = "reported"
    return ((kind, id_, path, leaf) for path, leaf in _leaves(name, value))


def _leaves(path: str, value: Any) -> Iterator[tuple[str, Any]]:
    """Yield the dotted path and SQL value of each leaf. Conditions are named by type, and other lists stay JSON."""
    if path == "reported.conditions" and _are_conditions(value):
        value = {one["type"]: one | {"type": None} for one in value}
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from _leaves(f"{path}.{name}", inner)
    elif isinstance(value, str | float) or (isinstance(value, int) and value in INTEGER_RANGE):
        yield path, value
    elif value is not None:
        yield path, msgspec.json.encode(value).decode()


def _are_conditions(value: Any) -> bool:
    """A custom resource may have anything in their place."""
    return isinstance(value, list) and all(
        isinstance(one, dict) and isinstance(one.get("type"), str) for one in value
    )
