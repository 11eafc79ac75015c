"""Database fixtures. Tests that use them run on both SQLite and PostgreSQL."""

from __future__ import annotations

import pickle
from collections.abc import Callable, Iterator
from copy import copy
from functools import cache, cached_property
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from sqlalchemy import update

from app.environment.config import Settings
from app.history.archive import Archive
from app.history.database import Database
from app.history.models import Base, Run
from app.history.reader import Reader
from app.history.recorder import RunRecorder
from app.scenarios import load_scenario
from app.server.common.scenario_text import text_of
from app.vocabulary.base import Entry
from app.vocabulary.commands import KillNode
from app.world.wire import Digest, encode_entry
from app.world.world import World
from tests.postgres.rig import Server, temporary_database
from tests.support.migrations import migrate, migrated


@cache
def postgres_template(server: Server) -> str:
    """Return the name of a migrated database."""
    server.execute("CREATE DATABASE migrated")
    database = Database(Settings(database_url=server.url("migrated")).database)
    database.upgrade()
    database.dispose()
    return "migrated"


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgres)])
def url(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """Provide the URL of a migrated database, or of an empty one if the test gives `database` a revision."""
    is_empty = "database" in request.node.callspec.params
    if request.param == "sqlite":
        url = f"sqlite:///{tmp_path / 'history.sqlite'}"
        yield url if is_empty else migrated(url)
    else:
        server = request.getfixturevalue("postgres_server")
        with temporary_database(server, "template1" if is_empty else postgres_template(server)) as url:
            yield Settings(database_url=url).database


@pytest.fixture
def database(url: str, request: pytest.FixtureRequest) -> Iterator[Database]:
    """Provide a current database, or with an indirect parameter, one at that revision."""
    database = Database(url)
    if revision := getattr(request, "param", None):
        migrate(database, revision)
    else:
        database.upgrade()
    yield database
    database.dispose()


@pytest.fixture
def archive(database: Database) -> Archive:
    return Archive(database, 1 << 40)


@pytest.fixture
def reader(database: Database) -> Reader:
    return Reader(database)


class Recording:
    """A simulation that is recorded in batches."""

    def __init__(
        self, archive: Archive, run: str = "r1", seed: int = 4, known: bool = False, preset: str = "classroom"
    ) -> None:
        """Start recording. If `known` is true, the archive already has the run and its commands."""
        scenario = load_scenario(preset)
        self.run, self.seed, self.text = run, seed, text_of(scenario)
        self.world = World(scenario, seed)
        self.wire_entries: list[bytes] = []
        self.archive = archive
        if not known:
            archive.create(run, preset, self.text, seed, "core")
        self.recorder: RunRecorder = archive.open_journal(run)
        self.commands = len(archive.commands(run))
        self.add(self.world.start())

    @cached_property
    def digest(self) -> Digest:
        digest = Digest()
        for wire in self.wire_entries:
            digest.add(wire)
        return digest

    def add(self, entries: list[Entry]) -> None:
        for entry in entries:
            wire = encode_entry(entry)
            self.digest.add(wire)
            self.wire_entries.append(wire)
            self.recorder.add(entry, wire)

    def flush(self, now_s: float = 0.0, force: bool = True) -> None:
        self.recorder.flush(self.digest.hex, self.world.view, now_s, force)

    def advance(self, until_us: int, batch_size: int = 300) -> None:
        while self.world.now_us < until_us:
            self.add(self.world.advance(until_us, batch_size))
            self.flush(force=False)
        self.flush()

    def kill(self, node: str) -> None:
        self.commands += 1
        entries = self.world.take(KillNode(node))
        assert isinstance(entries, list)
        at_us, seq = entries[0].at_us, entries[0].seq
        plain = {"type": "kill-node", "node": node}
        self.recorder.command(self.commands, f"id{self.commands}", at_us, seq, plain)
        self.add(entries)


def recorded_once(record: Callable[..., Recording]) -> Callable[..., Recording]:
    """Let `record(archive, *arguments)` simulate only once. Each call stores a copy as `run`, which can continue.

    The result must not depend on anything that some of its callers patch.
    """

    @cache
    def original(*arguments: object) -> tuple[Recording, dict]:
        with TemporaryDirectory() as folder:
            database = Database(migrated(f"sqlite:///{folder}/original.sqlite"))
            recording = record(Archive(database, 1 << 40), *arguments)
            tables = [table for table in Base.metadata.sorted_tables if "run" in table.c]
            with database.reading() as connection:
                rows = {table: connection.execute(table.select()).mappings().all() for table in tables}
            database.dispose()
        return recording, rows

    def store_copy(archive: Archive, *arguments: object, run: str = "r1") -> Recording:
        source, rows = original(*arguments)
        [row] = rows[Run.__table__]
        archive.create(run, row["scenario"], source.text, source.seed, "core")
        with archive.database.writing() as connection:
            head = {name: row[name] for name in ("head_seq", "head_us", "digest", "bytes", "violations")}
            connection.execute(update(Run).where(Run.run == run).values(head))
            for table in (table for table in rows if rows[table] and table is not Run.__table__):
                connection.execute(table.insert(), [{**one, "run": run} for one in rows[table]])
        recording = copy(source)
        del recording.digest
        recording.world, recording.wire_entries = (
            pickle.loads(pickle.dumps(source.world)),
            [*source.wire_entries],
        )
        recording.archive, recording.run, recording.recorder = archive, run, archive.open_journal(run)
        return recording

    return store_copy


@recorded_once
def record_kill(archive: Archive, kill_s: int, length_s: int, kind: type[Recording] = Recording) -> Recording:
    """Record a run in which s2 is killed."""
    recording = kind(archive)
    recording.advance(kill_s * 1_000_000)
    recording.kill("s2")
    recording.advance(length_s * 1_000_000)
    return recording


@pytest.fixture
def recording(archive: Archive) -> Recording:
    return record_kill(archive, 15, 30)
