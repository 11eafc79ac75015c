"""A lesson is taken by keyboard alone; each sentence waits for its reader; one button leads back to it."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import MEASURE
from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.rig import ServerProcess
from tests.browser.test_looks import STILL, faults
from tests.lessons.test_errors import SOUND


def lesson(page: Page) -> Locator:
    return page.locator("section.lesson")


def at_step(page: Page, step: int) -> Locator:
    """The lesson, once it has come to a step."""
    band = lesson(page)
    expect(band).to_contain_text(f"Step {step} of")
    expect(band.locator(".meanwhile")).to_have_count(0)
    return band


def test_a_lesson_is_taken_by_keyboard_alone(dashboard: Page, shot: Shot) -> None:
    page = dashboard
    expect(page.get_by_role("group", name="Demos")).to_be_visible()
    page.keyboard.press("e")
    page.get_by_role("dialog", name="Lessons").get_by_role("button", name="A vote Five machines").press(
        "Enter"
    )
    for step in range(1, 10):
        at_step(page, step)
        page.keyboard.press("Space")
    band = at_step(page, 10)
    expect(band).to_contain_text("What will be chosen when p2 has finished?")
    shot(page, "lesson-question")
    page.keyboard.press("1")
    expect(at_step(page, 11)).to_contain_text("Not so.")
    page.keyboard.press("PageUp")
    expect(at_step(page, 10)).to_contain_text("p2 has heard nothing of all this")
    page.keyboard.press("2")
    expect(at_step(page, 11)).to_contain_text("You were right.")
    page.keyboard.press("Space")
    expect(band.get_by_role("button", name="Next lesson: Why a majority")).to_be_visible()


def test_who_breaks_something_has_a_run_of_their_own_and_comes_back(
    page: Page, server: ServerProcess
) -> None:
    page.goto(f"{server.url}/?lesson=many-slots&step=7")
    sentence = at_step(page, 7).locator(".say")
    expect(sentence).to_contain_text("Now the users are busy again")
    address = page.url
    page.locator("[data-node=s3]").click()
    page.keyboard.press("k")
    expect(lesson(page)).to_contain_text("You have left the path")
    expect(Dashboard(page).node("s3")).to_have_attribute("aria-label", re.compile("down"))
    lesson(page).get_by_role("button", name="Back to step 7").click()
    expect(sentence).to_contain_text("Now the users are busy again")
    expect(page).to_have_url(address)
    page.reload()
    expect(at_step(page, 7).locator(".say")).to_contain_text("Now the users are busy again")


@STILL
@pytest.mark.parametrize("lang", ["en", "zh"])
def test_it_can_be_read_at_every_size(page: Page, server: ServerProcess, shot: Shot, lang: str) -> None:
    found = []
    for width, height in ((1440, 900), (1024, 768), (390, 800)):
        page.set_viewport_size({"width": width, "height": height})
        page.goto(f"{server.url}/?lesson=the-network-is-cut&step=4&lang={lang}")
        expect(lesson(page).locator(".ask")).to_be_visible()
        shot(page, f"lesson-{lang}-{width}")
        page.evaluate(MEASURE)
        found += [f"{width}: {fault}" for fault in page.evaluate("textFaults()")]
    onward = lesson(page).locator(".go").bounding_box()
    assert onward is not None
    assert onward["y"] + onward["height"] <= height, "a phone shows map, sentence and the way on together"
    found += faults(page)
    assert not found, "\n".join(found)


def test_failed_lesson_shows_its_error_and_can_be_retried(page: Page, tmp_path: Path) -> None:
    file = tmp_path / "one.yaml"
    file.write_text(SOUND.replace("{decision: blue}\n", "{decision: red}\n"))
    server = ServerProcess(tmp_path, {"SYNOD_LESSONS": str(tmp_path)})
    server.start()
    try:
        page.goto(f"{server.url}/?lesson=one")
        alert = page.get_by_role("alert").filter(has_text="decision red does not hold")
        with page.expect_request(lambda request: request.post_data == '{"retry":true}'):
            alert.get_by_role("button", name="Retry").click()
        expect(alert).to_be_visible()
        file.write_text(SOUND)
        alert.get_by_role("button", name="Retry").click()
        at_step(page, 1)
        expect(alert).to_have_count(0)
    finally:
        page.goto("about:blank")
        server.kill()
