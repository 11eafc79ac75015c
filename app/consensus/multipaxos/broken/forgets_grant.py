"""A granted lease is lost on restart."""

from __future__ import annotations

from app.consensus.leases import Grants
from app.consensus.multipaxos.broken.control_asks_nobody import NoPreVoteElection
from app.consensus.planted_bug import PlantedBug


class ForgetfulGrants(Grants):
    """Does not wait for earlier leases to expire after a restart."""

    __slots__ = ()

    def begin(self, now_us: int) -> None:
        self.until_us = 0


SWITCH = PlantedBug(
    id="forgets-lease-on-restart",
    sentence="A restarted acceptor forgets the lease it granted and immediately promises to another candidate.",
    source="Gray and Cheriton, Leases (1989), section 5: a server that recovers waits for the longest lease",
    caught_by=("one-leader", "linearizability", "reads"),
    # Pre-votes would also delay the other candidates, and mask the bug.
    plants={"grants": ForgetfulGrants, "election": NoPreVoteElection},
)
