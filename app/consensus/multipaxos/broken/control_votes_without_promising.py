"""Control: an acceptor that does not raise its promise when it votes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Accept
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Effect
from app.vocabulary.ids import ZERO, Ballot, NodeId


class NoImplicitPromiseAcceptor(Acceptor):
    """Raises its promise only on a prepare, and keeps the vote with the highest ballot in each slot.

    The vote itself blocks lower ballots in its slot, and is still reported to phase 1 of a lower ballot.
    A trimmed slot has no vote left, so there the highest ballot that it has voted in blocks the lower ones.
    """

    __slots__ = ("highest", "trimmed_to")

    def __init__(self, node: NodeId, disk: Mapping[str, Any]) -> None:
        super().__init__(node, disk)
        self.highest = max([vote.ballot for vote in self.votes.values()], default=ZERO)
        self.trimmed_to = self.last  # After a restart, any missing vote may have been trimmed.

    def trim(self, up_to: int) -> list[int]:
        self.trimmed_to = max(self.trimmed_to, up_to)
        return super().trim(up_to)

    def refuses(self, ballot: Ballot, slot: int) -> bool:
        vote = self.votes.get(slot)
        floor = vote.ballot if vote is not None else self.highest if slot <= self.trimmed_to else ZERO
        return super().refuses(ballot, slot) or ballot < floor

    def on_accept(self, sender: NodeId, message: Accept, because: int | None = None) -> list[Effect]:
        if self.refuses(message.ballot, message.slot):
            return super().on_accept(sender, message, because)
        self.highest = max(self.highest, message.ballot)
        held, self.promised = self.promised, message.ballot
        effects = super().on_accept(sender, message, because)
        self.promised = held
        return effects


CONTROL = PlantedBug(
    id="votes-without-promising",
    kind="control",
    sentence="An acceptor does not raise its promise when it votes, but keeps the vote with the highest ballot.",
    source="Lamport, Paxos Made Simple (2001), section 2.2: phase 2 raises no promise; the vote binds by itself",
    plants={"acceptor": NoImplicitPromiseAcceptor},
)
