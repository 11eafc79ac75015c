"""Who leads and how far each node is, according to the programs' state reports."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from msgspec import Struct

from app.consensus.events import BallotPromised, ValueApplied, VoteCast
from app.consensus.log_events import (
    CampaignFailed,
    CampaignStarted,
    LeaderElected,
    LeaderSteppedDown,
    ReplicaStarted,
)
from app.nodes.cluster.messages import StateReported
from app.vocabulary.ids import NodeId

ELECTED, APPENDED, COMMITTED = "elected", "appended", "committed"
"""The kinds of progress of a leader."""
EVENTS = frozenset(
    {
        BallotPromised,
        CampaignFailed,
        CampaignStarted,
        VoteCast,
        LeaderElected,
        LeaderSteppedDown,
        ReplicaStarted,
        ValueApplied,
        StateReported,
    }
)


class Status(Struct):
    """What a node reported last.

    given: the fields that it has ever reported.
    term_us, commit_us: when its term and its commit index last changed.
    own_index: its last entry of its current term, or 0.
    follower_appends: the reports in which its log grew while it did not lead.
    uncommitted_appends: the consecutive reports with a new entry of its term and the same commit index.
    """

    term: int = 0
    role: str = "follower"
    last_index: int = 0
    commit: int = 0
    given: set[str] = set()
    term_us: int = 0
    commit_us: int = 0
    own_index: int = 0
    follower_appends: int = 0
    uncommitted_appends: int = 0

    @property
    def leads(self) -> bool:
        return self.role == "leader"

    def update(self, event: Any, now_us: int) -> str:
        """Apply one of `EVENTS`, and return the kind of progress that it shows, or ""."""
        kind = type(event)
        if kind is StateReported:
            before, self.last_index = self.last_index, event.last or 0
            self.given.update(event.given)
            if self.last_index > before:
                self.follower_appends += not self.leads
                self.uncommitted_appends += "commit" in event.given and self.own_index == self.last_index
                return APPENDED
        elif kind is VoteCast:
            self.own_index = event.slot
        elif kind is BallotPromised:
            if event.ballot.round != self.term:
                self.term, self.term_us = event.ballot.round, now_us
                self.own_index = self.uncommitted_appends = 0
        elif kind is ValueApplied:
            self.commit, self.commit_us, self.uncommitted_appends = event.slot_to, now_us, 0
            return COMMITTED
        elif kind is LeaderElected:
            self.role = "leader"
            return ELECTED
        elif kind is ReplicaStarted:
            self.role, self.commit, self.uncommitted_appends = "follower", 0, 0
        else:
            self.role = "candidate" if kind is CampaignStarted else "follower"
        return ""


class Roles:
    """Follows the `EVENTS` of a test.

    leader, leader_term: the leader of the highest term so far, or "". It may have stepped down or crashed.
    elections, elected_us: how often a node has become the leader, and when last.
    progress_seen: the kinds of progress that leaders have reported.
    """

    def __init__(self, nodes: Sequence[NodeId]) -> None:
        self.statuses = {node: Status() for node in nodes}
        self.leader: NodeId = ""
        self.leader_term = self.elections = self.elected_us = 0
        self.has_learners = False
        self.progress_seen: list[str] = []

    def on_event(self, event: Any, now_us: int) -> str:
        """Note an event. Return the kind of progress if it is one of `leader`, or else ""."""
        status = self.statuses[event.node]
        if (progress := status.update(event, now_us)) == ELECTED:
            self.elections, self.elected_us = self.elections + 1, now_us
            if status.term >= self.leader_term:
                self.leader, self.leader_term = event.node, status.term
        if not (progress and status.leads and event.node == self.leader):
            return ""
        if progress not in self.progress_seen:
            self.progress_seen.append(progress)
        return progress

    def is_known(self, node: NodeId) -> bool:
        return self.statuses[node].given >= {"role", "term"}

    def leaders(self, nodes: Sequence[NodeId]) -> list[NodeId]:
        return [node for node in nodes if self.statuses[node].leads]

    def agreement(self, nodes: Sequence[NodeId]) -> tuple[NodeId, int] | None:
        """Return `leader` and its term if no other of these nodes leads, and all of them are in that term."""
        agreed = self.leaders(nodes) == [self.leader] and all(
            self.is_known(node) and self.statuses[node].term == self.leader_term for node in nodes
        )
        return (self.leader, self.leader_term) if agreed else None
