"""A lecturer and two students on `synod class`, and whose run the header says it is."""

from __future__ import annotations

import csv
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.browser.boxes import resize
from tests.browser.conftest import PATIENT, Shot, Tab
from tests.browser.messages import pattern, text
from tests.patience import eventually
from tests.support.accessibility import axe_violations
from tests.support.server import ROOT, ServerProcess

SYNOD = (sys.executable, "synod.py")
EXPECTED_ERRORS = (
    "status of (409|503)",
    "ERR_(CONNECTION|INTERNET_DISCONNECTED)",
    "WebSocket",
    # The server was stopped during a request.
    "ERR_(EMPTY_RESPONSE|CONTENT_LENGTH_MISMATCH|INCOMPLETE_CHUNKED_ENCODING|SOCKET_NOT_CONNECTED)",
)
FIRST_LESSON = "Nodes, messages and failures"
QUESTION_STEP = 6
"""The first lesson's first question, whose first option is wrong."""
DEMO = "Roll out a bad release"
Open = Callable[[str], Page]


@pytest.fixture
def open_page(browser: Browser, request: pytest.FixtureRequest) -> Iterator[Open]:
    """Return a function that opens a URL in a browser of its own."""
    tabs: list[Tab] = []

    def open_url(url: str) -> Page:
        tabs.append(Tab(browser))
        page = tabs[-1].page
        page.add_init_script("localStorage['synod-layout'] = 'overview'")
        resize(page, 1366, 650)
        page.emulate_media(reduced_motion="reduce")
        page.goto(url)
        return page

    yield open_url
    for tab in tabs:
        tab.page.context.close()
    marker = request.node.get_closest_marker("console_errors")
    expected = (*EXPECTED_ERRORS, *(marker.args if marker else ()))
    assert [error for tab in tabs for error in tab.unexpected(expected)] == []


@pytest.fixture
def class_server(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[ServerProcess]:
    server = ServerProcess(tmp_path, PATIENT | getattr(request, "param", {}), (*SYNOD, "class"))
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
        button(self.lecturer, "audience-continue").click()
        expect(poll(self.ana)).to_contain_text(text("audience-right"))
        expect(poll(self.ben)).to_contain_text(pattern("audience-wrong", option=...))
        self.lecturer.keyboard.press("Escape")

    def ask_a_lesson_question_across_a_restart(self) -> None:
        follow(self.ben)
        self.lecturer.get_by_role("button", name=text("ui-nav-learn"), exact=True).click()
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
        button(self.lecturer, "audience-reveal").click()
        for student in (self.ana, self.ben):
            expect(poll(student)).to_contain_text(pattern("audience-wrong", option=...))
            expect(poll(student)).to_contain_text("It continues without them.")
            expect_step(student, QUESTION_STEP + 1)
        self.shots("answer")

    def solve_the_exercise(self) -> None:
        button(self.lecturer, "ui-lesson-next").click()
        button(self.lecturer, "audience-ask-class").click()
        vote(self.ben, 1)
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
        button(self.lecturer, "audience-reveal").click()
        expect(self.ana.locator(".explanation")).to_be_visible()
        expect(poll(self.ben)).to_contain_text(text("audience-right"))
        self.shots("solution")

    def win_a_challenge(self) -> None:
        self.ana.goto(f"{self.server.url}/class")
        self.ana.get_by_role("link", name=text("ui-challenges")).click()
        with self.ana.expect_response("**/challenges/two-faults/open") as opened:
            self.ana.get_by_role("button", name="Silence the cluster with two faults").click()
        expect(self.ana.get_by_text(text("ui-challenge-left", left="120 s", used=0, most=2))).to_be_visible()
        run = f"{self.server.url}/api/v1/runs/{opened.value.json()['run']}"
        apart = {"type": "partition", "groups": [["s2", "s3"], ["s4", "s5", "w1", "w2"]]}
        for command in ({"type": "kill-node", "node": "s1"}, apart):
            assert self.ana.request.post(
                f"{run}/commands", data={"id": command["type"], "command": command}
            ).ok
        self.ana.request.post(f"{run}/pace", data={"playing": True, "speed": 100})
        expect(self.ana.get_by_text("A commit needs three voters")).to_be_visible()

    def read_the_results(self) -> None:
        open_class(self.lecturer, "ui-class-results")
        expect(self.lecturer.get_by_text(text("ui-class-attendance", joined=2, online=2))).to_be_visible()
        missed = self.lecturer.get_by_role("region", name=text("audience-missed")).get_by_role("listitem")
        expect(missed.first).to_contain_text(text("audience-wrong-count", wrong=2, answered=2))
        expect(self.lecturer.get_by_role("row", name="Ana")).to_contain_text(
            text("audience-score", right=1, asked=2)
        )
        self.shots("results")
        assert axe_violations(self.lecturer) == []


@pytest.fixture
def lecture(class_server: ServerProcess, open_page: Open, shot: Shot) -> Lecture:
    lecturer_link, join_link = links(class_server)
    ana, ben = join(open_page, join_link, "Ana"), join(open_page, f"{join_link}?theme=dark", "Ben")
    resize(ben, 390, 780)
    return Lecture(class_server, open_page(lecturer_link), ana, ben, shot)


def test_whole_class_with_one_join(lecture: Lecture) -> None:
    assert "█" in lecture.server.log.read_text("utf-8"), "the QR code"
    lecture.poll_about_the_cluster()
    lecture.ask_a_lesson_question_across_a_restart()
    lecture.solve_the_exercise()
    lecture.win_a_challenge()
    lecture.read_the_results()
    lecture.server.stop()
    exported = subprocess.check_output((*SYNOD, "class-results"), cwd=ROOT, env=lecture.server.environment())
    columns = (
        "questions_answered",
        "answers_correct",
        "exercises_solved",
        "lessons_finished",
        "challenges_won",
    )
    rows = csv.DictReader(exported.decode("utf-8-sig").splitlines())
    assert {row["name"]: [int(row[column]) for column in columns] for row in rows} == {
        "Ana": [2, 1, 0, 0, 1],
        "Ben": [3, 1, 1, 1, 0],
    }


# A student's request may be on its way when the sandbox leaves the projector, or when the class ends.
@pytest.mark.console_errors("status of (401|403)")
def test_student_follows_a_sandbox_and_a_demo_until_the_class_ends(lecture: Lecture) -> None:
    lecturer, ana, ben = lecture.lecturer, lecture.ana, lecture.ben
    follow(ben)
    button(ana, "ui-class-open-sandbox").click()
    open_class(lecturer, "ui-class-results")
    lecturer.get_by_role("row", name="Ana").get_by_role(
        "button", name=text("ui-owner-action-project")
    ).click()
    expect_owner(ben, view_only(text("ui-owner-student", name="Ana")))
    expect_owner(ana, text("ui-owner-you-projected"))
    lecture.server.stop()
    lecture.server.start()
    for page in (lecturer, ben):
        page.reload()
        expect(page.locator(".present [data-stage]")).to_be_visible()
    lecture.shots("projected")
    button(lecturer, "ui-owner-action-unproject").click()
    expect_owner(ben, view_only(text("ui-owner-lecturer")))
    lecturer.get_by_role("button", name=text("ui-demos"), exact=True).click()
    lecturer.get_by_role("button", name=text("ui-picker-play-demo", title=DEMO)).click()
    expect(ben.get_by_text(DEMO)).to_be_attached()
    lecture.shots("demo")
    button(ben, "audience-stop-following").click()
    expect(ben.locator(".present")).to_have_count(0)
    follow(ben)
    button(ben, "ui-owner-action-copy").click()
    expect(button(ben, "audience-follow")).to_be_visible()
    expect_owner(ben, text("ui-owner-you"))
    open_class(lecturer, "ui-class-renew")
    button(lecturer, "ui-class-renew-confirm").click()
    for student in (ana, ben):
        expect(student.get_by_role("alert")).to_contain_text(text("refused-class-link"))


def test_presenter_asks_a_follower_while_a_classmate_reads_alone(lecture: Lecture) -> None:
    lecturer, ana, ben = lecture.lecturer, lecture.ana, lecture.ben
    step = f"{lecture.server.url}/?lesson=parts&step={QUESTION_STEP}"
    for page in (lecturer, ana):
        page.emulate_media(reduced_motion="no-preference")
    follow(ana)
    lecturer.goto(f"{step}&view=present")
    ben.get_by_role("link", name=text("ui-nav-learn")).wait_for()
    ben.goto(f"{step}&lang=zh&theme=dark")
    with ben.expect_response("**/class/answers"):
        ben.locator(".answers button").first.click()
    expect_step(ana, QUESTION_STEP)
    expect(poll(ana)).to_have_count(0)
    lecture.shots("unasked")
    button(lecturer, "audience-ask-class").click()
    vote(ana, 1)
    expect(ben.get_by_role("region", name=text("audience-poll", locale="zh"))).to_be_visible()
    lecture.shots("presented")
    button(lecturer, "audience-reveal").click()
    expect(poll(ana)).to_contain_text(text("audience-right"))
    expect(ana.locator("[data-phase=step]")).to_contain_text("A majority is enough")
    open_class(lecturer, "ui-class-results")
    expect(lecturer.get_by_text(text("audience-wrong-count", wrong=1, answered=2))).to_be_visible()


def test_watcher_who_was_offline_follows_a_projected_challenge(
    class_server: ServerProcess, open_page: Open
) -> None:
    lecturer_link, join_link = links(class_server)
    ana, watcher = join(open_page, join_link, "Ana"), join(open_page, join_link, "Ben")
    resize(watcher, 390, 750)
    button(watcher, "audience-follow").click()
    expect_owner(watcher, view_only(text("ui-owner-lecturer")))
    ana.get_by_role("link", name=text("ui-nav-learn")).wait_for()
    challenge = ana.request.get(f"{class_server.url}/api/v1/challenges").json()["challenges"][0]["id"]
    run = ana.request.post(f"{class_server.url}/api/v1/challenges/{challenge}/open").json()["run"]
    ana.goto(f"{class_server.url}/r/{run}")
    lecturer = open_page(lecturer_link)
    lecturer.get_by_role("button", name=text("ui-class"), exact=True).click()
    button(lecturer, "ui-class-results").click()

    watcher.context.set_offline(True)
    expect(watcher.get_by_text(pattern("ui-connection-lost-frozen", at=...))).to_be_visible()
    lecturer.get_by_role("row", name="Ana").get_by_role(
        "button", name=text("ui-owner-action-project")
    ).click()
    expect(lecturer.locator(".present [data-stage]")).to_be_visible()
    expect(lecturer).to_have_url(re.compile(rf"/r/{run}\?view=present"))
    watcher.context.set_offline(False)
    expect_owner(watcher, view_only(text("ui-owner-student", name="Ana")))


@pytest.mark.parametrize("class_server", [{"SYNOD_RUNS_MAX": "1"}], indirect=True)
def test_full_server_offers_retry(class_server: ServerProcess, open_page: Open) -> None:
    _, join_link = links(class_server)
    classmate = join(open_page, join_link, "Ben")
    button(classmate, "ui-class-open-sandbox").click()
    expect_owner(classmate, text("ui-owner-you"))
    student, full = join(open_page, join_link, "Ana"), pattern("error-too-many-runs", count=1)
    button(student, "ui-class-open-sandbox").click()
    expect(student.get_by_role("alert")).to_contain_text(full)
    expect(button(student, "ui-retry")).to_be_visible()
    student.get_by_role("link", name=text("ui-nav-learn")).click()
    button(student, "ui-lesson-try").click()
    expect(student.get_by_text(full)).to_be_visible()
    expect(student.get_by_text("SYNOD_RUNS_MAX")).to_have_count(0)
    classmate.get_by_role("button", name=text("ui-pause"), exact=True).click()
    # The button changes before the server has paused the run.
    sandbox = classmate.url.replace("/r/", "/api/v1/runs/")
    eventually(lambda: not classmate.request.get(sandbox).json()["playing"], "the sandbox is paused")
    button(student, "ui-retry").click()
    expect(student).to_have_url(re.compile("try=on"))


@pytest.mark.quick
def test_header_tells_the_shared_cluster_from_a_copy(page: Page, server: ServerProcess) -> None:
    page.goto(server.url)
    expect_owner(page, text("ui-owner-shared"))
    button(page, "ui-owner-action-copy").click()
    expect_owner(page, text("ui-owner-you"))


def test_browser_history_leads_from_the_sandbox_back_into_the_lesson(open_page, class_server):
    student = join(open_page, links(class_server)[1], "Ana")
    student.get_by_role("link", name=text("ui-nav-learn")).click()
    expect_step(student, 1)
    button(student, "ui-lesson-next").click()
    expect(student).to_have_url(re.compile("step=2"))
    button(student, "ui-owner-you").click()
    expect_owner(student, text("ui-owner-you"))
    expect(student).not_to_have_url(re.compile("lesson="))
    student.go_back()
    expect_step(student, 2)


def test_student_follows_a_write_in_their_sandbox(open_page: Open, class_server: ServerProcess) -> None:
    student = join(open_page, links(class_server)[1], "Student")
    button(student, "ui-class-open-sandbox").click()
    expect_owner(student, text("ui-owner-you"))
    student.locator("button[data-node=w1]").click()
    student.keyboard.press("Enter")
    button(student, "follow-step-through").click()
    step = student.locator("[data-step]")
    expect(step).to_have_attribute("data-step-number", "1")
    button(student, "ui-lesson-next").click()
    expect(step).to_have_attribute("data-step-number", "2")
