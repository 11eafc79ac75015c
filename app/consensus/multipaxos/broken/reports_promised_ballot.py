"""C38: a promise reports old votes with a newer ballot."""

from __future__ import annotations

from msgspec.structs import replace

from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Vote
from app.consensus.planted_bug import PlantedBug


class WrongBallotAcceptor(Acceptor):
    """Reports its votes with the last promised ballot instead of the ballot they were cast in."""

    __slots__ = ()

    def report(self, first: int) -> tuple[Vote, ...]:
        return tuple([replace(vote, ballot=self.promised) for vote in super().report(first)])


SWITCH = PlantedBug(
    id="reports-promised-ballot",
    number="C38",
    sentence="A promise reports each vote with the last promised ballot, not the ballot it was cast in.",
    source="tlaplus/Examples, Paxos.tla, Inv, third conjunct",
    caught_by=("votes-safe", "agreement", "applied", "equal-states"),
    plants={"acceptor": WrongBallotAcceptor},
)
