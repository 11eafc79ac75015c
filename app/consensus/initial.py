"""An initial state with all omitted values filled in, the rules that it breaks, and the event that reports it.

As elsewhere, a Raft term is a ballot's round, the vote is its node, and "chosen" means committed.
"""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from app.consensus.events import ValueLabels, ballot_fields
from app.consensus.keys import Put
from app.i18n import translate_code
from app.vocabulary.base import Change, Changes, Event, Label, Operation
from app.vocabulary.ids import Ballot, NodeId
from app.vocabulary.replicated import Request, Value

NO_OP = "noop"

Place = tuple[NodeId, int | str]
"""A node with a log index, the name of a field, or "" for the node itself."""


class Problem(Struct, frozen=True):
    """A broken rule.

    rule: selects the message `initial-RULE`, whose arguments are `fields`.
    cells: the entries and fields that break it together.
    """

    rule: str
    cells: tuple[Place, ...]
    fields: Mapping[str, object]

    def sentence(self) -> str:
        return translate_code("initial", self.rule, self.fields)


class Stored(Struct, frozen=True):
    """A log entry or an accepted value. `chosen` is whether its replica knows that."""

    ballot: Ballot
    value: str
    chosen: bool = False


class ReplicaState(Struct, frozen=True):
    """One replica. `log` maps indexes to entries, in order.

    learned: slot -> a value that it knows to be chosen, but has not accepted.
    """

    promised: Ballot
    log: dict[int, Stored]
    leader: bool = False
    down: bool = False
    learned: dict[int, str] = {}


class State(Struct, frozen=True):
    """All voters. Having no `problems` does not prove that a run can reach the state.

    replicas: as far as they could be read, even if there are problems.
    chosen: index -> the value that is certainly chosen there, and a ballot from which on no other can be.
    """

    replicas: dict[NodeId, ReplicaState] = {}
    chosen: dict[int, Stored] = {}
    problems: tuple[Problem, ...] = ()


class GivenCommand(Operation, frozen=True, tag="given-command"):
    """A command that only has a name, such as `add` in an exam question. Applying it changes nothing."""

    name: str

    def label(self) -> Label:
        return ("command", self.name)


def log_value(text: str) -> Value:
    """Convert an entry's text to the value in the log."""
    key, equals, value = text.partition("=")
    if equals and key.strip():
        return (Request("", 0, Put(key.strip(), value.strip())),)
    return () if text == NO_OP else (Request("", 0, GivenCommand(text)),)


class StateGiven(Event, frozen=True, tag="state-given"):
    """The disks hold the scenario's initial state. Emitted once, before the nodes start.

    promises: (node, its promise, or its term and vote).
    votes: (node, slot, ballot, value, checksum of the value) for each stored entry, in slot order.
    chosen: (slot, ballot, checksum) for each value that is certainly chosen.
    """

    LANDMARK = True
    promises: tuple[tuple[NodeId, Ballot], ...]
    votes: tuple[tuple[NodeId, int, Ballot, ValueLabels, int], ...]
    chosen: tuple[tuple[int, Ballot, int], ...]

    def changes(self) -> Changes:
        changes: list[Change] = [
            ("node", node, {"promised": ballot_fields(ballot)}) for node, ballot in self.promises
        ]
        for node, slot, ballot, value, _ in self.votes:
            vote = {"slot": slot, "node": node, "ballot": ballot_fields(ballot), "value": value}
            changes.append(("vote", f"{slot}/{node}", vote))
        return changes
