"""Export client operations and their results."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from app.history.exports.base import EntryDict, OpenRows, Row
from app.vocabulary.reads import LOCAL_READ

COLUMNS = (
    "client", "session", "number", "operation", "key", "expected", "value", "begun_us", "ended_us", "status", "result",
)  # fmt: skip
TAGS = ("operation-invoked", "operation-ended", "node-killed")
VALUES = {
    "get": ("key",),
    LOCAL_READ: ("key", "value"),
    "put": ("key", "value"),
    "cas": ("key", "expected", "value"),
    "del": ("key",),
    "append": ("key", "value"),
    "range": ("key", "value"),
    "txn": ("expected", "value"),
}
"""The columns for each operation's arguments.

For `get-as-is`, `value` is the replica that responds. A range covers `key` up to but excluding `value`. A
transaction has JSON objects, in which null deletes a key.
"""
PROGRAM_VALUES = ("key", "value")
"""The same for an operation of a node program: the node that receives it, and its value as JSON."""


def rows(entries: Iterable[EntryDict]) -> Iterator[Row]:
    """Yield the operations in invocation order. `status` is as the client received it, or "" without a response."""
    open_rows = OpenRows()
    for entry in entries:
        collect(open_rows, entry)
        yield from open_rows.pop_completed()
    yield from open_rows.pop_all()


def collect(open_rows: OpenRows, entry: EntryDict) -> None:
    """Apply an entry to the open rows. Only those with one of `TAGS` matter."""
    if entry["type"] == "operation-invoked":
        name, *arguments = entry["op"]
        if name in ("request", "final-request"):
            name, arguments = arguments[1], [arguments[0], arguments[2]]
            columns: tuple[str, ...] | None = PROGRAM_VALUES
        else:
            columns = VALUES.get(name)
        if columns is not None:
            row = dict.fromkeys(COLUMNS) | {part: entry[part] for part in COLUMNS[:3]}
            row |= {"operation": name, "begun_us": entry["at_us"], "status": ""}
            row |= dict(zip(columns, arguments, strict=False))
            open_rows.begin((entry["session"], entry["number"]), row)
    elif entry["type"] == "operation-ended":
        open_rows.end(
            (entry["session"], entry["number"]),
            ended_us=entry["at_us"],
            status=entry["status"],
            result=entry["result"],
        )
    elif entry["type"] == "node-killed":
        for name in open_rows.names():
            row = open_rows.get(name) or {}
            if row["client"] == entry["node"]:
                open_rows.end(name)
