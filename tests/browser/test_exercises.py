"""A checked exercise: predict, act, see the checklist tick, and read the explanation."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from app.teaching.lessons import builtin_lessons
from tests.browser.messages import text
from tests.browser.settling import advance, pause
from tests.support.accessibility import axe_violations

STEPS = next(file.lesson.steps for file in builtin_lessons() if file.lesson.id == "a-vote")
NUMBER, EXERCISE = next((number, step) for number, step in enumerate(STEPS, 1) if step.goals)
WRONG_ANSWER = EXERCISE.answers[0].say["en"]


def click(page, *names):
    for name in names:
        page.locator(".column").get_by_role("button", name=name).click()


@pytest.mark.real_time
def test_solving_the_exercise_explains_it_and_finishes_the_lesson(page, server):
    page.goto(f"{server.url}/?lesson=a-vote&step={len(STEPS)}")
    click(page, text("ui-exercise-unfinished", step=NUMBER), WRONG_ANSWER, text("ui-challenge-hint"))
    lesson, ticked = page.locator("section.lesson"), page.locator(".checklist .met")
    expect(lesson).to_contain_text(EXERCISE.hint["en"])
    click(page, "Kill p1")
    expect(ticked).to_have_count(1)
    page.get_by_role("button", name=text("ui-pause"), exact=True).click()
    assert axe_violations(page) == []
    click(page, text("ui-exercise-paused"))
    click(page, text("ui-exercise-again"))
    expect(ticked).to_have_count(0)
    click(page, "Kill p1")
    expect(ticked).to_have_count(1)
    page.reload()
    expect(ticked).to_have_count(1)
    expect(page.locator(".explanation, .outcome")).to_have_count(0)
    click(page, "Restart p1", "p1: propose green")
    expect(lesson).to_contain_text(EXERCISE.explanation["en"])
    expect(page.locator(".outcome.wrong")).to_contain_text(WRONG_ANSWER)
    click(page, text("ui-lesson-next"))
    expect(page.get_by_text(text("ui-lesson-complete"))).to_be_visible()


@pytest.mark.patient
def test_messages_in_the_wrong_order_end_the_attempt_and_the_right_order_solves_it(page, server):
    page.goto(f"{server.url}/?lesson=late-accepts&step=7")
    click(page, "Yes, with two more", "Deliver accept p1 → a4")
    mistake = page.locator(".mistake")
    expect(mistake).to_contain_text("Red was accepted before green was chosen.")
    mistake.get_by_role("button", name=text("ui-exercise-again")).click()
    expect(page.locator("section.lesson")).to_have_attribute("data-phase", "step")
    for route in ("p2 → a2", "p2 → a3"):
        click(page, route)
        expect(page.locator(".column").get_by_role("button", name=route)).to_be_disabled()
        expect(page.locator(".column").get_by_role("button", name="p1 → a4")).to_be_enabled()
    click(page, "p1 → a4")
    expect(page.locator(".outcome.wrong")).to_contain_text("Correct answer: No, never. A quorum rejects")
    pause(page, server)


@pytest.mark.patient
def test_the_cards_solve_an_exercise_about_requests(page, server):
    steps = next(file.lesson.steps for file in builtin_lessons() if file.lesson.id == "safe-rollouts")
    number = next(number for number, step in enumerate(steps, 1) if step.goals)
    page.goto(f"{server.url}/?lesson=safe-rollouts&step={number}")
    click(page, "The one after it.")
    for met, action in enumerate(("service-graceful", "ui-rollout-restart"), 1):
        page.locator("[data-workload-menu=web]").click()
        page.get_by_role("menuitem", name=text(action)).click()
        if met == 1:
            expect(page.get_by_role("button", name=text("ui-pause"), exact=True)).to_be_visible()
            expect(page.locator(".toast")).to_be_visible()
            pause(page, server)
        advance(page, server, 45)
        expect(page.locator(".checklist .met")).to_have_count(met)
