"""Notes reach only those who drive their run, and leave the server only on request."""

import json
import re

import pytest

from app.formats.note import Note
from app.formats.talk import Talk, TalkStep
from app.teaching.drafts.notes import add_notes
from app.teaching.drafts.story import QUIET_US, Draft
from tests.patience import eventually
from tests.support.class_members import Class, error
from tests.support.permissions import API, WATCH

NOTES = [{"at_us": None, "text": "Zebra 斑马"}, {"at_us": 0, "text": "Quokka <b>短尾矮袋鼠</b>"}]


def put(member, run, **note):
    return member.client.put(f"{API}/runs/{run}/notes", json=note)


def annotate(member, run):
    assert [put(member, run, **note).status_code for note in NOTES] == [200, 200]
    return run


def notes_of(member, run):
    return member.get(f"/runs/{run}/notes").json["notes"]


def found(member, query):
    return {run["run"]: run["match"] for run in member.get(f"/runs?search={query}").json["runs"]}


def captions(member, run, query=""):
    path = f"/runs/{run}/draft{query}"
    eventually(lambda: member.get(path).status_code == 200, "the draft is ready")
    return [step["caption"] for step in member.get(path).json["talk"]["steps"]]


@pytest.fixture(scope="module")
def room(tmp_path_factory):
    with Class(tmp_path_factory.mktemp("notes"), token_watch=WATCH) as started:
        started.show(annotate(started.lecturer, started.run))
        yield started


def test_driver_lists_finds_and_drafts_notes(room):
    lecturer = room.lecturer
    assert notes_of(lecturer, room.run) == NOTES
    assert found(lecturer, "袋鼠")[room.run] == NOTES[1] | {"seq": None}
    listed = next(run for run in lecturer.get("/runs").json["runs"] if run["run"] == room.run)
    assert (listed["note"], listed["note_count"]) == (NOTES[0]["text"], 2)
    assert {note["text"] for note in NOTES} <= set(captions(lecturer, room.run, "?include_notes=true"))
    assert not re.search("Zebra|Quokka", "".join(captions(lecturer, room.run)))


@pytest.mark.parametrize("who", ["student", "watcher"])
def test_readers_of_a_shown_run_get_no_notes(room, who):
    reader = room.join() if who == "student" else room.with_token(WATCH)
    run = f"/runs/{room.run}"
    for path in (
        "/notes",
        *(f"/{name}?include_notes=true" for name in ("file", "exports/replay.html", "draft")),
    ):
        assert reader.get(run + path).status_code == 403
    assert put(reader, room.run, text="mine", replaces=NOTES[0]["text"]).status_code == 403
    assert found(reader, "zebra") == {}
    visible = [reader.get(path).text for path in ("/runs", run, f"{run}/file")] + captions(reader, room.run)
    assert not re.search("Zebra|Quokka", "".join(visible))


def test_students_notes_reach_them_and_the_lecturer_but_no_other_student(room):
    student, other = room.join(), room.join()
    run = annotate(student, student.sandbox())
    assert room.lecturer.post("/class/projector", run=run).status_code == 200
    assert notes_of(student, run) == notes_of(room.lecturer, run) == NOTES
    assert (list(found(student, "zebra")), found(other, "zebra")) == ([run], {})
    assert NOTES[1]["text"] in captions(student, run, "?include_notes=true")
    assert other.get(f"/runs/{run}/notes").status_code == 403
    assert notes_of(other, other.branch(run)) == [], "a branch starts without notes"


@pytest.mark.parametrize(
    ("note", "rejection"),
    [
        ({"text": "another tab's"}, (409, "note-changed")),
        ({"text": "长" * 301, "replaces": NOTES[0]["text"]}, (422, "note-too-long")),
        ({"text": "later", "at_us": 10**12}, (422, "note-in-future")),
    ],
)
def test_rejected_note_changes_nothing(room, note, rejection):
    assert error(put(room.lecturer, room.run, **note)) == rejection
    assert notes_of(room.lecturer, room.run) == NOTES


@pytest.mark.slow
@pytest.mark.parametrize("recording", ["true", "false"])
def test_run_file_has_notes_only_on_request(room, recording):
    lecturer, path = room.lecturer, f"/runs/{room.run}/file?include_recording={recording}"
    assert "Zebra" not in lecturer.get(path).text
    file = lecturer.get(f"{path}&include_notes=true").json
    assert file["synod"] == 4
    assert notes_of(lecturer, lecturer.post("/files", file=json.dumps(file)).json["run"]) == NOTES
    repeated = json.dumps(file | {"notes": NOTES * 2})
    assert error(lecturer.post("/files", file=repeated)) == (422, "file-malformed")


@pytest.mark.slow
def test_notes_outlive_a_restart(tmp_path):
    with Class(tmp_path) as room:
        run = annotate(room.lecturer, room.run)
    with Class(tmp_path) as room:
        assert notes_of(room.lecturer, run) == NOTES


@pytest.mark.slow
def test_note_on_a_detour_needs_room_in_the_students_quota(tmp_path):
    with Class(tmp_path, student_runs_max=2) as room:
        student = room.join()
        path = f"/runs/{student.sandbox()}/branch"
        first, second = (student.post(path, at_seq=0, detour=True).json["run"] for _ in range(2))
        annotate(student, first)
        assert error(put(student, second, text="kept")) == (409, "student-runs-max")


def test_draft_leaves_out_notes_that_are_trimmed_or_far_from_its_story():
    steps = [
        TalkStep(at_us, name) for name, at_us in {"title": 10, "cluster": 10, "crash": 20, "end": 30}.items()
    ]
    draft = Draft(Talk("", steps), False, set())
    written = {None: "run", 4: "trimmed", 5: "early", 30: "last", 31 + QUIET_US: "far"}
    add_notes(draft, [Note(*note) for note in written.items()], oldest_us=5)
    assert [step.caption for step in draft.talk.steps] == ["run", "cluster", "early", "crash", "last", "end"]
    assert draft.shortened
