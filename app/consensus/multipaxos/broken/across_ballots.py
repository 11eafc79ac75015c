"""C19: votes from different ballots are counted together."""

from __future__ import annotations

from msgspec.structs import replace

from app.consensus.multipaxos.leader import Leader, OpenProposal
from app.consensus.multipaxos.messages import Accepted
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.ids import NodeId


class CrossBallotLeader(Leader):
    """Counts a vote regardless of its ballot."""

    __slots__ = ()

    def on_accepted(self, sender: NodeId, message: Accepted) -> OpenProposal | None:
        return super().on_accepted(sender, replace(message, ballot=self.ballot))


SWITCH = PlantedBug(
    id="counts-votes-across-ballots",
    number="C19",
    sentence="A leader counts delayed votes from an earlier ballot towards its current ballot.",
    source="van Renesse and Altinbuken, Paxos Made Moderately Complex (2015), section 2.3: a commander's ballot",
    caught_by=("quorums", "agreement", "applied"),
    plants={"leader": CrossBallotLeader},
)
