"""An acceptor does not treat a vote as a promise."""

from __future__ import annotations

from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Accept
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class VoteOverwritingAcceptor(Acceptor):
    """Compares proposals only with its phase-1 promise, so a delayed one overwrites a vote with a higher ballot."""

    __slots__ = ()

    def on_accept(self, sender: NodeId, message: Accept, because: int | None = None) -> list[Effect]:
        held = self.promised
        effects = super().on_accept(sender, message, because)
        self.promised = held
        return effects


SWITCH = PlantedBug(
    id="lower-vote-overwrites",
    sentence="An acceptor does not raise its promise when it votes, so a lower ballot can overwrite the vote.",
    source="Lamport, Paxos Made Simple (2001), section 2.2, P1a; van Renesse and Altinbuken, "
    "Paxos Made Moderately Complex (2015), section 2.3: phase 2 raises the ballot, too",
    caught_by=("promises", "votes", "votes-safe", "agreement"),
    plants={"acceptor": VoteOverwritingAcceptor},
)
