"""C16: the phase-1 quorum is one promise too small."""

from __future__ import annotations

from app.consensus.configuration import Configuration
from app.consensus.multipaxos.leader import Leader
from app.consensus.planted_bug import PlantedBug


class SmallPrepareQuorumLeader(Leader):
    """Starts phase 2 one promise short of a phase-1 quorum."""

    __slots__ = ()

    def has_promises(self, configuration: Configuration) -> bool:
        promised = sum(
            1 for member in configuration.members if self.promised.get(member.node, -1) == member.incarnation
        )
        return promised >= max(1, configuration.q1 - 1)


SWITCH = PlantedBug(
    id="prepare-quorum-too-small",
    number="C16",
    sentence="A candidate becomes leader when it is one promise short of a quorum.",
    source="tlaplus/Examples, Voting.tla, assumption QuorumAssumption; Howard et al., Flexible Paxos (2016), section 3",
    caught_by=("quorums", "votes-safe", "agreement", "applied"),
    plants={"leader": SmallPrepareQuorumLeader},
)
