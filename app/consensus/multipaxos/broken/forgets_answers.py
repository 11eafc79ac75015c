"""The session table does not deduplicate requests."""

from __future__ import annotations

from msgspec.structs import replace

from app.consensus.planted_bug import PlantedBug
from app.consensus.state import SessionTable
from app.vocabulary.replicated import OpenSession, Outcome, Request


class NoDeduplicationTable(SessionTable):
    """Applies a request every time it appears in the log."""

    __slots__ = ()

    def apply(self, slot: int, request: Request) -> Outcome:
        known = self.sessions.get(request.client)
        if known is not None and type(request.op) is not OpenSession:
            self.sessions[request.client] = replace(known, number=0)
            self.changed.append(("sessions", request.client))
        return super().apply(slot, request)


SWITCH = PlantedBug(
    id="retry-takes-effect-twice",
    sentence="A command that a client retries is applied twice.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 6.3: linearizable semantics",
    caught_by=("exactly-once", "linearizability"),
    plants={"sessions": NoDeduplicationTable},
)
