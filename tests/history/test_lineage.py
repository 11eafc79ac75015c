"""A branch keeps its own entries; those that it shares are read as if they were its own, whatever becomes of the others."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest
from sqlalchemy import func, select

from app.checking.verdict import Verdict
from app.history.archive import Archive
from app.history.database import Database
from app.history.models import Base, Chunk, Run
from app.history.reader import Reader, Wanted
from app.vocabulary.base import Entry
from app.vocabulary.commands import KillNode
from app.world.picture import fold
from tests.history.conftest import Recording

CHUNK = 1_400
"""No chunk is longer."""


class Judged(Recording):
    """With a verdict about each landmark."""

    def add(self, entries: list[Entry]) -> None:
        super().add(entries)
        for entry in entries:
            if type(entry.event).LANDMARK:
                self.recorder.verdict(Verdict("landmarks", "invalid", entry.seq, (entry.seq,), "told", {}))


@pytest.fixture
def past(archive: Archive) -> Recording:
    """Half a minute, with a machine killed in between."""
    past = Judged(archive)
    past.advance(15_000_000)
    past.kill("s2")
    past.advance(30_000_000)
    return past


def continued(
    archive: Archive,
    run: str,
    past: Recording,
    fork_us: int,
    until_us: int,
    shared: str = "",
    victim: str = "s3",
) -> Recording:
    """The run that goes on from `fork_us` of another, and loses a machine there. shared: the run to share entries with."""
    commands = [one for one in archive.commands(past.run) if one.at_us < fork_us]
    last_seq = sum(msgspec.msgpack.decode(wire)[1] < fork_us for wire in past.wires) - 1
    archive.create(run, "classroom", past.text, past.seed, "core")
    archive.script(run, commands, fork_us, (shared, last_seq) if shared else None)
    made = Judged(archive, run, past.seed, known=True)
    for one in commands:
        made.advance(one.at_us)
        made.add(made.world.take(KillNode(one.command["node"])))
    made.advance(fork_us)
    made.kill(victim)
    made.advance(until_us)
    return made


def told(reader: Reader, run: str) -> dict[str, Any]:
    """What the reader says of a run, asked in many ways."""
    head = list(reader.wires(run))[-1]
    last_seq, last_us = msgspec.msgpack.decode(head)[:2]
    return {
        "wires": list(reader.wires(run)),
        "from": [next(reader.wires(run, seq)) for seq in range(0, last_seq, 777)],
        "stretch": [
            list(reader.stretch(run, at_us, at_us + 200_000)) for at_us in range(0, last_us, 2_500_000)
        ],
        "pages": [reader.entries(run, Wanted(from_us=at_us), 50) for at_us in range(0, last_us, 3_000_000)],
        "found": reader.entries(run, Wanted(tags=("node-killed", "leader-elected")), 100),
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


def test_a_branch_reads_as_if_it_had_been_recorded_whole(
    archive: Archive, database: Database, reader: Reader, past: Recording
) -> None:
    whole = continued(archive, "whole", past, 20_000_000, 32_000_000)
    branch = continued(archive, "branch", past, 20_000_000, 32_000_000, shared="r1")
    assert branch.wires == whole.wires
    assert told(reader, "branch") == told(reader, "whole")
    stored, other = archive.get("branch"), archive.get("whole")
    assert stored is not None
    assert other is not None
    assert (stored.digest, stored.head_seq, stored.first_seq) == (other.digest, other.head_seq, 0)
    assert stored.violations == other.violations > 0
    assert stored.parent == "r1"
    assert stored.forked_at_seq is not None

    fork_seq = next(
        seq for seq, wire in enumerate(branch.wires) if msgspec.msgpack.decode(wire)[1] >= 20_000_000
    )
    assert 0 <= fork_seq - stored.forked_at_seq <= CHUNK
    own = len(branch.wires) - fork_seq
    assert count(database, Chunk, "branch") <= own // 1_000 + 2


def test_keyframes_before_the_fork_serve_the_branch(
    archive: Archive, reader: Reader, past: Recording
) -> None:
    branch = continued(archive, "branch", past, 20_000_000, 32_000_000, shared="r1")
    picture: Any = {}
    for seq, wire in enumerate(branch.wires):
        fold(picture, msgspec.msgpack.decode(wire)[4])
        if seq % 2_000 == 0:
            kept = reader.keyframe("branch", seq=seq)
            again = msgspec.msgpack.decode(kept.view)
            for later in branch.wires[kept.seq + 1 : seq + 1]:
                fold(again, msgspec.msgpack.decode(later)[4])
            assert {k: v for k, v in again.items() if v} == {k: v for k, v in picture.items() if v}
    assert reader.keyframe("branch", 2_000) == reader.keyframe("r1", 2_000)


def test_what_others_lean_on_stays_when_a_run_is_deleted_and_goes_with_the_last_of_them(
    archive: Archive, database: Database, reader: Reader, past: Recording
) -> None:
    continued(archive, "near", past, 10_000_000, 14_000_000, shared="r1")
    continued(archive, "far", past, 20_000_000, 24_000_000, shared="r1")
    near, far = told(reader, "near"), told(reader, "far")
    held = count(database, Chunk, "r1")

    archive.delete("r1")
    assert archive.get("r1") is None
    assert [run.run for run in archive.runs()] == ["far", "near"]
    assert archive.commands("r1") == []
    assert (told(reader, "near"), told(reader, "far")) == (near, far)
    assert 0 < count(database, Chunk, "r1") < held

    archive.delete("far")
    assert told(reader, "near") == near
    archive.delete("near")
    assert [count(database, table, "r1") for table in (Run, Chunk)] == [0, 0]


def test_a_branch_of_a_branch_leans_on_whoever_has_the_entries(
    archive: Archive, reader: Reader, past: Recording
) -> None:
    branch = continued(archive, "branch", past, 20_000_000, 32_000_000, shared="r1")
    late = continued(archive, "late", branch, 30_000_000, 33_000_000, "branch", "s4")
    early = continued(archive, "early", branch, 10_000_000, 12_000_000, shared="branch")
    assert [archive.get(run).parent for run in ("late", "early")] == ["branch", "r1"]
    assert list(reader.wires("late")) == late.wires
    assert list(reader.wires("early")) == early.wires
    archive.delete("branch")
    assert list(reader.wires("late")) == late.wires


def test_a_short_past_is_not_shared(archive: Archive, reader: Reader) -> None:
    short = Recording(archive)
    short.advance(1_000_000)
    branch = continued(archive, "branch", short, 900_000, 1_500_000, shared="r1")
    assert archive.get("branch").parent is None
    assert list(reader.wires("branch")) == branch.wires
