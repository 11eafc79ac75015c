"""C15: the phase-2 quorum is one vote too small."""

from __future__ import annotations

from app.consensus.multipaxos.leader import Leader, OpenProposal
from app.consensus.planted_bug import PlantedBug


class SmallAcceptQuorumLeader(Leader):
    """Treats a value as chosen one vote short of a phase-2 quorum."""

    __slots__ = ()

    def has_votes(self, proposal: OpenProposal) -> bool:
        return len(proposal.voters) >= max(1, proposal.configuration.q2 - 1)


SWITCH = PlantedBug(
    id="accept-quorum-too-small",
    number="C15",
    sentence="A leader treats a value as chosen when it is one vote short of a quorum.",
    source="tlaplus/Examples, MultiPaxos-SMR, README: MajorityNum - 1; dslabs lab 3, IncorrectSingleInstancePaxos",
    caught_by=("quorums", "agreement", "applied"),
    plants={"leader": SmallAcceptQuorumLeader},
)
