"""A leader serves reads locally instead of through the log."""

from __future__ import annotations

from app.consensus.multipaxos.broken.reads_unconfirmed import UnconfirmedReadReplica
from app.consensus.multipaxos.leader import Leader
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.replicated import Request


class LogBypassingReplica(UnconfirmedReadReplica):
    """Serves reads immediately, although the `reads` setting is "log"."""

    __slots__ = ()

    def may_bypass(self, leader: Leader, request: Request) -> bool:
        return bool(type(request.op).READ_ONLY)


SWITCH = PlantedBug(
    id="reads-spared-the-log",
    sentence="A leader serves reads from local state although they are configured to go through the log.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 6.4: bypassing the log without precautions; "
    "Jepsen, etcd and Consul (2014)",
    caught_by=("linearizability", "reads", "one-leader"),
    plants={"replica": LogBypassingReplica},
)
