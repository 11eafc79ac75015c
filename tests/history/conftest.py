"""Database fixtures. Tests that use them run on both SQLite and PostgreSQL."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from app.environment.config import Settings
from app.history.archive import Archive
from app.history.database import Database
from app.history.reader import Reader
from app.history.recorder import RunRecorder
from app.scenarios import load_scenario
from app.server.common.scenario_text import text_of
from app.vocabulary.base import Entry
from app.vocabulary.commands import KillNode
from app.world.wire import Digest, encode_entry
from app.world.world import World
from tests.support.migrations import migrate


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgres)])
def url(request: pytest.FixtureRequest, tmp_path: Path) -> str:
    if request.param == "sqlite":
        return f"sqlite:///{tmp_path / 'history.sqlite'}"
    return Settings(database_url=request.getfixturevalue("postgres_url")).database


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
        self.digest = Digest()
        self.wire_entries: list[bytes] = []
        self.archive = archive
        if not known:
            archive.create(run, preset, self.text, seed, "core")
        self.recorder: RunRecorder = archive.open_journal(run)
        self.commands = len(archive.commands(run))
        self.add(self.world.start())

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


@pytest.fixture
def recording(archive: Archive) -> Recording:
    """Record 30 s in which one node is killed."""
    recording = Recording(archive)
    recording.advance(15_000_000)
    recording.kill("s2")
    recording.advance(30_000_000)
    return recording
