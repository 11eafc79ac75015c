"""Helpers for applying requests to the replicated state machine."""

from __future__ import annotations

from app.consensus.keys import KeyValueStore
from app.consensus.state import SessionTable
from app.vocabulary.base import Operation
from app.vocabulary.replicated import OpenSession, Outcome, Request


def table_with_sessions(*sessions: str, sessions_max: int = 100) -> SessionTable:
    """Build a table in which these sessions were opened in slot 0."""
    table = SessionTable((KeyValueStore(),), sessions_max)
    for session in sessions:
        assert table.apply(0, Request(session, 0, OpenSession())).status == "ok"
    return table


def apply_request(
    table: SessionTable, slot: int, client: str, number: int, op: Operation, opened: int = 0
) -> Outcome:
    return table.apply(slot, Request(client, number, op, opened))
