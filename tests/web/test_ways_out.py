"""A copy has private content only by choice, and everything else whole."""

import json
import re
from io import BytesIO

import pytest
from msgpack import Unpacker

from app.history.files import file_of
from app.history.importer import committed_state
from tests.patience import eventually
from tests.support.class_members import Class, error
from tests.support.permissions import API, WATCH
from tests.support.run_files import wait_for_import
from tests.support.server import ROOT
from tests.support.ways_out import (
    BROWSER_WAYS,
    COMMAND_WAYS,
    EARLY,
    MOVED_DATABASE,
    NAME,
    SERVER_WAYS,
    TALK,
    WITHOUT_A_RUN,
    enclosed,
    expected_marks,
    mark_run,
    marks_in,
)

SAVES = (
    r"Content-Disposition|saveAs\(|downloadLink\(|<a\s[^>]*\sdownload|\(print\)|<CopyField|clipboard\.write"
)
PLUMBING = {"page/download.ts", "wire/rest.ts", "widgets/CopyField.svelte"}
CHARTS = [
    f"slide-chart?name={chart['name']}&scope=&span_us={chart.get('span_us', 0)}&at_us={step['at_us']}"
    for step in TALK["steps"]
    if (chart := step.get("chart"))
]


@pytest.fixture(scope="module")
def room(tmp_path_factory):
    with Class(tmp_path_factory.mktemp("ways"), token_watch=WATCH, scenario="explore") as started:
        yield started


@pytest.fixture(scope="module")
def student(room):
    return room.join(NAME)


@pytest.fixture(scope="module")
def run(student):
    run = student.sandbox()
    mark_run(
        lambda method, path, body: (
            student.client.open(f"{API}/runs/{run}{path}", method=method, json=body).json
        )
    )
    return run


@pytest.fixture(scope="module")
def talk(room, run):
    return room.lecturer.get(f"/runs/{run}/talk").json["recording"]


def download(member, run, path, is_chosen):
    choice = "include_notes=true" + "&include_secrets=true" * path.startswith("file")
    takes_choice = is_chosen and path.startswith(("file", "exports", "draft"))
    path += f"{'&' if '?' in path else '?'}{choice}" * takes_choice
    return member.get(path if path.startswith("/") else f"/runs/{run}/{path}")


def charts(member, run):
    return [member.get(f"/runs/{run}/{path}").json for path in CHARTS]


def opened(member, file):
    """Open a file, and return the recording of its talk."""
    path = f"/runs/{member.post('/files', file=json.dumps(file)).json['run']}/talk"
    eventually(lambda: member.get(path).json.get("start_us"), "the talk has its recording")
    return member.get(path).json


@pytest.mark.inventory
def test_table_has_every_file_that_saves_or_copies_something():
    files = {str(path.relative_to(ROOT).as_posix()): path for path in (ROOT / "app").rglob("*.py")}
    page = ROOT / "static/src"
    files |= {one.relative_to(page).as_posix(): one for one in (*page.rglob("*.svelte"), *page.rglob("*.ts"))}
    code = {
        name: re.sub(r"/\*.*?\*/|<!--.*?-->|// [^\n]*", "", path.read_text("utf-8"), flags=re.DOTALL)
        for name, path in files.items()
    }
    found = {name for name, text in code.items() if re.search(SAVES, text) and not name.endswith(".test.ts")}
    listed = [way.sources for way in (*SERVER_WAYS.values(), *BROWSER_WAYS.values())]
    assert found - PLUMBING == set(" ".join([*listed, WITHOUT_A_RUN]).split()), (
        "see tests/support/ways_out.py"
    )


@pytest.mark.usefixtures("built_page")
@pytest.mark.parametrize("is_chosen", [False, True])
@pytest.mark.parametrize("path", SERVER_WAYS)
def test_download_holds_what_the_table_says(room, run, path, is_chosen):
    eventually(lambda: room.lecturer.get(f"/runs/{run}/draft").status_code == 200, "the report is ready")
    response = download(room.lecturer, run, path, is_chosen)
    assert response.status_code == 200
    assert marks_in(response.data) == expected_marks(SERVER_WAYS[path], is_chosen)


@pytest.mark.usefixtures("built_page")
@pytest.mark.parametrize("is_chosen", [False, True])
@pytest.mark.parametrize("option", COMMAND_WAYS)
def test_command_saves_what_the_table_says_and_reports_omitted_notes(room, run, tmp_path, option, is_chosen):
    file = tmp_path / f"copy.{option}"
    choice = ["--include-notes", *["--include-secrets"] * (option == "synod")] * is_chosen
    source = ["--database", room.synod.settings.database_url]
    result = room.app.test_cli_runner().invoke(
        args=["runs", "export", run, f"--{option}", str(file), *choice, *source]
    )
    assert marks_in(file.read_bytes()) == expected_marks(COMMAND_WAYS[option], is_chosen)
    assert ("--include-notes" in result.stderr) != is_chosen


@pytest.mark.slow
def test_moved_database_holds_what_the_table_says(room, run, talk, tmp_path):
    with Class(tmp_path) as new, committed_state(file_of(room.synod.settings.database)) as file:
        lecturer = new.lecturer
        wait_for_import(
            lecturer.client, lecturer.client.post(f"{API}/openings/database", data=file.read_bytes())
        )
        copies = [download(lecturer, run, path, True).data for path in ("file", "senders")]
        assert set().union(*map(marks_in, copies)) == expected_marks(MOVED_DATABASE, False)
        assert charts(lecturer, talk) == charts(room.lecturer, talk)


@pytest.mark.slow
def test_no_other_response_about_a_run_has_private_content(room, run):
    rules = [
        rule.rule for rule in room.app.url_map.iter_rules() if "GET" in rule.methods and "<run>" in rule.rule
    ]
    found = {
        (rule, mark)
        for rule in rules
        if not rule.startswith("/k8s")
        for mark in marks_in(
            room.lecturer.client.get(
                re.sub(r"<(run|other)>", run, re.sub(r"<(?!run|other).*?>", "1", rule))
            ).data
        )
        if mark != "early"
    }
    assert found == {(f"{API}/runs/<run>/notes", "note"), (f"{API}/runs/<run>/senders", "name")}


@pytest.mark.slow
def test_only_those_who_control_a_run_have_the_choice(room, student, run, talk):
    content = {"notes": 1, "speaker_notes": 1, "secrets": ["default/login"]}
    assert (
        student.get(f"/runs/{run}/private").json == room.lecturer.get(f"/runs/{run}/private").json == content
    )
    assert student.get(f"/runs/{talk}/private").json == content | {"notes": 0}
    watcher = room.with_token(WATCH)
    assert room.lecturer.post("/class/projector", run=run).status_code == 200
    assert watcher.get(f"/runs/{run}/private").json == {"notes": 0, "speaker_notes": 0, "secrets": []}
    for path in (path for path, way in SERVER_WAYS.items() if way.chosen):
        assert error(download(watcher, run, path, is_chosen=True)) == (403, "watch-only")


@pytest.mark.usefixtures("built_page")
def test_every_copy_of_a_talk_has_the_charts_of_its_source(room, run, talk):
    lecturer, stored = room.lecturer, room.lecturer.get(f"/runs/{talk}/talk").json
    expected = charts(lecturer, run)
    assert (expected[0]["from_us"], expected[0]["to_us"]) == (0, TALK["steps"][0]["at_us"])
    assert EARLY in json.dumps(expected[0]["marks"])
    assert stored["start_us"] > 10_000_000

    files = [lecturer.get(f"/runs/{talk}/file?include_recording={one}").json for one in ("true", "false")]
    files.append(lecturer.get(f"/runs/{run}/file").json)
    copies = [stored, lecturer.post(f"/runs/{talk}/talks").json, *(opened(lecturer, file) for file in files)]
    for copy in copies:
        assert charts(lecturer, copy["recording"]) == expected
        assert copy["start_us"] == stored["start_us"]
    for one in (talk, run):
        about = next(Unpacker(BytesIO(enclosed(lecturer.get(f"/runs/{one}/exports/replay.html").data)[-1])))
        assert [about["answers"][f"/runs/{one}/{path}"] for path in CHARTS] == expected


@pytest.mark.slow
def test_chart_that_is_added_later_outlives_the_source(room, run):
    lecturer = room.lecturer
    source = lecturer.branch(run)
    expected = charts(lecturer, source)
    talk = lecturer.post(f"/runs/{source}/talks", talk=TALK | {"steps": TALK["steps"][:1]}).json["recording"]
    assert charts(lecturer, talk) == expected, "the editor shows what will be kept"
    for revision, title in enumerate(["With charts", "Without its source"], 1):
        body = {"revision": revision, "talk": TALK | {"title": title}}
        assert lecturer.client.put(f"{API}/runs/{talk}/talk", json=body).status_code == 200
        lecturer.client.delete(f"{API}/runs/{source}")
        assert charts(lecturer, talk) == expected


@pytest.mark.slow
@pytest.mark.parametrize("damage", [{"step_us": 0}, {"to_us": 2**53}, {"marks": 5}])
def test_file_with_a_damaged_chart_is_rejected(room, talk, damage):
    file = room.lecturer.get(f"/runs/{talk}/file").json
    for series in file["talk_past"]["charts"].values():
        series.update(damage)
    assert error(room.lecturer.post("/files", file=json.dumps(file))) == (422, "file-malformed")
