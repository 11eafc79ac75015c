"""A machine's belief about which replica leads. All of its sessions and watches share one."""

from __future__ import annotations

from app.vocabulary.ids import ZERO, Ballot, NodeId
from app.vocabulary.replicated import ClientReply


class LeaderBelief:
    """Follows responses and redirects, and tries the replicas in turn when there are none.

    target: the replica to ask.
    ballot: the ballot in which the target has answered, or ZERO while it is only a guess.
    _answered_us: when it last did so.
    _tried: the replicas that have failed since then. A removed replica may keep naming an old leader for ever.
    """

    __slots__ = ("_answered_us", "_tried", "ballot", "replicas", "target")

    def __init__(self, replicas: tuple[NodeId, ...], target: NodeId = "") -> None:
        self.replicas = replicas
        self.target = target or replicas[0]
        self.ballot = ZERO
        self._answered_us = -1
        self._tried: tuple[NodeId, ...] = ()

    def on_answer(self, now_us: int, sender: NodeId, ballot: Ballot) -> None:
        """Handle a message from the leader of `ballot`. A late one from an older leader changes nothing."""
        if ballot >= self.ballot and sender in self.replicas:
            self.target, self.ballot, self._answered_us, self._tried = sender, ballot, now_us, ()

    def on_reply(self, now_us: int, sender: NodeId, reply: ClientReply) -> None:
        """Handle a reply to any request, even one that has ended. Only the target's own redirect is followed."""
        if reply.ballot is not None:
            self.on_answer(now_us, sender, reply.ballot)
        elif reply.status == "redirect" and sender == self.target:
            self._move_on(reply.leader)

    def on_timeout(self, asked: NodeId, asked_us: int) -> None:
        """Try another replica, unless the machine has moved on or had an answer since it sent this request."""
        if asked == self.target and self._answered_us <= asked_us:
            self._move_on("")

    def _move_on(self, named: NodeId) -> None:
        if self.target not in self._tried:
            self._tried += (self.target,)
        if named == self.target or named not in self.replicas:
            after = self.replicas.index(self.target) + 1
            ring = self.replicas[after:] + self.replicas[:after]
            if len(self._tried) == len(ring):
                self._tried = ()
            named = next(replica for replica in ring if replica not in self._tried)
        self.target, self.ballot, self._answered_us = named, ZERO, -1
