"""Checks that a quorum of votes elects, and that a leader stays while a quorum answers it."""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from app.checking.liveness.cluster import REPLIES, Cluster, Handler
from app.vocabulary.base import Entry
from app.vocabulary.ids import Ballot, NodeId

PPM = 1_000_000


class Campaign(Struct):
    """A replica's campaign, and the leadership that follows it.

    applied: the candidate's last applied slot at the start, which determines its voters.
    support: node -> (incarnation, delivery) of its vote or, after the election, of its last reply.
    """

    ballot: Ballot
    applied: int
    support: dict[NodeId, tuple[int, Entry]] = {}


class Elections:
    """Recounts the votes and replies that were delivered to each candidate and leader.

    _removed: the replicas whose removal is chosen, until they are asked to join again.
    _successors: the replicas whose last campaign a leader asked for.
    _chosen_to: the highest chosen slot. `_inherited` has its value at each leader's election.
    """

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._campaigns: dict[NodeId, Campaign] = {}
        self._removed: set[NodeId] = set()
        self._successors: set[NodeId] = set()
        self._chosen_to = 0
        self._inherited: dict[NodeId, int] = {}
        self.handlers: dict[str, Handler] = {
            "campaign-started": self._on_started,
            "ballot-promised": self._on_promised,
            "message-delivered": self._on_delivered,
            "campaign-failed": self._on_failed,
            "leader-elected": self._on_elected,
            "leader-stepped-down": self._on_stepped_down,
            "configuration-chosen": self._on_configuration,
            "replica-invited": self._on_invited,
            "value-chosen": self._on_chosen,
        }

    def _on_started(self, entry: Entry, event: Any) -> None:
        self._campaigns[event.node] = Campaign(event.ballot, self._cluster.replicas[event.node].applied)
        if event.because == "leader-went":
            self._successors.add(event.node)
        else:
            self._successors.discard(event.node)

    def _on_promised(self, entry: Entry, event: Any) -> None:
        """Count a candidate's own vote, for which no message is logged."""
        campaign = self._campaigns.get(event.node)
        if campaign is not None and campaign.ballot == event.ballot:
            campaign.support[event.node] = (self._cluster.replicas[event.node].incarnation, entry)

    def _on_delivered(self, entry: Entry, event: Any) -> None:
        sent, campaign = self._cluster.delivered, self._campaigns.get(event.dst)
        if sent is None or campaign is None or sent.ballot != campaign.ballot:
            return
        if event.kind in REPLIES or self._cluster.replicas[event.dst].elected != campaign.ballot:
            campaign.support[event.src] = (sent.incarnation, entry)

    def _on_failed(self, entry: Entry, event: Any) -> None:
        campaign = self._campaigns[event.node]
        voters = {node: incarnation for node, (incarnation, _) in campaign.support.items()}
        if self._cluster.is_quorum(voters, campaign.applied, phase=1):
            proof = tuple(vote.seq for _, vote in campaign.support.values())
            self._cluster.report(entry, "winner-not-elected", proof, node=event.node, nodes=", ".join(voters))

    def _on_elected(self, entry: Entry, event: Any) -> None:
        self._campaigns[event.node].support.clear()
        self._inherited[event.node] = self._chosen_to

    def _on_stepped_down(self, entry: Entry, event: Any) -> None:
        cluster, node = self._cluster, event.node
        leader, since_us = cluster.replicas[node], entry.at_us - self._shortest_period_us()
        support = self._campaigns[node].support
        recent = {peer: reply for peer, reply in support.items() if reply[1].at_us > since_us}
        voters = {peer: incarnation for peer, (incarnation, _) in recent.items()}
        if not cluster.is_quorum(voters | {node: leader.incarnation}, leader.applied, phase=2):
            return
        proof = tuple(reply.seq for _, reply in recent.values())
        # A blocking disk delays replies, which may then be for an earlier term than their sender is in.
        is_answered = event.reason == "no-quorum" and not cluster.constants.get("blocking_disk")
        if is_answered or (event.reason == "not-recovered" and not self._must_fetch(node)):
            cluster.report(entry, "answered-leader-stepped-down", proof, node=node)
        elif event.reason == "outbid" and (rival := self._removed_rival(leader.applied)):
            cluster.report(entry, "deposed-by-removed", proof, node=node, other=rival)

    def _shortest_period_us(self) -> int:
        """Return the shortest real time between two quorum checks: on a fast clock, and less a partial tick."""
        constants = self._cluster.constants
        tick_us = constants["heartbeat_us"] if constants.get("count_ticks") else 0
        return int((constants["election_us_min"] - tick_us) * PPM // (PPM + constants["drift_ppm_max"])) - 1

    def _must_fetch(self, node: NodeId) -> bool:
        """Return whether a Multi-Paxos leader lacks values that were chosen before its election."""
        cluster = self._cluster
        return not cluster.constants.get("terms") and cluster.replicas[node].applied < self._inherited[node]

    def _removed_rival(self, applied: int) -> NodeId:
        """Return the sender of the message being handled, if the leader knows that it was removed, or else ""."""
        sent = self._cluster.delivered
        if sent is None or sent.event.kind not in ("prepare", "request-vote", "nack"):
            return ""
        sender: NodeId = sent.event.src
        is_member = any(sender in known.members for known in self._cluster.configurations_after(applied))
        is_current = self._cluster.configurations[-1].from_slot <= applied + 1
        return sender if sender in self._removed - self._successors and is_current and not is_member else ""

    def _on_configuration(self, entry: Entry, event: Any) -> None:
        if event.change == "remove":
            self._removed.add(event.member)
        else:
            self._removed.discard(event.member)

    def _on_invited(self, entry: Entry, event: Any) -> None:
        self._removed.discard(event.guest)

    def _on_chosen(self, entry: Entry, event: Any) -> None:
        self._chosen_to = max(self._chosen_to, event.slot)
