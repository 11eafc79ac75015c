"""An imported database arrives whole, and changes nothing that the server has."""

import gzip
import shutil
import sqlite3
from contextlib import closing
from types import SimpleNamespace

import pytest
from sqlalchemy import select

from app.history import transfer
from app.history.database import Database
from app.history.models import Base
from tests.patience import eventually
from tests.support.class_members import Class, error
from tests.support.images import image_url
from tests.support.permissions import API

SLIDE = {"at_us": 0, "caption": "One", "notes": "Say this", "text_only": True, "image": {"id": "a"}}
TALK = {"title": "Week 1", "steps": [SLIDE], "images": {"a": image_url()}}
RESTATED = {"run": {"state", "playing"}, "classroom": {"lecturer_token"}}
"""The columns that describe the server, and not the data."""


def played(member, run, until):
    member.post(f"/runs/{run}/commands", id=until, command={"type": "kill-node", "node": "s4"})
    assert member.post(f"/runs/{run}/pace", until=until, speed=100, wait=True).status_code == 200
    return run


@pytest.fixture(scope="module")
def old(tmp_path_factory):
    """A class with a shown run, a private one with a note and a talk, a branch of a deleted run, and a sandbox."""
    folder = tmp_path_factory.mktemp("old")
    with Class(folder) as room:
        lecturer, ada = room.lecturer, room.join("Ada")
        private = played(lecturer, lecturer.paused(lecturer.post("/runs", scenario="explore")), "3s")
        lecturer.client.put(f"{API}/runs/{private}/notes", json={"text": "Exam"})
        talk = lecturer.post(f"/runs/{private}/talks", talk=TALK).json["recording"]
        deleted = played(lecturer, lecturer.paused(lecturer.post("/runs", scenario="classroom")), "40s")
        branch = lecturer.branch(deleted)
        assert room.synod.runs.stored(branch).parent == deleted
        lecturer.client.delete(f"{API}/runs/{deleted}")
        sandbox = played(ada, ada.sandbox(), "2s")
        ada.post("/class/progress", lesson="a-vote", step=2)
        log = lecturer.get(f"/runs/{branch}/exports/entries.jsonl").text
        found = {"ada": ada.token, "lecturer": lecturer.token, "code": room.code, "shown": room.run}
    runs = {"private": private, "talk": talk, "deleted": deleted, "branch": branch, "sandbox": sandbox}
    return SimpleNamespace(file=folder / "web.sqlite", log=log, **found, **runs)


@pytest.fixture
def new(tmp_path, request):
    on_postgres = getattr(request, "param", "") == "postgresql"
    changes = {"database_url": request.getfixturevalue("postgres_url")} if on_postgres else {}
    with Class(tmp_path, **changes) as room:
        yield room


def move(room, data):
    started = room.lecturer.client.post(f"{API}/openings/database", data=data)
    assert started.status_code == 202, started.text
    path = f"/openings/{started.json['opening']}"
    eventually(lambda: room.lecturer.get(path).json["state"] != "running", "the import ends")
    return room.lecturer.get(path).json


def edited(old, folder, statements):
    with closing(sqlite3.connect(shutil.copy(old.file, folder / "edited.sqlite"))) as database, database:
        database.executescript(statements)
    return (folder / "edited.sqlite").read_bytes()


def rows(database, table, skipped_run=""):
    columns = [column for column in table.c if column.name not in RESTATED.get(table.name, ())]
    with database.reading() as connection:
        return {
            row for row in connection.execute(select(*columns)) if skipped_run not in row or not skipped_run
        }


def test_every_table_is_copied_or_left_behind_on_purpose():
    groups = transfer.RUN_TABLES, transfer.RESULT_TABLES, transfer.CLASS_TABLES, transfer.LEFT_BEHIND
    names = ["run", "classroom", *(table.name for group in groups for table in group)]
    assert sorted(names) == sorted(Base.metadata.tables)


@pytest.mark.slow
@pytest.mark.parametrize(
    "new", ["sqlite", pytest.param("postgresql", marks=pytest.mark.postgres)], indirect=True
)
def test_runs_and_class_arrive_whole(old, new):
    result = move(new, gzip.compress(old.file.read_bytes()))
    assert (result["state"], result["opened"], result["students"], result["left_out"]) == ("done", 5, 1, {})

    source = Database(f"sqlite:///{old.file}")
    for table in set(Base.metadata.sorted_tables) - set(transfer.LEFT_BEHIND):
        assert rows(source, table, old.deleted) <= rows(new.synod.runs.database, table), table.name
    source.dispose()
    assert new.lecturer.get(f"/runs/{old.branch}/exports/entries.jsonl").text == old.log
    assert new.lecturer.get(f"/runs/{old.deleted}").status_code == 404

    ada = new.with_token(old.ada)
    assert (new.code, ada.sandbox()) == (old.code, old.sandbox)
    assert [ada.get(f"/runs/{run}").status_code for run in (old.shown, old.private, old.talk)] == [
        200,
        403,
        403,
    ]
    played(ada, old.sandbox, "4s")
    assert error(new.with_token(old.lecturer).get("/runs")) == (401, "token-unknown")


@pytest.mark.slow
def test_repeated_import_adds_only_a_run_that_differs(old, new):
    first = move(new, old.file.read_bytes())
    new.lecturer.client.put(f"{API}/runs/{old.shown}/name", json={"name": "Renamed"})
    new.withdraw(old.shown)
    (added,) = set(move(new, old.file.read_bytes())["reports"]) - set(first["reports"])
    assert [new.lecturer.get(f"/runs/{run}").json["name"] for run in (old.shown, added)] == ["Renamed", ""]
    assert [new.with_token(old.ada).get(f"/runs/{run}").status_code for run in (old.shown, added)] == [
        403,
        403,
    ]
    assert len(new.lecturer.get("/class/students").json["students"]) == 1


@pytest.mark.slow
def test_class_does_not_replace_one_with_students(old, new):
    bob = new.join("Bob")
    assert list(move(new, old.file.read_bytes())["left_out"]) == ["class"]
    assert [bob.get(f"/runs/{run}").status_code for run in (new.run, old.shown, old.sandbox)] == [
        200,
        403,
        403,
    ]
    new.synod.classroom.renew()
    assert move(new, old.file.read_bytes())["left_out"] == {}
    assert new.with_token(old.ada).sandbox() == old.sandbox
    assert [student.name for student in new.synod.classroom.store.students(1)] == ["Bob"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("statement", "lost"),
    [
        ("UPDATE run SET scenario_text = '{}' WHERE run = 'private'", "private"),
        ("UPDATE run SET origin = '[' WHERE run = 'private'", "private"),
        ("UPDATE run SET parent = run WHERE run = 'private'", "private"),
        ("UPDATE command SET command = '' WHERE run = 'private'", "private"),
        ("UPDATE talk SET data = '{}' WHERE run = 'talk'", "talk"),
        ("DELETE FROM talk_image", "talk"),
        ("DELETE FROM chunk WHERE run = 'deleted' AND first_seq = 0", "branch"),
        ("UPDATE chunk SET data = x'0102' WHERE run = 'deleted'", "branch"),
    ],
)
def test_damaged_run_is_left_out_and_named(old, new, tmp_path, statement, lost):
    for name in ("private", "talk", "deleted"):
        statement = statement.replace(f"'{name}'", f"'{getattr(old, name)}'")
    result = move(new, edited(old, tmp_path, statement))
    assert (result["opened"], list(result["left_out"])) == (4, [getattr(old, lost)])
    assert {run.run for run in new.synod.runs.archive.runs()} == {new.run, *result["reports"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    "statements",
    [
        "UPDATE classroom SET join_code = '{code}'",
        "UPDATE student SET student = '{bob}'; UPDATE lesson_progress SET student = '{bob}'",
    ],
    ids=["its join code", "the ID of an earlier student"],
)
def test_file_cannot_add_to_a_class_that_has_students(old, new, tmp_path, statements):
    bob, code, store = new.join("Bob").token.split(".")[1], new.code, new.synod.classroom.store
    if "{bob}" in statements:
        new.synod.classroom.renew()
    result = move(new, edited(old, tmp_path, statements.format(code=code, bob=bob)))
    assert (list(result["left_out"]), len(store.students(1)), store.progress(1)) == (["class"], 1, [])


@pytest.mark.slow
def test_class_without_students_keeps_its_join_link_and_shown_runs(old, new, tmp_path):
    assert (
        move(new, edited(old, tmp_path, "DELETE FROM student; DELETE FROM lesson_progress"))["students"] == 0
    )
    assert (new.code, new.join().get(f"/runs/{old.shown}").status_code) == (old.code, 200)


@pytest.mark.slow
def test_database_is_rejected_if_the_server_would_trim_runs(old, new, tmp_path):
    fitting = new.synod.settings.retain_bytes - 1
    data = edited(old, tmp_path, f"UPDATE run SET bytes = (run = '{old.private}') * {fitting}")
    played(new.lecturer, new.run, "2s")
    new.synod.runs.flush_run(new.run)
    response = new.lecturer.client.post(f"{API}/openings/database", data=data)
    assert "SYNOD_RETAIN_BYTES=" in response.json["error"]["sentence"]
