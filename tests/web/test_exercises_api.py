"""The server checks attempts at exercises, and counts only a student's own work."""

from __future__ import annotations

from uuid import uuid4

import pytest

from tests.patience import eventually
from tests.support.class_members import Class

pytestmark = pytest.mark.slow
LESSON = "a-vote"


@pytest.fixture(scope="module")
def room(tmp_path_factory):
    with Class(tmp_path_factory.mktemp("class")) as started:
        yield started


def opened(member):
    """Return the lesson, and the step of its exercise."""
    eventually(lambda: member.post(f"/lessons/{LESSON}/open").json["state"] == "done", "the lesson is open")
    lesson = member.get(f"/lessons/{LESSON}").json
    return lesson, next(step for step in lesson["steps"] if step["check"])


def begin(member):
    lesson, step = opened(member)
    return member.paused(member.post(f"/runs/{lesson['run']}/branch", at_seq=step["seq"]))


def state(member, run):
    return member.get(f"/runs/{run}/exercise").json["state"]


def solve(member, run):
    for goal in opened(member)[1]["check"]["goals"]:
        for move in goal["solution"]:
            assert (
                member.post(f"/runs/{run}/commands", id=uuid4().hex, command=move["command"]).status_code
                < 300
            )
    member.post(f"/runs/{run}/pace", playing=True, speed=20)
    eventually(lambda: state(member, run) == "solved", "the exercise is solved")


def finished(member):
    return member.get("/class").json["finished_lessons"]


def test_lesson_is_finished_by_its_exercise_not_by_its_last_step(room):
    student = room.join()
    run = begin(student)
    student.post("/class/progress", lesson=LESSON, step=opened(student)[0]["length"])
    assert (state(student, run), finished(student)) == ("open", [])
    solve(student, student.branch(run))
    assert finished(student) == [LESSON]


def test_attempt_is_named_after_its_lesson(room):
    student = room.join()
    run = student.branch(begin(student))
    names = {one["run"]: one["default_name"] for one in student.get("/runs").json["runs"]}
    assert names[run] == f"{opened(student)[0]['title']['en']} (attempt)"


def test_recorded_solution_and_other_runs_do_not_count(room):
    student = room.join()
    recording = opened(student)[0]["run"]
    runs = [recording, student.branch(recording), student.sandbox()]
    assert [state(student, run) for run in runs] == ["none"] * 3
    assert finished(student) == []


def test_copy_of_a_solved_attempt_does_not_count(room):
    student, run = room.join(), begin(room.lecturer)
    solve(room.lecturer, run)
    room.show(run)
    assert (state(student, run), state(student, student.branch(run))) == ("solved", "none")
    assert finished(student) == []


def test_merged_lesson_leads_to_its_successor_but_takes_no_answers(room):
    student = room.join()
    eventually(lambda: student.get("/lessons/two-proposers").json["state"] == "done", "the lesson is open")
    assert student.get("/lessons/two-proposers").json["id"] == "late-accepts"
    assert student.post("/class/answers", lesson="two-proposers", step=4, answer=0).status_code == 422
    assert student.post("/class/progress", lesson="two-proposers", step=10).status_code == 200
    results = room.lecturer.get("/class/results.csv").text
    assert ("lesson:two-proposers" in results, "step 9" in results) == (True, True)


def test_attempt_continues_after_a_restart(tmp_path):
    with Class(tmp_path) as room:
        student = room.join()
        run = begin(student)
    with Class(tmp_path) as room:
        student = room.with_token(student.token)
        eventually(lambda: state(student, run) == "open", "the attempt is recognised")
        solve(student, student.paused(student.post(f"/runs/{run}/open")))
        assert finished(student) == [LESSON]
