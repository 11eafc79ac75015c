"""A paused page stops drawing, says what it shows, and wakes for every change."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, Route, expect

from tests.browser.boxes import resize
from tests.browser.conftest import NewPage
from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, text
from tests.browser.settling import advance, settled
from tests.patience import eventually
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")


def test_settled_page_has_drawn_each_change(dashboard: Page, server: ServerProcess) -> None:
    ui = Dashboard(dashboard)
    first, canvas = ui.leader(), ui.playback.locator("canvas")
    dashboard.get_by_role("button", name=text("ui-overview-kill-leader")).click()
    advance(dashboard, server, 15)
    assert ui.leader() not in ("", first)
    ui.time.press("Home")
    settled(dashboard)
    assert (ui.leader(), ui.time.get_attribute("aria-valuenow")) == ("", "0")
    for change in (lambda: dashboard.keyboard.press("t"), lambda: resize(dashboard, 1200, 800)):
        before = canvas.evaluate("(canvas) => canvas.toDataURL()")
        change()
        settled(dashboard)
        assert canvas.evaluate("(canvas) => canvas.toDataURL()") != before


def test_share_is_disabled_until_the_run_is_known(new_page: NewPage, server: ServerProcess, run: str) -> None:
    held: list[Route] = []
    page = new_page()
    page.route(f"**/api/v1/runs/{run}", lambda route: route.continue_() if held else held.append(route))
    with page.expect_request(f"**/api/v1/runs/{run}"):
        page.goto(f"{server.url}/r/{run}")
    share = page.get_by_role("button", name=text("ui-nav-share"), exact=True)
    expect(page.locator("html[data-page-state~=request]")).to_be_attached()
    expect(share).to_be_disabled()
    eventually(lambda: page.evaluate("true") and held, "the request is held")
    held[0].continue_()
    expect(share).to_be_enabled()


def test_toast_and_caption_follow_the_clock(new_page: NewPage, server: ServerProcess, run: str) -> None:
    page = new_page(reduced_motion="reduce")
    page.clock.install()
    page.goto(f"{server.url}/r/{run}")
    page.get_by_role("button", name=text("ui-overview-kill-leader")).press("Enter")
    expect(page.locator(".toast")).to_have_count(1)
    page.clock.fast_forward(6_000)
    assert settled(page).locator(".toast").count() == 0
    page.goto(f"{server.url}/?lesson=parts")
    step = page.locator(".lesson[data-phase=step]")
    expect(step).to_be_visible()
    settled(page).keyboard.press("a")
    page.clock.fast_forward("02:00")
    expect(step).to_contain_text(pattern("ui-lesson-step", step=2, steps=...))
