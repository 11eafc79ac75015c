"""Create, list, reopen and delete the runs in the database."""

from __future__ import annotations

# These import the whole simulation, which a command that only lists runs does not need.
__lazy_modules__ = [
    "app.history.finished_log",
    "app.history.recorder",
    "app.orchestration.api.secrets",
    "app.teaching.recordings.log",
]

from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime, timedelta
from secrets import token_bytes
from typing import Any

import msgspec
from sqlalchemy import bindparam, delete, func, insert, literal, select, update

from app.history.database import Database, DatabaseUnavailableError
from app.history.finished_log import store_log
from app.history.lineage import (
    EXPIRES,
    GONE,
    IS_CONTINUED,
    IS_DELETED,
    IS_REBUILDABLE,
    IS_TALK,
    delete_rows,
    mark_deleted,
    segments,
    share_prefix,
)
from app.history.links import LinkStore
from app.history.models import Chunk, Command, DefaultRun, Keyframe, Replay, Run, RunReset, RunTalk, Snapshot
from app.history.ownership import LECTURER, creator
from app.history.reader import Reader
from app.history.recorder import RunRecorder
from app.history.retention import Retention
from app.history.signing import KEY_BYTES, SnapshotSigner
from app.history.timestamps import timestamp, utc_now
from app.i18n import translate
from app.orchestration.api.secrets import Sealed, seal_all
from app.teaching.recordings.log import RunLog
from app.vocabulary.base import ClusterState


class StoredRun(msgspec.Struct, frozen=True):
    """A row of the `run` table; see `models.Run`."""

    run: str
    parent: str | None
    forked_at_seq: int | None
    scenario: str
    scenario_text: str
    seed: int
    core_version: str
    created_at: str
    state: str
    error: str
    playing: bool
    speed: float
    reached_us: int
    first_seq: int
    head_seq: int
    head_us: int
    digest: str
    bytes: int
    violations: int
    origin: str
    name: str
    replay_warnings: int = 0
    upgraded_from: str = ""
    owner: str = ""
    start_seq: int = 0
    change: str = ""

    @property
    def missing_reason(self) -> str:
        """Why entries before `first_seq` are missing: "retention", or "talk" if they precede a talk's recording."""
        return "retention" if self.first_seq > self.start_seq else "talk"


class StoredCommand(msgspec.Struct, frozen=True):
    """A recorded command; see `models.Command`."""

    n: int
    id: str
    at_us: int
    seq: int
    command: dict[str, Any]
    secrets: dict[str, str] = {}
    sent_at: str | None = None
    sender: str | None = None
    student: str | None = None


BATCH_CHARS, BATCH_ROWS = 1_000_000, 1_000
"""A batch of commands ends at either size. It is written or read within some milliseconds."""
LISTED_MAX = 1_000
COLUMNS = [getattr(Run, field) for field in StoredRun.__struct_fields__]
_BY_ID = select(*COLUMNS).where(Run.run == bindparam("id"), Run.state != GONE)
"""Nearly every request uses this statement, and building it takes several times as long as executing it."""


def _from_row(row: Any) -> StoredRun:
    run = StoredRun(*row)
    return run if run.state not in ("halted", "unloaded") else msgspec.structs.replace(run, state="stored")


def command_batches(run: str, commands: Sequence[StoredCommand]) -> list[list[dict[str, Any]]]:
    """Seal and encode commands, and group the rows into at least one batch."""
    with_secrets = creator.get().copies_secrets
    sealed = seal_all(Sealed(item.command, item.secrets if with_secrets else {}) for item in commands)
    batches: list[list[dict[str, Any]]] = [[]]
    chars = 0
    for item, (command, values) in zip(commands, sealed, strict=True):
        if chars >= BATCH_CHARS or len(batches[-1]) >= BATCH_ROWS:
            batches.append([])
            chars = 0
        text, secrets = msgspec.json.encode(command).decode(), msgspec.json.encode(values).decode()
        row: dict[str, Any] = {"run": run, "n": item.n, "id": item.id, "at_us": item.at_us, "seq": item.seq}
        row |= {"sent_at": item.sent_at, "sender": item.sender, "student": item.student}
        batches[-1].append(row | {"command": text, "secrets": secrets})
        chars += len(text) + len(secrets)
    return batches


class Archive:
    """All recorded runs.

    retain_bytes: the limit for runs, links and results; see `retention.py`.
    core_version: the simulation version that this server can re-execute.
    signer: signs snapshots. Without one, a random key is used, so no other archive can read them.
    """

    def __init__(
        self,
        database: Database,
        retain_bytes: int,
        signer: SnapshotSigner | None = None,
        core_version: str = "",
    ) -> None:
        self.database = database
        self._signer = signer or SnapshotSigner(token_bytes(KEY_BYTES), "")
        self.retention = Retention(database, retain_bytes, core_version)
        self.cleanup = self.retention.cleanup
        self.links = LinkStore(database, retain_bytes, self.retention.account)

    def create(
        self,
        run: str,
        scenario: str,
        scenario_text: str,
        seed: int,
        core_version: str,
        origin: str = "",
        hidden: bool = False,
    ) -> StoredRun:
        """Create an empty run, playing at 1x. It belongs to the owner in `ownership.creator`.

        hidden: it counts as deleted until `store_commands` has finished. After a crash, `recover` removes it.
        """
        while self.cleanup.release(run):
            pass
        now = utc_now()
        row = {"run": run, "scenario": scenario, "scenario_text": scenario_text, "seed": seed}
        with self.database.writing() as connection:
            values = {
                **row,
                "core_version": core_version,
                "created_at": now,
                "opened_at": now,
                "origin": origin,
                "owner": creator.get().owner,
                "state": GONE if hidden else "live",
            }
            connection.execute(insert(Run), values)
            return _from_row(connection.execute(select(*COLUMNS).where(Run.run == run)).one())

    def store_commands(
        self,
        run: str,
        commands: Sequence[StoredCommand],
        reached_us: int,
        shared: tuple[str, int] | None = None,
        name: str = "",
        plan: str = "",
        compute: Callable[[Callable[[], Any]], Any] = lambda work: work(),
        pause: Callable[[], None] = lambda: None,
        log: RunLog | None = None,
    ) -> StoredRun:
        """Store the commands of an empty run. When opened, it is executed up to `reached_us` and paused there.

        shared: another run, and the last entry of the log prefix that this one shares with it.
        plan: see `models.Replay`.
        log: its complete log, if it has been executed elsewhere. It can then be read without being opened.
        compute: calls a long computation. pause: called between transactions.
        """
        *earlier, last = compute(lambda: command_batches(run, commands))
        for rows in earlier:
            with self.database.writing() as connection:
                connection.execute(insert(Command), rows)
            pause()
        with self.database.writing() as connection:
            if last:
                connection.execute(insert(Command), last)
            values = {
                "reached_us": reached_us,
                "playing": False,
                "name": name,
                "state": GONE if log else "live",
            }
            connection.execute(update(Run).where(Run.run == run).values(**values))
            if plan:
                connection.execute(insert(Replay), {"run": run, "plan": plan, "report": ""})
            if shared is not None:
                share_prefix(connection, run, *shared)
        if log is not None:
            store_log(self.database, run, log, pause)
        stored = self.get(run)
        assert stored is not None
        return stored

    def rename(self, run: str, name: str) -> None:
        """Set a run's name. "" removes it."""
        with self.database.writing() as connection:
            connection.execute(update(Run).where(Run.run == run, Run.state != GONE).values(name=name))

    def set_change(self, run: str, change: str) -> None:
        """Store the name of a side's change; see `models.Run`."""
        with self.database.writing() as connection:
            connection.execute(update(Run).where(Run.run == run, Run.state != GONE).values(change=change))

    def unnamed_changes(self) -> Sequence[Any]:
        """Return `(run, origin)` of the changed sides for which `set_change` has not been called."""
        is_changed_side = Run.origin.startswith('{"code":"repeat"') & Run.origin.contains('"run":')
        with self.database.reading() as connection:
            return connection.execute(
                select(Run.run, Run.origin).where(is_changed_side, Run.change == "")
            ).all()

    def set_version(self, run: str, core_version: str, upgraded_from: str) -> None:
        """Assign a run to another simulation version, which reproduces its log."""
        with self.database.writing() as connection:
            connection.execute(
                update(Run)
                .where(Run.run == run)
                .values(core_version=core_version, upgraded_from=upgraded_from)
            )

    def replay_plan(self, run: str) -> str:
        """Return the plan of the run's unfinished replay, or ""."""
        with self.database.reading() as connection:
            return connection.execute(select(Replay.plan).where(Replay.run == run)).scalar() or ""

    def replay_report(self, run: str) -> str:
        """Return the report of the run's finished replay, or ""."""
        with self.database.reading() as connection:
            return connection.execute(select(Replay.report).where(Replay.run == run)).scalar() or ""

    def get(self, run: str) -> StoredRun | None:
        """Return a run, or None."""
        with self.database.reading() as connection:
            row = connection.execute(_BY_ID, {"id": run}).one_or_none()
        return None if row is None else _from_row(row)

    def get_many(self, runs: Sequence[str], limit: int | None = None) -> list[StoredRun]:
        """Return those of the runs that exist, newest first."""
        query = select(*COLUMNS).where(Run.run.in_(runs), Run.state != GONE).order_by(Run.created_at.desc())
        with self.database.reading() as connection:
            return [_from_row(row) for row in connection.execute(query.limit(limit))]

    def labels(self, owners: list[str] | None = None) -> Sequence[Any]:
        """Return `(run, name, scenario, origin)` of all runs, or those of some owners, newest first."""
        query = select(Run.run, Run.name, Run.scenario, Run.origin).where(Run.state != GONE)
        if owners is not None:
            query = query.where(Run.owner.in_(owners))
        with self.database.reading() as connection:
            return connection.execute(query.order_by(Run.created_at.desc())).all()

    def is_unloaded(self, run: str, core_version: str) -> bool:
        """Return whether a server closed the run only to save memory, and this simulation version recorded it."""
        query = select(Run.run).where(
            Run.run == run, Run.state == "unloaded", Run.core_version == core_version
        )
        with self.database.reading() as connection:
            return connection.execute(query).first() is not None

    def new_owner(self) -> str:
        """Return who would own a run that is created now, or ""."""
        return creator.get().owner

    def count(self, owner: str) -> int:
        """Return the number of a student's runs, without those that expire. The lecturer has no such quota."""
        if owner == LECTURER:
            return 0
        query = select(func.count()).select_from(Run).where(Run.owner == owner, Run.state != GONE, ~EXPIRES)
        with self.database.reading() as connection:
            return connection.execute(query).scalar_one()

    def expires(self, run: str) -> bool:
        """Return whether a run is deleted after a while, and so counts towards no quota."""
        with self.database.reading() as connection:
            return connection.scalar(select(Run.run).where(Run.run == run, EXPIRES)) is not None

    def expired(self, owner: str, kept: int, age: timedelta) -> list[str]:
        """Return an owner's runs that expire, except the `kept` most recently opened ones that are younger than `age`."""
        query = select(Run.run, Run.opened_at).where(Run.owner == owner, Run.state != GONE, EXPIRES)
        with self.database.reading() as connection:
            rows = connection.execute(query.order_by(Run.opened_at.desc())).all()
        oldest = timestamp(datetime.now(UTC) - age)
        return [run for index, (run, opened_at) in enumerate(rows) if index >= kept or opened_at < oldest]

    def rebuildable(self, source: str, owner: str) -> list[str]:
        """Return an owner's sides of comparisons with a run, except those that were named or continued."""
        repeats = Run.origin.startswith(f'{{"code":"repeat","fields":{{"source":"{source}"', autoescape=True)
        query = select(Run.run).where(repeats, Run.owner == owner, IS_REBUILDABLE, EXPIRES)
        with self.database.reading() as connection:
            return list(connection.scalars(query))

    def default_run(self) -> StoredRun | None:
        """Return the shared cluster, or None if there is none yet or it was deleted."""
        with self.database.reading() as connection:
            run = connection.scalar(select(DefaultRun.run))
        return None if run is None else self.get(run)

    def set_default_run(self, run: str) -> None:
        with self.database.writing() as connection:
            connection.execute(delete(DefaultRun))
            connection.execute(insert(DefaultRun), {"run": run})

    def record_reset(self, run: str, successor: str) -> None:
        """Store which run has replaced a run in its present state, unless that has been deleted."""
        row = select(Run.run, Run.head_seq, literal(successor)).where(Run.run == run)
        with self.database.writing() as connection:
            connection.execute(delete(RunReset).where(RunReset.run == run))
            connection.execute(insert(RunReset).from_select(["run", "head_seq", "successor"], row))

    def successor(self, run: str) -> StoredRun | None:
        """Return the run that has replaced a run, after any further resets, unless somebody has sent it a command.

        A run that has been continued since its reset is in use again, and has no successor.
        """
        query = (
            select(RunReset.successor).join(Run).where(Run.head_seq <= RunReset.head_seq, Run.state != GONE)
        )
        with self.database.reading() as connection:
            last = run
            while (following := connection.scalar(query.where(Run.run == last))) is not None:
                last = following
            row = connection.execute(_BY_ID.where(~IS_CONTINUED), {"id": last}).one_or_none()
        return None if row is None or last == run else _from_row(row)

    def runs(self, limit: int = LISTED_MAX, owner: str | None = None) -> list[StoredRun]:
        """Return the runs, newest first. owner: only this student's, or for "" only those of no student."""
        query = select(*COLUMNS).where(Run.state != GONE).order_by(Run.created_at.desc()).limit(limit)
        if owner is not None:
            query = query.where(Run.owner == owner)
        with self.database.reading() as connection:
            return [_from_row(row) for row in connection.execute(query)]

    def commands(self, run: str, pause: Callable[[], object] | None = None) -> list[StoredCommand]:
        """Return a run's commands in order.

        pause: read in batches, and call this between them. Not while the run's replay may finish.
        """
        columns = (getattr(Command, name) for name in StoredCommand.__struct_fields__)
        query = select(*columns).where(Command.run == run).order_by(Command.n)
        if pause is None:
            with self.database.reading() as connection:
                rows: Iterator[Any] = iter(connection.execute(query).all())
        else:
            rows = self._in_batches(query, pause)
        return [
            StoredCommand(
                n, id, at_us, seq, msgspec.json.decode(text), msgspec.json.decode(secrets), *sending
            )
            for n, id, at_us, seq, text, secrets, *sending in rows
        ]

    def _in_batches(self, query: Any, pause: Callable[[], object]) -> Iterator[Any]:
        """Yield the rows of a query for commands. PostgreSQL sends all that is requested, so the limit adapts."""
        page, limit = query, 16
        while True:
            rows, chars = [], 0
            with self.database.reading() as connection, connection.execute(page.limit(limit)) as result:
                for row in result:
                    rows.append(row)
                    if (chars := chars + len(row.command) + len(row.secrets)) >= BATCH_CHARS:
                        break
            yield from rows
            if chars < BATCH_CHARS and len(rows) < limit:
                return
            page, limit = query.where(Command.n > rows[-1].n), min(BATCH_ROWS, 2 * len(rows))
            pause()

    def last_command_seq(self, run: str) -> int:
        """Return the entry of a run's last command, or -1."""
        query = select(Command.seq).where(Command.run == run).order_by(Command.n.desc()).limit(1)
        with self.database.reading() as connection:
            seq = connection.execute(query).scalar()
        return -1 if seq is None else seq

    def first_command(self, run: str, after_us: int) -> tuple[int, dict[str, Any]] | None:
        """Return the time and content of a run's first command after `after_us`, without Secret values, or None."""
        query = select(Command.at_us, Command.command).where(Command.run == run, Command.at_us > after_us)
        with self.database.reading() as connection:
            row = connection.execute(query.order_by(Command.n).limit(1)).one_or_none()
        return None if row is None else (row.at_us, msgspec.json.decode(row.command))

    def first_commands(self, runs: Sequence[str]) -> dict[str, tuple[int, dict[str, Any]]]:
        """Return `first_command` from the start, for those of the runs that have one."""
        first = select(func.min(Command.n)).where(Command.run == Run.run).correlate(Run).scalar_subquery()
        query = (
            select(Run.run, Command.at_us, Command.command)
            .join(Command)
            .where(Run.run.in_(runs), Command.n == first)
        )
        with self.database.reading() as connection:
            return {run: (at_us, msgspec.json.decode(text)) for run, at_us, text in connection.execute(query)}

    def digests(self, run: str) -> dict[int, str]:
        """Return the digest at the end of every recorded chunk, by seq."""
        with self.database.reading() as connection:
            return {
                row.last_seq: row.digest
                for part in segments(connection, run)
                for row in connection.execute(
                    select(Chunk.last_seq, Chunk.digest).where(part.condition(Chunk, Chunk.last_seq))
                )
                if row.digest
            }

    def state(self, run: str, seq: int) -> ClusterState:
        """Return the recorded cluster state after an entry."""
        return Reader(self.database).cursor(run, seq).state

    def snapshot_seqs(self, run: str) -> list[int]:
        """Return the entries after which the run, or an ancestor before the fork, has a snapshot."""
        query = select(Snapshot.seq)
        with self.database.reading() as connection:
            shared = [part.condition(Snapshot, Snapshot.seq + 1) for part in segments(connection, run)]
            return sorted({seq for condition in shared for seq in connection.scalars(query.where(condition))})

    def snapshot(self, run: str, seq: int | None = None) -> bytes | None:
        """Return the validly signed snapshot after one of `snapshot_seqs`, by default the latest, or None."""
        last = select(Snapshot.data).order_by(Snapshot.seq.desc()).limit(1)
        if seq is not None:
            last = last.where(Snapshot.seq == seq)
        with self.database.reading() as connection:
            for part in reversed(segments(connection, run)):
                # Skip a snapshot at the last shared entry: the ancestor's clock may already have been past the fork.
                query = last.where(part.condition(Snapshot, Snapshot.seq + 1))
                signed = connection.execute(query).scalar_one_or_none()
                snapshot = None if signed is None else self._signer.verify(part.run, signed)
                if snapshot is not None:
                    return snapshot
        return None

    def add_snapshot(
        self, run: str, seq: int, snapshot: bytes, compute: Callable[[Callable[[], bytes]], bytes]
    ) -> None:
        """Store a snapshot of a run that is not live. compute: calls a long computation."""
        data = compute(lambda: self._signer.sign(run, snapshot))
        with self.database.writing() as connection:
            if connection.execute(
                update(Run).where(Run.run == run).values(bytes=Run.bytes + len(data))
            ).rowcount:
                delete_rows(connection, run, Snapshot, (Snapshot.run == run) & (Snapshot.seq == seq))
                connection.execute(insert(Snapshot), {"run": run, "seq": seq, "data": data})

    def drop_snapshots(self, run: str) -> None:
        with self.database.writing() as connection:
            delete_rows(connection, run, Snapshot, Snapshot.run == run)

    def open_journal(
        self,
        run: str,
        compute: Callable[[Callable[[], Any]], Any] = lambda work: work(),
        resumed: bool = False,
    ) -> RunRecorder:
        """Mark the run as opened now, and return a recorder that appends to its log.

        resumed: a restart opened it, so it keeps its place among the recently opened runs. The time still
        advances by a microsecond, because it is also the recorder's fencing token.
        Invariant: a deleted run is never opened. That raises DatabaseUnavailableError, as its recorder would.
        """
        opened_at, revive = utc_now(), update(Run).where(Run.run == run, ~IS_DELETED).values(state="live")
        with self.database.writing() as connection:
            if not connection.execute(revive).rowcount:
                raise DatabaseUnavailableError(translate("error-run-taken-over", run=run))
            if resumed:
                before = connection.execute(select(Run.opened_at).where(Run.run == run)).scalar_one()
                opened_at = timestamp(datetime.fromisoformat(before) + timedelta(microseconds=1))
            connection.execute(update(Run).where(Run.run == run).values(opened_at=opened_at))
            head_seq = connection.execute(select(Run.head_seq).where(Run.run == run)).scalar_one()
            keyframes = [
                connection.execute(
                    select(func.max(Keyframe.seq)).where(part.condition(Keyframe, Keyframe.seq))
                ).scalar_one()
                for part in segments(connection, run)
            ]
        last = max((seq for seq in keyframes if seq is not None), default=-1)
        return RunRecorder(
            self.database, run, opened_at, head_seq, last, self._signer, self.retention.record_write, compute
        )

    def recover(self) -> list[str]:
        """Mark the runs that were live when the last server exited as halted, and return them in the order opened.

        Invariant: every start returns such a run again, until it has been closed or found unable to resume.

        Also restores runs that commit 1fe0500 wrongly marked as failed because of a database outage or a viewer
        disconnect, and removes those that were stored or deleted only in part.
        """
        infrastructure_error = Run.error.contains("sqlalchemy.exc.") | Run.error.contains("/socketio/")
        recoverable = (Run.state == "failed") & infrastructure_error
        was_live = Run.state.in_(("live", "halted"))
        were_live = select(Run.run).where(was_live).order_by(Run.opened_at)
        with self.database.writing() as connection:
            connection.execute(update(Run).where(Run.state == GONE).values(opened_at=""))
            for run in connection.scalars(
                select(Run.run).where(IS_TALK, Run.run.not_in(select(RunTalk.run)))
            ).all():
                mark_deleted(connection, run)
        self.cleanup.resume()
        with self.database.writing() as connection:
            runs = list(connection.execute(were_live).scalars())
            connection.execute(update(Run).where(was_live).values(state="halted"))
            connection.execute(update(Run).where(recoverable).values(state="stored", error=""))
        return runs

    def stop_resuming(self, run: str) -> None:
        """Mark a halted run as stored, so that later starts leave it alone."""
        with self.database.writing() as connection:
            connection.execute(
                update(Run).where(Run.run == run, Run.state == "halted").values(state="stored")
            )

    def delete(self, run: str) -> None:
        """Hide a run, and start removing its rows, except for entries that its branches share."""
        try:
            self._mark_deleted(run)
        except DatabaseUnavailableError as error:
            if error.transient or self.database.durable.dialect.name != "sqlite":
                raise
            self.database.check_ownership()
            self.database.checkpoint()  # On a full disk, this makes room in the write-ahead log.
            self._mark_deleted(run)
        self.cleanup.add(run)
        self.cleanup.start()

    def _mark_deleted(self, run: str) -> None:
        with self.database.writing() as connection:
            mark_deleted(connection, run)

    def enforce_retention(self) -> None:
        """Enforce `retain_bytes` now. Recording does this by itself at intervals."""
        self.retention.enforce()
