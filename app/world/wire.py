"""The wire format of entries, and log digests.

An entry is MessagePack of `[seq, at_us, cause, event, changes]`, both when streamed and when stored. `seq` is its
position in the log, `cause` the seq of the entry that led to it, and `changes` its updates to the cluster state. A
mark is a (seq, digest) checkpoint from which hashing can resume.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import cache, reduce
from hashlib import blake2b
from operator import or_
from typing import Any

import msgspec
from msgspec.structs import replace

from app.orchestration.protocol.api_events import WORDING
from app.vocabulary.base import AnnotatedEntry, Changes, Entry, Event
from app.vocabulary.events import MessageDelivered, NodeKilled
from app.world import commits, replies, task_numbers

_encode = msgspec.msgpack.Encoder().encode
_parts = msgspec.msgpack.Decoder(tuple[int, int, int | None, msgspec.Raw, msgspec.Raw])
_split = msgspec.msgpack.Decoder(list[msgspec.Raw])
_DERIVED_KINDS = (
    "figures",
    "episode",
    "problem",
    "outage",
    "unavailable",
    "not-serving",
    "tally",
    "traffic",
    "backends",
    "outcome",
)
_ADDED_KINDS = tuple(
    msgspec.Raw(_encode(kind)) for kind in (task_numbers.KIND, commits.KIND, replies.KIND, *_DERIVED_KINDS)
)

MARK_INTERVAL = 1_024
"""A digest is kept for every seq that is a multiple of this."""


def encode_entry(entry: Entry) -> bytes:
    """Encode an entry. Its event becomes `[tag, field, ...]`."""
    changes = (
        entry.event.changes() if type(entry) is Entry else entry.changes()
    )  # This saves a call per entry.
    return _encode((entry.seq, entry.at_us, entry.cause, entry.event, changes))


@cache
def _decoder() -> msgspec.msgpack.Decoder[tuple[int, int, int | None, Event, Changes]]:
    from app.world.registry import EVENTS

    events = reduce(or_, EVENTS.values())
    wire = tuple[int, int, int | None, events, Changes]  # type: ignore[valid-type]
    return msgspec.msgpack.Decoder(wire)


def decode_entry(data: bytes) -> Entry:
    """Decode an entry. Raises msgspec.DecodeError or ValidationError if the data is invalid."""
    seq, at_us, cause, event, changes = _decoder().decode(data)
    annotations = tuple(changes[len(event.changes()) :])
    if annotations:
        return AnnotatedEntry(seq, at_us, cause, event, annotations)
    return Entry(seq, at_us, cause, event)


def tag_of(event: Event | type[Event]) -> str:
    """Return an event's wire tag."""
    return str(event.__struct_config__.tag)


@cache
def field_names() -> dict[str, tuple[str, ...]]:
    """Return the field names of each event, by tag."""
    from app.world.registry import EVENTS

    return {tag: kind.__struct_fields__ for tag, kind in EVENTS.items()}


def clear_caches() -> None:
    """Discard what was derived from the registry of events, after a plugin has changed it."""
    _decoder.cache_clear()
    field_names.cache_clear()


def entry_as_dict(entry: Sequence[Any]) -> dict[str, Any]:
    """Convert a decoded entry to its REST form. Unknown event fields are named by position."""
    seq, at_us, cause, event, _changes = entry
    tag, values = event[0], event[1:]
    names = field_names().get(tag, ())
    if len(names) < len(values):
        names += tuple(f"field_{position}" for position in range(len(names), len(values)))
    return dict(zip(names, values, strict=False), seq=seq, at_us=at_us, cause=cause, type=tag)


def landmark_fields(entry: Entry, previous: Entry | None = None) -> dict[str, Any]:
    """Describe a key event as it is stored, with the machine that it concerns and its fields as JSON.

    Key events are stored without their causes, so a crash on the message that `previous` delivers gets a `fault`.
    """
    event = entry.event
    fields = {name: msgspec.to_builtins(getattr(event, name)) for name in event.__struct_fields__}
    cause = previous.event if previous is not None and previous.seq == entry.cause else None
    if type(event) is NodeKilled and type(cause) is MessageDelivered:
        fields["fault"] = "forgery"
    subjects = (getattr(event, name, None) for name in ("node", "dst"))
    return {
        "seq": entry.seq,
        "at_us": entry.at_us,
        "kind": str(event.__struct_config__.tag),
        "node": next((node for node in subjects if isinstance(node, str)), ""),
        "fields": msgspec.json.encode(fields).decode(),
    }


_WORDED_TAGS = {tag_of(kind): kind for kind in WORDING}
_WORDED_EVENT = re.compile(f"..(?:{'|'.join(_WORDED_TAGS)})".encode(), re.DOTALL)
"""Matches an encoded event: the headers of the array and of the tag, then the tag."""


def _unworded(event: Event) -> Event:
    return replace(event, **dict.fromkeys(WORDING[type(event)])) if type(event) in WORDING else event


def _unworded_raw(event: msgspec.Raw) -> Any:
    """Remove the text from an encoded event. The text of an event that has no codes counts."""
    if _WORDED_EVENT.match(event):
        tag, *values = msgspec.msgpack.decode(event)
        kind = _WORDED_TAGS.get(tag)
        if kind and kind.__struct_fields__.index("errors") < len(values) <= len(kind.__struct_fields__):
            return _unworded(kind(*values))
    return event


def _without_added_kinds(changes: msgspec.Raw) -> list[bytes]:
    """Remove the display-only entities that differ between releases from encoded changes."""
    return [
        bytes(change) for change in _split.decode(changes) if _split.decode(change)[0] not in _ADDED_KINDS
    ]


def is_same_entry(one: bytes, other: bytes) -> bool:
    """Check whether two encoded entries are equal, apart from the wording of a response and display-only entities."""
    if one == other:
        return True
    try:
        left, right = (
            (*parts[:3], _unworded_raw(parts[3]), _without_added_kinds(parts[4]))
            for parts in map(_parts.decode, (one, other))
        )
    except msgspec.DecodeError:
        return False
    return left == right


class Digest:
    """A hash chain over a log. Equal digests at a seq mean that two runs are identical up to there.

    It covers `[seq, at_us, cause, event]`, but not the state changes or the wording of responses. Each block of
    1,024 entries is hashed with BLAKE2b-128, and its digest seeds the next block.
    """

    def __init__(self, *marks: tuple[int, str]) -> None:
        """Continue after the last of `marks`, or start at the beginning of the log if there are none."""
        self._hash = blake2b(bytes.fromhex(marks[-1][1]) if marks else b"", digest_size=16)
        self._marks = dict(marks)
        self._entries = marks[-1][0] + 1 if marks else 0

    def add(self, wire: bytes) -> None:
        """Add the next entry, in wire form."""
        seq, at_us, cause, event, _ = _parts.decode(wire)
        self._chain(_encode((seq, at_us, cause, _unworded_raw(event))), 1)

    def extend(self, entries: Sequence[Entry]) -> None:
        """Add the next entries, encoding up to one block at a time."""
        done = 0
        while done < len(entries):
            block_remaining = 1 - self._entries % -MARK_INTERVAL
            part = [
                entry
                if type(entry) is Entry and type(entry.event) not in WORDING
                else (entry.seq, entry.at_us, entry.cause, _unworded(entry.event))
                for entry in entries[done : done + block_remaining]
            ]
            done += len(part)
            # A MessagePack array is a header followed by its items.
            head = 1 if len(part) < 16 else 3
            self._chain(memoryview(_encode(part))[head:], len(part))

    def _chain(self, data: bytes | memoryview, count: int) -> None:
        self._hash.update(data)
        self._entries += count
        last = self._entries - 1
        if last % MARK_INTERVAL == 0:
            value = self._hash.digest()
            self._marks[last] = value.hex()
            self._hash = blake2b(value, digest_size=16)

    def at(self, seq: int) -> str | None:
        """Return the hex digest of entries 0 to `seq`, or None unless `seq` is a multiple of 1,024 already reached."""
        return self._marks.get(seq)

    def marks(self, since: int = 0) -> tuple[tuple[int, str], ...]:
        """Return the stored (seq, digest) pairs from `since` on."""
        found = []
        for mark in reversed(self._marks.items()):
            if mark[0] < since:
                break
            found.append(mark)
        return tuple(reversed(found))

    def before(self, seq: int) -> tuple[int, str] | None:
        """Return the (seq, digest) at the last multiple of 1,024 up to `seq`, or None if it is not stored."""
        mark = seq - seq % MARK_INTERVAL
        return (mark, self._marks[mark]) if mark in self._marks else None

    @property
    def hex(self) -> str:
        """The digest of all entries so far."""
        return self._hash.hexdigest()
