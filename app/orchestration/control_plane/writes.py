"""The leader's in-flight writes. Tracking them prevents duplicate proposals and detects lost ones."""

from __future__ import annotations

from msgspec import Struct

from app.orchestration.protocol.operations import CreateObject, ForgetNode, UpdateNode, UpdateObject
from app.vocabulary.base import Operation

WriteKey = tuple[str, str]
"""Deduplication key of a write: its tag and "kind/key". At most one write per key is in flight."""


class InFlightWrite(Struct):
    """An in-flight write, when it was proposed, and its work queue item, if any.

    others: items whose equivalent write was deduplicated against this one.
    """

    op: Operation
    since_us: int
    item: tuple[str, str] | None = None
    others: dict[tuple[str, str], None] = {}


class InFlightWrites:
    """All in-flight writes, oldest first."""

    def __init__(self) -> None:
        self.in_flight: dict[WriteKey, InFlightWrite] = {}

    def send(self, op: Operation, now_us: int, item: tuple[str, str] | None = None) -> bool:
        """Register a write. Return False if an equivalent one is already in flight."""
        key = write_key(op)
        if key in self.in_flight:
            if item is not None:
                self.in_flight[key].others[item] = None
            return False
        self.in_flight[key] = InFlightWrite(op, now_us, item)
        return True

    def complete(self, op: Operation) -> InFlightWrite | None:
        """Remove and return a write that has been applied."""
        return self.in_flight.pop(write_key(op), None)

    def expire(self, before_us: int) -> list[InFlightWrite]:
        """Remove and return the writes proposed before `before_us`."""
        found = [key for key, sent in self.in_flight.items() if sent.since_us < before_us]
        return [self.in_flight.pop(key) for key in found]


def write_key(op: Operation) -> WriteKey:
    """Return the operation's deduplication key."""
    tag = str(op.__struct_config__.tag)
    if type(op) is CreateObject or type(op) is UpdateObject:
        obj = op.object
        return (tag, f"{obj.KIND}/{obj.key}" if obj.metadata.name else f"{obj.KIND}#{id_of(op)}")
    if type(op) is UpdateNode or type(op) is ForgetNode:
        return (tag, op.node)
    return (tag, f"{getattr(op, 'kind', '')}/{getattr(op, 'key', '')}")


def id_of(op: CreateObject | UpdateObject) -> str:
    """Identify an object that has no name yet."""
    metadata = op.object.metadata
    return f"{metadata.namespace}/{metadata.generate_name}{metadata.uid}"
