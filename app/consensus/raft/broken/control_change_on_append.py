"""Control: a configuration takes effect when it is appended, as in Ongaro's dissertation, not when it is committed."""

from __future__ import annotations

from typing import Any

from app.consensus.configuration import Configuration, Configurations, Reconfigure, learners_after
from app.consensus.leadership import HeartbeatAnswer
from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.election import Election
from app.consensus.raft.leader import Leader
from app.consensus.raft.server import Server
from app.vocabulary.base import Message, Moment, Refused
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class AppendTimeElection(Election):
    """Also campaigns while its own removal is uncommitted, because it may have the longest log. (Dissertation, 4.2.2)"""

    __slots__ = ("committed",)

    committed: Configurations

    def eligible(self) -> bool:
        incarnation = self.incarnation
        is_voter = incarnation is not None and self.committed.current.has_member(self.node, incarnation)
        return is_voter or super().eligible()


class AppendTimeServer(Server):
    """Counts votes and acknowledgements in the latest configuration in its log. (Dissertation, 4.1)

    Reads must be confirmed in the committed configuration too, since another leader may be elected in it.
    """

    __slots__ = ("appended",)

    election: AppendTimeElection

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.appended = Configurations(1, self.latest_in_log())
        self.election.committed = self.learner.configurations
        self.election.configurations = self.appended
        self.reads.configurations = Configurations(1, self.appended.current)

    def latest_in_log(self) -> Configuration:
        """Return the latest configuration in the log, committed or not."""
        latest = self.learner.configurations.current
        for entry in self.log.after(self.learner.applied, self.log.last):
            for op in [request.op for request in entry.value]:
                if type(op) is Reconfigure and op.number == latest.number + 1:
                    learners = learners_after(latest.learners, op)
                    latest = Configuration(op.number, op.members, 0, 0, entry.index + 1, learners)
        return latest

    def use_latest(self) -> None:
        """Switch to the latest configuration in the log. A leader starts replicating to new members."""
        self.appended.held = (self.latest_in_log(),)
        self.reads.configurations.held = (self.learner.configurations.current, self.appended.current)
        leader = self.leader
        if leader is not None:
            leader.configurations = self.appended
            if not {self.node, *leader.peers}.issuperset(self.appended.recipients()):
                leader.update_peers()

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        self.use_latest()
        return super().on_message(at, sender, message)

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        self.use_latest()
        return super().on_timer(at, name)

    def admit(self, at: Moment, leader: Leader, sender: NodeId, reply: HeartbeatAnswer) -> list[Effect]:
        # A wiped server votes only after its addition is committed. In a group of one, that commit would need its vote.
        if reply.incarnation < 0 and len(self.appended.current.members) == 1:
            return []
        return super().admit(at, leader, sender, reply)

    def change_refused(
        self, at: Moment, change: str, node: NodeId, quorum1: int = 0, quorum2: int = 0
    ) -> Refused | None:
        number = self.latest_in_log().number
        if number > self.learner.configurations.latest.number:
            return Refused("reconfiguring", {"number": number})
        return super().change_refused(at, change, node, quorum1, quorum2)


CONTROL = PlantedBug(
    id="raft-configuration-on-append",
    kind="control",
    sentence="A server uses a new configuration as soon as it is in its log, before it is committed.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 4.1, with the fix from raft-dev (July 2015)",
    plants={"server": AppendTimeServer, "election": AppendTimeElection},
)
