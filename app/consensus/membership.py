"""Replica identity and membership changes.

"Paxos Made Simple", section 3. "Paxos Made Live", section 5.2: a replica with a corrupted disk votes again only
when nothing can depend on what it lost.

A replica whose disk is blank (wiped or damaged) draws a random token and asks the leader to rejoin. The leader then
proposes a configuration in which it has the next incarnation number, so that it counts as a different voter.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Protocol

from msgspec import Struct

from app.consensus.configuration import (
    Configuration,
    Configurations,
    Reconfigure,
    VoterId,
    quorum_error,
)
from app.consensus.log_events import ReplicaRejoined
from app.consensus.tuning import LogSettings
from app.vocabulary.base import Message, Refused
from app.vocabulary.effects import DAMAGED, Effect, Emit, Persist, Send
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import RandomSource

IDENTITY = "identity"
"""Disk key of the incarnation. It is 0 on a new disk and absent on a wiped one."""
FORMATTED: Mapping[str, Any] = {IDENTITY: 0}
"""The initial disk contents of a replica."""
TOKEN = "blank"
"""Disk key of a blank replica's rejoin token. It survives restarts but not wipes."""
TOKEN_MAX = (1 << 53) - 1


def seat_on(disk: Mapping[str, Any]) -> int | None:
    """Return the incarnation stored on a disk, or None."""
    incarnation: int | None = disk.get(IDENTITY)
    return incarnation


class Rejoin(Message, frozen=True, tag="rejoin"):
    """A request from a replica with a blank disk to rejoin as a new incarnation.

    token: see `configuration.VoterId`.
    number: the latest configuration that the sender knows. The request is valid only for the next configuration,
    because a delayed request may come from before another wipe.
    """

    KIND = "rejoin"
    token: int
    number: int


class MembershipNotice(Message, frozen=True, tag="membership-notice"):
    """Tells a candidate about a configuration that it may have missed.

    number: the sender's configuration.
    is_voter: whether the candidate is a voter in it.
    chosen_to, term: the sender's commit index, and in Raft the term of that entry.
    """

    KIND = "membership"
    number: int
    is_voter: bool
    chosen_to: int
    term: int = 0


class Invitation(Struct, frozen=True, array_like=True, gc=False):
    """A request to add a voter to configuration `number`. Heartbeats carry it, so that the next leader continues it."""

    node: NodeId
    number: int
    quorum1: int
    quorum2: int


class Joiner:
    """A node that becomes a voter once it has caught up. A lagging voter would only reduce availability.

    quorum1, quorum2: the requested quorum sizes.
    token: its rejoin token if its disk is blank, otherwise 0.
    """

    __slots__ = ("node", "quorum1", "quorum2", "token")

    def __init__(self, node: NodeId, quorum1: int, quorum2: int) -> None:
        self.node = node
        self.quorum1, self.quorum2 = quorum1, quorum2
        self.token = 0


class Voter(Protocol):
    """The part of a replica that promises and votes. `incarnation` is -1 while the disk is blank."""

    incarnation: int

    def restore_promise(self) -> None:
        """Raise the promise to cover the votes left on a damaged disk. They may still be reported."""
        ...


class Candidate(Protocol):
    """The part of a replica that campaigns. `incarnation` is None while the disk is blank."""

    incarnation: int | None


class Membership:
    """This replica's own identity and membership.

    incarnation: None while the disk is blank. The replica may then have lost promises and votes, so it does not
    vote until it has rejoined.
    token: identifies the membership granted for the current wipe.
    """

    __slots__ = (
        "acceptor",
        "blank",
        "configurations",
        "election",
        "incarnation",
        "node",
        "settings",
        "token",
    )

    def __init__(
        self,
        node: NodeId,
        settings: LogSettings,
        disk: Mapping[str, Any],
        rng: RandomSource,
        configurations: Configurations,
        acceptor: Voter,
        election: Candidate,
    ) -> None:
        self.node = node
        self.settings = settings
        self.configurations = configurations
        self.acceptor = acceptor
        self.election = election
        self.incarnation: int | None = self.identity_on(disk)
        self.token = 0
        if self.incarnation is None:
            self.token = disk.get(TOKEN) or rng.uniform_int(1, TOKEN_MAX)
            acceptor.restore_promise()
        self._become(self.incarnation)

    def identity_on(self, disk: Mapping[str, Any]) -> int | None:
        """Return the incarnation stored on a disk, or None if it is missing, damaged or still being adopted."""
        if DAMAGED in disk or TOKEN in disk or IDENTITY not in disk:
            return None if self.settings.rejoin_as_new else 0
        incarnation: int = disk[IDENTITY]
        return incarnation

    def _become(self, incarnation: int | None) -> None:
        self.incarnation = self.election.incarnation = incarnation
        self.blank = incarnation is None
        self.acceptor.incarnation = -1 if incarnation is None else incarnation

    def is_voter(self, configuration: Configuration) -> bool:
        """Return whether this replica's current incarnation is a member of `configuration`."""
        return self.incarnation is not None and configuration.has_member(self.node, self.incarnation)

    def may_vote(self, slot: int, applied: int) -> bool:
        """Return False if the disk is blank, or if this replica knows that it is not a voter in `slot`."""
        if self.incarnation is None:
            return False
        known = applied < slot <= applied + self.configurations.alpha
        return not known or self.configurations.at(slot).has_member(self.node, self.incarnation)

    # Rejoining

    def remember_token(self) -> list[Effect]:
        """Persist the rejoin token, so that a membership granted for it survives a restart."""
        return [self._persist_token()] if self.blank else []

    def _persist_token(self, *then: Effect) -> Persist:
        """Write the token and erase any identity left on a damaged disk.

        Otherwise a repair could bring back the old incarnation while a rejoin request that replaces it is in
        flight.
        """
        return Persist(((IDENTITY, None), (TOKEN, self.token)), then)

    def request_rejoin(self, leader: NodeId) -> list[Effect]:
        """Ask the leader to readmit this replica, if its disk is blank.

        The request is ignored until the replica knows the latest configuration. It catches up and retries
        meanwhile.
        """
        if not self.blank:
            return []
        request = Rejoin(self.token, self.configurations.latest.number)
        return [self._persist_token(Send(leader, request))]

    def complete_rejoin(self, configuration: Configuration) -> list[Effect]:
        """Adopt the new incarnation, if this chosen configuration has one for the token.

        The rejoin is durable once the token is deleted, so that comes last. The caller writes its promise before
        these effects, and every later promise and vote follows them. A token therefore never outlives a vote.
        """
        if not self.blank:
            return []
        member = configuration.member_of(self.node)
        if member is None or member.token != self.token:
            return []
        self._become(member.incarnation)
        rejoined = Emit(ReplicaRejoined(self.node, member.incarnation))
        return [rejoined, Persist(((IDENTITY, member.incarnation), (DAMAGED, None), (TOKEN, None)))]

    def is_current(self, request: Rejoin) -> bool:
        """Return whether the sender of a rejoin request knows the latest configuration (a compare-and-set).

        Otherwise the request may predate another wipe, and would evict the incarnation admitted since. A replica is
        admitted only after it has drawn its token, so no request from before that wipe can name the admitting
        configuration or a later one.
        """
        return request.number == self.configurations.latest.number

    def needs_rejoin(self, node: NodeId, token: int) -> bool:
        """Return whether `node` is a member that has not yet been readmitted with this token."""
        member = self.configurations.latest.member_of(node)
        return member is not None and member.token != token

    # Membership changes

    def next(
        self, change: str, node: NodeId, token: int = 0, quorum1: int = 0, quorum2: int = 0
    ) -> Reconfigure:
        """Return the operation that applies a change to the latest configuration. A quorum size of 0 is kept as is."""
        latest = self.configurations.latest
        new = self.configurations.admitted.get(node, VoterId(node))
        if token not in (0, new.token):
            # Each token gets one incarnation, so a replica that replays its admissions cannot adopt an outdated one.
            new = VoterId(node, new.incarnation + 1, token)
        if change == "add":
            members = (*latest.members, new)
        elif change == "remove":
            members = tuple([member for member in latest.members if member.node != node])
        elif change == "rejoin":
            members = tuple([new if member.node == node else member for member in latest.members])
        else:
            members = latest.members
        sizes = quorum1 or latest.quorum1, quorum2 or latest.quorum2
        return Reconfigure(latest.number + 1, change, node, members, *sizes)

    def refusal(self, change: str, node: NodeId, quorum1: int, quorum2: int) -> Refused | None:
        """Return why this change is not allowed, or None."""
        latest = self.configurations.latest
        if len(self.configurations.held) > 1:
            return Refused("reconfiguring", {"number": latest.number, "slot": latest.from_slot})
        member = latest.member_of(node)
        if change in ("add", "learn") and member is not None:
            return Refused("already-a-member", {"node": node})
        if change == "learn" and node in latest.learners:
            return Refused("already-a-learner", {"node": node})
        if change == "remove" and member is None and node not in latest.learners:
            return Refused("not-a-member", {"node": node, "allowed": ", ".join(latest.nodes)})
        if change == "remove" and member is not None and len(latest.members) == 1:
            return Refused("last-member", {"node": node})
        op = self.next(change, node, 0, quorum1, quorum2)
        problem = quorum_error(op.quorum1, op.quorum2, len(op.members))
        return Refused("quorums", {"problem": problem}) if problem else None
