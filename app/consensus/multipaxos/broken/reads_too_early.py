"""C24: a new leader serves reads before it has applied the writes of earlier leaders."""

from __future__ import annotations

from app.consensus.log_events import LeaderReady
from app.consensus.multipaxos.leader import Leader
from app.consensus.multipaxos.replica import Replica
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect, Emit


class EarlyReadReplica(Replica):
    """Becomes ready as soon as it is elected, before the adopted values are applied."""

    __slots__ = ()

    def lead(self, at: Moment, leader: Leader) -> list[Effect]:
        effects = super().lead(at, leader)
        if self.leader is leader and not leader.ready:
            leader.ready = self.leading = True
            effects.append(Emit(LeaderReady(self.node, leader.ballot, leader.ready_slot)))
        return effects

    def is_caught_up(self, leader: Leader) -> bool:
        return True


SWITCH = PlantedBug(
    id="reads-before-first-commit",
    number="C24",
    sentence="A new leader serves reads before it has applied the writes that earlier leaders acknowledged.",
    source="etcd-io/raft, TestReadOnlyForNewLeader; Ongaro (2014), section 6.4: a no-op at the start of the term",
    caught_by=(
        "linearizability",
        "reads",
        "one-leader",
        "progress",
    ),
    plants={"replica": EarlyReadReplica},
)
