"""The leader's in-flight writes. Tracking them prevents duplicate proposals.

They never expire. However long a commit takes, a proposal is applied unless its leader steps down, which discards this
state. Kubernetes removed the expiry of assumed pods too (kubernetes/kubernetes, pull request 110925).
"""

from __future__ import annotations

from app.orchestration.control_plane.work_queue import Item
from app.orchestration.protocol.operations import CreateObject, ForgetNode, UpdateNode, UpdateObject
from app.vocabulary.base import Operation

WriteKey = tuple[str, str]
"""Deduplication key of a write: its tag and "kind/key". At most one write per key is in flight."""


class InFlightWrites:
    """The in-flight writes, each with its work queue item, if any."""

    def __init__(self) -> None:
        self.in_flight: dict[WriteKey, Item | None] = {}

    def send(self, op: Operation, item: Item | None = None) -> bool:
        """Register a write. Return False if an equivalent one is already in flight."""
        key = write_key(op)
        if key in self.in_flight:
            return False
        self.in_flight[key] = item
        return True

    def complete(self, op: Operation) -> Item | None:
        """Remove a write that has been applied, and return its item."""
        return self.in_flight.pop(write_key(op), None)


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
