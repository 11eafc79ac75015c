"""Configurations and quorum arithmetic: who votes in each slot, and how many votes are needed.

"Paxos Made Simple", section 3: the state after command i specifies the servers that execute instance i + alpha.
Howard, Malkhi and Spiegelman, "Flexible Paxos" (2016): only phase-1 and phase-2 quorums need to intersect.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

from msgspec import Struct

from app.consensus.events import ConfigurationChosen, ConfigurationInForce, LearnerAdded, LearnerGone
from app.i18n import translate
from app.vocabulary.base import Label, Operation
from app.vocabulary.ids import Ballot, NodeId
from app.vocabulary.replicated import Outcome

MARK = "+"
"""Separates the node name from its incarnation in a proposer name. Node names never contain it."""


class VoterId(Struct, frozen=True, array_like=True, gc=False):
    """The identity of a voter. A node that loses its disk becomes a different acceptor, with a new incarnation.

    incarnation: 0 initially, incremented each time the node rejoins.
    token: a random number that the node drew when it found its disk blank, or 0 for incarnation 0. It lets the node
    tell its own membership from one granted before an earlier wipe.
    """

    node: NodeId
    incarnation: int = 0
    token: int = 0


class Configuration(Struct, frozen=True, array_like=True, dict=True):
    """The acceptors for the slots from `from_slot` up to the next configuration.

    quorum1, quorum2: the requested quorum sizes, or 0 for a majority.
    learners: nodes that receive the log but never vote.
    q1, q2: the number of promises that elect a leader, and of votes that choose a value.
    """

    number: int
    members: tuple[VoterId, ...]
    quorum1: int = 0
    quorum2: int = 0
    from_slot: int = 1
    learners: tuple[NodeId, ...] = ()

    # Cached, because they are used for every vote and heartbeat reply.

    @cached_property
    def q1(self) -> int:
        return self.quorum1 or len(self.members) // 2 + 1

    @cached_property
    def q2(self) -> int:
        return self.quorum2 or len(self.members) // 2 + 1

    @cached_property
    def nodes(self) -> tuple[NodeId, ...]:
        return tuple([member.node for member in self.members])

    @cached_property
    def incarnations(self) -> dict[tuple[NodeId, int], None]:
        """The members as (node, incarnation), in order."""
        return dict.fromkeys([(member.node, member.incarnation) for member in self.members])

    def member_of(self, node: NodeId) -> VoterId | None:
        for member in self.members:
            if member.node == node:
                return member
        return None

    def has_member(self, node: NodeId, incarnation: int) -> bool:
        """Return whether this incarnation of the node is a member. Only its votes and promises count."""
        return (node, incarnation) in self.incarnations

    def promised_by(self, incarnations: Mapping[NodeId, int]) -> bool:
        """Return whether these acceptors (node -> incarnation) form a phase-1 quorum."""
        return self._count(incarnations) >= self.q1

    def in_force(self) -> ConfigurationInForce:
        """Return the event announcing that this configuration governs every open slot."""
        incarnations = tuple([member.incarnation for member in self.members])
        return ConfigurationInForce(self.number, self.nodes, incarnations, self.q1, self.q2, self.from_slot)

    def _count(self, incarnations: Mapping[NodeId, int]) -> int:
        return sum(1 for member in self.members if incarnations.get(member.node, -1) == member.incarnation)

    def count_members(self, nodes: Sequence[NodeId]) -> int:
        """Return how many of these nodes are members."""
        return sum(1 for member in self.members if member.node in nodes)


class Reconfigure(Operation, frozen=True, tag="reconfigure"):
    """A membership change. It is chosen like any other value and takes effect `alpha` slots later.

    number: must be the latest configuration's number plus one. Otherwise the change is outdated and has no effect.
    change: "add", "remove", "learn" or "rejoin".
    member: the affected node.
    members, quorum1, quorum2: as in `Configuration`. The learners are derived from the change.
    """

    number: int
    change: str
    member: NodeId
    members: tuple[VoterId, ...]
    quorum1: int = 0
    quorum2: int = 0

    def label(self) -> Label:
        return ("reconfigure", self.number, self.change, self.member)


class Configurations:
    """The configurations that may govern an open slot, according to the locally applied log.

    alpha: the number of slots between choosing a configuration and using it. Slot i is proposed only after slot i -
    alpha is applied, so the proposer always knows its configuration.
    held: the configurations in slot order. The first governs the slot after the last applied one.
    admitted: node -> its latest identity that has been a member.
    """

    __slots__ = ("admitted", "alpha", "held")

    def __init__(self, alpha: int, first: Configuration) -> None:
        self.alpha = alpha
        self.held: tuple[Configuration, ...] = (first,)
        self.admitted = {member.node: member for member in first.members}

    @property
    def current(self) -> Configuration:
        """The configuration of the slot after the last applied one."""
        return self.held[0]

    @property
    def latest(self) -> Configuration:
        """The last chosen configuration. Unless it is `current`, it has not taken effect yet."""
        return self.held[-1]

    def at(self, slot: int) -> Configuration:
        """Return the configuration of an unapplied slot at most `alpha` after the last applied one."""
        held = self.held
        if len(held) > 1:
            for configuration in reversed(held):
                if configuration.from_slot <= slot:
                    return configuration
        return held[0]

    def nodes(self) -> tuple[NodeId, ...]:
        """Return the voters of all held configurations."""
        if len(self.held) == 1:
            return self.held[0].nodes
        return tuple(dict.fromkeys(node for configuration in self.held for node in configuration.nodes))

    def recipients(self) -> tuple[NodeId, ...]:
        """Return the nodes that receive the log: voters and learners."""
        held = self.held
        if len(held) == 1 and not held[0].learners:
            return held[0].nodes
        learners = [node for configuration in held for node in configuration.learners]
        return tuple(dict.fromkeys([*self.nodes(), *learners]))

    def is_member(self, node: NodeId) -> bool:
        return any(configuration.member_of(node) is not None for configuration in self.held)

    def first_slot_of(self, slot: int) -> int:
        """Return the first slot governed by a configuration chosen in `slot`. ("Paxos Made Simple", section 3)"""
        return slot + self.alpha

    def apply(self, slot: int, op: Reconfigure) -> Outcome:
        """Apply a change. Reject it if its number is not the next one or the previous change is still pending."""
        latest = self.latest
        if op.number != latest.number + 1 or slot < latest.from_slot:
            return Outcome("refused", {"code": "configuration-outdated", "number": latest.number})
        from_slot = self.first_slot_of(slot)
        learners = learners_after(latest.learners, op)
        chosen = Configuration(op.number, op.members, op.quorum1, op.quorum2, from_slot, learners)
        self.held = (*self.held, chosen)
        self.admitted |= {member.node: member for member in op.members}
        return Outcome("ok", op.number, (announcement(chosen, op, slot), *learners_changed(latest, chosen)))

    def settle(self, applied: int) -> bool:
        """Drop configurations that have no open slots left. Return whether a new one took effect."""
        before = self.held
        if len(before) == 1:
            return False
        while len(self.held) > 1 and self.held[1].from_slot <= applied + 1:
            self.held = self.held[1:]
        return self.held is not before

    def snapshot(self) -> tuple[Any, ...]:
        return (self.held, tuple(self.admitted.values()))

    def restore(self, snapshot: tuple[Any, ...]) -> None:
        self.held, admitted = snapshot
        self.admitted = {member.node: member for member in admitted}


def announcement(chosen: Configuration, op: Reconfigure, slot: int) -> ConfigurationChosen:
    incarnations = tuple([member.incarnation for member in chosen.members])
    return ConfigurationChosen(
        chosen.number,
        op.change,
        op.member,
        chosen.nodes,
        incarnations,
        chosen.q1,
        chosen.q2,
        slot,
        chosen.from_slot,
    )


def learners_after(learners: tuple[NodeId, ...], op: Reconfigure) -> tuple[NodeId, ...]:
    """Return the learners after a change. A learner that is promoted or removed leaves the list."""
    if op.change == "rejoin":
        return learners
    others = tuple([node for node in learners if node != op.member])
    return (*others, op.member) if op.change == "learn" else others


def learners_changed(before: Configuration, after: Configuration) -> list[LearnerAdded | LearnerGone]:
    """Return events for the learners that were added and removed."""
    return [
        *[LearnerAdded(node) for node in after.learners if node not in before.learners],
        *[LearnerGone(node) for node in before.learners if node not in after.learners],
    ]


def first_of(nodes: Sequence[NodeId], quorum1: int = 0, quorum2: int = 0) -> Configuration:
    """Return the initial configuration of a group."""
    return Configuration(0, tuple([VoterId(node) for node in nodes]), quorum1, quorum2)


def quorum_error(quorum1: int, quorum2: int, members: int) -> str:
    """Return why these quorum sizes (0 for a majority) are invalid for this many members, or ""."""
    for name, size in (("quorum1", quorum1), ("quorum2", quorum2)):
        if not 0 <= size <= members:
            return translate("error-quorum-size", field=name, value=size, members=members)
    q1, q2 = quorum1 or members // 2 + 1, quorum2 or members // 2 + 1
    if q1 + q2 > members:
        return ""
    return translate("error-quorum-overlap", q1=q1, q2=q2, members=members, low=members + 1)


def proposer_name(node: NodeId, incarnation: int) -> str:
    """Return the name used in ballots. It includes the incarnation, since a wiped node forgets the ballots it used."""
    return f"{node}{MARK}{incarnation}" if incarnation else node


def node_of(ballot: Ballot) -> NodeId:
    """Return the node that proposed a ballot."""
    return ballot.node.partition(MARK)[0]
