"""Two ways to serve ReadIndex without its heartbeat round. (Ongaro's dissertation, section 6.4)"""

from __future__ import annotations

from app.consensus.leadership import HeartbeatAnswer
from app.consensus.leases import FOREVER
from app.consensus.member import L, Member
from app.consensus.planted_bug import PlantedBug
from app.consensus.reads import READ_INDEX, Reads
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class UnconfirmedReads(Reads):
    """Treats every heartbeat as answered.

    The leader still steps down when no quorum answers, so the bug hides as long as its clock is accurate.
    """

    __slots__ = ()

    def confirmed(self) -> int:
        return FOREVER


def unconfirmed_reads(name: str) -> PlantedBug:
    """Return the planted bug with this id."""
    return PlantedBug(
        id=name,
        sentence="A leader serves reads without confirming its leadership, and relies on its clock to step down in time.",
        source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 6.4, step 3",
        caught_by=("reads", "linearizability"),
        plants={"reads": UnconfirmedReads},
    )


class LocalReads(Member[L]):
    """Serves reads immediately from local state, and remains leader until it sees a higher ballot."""

    __slots__ = ()

    def watch_quorum(self, at: Moment, leader: L) -> list[Effect]:
        return []

    def handle_heartbeat_reply(
        self, at: Moment, leader: L, sender: NodeId, message: HeartbeatAnswer
    ) -> list[Effect]:
        return []

    def serve_reads(self, at: Moment, leader: L) -> list[Effect]:
        waiting, self.reads.waiting = self.reads.waiting, {}
        machine, index = self.learner.machine, self.learner.applied
        return [
            self.reads.served(read, machine.read(read.request), READ_INDEX, index, leader.ballot)
            for read in waiting.values()
        ]


def local_reads(name: str, **plants: type) -> PlantedBug:
    """Return the planted bug with this id, given the protocol's subclass of `LocalReads`."""
    return PlantedBug(
        id=name,
        sentence="A leader serves reads from local state without confirming its leadership.",
        source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 6.4; Jepsen, etcd and Consul (2014)",
        caught_by=("linearizability", "reads", "one-leader"),
        plants=plants,
    )
