"""Events shared by all protocols. The dashboard and the checkers read these and need not know the protocol.

`changes` returns an event's updates to the cluster state, as (entity kind, ID, fields to merge or None to delete).
"memory" is a node's volatile state. `LANDMARK` marks a key event, which is shown on the timeline.
"""

from __future__ import annotations

from app.vocabulary.base import Changes, Event, Fields, Label
from app.vocabulary.ids import Ballot, NodeId

ValueLabels = list[list[str | int]]
"""A value as displayed: at most four labels, from `vocabulary.replicated.label_of`."""


def ballot_fields(ballot: Ballot) -> list[int | str]:
    """Return a ballot in its cluster state form."""
    return [ballot.round, ballot.node]


class ConfigurationChosen(Event, frozen=True, tag="configuration-chosen"):
    """A new configuration was chosen in `slot` and governs the slots from `from_slot` on.

    Emitted once per configuration.
    incarnations: for each member in order, how many times it has rejoined with a blank disk.
    """

    LANDMARK = True
    number: int
    change: str
    member: NodeId
    members: tuple[NodeId, ...]
    incarnations: tuple[int, ...]
    q1: int
    q2: int
    slot: int
    from_slot: int

    def changes(self) -> Changes:
        shown = configuration_fields(
            self.number, self.members, self.incarnations, self.q1, self.q2, self.from_slot
        )
        return [("configuration", "next", shown)]


class ConfigurationInForce(Event, frozen=True, tag="configuration-in-force"):
    """A configuration took effect: all slots before `from_slot` are chosen. Emitted once, starting with number 0."""

    LANDMARK = True
    number: int
    members: tuple[NodeId, ...]
    incarnations: tuple[int, ...]
    q1: int
    q2: int
    from_slot: int

    def changes(self) -> Changes:
        shown = configuration_fields(
            self.number, self.members, self.incarnations, self.q1, self.q2, self.from_slot
        )
        return [("configuration", "next", None), ("configuration", "current", shown)]


def configuration_fields(
    number: int,
    members: tuple[NodeId, ...],
    incarnations: tuple[int, ...],
    q1: int,
    q2: int,
    from_slot: int,
) -> Fields:
    """Return a configuration in its cluster state form."""
    return {
        "number": number,
        "members": list(members),
        "incarnations": list(incarnations),
        "q1": q1,
        "q2": q2,
        "from_slot": from_slot,
    }


class LearnerAdded(Event, frozen=True, tag="learner-added"):
    """A node became a learner: it receives the log but does not vote."""

    LANDMARK = True
    node: NodeId

    def changes(self) -> Changes:
        return [("learner", self.node, {"node": self.node})]


class LearnerGone(Event, frozen=True, tag="learner-gone"):
    """A learner was promoted to voter or removed."""

    node: NodeId

    def changes(self) -> Changes:
        return [("learner", self.node, None)]


class BallotPromised(Event, frozen=True, tag="ballot-promised"):
    """An acceptor persisted a promise not to vote in any lower ballot."""

    node: NodeId
    ballot: Ballot

    def changes(self) -> Changes:
        return [("node", self.node, {"promised": ballot_fields(self.ballot)})]


class BallotRefused(Event, frozen=True, tag="ballot-refused"):
    """A proposer learned that an acceptor has promised a higher ballot."""

    node: NodeId
    ballot: Ballot
    higher: Ballot


class VoteCast(Event, frozen=True, tag="vote-cast"):
    """An acceptor persisted a vote.

    value: labels of the first three commands, and a count of the rest.
    mark: checksum of the whole value.
    last: the highest slot in which this acceptor has voted.
    """

    node: NodeId
    slot: int
    ballot: Ballot
    value: ValueLabels
    mark: int
    last: int

    def changes(self) -> Changes:
        vote = {
            "slot": self.slot,
            "node": self.node,
            "ballot": ballot_fields(self.ballot),
            "value": self.value,
        }
        return [("vote", f"{self.slot}/{self.node}", vote), ("memory", self.node, {"last": self.last})]


class ConflictingAcceptSeen(Event, frozen=True, tag="conflicting-accept-seen"):
    """An acceptor saw two values for the same ballot and slot, and kept the first.

    Only a buggy proposer or a forged message causes this.
    """

    LANDMARK = True
    node: NodeId
    slot: int
    ballot: Ballot
    earlier: ValueLabels
    later: ValueLabels


class ValueChosen(Event, frozen=True, tag="value-chosen"):
    """A leader received a phase-2 quorum of votes in its ballot.

    voters: in order of reply. The last one completed the quorum.
    took_us: time from the first accept request to that vote.
    more: the labels that `value` omits, of the operations whose origin the checkers can verify.
    """

    node: NodeId
    slot: int
    ballot: Ballot
    voters: tuple[NodeId, ...]
    value: ValueLabels
    mark: int
    took_us: int
    more: tuple[Label, ...] = ()


class ValueApplied(Event, frozen=True, tag="value-applied"):
    """A replica applied the slots from `slot_from` to `slot_to` to its state machine.

    digest: checksum of all values and results up to `slot_to`, and of the resulting state. Replicas at the same slot
    must have the same digest.
    marks: the checksum of the value that it applied in each slot. Empty if the protocol does not report them.
    """

    node: NodeId
    slot_from: int
    slot_to: int
    digest: int
    marks: tuple[int, ...] = ()

    def changes(self) -> Changes:
        return [("memory", self.node, {"applied": self.slot_to, "chosen": self.slot_to})]


EVENTS: tuple[type[Event], ...] = (
    ConfigurationChosen,
    ConfigurationInForce,
    LearnerAdded,
    LearnerGone,
    BallotPromised,
    BallotRefused,
    VoteCast,
    ConflictingAcceptSeen,
    ValueChosen,
    ValueApplied,
)
