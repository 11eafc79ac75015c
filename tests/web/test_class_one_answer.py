"""A student has one answer to a question, and nobody in the class sees its solution while its poll is open."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import msgspec
import pytest

from app.web.route_access import Grant
from tests.patience import eventually
from tests.streaming.line import RecordingTransport
from tests.support.class_members import Class, Member, error
from tests.support.class_polls import LESSON, attend, call, console, host, questions, rows
from tests.support.permissions import API, Socket, declared_access
from tests.support.seeds import wide

pytestmark = pytest.mark.slow
ACTIONS = 120
WEIGHTS = {"join": 4, "vote": 8, "answer": 4, "read_on": 1, "reload": 2, "ask": 4}
WEIGHTS |= dict.fromkeys(("close", "reveal", "leave", "discard"), 1)
WATCH_TOKEN = "w" * 32


@dataclass
class Student:
    """A student and what the rules say about them. voted: their answer is a vote in the current poll."""

    name: str
    browser: Member
    phone: Socket
    answer: int | None = None
    voted: bool = False
    informed: bool = False


class Lecture:
    """Applies actions to a class and to a model of one question. state: that of its poll, or ""."""

    def __init__(self, room: Class, rng: random.Random) -> None:
        self.room, self.rng, self.lecturer = room, rng, host(room)
        self.step, self.question = questions(room)[0]
        self.students: list[Student] = []
        self.state = ""

    def join(self) -> None:
        name = f"Student {len(self.students)}"
        browser = self.room.join(name)
        self.students.append(Student(name, browser, attend(self.room, browser)))
        self.students[-1].informed = self.state == "told"

    def _pick(self) -> tuple[Student, int]:
        return self.rng.choice(self.students[-3:]), self.rng.randrange(len(self.question["answers"]))

    def vote(self) -> None:
        student, option = self._pick()
        counts = self.state == "open" and not student.informed and (student.voted or student.answer is None)
        assert (student.phone.emit("vote", option=str(option)) == "") == counts
        if counts:
            student.answer, student.voted = option, True

    def answer(self) -> None:
        student, option = self._pick()
        status = student.browser.post("/class/answers", lesson=LESSON, step=self.step, answer=option)
        assert status.status_code == 200
        student.informed |= self.state in ("going", "told")
        if student.answer is None and not student.informed:
            student.answer, student.voted = option, self.state == "open"

    def read_on(self) -> None:
        student, _ = self._pick()
        place = self.rng.choice([{"step": self.step + 1}, {"step": self.step, "played_on": True}])
        assert student.browser.post("/class/progress", lesson=LESSON, **place).status_code == 200
        student.informed = True

    def reload(self) -> None:
        student, _ = self._pick()
        student.phone = attend(self.room, student.browser)
        status = student.browser.post("/class/progress", lesson=LESSON, step=self.step).json
        assert status["answers"].get(str(self.step)) == student.answer

    def _show(self, state: str) -> None:
        lesson = {"key": f"{LESSON}/{self.step}", "state": state} if state else None
        call(self.lecturer, "moment", lesson=lesson)
        self.state = state

    def ask(self) -> None:
        if self.state in ("", "told"):
            self.leave()
            self._show("open")

    def close(self) -> None:
        if self.state == "open":
            call(self.lecturer, "close", poll=console(self.lecturer)["asked"]["id"])
            self.state = "going"

    def reveal(self) -> None:
        if self.state:
            self._show("told")
            for student in self.students:
                student.informed = True

    def leave(self) -> None:
        self._show("")
        for student in self.students:
            student.voted = False

    def discard(self) -> None:
        if self.state:
            call(self.lecturer, "discard", poll=console(self.lecturer)["asked"]["id"])
            for student in self.students:
                student.answer = None if student.voted else student.answer
            self.leave()

    def check(self) -> None:
        expected = {student.name: student.answer for student in self.students if student.answer is not None}
        roster = self.room.lecturer.get("/class/students").json
        stored = {row["name"]: choice for row in roster["students"] for choice in row["answers"].values()}
        assert stored == expected
        counts = [Counter(expected.values())[option] for option in range(len(self.question["answers"]))]
        assert [question["counts"] for question in roster["questions"]] == ([counts] if expected else [])
        assert [row["answers_correct"] for row in rows(self.room)] == [
            str(int(student.answer == self.question["right"])) for student in self.students
        ]
        totals = [(int(row["answered"]), int(row["wrong"])) for row in rows(self.room, "questions")]
        assert totals == (
            [(len(expected), len(expected) - counts[self.question["right"]])] if expected else []
        )
        desk = console(self.lecturer)
        assert (desk["asked"] or {"state": ""})["state"] == self.state
        if self.state:
            names = {person["id"]: person["name"] for person in desk["people"]}
            assert {names[person]: int(vote) for person, vote in desk["asked"]["votes"]} == expected
            assert desk["asked"]["counts"] == (None if self.state == "open" else counts)
        steps = self.students[0].browser.get(f"/lessons/{LESSON}").json["steps"]
        assert (len(steps) == self.step) == (self.state == "open")


@pytest.fixture
def room(tmp_path: Path) -> Iterator[Class]:
    with Class(tmp_path, scenario="intro", token_watch=WATCH_TOKEN, events_per_second=10_000) as started:
        yield started


@pytest.mark.parametrize("seed", wide(range(20), in_ci=1))
def test_tally_results_and_csv_hold_each_students_one_answer(room: Class, seed: int) -> None:
    rng = random.Random(seed)
    lecture = Lecture(room, rng)
    for action in ["join", *rng.choices(list(WEIGHTS), list(WEIGHTS.values()), k=ACTIONS)]:
        print(action)
        getattr(lecture, action)()
        lecture.check()


DURING_LESSON_POLL = {"", "entries", "keyframe", "landmarks", "verdicts", "challenge", "exercise", "talk"}
DURING_LIVE_POLL = DURING_LESSON_POLL | {
    "balance", "commands/<seq>", "documents", "kubeconfig", "leaders", "manifests/<seq>", "messages/<message>",
    "operations", "private", "senders", "series", "series.csv", "slide-chart", "summary",
}  # fmt: skip


def assert_only_allowed(room: Class, student: Member, run: str, allowed: set[str]) -> None:
    """Check which of the routes that read or copy a run are refused."""
    for (method, rule), access in declared_access(room.app).items():
        if "<run>" in rule and access.grant in (Grant.READ, Grant.COPY):
            parts = [run if part in ("<run>", "<other>") else part for part in rule.split("/")]
            path = "/".join("1" if part.startswith("<") else part for part in parts)
            response = student.client.open(path, method=method, json={})
            if not rule.startswith(API):
                assert response.status_code == 403, rule
            elif rule.partition("<run>")[2].removeprefix("/") in allowed:
                assert response.status_code != 403, rule
            else:
                assert error(response) == (403, "poll-open"), rule


@pytest.mark.parametrize("reader", ["student", "watcher"])
def test_lesson_ends_at_its_question_while_the_poll_is_open(room: Class, reader: str) -> None:
    lecture = Lecture(room, random.Random(0))
    member = room.join() if reader == "student" else room.with_token(WATCH_TOKEN)
    whole = member.get(f"/lessons/{LESSON}").json
    run, seq = whole["run"], whole["steps"][lecture.step - 1]["seq"]

    def last_seqs() -> list[int]:
        entries: list[Any] = member.get(f"/runs/{run}/entries?from_seq={seq}").json["entries"]
        landmarks = member.get(f"/runs/{run}/landmarks").json["landmarks"]
        return [entries[-1]["seq"], landmarks[-1][0]]

    assert min(last_seqs()) > seq
    lecture.ask()
    *_, asked = member.get(f"/lessons/{LESSON}").json["steps"]
    assert asked["question"] == {**lecture.question, "right": -1, "feedback": []}
    assert max(last_seqs()) == seq
    for moment in ("seq", "at_us"):
        keyframe = member.get(f"/runs/{run}/keyframe?{moment}={whole['steps'][-1][moment]}")
        assert msgspec.msgpack.decode(keyframe.data)["seq"] <= seq
    assert member.client.get(f"/k8s/{run}/api/v1/nodes").status_code == 403
    assert error(member.get(f"/runs/{run}/file")) == (403, "poll-open")
    assert room.lecturer.get(f"/lessons/{LESSON}").json == whole
    if reader == "student":
        assert_only_allowed(room, member, run, DURING_LESSON_POLL)
    lecture.close()
    assert member.get(f"/lessons/{LESSON}").json == whole
    assert min(last_seqs()) > seq


def test_stream_of_a_lesson_ends_at_its_question_while_the_poll_is_open(room: Class, monkeypatch) -> None:
    lecture, transport = Lecture(room, random.Random(0)), RecordingTransport()
    monkeypatch.setattr(room.synod.runs.hub, "transport", transport)
    lesson = room.lecturer.get(f"/lessons/{LESSON}").json
    run, seq = lesson["run"], lesson["steps"][lecture.step - 1]["seq"]
    ana, lecturer = room.socket(room.join()), room.socket(room.lecturer)
    lecture.ask()
    assert call(ana, "join", run=run)["run"]["head_seq"] == seq
    received = list(transport.sent[ana.sid])
    assert received[0][1]["seq"] <= seq
    call(lecturer, "join", run=run)
    eventually(lambda: room.lecturer.get(f"/runs/{run}").json["rebuilding"] is None, "the run is live")
    call(lecturer, "join", run=run)
    assert transport.sent[ana.sid] == received
    assert room.synod.runs.hub.viewers[ana.sid].run == "", "later frames do not reach her"


def test_run_cannot_be_copied_while_a_poll_about_it_is_open(room: Class) -> None:
    ana, lecturer = room.join(), host(room)
    poll = call(lecturer, "ask", question="decided")["desk"]["asked"]["id"]
    assert_only_allowed(room, ana, room.run, DURING_LIVE_POLL)
    assert error(ana.post(f"/runs/{room.run}/pace", playing=True)) == (403, "poll-open")
    assert ana.branch(ana.sandbox())
    call(lecturer, "close", poll=poll)
    assert error(ana.post(f"/runs/{room.run}/pace", playing=True)) == (403, "not-your-run")
    assert ana.branch(room.run)


def test_closing_keeps_the_votes_and_discarding_deletes_them(room: Class) -> None:
    ana, lecturer = attend(room, room.join()), host(room)
    first = call(lecturer, "ask", question="decided")["desk"]["asked"]["id"]
    call(ana, "vote", option="yes")
    assert call(lecturer, "close", poll=first)["desk"]["asked"]["counts"] == [1, 0]
    call(lecturer, "ask", question="")
    (kept,) = rows(room)
    assert (kept["poll:1"].split(":")[0], kept["questions_answered"]) == ("ungraded", "0")

    second = call(lecturer, "ask", question="decided")["desk"]["asked"]["id"]
    call(ana, "vote", option="yes")
    assert call(lecturer, "discard", poll=first)["desk"]["asked"]["id"] == second
    room.lecturer.post(f"/runs/{room.run}/pace", playing=True, speed=100)
    eventually(lambda: rows(room)[0]["answers_correct"] == "1", "the run answers the poll")
    desk = call(lecturer, "discard", poll=second)["desk"]
    assert (desk["asked"], desk["people"][0]["asked"], rows(room)) == (None, 0, [kept])
