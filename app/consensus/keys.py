"""The replicated key-value store: its operations and state machine."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec

from app.vocabulary.base import Changes, Event, Label, Operation
from app.vocabulary.checksum import Table, new_changes
from app.vocabulary.ids import NodeId
from app.vocabulary.reads import LOCAL_READ
from app.vocabulary.replicated import Outcome, Request

LENGTH_MAX = 4_096
"""The maximum length of a value after an append."""
RANGE_MAX = 100
"""The maximum number of keys that one `Range` returns."""

Pairs = tuple[tuple[str, str], ...]


class Get(Operation, frozen=True, tag="get"):
    """Read a key. The protocol's `reads` setting decides whether the read goes through the log."""

    READ_ONLY = True
    key: str

    def label(self) -> Label:
        return ("get", self.key)


class GetAsIs(Operation, frozen=True, tag=LOCAL_READ):
    """Read a key from the local state of `replica`, which may be stale.

    after: the replica must have applied this slot, so that reads stay monotonic when a client changes replicas.
    ("Session guarantees for weakly consistent replicated data", 1994)
    """

    READ_ONLY = True
    key: str
    replica: NodeId
    after: int = 0

    def label(self) -> Label:
        return (LOCAL_READ, self.key, self.replica)


class Put(Operation, frozen=True, tag="put"):
    """Write a key."""

    WRITES_KEYS = True
    key: str
    value: str

    def label(self) -> Label:
        return ("put", self.key, self.value)


class CompareAndSet(Operation, frozen=True, tag="cas"):
    """Write a key if its value is `expected`. An absent key matches ""."""

    WRITES_KEYS = True
    key: str
    expected: str
    value: str

    def label(self) -> Label:
        return ("cas", self.key, self.expected, self.value)


class Delete(Operation, frozen=True, tag="del"):
    """Delete a key."""

    WRITES_KEYS = True
    key: str

    def label(self) -> Label:
        return ("del", self.key)


class Append(Operation, frozen=True, tag="append"):
    """Append `value` to a key's value."""

    WRITES_KEYS = True
    key: str
    value: str

    def label(self) -> Label:
        return ("append", self.key, self.value)


class Range(Operation, frozen=True, tag="range"):
    """Read the keys from `start` (inclusive) to `end` (exclusive) in order. An empty `end` means no limit."""

    READ_ONLY = True
    start: str
    end: str

    @property
    def key(self) -> str:
        """The range as text, for events that expect a single key."""
        return f"{self.start}…{self.end}"

    def label(self) -> Label:
        return ("range", self.start, self.end)


class Transaction(Operation, frozen=True, tag="txn"):
    """Atomically write `puts` and delete `deletes` if every key in `expected` has the given value."""

    WRITES_KEYS = True
    expected: Pairs
    puts: Pairs
    deletes: tuple[str, ...]

    def label(self) -> Label:
        """Return a label with two JSON objects: the expected values, if any, and the writes (null for a delete)."""
        writes: dict[str, str | None] = dict(self.puts)
        writes.update(dict.fromkeys(self.deletes))
        expected = _json(dict(self.expected)).decode() if self.expected else ""
        return ("txn", expected, _json(writes).decode())


class KeyWritten(Event, frozen=True, tag="key-written"):
    """A key was written.

    version: starts at 1 and increases with each write.
    client, number: the request that wrote it.
    """

    key: str
    value: str
    version: int
    slot: int
    client: str
    number: int

    def changes(self) -> Changes:
        return [("key", self.key, {"value": self.value, "version": self.version, "slot": self.slot})]


class KeyDeleted(Event, frozen=True, tag="key-deleted"):
    """A key was deleted.

    If it is written again, its version restarts at 1.
    client, number: the request that deleted it.
    """

    key: str
    slot: int
    client: str
    number: int

    def changes(self) -> Changes:
        return [("key", self.key, None)]


OPERATIONS: tuple[type[Operation], ...] = (
    Get,
    GetAsIs,
    Put,
    CompareAndSet,
    Delete,
    Append,
    Range,
    Transaction,
)
EVENTS: tuple[type[Event], ...] = (KeyWritten, KeyDeleted)

_json = msgspec.json.Encoder().encode
_DONE = Outcome("ok")


class KeyValueStore:
    """A versioned key-value state machine.

    entries: key -> (value, version, slot of the last write).
    changed: see `StateChecksum`.
    listened: whether to return events for writes. False for the replicas' own copies.
    """

    operations: tuple[type[Operation], ...] = OPERATIONS
    __slots__ = ("changed", "entries", "listened")

    def __init__(self, listened: bool = True) -> None:
        self.entries: dict[str, tuple[str, int, int]] = {}
        self.changed = new_changes()
        self.listened = listened

    def tables(self) -> dict[str, Table]:
        return {"keys": self.entries}

    def apply(self, slot: int, request: Request) -> Outcome:
        """Apply a request.

        Get returns "ok" with the value or None. Put returns "ok". CompareAndSet returns "ok", or "failed" with the
        value it found. The other operations have their own methods.
        """
        op = request.op
        kind = type(op)
        if kind is not Put and kind is not Get and kind is not CompareAndSet:
            return _OTHERS[kind](self, slot, request)
        key = op.key
        held = self.entries.get(key)
        if kind is Get:
            return Outcome("ok", None if held is None else held[0])
        if kind is CompareAndSet:
            found = "" if held is None else held[0]
            if found != op.expected:
                return Outcome("failed", found)
        version = 1 if held is None else held[1] + 1
        self.entries[key] = (op.value, version, slot)
        self.changed.append(("keys", key))
        if not self.listened:
            return _DONE
        written = KeyWritten(key, op.value, version, slot, request.client, request.number)
        return Outcome("ok", None, (written,))

    def _write(self, key: str, value: str, slot: int, request: Request) -> tuple[Event, ...]:
        """Write a key as part of a larger request. Return the events, if `listened`."""
        return self.apply(slot, Request(request.client, request.number, Put(key, value))).events

    def _remove(self, key: str, slot: int, request: Request) -> tuple[Event, ...]:
        """Delete a key if it exists. Return the events, if `listened`."""
        held = self.entries.pop(key, None)
        if held is None:
            return ()
        self.changed.append(("keys", key))
        return (KeyDeleted(key, slot, request.client, request.number),) if self.listened else ()

    def _get(self, slot: int, request: Request) -> Outcome:
        """Return "ok" with the value, or with None."""
        held = self.entries.get(request.op.key)
        return Outcome("ok", None if held is None else held[0])

    def _delete(self, slot: int, request: Request) -> Outcome:
        """Return "ok" with the previous value, or with None."""
        key = request.op.key
        held = self.entries.get(key)
        return Outcome("ok", None if held is None else held[0], self._remove(key, slot, request))

    def _append(self, slot: int, request: Request) -> Outcome:
        """Return "ok" with the whole new value, or "refused" if it would be too long."""
        op = request.op
        held = self.entries.get(op.key)
        value = op.value if held is None else held[0] + op.value
        if len(value) > LENGTH_MAX:
            fields = {"length": len(value), "high": LENGTH_MAX}
            return Outcome("refused", {"code": "value-too-long", "fields": fields})
        return Outcome("ok", value, self._write(op.key, value, slot, request))

    def _range(self, slot: int, request: Request) -> Outcome:
        """Return "ok" with the first `RANGE_MAX` keys and values, and whether there are more."""
        start, end = request.op.start, request.op.end
        names = sorted([key for key in self.entries if key >= start and (key < end or not end)])
        found = {key: self.entries[key][0] for key in names[:RANGE_MAX]}
        return Outcome("ok", {"found": found, "more": len(names) > RANGE_MAX})

    def _transact(self, slot: int, request: Request) -> Outcome:
        """Return "ok", or "failed" with the actual values of the expected keys ("" if absent)."""
        op, entries = request.op, self.entries
        found = {key: entries[key][0] if key in entries else "" for key, _ in op.expected}
        if any(found[key] != value for key, value in op.expected):
            return Outcome("failed", found)
        events = [event for key, value in op.puts for event in self._write(key, value, slot, request)]
        events += [event for key in op.deletes for event in self._remove(key, slot, request)]
        return Outcome("ok", None, tuple(events))

    def snapshot(self) -> tuple[tuple[str, tuple[str, int, int]], ...]:
        return tuple(self.entries.items())

    def restore(self, snapshot: Any) -> None:
        self.entries = dict(snapshot)


_OTHERS: dict[type[Operation], Callable[[KeyValueStore, int, Request], Outcome]] = {
    GetAsIs: KeyValueStore._get,
    Delete: KeyValueStore._delete,
    Append: KeyValueStore._append,
    Range: KeyValueStore._range,
    Transaction: KeyValueStore._transact,
}
