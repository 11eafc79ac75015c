"""A leader serves reads without confirming its leadership."""

from __future__ import annotations

from app.consensus.leadership import HeartbeatAnswer
from app.consensus.multipaxos.leader import Leader
from app.consensus.multipaxos.replica import Replica
from app.consensus.planted_bug import PlantedBug
from app.consensus.reads import READ_INDEX
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class UnconfirmedReadReplica(Replica):
    """Serves reads immediately from local state, and remains leader until it sees a higher ballot."""

    __slots__ = ()

    def watch_quorum(self, at: Moment, leader: Leader) -> list[Effect]:
        return []

    def handle_heartbeat_reply(
        self, at: Moment, leader: Leader, sender: NodeId, message: HeartbeatAnswer
    ) -> list[Effect]:
        return []

    def serve_reads(self, at: Moment, leader: Leader) -> list[Effect]:
        waiting, self.reads.waiting = self.reads.waiting, {}
        machine, index = self.learner.machine, self.learner.applied
        return [
            self.reads.served(read, machine.read(read.request), READ_INDEX, index)
            for read in waiting.values()
        ]


SWITCH = PlantedBug(
    id="reads-without-confirmation",
    sentence="A leader serves reads from local state without confirming its leadership.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 6.4; Jepsen, etcd and Consul (2014)",
    caught_by=("linearizability", "reads", "one-leader"),
    plants={"replica": UnconfirmedReadReplica},
)
