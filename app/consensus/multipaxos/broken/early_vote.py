"""A vote is sent before it is on disk."""

from __future__ import annotations

from app.consensus.broken.early_reply import reply_before_persist
from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Accept
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class EarlyVoteAcceptor(Acceptor):
    """Replies to an accept request first and writes the vote afterwards."""

    __slots__ = ()

    def on_accept(self, sender: NodeId, message: Accept, because: int | None = None) -> list[Effect]:
        return reply_before_persist(super().on_accept(sender, message, because))


SWITCH = PlantedBug(
    id="answers-vote-before-disk",
    sentence="An acceptor replies to an accept request before its vote is on disk.",
    source="Lamport, Paxos Made Simple (2001), section 2.5; Chandra et al., Paxos Made Live (2007), section 4.2",
    caught_by=("quorums", "agreement", "applied"),
    plants={"acceptor": EarlyVoteAcceptor},
)
