"""A lecturer and two students on `synod class`."""

from __future__ import annotations

import csv
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urljoin

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import box_of, resize
from tests.browser.conftest import PATIENT, NewPage, Shot
from tests.browser.header import go_to
from tests.browser.messages import pattern, text
from tests.support.accessibility import axe_violations
from tests.support.server import ROOT, ServerProcess

SYNOD = (sys.executable, "synod.py")
pytestmark = pytest.mark.console_errors(
    "status of (409|503)",
    "ERR_(CONNECTION|INTERNET_DISCONNECTED)",
    "WebSocket",
    # The server was stopped during a request.
    "ERR_(EMPTY_RESPONSE|CONTENT_LENGTH_MISMATCH|INCOMPLETE_CHUNKED_ENCODING|SOCKET_NOT_CONNECTED)",
)
FIRST_LESSON = "Nodes, messages and failures"
ANA = "Ana Maria de la Cruz"
"""Long enough to crowd the header."""
QUESTION_STEP = 6
"""The first lesson's first question, whose first option is wrong."""
Open = Callable[[str], Page]


@pytest.fixture
def open_page(new_page: NewPage) -> Open:
    """Return a function that opens a URL in a browser of its own."""

    def open_url(url: str) -> Page:
        page = new_page(reduced_motion="reduce")
        page.goto(url)
        return page

    return open_url


@pytest.fixture
def class_server(tmp_path: Path) -> Iterator[ServerProcess]:
    server = ServerProcess(tmp_path, PATIENT, (*SYNOD, "class"))
    server.start()
    yield server
    if server.process is not None:
        server.kill()


def links(server: ServerProcess) -> list[str]:
    """Return the lecturer's link and the join link, as the server printed them."""
    return re.findall(r"http://\S+", server.log.read_text("utf-8"))[:2]


def button(page: Page, message_id: str) -> Locator:
    return page.get_by_role("button", name=text(message_id))


def expect_owner(page: Page, label: str) -> None:
    expect(page.locator("[data-ownership]")).to_have_text(label)


def join(open_page: Open, link: str, name: str) -> Page:
    page = open_page(link)
    page.get_by_label(text("ui-class-name")).fill(name)
    button(page, "ui-class-join").click()
    return page


def view_only(label: str) -> str:
    return text("ui-owner-view-only", label=label)


def follow(student: Page) -> None:
    button(student, "audience-follow").click()
    expect(student.get_by_text(text("audience-following"))).to_be_visible()


def poll(student: Page) -> Locator:
    return student.get_by_role("region", name=text("audience-poll"))


def vote(student: Page, option: int) -> None:
    # The outcome of the previous poll may still be shown, with a button that hides it.
    choice = poll(student).locator("button[aria-pressed]").nth(option)
    choice.click()
    expect(choice).to_have_attribute("aria-pressed", "true")
    expect(choice).not_to_have_attribute("aria-busy", "true")


def expect_step(page: Page, step: int) -> None:
    expect(page.get_by_text(pattern("ui-lesson-step", step=step, steps=...))).to_be_visible()


def open_class(lecturer: Page, tab: str) -> None:
    lecturer.get_by_role("button", name=text("ui-class"), exact=True).click()
    lecturer.get_by_role("dialog").get_by_role("button", name=text(tab)).click()


@dataclass
class Lecture:
    """A lecturer, Ana on a laptop and Ben on a phone. The students start on the class's start page."""

    server: ServerProcess
    lecturer: Page
    ana: Page
    ben: Page
    shot: Shot

    def shots(self, name: str) -> None:
        for who in ("lecturer", "ana", "ben"):
            self.shot(getattr(self, who), f"class-{name}-{who}")

    def poll_about_the_cluster(self) -> None:
        button(self.ana, "ui-class-open-sandbox").click()
        expect_owner(self.ana, text("ui-owner-you"))
        # Pause, so that the page does not change while axe checks it.
        self.ana.get_by_role("button", name=text("ui-pause"), exact=True).click()
        open_class(self.lecturer, "audience-ask-class")
        expect(self.lecturer.get_by_role("dialog")).to_contain_text(text("audience-people", people=2))
        button(self.lecturer, "question-decided").click()
        vote(self.ana, 0)
        vote(self.ben, 1)
        self.shots("poll")
        assert axe_violations(self.ben) == axe_violations(self.ana) == []
        self.lecturer.get_by_role("button", name=text("audience-close-voting"), exact=True).click()
        expect(self.lecturer.get_by_role("dialog").locator("li em")).to_have_text(["1", "1"])
        button(self.lecturer, "audience-continue").click()
        expect(poll(self.ana)).to_contain_text(text("audience-right"))
        expect(poll(self.ben)).to_contain_text(pattern("audience-wrong", option=...))
        self.lecturer.keyboard.press("Escape")
        self.lecturer.get_by_role("button", name=text("ui-pause"), exact=True).click()

    def project_a_sandbox_while_a_follower_is_offline(self) -> None:
        follow(self.ben)
        expect_owner(self.ben, view_only(text("ui-owner-lecturer")))
        self.ben.context.set_offline(True)
        expect(self.ben.get_by_text(pattern("ui-connection-lost-frozen", at=...))).to_be_visible()
        open_class(self.lecturer, "ui-class-results")
        row = self.lecturer.get_by_role("row", name="Ana")
        row.get_by_role("button", name=text("ui-owner-action-project")).click()
        expect_owner(self.ana, text("ui-owner-you-projected"))
        self.ben.context.set_offline(False)
        expect_owner(self.ben, view_only(text("ui-owner-student", name=ANA)))
        button(self.lecturer, "ui-owner-action-unproject").click()
        expect_owner(self.ben, view_only(text("ui-owner-lecturer")))
        go_to(self.lecturer, "ui-nav-explore")

    def ask_a_lesson_question_across_a_restart(self) -> None:
        go_to(self.lecturer, "ui-nav-learn")
        self.lecturer.get_by_role("main").get_by_role("link", name=FIRST_LESSON).click()
        for step in range(1, QUESTION_STEP):
            expect_step(self.ben, step)
            button(self.lecturer, "ui-lesson-next").click()
        follow(self.ana)
        expect_step(self.ana, QUESTION_STEP)
        self.ana.keyboard.press("PageDown")
        button(self.lecturer, "audience-ask-class").click()
        vote(self.ana, 0)
        self.server.kill()
        self.server.start()
        self.ben.reload()
        vote(self.ben, 0)
        expect(self.lecturer.get_by_text(text("audience-votes", votes=2))).to_be_visible()
        expect_step(self.ana, QUESTION_STEP)
        self.shots("question")
        self.find_no_solution_away_from_the_lecturer()
        button(self.lecturer, "audience-reveal").click()
        for student in (self.ana, self.ben):
            expect(poll(student)).to_contain_text(pattern("audience-wrong", option=...))
            expect(poll(student)).to_contain_text("It continues without them.")
            expect_step(student, QUESTION_STEP + 1)
        self.shots("answer")

    def find_no_solution_away_from_the_lecturer(self) -> None:
        button(self.ana, "audience-stop-following").click()
        self.ana.goto(urljoin(self.ana.url, f"/?lesson=parts&step={QUESTION_STEP + 1}"))
        expect(self.ana.get_by_text(text("audience-lesson-held"))).to_be_visible()
        expect_step(self.ana, QUESTION_STEP)
        expect(self.ana.locator(".lesson .answers")).to_have_count(0)
        expect(button(self.ana, "ui-lesson-next")).to_be_disabled()
        expect(self.ana.locator("[data-state=leader] .disc")).to_be_visible()
        self.shot(self.ana, "class-held")
        follow(self.ana)

    def solve_the_exercise(self) -> None:
        button(self.lecturer, "ui-lesson-next").click()
        button(self.lecturer, "audience-ask-class").click()
        vote(self.ben, 1)
        self.lecturer.get_by_role("button", name=text("audience-close-voting"), exact=True).click()
        expect(self.lecturer.locator(".tally li em")).to_contain_text(["0", "1"])
        button(self.ben, "audience-do-exercise").click()
        column = self.ben.locator(".column")
        leader = self.ben.locator("[data-state=leader]").get_attribute("data-replica")
        column.get_by_role("button", name=f"Kill {leader}").click()
        expect(column.locator(".checklist .met")).to_have_count(1)
        self.shots("exercise")
        column.get_by_role("button", name=f"Restart {leader}").click()
        expect(column.locator(".explanation")).to_be_visible()
        solved = text("ui-exercise-solved-by", solved=1, students=2, trying=0)
        expect(self.lecturer.get_by_text(solved)).to_be_visible()
        expect(self.ana.locator(".explanation")).to_have_count(0)
        button(self.lecturer, "audience-show-answer").click()
        expect(self.ana.locator(".explanation")).to_be_visible()
        expect(poll(self.ben)).to_contain_text(text("audience-right"))
        self.shots("solution")

    def practise(self) -> None:
        page = self.ana.context.new_page()
        page.goto(urljoin(self.ana.url, "/practice?kind=proposed-value&seed=1"))
        with page.expect_response("**/class/practice"):
            page.locator(".choice").first.click()
        page.close()

    def read_the_results(self) -> None:
        open_class(self.lecturer, "ui-class-results")
        expect(self.lecturer.get_by_text(text("ui-class-attendance", joined=2, online=2))).to_be_visible()
        missed = self.lecturer.get_by_role("region", name=text("audience-missed")).get_by_role("listitem")
        expect(missed.first).to_contain_text(text("audience-wrong-count", wrong=2, answered=2))
        expect(self.lecturer.get_by_role("row", name="Ana")).to_contain_text(
            text("audience-score", right=1, asked=2)
        )
        row = self.lecturer.get_by_role("row", name="Ana")
        expect(row).to_contain_text(text("learn-kind-proposed-value"))
        assert row.evaluate("row => row.offsetWidth <= row.closest('.table').clientWidth")
        self.shots("results")
        assert axe_violations(self.lecturer) == []

    def start_a_new_class(self) -> None:
        dialog = self.lecturer.get_by_role("dialog")
        dialog.get_by_role("button", name=text("ui-class-join-link")).click()
        link = dialog.get_by_role("textbox")
        old_link = link.input_value()
        button(self.lecturer, "ui-class-renew").click()
        button(self.lecturer, "ui-class-renew-confirm").click()
        expect(link).not_to_have_value(old_link)
        for student in (self.ana, self.ben):
            expect(student.get_by_role("alert")).to_contain_text(text("refused-class-link"))


@pytest.fixture
def lecture(class_server: ServerProcess, open_page: Open, shot: Shot) -> Lecture:
    lecturer_link, join_link = links(class_server)
    ana, ben = join(open_page, join_link, ANA), join(open_page, f"{join_link}?theme=dark", "Ben")
    resize(ben, 390, 780)
    return Lecture(class_server, open_page(lecturer_link), ana, ben, shot)


@pytest.mark.real_time
# A student's request may be on its way when the sandbox leaves the projector, or when the class ends.
@pytest.mark.console_errors("status of (401|403)")
def test_whole_class_with_one_join(lecture: Lecture) -> None:
    assert "█" in lecture.server.log.read_text("utf-8"), "the QR code"
    lecture.poll_about_the_cluster()
    lecture.project_a_sandbox_while_a_follower_is_offline()
    lecture.ask_a_lesson_question_across_a_restart()
    lecture.solve_the_exercise()
    lecture.practise()
    lecture.read_the_results()
    lecture.start_a_new_class()
    lecture.server.stop()
    command = (*SYNOD, "class-results", "--number", "1")
    exported = subprocess.check_output(command, cwd=ROOT, env=lecture.server.environment())
    columns = (
        "questions_answered",
        "answers_correct",
        "exercises_solved",
        "lessons_finished",
    )
    rows = csv.DictReader(exported.decode("utf-8-sig").splitlines())
    assert {row["name"]: [int(row[column]) for column in columns] for row in rows} == {
        ANA: [2, 1, 0, 0],
        "Ben": [3, 1, 1, 1],
    }


def hand_over(computer: Page, name: str, shot: Shot) -> None:
    """Join as the next student, while the previous one has left a second tab open. Back does not undo it."""
    forgotten = computer.context.new_page()
    forgotten.goto(computer.url)
    expect_step(forgotten, QUESTION_STEP)
    computer.get_by_role("link", name=text("audience-not-you")).click()
    computer.get_by_label(text("ui-class-name")).fill(name)
    shot(computer, "class-hand-over")
    button(computer, "ui-class-join").dblclick()
    for tab in (computer, forgotten):
        expect(tab.get_by_role("heading", level=1)).to_have_text(text("ui-class-welcome", name=name))
    forgotten.close()
    student = computer.locator("body").get_attribute("data-student") or ""
    computer.go_back()
    expect(computer.locator(".student .name")).to_have_text(name)
    expect(computer.locator("body")).to_have_attribute("data-student", student)


@pytest.mark.console_errors("status of (401|403)")
def test_two_students_share_a_computer_and_the_lecturer_has_two_tabs(
    class_server: ServerProcess, open_page: Open, shot: Shot
) -> None:
    lecturer_link, join_link = links(class_server)
    computer, lecturer = join(open_page, join_link, "Ana"), open_page(lecturer_link)
    api, question = urljoin(join_link, "/api/v1"), urljoin(join_link, f"/?lesson=parts&step={QUESTION_STEP}")
    options = computer.locator(".lesson .answers button")
    expect(button(computer, "ui-class-open-sandbox")).to_be_visible()
    computer.goto(question)
    with computer.expect_response("**/class/answers"):
        options.first.click()
    computer.goto(question)
    expect(options.first).to_have_attribute("aria-pressed", "true")
    expect(options.last).to_be_disabled()
    shot(computer, "class-shared-first")

    hand_over(computer, "Ben", shot)
    with computer.expect_response("**/class/progress"):
        computer.goto(question)
    expect(options.first).to_have_attribute("aria-pressed", "false")
    expect(options.last).to_be_enabled()

    lecturer.goto(question)
    button(lecturer, "audience-ask-class").click()
    expect(lecturer.get_by_text(text("audience-votes", votes=1))).to_be_visible()
    expect(computer.get_by_text(text("audience-lesson-held"))).to_be_visible()
    bar, lesson = (box_of(computer.locator(part)) for part in (".class-bar", ".lesson-view"))
    assert (lesson["y"], lesson["y"] + lesson["height"]) == pytest.approx((bar["height"], 650), abs=1)

    # A second tab leaves the poll open until it takes the class.
    second = lecturer.context.new_page()
    second.goto(urljoin(join_link, f"/?lesson=parts&step={QUESTION_STEP + 1}"))
    expect(second.get_by_text(text("audience-elsewhere"))).to_be_visible()
    expect_step(second, QUESTION_STEP + 1)
    vote(computer, 1)
    shot(computer, "class-shared-second")
    expect(lecturer.get_by_text(text("audience-votes", votes=2))).to_be_visible()
    button(second, "audience-bring-here").click()
    expect(poll(computer)).to_contain_text(text("audience-right"))
    expect(lecturer.get_by_text(text("audience-elsewhere"))).to_be_visible()
    students = lecturer.request.get(f"{api}/class/students").json()["students"]
    assert [(row["name"], *row["answers"].values()) for row in students] == [("Ana", 0), ("Ben", 1)]


# A follower's request may be on its way when the run is withdrawn.
@pytest.mark.console_errors("status of 403")
def test_lecturer_shows_shares_and_withdraws_a_file(lecture: Lecture) -> None:
    lecturer, ana, ben = lecture.lecturer, lecture.ana, lecture.ben
    api = urljoin(lecturer.url, "/api/v1")
    expect_owner(lecturer, text("audience-on-screen"))
    # The students return to this run at the end.
    lecturer.get_by_role("button", name=text("ui-pause"), exact=True).click()
    expect(lecturer.get_by_role("button", name=text("ui-play"), exact=True)).to_be_visible()
    follow(ben)
    sandbox = ana.request.post(f"{api}/class/sandbox").json()["run"]
    file = ana.request.get(f"{api}/runs/{sandbox}/file").text()
    run = lecturer.request.post(f"{api}/files", data={"file": file}).json()["run"]

    lecturer.goto(urljoin(api, f"/r/{run}"))
    expect(lecturer.get_by_text(text("audience-elsewhere"))).to_be_visible()
    assert ben.request.get(f"{api}/runs/{run}").status == 403
    lecture.shots("private")

    lecturer.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    link = lecturer.get_by_label(text("audience-share-link"))
    assert ben.request.get(f"{api}/runs/{run}").status == 403
    link.locator("..").get_by_role("button").click()
    expect(lecturer.get_by_text(text("audience-share-shown"))).to_be_visible()
    lecture.shot(lecturer, "class-share")
    ana.goto(link.input_value())
    expect_owner(ana, view_only(text("ui-owner-lecturer")))
    lecturer.keyboard.press("Escape")
    button(lecturer, "audience-bring-here").click()
    expect(ben).to_have_url(re.compile(run))
    lecturer.reload()
    expect(lecturer.get_by_text(text("audience-leading"))).to_be_visible()
    lecture.shots("leading")

    open_class(lecturer, "audience-shown")
    row = lecturer.get_by_role("listitem").filter(has=lecturer.locator(f"a[href*='{run}']"))
    expect(row).to_be_visible()
    lecture.shot(lecturer, "class-shown-runs")
    assert axe_violations(lecturer) == []
    row.get_by_role("button", name=text("audience-withdraw")).click()
    expect(row).to_have_count(0)
    for student in (ana, ben):
        expect(student).not_to_have_url(re.compile(run))
        expect_owner(student, view_only(text("ui-owner-lecturer")))
    assert ben.request.get(f"{api}/runs/{run}").status == 403

    # A notice does not stretch the header, although it names a student.
    lecturer.goto(urljoin(api, f"/r/{sandbox}"))
    height = box_of(lecturer.get_by_role("banner"))["height"]
    lecturer.locator("footer").get_by_role("button", name=text("ui-transport-more"), exact=True).click()
    lecturer.get_by_role("menuitem", name=text("ui-branch-here")).click()
    expect(lecturer.get_by_role("link", name=text("ui-side-by-side-title"))).to_be_visible()
    assert box_of(lecturer.get_by_role("banner"))["height"] == height
