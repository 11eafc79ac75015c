"""C06: an acceptor replies in phase 1b without recording its promise."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Prepare
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Effect
from app.vocabulary.ids import ZERO, NodeId


class UnrecordedPromiseAcceptor(Acceptor):
    """Sends promises but does not enforce them."""

    __slots__ = ()

    def __init__(self, node: NodeId, disk: Mapping[str, Any]) -> None:
        super().__init__(node, disk)
        self.promised = max((vote.ballot for vote in self.votes.values()), default=ZERO)

    def on_prepare(self, sender: NodeId, message: Prepare, chosen_to: int) -> list[Effect]:
        held = self.promised
        effects = super().on_prepare(sender, message, chosen_to)
        self.promised = held
        return effects


SWITCH = PlantedBug(
    id="promise-not-recorded",
    number="C06",
    sentence="An acceptor replies to a prepare request with a promise but does not record it.",
    source="Lamport, Paxos Made Simple (2001), section 2.2, P1b; tlaplus/Examples, Paxos.tla, action Phase1b",
    caught_by=("promises", "votes", "votes-safe", "agreement"),
    plants={"acceptor": UnrecordedPromiseAcceptor},
)
