"""Export a SQLite file with two tables: the log, and the periods of the cluster state's fields."""

from __future__ import annotations

import errno
import shutil
import sqlite3
import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing
from functools import partial
from itertools import batched
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import msgspec

from app.history.exports.base import EntryDict, RunSegment
from app.history.exports.periods import Period, Periods
from app.i18n import translate
from app.world.wire import entry_as_dict

SCHEMA = """
PRAGMA journal_mode = MEMORY; -- The defensive mode, which macOS turns on, ignores OFF.
PRAGMA synchronous = OFF;
CREATE TABLE log (            -- What happened at a moment. For what was true at a time, use `state`.
  seq INTEGER PRIMARY KEY,
  at_us INTEGER NOT NULL,     -- Virtual microseconds.
  cause INTEGER,              -- The seq of the entry that led to this one.
  type TEXT NOT NULL,
  node TEXT,                  -- Where it happened, or the node that a command names.
  fields TEXT NOT NULL        -- JSON.
);
CREATE TABLE state (          -- Each period in which a field had one value. At time T: from_us <= T AND T < to_us.
  kind TEXT NOT NULL COLLATE NOCASE,
  id TEXT NOT NULL,
  field TEXT NOT NULL,        -- Name one in every query. believed_* and reported.* may be outdated:
                              -- the facts are leader, state and running_on.
  value,
  from_us INTEGER NOT NULL,
  to_us INTEGER NOT NULL,
  length_us INTEGER NOT NULL,
  ongoing INTEGER NOT NULL,   -- 1: it has not ended, and to_us and to_seq are just after the end of the export.
  began_earlier INTEGER NOT NULL, -- 1: from_us and from_seq are only the start of the export.
  from_seq INTEGER NOT NULL,  -- The entries that began and ended it. They order the changes of one instant.
  to_seq INTEGER NOT NULL
);
"""
"""There is no index, so a query without ORDER BY lists its rows in the order in which they began."""
INSERT_ENTRY = "INSERT INTO log VALUES (?, ?, ?, ?, ?, ?)"
INSERT_PERIOD = """INSERT INTO state (rowid, kind, id, field, value, from_us, to_us, length_us, ongoing,
  began_earlier, from_seq, to_seq) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"""
HEADER = b"SQLite format 3\0"
"""Every database begins with this, so a download can start before the rest is known."""
CHUNK_BYTES = 64 * 1_024
STEPS_PER_CHUNK = 50  # About a millisecond.
DISK_ERRORS = {"SQLITE_FULL": errno.ENOSPC, "SQLITE_IOERR_WRITE": errno.EIO}
CAN_UNLINK_OPEN_DATABASE = (
    sys.platform == "linux"
)  # Windows forbids it, and the SQLite of macOS stops writing.

PendingOperations = dict[tuple[str, int], Any]
"""The operations that have not ended, by session and number."""


def database(segment: RunSegment, parent: Path | None = None) -> Iterator[bytes]:
    """Yield the file. It is built on disk first; empty chunks meanwhile let the caller pause or stop.

    Args:
        parent: The folder to build it in. The default is the system's temporary folder.
    """
    yield HEADER
    with TemporaryDirectory(prefix="synod-export-", dir=parent) as folder:
        path = Path(folder) / "run.sqlite"
        try:
            yield from _build(path, segment)
        except sqlite3.OperationalError as error:
            if error.sqlite_errorname not in DISK_ERRORS:
                raise
            problem = translate("cli-export-folder", folder=str(path.parents[1]), reason=str(error))
            raise OSError(DISK_ERRORS[error.sqlite_errorname], problem) from error


def _build(path: Path, segment: RunSegment) -> Iterator[bytes]:
    with closing(sqlite3.connect(path, check_same_thread=False)) as connection:
        connection.executescript(SCHEMA)
        with path.open("rb", buffering=0) as file:
            if CAN_UNLINK_OPEN_DATABASE:  # Then even a killed process leaves nothing behind.
                shutil.rmtree(path.parent, ignore_errors=True)
            for steps in batched(_inserts(segment), STEPS_PER_CHUNK, strict=False):
                for statement in (INSERT_ENTRY, INSERT_PERIOD):
                    connection.executemany(
                        statement, [row for one, rows in steps if one is statement for row in rows]
                    )
                yield b""
            connection.commit()
            file.seek(len(HEADER))
            yield from iter(partial(file.read, CHUNK_BYTES), b"")


def _inserts(segment: RunSegment) -> Iterator[tuple[str, list[Sequence[Any]]]]:
    """Yield a statement and its rows for each small step, even if it has no rows."""
    periods, seq = Periods(), segment.seq
    for kind, entities in segment.state.items():
        for id_, fields in entities.items():
            for source in periods.apply([(kind, id_, fields)]):
                periods.update(source, segment.from_us, seq, is_earlier=True)
            yield INSERT_PERIOD, []
    pending: PendingOperations = {}
    sent = segment.metadata.get("sent", {})
    for entry in segment.entries:
        seq, at_us, _cause, _event, changes = entry
        fields = _with_operation(entry_as_dict(entry), pending)
        if seq in sent:
            fields |= {"sent_at": sent[seq].sent_at, "sender": sent[seq].sender}
        yield INSERT_ENTRY, [_log_row(fields)]
        for source in periods.apply(changes) if changes else ():
            yield INSERT_PERIOD, _state_rows(periods.update(source, at_us, seq), at_us, seq)
    for period in periods.ongoing():
        yield INSERT_PERIOD, _state_rows([period], segment.until_us + 1, seq + 1, is_ongoing=True)


def _with_operation(entry: EntryDict, pending: PendingOperations) -> EntryDict:
    """Repeat an operation in the entry that ends it, so that a query about its outcome needs no join.

    A timeout gets no latency, which would distort every average.
    """
    if entry["type"] == "operation-invoked":
        pending[entry["session"], entry["number"]] = entry["op"]
    elif entry["type"] == "operation-ended":
        entry["op"] = pending.pop((entry["session"], entry["number"]), None)
        entry["begun_us"] = entry["at_us"] - entry["latency_us"]
        if entry["status"] == "unknown":
            entry["latency_us"] = None
    return entry


def _log_row(entry: EntryDict) -> Sequence[Any]:
    seq, at_us, cause, tag = entry.pop("seq"), entry.pop("at_us"), entry.pop("cause"), entry.pop("type")
    subject = entry["command"] if tag == "command-taken" and isinstance(entry["command"], dict) else entry
    end = "src" if tag == "message-sent" else "dst"
    client = tag != "key-written" and subject.get("client")  # A write names a session there.
    node = subject.get("node") or client or (tag.startswith("message-") and subject.get(end))
    node = node if node and isinstance(node, str) else None
    return seq, at_us, cause, tag, node, msgspec.json.encode(entry).decode()


def _state_rows(
    periods: Iterable[Period], to_us: int, to_seq: int, is_ongoing: bool = False
) -> list[Sequence[Any]]:
    return [
        (number, *fact, from_us, to_us, to_us - from_us, is_ongoing, is_earlier, from_seq, to_seq)
        for fact, (number, from_us, from_seq, is_earlier) in periods
    ]
