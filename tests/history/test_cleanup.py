"""A deleted run is hidden at once, and removed in batches that can be interrupted anywhere."""

from __future__ import annotations

from itertools import pairwise
from pathlib import Path

import pytest
from sqlalchemy import select

from app.history.archive import Archive
from app.history.database import BATCH_BYTES, Database
from app.history.models import Run
from app.history.reader import Reader
from tests.history.conftest import Recording
from tests.support.large_run import CHUNK_BYTES, store_large_run
from tests.support.lineage import record_branch, total_bytes


def deferred(database: Database, limit: int = 1 << 40) -> Archive:
    """Return an archive that leaves the cleanup to its caller, as a server's does."""
    archive = Archive(database, limit)
    archive.cleanup.start = lambda: None
    return archive


def rows(database: Database) -> set[str]:
    with database.reading() as connection:
        return set(connection.scalars(select(Run.run)))


def test_removal_is_batched_and_continues_after_each_restart(database: Database) -> None:
    archive = deferred(database)
    store_large_run(archive, "large", 2)
    sizes = [total_bytes(database)]
    archive.delete("large")
    assert (archive.get("large"), archive.runs(), total_bytes(database)) == (None, [], sizes[0])
    while rows(database):
        archive = deferred(database)
        archive.recover()
        assert archive.cleanup.remove_batch() is not None
        sizes.append(total_bytes(database))
    assert max(before - after for before, after in pairwise(sizes)) <= BATCH_BYTES + CHUNK_BYTES


def test_batch_fits_a_nearly_full_disk(database: Database, monkeypatch) -> None:
    archive = deferred(database)
    store_large_run(archive, "large", 1)
    before = total_bytes(database)
    monkeypatch.setattr(database, "disk_free_bytes", lambda: 400_000)
    archive.delete("large")
    assert archive.cleanup.step()
    assert 0 < before - total_bytes(database) < 100_000


def test_id_can_be_reused_at_once(database: Database) -> None:
    archive = deferred(database)
    store_large_run(archive, "same", 2)
    archive.delete("same")
    archive.create("same", "classroom", "{}", 1, "core", hidden=True)
    archive.cleanup.add("same")
    while archive.cleanup.step():
        pass
    assert (rows(database), total_bytes(database)) == ({"same"}, 0)


def test_retention_takes_deleted_data_first_and_only_as_needed(database: Database) -> None:
    archive = deferred(database, 2_500_000)
    store_large_run(archive, "kept", 1)
    store_large_run(archive, "deleted", 2)
    archive.delete("deleted")
    archive.enforce_retention()
    assert archive.get("kept").bytes < total_bytes(database) <= 2_500_000


@pytest.mark.slow
def test_branches_stay_whole_after_every_batch(database: Database, recording: Recording, monkeypatch) -> None:
    monkeypatch.setattr("app.history.cleanup.BATCH_BYTES", 30_000)
    archive = deferred(database)
    branch = record_branch(archive, "branch", recording, 20_000_000, 21_000_000, shared="r1")
    archive.delete("r1")
    late = record_branch(archive, "late", recording, 28_000_000, 29_000_000, shared="r1")
    assert archive.get("late").parent is None
    while archive.cleanup.release("r1"):
        for one in (branch, late):
            assert list(Reader(database).wire_entries(one.run)) == one.wire_entries
    assert archive.cleanup.holds("r1")
    archive.delete("branch")
    archive.create("r1", "classroom", "{}", 1, "core")
    assert rows(database) == {"r1", "late"}


def test_idle_file_shrinks(tmp_path: Path) -> None:
    file = tmp_path / "runs.sqlite"
    database = Database(f"sqlite:///{file}")
    database.upgrade()
    archive = Archive(database, 1 << 40)
    store_large_run(archive, "large", 2)
    database.checkpoint()
    before = file.stat().st_size
    archive.delete("large")
    assert file.stat().st_size < before - 2_000_000
    database.dispose()
