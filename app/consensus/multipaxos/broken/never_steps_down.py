"""A leader without check-quorum."""

from __future__ import annotations

from app.consensus.leadership import NEVER_US
from app.consensus.multipaxos.leader import Leader
from app.consensus.planted_bug import PlantedBug


class NoCheckQuorumLeader(Leader):
    """Remains leader until it sees a higher ballot."""

    __slots__ = ()

    def replied_us(self) -> int:
        return NEVER_US


SWITCH = PlantedBug(
    id="never-steps-down",
    sentence="An isolated leader does not step down while the other replicas elect a new one.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 6.2; etcd-io/raft, CheckQuorum",
    caught_by=("one-leader", "linearizability"),
    plants={"leader": NoCheckQuorumLeader},
)
