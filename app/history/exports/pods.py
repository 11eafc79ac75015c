"""Export the lifecycle of each pod: creation, placement and outcome."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from app.history.exports.base import EntryDict, OpenRows, Row

COLUMNS = (
    "pod", "owner", "created_us", "node", "bound_us", "attempts", "started_us", "restarts", "phase", "finished_us",
    "deleted_us", "reason",
)  # fmt: skip
FINISHED = ("Succeeded", "Failed")


def rows(entries: Iterable[EntryDict]) -> Iterator[Row]:
    """Yield a row for every pod stored in these entries, oldest first. Pods created earlier may have incomplete rows.

    `phase` is its last phase, and `reason` says why it was deleted or is unscheduled.
    """
    pods = OpenRows()
    for entry in entries:
        collect(pods, entry)
        yield from pods.pop_completed()
    yield from pods.pop_all()


def collect(pods: OpenRows, entry: EntryDict) -> None:
    """Apply an entry to the open rows. Only those with one of `TAGS` matter."""
    kind = entry["type"]
    if kind == "object-stored" and entry["kind"] == "Pod":
        _update_stored(pods, entry)
    elif kind == "object-deleted" and entry["kind"] == "Pod":
        pods.end(_name(entry), deleted_us=entry["at_us"], reason=entry["reason"])
    elif kind in _UPDATES and (row := pods.get(entry["pod"])) is not None:
        row.update(_UPDATES[kind](row, entry))


def _name(entry: EntryDict) -> str:
    return f"{entry['namespace']}/{entry['name']}"


def _update_stored(pods: OpenRows, entry: EntryDict) -> None:
    """Open a row for a new pod, or update its phase."""
    name, at_us = _name(entry), entry["at_us"]
    row = pods.get(name)
    if row is None:
        metadata, spec = entry["object"]["metadata"], entry["object"]["spec"]
        owners = metadata.get("ownerReferences") or ()
        row = dict.fromkeys(COLUMNS) | {"pod": name, "attempts": 0, "restarts": 0}
        row |= {"created_us": metadata.get("creationTimestamp", 0), "node": spec.get("nodeName")}
        row["owner"] = f"{owners[0]['kind']}/{owners[0]['name']}" if owners else ""
        pods.begin(name, row)
    phase = (entry["object"].get("status") or {}).get("phase") or row["phase"] or "Pending"
    if phase in FINISHED and row["phase"] != phase:
        row["finished_us"] = at_us
    row["phase"] = phase


def _bound(row: Row, entry: EntryDict) -> dict[str, Any]:
    attempts = entry["attempt"]["attempt"]
    return {"node": entry["node"], "bound_us": entry["at_us"], "attempts": attempts, "reason": None}


def _unschedulable(row: Row, entry: EntryDict) -> dict[str, Any]:
    attempt = entry["attempt"] or {}
    return {"reason": entry["message"], "attempts": attempt.get("attempt", row["attempts"])}


def _started(row: Row, entry: EntryDict) -> dict[str, Any]:
    first = entry["at_us"] if row["started_us"] is None else row["started_us"]
    return {"started_us": first, "restarts": max(row["restarts"], entry["restarts"])}


_UPDATES = {"pod-bound": _bound, "pod-unschedulable": _unschedulable, "container-started": _started}
TAGS = ("object-stored", "object-deleted", *_UPDATES)
