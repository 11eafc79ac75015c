"""C34: proposers without back-off."""

from __future__ import annotations

from app.consensus.multipaxos.broken.control_asks_nobody import NoPreVoteElection
from app.consensus.planted_bug import PlantedBug


class DuellingElection(NoPreVoteElection):
    """Skips the pre-vote, and starts the next campaign before the previous one can finish."""

    __slots__ = ()

    def draw_timeout_us(self) -> int:
        return max(1, self.settings.retransmit_us // 4)


SWITCH = PlantedBug(
    id="duelling-proposers",
    number="C34",
    kind="liveness",
    sentence="Proposers preempt each other without backing off, so nothing is decided.",
    source="Lamport, Paxos Made Simple (2001), section 2.4; van Renesse and Altinbuken, Paxos Made Moderately Complex "
    "(2015), section 3",
    caught_by=("progress",),
    plants={"election": DuellingElection},
)
