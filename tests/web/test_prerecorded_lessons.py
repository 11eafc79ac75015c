"""Lessons that were recorded at build time, and the runs that the server makes of them."""

from __future__ import annotations

import gzip
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock

import msgspec
import pytest
from flask import Flask

from app.history.reader import EntryFilter
from app.runs.info import Origin
from app.server.common.verdicts import describe_verdicts, verdicts
from app.teaching.lessons import known_lessons
from app.teaching.lessons.lesson import parse_lesson
from app.teaching.recordings import lessons
from app.teaching.recordings.lessons import prerecord, prerecorded, record
from tests.patience import eventually
from tests.support.valid_lesson import VALID_LESSON
from tests.web.conftest import browser, running

LESSON = parse_lesson(VALID_LESSON, "one.yaml")
WATCH = "the-token-of-a-reader"


@pytest.fixture(autouse=True)
def built(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(lessons, "BUILT", tmp_path / "built")
    return tmp_path / "built"


@pytest.fixture
def served(tmp_path: Path) -> Iterator[Flask]:
    with running(tmp_path, token_drive="the-token-of-a-lecturer", token_watch=WATCH) as app:
        yield app


def test_recording_is_ignored_once_the_lesson_or_the_code_changes(
    built: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    prerecord([LESSON])
    assert prerecorded(LESSON) == record(LESSON)
    assert prerecorded(parse_lesson(f"{VALID_LESSON}\n# edited", "one.yaml")) is None
    monkeypatch.setattr(lessons, "input_fingerprint", lambda: b"other code")
    assert prerecorded(LESSON) is None
    prerecord([LESSON])
    assert len(list(built.iterdir())) == 1


def test_truncated_recording_is_ignored(built: Path) -> None:
    prerecord([LESSON])
    (file,) = built.iterdir()
    file.write_bytes(file.read_bytes()[:-100])
    assert prerecorded(LESSON) is None


@pytest.mark.slow
def test_read_only_viewer_opens_a_lesson_without_any_simulation(served: Flask) -> None:
    prerecord([known_lessons("")[0]["a-vote"]])
    synod, client, headers = served.extensions["synod"], browser(served), {"Authorization": f"Bearer {WATCH}"}
    synod.processes.interactive = Mock(side_effect=AssertionError)
    path = "/api/v1/lessons/a-vote"
    eventually(lambda: client.get(path, headers=headers).get_json()["state"] != "running", "it opens")
    lesson = client.get(path, headers=headers).get_json()
    assert lesson["state"] == "done"
    entries = client.get(f"/api/v1/runs/{lesson['run']}/entries", headers=headers).get_json()["entries"]
    assert entries[0]["type"] == "run-started"
    assert lesson["run"] not in synod.runs.registry.live


@pytest.mark.slow
@pytest.mark.parametrize("lesson", ["log-with-holes", "linearizability", "a-node-dies"])
def test_stored_recording_equals_a_live_execution(served: Flask, lesson: str) -> None:
    synod = served.extensions["synod"]
    eventually(lambda: synod.lessons.open(lesson).state != "running", "it opens")
    status = synod.lessons.get(lesson)
    copied, recording, reader = synod.runs.stored(status.run), status.recording, synod.runs.reader
    cluster = (copied.scenario, copied.scenario_text, copied.seed)
    meta = synod.replays.record(*cluster, recording.commands, recording.until_us, Origin("trace", {}))
    executed = synod.runs.flush_run(meta["run"])
    assert (copied.digest, copied.violations) == (executed.digest, executed.violations)
    assert list(reader.wire_entries(copied.run, 0)) == list(reader.wire_entries(executed.run, 0))
    assert reader.landmarks(copied.run) == reader.landmarks(executed.run)
    assert reader.verdicts(copied.run) == reader.verdicts(executed.run)
    file = status.file
    assert (
        describe_verdicts(record(file).log.verdicts, file.scenario.protocol) == verdicts(reader, executed)[0]
    )
    assert (
        synod.runs.call_on_run(copied.run, lambda live: live.ready and live.run_state.digest) == copied.digest
    )


@pytest.mark.slow
def test_readers_share_a_page_of_the_log_until_the_run_changes(served: Flask) -> None:
    synod, client = served.extensions["synod"], served.test_client()
    eventually(lambda: synod.lessons.open("a-vote").state == "done", "it opens")
    run, plain = synod.lessons.get("a-vote").run, {"Authorization": f"Bearer {WATCH}"}
    path, compressed = f"/api/v1/runs/{run}/entries?limit=5000", {"Accept-Encoding": "gzip"}
    synod.runs.reader.entries = Mock(wraps=synod.runs.reader.entries)

    def read(**headers: str) -> bytes:
        return gzip.decompress(client.get(path, headers=plain | compressed | headers).data)

    before = read()
    assert (read(), synod.runs.reader.entries.call_count) == (before, 1)
    assert read(Accept="application/msgpack") != before
    assert client.get(path, headers=compressed).status_code == 401
    synod.runs.command(run, "pause", {"type": "pause-node", "node": "l1"})
    assert before != read() == client.get(path, headers=plain).data


@pytest.mark.slow
def test_encoded_pages_equal_decoded_ones(served: Flask) -> None:
    synod = served.extensions["synod"]
    eventually(lambda: synod.lessons.open("a-vote").state == "done", "it opens")
    run, reader = synod.lessons.get("a-vote").run, synod.runs.reader
    for first, last, limit in ((0, None, 5000), (3, None, 50), (3, 52, 50), (9, 3, 50), (10**6, None, 1)):
        page = reader.wire_page(run, first, last, limit, reader.throttle.begin(float("inf")))
        decoded = msgspec.msgpack.decode(msgspec.msgpack.encode(page))
        assert tuple(decoded) == reader.entries(run, EntryFilter(first, last), limit)
