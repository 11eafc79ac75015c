"""The SQLite export agrees with the log and the folded state, and the obvious query is right."""

from __future__ import annotations

import gzip
import json
import re
import sqlite3
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from random import Random
from typing import Any

import msgspec
import pytest

from app import ROOT
from app.history.archive import Archive
from app.history.database import Database
from app.history.exports import RunSegment, sqlite
from app.history.exports.periods import LEADER, OMITTED_KINDS, facts_of
from app.history.reader import Reader
from app.server.files.exporting import export_chunks
from app.vocabulary.ids import SECOND
from app.world.wire import entry_as_dict, field_names
from tests.support.class_members import Class
from tests.support.releases import releases_with
from tests.support.required import missing
from tests.support.varied_history import VariedHistory

MANUAL = (
    (ROOT / "docs/reference/files.md").read_text("utf-8").partition("### SQLite")[2].partition("\n## ")[0]
)
QUERIES = dict(re.findall(r"^-- (.+)\n([^;]+);", MANUAL, re.MULTILINE))
TABLES = dict(re.findall(r"^\| `(log|state)` \| `([^`]+)` \|$", MANUAL, re.MULTILINE))
FIELDS = [
    (kind, field)
    for kind, fields in re.findall(r"^\| `(\w+)` \| (`.+?`) \| .+ \|$", MANUAL, re.MULTILINE)
    for field in re.findall(r"`(.+?)`", fields)
    if kind != "kind"
]
ENTRY_TYPES = re.findall(r"`(\w+-\w+)`", " ".join(re.findall(r"^\| (.+?) \|", MANUAL, re.MULTILINE)))
WEBSITE = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 6
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
"""
STORY = [
    (2, {"type": "submit-manifest", "manifest": WEBSITE}),
    (8, {"type": "set-requests", "service": "web", "rate": 20}),
    (9, {"type": "put-key", "client": "w1", "key": "x", "value": "7"}),
    (20, {"type": "kill-node", "node": "s1"}),
    (30, {"type": "kill-node", "node": "c2"}),
    (35, {"type": "restart-node", "node": "s1"}),
    (36, {"type": "slow-disk", "node": "s1"}),
    (40, {"type": "partition", "groups": [["s1"], ["s2"], ["s3"], ["s4"], ["s5"]]}),
    (41, {"type": "pause-node", "node": "c1"}),
]
END_US = 50 * SECOND
UP, DOWN = ("node", "c1", {"state": "up"}), ("node", "c1", {"state": "down"})


@contextmanager
def opened(chunks: Any) -> Iterator[sqlite3.Connection]:
    with closing(sqlite3.connect(":memory:")) as file:
        file.deserialize(b"".join(chunks))
        yield file


def export(archive: Archive, run: str, *span: int) -> Any:
    return export_chunks(Reader(archive.database), archive.get(run), "sqlite", ".sqlite", *span)


def segment_of(*changes: list[Any]) -> RunSegment:
    """Return one entry for each list of changes, all at 5 µs of a run of 9 µs."""
    return RunSegment({}, {}, -1, 0, [[seq, 5, None, ["test"], one] for seq, one in enumerate(changes)], 9)


def assert_agrees(archive: Archive, run: str, *span: int, moments: int = 4) -> None:
    """Compare the log with the stored entries, and the periods with the folded state at seeded entries and times."""
    reader, random = Reader(archive.database), Random(1)
    entries = [entry_as_dict(one) for one in reader.events_between(run, *span)]
    with opened(export(archive, run, *span)) as file:
        log = file.execute("SELECT seq, at_us, cause, type FROM log").fetchall()
        assert log == [(one["seq"], one["at_us"], one["cause"], one["type"]) for one in entries]
        for entry in entries and [entries[0], entries[-1], *random.choices(entries, k=moments)]:
            for unit, column in (("seq", "seq"), ("us", "at_us")):
                state = reader.cursor(run, **{column: entry[column]}).state
                query = (
                    f"SELECT kind, id, field, value FROM state WHERE from_{unit} <= :at AND :at < to_{unit}"
                )
                sources = {LEADER} if state.get("configuration") else set()
                for kind in state.keys() - OMITTED_KINDS:
                    sources |= {(kind, id_, name) for id_, fields in state[kind].items() for name in fields}
                assert Counter(file.execute(query, {"at": entry[column]})) == Counter(
                    fact for source in sources for fact in facts_of(state, *source)
                ), (run, entry["seq"], unit)


@pytest.fixture(scope="module")
def story(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Archive, str]]:
    with Class(tmp_path_factory.mktemp("story"), scenario="explore") as server:
        user = server.lecturer
        run = user.paused(user.post("/runs", scenario="explore", seed=1, playing=False))
        for at_s, command in [*STORY, (END_US // SECOND, None)]:
            user.post(f"/runs/{run}/pace", until=f"{at_s}s", speed=100, wait=True)
            if command:
                assert user.post(f"/runs/{run}/commands", id=str(at_s), command=command).status_code == 201
        server.synod.runs.flush_run(run)
        yield server.synod.runs.archive, run


@pytest.fixture(scope="module")
def file(story: tuple[Archive, str]) -> Iterator[sqlite3.Connection]:
    with opened(export(*story)) as connection:
        yield connection


@pytest.fixture
def archive(tmp_path: Path) -> Iterator[Archive]:
    database = Database(f"sqlite:///{tmp_path / 'synod.sqlite'}")
    yield Archive(database, 1 << 40)
    database.dispose()


@pytest.mark.parametrize(
    ("changes", "periods"),
    [
        pytest.param(
            [[UP], [DOWN], [DOWN], [UP]],
            [("state", "up", 0, 0, 1, 0), ("state", "down", 0, 1, 3, 0), ("state", "up", 5, 3, 4, 1)],
            id="changes of one instant keep their order",
        ),
        pytest.param(
            [[("key", "x", {"value": "1"})], [("key", "x", None)]],
            [("value", "1", 0, 0, 1, 0)],
            id="a deletion ends a period",
        ),
        pytest.param(
            [[("tally", "leadership", {"leader": name})] for name in ("s1", "")],
            [("leader", "s1", 0, 0, 1, 0), ("no_leader", 1, 5, 1, 2, 1)],
            id="nobody is not a leader",
        ),
        pytest.param(
            [[("configuration", "next", {"members": ["s1"]})]],
            [("next_members", '["s1"]', 5, 0, 1, 1), ("no_leader", 1, 5, 0, 1, 1)],
            id="future members are not voters",
        ),
        pytest.param(
            [[("memory", "s2", {"leader": "s1", "role": "leader"})]],
            [("believed_leader", "s1", 5, 0, 1, 1), ("believed_role", "leader", 5, 0, 1, 1)],
            id="a belief is named as one",
        ),
        pytest.param(
            [[("Pod", "a", {"status": {"conditions": [{"type": "Ready", "status": "True"}]}})]],
            [("reported.conditions.Ready.status", "True", 5, 0, 1, 1)],
            id="conditions are named by type",
        ),
        pytest.param(
            [[("Thing", "a", {"status": {"conditions": [1], "big": 2**63, "none": None}})]],
            [("reported.conditions", "[1]", 5, 0, 1, 1), ("reported.big", str(2**63), 5, 0, 1, 1)],
            id="a custom resource may hold anything",
        ),
        pytest.param([[("outage", "1", {"to_us": 2})]], [], id="an outage outlives its end in the state"),
    ],
)
def test_changes_become_periods(changes: list[Any], periods: list[Any]) -> None:
    with opened(sqlite.database(segment_of(*changes))) as file:
        query = "SELECT field, value, length_us, from_seq, to_seq, ongoing FROM state"
        assert file.execute(query).fetchall() == periods


def test_pod_runs_on_each_node_that_has_it_and_is_up() -> None:
    started = [
        [("node", node, {"state": "up"}), ("memory", node, {"running": [["db-0"]]})] for node in ("c1", "c2")
    ]
    with opened(sqlite.database(segment_of(*started, [("node", "c1", {"state": "paused"})], [UP]))) as file:
        rows = file.execute("SELECT value, from_seq, to_seq FROM state WHERE kind = 'pod' AND id = 'db-0'")
        assert rows.fetchall() == [("c1", 0, 2), ("c2", 1, 4), ("c1", 3, 4)]


@pytest.mark.parametrize("chunks_read", [2, 1_000])
def test_no_temporary_file_remains(chunks_read: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    chunks: Any = sqlite.database(segment_of([UP]))
    list(zip(range(chunks_read), chunks, strict=False))
    assert sys.platform == "win32" or not list(tmp_path.iterdir()), "not even if the process is killed now"
    chunks.close()
    assert not list(tmp_path.iterdir())


def test_full_disk_is_reported_as_such(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sqlite, "SCHEMA", f"{sqlite.SCHEMA} PRAGMA max_page_count = 3;")
    with pytest.raises(OSError, match="disk is full"):
        list(sqlite.database(segment_of(*[[UP], [DOWN]] * 500)))


@pytest.mark.slow
def test_documented_columns_and_fields_exist(file: sqlite3.Connection) -> None:
    assert list(TABLES) == [name for (name,) in file.execute("SELECT name FROM sqlite_master")]
    for table, columns in TABLES.items():
        assert ", ".join(one[0] for one in file.execute(f"SELECT * FROM {table}").description) == columns
    assert len(FIELDS) >= 12
    assert set(FIELDS) <= set(file.execute("SELECT kind, field FROM state"))
    assert {"key-written", "pod-evicted"} <= set(ENTRY_TYPES) <= set(field_names())


@pytest.mark.slow
def test_documented_questions_are_answered_as_by_the_log(
    story: tuple[Archive, str], file: sqlite3.Connection
) -> None:
    log = [entry_as_dict(one) for one in Reader(story[0].database).events_between(story[1])]
    pods = {one["node"]: len(one["running"]) for one in log if "running" in one}
    failed = [
        one["failed"] for one in log if one["type"] == "requests-tallied" and one["at_us"] <= 40 * SECOND
    ]
    assert all((pods["c1"], pods["c2"], failed[-1]))
    assert {question: file.execute(query).fetchall() for question, query in QUERIES.items()} == {
        "Who led at 22 s?": [],
        "How long was each node down?": [("c2", 20 * SECOND + 1, 1), ("s1", 15 * SECOND, 0)],
        "How many pods does each node run at the end?": sorted(
            (node, count) for node, count in pods.items() if count and node not in ("c1", "c2")
        ),
        "How many requests failed between 20 s and 40 s?": [("default/web", failed[-1])],
        "In which slots was x written?": [
            (one["slot"],) for one in log if one["type"] == "key-written" and one["key"] == "x"
        ],
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("query", "rows"),
    [
        ("SELECT to_us, ongoing FROM state WHERE field = 'leader'", [(20 * SECOND, 0), (40 * SECOND, 0)]),
        (
            "SELECT SUM(length_us) FROM state WHERE field IN ('leader', 'no_leader')",
            [(END_US + 1,)],
        ),
        ("SELECT id FROM state WHERE value = 'leader' AND field <> 'believed_role'", []),
        ("SELECT DISTINCT kind FROM state WHERE value = 'Running' AND field NOT LIKE 'reported.%'", []),
        ("SELECT MAX(to_us) FROM state WHERE field = 'running_on' AND value = 'c2'", [(30 * SECOND,)]),
        ("SELECT id FROM state WHERE value = 'paused' AND 50e6 BETWEEN from_us AND to_us", [("c1",)]),
        ("SELECT type FROM log WHERE node = 'c2' AND at_us = 30e6", [("command-taken",), ("node-killed",)]),
        (
            "SELECT kind, COUNT(*) FROM state WHERE kind IN ('fault', 'partition') GROUP BY kind",
            [("fault", 1), ("partition", 1)],
        ),
        ("SELECT value FROM state WHERE kind = 'key' AND id = 'x'", [("1",), ("7",)]),
        ("SELECT node FROM log WHERE type = 'operation-ended' AND fields ->> '$.op[2]' = '7'", [("w1",)]),
        ("SELECT DISTINCT node FROM log WHERE node NOT IN (SELECT id FROM state WHERE kind = 'node')", []),
        ("SELECT COUNT(*) FROM state WHERE began_earlier OR length_us < 0 OR to_seq <= from_seq", [(0,)]),
    ],
)
def test_obvious_query_is_right(file: sqlite3.Connection, query: str, rows: list[Any]) -> None:
    assert file.execute(query).fetchall() == rows


@pytest.mark.slow
@pytest.mark.parametrize("span", [(), (20 * SECOND, 30 * SECOND), (45 * SECOND, 99 * SECOND)])
def test_periods_equal_the_folded_state(story: tuple[Archive, str], span: tuple[int, ...]) -> None:
    assert_agrees(*story, *span, moments=20)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("span", "rows"),
    [((25 * SECOND, 28 * SECOND), [(25 * SECOND, 28 * SECOND + 1, 1, 1)]), ((60 * SECOND,), [])],
)
def test_range_cuts_periods(story: tuple[Archive, str], span: tuple[int, ...], rows: list[Any]) -> None:
    with opened(export(*story, *span)) as file:
        query = "SELECT from_us, to_us, began_earlier, ongoing FROM state WHERE id = 's1' AND field = 'state'"
        assert file.execute(query).fetchall() == rows


@pytest.mark.slow
def test_log_has_the_fields_of_each_entry(story: tuple[Archive, str], file: sqlite3.Connection) -> None:
    file.row_factory = sqlite3.Row
    rows = file.execute("SELECT seq, at_us, cause, type, fields FROM log").fetchall()
    file.row_factory = None
    found = [dict(zip(row.keys()[:4], row, strict=False)) | json.loads(row["fields"]) for row in rows]
    for one in found:
        if one["type"] == "operation-ended":
            assert one.pop("op")
            waited_us = one["at_us"] - one.pop("begun_us")
            assert one["latency_us"] == (None if one["status"] == "unknown" else waited_us)
            one["latency_us"] = waited_us
        elif one["type"] == "command-taken":
            assert (one.pop("sender"), one.pop("sent_at")[-1]) == ("operator", "Z")
    entries = map(entry_as_dict, Reader(story[0].database).events_between(story[1]))
    assert found == msgspec.json.decode(msgspec.json.encode(list(entries)))


@pytest.mark.slow
def test_branches_talks_and_trimmed_runs_agree(tmp_path: Path) -> None:
    with Class(tmp_path, scenario="explore") as server:
        history = VariedHistory(server)
        assert history.runs[history.trimmed].first_seq > 0
        for run, known in history.runs.items():
            if known.origin != "scenario" or run == history.trimmed:
                assert_agrees(server.synod.runs.archive, run, moments=2)


@pytest.mark.slow
@pytest.mark.parametrize("release", releases_with("synod.sqlite.gz"))
def test_runs_of_earlier_releases_agree(release: str, archive: Archive, tmp_path: Path) -> None:
    packed = ROOT.parent / "shared/compat" / release / "synod.sqlite.gz"
    if not packed.exists():
        missing("needs ../shared/compat")
    (tmp_path / "synod.sqlite").write_bytes(gzip.decompress(packed.read_bytes()))
    archive.database.upgrade()
    runs = [one for one in archive.runs(100) if 0 < one.head_seq - one.first_seq < 15_000]
    for stored in sorted(runs, key=lambda one: (one.first_seq, one.head_seq))[-2:]:
        assert_agrees(archive, stored.run, moments=1)
