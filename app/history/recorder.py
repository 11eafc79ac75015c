"""Writing one run: chunks, keyframes, landmarks, commands, leases."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

import msgspec
from sqlalchemy import Connection, delete, func, insert, select, update
from sqlalchemy.engine import Engine as SqlEngine

from app.checking.verdict import INVALID, Verdict
from app.history import models
from app.history.chunks import pack, pack_view
from app.history.database import Database, DatabaseSilent, promptly
from app.history.replays import finish_replay
from app.history.seal import Seal
from app.history.thinning import dispensable
from app.vocabulary.base import Entry, Event, Picture

CHUNK_ENTRIES = 1_000
FLUSH_S = 1.0
"""Less than a chunk waits at most this long; then its row is written, and replaced by a fuller one later."""
KEYFRAME_ENTRIES = 4_096
"""A keyframe follows so many entries, or more: the keyframes of a run take no more room than its entries."""
LOOK_S = 0.5
"""So often the database's file is looked for, also when there is nothing to write."""
ASSUMPTION_MAX = 200
VERDICTS_MAX = 1_000
"""A broken run proves itself wrong again and again; so many verdicts between two flushes are enough."""


class RunRecorder:
    """Records one live run, inline. What was recorded before (up to `recorded_seq`) is passed over when it comes again.

    Every method that writes may raise DatabaseSilent: then nothing has changed here, and it is called again as it was.
    The connection may have gone between a commit and its answer, so the next try first asks what has arrived.

    opened_at: says that the run is ours: who opens it later has it from then on.
    seal:  signs the run's snapshots.
    wrote: called with the number of bytes after each chunk, so that retention can be kept.
    """

    def __init__(
        self,
        database: Database,
        run: str,
        opened_at: str,
        recorded_seq: int,
        keyframe_seq: int,
        seal: Seal,
        wrote: Callable[[int], None],
    ) -> None:
        self.run = run
        self._opened_at = opened_at
        self._database = database
        self._durable, self._relaxed = database.durable, database.relaxed
        self._in_doubt: set[str] = set()
        self._looked_s = 0.0
        self._recorded_seq = recorded_seq
        self._keyframe_seq = keyframe_seq
        self._keyframe_bytes = self._since_bytes = 0
        self._seal, self._wrote = seal, wrote
        self._open: list[bytes] = []
        self._open_written = 0
        self._open_bytes = 0
        self._landmarks: list[dict[str, Any]] = []
        self._verdicts: list[dict[str, Any]] = []
        self._head_seq, self._head_us = recorded_seq, 0
        self._flushed_s = 0.0

    def lease(self, reached_us: int) -> None:
        """Durably say that viewers may have seen everything before `reached_us`."""
        self._update(self._durable, reached_us=reached_us)

    def pace(self, playing: bool, speed: float, reached_us: int) -> None:
        """Durably record how the run goes on after a restart."""
        self._update(self._durable, playing=playing, speed=speed, reached_us=reached_us)

    def end(self, state: str, error: str = "") -> None:
        """The run is `stored` or `failed` from now on."""
        self._update(self._durable, state=state, error=error)

    def command(
        self,
        n: int,
        id: str,
        at_us: int,
        seq: int,
        command: dict[str, Any],
        secrets: dict[str, str] | None = None,
    ) -> None:
        """Durably record a command with its Secret values, before it is acknowledged."""
        text = msgspec.json.encode(command).decode()
        row = {"run": self.run, "n": n, "id": id, "at_us": at_us, "seq": seq, "command": text}
        row["secrets"] = msgspec.json.encode(secrets or {}).decode()
        with self._writing("command", self._durable) as connection:
            table = models.Command
            arrived = select(table.id).where(table.run == self.run, table.n == n)
            if "command" not in self._in_doubt or connection.execute(arrived).scalar_one_or_none() != id:
                connection.execute(insert(table), row)

    def replayed(self, seqs: Mapping[int, int], report: str, warnings: int) -> None:
        """Durably record the end of the run's replay; see `finish_replay`."""
        with self._writing("replay", self._durable) as connection:
            finish_replay(connection, self.run, seqs, report, warnings)

    def add(self, entry: Entry, wire: bytes) -> None:
        """Take an entry in; it is written with the next `flush`."""
        seq = entry.seq
        if seq <= self._recorded_seq:
            return
        self._open.append(wire)
        self._head_seq, self._head_us = seq, entry.at_us
        if type(entry.event).LANDMARK:
            self._landmarks.append(landmark_row(self.run, entry))

    def verdict(self, verdict: Verdict) -> None:
        """Take in what a checker said about the entry added last."""
        if verdict.seq > self._recorded_seq and len(self._verdicts) < VERDICTS_MAX:
            self._verdicts.append(verdict_row(self.run, verdict))

    def flush(
        self, digest: str, view: Callable[[], Picture] | None, now_s: float, force: bool = False
    ) -> None:
        """Write what is due. The world stands between two instants; `digest` is that of the last entry added.

        view: the picture as it is now, for a keyframe; None when the world can no longer tell.
        """
        if now_s - self._looked_s >= LOOK_S:
            self._database.look()
            self._looked_s = now_s
        fresh = len(self._open) - self._open_written
        if not fresh or not (force or len(self._open) >= CHUNK_ENTRIES or now_s - self._flushed_s >= FLUSH_S):
            return
        first_us, last_us, data = pack(self._open)
        with self._writing("flush", self._relaxed) as connection:
            if "flush" in self._in_doubt:
                self._take_stock(connection)
            self._write_chunk(connection, digest, first_us, last_us, data)
            if self._landmarks:
                connection.execute(insert(models.Landmark), self._landmarks)
            if self._verdicts:
                self._write_verdicts(connection)
            more = len(data) - self._open_bytes
            keyframe = pack_view(view()) if view is not None and self._keyframe_due(more) else b""
            if keyframe:
                self._write_keyframe(connection, digest, keyframe)
            head = {"head_seq": self._head_seq, "head_us": self._head_us, "digest": digest}
            table = models.Run
            size = table.bytes + more + len(keyframe)
            connection.execute(update(table).where(table.run == self.run).values(**head, bytes=size))
        self._flushed_s = now_s
        self._landmarks, self._verdicts = [], []
        self._open_written, self._open_bytes = len(self._open), len(data)
        if len(self._open) >= CHUNK_ENTRIES:
            self._open, self._open_written, self._open_bytes = [], 0, 0
        self._since_bytes += more
        if keyframe:
            self._keyframe_seq = self._head_seq
            self._keyframe_bytes, self._since_bytes = len(keyframe), 0
        self._wrote(more + len(keyframe))

    def snapshot(self, frozen: bytes, seq: int) -> None:
        """Keep the run as it stands after entry `seq`. All that led to it has been flushed."""
        data = self._seal.close(self.run, frozen)
        run, table = models.Run, models.Snapshot
        sizes = select(table.seq, func.length(table.data).label("size")).where(table.run == self.run)
        with self._writing("snapshot", self._relaxed) as connection:
            kept: dict[int, int] = {row.seq: row.size for row in connection.execute(sizes)}
            taken = connection.execute(select(run.bytes).where(run.run == self.run)).scalar_one()
            before = sum(kept.values())
            gone = dispensable(sorted({**kept, seq: len(data)}.items()), taken - before)
            connection.execute(delete(table).where(table.run == self.run, table.seq.in_([seq, *gone])))
            connection.execute(insert(table), {"run": self.run, "seq": seq, "data": data})
            more = len(data) - sum(kept.get(one, 0) for one in {seq, *gone})
            connection.execute(update(run).where(run.run == self.run).values(bytes=run.bytes + more))
        self._wrote(more)

    @contextmanager
    def _writing(self, what: str, engine: SqlEngine) -> Iterator[Connection]:
        """A transaction, on the file that everybody else sees."""
        self._database.look()
        try:
            with promptly(), engine.begin() as connection:
                yield connection
        except BaseException:
            self._in_doubt.add(what)
            raise
        self._in_doubt.discard(what)

    def _take_stock(self, connection: Connection) -> None:
        """The last flush was not answered: go on from what has arrived of it."""
        run, chunk, keyframe = models.Run, models.Chunk, models.Keyframe
        head_seq = connection.execute(select(run.head_seq).where(run.run == self.run)).scalar_one()
        first_seq = self._head_seq + 1 - len(self._open)
        if head_seq + 1 - first_seq <= self._open_written:
            return
        size = select(func.length(chunk.data)).where(chunk.run == self.run, chunk.first_seq == first_seq)
        self._open_written = head_seq + 1 - first_seq
        self._open_bytes = connection.execute(size).scalar_one()
        self._landmarks = [row for row in self._landmarks if row["seq"] > head_seq]
        self._verdicts = [row for row in self._verdicts if row["seq"] > head_seq]
        newest = connection.execute(select(func.max(keyframe.seq)).where(keyframe.run == self.run)).scalar()
        self._keyframe_seq = -1 if newest is None else newest

    def _write_chunk(
        self, connection: Connection, digest: str, first_us: int, last_us: int, data: bytes
    ) -> None:
        """Write the open chunk, in place of its shorter self."""
        first_seq = self._head_seq + 1 - len(self._open)
        table = models.Chunk
        if self._open_written:
            connection.execute(delete(table).where(table.run == self.run, table.first_seq == first_seq))
        row = {"run": self.run, "first_seq": first_seq, "last_seq": self._head_seq, "first_us": first_us}
        connection.execute(insert(table), {**row, "last_us": last_us, "digest": digest, "data": data})

    def _write_verdicts(self, connection: Connection) -> None:
        # One row for each check and seq, whatever it says there.
        rows = {(row["check"], row["seq"]): row for row in self._verdicts}
        connection.execute(insert(models.Verdict), list(rows.values()))
        invalid = sum(row["verdict"] == INVALID and not row["assumption"] for row in rows.values())
        table = models.Run
        more = table.violations + invalid
        connection.execute(update(table).where(table.run == self.run).values(violations=more))

    def _keyframe_due(self, more: int) -> bool:
        if self._keyframe_seq < 0:
            return True
        enough = self._head_seq - self._keyframe_seq >= KEYFRAME_ENTRIES
        return enough and self._since_bytes + more >= self._keyframe_bytes

    def _write_keyframe(self, connection: Connection, digest: str, data: bytes) -> None:
        row = {"run": self.run, "seq": self._head_seq, "at_us": self._head_us, "digest": digest, "data": data}
        connection.execute(insert(models.Keyframe), row)

    def _update(self, engine: SqlEngine, **values: Any) -> None:
        table = models.Run
        ours = (table.run == self.run) & (table.opened_at == self._opened_at)
        with self._writing("run", engine) as connection:
            if connection.execute(update(table).where(ours).values(**values)).rowcount == 0:
                raise DatabaseSilent(
                    f"Run {self.run} was deleted, or another server has gone on with it: start Synod again to see it."
                )


def landmark_row(run: str, entry: Entry) -> dict[str, Any]:
    """The row of a landmark."""
    event = entry.event
    return {
        "run": run,
        "seq": entry.seq,
        "at_us": entry.at_us,
        "kind": str(type(event).__struct_config__.tag),
        "node": subject_of(event),
        "fields": msgspec.json.encode(named_fields(event)).decode(),
    }


def verdict_row(run: str, verdict: Verdict) -> dict[str, Any]:
    """The row of a verdict."""
    return {
        "run": run,
        "check": verdict.check,
        "seq": verdict.seq,
        "verdict": verdict.status,
        "code": verdict.code,
        "fields": msgspec.json.encode(verdict.fields).decode(),
        "proof": msgspec.json.encode(verdict.entries).decode(),
        "assumption": verdict.assumption[:ASSUMPTION_MAX],
    }


def named_fields(event: Event) -> dict[str, Any]:
    """The event's fields by name, plain."""
    plain = msgspec.to_builtins
    return {field: plain(getattr(event, field)) for field in type(event).__struct_fields__}


def subject_of(event: Event) -> str:
    """The machine that an event is about, or ""."""
    for field in ("node", "dst"):
        node = getattr(event, field, None)
        if isinstance(node, str):
            return node
    return ""
