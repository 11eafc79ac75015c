"""A promise is sent before it is on disk."""

from __future__ import annotations

from app.consensus.broken.early_reply import reply_before_persist
from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Prepare
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class EarlyPromiseAcceptor(Acceptor):
    """Replies to a prepare request first and writes the promise afterwards."""

    __slots__ = ()

    def on_prepare(self, sender: NodeId, message: Prepare, chosen_to: int) -> list[Effect]:
        return reply_before_persist(super().on_prepare(sender, message, chosen_to))


SWITCH = PlantedBug(
    id="answers-promise-before-disk",
    sentence="An acceptor replies to a prepare request before its promise is on disk.",
    source="Lamport, Paxos Made Simple (2001), section 2.5: records its intended response before sending it",
    caught_by=("quorums", "promises", "votes", "agreement"),
    plants={"acceptor": EarlyPromiseAcceptor},
)
