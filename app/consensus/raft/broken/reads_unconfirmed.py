"""A leader serves reads without confirming its leadership."""

from __future__ import annotations

from app.consensus.broken.unconfirmed_reads import LocalReads, local_reads
from app.consensus.raft.leader import Leader
from app.consensus.raft.server import Server


class UnconfirmedReadServer(LocalReads[Leader], Server):
    """A server with this bug."""

    __slots__ = ()


SWITCH = local_reads("raft-reads-without-asking", server=UnconfirmedReadServer)
