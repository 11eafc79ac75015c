"""A lease is measured from the reply instead of the request."""

from __future__ import annotations

from msgspec.structs import replace

from app.consensus.multipaxos.messages import HeartbeatReply
from app.consensus.multipaxos.replica import Replica
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.base import Message, Moment
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class ReplyTimeLeaseReplica(Replica):
    """Starts its lease when a heartbeat reply arrives, however long the reply was in flight."""

    __slots__ = ()

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        if isinstance(message, HeartbeatReply):
            message = replace(message, sent_us=at.now_us)
        return super().on_message(at, sender, message)


SWITCH = PlantedBug(
    id="lease-counted-from-answer",
    sentence="A leader measures its lease from when the replies arrive, not from when it sent the heartbeat.",
    source="Gray and Cheriton, Leases (1989), section 2; Chandra et al., Paxos Made Live (2007), section 5.2",
    caught_by=("one-leader", "linearizability", "reads"),
    plants={"replica": ReplyTimeLeaseReplica},
)
