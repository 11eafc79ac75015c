"""A server's current term and vote. (Raft, 5.1, 5.2 and 5.4.1)

A ballot is (term, candidate), with the term in `round`. `Persist` writes to disk and then performs the nested
effects.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.consensus.events import BallotPromised
from app.consensus.raft.events import TermFollowed
from app.consensus.raft.log import Log
from app.consensus.raft.messages import RequestVote, VoteReply
from app.vocabulary.effects import Effect, Emit, Persist, Send
from app.vocabulary.ids import ZERO, Ballot, NodeId
from app.vocabulary.rules import rule

TERM = "term"
"""Disk key of `Voter.promised`."""


class Voter:
    """The voting role of a server.

    promised: the current term and the candidate voted for in it ("" if none).
    incarnation: see `configuration.VoterId`. -1 while the disk is blank.
    """

    __slots__ = ("incarnation", "log", "node", "promised")

    def __init__(self, node: NodeId, disk: Mapping[str, Any], log: Log) -> None:
        self.node = node
        self.log = log
        self.incarnation = 0
        self.promised: Ballot = disk.get(TERM, ZERO)

    def restore_promise(self) -> None:
        """Raise the current term to that of the last log entry."""
        if self.log.last_ballot.round > self.promised.round:
            self.promised = self.log.last_ballot

    def enter(self, ballot: Ballot, then: tuple[Effect, ...] = ()) -> Persist:
        """Persist the term and candidate or leader of `ballot`, then perform `then`."""
        self.promised = ballot
        kind = BallotPromised if self.incarnation >= 0 else TermFollowed
        return Persist(((TERM, ballot),), (Emit(kind(self.node, ballot), then),))

    @rule("raft-append", 1, "Raft, 5.1", negated=True, term="ballot.round", currentTerm="self.promised.round")
    def is_late(self, ballot: Ballot) -> bool:
        """Return whether `ballot` is from an earlier term. (5.1)"""
        return ballot.round < self.promised.round

    def is_below(self, ballot: Ballot) -> bool:
        """Return whether `ballot` is from a later term."""
        return ballot.round > self.promised.round

    def on_request_vote(self, sender: NodeId, message: RequestVote) -> list[Effect]:
        """Grant at most one vote per term, to a candidate whose log is up to date. (5.2, 5.4.1)"""
        ballot = message.ballot
        if self.may_vote(ballot) and self.is_up_to_date(message):
            answer = Send(sender, VoteReply(ballot, True, ballot, self.incarnation))
            if ballot == self.promised:
                # A retry. The first reply may have been lost. If its write is still pending, this reply waits for it.
                return [Persist(((TERM, ballot),), (answer,))]
            return [self.enter(ballot, (answer,))]
        if ballot.round > self.promised.round:
            term = Ballot(ballot.round, "")
            return [self.enter(term, (Send(sender, VoteReply(ballot, False, term, self.incarnation)),))]
        return [Send(sender, VoteReply(ballot, False, self.promised, self.incarnation))]

    @rule(
        "raft-vote",
        1,
        "Raft, 5.2",
        term="ballot.round",
        currentTerm="self.promised.round",
        votedFor="self.promised.node",
    )
    def may_vote(self, ballot: Ballot) -> bool:
        """Return whether this server has not yet voted in that term, or voted for the same candidate."""
        promised = self.promised
        if ballot.round == promised.round:
            return promised.node in ("", ballot.node)
        return ballot.round > promised.round

    @rule(
        "raft-vote",
        2,
        "Raft, 5.4.1",
        lastLogTerm="message.last.term",
        lastLogIndex="message.last.index",
        ownTerm="self.log.end.term",
        ownIndex="self.log.last",
    )
    def is_up_to_date(self, message: RequestVote) -> bool:
        """Return whether the candidate's log is at least as up to date as this server's. (5.4.1)"""
        return message.last >= self.log.end
