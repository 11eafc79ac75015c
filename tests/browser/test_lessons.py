"""The lesson view: navigation, predictions, branching off and returning and errors.

The tests use the lessons in `lessons/`, so that they do not depend on the wording of the built-in course.
"""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import resize
from tests.browser.conftest import paused_server
from tests.browser.dashboard import Dashboard
from tests.browser.header import go_to
from tests.browser.messages import NUMBER, pattern, text
from tests.browser.settling import advance, settled
from tests.support.accessibility import REDUCED_MOTION, axe_violations
from tests.support.server import ServerProcess
from tests.support.valid_lesson import VALID_LESSON

# The server records each lesson when it is first opened.
pytestmark = [pytest.mark.patient]

RECORD_PLAYING_TEXT = """() => new MutationObserver(() => {
    window.playingText ??= document.querySelector('.lesson[data-phase=playing]')?.textContent;
}).observe(document.body, { subtree: true, childList: true })"""
CONTROLS = ":is(button, select, a, input):visible:not(header *, [data-stage] *)"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    """Replace the shared server with one that has the test lessons, in `folder / "lessons"`."""
    folder = tmp_path_factory.mktemp("server")
    shutil.copytree(Path(__file__).with_name("lessons"), folder / "lessons")
    yield from paused_server(folder, {"SYNOD_LESSONS": str(folder / "lessons")})


def lesson(page: Page) -> Locator:
    return page.locator("section.lesson")


def at_step(page: Page, step: int, locale: str = "en") -> Locator:
    """Wait for the lesson to reach a step and return its text."""
    reached = page.locator("section.lesson[data-phase=step]")
    expect(reached).to_contain_text(pattern("ui-lesson-step", step=step, steps=NUMBER, locale=locale))
    expect(page).to_have_url(re.compile(rf"[?&]step={step}(&(?!try)|$)"))
    expect(page.get_by_text(text("ui-run-loading", locale=locale))).to_have_count(0)
    return reached


def button(page: Page, message: str, **fields: object) -> Locator:
    return page.get_by_role("button", name=text(message, **fields), exact=True)


def node(page: Page, name: str) -> Locator:
    return page.locator(f"[data-replica={name}]")


def test_lesson_is_taken_by_keyboard_alone(page: Page, server: ServerProcess) -> None:
    page.goto(f"{server.url}/")
    expect(page.locator("[data-stage] [data-node=s1]")).to_be_visible()
    page.keyboard.press("e")
    page.get_by_role("main").get_by_role("link", name="Test quorums").press("Enter")
    expect(at_step(page, 1).locator(".say b")).to_have_text("chosen")
    page.keyboard.press("Space")
    expect(at_step(page, 2).get_by_role("heading")).to_have_text("Any two quorums overlap")
    page.evaluate(RECORD_PLAYING_TEXT)
    page.keyboard.press("2")
    outcome = at_step(page, 3).locator(".outcome")
    assert re.search("Your answer: Green.*Watch p2", page.evaluate("window.playingText"), re.DOTALL)
    expect(outcome).to_contain_text(re.compile("Not quite.*Green.*must adopt", re.DOTALL))
    page.keyboard.press("PageUp")
    expect(at_step(page, 2).get_by_role("button", name="Green")).to_have_attribute("aria-pressed", "true")
    page.keyboard.press("1")
    expect(at_step(page, 3)).to_contain_text(text("ui-lesson-right"))
    expect(page.get_by_text(text("ui-lesson-following", title="Test replicas"))).to_be_visible()
    page.keyboard.press("Space")
    expect(at_step(page, 1)).to_contain_text("Test replicas")


def test_single_decree_step_shows_values_groups_and_named_messages(page: Page, server: ServerProcess) -> None:
    page.goto(f"{server.url}/?lesson=test-quorums&step=2")
    at_step(page, 2)
    for view in ("lesson", "presenter"):
        expect(page.locator(".present")).to_have_count(int(view == "presenter"))
        expect(node(page, "a3")).to_contain_text(re.compile(r"blue, ballot\s1\.p1.*promised 1\.p2"))
        expect(node(page, "a4")).to_have_attribute("data-value", "")
        expect(node(page, "p1")).to_have_attribute("data-state", "down")
        expect(page.locator(".cluster .highlighted")).to_have_text("a3")
        expect(page.locator("polygon[data-group]")).to_have_count(2)
        expect(page.locator(".message-label").first).to_have_text("promise from a3: I accepted blue (1.p1)")
        expect(lesson(page)).to_contain_text("Which value must p2 propose?")
        page.keyboard.press("f")
    expect(page.locator(CONTROLS)).to_have_count(5)
    assert axe_violations(page) == []


def test_phone_offers_to_scroll_until_every_answer_is_in_view(page: Page, server: ServerProcess) -> None:
    resize(page, 390, 560)
    page.goto(f"{server.url}/?lesson=test-quorums&step=2")
    answers = at_step(page, 2).locator(".answers button")
    settled(page)
    answers.first.evaluate("first => scrollBy(0, first.getBoundingClientRect().bottom - innerHeight + 80)")
    settled(page)
    button(page, "ui-lesson-question-below").click()
    expect(answers.last).to_be_in_viewport(ratio=1)
    expect(button(page, "ui-lesson-question-below")).to_have_count(0)


def test_exercise_runs_on_a_branch_that_history_restores(page: Page, server: ServerProcess) -> None:
    page.goto(f"{server.url}/?lesson=test-quorums&step=1")
    expect(at_step(page, 1)).to_contain_text("Make p2 propose red.")
    address = page.url
    button(page, "ui-lesson-try").click()
    expect(lesson(page)).to_contain_text(text("ui-lesson-own-copy"))
    expect(lesson(page)).to_contain_text("Make p2 propose red.")
    node(page, "p2").get_by_role("button").click()
    page.get_by_role("menuitem", name=text("ui-decree-propose", value="red")).click()
    advance(page, server, 10)
    expect(node(page, "p2")).to_contain_text(re.compile("wants red.*sent blue"))
    button(page, "ui-lesson-return", step=1).click()
    at_step(page, 1)
    expect(node(page, "p2")).to_contain_text(text("ui-phase-idle"))
    expect(page).to_have_url(address)
    page.go_back()
    expect(node(page, "p2")).to_contain_text("wants red")
    page.reload()
    expect(lesson(page)).to_contain_text(text("ui-lesson-own-copy"))
    page.go_forward()
    at_step(page, 1)


def test_shortcut_branches_and_the_reader_can_leave_and_return(page: Page, server: ServerProcess) -> None:
    page.goto(f"{server.url}/?lesson=test-replicas")
    at_step(page, 1)
    node(page, "s3").get_by_role("button").click()
    page.keyboard.press("k")
    expect(node(page, "s3")).to_have_attribute("data-state", "down")
    page.keyboard.press("PageUp")
    at_step(page, 1)
    Dashboard(page).menu_item("s3", text("ui-cluster-details")).click()
    button(page, "ui-lesson-show").click()
    at_step(page, 1)
    go_to(page, "ui-nav-explore")
    expect(page.locator("[data-stage] [data-replica=s1] .disc")).to_be_visible()
    expect(page).to_have_url(f"{server.url}/")
    page.go_back()
    at_step(page, 1)


@REDUCED_MOTION
def test_each_step_shows_the_panel_or_view_that_it_names(page: Page, server: ServerProcess) -> None:
    page.goto(f"{server.url}/?lesson=test-replicas")
    at_step(page, 1)
    expect(page.locator(".entry.slot")).to_have_count(5)
    expect(page.locator(".cluster .highlighted b, .cluster .disc.highlighted")).to_contain_text(["w1", "s2"])
    expect(page.locator(".cluster .highlighted[data-activity]:not([data-client])")).to_be_visible()
    expect(page.locator("ul.key li")).to_have_text([re.compile("A quorum")])
    expect(page.locator("[data-compute]")).to_have_count(0)
    shown = [
        page.locator(".cluster:not(:has(.replica)):has(.task.highlighted) [data-compute=c2] .highlighted"),
        page.get_by_role("region", name=text("ui-properties-title")),
        page.get_by_role("region", name=text("ui-events-title")),
        page.get_by_role("region", name=text("ui-inspector-title")),
        page.locator("body:not(:has([data-selection])) [data-node=s1]"),
        page.locator("main:has([role=slider])").get_by_role("region", name=text("ui-workloads"), exact=True),
    ]
    for step, expected in enumerate(shown, start=2):
        expect(expected).to_have_count(0)
        button(page, "ui-lesson-next").click()
        at_step(page, step)
        expect(expected).to_be_visible()


def test_failed_lesson_shows_its_error_and_can_be_retried(page: Page, server: ServerProcess) -> None:
    file = server.folder / "lessons" / "one.yaml"
    file.write_text(VALID_LESSON.replace("{decision: blue}\n", "{decision: red}\n"))
    try:
        page.goto(f"{server.url}/?lesson=one")
        alert = page.get_by_role("alert").filter(has_text="decision: red")
        with page.expect_request(lambda request: request.post_data == '{"retry":true}'):
            alert.get_by_role("button", name=text("ui-retry")).click()
        expect(alert).to_be_visible()
        file.write_text(VALID_LESSON)
        alert.get_by_role("button", name=text("ui-retry")).click()
        at_step(page, 1)
        expect(alert).to_have_count(0)
    finally:
        file.unlink()
