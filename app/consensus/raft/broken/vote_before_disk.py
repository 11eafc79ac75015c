"""A vote is sent before it is on disk."""

from __future__ import annotations

from app.consensus.broken.early_reply import reply_before_persist
from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.messages import RequestVote
from app.consensus.raft.voter import Voter
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class EarlyReplyVoter(Voter):
    """Replies to the candidate first and writes the vote afterwards."""

    __slots__ = ()

    def on_request_vote(self, sender: NodeId, message: RequestVote) -> list[Effect]:
        return reply_before_persist(super().on_request_vote(sender, message))


SWITCH = PlantedBug(
    id="raft-vote-before-disk",
    sentence="A server grants its vote before the vote is on disk.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), figure 2: updated "
    "on stable storage before responding to RPCs",
    caught_by=("quorums", "one-leader", "votes-safe", "agreement"),
    plants={"voter": EarlyReplyVoter},
)
