"""Describe a message's fields under the names that the papers use."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec

from app.vocabulary.base import Message, Operation
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import Request, label_of

TEXT_MAX, PROGRAM_FIELDS_MAX = 200, 16
HIDDEN = frozenset(
    {"mark", "incarnation", "sent_us", "asked_us", "all_applied", "opened", "released", "invitation"}
)
"""Fields that the papers do not have."""

_NAMES = {"chosen_to": "chosenUpTo", "first_slot": "fromSlot", "votes": "accepted", "vote": "accepted"}


def _append(message: Any) -> dict[str, Any]:
    entries = getattr(message, "entries", ())
    return {
        "term": message.ballot.round,
        "leaderId": message.ballot.node,
        "prevLogIndex": message.prev_index,
        "prevLogTerm": message.prev_term,
        "entries": [{"index": one.index, "term": one.ballot.round, "value": one.value} for one in entries],
        "leaderCommit": message.commit,
    }


def _request_vote(message: Any) -> dict[str, Any]:
    return {
        "term": message.ballot.round,
        "candidateId": message.ballot.node,
        "lastLogIndex": message.last.index,
        "lastLogTerm": message.last.term,
    }


def _vote(message: Any) -> dict[str, Any]:
    return {"term": message.promised.round, "voteGranted": message.granted}


def _program(message: Any) -> dict[str, Any]:
    """Return the first fields of a program's message, as JSON text."""
    fields = list(msgspec.json.decode(message.body, type=dict[str, msgspec.Raw]).items())[:PROGRAM_FIELDS_MAX]
    return {name[:TEXT_MAX]: bytes(value).decode() for name, value in fields}


_FIELDS: dict[str, Callable[[Any], dict[str, Any]]] = {
    **dict.fromkeys(("program-message", "program-client-request", "program-client-reply"), _program),
    "append-entries": _append,
    "raft-heartbeat": _append,
    "request-vote": _request_vote,
    "raft-prevote": _request_vote,
    "request-vote-reply": _vote,
    "raft-prevote-reply": _vote,
    "append-entries-reply": lambda m: {
        "term": m.ballot.round,
        "success": m.matches,
        "matchIndex" if m.matches else "retryAfterIndex": m.index,
    },
    "raft-heartbeat-reply": lambda m: {"term": m.ballot.round, "success": m.matches},
    "term-outdated": lambda m: {"term": m.promised.round, "success": False},
    "timeout-now": lambda m: {"term": m.ballot.round},
    "install-snapshot": lambda m: {
        "term": m.ballot.round,
        "leaderId": m.ballot.node,
        "lastIncludedIndex": m.snapshot.slot,
        "lastIncludedTerm": m.snapshot.ballot.round,
    },
    "state": lambda m: {"snapshotUpTo": m.snapshot.slot},
    "client-request": lambda m: {
        "clientId": m.request.client,
        "sequenceNum": m.request.number,
        "command": (m.request,),
    },
    "client-reply": lambda m: {"status": m.status, "response": m.result, "leaderHint": m.leader},
}


def fields_of(message: Message) -> dict[str, Any]:
    """Return a message's fields as plain data."""
    describe = _FIELDS.get(str(message.__struct_config__.tag))
    fields: dict[str, Any] = plain(describe(message) if describe else message)
    return fields


def plain(value: Any) -> Any:
    """Convert a value for display. A ballot becomes `[round, node]`, and a batch of requests `{"commands": labels}`."""
    if isinstance(value, Ballot):
        return [value.round, value.node]
    if isinstance(value, Operation):
        return {"commands": [list(value.label())]}
    if isinstance(value, msgspec.Struct):
        names = [name for name in value.__struct_fields__ if name not in HIDDEN]
        return {_NAMES.get(name, name): plain(getattr(value, name)) for name in names}
    if isinstance(value, dict):
        return {str(name): plain(item) for name, item in value.items()}
    if isinstance(value, tuple | list):
        is_batch = bool(value) and isinstance(value[0], Request)
        return {"commands": label_of(tuple(value))} if is_batch else [plain(item) for item in value]
    return value if value is None or isinstance(value, int) else str(value)[:TEXT_MAX]
