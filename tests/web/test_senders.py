"""Each command has its time of day and its sender. Only the lecturer learns the names of students."""

import sqlite3
from contextlib import closing
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import update

from app.history.models import Run
from tests.support.class_members import Class
from tests.support.permissions import WATCH
from tests.support.summaries import sql

NAME = "Student Seven"


@pytest.fixture(scope="module")
def room(tmp_path_factory):
    with Class(tmp_path_factory.mktemp("senders"), token_watch=WATCH) as started:
        yield started


@pytest.fixture(scope="module")
def student(room):
    return room.join(NAME)


@pytest.fixture(scope="module")
def run(room, student):
    """A sandbox to which its student sent two commands, over HTTP and a socket, and then the lecturer one."""
    run = student.sandbox()
    kills = [{"id": node, "command": {"type": "kill-node", "node": node}} for node in ("c1", "c2", "c3")]
    assert student.post(f"/runs/{run}/commands", **kills[0]).status_code == 201
    socket = room.socket(student)
    assert (socket.emit("join", run=run), socket.emit("command", run=run, **kills[1])) == ("", "")
    socket.handlers["disconnect"](socket.sid)
    assert room.lecturer.post(f"/runs/{run}/commands", **kills[2]).status_code == 201
    return run


def senders(member, run):
    return [
        (one["sender"], one["student_name"]) for one in member.get(f"/runs/{run}/senders").json["commands"]
    ]


def test_only_the_lecturer_gets_names(room, student, run):
    assert senders(room.lecturer, run) == [("student", NAME), ("student", NAME), ("operator", None)]
    assert senders(student, run) == [("student", None), ("student", None), ("operator", None)]
    query = f"SELECT sender, student_name FROM synod_actions WHERE run = '{run}' ORDER BY seq"
    assert sql(room.synod.runs.archive, query) == senders(room.lecturer, run)


def test_exports_name_nobody(room, run, tmp_path):
    path = tmp_path / "run.sqlite"
    path.write_bytes(room.lecturer.get(f"/runs/{run}/exports/run.sqlite").data)
    with closing(sqlite3.connect(path)) as export:
        rows = export.execute(
            "SELECT fields ->> 'sender', fields ->> 'sent_at' FROM log WHERE type = 'command-taken'"
        )
        sent = room.lecturer.get(f"/runs/{run}/senders").json["commands"]
        assert list(rows) == [(one["sender"], one["sent_at"]) for one in sent]
    assert NAME.encode() not in path.read_bytes()


def test_branch_keeps_the_senders_of_its_past(room, run):
    branch = room.lecturer.branch(run)
    assert room.lecturer.get(f"/runs/{branch}/senders").json == room.lecturer.get(f"/runs/{run}/senders").json


def test_runs_are_filtered_by_when_they_were_used(room, student, run):
    def listed(start, days=1):
        period = (
            f"used_from={start:%Y-%m-%dT%H:%M}:00Z&used_until={start + timedelta(days):%Y-%m-%dT%H:%M}:00Z"
        )
        return run in [one["run"] for one in student.get(f"/runs?{period}").json["runs"]]

    now = datetime.now(UTC)
    assert [listed(now - timedelta(days=8), days) for days in (1, 9)] == [False, True]
    with room.synod.runs.database.writing() as connection:
        created_at = (now - timedelta(days=7.5)).isoformat()
        connection.execute(update(Run).where(Run.run == run).values(created_at=created_at))
    assert [listed(now - timedelta(days=days), 2) for days in (8, 4, 1)] == [True, False, True]
    assert student.get("/runs?used_from=2027-01-08").status_code == 422
