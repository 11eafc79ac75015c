"""Playing and controlling a demo from the dashboard. tests/teaching plays every demo without a browser."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from app.teaching.demos.library import known_demos
from app.teaching.script.schema import localize
from tests.browser.conftest import Shot
from tests.browser.messages import text
from tests.support.accessibility import axe_violations, too_small


@pytest.mark.real_time
@pytest.mark.look(width=1920, height=1080)
def test_clicker_plays_the_queued_demos_in_presenter_mode(dashboard: Page, shot: Shot) -> None:
    page = dashboard
    page.goto(f"{page.url.partition('?')[0]}?view=overview")
    expect(page.locator("[data-state=leader] .disc")).to_be_visible()
    page.keyboard.press("f")
    expect(page.locator(".present [data-compute=c1]")).to_be_visible()
    assert too_small(page) == []
    page.get_by_role("button", name=text("ui-demos"), exact=True).click()
    incident, rollout = "Partial connectivity: Multi-Paxos", "Roll out a bad release"
    for title in (incident, rollout):
        page.get_by_role("button", name=text("ui-picker-queue-demo", title=title)).click()
    assert too_small(page) + axe_violations(page) == []
    shot(page, "demo-picker")
    page.get_by_role("button", name=text("ui-picker-start")).click()

    expect(page.locator(".demo .source")).to_contain_text("EuroSys 2023")
    page.keyboard.press("a")
    caption = page.locator(".demo .caption")
    expect(caption).not_to_be_empty()
    first = caption.inner_text()
    page.keyboard.press("Space")
    expect(caption).not_to_have_text(first, use_inner_text=True)
    page.keyboard.press("Shift+Space")
    expect(caption).to_have_text(first, use_inner_text=True)
    while "not Omni-Paxos" not in (shown := caption.inner_text()):
        page.keyboard.press("PageDown")
        expect(caption).not_to_have_text(shown, use_inner_text=True)
    expect(page.get_by_role("button", name=text("ui-demo-up-next", title=rollout))).to_be_visible()
    assert too_small(page) == []
    page.keyboard.press("PageDown")
    expect(caption).to_contain_text("Release 1")
    page.keyboard.press("PageDown")
    expect(page.locator("[data-facts]")).to_contain_text("Rolling out shop:2")
    page.get_by_role("button", name=text("ui-demo-stop")).click()
    expect(caption).to_be_hidden()


def test_gallery_shows_every_demo_and_presents_the_current_cluster(
    dashboard: Page, run: str, shot: Shot
) -> None:
    page, demos = dashboard, known_demos()
    page.get_by_role("button", name=text("ui-present")).click()
    page.reload()
    cards = page.get_by_role("main").get_by_role("listitem")
    expect(cards).to_have_count(len(demos))
    expect(cards.locator("img")).to_have_count(len(demos))
    expect(cards.first).to_contain_text(localize(demos["kill-the-leader"].demo.about, "en"))
    expect(cards.first.locator("img")).to_have_js_property("naturalWidth", 560)
    shot(page, "gallery")
    page.get_by_role("button", name=text("ui-picker-live")).click()
    expect(page.locator(".present [data-replica]")).to_have_count(5)
    expect(page).to_have_url(re.compile(f"/r/{run}.*view=present"))
