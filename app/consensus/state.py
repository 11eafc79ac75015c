"""The replicated state machine: stores behind a session table that deduplicates retries."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, Protocol

from msgspec import Struct

from app.vocabulary.base import Event, Label, Operation
from app.vocabulary.checksum import StateChecksum, Table
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import IMPLICIT, OpenSession, Outcome, Request

SESSIONS_MAX = 16_384
"""Twice the number that the largest cluster uses, where most of 5,000 nodes have two sessions."""


class LeaderStarted(Operation, frozen=True, tag="leader-started"):
    """A leader's first entry. It fences off later writes that carry a lower ballot."""

    ballot: Ballot

    def label(self) -> Label:
        return ("leader-started", str(self.ballot))


class SessionOpened(Event, frozen=True, tag="session-opened"):
    """A client session was opened in `slot`.

    beside: the number of other sessions opened with it.
    """

    session: str
    beside: int
    slot: int


class SessionForgotten(Event, frozen=True, tag="session-forgotten"):
    """The least recently used session was evicted from the session table."""

    session: str
    slot: int


class RequestExpired(Event, frozen=True, tag="request-expired"):
    """A write was ignored because its session was evicted or reopened, so it might be a duplicate."""

    session: str
    number: int
    slot: int


OPERATIONS: tuple[type[Operation], ...] = (OpenSession, LeaderStarted)
EVENTS: tuple[type[Event], ...] = (SessionOpened, SessionForgotten, RequestExpired)

_UNKNOWN = Outcome("refused", {"code": "unknown-operation"})


class Store(Protocol):
    """A state machine for the operation classes in `operations`. See `SessionTable`."""

    operations: tuple[type[Operation], ...]

    def apply(self, slot: int, request: Request) -> Outcome: ...

    def snapshot(self) -> Any: ...

    def restore(self, snapshot: Any) -> None: ...


class SessionRecord(Struct, frozen=True, array_like=True, gc=False):
    """The session table's record of one session.

    opened: the slot in which it was opened.
    number, status, result: its latest request and the response.
    """

    opened: int
    number: int
    status: str
    result: Any


class SessionTable:
    """Routes each request to its store exactly once. (Ongaro's dissertation, section 6.3)

    A repeated request number gets the stored response, and an older one is "stale". Sessions are opened through the
    log, and a write in an unknown session is "expired". Until the table is full, a write can also open its own
    session. Reads are safe to repeat, so they need no session.

    epoch: the highest ballot of a `LeaderStarted`. Stores that define `on_leader_started(ballot)` are notified.
    sessions: ID -> record, least recently used first.
    changed: the entries that the checksum has yet to read, shared with the stores.
    is_checksummed: if False, the checksum is always 0.
    sessions_max: above this, the least recently used session is evicted. Every replica evicts the same one.
    """

    __slots__ = (
        "_checksum",
        "_checksummed",
        "changed",
        "epoch",
        "is_checksummed",
        "routes",
        "sessions",
        "sessions_max",
        "stores",
    )

    def __init__(self, stores: Sequence[Store], sessions_max: int = SESSIONS_MAX) -> None:
        self.stores = tuple(stores)
        self._checksum = StateChecksum(unshared=("sessions", "keys"))
        self.changed, self.is_checksummed = self._checksum.changed, True
        self._checksummed: list[Any] = [store for store in stores if hasattr(store, "tables")]
        for checksummed in self._checksummed:
            checksummed.changed = self.changed
        self.routes: dict[type[Operation], Store] = {
            op: store for store in self.stores for op in store.operations
        }
        self.sessions: dict[str, SessionRecord] = {}
        self.sessions_max = sessions_max
        self.epoch = Ballot(0, "")

    def apply(self, slot: int, request: Request) -> Outcome:
        client, op = request.client, request.op
        store = self.routes.get(type(op))
        if not client or op.READ_ONLY:
            return self._perform(slot, request) if store is None else store.apply(slot, request)
        number, opened, sessions = request.number, request.opened, self.sessions
        known = sessions.get(client)
        if type(op) is OpenSession:
            if known is None or number > known.number:
                return self._open(slot, request, op.beside)
        elif known is None and opened == IMPLICIT and len(self.sessions) < self.sessions_max:
            # The table never shrinks, so no session has been evicted and this write is not a duplicate.
            known = SessionRecord(IMPLICIT, 0, "ok", None)
        elif known is None or opened != known.opened:
            return self.expired(slot, request)
        if number <= known.number:
            self._store_session(client, known)
            return Outcome("stale") if number < known.number else Outcome(known.status, known.result)
        outcome = self._perform(slot, request) if store is None else store.apply(slot, request)
        # `_store_session`, inlined: this runs for every write, and evicts nothing.
        sessions.pop(client, None)
        sessions[client] = SessionRecord(opened, number, outcome.status, outcome.result)
        self.changed.append(("sessions", client))
        return outcome

    def expired(self, slot: int, request: Request) -> Outcome:
        """Reject a write in an unknown session, since it may be a delayed duplicate."""
        return Outcome("expired", None, (RequestExpired(request.client, request.number, slot),))

    def _open(self, slot: int, request: Request, beside: tuple[str, ...]) -> Outcome:
        """Open a session and those in `beside`. Any of those that an earlier duplicate opened are left unchanged."""
        fresh = [session for session in beside if session not in self.sessions]
        known = SessionRecord(slot, request.number, "ok", slot)
        forgotten = [self._store_session(session, known) for session in (*fresh, request.client)]
        gone = [SessionForgotten(session, slot) for session in forgotten if session]
        return Outcome("ok", slot, (SessionOpened(request.client, len(fresh), slot), *gone))

    def _store_session(self, client: str, known: SessionRecord) -> str:
        """Store a session's record as the most recently used. Return the ID of the evicted session, or ""."""
        sessions = self.sessions
        sessions.pop(client, None)
        sessions[client] = known
        self.changed.append(("sessions", client))
        if len(sessions) <= self.sessions_max:
            return ""
        forgotten = next(iter(sessions))
        del sessions[forgotten]
        self.changed.append(("sessions", forgotten))
        return forgotten

    def read(self, request: Request) -> Outcome:
        """Run a READ_ONLY operation on the current state.

        The session is not updated: a read may be repeated, and an earlier write still in flight may yet take
        effect.
        """
        store = self.routes.get(type(request.op))
        return _UNKNOWN if store is None else store.apply(0, request)

    def _perform(self, slot: int, request: Request) -> Outcome:
        op = request.op
        store = self.routes.get(type(op))
        if store is not None:
            return store.apply(slot, request)
        if type(op) is not LeaderStarted:
            return _UNKNOWN
        self.epoch = max(self.epoch, op.ballot)
        for listener in self.stores:
            notify: Callable[[Ballot], None] | None = getattr(listener, "on_leader_started", None)
            if notify is not None:
                notify(op.ballot)
        return Outcome("ok")

    def checksum(self) -> int:
        """Return a checksum of the sessions, and of the stores that have `tables` and `changed`."""
        return self._checksum.compute(self) if self.is_checksummed else 0

    def tables(self) -> dict[str, Table]:
        tables: dict[str, Table] = {"sessions": self.sessions}
        for store in self._checksummed:
            tables |= store.tables()
        return tables

    def snapshot(self) -> tuple[Any, ...]:
        self._checksum.audit(self)
        return (self.epoch, dict(self.sessions), tuple([store.snapshot() for store in self.stores]))

    def restore(self, snapshot: Any) -> None:
        self.epoch, sessions, states = snapshot
        self.sessions = dict(sessions)
        self._checksum.reset()
        for store, state in zip(self.stores, states, strict=True):
            store.restore(state)
