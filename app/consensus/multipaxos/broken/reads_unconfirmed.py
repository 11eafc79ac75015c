"""A leader serves reads without confirming its leadership."""

from __future__ import annotations

from app.consensus.broken.unconfirmed_reads import LocalReads, local_reads
from app.consensus.multipaxos.leader import Leader
from app.consensus.multipaxos.replica import Replica


class UnconfirmedReadReplica(LocalReads[Leader], Replica):
    """A replica with this bug."""

    __slots__ = ()


SWITCH = local_reads("reads-without-confirmation", replica=UnconfirmedReadReplica)
