"""Recordings of a run and its branches."""

from __future__ import annotations

import msgspec
from sqlalchemy import func, select

from app.checking.verdict import Verdict
from app.history.archive import Archive
from app.history.database import Database
from app.history.lineage import SHARED_ROWS, size_of
from app.history.models import Chunk, Episode, Keyframe, Run, Snapshot
from app.vocabulary.background import is_key_event
from app.vocabulary.base import Entry
from app.vocabulary.commands import KillNode
from tests.history.conftest import Recording


class RecordingWithVerdicts(Recording):
    """A recording that adds a verdict for every key event."""

    def add(self, entries: list[Entry]) -> None:
        super().add(entries)
        for entry in entries:
            if is_key_event(entry.event):
                self.recorder.verdict(Verdict("landmarks", "invalid", entry.seq, (entry.seq,), "told", {}))


def record_branch(
    archive: Archive,
    run: str,
    past: Recording,
    fork_us: int,
    until_us: int,
    shared: str = "",
    victim: str = "s3",
) -> Recording:
    """Record a branch of `past` from `fork_us` that kills `victim` there. `shared` is the run to share entries with."""
    commands = [one for one in archive.commands(past.run) if one.at_us < fork_us]
    last_seq = sum(msgspec.msgpack.decode(wire)[1] < fork_us for wire in past.wire_entries) - 1
    archive.create(run, "classroom", past.text, past.seed, "core")
    archive.store_commands(run, commands, fork_us, (shared, last_seq) if shared else None)
    branch = RecordingWithVerdicts(archive, run, past.seed, known=True)
    for one in commands:
        branch.advance(one.at_us)
        branch.add(branch.world.take(KillNode(one.command["node"])))
    branch.advance(fork_us)
    branch.kill(victim)
    branch.advance(until_us)
    return branch


def total_bytes(database: Database) -> int:
    """Return the size of all rows, and check that the runs account for it."""
    with database.reading() as connection:
        sizes = [
            select(func.sum(size_of(table))) for table in (Chunk, Keyframe, Snapshot, Episode, *SHARED_ROWS)
        ]
        total = sum(connection.execute(size).scalar() or 0 for size in sizes)
        assert total == (connection.execute(select(func.sum(Run.bytes))).scalar() or 0)
    return total
