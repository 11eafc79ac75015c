"""Promises from an earlier campaign are counted in a later one."""

from __future__ import annotations

from msgspec.structs import replace

from app.consensus.multipaxos.leader import Leader
from app.consensus.multipaxos.messages import Promise
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.ids import NodeId


class StalePromiseLeader(Leader):
    """Counts every promise, regardless of its ballot."""

    __slots__ = ()

    def on_promise(self, sender: NodeId, message: Promise) -> bool:
        return super().on_promise(sender, replace(message, ballot=self.ballot))


SWITCH = PlantedBug(
    id="counts-late-promises",
    sentence="A candidate counts delayed promises for an earlier ballot towards its current ballot.",
    source="van Renesse and Altinbuken, Paxos Made Moderately Complex (2015), section 2.3: a scout's ballot",
    caught_by=("quorums", "agreement", "applied"),
    plants={"leader": StalePromiseLeader},
)
