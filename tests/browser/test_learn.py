"""The Learn page, and a practice question from its link to the stage."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from app.teaching.learn_index import common_questions
from app.teaching.practice import generate
from tests.browser.conftest import Shot
from tests.browser.header import go_to
from tests.browser.messages import pattern, text
from tests.browser.settling import pause
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess


@pytest.mark.look(width=390, height=750)
def test_lesson_opens_from_its_track_and_is_resumed(page: Page, server: ServerProcess, shot: Shot) -> None:
    page.goto(f"{server.url}/#learn")
    lesson = page.locator("#raft").get_by_role("link").first
    expect(lesson.locator("img")).to_be_attached()
    expect(page.locator("#challenges").get_by_role("button").first).to_be_enabled()
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    assert axe_violations(page) == []
    shot(page, "learn")
    lesson.click()
    expect(page).to_have_url(re.compile("lesson=raft-elections&step=1"))
    expect(page.locator(".lesson[data-phase=step]")).to_be_visible()
    go_to(page, "ui-nav-learn")
    page.get_by_role("link", name=pattern("learn-continue", title="Raft: leader election")).click()
    expect(page.locator(".lesson[data-phase=step]")).to_be_visible()


@pytest.mark.look(width=390, height=750)
def test_search_leads_to_the_step_that_answers_a_question(page: Page, server: ServerProcess) -> None:
    page.goto(f"{server.url}/learn")
    page.get_by_role("button", name=text("learn-questions")).click()
    expect(page.locator("#found-questions").get_by_role("link")).to_have_count(len(common_questions()))
    field = page.get_by_role("searchbox", name=text("learn-search"))
    field.fill("leader")
    for section in ("questions", "lessons", "bugs"):
        expect(page.locator(f"#found-{section}")).to_be_visible()
    expect(page.locator("#raft")).to_have_count(0)
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    assert axe_violations(page) == []
    field.fill("drain")
    expect(page.locator("#found-challenges")).to_be_visible()

    field.fill("can a minority overwrite the majority?")
    page.locator("#found-questions").get_by_role("link").click()
    expect(page.get_by_role("heading", name="The leader's log wins")).to_be_visible()
    page.go_back()
    expect(field).to_have_value("can a minority overwrite the majority?")
    field.fill("why two phases?")
    page.locator("#found-questions").get_by_role("link").click()
    expect(page.locator("[data-slide='1']")).to_contain_text("Paxos without Prepare")


def test_question_is_answered_and_played(page: Page, server: ServerProcess, shot: Shot) -> None:
    question = generate("election", 7)
    winners = [choice.text for choice in question.choices if choice.correct]
    page.goto(f"{server.url}/practice?kind=election&seed=7")
    expect(page.get_by_role("heading", name=question.text)).to_be_visible()
    for node in winners:
        page.locator(".answer").get_by_role("button", name=node).click()
    page.get_by_role("button", name=text("learn-check")).click()
    expect(page.get_by_text(pattern("learn-right", answer=...))).to_be_visible()
    assert axe_violations(page) == []
    shot(page, "practice")

    page.get_by_role("button", name=text("learn-next")).click()
    expect(page).not_to_have_url(re.compile("seed=7$"))
    page.go_back()
    expect(page.get_by_label(text("learn-link"))).to_have_value(re.compile("seed=7$"))
    page.locator(".answer").get_by_role("button", name=winners[0]).click()
    page.get_by_role("button", name=text("learn-check")).click()
    page.get_by_role("button", name=text("learn-play")).click()
    expect(page).to_have_url(re.compile("/r/"))
    expect(page.get_by_text(question.text)).to_be_visible()
    pause(page, server)


def test_presented_lesson_has_a_next_button_and_does_not_hide_the_talks(
    page: Page, server: ServerProcess
) -> None:
    page.goto(f"{server.url}/learn?view=present")
    page.locator("#raft").get_by_role("link").first.click()
    page.locator(".present").get_by_role("button", name=text("ui-lesson-next"), exact=True).click()
    expect(page).to_have_url(re.compile("step=2"))
    for destination in ("ui-nav-learn", "ui-present"):
        go_to(page, destination)
    expect(page).to_have_url(re.compile("view=demos"))
