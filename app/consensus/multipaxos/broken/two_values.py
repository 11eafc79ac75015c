"""A proposer uses two values in one ballot and slot."""

from __future__ import annotations

from msgspec.structs import replace

from app.consensus.multipaxos.leader import Leader, OpenProposal
from app.consensus.multipaxos.messages import Accept
from app.consensus.planted_bug import PlantedBug


class TwoValuesLeader(Leader):
    """Retransmits a no-op instead of the original value."""

    __slots__ = ()

    def again(self, proposal: OpenProposal) -> Accept:
        return replace(proposal.accept, value=(), mark=0)


SWITCH = PlantedBug(
    id="two-values-in-a-ballot",
    sentence="A leader that gets no reply proposes a different value in the same slot and ballot.",
    source="tlaplus/Examples, Voting.tla, OneValuePerBallot; Lamport, Paxos Made Simple (2001), section 2.2, P2b",
    caught_by=("one-value-per-ballot", "agreement", "applied", "equal-states"),
    plants={"leader": TwoValuesLeader},
)
