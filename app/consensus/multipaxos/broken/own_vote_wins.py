"""A proposer prefers its own votes to those of other acceptors."""

from __future__ import annotations

from msgspec.structs import replace

from app.consensus.multipaxos.leader import Leader
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.replicated import Value


class OwnVoteLeader(Leader):
    """Re-proposes its own acceptor's vote, whatever the others report for that slot."""

    __slots__ = ()

    def adopt(self, chosen_to: int) -> list[Value]:
        own = self.promises.get(self.node)
        known = [vote.slot for vote in own.votes] if own else []
        for node, promise in self.promises.items():
            if node != self.node:
                news = tuple([vote for vote in promise.votes if vote.slot not in known])
                self.promises[node] = replace(promise, votes=news)
        return super().adopt(chosen_to)


SWITCH = PlantedBug(
    id="prefers-its-own-vote",
    sentence="A new leader prefers its own vote even if another acceptor reports one with a higher ballot.",
    source="Lamport, Paxos Made Simple (2001), section 2.2, P2c: the highest-numbered proposal among the responses",
    caught_by=("votes-safe", "agreement", "applied", "equal-states"),
    plants={"leader": OwnVoteLeader},
)
