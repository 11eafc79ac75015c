"""The session table compares request numbers only for equality."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.state import SessionTable
from app.vocabulary.replicated import Outcome, Request


class LatestOnlyTable(SessionTable):
    """Detects duplicates of a session's latest request, but not of earlier ones."""

    __slots__ = ()

    def apply(self, slot: int, request: Request) -> Outcome:
        known = self.sessions.get(request.client)
        if known is not None and request.opened == known.opened and request.number < known.number:
            return self._perform(slot, request)
        return super().apply(slot, request)


SWITCH = PlantedBug(
    id="old-retry-takes-effect",
    sentence="A delayed duplicate of a command is applied after its session has moved on to the next command.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 6.3; dslabs lab 1, at-most-once",
    caught_by=("exactly-once", "linearizability"),
    plants={"sessions": LatestOnlyTable},
)
