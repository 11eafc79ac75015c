"""Record one run: its chunks, keyframes, key events, commands and leases."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any

import msgspec
from sqlalchemy import Connection, bindparam, delete, func, insert, select, update
from sqlalchemy.engine import Engine as SqlEngine

from app.checking.verdict import INVALID, Verdict
from app.formats.chunks import CHUNK_BYTES, CHUNK_ENTRIES, KEYFRAME_ENTRIES, pack, pack_view
from app.history import models
from app.history.database import Database, DatabaseUnavailableError, query_timeout
from app.history.lineage import insert_into
from app.history.replays import assign_seqs, finish_replay
from app.history.signing import SnapshotSigner
from app.history.thinning import snapshots_to_delete
from app.history.timestamps import utc_now
from app.i18n import translate
from app.vocabulary.background import is_key_event
from app.vocabulary.base import ClusterState, Entry
from app.vocabulary.sender import Sender
from app.world.wire import landmark_fields

INLINE_BYTES_MAX = 200_000
FLUSH_INTERVAL_S = 1.0
"""By default, a partial chunk is written after at most this long, and later replaced by a fuller one."""
FILE_CHECK_INTERVAL_S = 0.5
"""How often the database files are checked, even when there is nothing to write."""
ASSUMPTION_MAX = 200
VERDICTS_MAX = 1_000
"""The maximum number of verdicts between two flushes. A broken run can violate a check over and over."""
CommandRow = tuple[int, str, int, int, dict[str, Any], dict[str, str]]
"""The arguments of `RunRecorder.command`."""
# Built once, because that costs more than executing them. The other parameters name the columns to set.
_UPDATE = update(models.Run).where(models.Run.run == bindparam("id"))
_UPDATE_OWNED = _UPDATE.where(models.Run.opened_at == bindparam("token"))
_UPDATE_HEAD = _UPDATE.values(bytes=models.Run.bytes + bindparam("added"))
_DELETE_CHUNK = delete(models.Chunk).where(
    models.Chunk.run == bindparam("id"), models.Chunk.first_seq == bindparam("seq")
)


class RunRecorder:
    """Records one live run synchronously. Entries up to `recorded_seq` are already stored and are skipped.

    Every write may raise DatabaseUnavailableError. The recorder is then unchanged, and the caller retries the same
    call. The connection may have dropped between a commit and its response, so the retry first checks what was
    committed.

    opened_at: a fencing token. Whoever opens the run later takes it over.
    signer: signs the run's snapshots.
    on_written: called with the number of bytes after each write, to enforce retention.
    compute: calls a long computation, outside any transaction.
    """

    def __init__(
        self,
        database: Database,
        run: str,
        opened_at: str,
        recorded_seq: int,
        keyframe_seq: int,
        signer: SnapshotSigner,
        on_written: Callable[[int], None],
        compute: Callable[[Callable[[], Any]], Any] = lambda work: work(),
    ) -> None:
        self.run = run
        self._opened_at = opened_at
        self._database = database
        self._durable, self._relaxed = database.durable, database.relaxed
        self._in_doubt: set[str] = set()
        self._checked_s = 0.0
        self._recorded_seq = recorded_seq
        self._keyframe_seq = keyframe_seq
        self._keyframe_bytes = self._since_bytes = 0
        self._signer, self._on_written, self._compute = signer, on_written, compute
        self._open: list[bytes] = []
        self._open_written = self._open_wire_bytes = 0
        self._open_bytes = 0
        self._landmarks: list[dict[str, Any]] = []
        self._previous: Entry | None = None
        self._verdicts: list[dict[str, Any]] = []
        self._head_seq, self._head_us = recorded_seq, 0
        self._flushed_s = 0.0

    def lease(self, reached_us: int) -> None:
        """Durably record that viewers may have seen everything before `reached_us`."""
        self._update(self._durable, reached_us=reached_us)

    def pace(self, playing: bool, speed: float, reached_us: int) -> None:
        """Durably record the playback state for resuming after a restart."""
        self._update(self._durable, playing=playing, speed=speed, reached_us=reached_us)

    def end(self, state: str, error: str = "") -> None:
        """Durably record that the run is no longer live."""
        self._update(self._durable, state=state, error=error)

    def command(
        self,
        n: int,
        id: str,
        at_us: int,
        seq: int,
        command: dict[str, Any],
        secrets: dict[str, str] | None = None,
        sender: Sender | None = None,
    ) -> None:
        """Durably record a command with its Secret values, before it is acknowledged."""
        sending = {"sent_at": utc_now(), "sender": sender.role, "student": sender.student} if sender else {}
        self._insert_commands([(n, id, at_us, seq, command, secrets or {})], self._durable, sending)

    def commands(self, rows: Sequence[CommandRow]) -> None:
        """Record several commands in one transaction. They survive a crash of the server, but not a power failure."""
        self._insert_commands(rows, self._relaxed, {})

    def _insert_commands(
        self, rows: Sequence[CommandRow], engine: SqlEngine, sending: Mapping[str, Any]
    ) -> None:
        values = [
            {"run": self.run, "n": n, "id": id, "at_us": at_us, "seq": seq, **sending}
            | {
                "command": msgspec.json.encode(command).decode(),
                "secrets": msgspec.json.encode(secrets).decode(),
            }
            for n, id, at_us, seq, command, secrets in rows
        ]
        with self._writing("command", engine) as connection:
            table = models.Command
            if "command" in self._in_doubt:
                stored = select(table.n, table.id).where(table.run == self.run, table.n >= rows[0][0])
                ids: dict[object, str] = {row.n: row.id for row in connection.execute(stored)}
                values = [row for row in values if ids.get(row["n"]) != row["id"]]
            if values:
                connection.execute(insert(table), values)

    def replayed(
        self, seqs: Mapping[int, int], report: str, warnings: int, pause: Callable[[], None] = lambda: None
    ) -> None:
        """Durably record the end of the run's replay; see `finish_replay`. pause: called between transactions."""
        pending = deque(seqs.items())
        while True:
            with self._writing("replay", self._durable) as connection:
                assign_seqs(connection, self.run, pending)
                if not pending:
                    finish_replay(connection, self.run, seqs, report, warnings)
                    return
            pause()

    def add(self, entry: Entry, wire: bytes) -> None:
        """Buffer an entry for the next `flush`."""
        seq = entry.seq
        if seq <= self._recorded_seq:
            return
        self._open.append(wire)
        self._open_wire_bytes += len(wire)
        self._head_seq, self._head_us = seq, entry.at_us
        if type(entry.event).LANDMARK and is_key_event(entry.event):
            self._landmarks.append({"run": self.run, **landmark_fields(entry, self._previous)})
        self._previous = entry

    def verdict(self, verdict: Verdict) -> None:
        """Buffer a verdict about an entry that has been added."""
        if verdict.seq > self._recorded_seq and len(self._verdicts) < VERDICTS_MAX:
            self._verdicts.append(verdict_row(self.run, verdict))

    def flush(
        self,
        digest: str,
        view: Callable[[], ClusterState] | None,
        now_s: float,
        force: bool = False,
        interval_s: float = FLUSH_INTERVAL_S,
    ) -> None:
        """Write buffered data if it is due. Call this between simulation steps, with the digest of the last added
        entry.

        view: returns the current cluster state for a keyframe; None if the simulation has failed.
        """
        if now_s - self._checked_s >= FILE_CHECK_INTERVAL_S:
            self._database.check_ownership()
            self._checked_s = now_s
        due = force or self._is_full() or now_s - self._flushed_s >= interval_s
        if due and len(self._open) > self._open_written:
            self._write_buffers(digest, view)
            self._flushed_s = now_s

    def _is_full(self) -> bool:
        return len(self._open) >= CHUNK_ENTRIES or self._open_wire_bytes >= CHUNK_BYTES

    def _write_buffers(self, digest: str, view: Callable[[], ClusterState] | None) -> None:
        first_us, last_us, data = (
            self._compute(partial(pack, self._open))
            if self._open_wire_bytes > INLINE_BYTES_MAX
            else pack(self._open)
        )
        # Outside the transaction, because other runs may write while a large cluster's state is computed.
        is_due = self._keyframe_due(len(data) - self._open_bytes)
        packed_view = self._compute(partial(pack_view, view())) if view is not None and is_due else b""
        with self._writing("flush", self._relaxed) as connection:
            if "flush" in self._in_doubt:
                self._reconcile(connection)
            self._write_chunk(connection, digest, first_us, last_us, data)
            if self._landmarks:
                connection.execute(insert_into(models.Landmark), self._landmarks)
            if self._verdicts:
                write_verdicts(connection, self.run, self._verdicts)
            added_bytes = len(data) - self._open_bytes
            keyframe = packed_view if self._keyframe_due(added_bytes) else b""
            if keyframe:
                self._write_keyframe(connection, digest, keyframe)
            head = {"head_seq": self._head_seq, "head_us": self._head_us, "digest": digest}
            connection.execute(_UPDATE_HEAD, {**head, "id": self.run, "added": added_bytes + len(keyframe)})
        self._landmarks, self._verdicts = [], []
        self._open_written, self._open_bytes = len(self._open), len(data)
        if self._is_full():
            self._open, self._open_written, self._open_bytes, self._open_wire_bytes = [], 0, 0, 0
        self._since_bytes += added_bytes
        if keyframe:
            self._keyframe_seq = self._head_seq
            self._keyframe_bytes, self._since_bytes = len(keyframe), 0
        self._on_written(added_bytes + len(keyframe))

    def snapshot(self, payload: bytes, seq: int) -> None:
        """Store a snapshot taken after entry `seq`. All earlier entries must have been flushed."""
        data = self._compute(partial(self._signer.sign, self.run, payload))
        run, table = models.Run, models.Snapshot
        sizes = select(table.seq, func.length(table.data).label("size")).where(table.run == self.run)
        with self._writing("snapshot", self._relaxed) as connection:
            sizes_by_seq: dict[int, int] = {row.seq: row.size for row in connection.execute(sizes)}
            run_bytes = connection.execute(select(run.bytes).where(run.run == self.run)).scalar_one()
            before = sum(sizes_by_seq.values())
            dropped = snapshots_to_delete(
                sorted({**sizes_by_seq, seq: len(data)}.items()), run_bytes - before
            )
            connection.execute(delete(table).where(table.run == self.run, table.seq.in_([seq, *dropped])))
            connection.execute(insert(table), {"run": self.run, "seq": seq, "data": data})
            added_bytes = len(data) - sum(sizes_by_seq.get(removed, 0) for removed in {seq, *dropped})
            connection.execute(update(run).where(run.run == self.run).values(bytes=run.bytes + added_bytes))
        self._on_written(added_bytes)

    @contextmanager
    def _writing(self, operation: str, engine: SqlEngine, **values: Any) -> Iterator[Connection]:
        """Open a transaction, and set `values` in the run's row. A failed one is remembered as in doubt.

        Invariant: a recorder writes nothing once its run has been deleted or opened again, by any server.
        """
        self._database.check_ownership()
        try:
            with query_timeout(), engine.begin() as connection:
                token = {"id": self.run, "token": self._opened_at, "opened_at": self._opened_at}
                if connection.execute(_UPDATE_OWNED, values | token).rowcount == 0:
                    raise DatabaseUnavailableError(translate("error-run-taken-over", run=self.run))
                yield connection
        except BaseException:
            self._in_doubt.add(operation)
            raise
        self._in_doubt.discard(operation)

    def _reconcile(self, connection: Connection) -> None:
        """After a flush with an unknown outcome, reconcile the buffers with what was committed."""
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
        """Write the open chunk, replacing its earlier, shorter version."""
        first_seq = self._head_seq + 1 - len(self._open)
        if self._open_written:
            connection.execute(_DELETE_CHUNK, {"id": self.run, "seq": first_seq})
        row = {"run": self.run, "first_seq": first_seq, "last_seq": self._head_seq, "first_us": first_us}
        connection.execute(
            insert_into(models.Chunk), {**row, "last_us": last_us, "digest": digest, "data": data}
        )

    def _keyframe_due(self, added_bytes: int) -> bool:
        if self._keyframe_seq < 0:
            return True
        enough = self._head_seq - self._keyframe_seq >= KEYFRAME_ENTRIES
        return enough and self._since_bytes + added_bytes >= self._keyframe_bytes

    def _write_keyframe(self, connection: Connection, digest: str, data: bytes) -> None:
        row = {"run": self.run, "seq": self._head_seq, "at_us": self._head_us, "digest": digest, "data": data}
        connection.execute(insert_into(models.Keyframe), row)

    def _update(self, engine: SqlEngine, **values: Any) -> None:
        with self._writing("run", engine, **values):
            pass


def write_verdicts(connection: Connection, run: str, verdicts: Sequence[dict[str, Any]]) -> None:
    """Insert verdict rows, and add their violations to the run's count."""
    # Keep one row per check and seq, which is the primary key.
    rows = {(row["check"], row["seq"]): row for row in verdicts}
    connection.execute(insert(models.Verdict), list(rows.values()))
    invalid = sum(row["verdict"] == INVALID and not row["assumption"] for row in rows.values())
    table = models.Run
    connection.execute(update(table).where(table.run == run).values(violations=table.violations + invalid))


def verdict_row(run: str, verdict: Verdict) -> dict[str, Any]:
    """Build the row for a verdict."""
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
