"""A branch stores only its own entries. Shared entries stay readable even if the parent is deleted."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest
from sqlalchemy import func, select

from app.history.archive import Archive
from app.history.database import Database
from app.history.models import Base, Chunk, Run
from app.history.reader import EntryFilter, Reader
from app.vocabulary.state import fold
from tests.history.conftest import Recording, record_kill
from tests.support.lineage import RecordingWithVerdicts, record_branch

CHUNK_MAX = 1_400
"""Upper bound on the number of entries in a chunk."""


@pytest.fixture
def past(archive: Archive) -> Recording:
    """Record 30 s in which one node is killed."""
    return record_kill(archive, 15, 30, RecordingWithVerdicts)


def query_all(reader: Reader, run: str) -> dict[str, Any]:
    """Return the results of many different reader queries on a run."""
    head = list(reader.wire_entries(run))[-1]
    last_seq, last_us = msgspec.msgpack.decode(head)[:2]
    return {
        "wires": list(reader.wire_entries(run)),
        "from": [next(reader.wire_entries(run, seq)) for seq in range(0, last_seq, 777)],
        "stretch": [
            list(reader.events_between(run, at_us, at_us + 200_000)) for at_us in range(0, last_us, 2_500_000)
        ],
        "pages": [
            reader.entries(run, EntryFilter(from_us=at_us), 50) for at_us in range(0, last_us, 3_000_000)
        ],
        "found": reader.entries(run, EntryFilter(tags=("node-killed", "leader-elected")), 100),
        "landmarks": reader.landmarks(run),
        "few landmarks": reader.landmarks(run, after_seq=40, limit=7),
        "of a node": reader.landmarks(run, node="s2"),
        "verdicts": reader.verdicts(run),
        "a verdict": reader.verdicts(run, limit=1),
    }


def count(database: Database, table: type[Base], run: str) -> int:
    with database.relaxed.connect() as connection:
        query = select(func.count()).select_from(table).where(table.run == run)  # type: ignore[attr-defined]
        return connection.execute(query).scalar_one()


@pytest.mark.slow
def test_branch_reads_like_a_standalone_run(
    archive: Archive, database: Database, reader: Reader, past: Recording
) -> None:
    standalone = record_branch(archive, "whole", past, 20_000_000, 32_000_000)
    branch = record_branch(archive, "branch", past, 20_000_000, 32_000_000, shared="r1")
    assert branch.wire_entries == standalone.wire_entries
    assert query_all(reader, "branch") == query_all(reader, "whole")
    stored, other = archive.get("branch"), archive.get("whole")
    assert stored is not None
    assert other is not None
    assert (stored.digest, stored.head_seq, stored.first_seq) == (other.digest, other.head_seq, 0)
    assert stored.violations == other.violations > 0
    assert stored.parent == "r1"
    assert stored.forked_at_seq is not None

    fork_seq = next(
        seq for seq, wire in enumerate(branch.wire_entries) if msgspec.msgpack.decode(wire)[1] >= 20_000_000
    )
    assert 0 <= fork_seq - stored.forked_at_seq <= CHUNK_MAX
    unshared = len(branch.wire_entries) - fork_seq
    assert count(database, Chunk, "branch") <= unshared // 1_000 + 2


@pytest.mark.slow
def test_branch_uses_keyframes_from_before_the_fork(
    archive: Archive, reader: Reader, past: Recording
) -> None:
    branch = record_branch(archive, "branch", past, 20_000_000, 32_000_000, shared="r1")
    state: Any = {}
    for seq, wire in enumerate(branch.wire_entries):
        fold(state, msgspec.msgpack.decode(wire)[4])
        if seq % 2_000 == 0:
            keyframe = reader.keyframe("branch", seq=seq)
            folded = msgspec.msgpack.decode(keyframe.view)
            for later in branch.wire_entries[keyframe.seq + 1 : seq + 1]:
                fold(folded, msgspec.msgpack.decode(later)[4])
            assert {k: v for k, v in folded.items() if v} == {k: v for k, v in state.items() if v}
    assert reader.keyframe("branch", 2_000) == reader.keyframe("r1", 2_000)


@pytest.mark.slow
def test_shared_chunks_are_kept_until_the_last_branch_is_deleted(
    archive: Archive, database: Database, reader: Reader, past: Recording
) -> None:
    record_branch(archive, "near", past, 10_000_000, 14_000_000, shared="r1")
    record_branch(archive, "far", past, 20_000_000, 24_000_000, shared="r1")
    near, far = query_all(reader, "near"), query_all(reader, "far")
    chunks_before = count(database, Chunk, "r1")

    archive.delete("r1")
    assert archive.get("r1") is None
    assert [run.run for run in archive.runs()] == ["far", "near"]
    assert archive.commands("r1") == []
    assert (query_all(reader, "near"), query_all(reader, "far")) == (near, far)
    assert 0 < count(database, Chunk, "r1") < chunks_before

    archive.delete("far")
    assert query_all(reader, "near") == near
    archive.delete("near")
    assert [count(database, table, "r1") for table in (Run, Chunk)] == [0, 0]


@pytest.mark.slow
def test_nested_branch_references_the_run_that_owns_the_entries(
    archive: Archive, reader: Reader, past: Recording
) -> None:
    branch = record_branch(archive, "branch", past, 20_000_000, 32_000_000, shared="r1")
    late = record_branch(archive, "late", branch, 30_000_000, 33_000_000, "branch", "s4")
    early = record_branch(archive, "early", branch, 10_000_000, 12_000_000, shared="branch")
    assert [archive.get(run).parent for run in ("late", "early")] == ["branch", "r1"]
    assert list(reader.wire_entries("late")) == late.wire_entries
    assert list(reader.wire_entries("early")) == early.wire_entries
    archive.delete("branch")
    assert list(reader.wire_entries("late")) == late.wire_entries


def test_short_history_is_not_shared(archive: Archive, reader: Reader) -> None:
    short = Recording(archive)
    short.advance(1_000_000)
    branch = record_branch(archive, "branch", short, 900_000, 1_500_000, shared="r1")
    assert archive.get("branch").parent is None
    assert list(reader.wire_entries("branch")) == branch.wire_entries
