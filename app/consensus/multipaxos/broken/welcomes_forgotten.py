"""The session table treats an expired session as a new one."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.state import SessionRecord, SessionTable
from app.vocabulary.replicated import Outcome, Request


class NoExpiryTable(SessionTable):
    """Opens a session for any request from an unknown client."""

    __slots__ = ()

    def expired(self, slot: int, request: Request) -> Outcome:
        outcome = self._perform(slot, request)
        self._store_session(
            request.client, SessionRecord(request.opened, request.number, outcome.status, outcome.result)
        )
        return outcome


SWITCH = PlantedBug(
    id="forgotten-session-starts-anew",
    sentence="A delayed duplicate of a command is applied again after its session has expired.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 6.3: expired sessions must be refused",
    caught_by=("exactly-once", "linearizability"),
    plants={"sessions": NoExpiryTable},
)
