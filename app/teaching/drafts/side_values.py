"""Find what each replica stores, for a comparison about a forged message or a stale read."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from msgspec.structs import replace

from app.formats.talk import ReplicaValue, SideState
from app.vocabulary.base import ClusterState
from app.vocabulary.reads import LOCAL_READ

WRITE_MAX = 24
"""A longer write does not fit in the row."""


def with_values(sides: Sequence[SideState], states: Sequence[ClusterState]) -> list[SideState]:
    """Add the replicas' values to both sides, if all are known and one of them is wrong."""
    events = [entry[3] for side in sides for entry in side.operations]
    forged_slots = [event[2] for event in events if event[0] == "vote-cast"]
    operations = [event[4] for event in events if event[0] == "operation-invoked"]
    locally_read_keys = [operation[1] for operation in operations if operation[0] == LOCAL_READ]
    slot = forged_slots[-1] if forged_slots else 0
    if slot:
        rows = [_slot_values(state, slot) for state in states]
    elif locally_read_keys:
        rows = [_key_values(state, locally_read_keys[-1]) for state in states]
    else:
        return list(sides)
    if not all(rows) or not any(value.is_wrong for row in rows for value in row):
        return list(sides)
    return [replace(side, values=row, slot=slot) for side, row in zip(sides, rows, strict=True)]


def _slot_values(state: ClusterState, slot: int) -> list[ReplicaValue]:
    """Compare each stored copy of a slot with the committed entry."""
    commit = state.get("commit", {}).get(str(slot))
    if commit is None:
        return []
    votes = [vote for vote in state.get("vote", {}).values() if vote["slot"] == slot]
    return [
        ReplicaValue(vote["node"], _write_text(vote["value"]), vote["value"] != commit["value"])
        for vote in sorted(votes, key=lambda vote: vote["node"])
    ]


def _key_values(state: ClusterState, key: str) -> list[ReplicaValue]:
    """Compare the last write of a key that each running replica has applied with the key's current value."""
    current = state.get("key", {}).get(key, {})
    writes = {
        int(slot): _write_text([label])
        for slot, commit in state.get("commit", {}).items()
        for label in commit["value"]
        if key in label[1:2] and label[0] != "get"
    }
    if current.get("slot") not in writes or not all(writes.values()):
        return []
    values = []
    for node, memory in sorted(state.get("memory", {}).items()):
        applied = [slot for slot in writes if slot <= memory.get("applied", 0)]
        if applied:
            write = writes[max(applied)]
            values.append(ReplicaValue(node, write, write != writes[current["slot"]]))
    return values


def _write_text(labels: Sequence[Sequence[Any]]) -> str:
    """Return "x=1" for an entry that sets a key, or else ""."""
    texts = [f"{label[1]}={label[2]}" for label in labels if label[0] == "put"]
    return texts[-1] if texts and len(texts[-1]) <= WRITE_MAX else ""
