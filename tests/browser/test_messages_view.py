"""The Messages view. `messages_view.svelte.test.ts` checks what it draws."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import NUMBER, pattern, text
from tests.browser.settling import advance, settled
from tests.support.server import ServerProcess
from tests.support.spacetime_diagram import DIAGRAM

DRAWING = ".paper svg"


@pytest.fixture
def election(page: Page, server: ServerProcess, run: str) -> Dashboard:
    """Open Messages after the first leader has been killed and replaced."""
    page.goto(f"{server.url}/r/{run}?panel=messages")
    ui = Dashboard(page)
    # Each lane is a machine that can be selected and acted on.
    lanes = page.get_by_role("group", name=text("ui-diagram-lanes"))
    lanes.get_by_role("button", name="s1", exact=True).click()
    page.keyboard.press("k")
    expect(ui.toast(text("ui-toast-kill-node", node="s1"))).to_be_visible()
    advance(page, server, 10)
    return ui


def visible_range(page: Page) -> tuple[float, float, int]:
    """Read the start (s), end (s) and message count from the diagram's accessible name."""
    label = settled(page).get_by_role("img", name=DIAGRAM).get_attribute("aria-label") or ""
    result = DIAGRAM.search(label)
    assert result is not None, label
    start, end, messages = (group.replace(",", "") for group in result.groups())
    return float(start), float(end), int(messages)


def test_a_promise_can_be_read_by_pointer_and_by_keyboard(election: Dashboard, shot: Shot) -> None:
    page = election.page
    expect(page.locator(f"{DRAWING} .heading")).to_have_count(5)
    expect(page.locator("[data-step-line=consensus]")).to_be_visible()
    shot(page, "messages")
    sentence = pattern("ui-diagram-message", src=..., dst=..., label=..., at=NUMBER, outcome=...)
    page.locator(f"{DRAWING} .label", has_text="promise").first.hover()
    expect(page.get_by_role("tooltip")).to_have_text(sentence)
    page.mouse.down()
    page.mouse.up()
    selected = election.panel("messages").get_by_role("status").filter(has_text=sentence)
    expect(selected).to_contain_text("promise")
    expect(election.playback).to_contain_text(pattern("ui-ago", span=...))

    before = election.now_s()
    page.keyboard.press("m")
    rows = page.get_by_role("table", name=text("ui-diagram-table")).locator("tbody tr")
    rows.filter(has_text="accepted").last.get_by_role("button").press("Enter")
    expect(selected).to_contain_text("accepted")
    assert election.now_s() > before


def test_the_diagram_zooms_and_shows_the_background_on_request(election: Dashboard) -> None:
    page = election.page
    opening = visible_range(page)
    page.keyboard.press("0")
    start, end, main = visible_range(page)
    assert start == 0
    assert end > election.now_s()
    page.get_by_role("button", name=text("ui-diagram-heartbeats")).click()
    assert visible_range(page)[2] > main
    page.get_by_role("button", name=text("ui-diagram-heartbeats")).click()
    page.keyboard.press("+")
    assert visible_range(page)[0] > 0
    page.get_by_role("combobox", name=text("ui-diagram-axis")).select_option("subject")
    assert visible_range(page) == opening


def test_a_key_is_checked_and_its_violation_explained(page: Page, server: ServerProcess) -> None:
    run = server.request("POST", "/api/v1/traces/timed-out-recorded-as-failed/open", {})["run"]
    page.goto(f"{server.url}/r/{run}?panel=operations")
    view = Dashboard(page).panel("messages")
    page.get_by_role("combobox", name=text("ui-operations-key")).select_option("k1")
    expect(view).to_contain_text(text("ui-operations-invalid", key="k1"))
    view.get_by_role("button", name=text("ui-operations-why")).click()
    detail = page.get_by_role("region", name=text("ui-operation"), exact=True)
    expect(detail).to_contain_text(text("ui-op-illegal"))
    expect(page.locator(f"{DRAWING} .bar .selected")).to_have_count(1)

    page.keyboard.press("m")
    rows = page.get_by_role("table", name=text("ui-operations-table")).locator("tbody tr")
    rows.filter(has_text="put k1").first.get_by_role("button").click()
    expect(detail).not_to_contain_text(text("ui-op-illegal"))
    before = Dashboard(page).now_s()
    detail.get_by_role("button", name=re.compile(f"^{text('ui-op-invoked')} #")).click()
    settled(page)
    assert Dashboard(page).now_s() < before


def test_an_embed_of_the_former_panel_still_shows_every_message(
    page: Page, server: ServerProcess, run: str
) -> None:
    server.play_to(run, 12)
    page.goto(f"{server.url}/embed/{run}?view=spacetime&from=10&to=12")
    for topic in ("heartbeats", "traffic", "kubernetes"):
        expect(page.get_by_role("button", name=text(f"ui-diagram-{topic}"), pressed=True)).to_be_visible()
    assert visible_range(page)[2] > 100
