"""Recording and reading runs, on both databases."""

from __future__ import annotations

import random
import sys
from itertools import pairwise
from typing import Any
from unittest.mock import Mock

import msgspec
import pytest
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext
from sqlalchemy import func, insert, select, update

from app.checking.verdict import Verdict
from app.experiments.replay_jobs import replay_wire_entries as execute_again
from app.formats.chunks import pack, pack_view, unpack
from app.history.archive import Archive
from app.history.batching import QueryThrottle
from app.history.database import Database, DatabaseError
from app.history.models import Base, Chunk, Keyframe, Run, Snapshot
from app.history.reader import EntryFilter, Reader
from app.history.thinning import RECENT, SNAPSHOTS_MAX
from app.history.verification import block_digests, compare, first_block_that_differs
from app.vocabulary.state import fold
from app.world.wire import Digest
from tests.history.conftest import Recording


def plain(wire: bytes) -> Any:
    return msgspec.msgpack.decode(wire)


@pytest.mark.sweep
def test_migrations_match_the_models(database: Database) -> None:
    with database.durable.connect() as connection:
        context = MigrationContext.configure(connection)
        assert compare_metadata(context, Base.metadata) == []


@pytest.mark.slow
def test_entries_are_read_byte_for_byte_from_any_seq(archive: Archive, reader: Reader) -> None:
    recording = Recording(archive)
    recording.advance(30_000_000)
    for from_seq in (0, 1, 999, 1_000, 1_001, 2_500):
        assert list(reader.wire_entries("r1", from_seq)) == recording.wire_entries[from_seq:]


@pytest.mark.slow
def test_chunks_hold_about_a_thousand_entries(recording: Recording, database: Database) -> None:
    with database.relaxed.connect() as connection:
        rows = connection.execute(select(Chunk.first_seq, Chunk.last_seq).order_by(Chunk.first_seq)).all()
    assert [row[0] for row in rows[1:]] == [row[1] + 1 for row in rows[:-1]], "no hole, no overlap"
    assert all(1_000 <= last - first + 1 < 1_400 for first, last in rows[:-1])


def test_partial_chunk_is_rewritten_as_it_grows(archive: Archive, database: Database) -> None:
    recording = Recording(archive)
    for second in range(1, 4):
        recording.add(recording.world.advance(second * 1_000_000))
        recording.flush()
    with database.relaxed.connect() as connection:
        assert connection.execute(select(func.count()).select_from(Chunk)).scalar_one() == 1
    assert list(Reader(database).wire_entries("r1")) == recording.wire_entries
    stored = archive.get("r1")
    assert stored is not None
    with database.relaxed.connect() as connection:
        chunk = connection.execute(select(func.length(Chunk.data))).scalar_one()
        keyframes = connection.execute(select(func.sum(func.length(Keyframe.data)))).scalar_one()
    assert stored.bytes == chunk + keyframes


class ConcurrentWriter:
    """Replaces a reader's pauses. During the first one, the run advances and its last chunk is rewritten."""

    def __init__(self, recording: Recording) -> None:
        self.recording = recording
        self.checkpoint_count = 0

    def checkpoint(self) -> bool:
        self.checkpoint_count += 1
        if self.checkpoint_count == 1:
            self.recording.add(self.recording.world.advance(2_000_000))
            self.recording.flush()
        return True


@pytest.mark.sweep
def test_entry_is_returned_once_when_its_chunk_grows_during_the_query(
    archive: Archive, database: Database
) -> None:
    recording = Recording(archive)
    recording.add(recording.world.advance(1_000_000))
    recording.flush()
    result, next_page = Reader(database).entries("r1", EntryFilter(), 100_000, ConcurrentWriter(recording))
    assert ([entry[0] for entry in result], next_page) == (list(range(len(recording.wire_entries))), None)


@pytest.mark.slow
def test_a_keyframe_is_the_fold_of_everything_before(
    recording: Recording, reader: Reader, database: Database
) -> None:
    with database.relaxed.connect() as connection:
        seqs = connection.execute(select(Keyframe.seq).order_by(Keyframe.seq)).scalars().all()
    assert len(seqs) >= 2
    state: Any = {}
    for seq, wire in enumerate(recording.wire_entries):
        fold(state, plain(wire)[4])
        if seq in seqs:
            view = plain(reader.keyframe("r1", seq=seq).view)
            assert {k: v for k, v in state.items() if v} == {k: v for k, v in view.items() if v}


@pytest.mark.slow
def test_keyframes_of_a_large_cluster_use_no_more_space_than_its_entries(
    archive: Archive, database: Database
) -> None:
    recording = Recording(archive)
    # Incompressible, and as large as about 15 s of entries.
    view = {"Pod": {"p": {"noise": random.Random(1).randbytes(60_000)}}}
    for second in range(1, 120):
        recording.add(recording.world.advance(second * 1_000_000))
        recording.recorder.flush(recording.digest.hex, lambda: view, second)
    with database.relaxed.connect() as connection:
        chunks = connection.execute(select(func.sum(func.length(Chunk.data)))).scalar_one()
        seqs = connection.execute(select(Keyframe.seq).order_by(Keyframe.seq)).scalars().all()
    assert 2 <= len(seqs) <= chunks / 60_000 + 1
    assert min(later - seq for seq, later in pairwise(seqs)) > 4_096


@pytest.mark.slow
def test_the_nearest_keyframe_at_or_before(recording: Recording, reader: Reader, database: Database) -> None:
    with database.relaxed.connect() as connection:
        rows = connection.execute(select(Keyframe.seq, Keyframe.at_us).order_by(Keyframe.seq)).all()
    (first, first_us), (second, second_us) = rows[0], rows[1]
    assert reader.keyframe("r1", seq=second).seq == second
    assert reader.keyframe("r1", seq=second - 1).seq == first
    assert reader.keyframe("r1", at_us=second_us).seq == second
    assert reader.keyframe("r1", at_us=second_us - 1).seq == first
    assert reader.keyframe("r1", seq=first - 1).seq == -1
    assert reader.keyframe("r1").seq == rows[-1][0]
    assert first_us >= 0


@pytest.mark.slow
def test_filters(recording: Recording, reader: Reader) -> None:
    everything = [plain(wire) for wire in recording.wire_entries]
    for wanted, keep in (
        (EntryFilter(tags=("node-killed",)), lambda e: e[3][0] == "node-killed"),
        (EntryFilter(node="s2"), lambda e: "s2" in e[3][1:]),
        (EntryFilter(from_us=14_000_000, to_us=16_000_000), lambda e: 14_000_000 <= e[1] <= 16_000_000),
        (EntryFilter(from_seq=10, to_seq=20), lambda e: 10 <= e[0] <= 20),
        (EntryFilter(from_us=1 << 50), lambda e: False),
    ):
        result, next_page = reader.entries("r1", wanted, 100_000)
        assert result == [entry for entry in everything if keep(entry)]
        assert next_page is None


@pytest.mark.slow
def test_pagination(recording: Recording, reader: Reader) -> None:
    result, next_page = reader.entries("r1", EntryFilter(tags=("message-sent",)), 5)
    assert len(result) == 5
    rest, _ = reader.entries("r1", EntryFilter(from_seq=next_page or 0, tags=("message-sent",)), 5)
    assert rest[0][0] == next_page


@pytest.mark.slow
def test_landmarks_by_kind_and_node(recording: Recording, reader: Reader) -> None:
    killed, _ = reader.landmarks("r1", kind="node-killed")
    assert [(mark[2], mark[3]["node"]) for mark in killed] == [("node-killed", "s2")]
    assert killed[0] in reader.landmarks("r1", node="s2")[0]
    everything, next_page = reader.landmarks("r1")
    assert next_page is None
    assert everything[0][2] == "run-started"
    assert reader.landmarks("r1", after_seq=everything[0][0]) == (everything[1:], None)
    first, next_page = reader.landmarks("r1", limit=3)
    assert (first, next_page) == (everything[:3], everything[2][0])


@pytest.mark.slow
def test_verdicts_are_paginated_by_check_newest_first(
    recording: Recording, reader: Reader, archive: Archive
) -> None:
    entries = recording.world.advance(31_000_000)
    for entry in entries[:6]:
        recording.add([entry])
        for check in ("b-check", "a-check"):
            recording.recorder.verdict(Verdict(check, "invalid", entry.seq, (entry.seq,), "code", {}, ""))
    recording.flush()
    seqs = [entry.seq for entry in reversed(entries[:6])]
    everything = [(check, seq) for check in ("a-check", "b-check") for seq in seqs]
    result: list[tuple[str, int]] = []
    after: tuple[str, int] | None = None
    while True:
        page, after = reader.verdicts("r1", after, limit=5)
        result += [(verdict["check"], verdict["seq"]) for verdict in page]
        if after is None:
            break
        assert len(page) == 5
    assert result == everything


class Clock:
    """A fake clock that advances by one second per reading, and by the duration of each sleep."""

    def __init__(self) -> None:
        self.now_s = 0.0
        self.slept_s = 0.0

    def __call__(self) -> float:
        self.now_s += 1.0
        return self.now_s

    def sleep(self, seconds: float) -> None:
        self.slept_s += seconds
        self.now_s += seconds


@pytest.mark.slow
def test_timed_out_query_returns_a_continuation(recording: Recording, reader: Reader) -> None:
    clock = Clock()
    breaks = QueryThrottle(clock, clock.sleep)
    wanted = [entry for entry in map(plain, recording.wire_entries) if entry[3][0] == "node-killed"]
    result: list[Any] = []
    pages, next_page = 0, 0
    while next_page is not None:
        page, next_page = reader.entries(
            "r1", EntryFilter(from_seq=next_page, tags=("node-killed",)), 100, breaks.begin(0.0)
        )
        result += page
        pages += 1
    assert result == wanted
    assert pages > 2, "empty pages also have a continuation"


def test_long_query_yields_without_sleeping_while_nobody_else_has_work() -> None:
    clock, yield_to_others = Clock(), Mock(return_value=False)
    query = QueryThrottle(clock, clock.sleep, yield_to_others).begin(1e9)
    for _ in range(20):
        query.checkpoint()
    assert (yield_to_others.call_count, clock.slept_s) == (20, 0)


def test_long_queries_together_yield_half_of_the_time_while_others_have_work() -> None:
    clock = Clock()
    breaks = QueryThrottle(clock, clock.sleep, lambda _limit_s: True)
    queries = [breaks.begin(1e9) for _ in range(5)]
    for _ in range(20):
        for query in queries:
            query.checkpoint()
    assert clock.slept_s >= clock.now_s / 2


@pytest.mark.slow
def test_replayed_entries_are_not_stored_twice(
    recording: Recording, archive: Archive, reader: Reader
) -> None:
    recorder = archive.open_journal("r1")
    from app.world.wire import decode_entry

    for wire in recording.wire_entries:
        recorder.add(decode_entry(wire), wire)
    recorder.flush(recording.digest.hex, recording.world.view, 10.0, force=True)
    assert list(reader.wire_entries("r1")) == recording.wire_entries


@pytest.mark.slow
def test_command_ids_are_unique(recording: Recording) -> None:
    from sqlalchemy.exc import IntegrityError

    with pytest.raises(IntegrityError):
        recording.recorder.command(2, "id1", 0, 0, {})


@pytest.mark.slow
def test_commands_round_trip(recording: Recording, archive: Archive) -> None:
    (command,) = archive.commands("r1")
    assert (command.n, command.id, command.command) == (1, "id1", {"type": "kill-node", "node": "s2"})
    assert plain(recording.wire_entries[command.seq])[3][0] == "command-taken"


def replay(recording: Recording, archive: Archive) -> Any:
    commands = [{"at_us": one.at_us, "command": one.command} for one in archive.commands("r1")]
    return execute_again(recording.text, recording.seed, commands, 30_000_000)


@pytest.mark.slow
def test_replay_is_identical(recording: Recording, archive: Archive, reader: Reader) -> None:
    result = compare(reader.wire_entries("r1"), replay(recording, archive))
    assert result.identical
    assert result.sentence == f"identical, {len(recording.wire_entries):,} entries"


@pytest.mark.slow
def test_first_difference_is_reported(
    recording: Recording, archive: Archive, reader: Reader, database: Database
) -> None:
    with database.durable.begin() as connection:
        data = connection.execute(
            select(Chunk.data).where(Chunk.first_seq > 0).order_by(Chunk.first_seq).limit(1)
        )
        wires = unpack(data.scalar_one())
        forged = plain(wires[7])
        forged[3] = ["node-killed", "s5", forged[1], 0]
        wires[7] = msgspec.msgpack.encode(forged)
        where = Chunk.first_seq == plain(wires[0])[0]
        connection.execute(update(Chunk).where(where).values(data=pack(wires)[2]))
    result = compare(reader.wire_entries("r1"), replay(recording, archive))
    assert not result.identical
    assert result.first_difference is not None
    assert result.first_difference.seq == forged[0]
    assert f"different from entry {forged[0]:,} on: recorded node-killed" in result.sentence
    recorded = block_digests(reader.wire_entries("r1"), Digest())
    executed = block_digests(replay(recording, archive), Digest())
    block = first_block_that_differs(recorded, executed)
    assert block is not None
    assert block[0] <= forged[0] <= block[1]


@pytest.mark.slow
@pytest.mark.parametrize("command", [{"type": "restart-node", "node": "s1"}, {"type": "of-another-time"}])
def test_replay_is_compared_up_to_an_invalid_command(
    recording: Recording, reader: Reader, command: Any
) -> None:
    """A run from another version may contain commands that this version rejects or does not know."""
    executed = execute_again(
        recording.text, recording.seed, [{"at_us": 5_000_000, "command": command}], 30_000_000
    )
    result = msgspec.structs.replace(compare(reader.wire_entries("r1"), executed), elsewhere=True)
    before = [wire for wire in recording.wire_entries if plain(wire)[1] < 5_000_000]
    assert (result.identical, result.entries) == (False, len(before))
    assert f"the recording continues with entry {len(before):,}, where the replay ends" in result.sentence
    assert "it was recorded with a different simulation version" in result.sentence


@pytest.mark.slow
def test_snapshots_are_evenly_spaced_and_count_towards_run_size(
    database: Database, archive: Archive, recording: Recording
) -> None:
    before = stored_bytes(archive)
    for seq in range(10, 1_010, 10):
        recording.recorder.snapshot(f"after {seq}".encode(), seq)
        recording.recorder.snapshot(f"later after {seq}".encode(), seq)
    assert archive.snapshot("r1") == b"later after 1000"
    query = select(Snapshot.seq, func.length(Snapshot.data)).order_by(Snapshot.seq)
    with database.relaxed.connect() as connection:
        snapshots = connection.execute(query).all()
    assert stored_bytes(archive) == before + sum(size for _, size in snapshots)
    seqs = [seq for seq, _ in snapshots]
    assert len(seqs) == SNAPSHOTS_MAX
    assert max(after - before for before, after in pairwise([0, *seqs])) <= 2 * 1_000 / (
        SNAPSHOTS_MAX - RECENT
    )
    assert seqs[-RECENT:] == [970, 980, 990, 1_000]
    archive.delete("r1")
    with database.relaxed.connect() as connection:
        assert connection.execute(query).all() == []


@pytest.mark.slow
def test_older_snapshots_use_no_more_space_than_the_run(archive: Archive, recording: Recording) -> None:
    before = stored_bytes(archive)
    large = random.Random(1).randbytes(before // 3)
    for seq in range(1, 20):
        recording.recorder.snapshot(large, seq)
    assert 3 * len(large) < stored_bytes(archive) - before < before + 2 * len(large)


def stored_bytes(archive: Archive) -> int:
    stored = archive.get("r1")
    assert stored is not None
    return stored.bytes


def test_recovery_marks_live_runs_as_stored(archive: Archive) -> None:
    Recording(archive, "r9").flush()
    archive.recover()
    stored = archive.get("r9")
    assert stored is not None
    assert stored.state == "stored"


def test_run_that_failed_on_an_infrastructure_error_is_recovered(archive: Archive) -> None:
    """The stored errors have the format written by commit 1fe0500."""
    for run, error in (
        ("database", "sqlalchemy.exc.OperationalError: (sqlite3...) locked"),
        (
            "viewer",
            "File \"/lib/socketio/base_manager.py\", line 169, in basic_enter_room\nKeyError: '0h6o1y'",
        ),
        ("world", "KeyError: 's1'"),
    ):
        Recording(archive, run).recorder.end(
            "failed", f"Traceback (most recent call last):\n  ...\n{error}\n"
        )
    archive.recover()
    states = {stored.run: stored.state for stored in archive.runs()}
    assert states == {"database": "stored", "viewer": "stored", "world": "failed"}


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        pytest.param(
            "sqlite:////proc/none/x.sqlite",
            "Cannot create the directory for the database /proc/none/x.sqlite \\(No such file or directory\\). Set",
            id="no such directory",
            marks=pytest.mark.skipif(sys.platform != "linux", reason="needs /proc"),
        ),
        pytest.param("postgresql+psycopg://a:secret@NOBODY/x", "SYNOD_DATABASE_URL", id="no server"),
    ],
)
def test_unusable_database_gives_a_one_line_error(url: str, expected: str, closed_address: str) -> None:
    def use() -> None:
        database = Database(url.replace("NOBODY", closed_address))
        try:
            database.upgrade()
        finally:
            database.dispose()

    with pytest.raises(DatabaseError, match=expected) as raised:
        use()
    assert "secret" not in str(raised.value)
    assert "\n" not in str(raised.value)


def test_cursor_gives_the_state_at_an_entry_or_a_time(archive: Archive, reader: Reader) -> None:
    """Entry n sets x to n at n // 2 microseconds. There are keyframes after the entries 1 and 5."""
    archive.create("r", "classroom", "{}", 1, "core")
    wires = [msgspec.msgpack.encode([n, n // 2, None, ["e"], [["key", "x", {"n": n}]]]) for n in range(8)]
    chunk = dict(zip(("first_us", "last_us", "data"), pack(wires), strict=True))
    with archive.database.writing() as connection:
        connection.execute(insert(Chunk), chunk | {"run": "r", "first_seq": 0, "last_seq": 7, "digest": ""})
        for n in (1, 5):
            row = {"run": "r", "seq": n, "at_us": n // 2, "digest": ""}
            connection.execute(insert(Keyframe), row | {"data": pack_view({"key": {"x": {"n": n}}})})
    cursor = reader.cursor("r", at_us=-1)
    assert (cursor.seq, cursor.state) == (-1, {})
    for seq, at_us, n in [(0, None, 0), (None, 1, 3), (4, None, 4), (2, None, 2), (None, 9, 7), (None, 0, 1)]:
        cursor = reader.cursor("r", seq, at_us, previous=cursor)
        assert (cursor.seq, cursor.at_us, cursor.state) == (n, n // 2, {"key": {"x": {"n": n}}})
    assert [entry.seq for entry in reader.cursor("r", at_us=2).remaining()] == [6, 7]
    with archive.database.writing() as connection:
        connection.execute(update(Run).values(first_seq=5))
    assert (reader.cursor("r", 2).seq, reader.cursor("r", at_us=1).at_us) == (5, 2)


@pytest.mark.parametrize(
    ("replayed", "detail"),
    [
        ([0, 5, -1, ["node-killed", "s2"]], "node-killed at 5 us has other details in the replay"),
        ([0, 6, -1, ["node-killed", "s1"]], "recorded node-killed at 5 us, replayed node-killed at 6 us"),
        ([0, 5, -1, ["node-paused", "s1"]], "recorded node-killed at 5 us, replayed node-paused at 5 us"),
    ],
)
def test_a_difference_says_what_differs(replayed, detail):
    recorded = [0, 5, -1, ["node-killed", "s1"]]
    result = compare([msgspec.msgpack.encode(recorded)], [msgspec.msgpack.encode(replayed)])
    assert result.sentence == f"different from entry 0 on: {detail}"
