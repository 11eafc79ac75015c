"""A planted bug for both protocols: ReadIndex without the heartbeat round. (Ongaro's dissertation, section 6.4)

The leader still steps down when no quorum answers, so the bug hides as long as its clock is accurate. ReadIndex must be
safe with any clock.
"""

from __future__ import annotations

from app.consensus.leases import FOREVER
from app.consensus.planted_bug import PlantedBug
from app.consensus.reads import Reads


class UnconfirmedReads(Reads):
    """Treats every heartbeat as answered."""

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
