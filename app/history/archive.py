"""The runs in the database: made, listed, reopened, kept within bounds."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime
from secrets import token_bytes
from typing import Any

import msgspec
from sqlalchemy import func, insert, select, update

from app.history.database import Database
from app.history.lineage import GONE, forget, lean, parts
from app.history.models import Chunk, Command, Keyframe, Replay, Run, Snapshot
from app.history.recorder import RunRecorder
from app.history.retention import Retention
from app.history.seal import KEY_BYTES, Seal
from app.orchestration.api.secrets import Sealed, seal_all


class StoredRun(msgspec.Struct, frozen=True):
    """A run as the database holds it; see `models.Run`."""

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


class StoredCommand(msgspec.Struct, frozen=True):
    """A recorded command; see `models.Command`."""

    n: int
    id: str
    at_us: int
    seq: int
    command: dict[str, Any]
    secrets: dict[str, str] = {}


COLUMNS = [getattr(Run, field) for field in StoredRun.__struct_fields__]


def _stored(row: Any) -> StoredRun:
    run = StoredRun(*row)
    return run if run.state != "halted" else msgspec.structs.replace(run, state="stored")


def utc_now() -> str:
    """ISO 8601, UTC, to the microsecond, so that order by text is order by time."""
    return datetime.now(UTC).isoformat(timespec="microseconds").replace("+00:00", "Z")


class Archive:
    """All recorded runs.

    retain_bytes: the limit for chunks, keyframes and snapshots; see `retention.py`.
    core_version: the simulation version that this server can re-execute.
    seal:         of the snapshots; without one, nobody reads those that are made here.
    """

    def __init__(
        self, database: Database, retain_bytes: int, seal: Seal | None = None, core_version: str = ""
    ) -> None:
        self.database = database
        self._seal = seal or Seal(token_bytes(KEY_BYTES), "")
        self._retention = Retention(database, retain_bytes, core_version)

    def create(
        self, run: str, scenario: str, scenario_text: str, seed: int, core_version: str, origin: str = ""
    ) -> StoredRun:
        """A new run without entries, playing at 1x."""
        now = utc_now()
        row = {"run": run, "scenario": scenario, "scenario_text": scenario_text, "seed": seed}
        with self.database.writing() as connection:
            values = {
                **row,
                "core_version": core_version,
                "created_at": now,
                "opened_at": now,
                "origin": origin,
            }
            connection.execute(insert(Run), values)
        stored = self.get(run)
        assert stored is not None
        return stored

    def script(
        self,
        run: str,
        commands: Sequence[StoredCommand],
        reached_us: int,
        shared: tuple[str, int] | None = None,
        name: str = "",
        plan: str = "",
    ) -> StoredRun:
        """Give a run without entries its commands: opened, it is executed up to `reached_us`, and stands there.

        shared: another run, and the last of its entries that are this one's, too.
        plan: see `models.Replay`.
        """
        sealed = seal_all(Sealed(one.command, one.secrets) for one in commands)
        rows = [
            {"run": run, "n": one.n, "id": one.id, "at_us": one.at_us, "seq": one.seq}
            | {
                "command": msgspec.json.encode(command).decode(),
                "secrets": msgspec.json.encode(values).decode(),
            }
            for one, (command, values) in zip(commands, sealed, strict=True)
        ]
        with self.database.writing() as connection:
            if rows:
                connection.execute(insert(Command), rows)
            values = {"reached_us": reached_us, "playing": False, "name": name}
            connection.execute(update(Run).where(Run.run == run).values(**values))
            if plan:
                connection.execute(insert(Replay), {"run": run, "plan": plan, "report": ""})
            if shared is not None:
                lean(connection, run, *shared)
        stored = self.get(run)
        assert stored is not None
        return stored

    def rename(self, run: str, name: str) -> None:
        """Call a run something, or nothing."""
        with self.database.writing() as connection:
            connection.execute(update(Run).where(Run.run == run).values(name=name))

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
        """One run, or None."""
        with self.database.reading() as connection:
            row = connection.execute(select(*COLUMNS).where(Run.run == run, Run.state != GONE)).one_or_none()
        return None if row is None else _stored(row)

    def latest(self) -> StoredRun | None:
        """The run opened last that did not fail."""
        query = (
            select(*COLUMNS).where(Run.state.not_in(("failed", GONE))).order_by(Run.opened_at.desc()).limit(1)
        )
        with self.database.reading() as connection:
            row = connection.execute(query).one_or_none()
        return None if row is None else _stored(row)

    def runs(self, limit: int = 500) -> list[StoredRun]:
        """The newest runs first."""
        query = select(*COLUMNS).where(Run.state != GONE).order_by(Run.created_at.desc()).limit(limit)
        with self.database.reading() as connection:
            return [_stored(row) for row in connection.execute(query)]

    def commands(self, run: str) -> list[StoredCommand]:
        """A run's commands, in order."""
        columns = (Command.n, Command.id, Command.at_us, Command.seq, Command.command, Command.secrets)
        query = select(*columns).where(Command.run == run).order_by(Command.n)
        with self.database.reading() as connection:
            rows = connection.execute(query).all()
        return [
            StoredCommand(n, id, at_us, seq, msgspec.json.decode(text), msgspec.json.decode(secrets))
            for n, id, at_us, seq, text, secrets in rows
        ]

    def digests(self, run: str) -> dict[int, str]:
        """seq -> digest, at the end of every recorded chunk."""
        with self.database.reading() as connection:
            return {
                row.last_seq: row.digest
                for part in parts(connection, run)
                for row in connection.execute(
                    select(Chunk.last_seq, Chunk.digest).where(part.has(Chunk, Chunk.last_seq))
                )
            }

    def snapshot(self, run: str) -> bytes | None:
        """The run as it stood last, or what it goes on from, while both were the same; None if we have frozen neither."""
        last = select(Snapshot.data).order_by(Snapshot.seq.desc()).limit(1)
        with self.database.reading() as connection:
            for part in reversed(parts(connection, run)):
                # After the last common entry the other one may have stood for long: until then it had not.
                here = last.where(part.has(Snapshot, Snapshot.seq + 1))
                sealed = connection.execute(here).scalar_one_or_none()
                frozen = None if sealed is None else self._seal.open(part.run, sealed)
                if frozen is not None:
                    return frozen
        return None

    def journal(self, run: str) -> RunRecorder:
        """A recorder that goes on where the record ends; the run counts as opened now."""
        opened_at = utc_now()
        with self.database.writing() as connection:
            connection.execute(update(Run).where(Run.run == run).values(state="live", opened_at=opened_at))
            head_seq = connection.execute(select(Run.head_seq).where(Run.run == run)).scalar_one()
            keyframes = [
                connection.execute(
                    select(func.max(Keyframe.seq)).where(part.has(Keyframe, Keyframe.seq))
                ).scalar_one()
                for part in parts(connection, run)
            ]
        last = max((seq for seq in keyframes if seq is not None), default=-1)
        return RunRecorder(self.database, run, opened_at, head_seq, last, self._seal, self._retention.wrote)

    def recover(self) -> list[str]:
        """After a start: what was live when the last server ended, by when it was opened. It is stored until it is again.

        So is what commit 1fe0500 called failed because the database had not answered, or because a viewer had gone in
        the wrong moment: nothing was wrong with the run.
        """
        others_fault = Run.error.contains("sqlalchemy.exc.") | Run.error.contains("/socketio/")
        blameless = (Run.state == "failed") & others_fault
        was_live = Run.state.in_(("live", "halted"))
        were_live = select(Run.run).where(was_live).order_by(Run.opened_at)
        with self.database.writing() as connection:
            runs = list(connection.execute(were_live).scalars())
            connection.execute(update(Run).where(was_live | blameless).values(state="stored", error=""))
        return runs

    def delete(self, run: str) -> int:
        """Forget a run and everything of it, but for entries that branches of it have, too; how many bytes that freed."""
        with self.database.durable.begin() as connection:
            return forget(connection, run)

    def retain(self) -> None:
        """Enforce `retain_bytes` now. Recording does this by itself at intervals."""
        self._retention.enforce()
