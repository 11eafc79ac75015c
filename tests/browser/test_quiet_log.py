"""The default scenario's log is readable, its cells open a menu, and its figures stay meaningful while nothing happens."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.messages import text
from tests.browser.settling import advance, settled

pytestmark = pytest.mark.look(width=1366, height=650)
CLIPPED = (
    "labels => labels.filter(label => label.scrollWidth > label.clientWidth).map(label => label.textContent)"
)


@pytest.fixture
def idle(page, server, new_run):
    """The ID of a run that has been idle for minutes, and is open in the page."""
    run = new_run("explore")
    server.play_to(run, 200)
    page.goto(f"{server.url}/r/{run}?view=overview")
    expect(page.locator("[data-log=s1] b").last).to_have_text("y=4")
    settled(page)
    return run


def slots(page) -> list[int]:
    return page.locator("[data-log=s1] [data-slot]").evaluate_all(
        "all => all.map(cell => +cell.dataset.slot)"
    )


def expect_last_writes_and_their_cost(page):
    expect(page.locator("[data-property=performance]")).to_contain_text(re.compile(r"\d m?s per write"))
    expect(page.locator("[data-property=scalability] b")).to_have_text("8")
    assert slots(page) == list(range(1, slots(page)[-1] + 1))
    expect(page.locator("[data-log=s1] b")).to_have_text(["x=1", "y=4"])
    assert page.locator(".entry b, .entry small").evaluate_all(CLIPPED) == []

    expect(page.locator("[data-pointed]")).to_have_text(text("grid-bars"))
    page.locator("[data-log=s1] .bar").first.hover()
    expect(page.locator("[data-pointed]")).to_contain_text("slot 1:")
    page.mouse.move(0, 0)


def test_idle_log_is_readable_opens_by_keyboard_and_gets_traffic(page, server, idle):
    expect_last_writes_and_their_cost(page)
    stop = page.locator(".entry[tabindex='0']")
    expect(stop).to_have_count(1)
    stop.focus()
    for key in ("ArrowDown", "ArrowLeft", "Enter"):
        page.keyboard.press(key)
    menu = page.get_by_role("dialog", name=re.compile("on s2"))
    expect(menu).to_contain_text(
        re.compile(r"put x = 1.*s1, in \w+ 1.*s4 and s5 \(3 needed\).*at 7\.\d+ s, when s1", re.S)
    )
    page.keyboard.press("Escape")
    expect(page.locator("[data-log=s2] .entry", has_text="x=1")).to_be_focused()

    last = slots(page)[-1]
    switch = page.get_by_role("switch", name=text("ui-traffic"))
    switch.click()
    expect(switch).to_be_checked()
    advance(page, server, 20)
    assert slots(page)[-1] > last + 3
    expect(
        page.locator(".entry, .requester, .message-label").filter(has_text=re.compile(r"bg\d="))
    ).to_have_count(0)
    switch.click()
    expect(switch).not_to_be_checked()
