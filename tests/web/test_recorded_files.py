"""A file carries its recording, which opens unchanged in later releases, and is not trusted."""

from __future__ import annotations

import base64
import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import msgspec
import pytest
from sqlalchemy import func, select

from app.formats import zstd
from app.history import models, recording
from app.history.retention import Retention
from app.history.run_file import RunFile, inputs_checksum
from app.runs.run_state import RunState
from app.server.course import talks
from app.vocabulary.ids import SECOND
from tests.support.released_attempts import released
from tests.support.run_files import wait_for_import
from tests.support.saved_secrets import ENCODED, SUBMIT, VALUE
from tests.support.talk_server import Server, drafted_talk, earlier_release, talk_at

Plain = dict[str, Any]
pytestmark = pytest.mark.slow


class Kept(NamedTuple):
    """What the user of an earlier release has: its database, and the files and pictures of its talks, by run."""

    database: Path
    files: dict[str, Plain]
    pictures: dict[str, Any]
    run_file: Plain
    run_log: list[Any]


def pictures(api: Server, run: str) -> Any:
    """Return all that the slides are drawn from."""
    talk, reader = api(f"GET /runs/{run}/talk")["talk"], api.runs.reader
    states = [reader.cursor(run, at_us=step["at_us"]).state for step in talk["steps"]]
    return talk, states, api.log(run), reader.landmarks(run), reader.verdicts(run)


@pytest.fixture(scope="module")
def kept(tmp_path_factory: pytest.TempPathFactory) -> Kept:
    folder = tmp_path_factory.mktemp("earlier")
    with earlier_release(folder) as api:
        runs = [drafted_talk(api), drafted_talk(api, "explore:raft"), api.talk(api.source(300), 290)]
        assert api.runs.stored(runs[-1]).first_seq > 0
        source = api.source(5, "s1", 9)
        api(f"PUT /runs/{source}/name", name="Lecture")
        api(f"PUT /runs/{source}/talk", revision=0, talk=talk_at(6))
        files = {run: api(f"GET /runs/{run}/file") for run in runs}
        shown = {run: pictures(api, run) for run in runs}
        return Kept(folder / "web.sqlite", files, shown, api(f"GET /runs/{source}/file"), api.log(source))


@pytest.fixture
def api(kept: Kept, tmp_path: Path) -> Iterator[Server]:
    """Start the later release, once the earlier one has stopped."""
    server = Server(tmp_path)
    yield server
    server.synod.stop()


@pytest.fixture
def file(kept: Kept) -> Plain:
    return next(iter(kept.files.values()))


def open_file(api: Server, file: Plain) -> Plain:
    return dict(api("POST /files", file=json.dumps(file)))


def contents(file: Plain) -> Any:
    return msgspec.msgpack.decode(zstd.decompress(base64.b64decode(file["recording"]["data"])))


def with_data(file: Plain, data: bytes) -> Plain:
    packed = {"checksum": recording.checksum_of(data), "data": base64.b64encode(data).decode()}
    return file | {"recording": file["recording"] | packed}


def edited(file: Plain, path: tuple[Any, ...], change: Callable[[Any], Any]) -> Plain:
    """Change a value in the recording, and correct the checksum. The path may lead into a chunk or a keyframe."""

    def edit(value: Any, rest: tuple[Any, ...]) -> Any:
        if not rest:
            return change(value)
        if isinstance(value, bytes):
            return msgspec.msgpack.encode(edit(msgspec.msgpack.decode(value), rest))
        value[rest[0]] = edit(value[rest[0]], rest[1:])
        return value

    return with_data(file, zstd.compress(msgspec.msgpack.encode(edit(contents(file), path))))


def unnoticed(file: Plain) -> Plain:
    """Correct the hash of a file's edited inputs."""
    inputs = inputs_checksum(msgspec.convert(file, RunFile, str_keys=True))
    return file | {"recording": file["recording"] | {"inputs": inputs}}


def row_counts(api: Server) -> list[Any]:
    tables = (models.Run, models.Command, models.RunTalk, models.Replay)
    with api.runs.database.reading() as connection:
        return [connection.scalar(select(func.count()).select_from(table)) for table in tables]


def test_talks_keep_every_picture_under_other_random_streams(api: Server, kept: Kept, monkeypatch) -> None:
    assert any(
        "changed" in step
        for step in api.opened(next(iter(kept.files.values())) | {"synod": 2})["talk"]["steps"]
    )
    api.settle()
    monkeypatch.setattr(talks.TalkService, "prepare", lambda *_: None)
    monkeypatch.setattr(RunState, "append", lambda *_: pytest.fail("Something was simulated."))
    for run, file in kept.files.items():
        opened = open_file(api, file)
        assert (file["synod"], opened["recorded"], opened["identical"], opened["warnings"]) == (
            3,
            True,
            None,
            [],
        )
        assert pictures(api, opened["run"]) == kept.pictures[run]
        saved_again = api(f"GET /runs/{opened['run']}/file")
        assert pictures(api, open_file(api, saved_again)["run"]) == kept.pictures[run]


def test_talks_keep_every_picture_when_their_database_is_imported(api: Server, kept: Kept) -> None:
    started = api.client.post("/api/v1/openings/database", data=kept.database.read_bytes())
    assert wait_for_import(api.client, started)["left_out"] == {}
    imported = [pictures(api, one["run"]) for one in api("GET /talks")["talks"]]
    assert all(one in imported for one in kept.pictures.values())


def test_recorded_talk_takes_a_detour_and_is_opened_only_once(api: Server, file: Plain) -> None:
    first, again = (
        wait_for_import(api.client, api.client.post("/api/v1/openings", json={"file": json.dumps(file)}))[
            "run"
        ]
        for _ in range(2)
    )
    assert first == again
    detour = api.detour(first, 12)
    assert "seq" in api(f"POST /runs/{detour}/commands", id="a", command={"type": "kill-node", "node": "c1"})
    assert len(api(f"GET /runs/{detour}/file")["commands"]) == len(file["commands"]) + 1


def test_run_of_an_earlier_release_opens_as_it_was_with_its_talk(api: Server, kept: Kept) -> None:
    opened = open_file(api, kept.run_file)
    run = opened["run"]
    assert (opened["name"], opened["state"], api.log(run)) == ("Lecture", "stored", kept.run_log)
    talk = api(f"GET /runs/{run}/talk")
    assert api.log(talk["recording"]) == api.log(run, 6)
    assert (talk["talk"]["outdated"], "changed" in talk["talk"]["steps"][0]) == (False, False)
    assert api(f"POST /runs/{run}/verify")["identical"] is False
    assert api(f"POST /runs/{run}/branch", at_seq=opened["head_seq"])["state"] == "live"


KILL = {"id": "a", "command": {"type": "kill-node", "node": "s2"}}
PLAY = {"until": "5s", "speed": 100, "wait": True}


def test_run_of_this_release_is_replayed_only_when_it_continues(api: Server, monkeypatch) -> None:
    source = api.source(2, "s1", 3)
    with monkeypatch.context() as patch:
        patch.setattr(RunState, "append", lambda *_: pytest.fail("Something was simulated."))
        opened = open_file(api, api(f"GET /runs/{source}/file"))
        run = opened["run"]
        assert (opened["recorded"], opened["identical"], opened["resumes_on_demand"]) == (True, None, True)
        assert api.log(run) == api.log(source)
        for path in ("summary", "keyframe", "file"):
            assert api.client.get(f"/api/v1/runs/{run}/{path}").status_code == 200
        assert run not in api.runs.registry.live
    for one in (source, run):
        assert "seq" in api(f"POST /runs/{one}/commands", **KILL)
        api(f"POST /runs/{one}/pace", **PLAY)
    assert api.log(run) == api.log(source)


@pytest.mark.parametrize(
    ("request_", "body", "code"),
    [
        ("commands", KILL, "run-read-only"),
        ("pace", PLAY, "run-read-only"),
        ("futures", {"at_seq": 50}, "run-other-code"),
    ],
)
def test_replay_that_differs_does_not_continue_a_recording(
    api: Server, kept: Kept, request_: str, body: Plain, code: str
) -> None:
    opened = open_file(api, kept.run_file | {"behaviour": api.runs.engine.core_version})
    run = opened["run"]
    assert api(f"POST /runs/{run}/{request_}", **body)["error"]["code"] == code
    assert (api.log(run), api(f"GET /runs/{run}")["resumes_on_demand"]) == (kept.run_log, False)
    assert api(f"POST /runs/{run}/verify")["identical"] is False
    branch = api(f"POST /runs/{run}/branch", at_seq=opened["head_seq"])
    assert "different past" in branch["warnings"][0]


def test_what_if_says_that_a_replay_differs(api: Server, kept: Kept) -> None:
    run = open_file(api, kept.run_file | {"behaviour": api.runs.engine.core_version})["run"]
    remedies = api(f"POST /runs/{run}/remedies", seeds=7)
    api(f"DELETE /runs/{run}/remedies/{remedies['id']}")
    assert "simulated again" in remedies["note"]


def test_run_beyond_the_limit_says_so_when_it_is_saved_and_opened(api: Server, monkeypatch) -> None:
    monkeypatch.setattr(recording, "ENTRIES_MAX", 100)
    source = api.source(5)
    file = api(f"GET /runs/{source}/file")
    assert (file["synod"], "recording" in file, file["omitted_recording"]) == (1, False, "entries")
    opened = open_file(api, file)
    assert (opened["identical"], opened["replay_warnings"]) == (True, 1)
    assert "exceeds the limit on entries (100)" in opened["warnings"][0]
    export = ["runs", "export", source, "--synod", str(api.folder / "long.synod")]
    assert "exceeds the limit on entries (100)" in api.app.test_cli_runner().invoke(args=export).output


def test_run_of_another_release_beyond_the_limit_is_not_copied_as_a_replay(
    api: Server, kept: Kept, monkeypatch
) -> None:
    run = open_file(api, kept.run_file)["run"]
    monkeypatch.setattr(recording, "ENTRIES_MAX", 100)
    assert api(f"GET /runs/{run}/file")["error"]["code"] == "run-not-saved"
    assert "omitted_recording" not in api(f"GET /runs/{run}/file?include_recording=false")


def test_trimmed_run_and_its_branch_keep_what_they_have(api: Server) -> None:
    source = api.source(6, "s1", 60, scenario="classroom")
    branch = api(f"POST /runs/{source}/branch", at_seq=api.runs.flush_run(source).head_seq)["run"]
    api.runs.flush_run(branch)
    Retention(api.runs.database, 1, "").enforce()
    for run in (source, branch):
        file = api(f"GET /runs/{run}/file")
        opened = open_file(api, file | {"behaviour": "b99"})["run"]
        assert api.runs.stored(opened).first_seq == api.runs.stored(run).first_seq > 0
        assert api.log(opened) == api.log(run)
        assert api.runs.reader.cursor(opened).state == api.runs.reader.cursor(run).state


COLUMNS = ("chunks", 0, 1)
TIMES, CAUSES, EVENTS, CHANGES = ((*COLUMNS, column) for column in range(2, 6))
INCONSISTENT: dict[str, tuple[tuple[Any, ...], Callable[[Any], Any]]] = {
    "no recording": ((), lambda _: [1, 2]),
    "no chunks": (("chunks",), lambda _: []),
    "a missing chunk": (("chunks",), lambda chunks: chunks[1:]),
    "a repeated chunk": (("chunks",), lambda chunks: [chunks[0], *chunks]),
    "an empty chunk": (COLUMNS, lambda _: msgspec.msgpack.encode([0, 0, [], [], [], []])),
    "a short column": (EVENTS, lambda events: events[1:]),
    "time that runs backwards": ((*TIMES, 5), lambda _: -1),
    "a time beyond 64 bits": (TIMES, lambda times: [2**63] * len(times)),
    "a cause in the future": ((*CAUSES, 5), lambda _: -1),
    "an event without a tag": ((*EVENTS, 5), lambda _: [7]),
    "an event that its digest does not cover": ((*EVENTS, 5), lambda event: [*event, 1]),
    "a change without an entity": ((*CHANGES, 5), lambda _: [["node"]]),
    "a value that JSON lacks": ((*CHANGES, 5), lambda _: [["a", "b", {"c": msgspec.msgpack.Ext(1, b"")}]]),
    "a state that is none": (("keyframes", 0, 3, "node"), lambda _: 1),
    "an emptied state": (("keyframes", -1, 3), lambda _: msgspec.msgpack.encode({})),
    "a state after the end": (("keyframes", -1, 0), lambda _: 10**9),
    "a state at another time": (("keyframes", 0, 1), lambda at_us: at_us + 1),
    "a repeated key event": (("key_events",), lambda events: [events[0], *events]),
    "a key event that is no JSON": (("key_events", 0, 4), lambda _: "{"),
    "a verdict after the end": (("verdicts",), lambda _: [[10**9, "a", "invalid", 0, "", "{}", "[]", ""]]),
    "a start after the first entry": (("start_seq",), lambda _: 1),
    "a command at another entry": (("command_seqs", 0), lambda seq: seq - 1),
    "roles that are no JSON": (("early_roles",), lambda _: "["),
}


def bad_files(file: Plain, other: Plain) -> Iterator[tuple[str, Plain]]:
    data = base64.b64decode(file["recording"]["data"])
    flipped = base64.b64encode(data[:-9] + bytes([data[-9] ^ 1]) + data[-8:]).decode()
    yield "a flipped bit", file | {"recording": file["recording"] | {"data": flipped}}
    yield "no Base64", file | {"recording": file["recording"] | {"data": "?"}}
    yield "not compressed", with_data(file, b"text")
    for length in (0, 3, 20, len(data) // 2, len(data) - 1):
        yield f"cut to {length} bytes", with_data(file, data[:length])
    yield "deeply nested", with_data(file, zstd.compress(b"\x81\xa1a" + b"\x91" * 1_000_000))
    for name, (path, change) in INCONSISTENT.items():
        yield name, edited(file, path, change)
    yield "of another talk", unnoticed(file | {"recording": other["recording"]})
    yield "without its commands", unnoticed(file | {"commands": []})
    yield "a slide before its start", other | {"talk": talk_at(1)}
    yield "an overlong version", file | {"behaviour": "b" * 33}


def test_bad_recording_is_rejected_before_anything_is_stored(api: Server, kept: Kept) -> None:
    file, _, late = kept.files.values()
    before = row_counts(api)
    for name, bad in bad_files(file, late):
        for route in ("files", "openings"):
            error = api(f"POST /{route}", file=json.dumps(bad)).get("error", {})
            assert (error.get("code"), "recording" in error.get("sentence", "")) == (
                "file-malformed",
                True,
            ), name
    assert api("POST /files", file=json.dumps(file)[:-5_000])["error"]["code"] == "file-malformed"
    assert row_counts(api) == before


def test_exceeded_limit_is_named_before_any_entry_is_checked(api: Server, file: Plain, monkeypatch) -> None:
    monkeypatch.setattr(recording, "_checked", lambda _: pytest.fail("The entries were checked."))
    large = bytes(recording.PART_BYTES_MAX + 1)
    cases = [
        ("limit of 100 MB", with_data(file, zstd.compress(bytes(100_000_000)) * 100 + b"never read")),
        ("limit of 8 MB for one state or chunk", edited(file, COLUMNS, lambda _: large)),
        ("limit of 8 MB for one state or chunk", edited(file, ("keyframes", 0, 3), lambda _: large)),
        ("limit on states or chunks (20,000)", edited(file, ("chunks",), lambda _: [["", b""]] * 20_001)),
        ("limit on entries (1,000,000)", edited(file, ("command_seqs",), lambda _: [0] * 1_000_001)),
    ]
    for limit, bad in cases:
        assert f"exceeds the {limit}" in open_file(api, bad)["error"]["sentence"]
    monkeypatch.setattr(recording, "ENTRIES_MAX", 100)
    assert "exceeds the limit on entries (100)" in open_file(api, file)["error"]["sentence"]


def test_talk_without_room_leaves_no_run(api: Server, kept: Kept, file: Plain, monkeypatch) -> None:
    monkeypatch.setattr(talks, "SPACE_PERCENT", 0)
    before = api.runs.archive.labels()
    for one in (file, kept.run_file):
        assert open_file(api, one)["error"]["code"] == "talks-full"
    assert api.runs.archive.labels() == before


def test_edited_recording_is_not_verified(api: Server) -> None:
    file = api(f"GET /runs/{api.talk(api.source(2), 2)}/file")
    forged = edited(file, (*CHANGES, 5), lambda changes: [*changes, ["node", "s1", {"state": "down"}]])
    silent = unnoticed(file | {"until_us": 10**13})
    results = [api(f"POST /runs/{open_file(api, one)['run']}/verify") for one in (file, forged, silent)]
    assert [result["identical"] for result in results] == [True, False, False]
    assert "were not compared" in results[0]["sentence"]


def test_copies_of_a_recording_are_verified_only_in_part(api: Server) -> None:
    opened = open_file(api, api(f"GET /runs/{api.talk(api.source(4, 's2', 1), 3)}/file"))["run"]
    detour = api.detour(opened, 3)
    for run in (opened, detour, api.talk(detour, 2)):
        api.runs.flush_run(run)
        assert "were not compared" in api(f"POST /runs/{run}/verify")["sentence"]
        assert "were not compared" in api.app.test_cli_runner().invoke(args=["runs", "verify", run]).output


def test_talk_with_edited_inputs_is_replayed(api: Server) -> None:
    file = api(f"GET /runs/{api.talk(api.source(2, 's1', 3), 3)}/file")
    kill = file["commands"][0]
    edits = [{"seed": 7}, {"commands": [kill | {"command": kill["command"] | {"node": "s3"}}]}]
    for edit in edits:
        opened = open_file(api, file | edit)
        assert (opened["recorded"], opened["identical"]) == (False, False)
    assert api("POST /files", file=json.dumps(file, sort_keys=True))["recorded"]


@pytest.mark.parametrize("version", [{}, {"behaviour": "b99"}])
def test_recording_of_a_won_challenge_does_not_win_it(api: Server, version: Plain) -> None:
    won = api(f"GET /runs/{open_file(api, released())['run']}/file") | version
    idle = [one | {"command": {"type": "heal-everything"}} for one in won["commands"]]
    opened = [open_file(api, unnoticed(won | {"commands": commands})) for commands in (won["commands"], idle)]
    assert [one["recorded"] for one in opened] == [True, True]
    scores = [api(f"GET /runs/{one['run']}/challenge").get("score") or {} for one in opened]
    assert [score.get("state") == "won" for score in scores] == [True, False]


@pytest.mark.parametrize("query", ["", "?include_secrets=true&include_notes=true"])
def test_recording_has_no_secret_values_tokens_notes_or_later_events(api: Server, query: str) -> None:
    source, talk = api.source(5), talk_at(8)
    api(f"POST /runs/{source}/commands", id="private-id", command=SUBMIT)
    api(f"POST /runs/{source}/pace", until="12s", speed=100, wait=True)
    talk["steps"][0]["notes"] = "private notes"
    run = api.talk(source, 12)
    api(f"PUT /runs/{run}/talk", revision=1, talk=talk)
    file = api(f"GET /runs/{run}/file{query}")
    plain = zstd.decompress(base64.b64decode(file.pop("recording")["data"]))
    assert b"synod-secret:" in plain
    assert [text for text in (VALUE, ENCODED, "private", "drive-token") if text.encode() in plain] == []
    link = api(f"GET /runs/{run}/file{query or '?'}&include_recording=false")
    assert file | {"synod": 1} == link
    opened = open_file(api, api(f"GET /runs/{run}/file{query}"))["run"]
    assert api.log(opened) == api.log(source, 8)
    assert api(f"GET /runs/{opened}/file?include_secrets=true")["commands"] == file["commands"]


def test_talk_of_a_minute_with_traffic_is_under_400_kb(api: Server) -> None:
    source = api.source(1)
    api(f"POST /runs/{source}/commands", id="a", command={"type": "set-background", "on": True})
    api(f"POST /runs/{source}/pace", until="60s", speed=100, wait=True)
    file = api(f"GET /runs/{api.talk(source, 1, 60)}/file")
    assert (file["until_us"], len(file["commands"]), file["synod"]) == (60 * SECOND + 1, 1, 3)
    assert len(json.dumps(file)) < 400_000
