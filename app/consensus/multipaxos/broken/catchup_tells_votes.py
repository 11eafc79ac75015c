"""Catch-up replies contain votes instead of chosen values."""

from __future__ import annotations

from app.consensus.multipaxos.maintenance import LogMaintenance
from app.consensus.multipaxos.messages import CatchUp, CatchUpReply
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Effect, Send
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import Value


class VoteServingMaintenance(LogMaintenance):
    """Answers catch-up requests with the local votes, whether or not they are chosen."""

    __slots__ = ()

    def on_catchup(self, sender: NodeId, message: CatchUp) -> list[Effect]:
        learner, votes = self.learner, self.acceptor.votes
        slot = message.first_slot
        if slot < learner.first:
            return super().on_catchup(sender, message)
        values: list[Value] = []
        while slot in learner.chosen or slot in votes:
            values.append(learner.chosen[slot] if slot in learner.chosen else votes[slot].value)
            slot += 1
        return [Send(sender, CatchUpReply(message.first_slot, tuple(values), learner.chosen_to))]


SWITCH = PlantedBug(
    id="catch-up-tells-votes",
    sentence="A replica answers a catch-up request with its own votes, whether or not they were chosen.",
    source="Lamport, Paxos Made Simple (2001), section 2.3: a learner must find out what a majority accepted",
    caught_by=("applied", "equal-states", "agreement"),
    plants={"upkeep": VoteServingMaintenance},
)
