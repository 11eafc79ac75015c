"""Control: campaigning without a pre-vote. This disrupts leaders but is safe."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.election import Election


class NoPreVoteElection(Election):
    """Requests votes as soon as the election timer fires, as in the original Raft."""

    __slots__ = ()

    def won(self) -> bool:
        return self.asking is not None


CONTROL = PlantedBug(
    id="raft-without-pre-vote",
    kind="control",
    sentence="A server starts a new term without a pre-vote, and deposes a leader that the others can still reach.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), sections 4.2.3 and 9.6: disruptive servers",
    plants={"election": NoPreVoteElection},
)
