"""A promise reports only one slot."""

from __future__ import annotations

from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Vote
from app.consensus.planted_bug import PlantedBug


class LatestVoteAcceptor(Acceptor):
    """Reports only the vote in its highest slot, as if there were a single instance."""

    __slots__ = ()

    def report(self, first: int) -> tuple[Vote, ...]:
        return super().report(first)[-1:]


SWITCH = PlantedBug(
    id="reports-only-latest-vote",
    sentence="A promise that covers all open slots reports only the vote in the highest slot.",
    source="Lamport, Paxos Made Simple (2001), section 3: phase 1 for infinitely many instances",
    caught_by=("votes-safe", "agreement", "applied", "equal-states"),
    plants={"acceptor": LatestVoteAcceptor},
)
