"""The storage node that a kubelet or api1 believes to be the leader, for messages outside its sessions."""

from __future__ import annotations

from app.vocabulary.base import Message
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import ClientReply


class LeaderHint:
    """Tracks the leader from replies, and moves on to the next storage node if the current one does not respond."""

    def __init__(self, peers: tuple[NodeId, ...], first: int) -> None:
        self.peers = peers
        self.leader = peers[first % len(peers)]
        self.unanswered = 0

    def observe(self, sender: NodeId, message: Message) -> None:
        """Update the hint from a message. A response comes from the leader, and a redirect, possibly forged, may name
        it.
        """
        if sender not in self.peers:
            return
        if type(message) is not ClientReply:
            self.leader, self.unanswered = sender, 0
        elif message.status == "redirect":
            if message.leader in self.peers and message.leader != self.leader:
                self.leader, self.unanswered = message.leader, 0
        elif message.status != "busy":
            self.leader, self.unanswered = sender, 0

    def next_target(self) -> NodeId:
        """Return the node to contact. After two unanswered requests in a row, move on to the next."""
        if self.unanswered >= 2:
            self.leader = self.peers[(self.peers.index(self.leader) + 1) % len(self.peers)]
            self.unanswered = 0
        self.unanswered += 1
        return self.leader
