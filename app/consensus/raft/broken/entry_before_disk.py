"""An entry that is acknowledged before it is on disk."""

from __future__ import annotations

from app.consensus.broken.early_reply import reply_before_persist
from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.messages import AppendEntries
from app.consensus.raft.server import Server
from app.vocabulary.base import Message, Moment
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class EarlyAckServer(Server):
    """Replies to the leader first and writes the entries afterwards."""

    __slots__ = ()

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        effects = super().on_message(at, sender, message)
        return reply_before_persist(effects) if type(message) is AppendEntries else effects


SWITCH = PlantedBug(
    id="raft-entry-before-disk",
    sentence="A follower acknowledges entries before they are on disk.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), figure 2: log[] is "
    "persistent; etcd-io/raft, the contract of Ready",
    caught_by=("quorums", "agreement", "applied"),
    plants={"server": EarlyAckServer},
)
