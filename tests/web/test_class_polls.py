"""Students in the class's audience session: polls, following, recorded answers, and the end of their access."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from app.history.audiences import Audiences
from app.history.classes import Classes, StoredQuestion
from app.history.database import DatabaseUnavailableError
from app.server.classes import polls
from app.server.classes.classroom import exercise_steps
from app.server.common.errors import RefusedError
from tests.patience import eventually
from tests.support.class_members import Class, error
from tests.support.class_polls import LESSON, attend, call, console, host, questions, rows
from tests.web.conftest import browser

GUEST_KEY = "k" * 16


@pytest.fixture
def room(tmp_path: Path) -> Iterator[Class]:
    with Class(tmp_path, scenario="intro") as started:
        yield started


def test_students_and_guests_share_a_poll_but_only_students_have_results(room: Class) -> None:
    ana, lecturer, guest = (
        attend(room, room.join("Ana")),
        host(room),
        room.socket(room.with_token("x"), "/room"),
    )
    assert room.row("Ana")["online"]
    code, key = console(lecturer)["code"], f"student:{room.row('Ana')['student']}"
    assert guest.emit("attend") == "class-link"
    assert guest.emit("enter", code=code, name="Guest", key=key) == "room-closed-to-you"
    call(guest, "enter", code=code, name="Guest", key=GUEST_KEY)
    call(lecturer, "ask", question="decided")
    for socket, option in ((ana, "yes"), (ana, "no"), (guest, "yes")):
        call(socket, "vote", option=option)
    assert len(console(lecturer)["asked"]["votes"]) == 2
    assert lecturer.emit("kick", person=1) == "student-not-removable"
    room.lecturer.post(f"/runs/{room.run}/pace", playing=True, speed=100)
    eventually(lambda: rows(room, "questions")[0]["wrong"], "the run answers the poll")
    (question,) = rows(room, "questions")
    assert (question["answered"], question["wrong"]) == ("1", "1")
    assert rows(room)[0]["poll:1"] == f"wrong: {question['most_common_wrong_answer']}"


@pytest.mark.slow
@pytest.mark.parametrize("read", ["questions", "answers"])
@pytest.mark.parametrize("path", ["questions.csv", "results.csv", "students"])
def test_results_have_all_or_none_of_a_poll_that_is_recorded_meanwhile(room, monkeypatch, read, path):
    room.join("Ana")
    student, original = room.row("Ana")["student"], getattr(Classes, read)
    question = StoredQuestion("poll", {"en": "Which?"}, [{"en": "This"}, {"en": "That"}], 0)

    def read_then_record(store, classroom):
        found = original(store, classroom)
        store.save_answers(classroom, question, {student: 1}, "now")
        return found

    before = room.lecturer.get(f"/class/{path}").data
    monkeypatch.setattr(Classes, read, read_then_record)
    during = room.lecturer.get(f"/class/{path}").data
    assert during in (before, room.lecturer.get(f"/class/{path}").data)


def test_first_practice_answers_reach_the_results_up_to_a_limit(room: Class, monkeypatch) -> None:
    monkeypatch.setattr("app.history.classes.PRACTICE_ANSWERS_MAX", 2)
    ana, kind = room.join("Ana"), "proposed-value"
    for seed, is_correct in ((1, False), (1, True), (2, True), (3, True)):
        marks = [choice["correct"] for choice in ana.get(f"/practice/{kind}/{seed}").json["choices"]]
        chosen = [marks.index(is_correct)]
        assert ana.post("/class/practice", kind=kind, seed=seed, chosen=chosen).status_code == 200
    assert error(ana.post("/class/practice", kind=kind, seed=4, chosen=[99])) == (422, "vote-unknown")
    assert room.row("Ana")["practice"] == {kind: {"answered": 2, "correct": 1}}
    (row,) = rows(room, "results")
    columns = (f"practice:{kind}:answered", f"practice:{kind}:correct", "questions_answered")
    assert [row[column] for column in columns] == ["2", "1", "0"]


@pytest.mark.slow
def test_first_answer_counts_and_the_most_missed_question_comes_first(room: Class) -> None:
    ana, (easy, hard, *_) = room.join("Ana"), questions(room)
    for (step, question), correct in ((easy, True), (hard, False), (hard, True), (easy, False)):
        answer = question["right"] if correct else int(not question["right"])
        assert ana.post("/class/answers", lesson=LESSON, step=step, answer=answer).status_code == 200
    assert [(row["column"], row["wrong"]) for row in rows(room, "questions")] == [
        (f"answer:{LESSON}:{hard[0]}", "1"),
        (f"answer:{LESSON}:{easy[0]}", "0"),
    ]
    assert error(ana.post("/class/answers", lesson=LESSON, step=999, answer=0)) == (422, "lesson-no-question")
    assert error(ana.post("/class/answers", lesson=LESSON, step=easy[0], answer=9)) == (422, "vote-unknown")
    assert error(ana.post("/class/answers", lesson="missing", step=1, answer=0)) == (404, "lesson-unknown")
    assert error(ana.get("/class/questions.csv")) == (403, "lecturer-only")


@pytest.mark.slow
def test_votes_survive_a_restart_and_are_judged_by_the_recording(tmp_path: Path) -> None:
    with Class(tmp_path) as room:
        ana, ben, (step, question) = room.join("Ana"), room.join("Ben"), questions(room)[0]
        right, wrong = question["right"], int(not question["right"])
        poll = {**question, "key": f"{LESSON}/{step}", "right": wrong}
        call(host(room), "moment", lesson={**poll, "state": "open"})
        call(attend(room, ana), "vote", option=str(right))
        call(attend(room, ben), "vote", option=str(wrong))
        ben.post("/class/answers", lesson=LESSON, step=step, answer=right)
    with Class(tmp_path) as room:
        questions(room)
        call(host(room), "moment", lesson={**poll, "state": "told"})
        eventually(lambda: room.row("Ana")["answers"], "the poll is recorded")
        assert [(row["questions_answered"], row["answers_correct"]) for row in rows(room)] == [
            ("1", "1"),
            ("1", "0"),
        ]


def open_lesson_poll(room: Class) -> tuple[int, int]:
    """Ask the lesson's first question, and return its step and right answer."""
    step, question = questions(room)[0]
    call(host(room), "moment", lesson={**question, "key": f"{LESSON}/{step}", "state": "open"})
    return step, question["right"]


def scores(room: Class) -> list[tuple[str, str]]:
    return [(row["questions_answered"], row["answers_correct"]) for row in rows(room)]


@pytest.mark.slow
def test_vote_is_in_the_results_when_it_is_acknowledged(room: Class) -> None:
    ana, (_, right) = attend(room, room.join("Ana")), open_lesson_poll(room)
    for option, correct in ((int(not right), "0"), (right, "1")):
        call(ana, "vote", option=str(option))
        assert scores(room) == [("1", correct)]
    call(host(room), "moment")
    open_lesson_poll(room)
    assert ana.emit("vote", option=str(int(not right))) == "vote-final"
    assert scores(room) == [("1", "1")], "only the first poll counts"


@pytest.mark.slow
@pytest.mark.parametrize("poll", ["lesson", "run"])
def test_vote_that_cannot_be_stored_is_refused(room: Class, poll: str, monkeypatch) -> None:
    def fail(*arguments: Any) -> None:
        raise DatabaseUnavailableError("database or disk is full")

    ana, lecturer = attend(room, room.join("Ana")), host(room)
    open_lesson_poll(room) if poll == "lesson" else call(lecturer, "ask", question="decided")
    first, second, *_ = console(lecturer)["asked"]["options"]
    call(ana, "vote", option=first)
    monkeypatch.setattr(Classes, "save_answers", fail)
    monkeypatch.setattr(Audiences, "put", fail)
    assert ana.emit("vote", option=second) == "database-silent"
    assert [vote for _, vote in console(lecturer)["asked"]["votes"]] == [first]


@pytest.mark.slow
def test_vote_is_never_shown_while_its_lesson_is_being_recorded(tmp_path: Path, monkeypatch) -> None:
    def recording(*arguments: Any) -> None:
        raise RefusedError("server-busy", 503)

    with Class(tmp_path) as room:
        token = room.join("Ana").token
        open_lesson_poll(room)
    monkeypatch.setattr(polls, "lesson_question", recording)
    with Class(tmp_path) as room:
        assert attend(room, room.with_token(token)).emit("vote", option="0") == "server-busy"
        assert call(host(room), "host", run=room.run)["desk"]["asked"]["votes"] == []


@pytest.mark.slow
def test_votes_that_an_earlier_release_left_in_an_expired_session_survive_an_interrupted_start(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def expired_sessions() -> int:
        with closing(sqlite3.connect(next(tmp_path.glob("*.sqlite")))) as database:
            return len(
                database.execute("SELECT 1 FROM audience_session WHERE updated_at < '2021'").fetchall()
            )

    with Class(tmp_path) as room:
        ana = attend(room, room.join("Ana"))
        call(ana, "vote", option=str(open_lesson_poll(room)[1]))
        host(room)  # This saves the session with the vote.
    with closing(sqlite3.connect(next(tmp_path.glob("*.sqlite")))) as database, database:
        database.execute("DELETE FROM student_answer")
        database.execute(
            "UPDATE audience_session SET updated_at = '2020-01-01T00:00:00Z',"
            " state = json_remove(state, '$.prediction.opened_at')"
        )
    with monkeypatch.context() as interrupted:
        interrupted.setattr(polls, "lesson_question", Mock(side_effect=RefusedError("server-busy", 503)))
        with Class(tmp_path) as room:
            host(room)  # The server stops while it still records the poll's lesson.
    assert expired_sessions() == 1
    for _ in range(2):
        with Class(tmp_path) as room:
            assert console(host(room))["asked"] is None
            eventually(lambda: expired_sessions() == 0, "the session is deleted")
            assert scores(room) == [("1", "1")]


@pytest.mark.slow
def test_solved_exercise_finishes_the_lesson_and_stays_solved(tmp_path: Path) -> None:
    with Class(tmp_path) as room:
        ana, lesson = room.join("Ana"), room.synod.lessons.get(LESSON).file.lesson
        run, (step,) = room.synod.runs.stored(ana.sandbox()), exercise_steps(lesson)
        room.synod.classroom.record_exercise(run, LESSON, step, False)
        questions(room)
        assert (
            ana.post("/class/progress", lesson=LESSON, step=len(lesson.steps)).json["finished_lessons"] == []
        )
        assert rows(room)[0][f"exercise:{LESSON}:{step}"] == "attempted"
        room.synod.classroom.record_exercise(run, LESSON, step, True)
    with Class(tmp_path) as room:
        room.synod.classroom.record_exercise(run, LESSON, step, False)
        (row,) = rows(room)
        assert (row[f"exercise:{LESSON}:{step}"], row[f"lesson:{LESSON}"]) == ("solved", "finished")


@pytest.mark.slow
def test_lesson_without_an_exercise_is_finished_at_its_last_step(tmp_path: Path) -> None:
    lesson = "{format: 1, id: short, title: T, about: A, scenario: intro, steps: [{say: One}, {say: Two}]}"
    (tmp_path / "short.yaml").write_text(lesson)
    with Class(tmp_path, lessons=str(tmp_path)) as room:
        ana = room.join("Ana")
        for step, finished in ((1, []), (2, ["short"]), (1, ["short"])):
            status = ana.post("/class/progress", lesson="short", step=step).json
            assert status["finished_lessons"] == room.row("Ana")["finished_lessons"] == finished


@pytest.mark.slow
def test_session_shows_a_sandbox_only_while_it_is_projected(room: Class) -> None:
    sandbox, lecturer = room.join().sandbox(), host(room)
    assert call(lecturer, "host", run=sandbox)["desk"]["run"] == room.run
    for projected, shown in ((sandbox, sandbox), ("", room.run)):
        room.lecturer.post("/class/projector", run=projected)
        assert console(lecturer)["run"] == shown


@pytest.mark.slow
def test_second_dashboard_does_not_move_the_class_or_cancel_its_poll(room: Class) -> None:
    call(host(room), "ask", question="decided")
    second, other = room.socket(room.lecturer, "/room"), room.lecturer.branch(room.run)
    desk = call(second, "host", run=other, move=False)["desk"]
    assert (desk["run"], desk["asked"]["state"]) == (room.run, "open")


@pytest.mark.slow
def test_new_class_disconnects_students_and_revokes_the_guests_code(room: Class) -> None:
    student, code = attend(room, room.join()), console(host(room))["code"]
    room.lecturer.post("/class/renew")
    assert student.emit("attend") == "not-connected"
    guest = room.socket(room.with_token("x"), "/room")
    assert guest.emit("enter", code=code, name="Guest", key=GUEST_KEY) == "room-unknown"
    assert console(host(room))["people"] == []


@pytest.mark.slow
@pytest.mark.parametrize("how", ["new class", "stop projecting", "delete"])
@pytest.mark.parametrize("stream", ["watch", "log"])
def test_revoking_access_ends_an_open_stream(room: Class, how: str, stream: str) -> None:
    owner, kubectl = room.join(), browser(room.app)
    sandbox = owner.sandbox()
    room.lecturer.post("/class/projector", run=sandbox)
    pods = room.join().kubernetes_url(sandbox) + "/api/v1/namespaces/default/pods"
    owner.post(f"/runs/{sandbox}/pace", playing=True, speed=20)
    pod, *_ = eventually(
        lambda: kubectl.get(f"{pods}?fieldSelector=status.phase=Running").json["items"], "a pod runs"
    )
    owner.post(f"/runs/{sandbox}/pace", playing=False)
    path = "?watch=true" if stream == "watch" else f"/{pod['metadata']['name']}/log?follow=true"
    with room.app.test_request_context(pods + path):
        response = room.app.full_dispatch_request()
    assert response.status_code == 200
    chunks = response.iter_encoded()
    assert next(chunks)
    if how == "new class":
        room.lecturer.post("/class/renew")
    elif how == "stop projecting":
        room.lecturer.post("/class/projector", run="")
    else:
        owner.client.delete(f"/api/v1/runs/{sandbox}")
    assert next(chunks, None) is None
