"""Control: campaigning without a pre-vote.

This disrupts healthy leaders but is safe: an old leader cannot choose a value once a higher ballot is promised, and
it steps down when its timeout expires. Safety does not depend on the election ("Paxos Made Simple", section 2.4),
and the random timeout preserves liveness.
"""

from __future__ import annotations

from app.consensus.multipaxos.election import Election
from app.consensus.planted_bug import PlantedBug


class NoPreVoteElection(Election):
    """Starts phase 1 as soon as the election timer fires. The random timeout is the only back-off."""

    __slots__ = ()

    def won(self) -> bool:
        return self.asking is not None


CONTROL = PlantedBug(
    id="campaigns-without-asking",
    kind="control",
    sentence="A replica campaigns without a pre-vote, and can be elected while the others still follow a leader.",
    source="Lamport, Paxos Made Simple (2001), section 2.4; Ongaro (2014), sections 4.2.3 and 9.6: disruptive servers",
    plants={"election": NoPreVoteElection},
)
