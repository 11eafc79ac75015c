"""C33: disk acknowledgements are matched by slot, ignoring the ballot."""

from __future__ import annotations

from app.consensus.broken.early_reply import reply_before_persist
from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Accept
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class StaleAckAcceptor(Acceptor):
    """Treats a vote as durable if any earlier vote in its slot was written."""

    __slots__ = ()

    def on_accept(self, sender: NodeId, message: Accept, because: int | None = None) -> list[Effect]:
        earlier = self.votes.get(message.slot)
        effects = super().on_accept(sender, message, because)
        overwrites = earlier is not None and earlier.ballot < message.ballot
        return reply_before_persist(effects) if overwrites else effects


SWITCH = PlantedBug(
    id="stale-disk-acknowledgement",
    number="C33",
    sentence="An acceptor treats a new vote as durable because an older vote in the same slot was written.",
    source="etcd-io/raft, testdata/async_storage_writes_append_aba_race.txt",
    caught_by=("quorums", "agreement", "applied"),
    plants={"acceptor": StaleAckAcceptor},
)
