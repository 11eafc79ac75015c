"""The space-time diagram and the client operations view."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import box_of
from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import NUMBER, pattern, starting, text
from tests.support.server import ServerProcess
from tests.support.spacetime_diagram import DIAGRAM

pytestmark = pytest.mark.run(scenario="classroom")

GROUPS = f"document.querySelector('.paper')?.ariaLabel?.match(/{DIAGRAM.pattern}/)"
MESSAGES = f"(arg) => parseInt({GROUPS}?.[3].replaceAll(',', '') ?? '0')"


@pytest.fixture
def diagram(page: Page, server: ServerProcess, run: str) -> Dashboard:
    """Open the space-time diagram of this test's run, paused at 12 s."""
    server.play_to(run, 12)
    page.goto(f"{server.url}/r/{run}?panel=spacetime")
    ui = Dashboard(page)
    ui.wait_leader()
    return ui


def region(ui: Dashboard, name: str) -> Locator:
    return ui.page.locator("section").and_(ui.page.get_by_role("region", name=name, exact=True))


def visible_range(ui: Dashboard) -> tuple[float, float, int]:
    """Read the start (s), end (s) and message count from the diagram's accessible name."""
    label = ui.page.get_by_role("img", name=DIAGRAM).get_attribute("aria-label") or ""
    result = DIAGRAM.search(label)
    assert result is not None, label
    start, end, messages = (group.replace(",", "") for group in result.groups())
    return float(start), float(end), int(messages)


def hover_until(ui: Dashboard, words: re.Pattern[str]) -> Locator:
    """Sweep the pointer over the diagram until a tooltip matches `words`, and return the tooltip."""
    box = box_of(ui.page.locator(".paper"))
    tip = ui.page.get_by_role("tooltip").filter(has_text=words)
    for x in range(int(box["width"] * 0.5), int(box["width"] * 0.9), 9):
        for y in range(80, int(box["height"]) - 40, 13):
            ui.page.mouse.move(box["x"] + x, box["y"] + y)
            if tip.count() > 0:
                return tip
    raise AssertionError(f"nothing in the diagram says {words!r}")


def test_selected_views_are_stored_in_the_url(dashboard: Page) -> None:
    ui = Dashboard(dashboard)
    history = dashboard.get_by_role("tab", name=text("ui-panel-history"))
    history.click()
    expect(region(ui, text("ui-view-spacetime"))).to_be_visible()
    dashboard.get_by_role("button", name=text("ui-view-operations"), exact=True).click()
    expect(dashboard).to_have_url(re.compile("panel=operations"))
    dashboard.reload()
    expect(history).to_have_attribute("aria-selected", "true")
    history.press("ArrowLeft")
    expect(ui.panel("clients")).to_be_visible()
    expect(dashboard.get_by_role("tab", name=text("ui-panel-clients"))).to_be_focused()
    dashboard.keyboard.press("ArrowRight")
    expect(ui.panel("operations")).to_be_visible()
    dashboard.keyboard.press("1")
    expect(dashboard.locator("#region-panel")).to_have_count(0)
    expect(dashboard).not_to_have_url(re.compile("panel="))
    dashboard.keyboard.press("Shift+4")
    expect(ui.panel("events")).to_have_count(0)
    expect(dashboard).to_have_url(re.compile("side="))
    dashboard.keyboard.press("Shift+1")
    expect(ui.panel("events")).to_be_visible()


def test_the_diagram_zooms_and_moves_the_cursor(
    diagram: Dashboard, server: ServerProcess, run: str, shot: Shot
) -> None:
    ui, page = diagram, diagram.page
    ui.wait_for(MESSAGES + " > 100")
    # Each lane is a node that can be selected and acted on.
    page.get_by_role("group", name=text("ui-diagram-lanes")).get_by_role(
        "button", name="s1", exact=True
    ).click()
    page.keyboard.press("k")
    expect(ui.toast(text("ui-toast-kill-node", node="s1"))).to_be_visible()
    server.play_to(run, 14)
    ui.wait_event(text("event-node-killed", node="s1"))
    ui.wait_until(14)
    page.keyboard.press("0")
    ui.wait_for(f"() => parseFloat({GROUPS}?.[1]) === 0")
    start, end, everything = visible_range(ui)
    assert start == 0
    assert end > ui.now_s()
    assert everything > 300
    shot(page, "spacetime-whole")
    for _ in range(4):
        page.keyboard.press("+")
    ui.wait_for(MESSAGES + " < arg / 2", everything)

    # Hovering over a message shows its causes. Clicking moves the cursor to when it is in flight.
    tip = hover_until(ui, pattern("event-message-sent", src=..., kind=..., dst=...))
    cones = [pattern("ui-diagram-cone", past=NUMBER, future=future).pattern for future in (1, NUMBER)]
    expect(tip).to_contain_text(re.compile("|".join(cones)))
    shot(page, "spacetime-causes")
    page.mouse.down()
    page.mouse.up()
    expect(ui.playback).to_contain_text(pattern("ui-ago", span=...))
    arrivals = (pattern("ui-message-arrives", span=...).pattern, pattern("ui-message-arriving").pattern)
    expect(ui.panel("inspector")).to_contain_text(re.compile("|".join(arrivals)))
    # The list shows the same entries, newest first. Zoom out, because this range may have one entry or none.
    page.keyboard.press("m")
    page.keyboard.press("0")
    table = page.get_by_role("group", name=text("ui-diagram-table")).get_by_role("table")
    before = ui.now_s()
    table.locator("tbody tr").nth(100).get_by_role("button").first.click()
    ui.wait_for(
        "(before) => parseFloat(document.querySelector('.playback .clock').textContent) < before", before
    )
    page.keyboard.press("m")
    page.keyboard.press("l")
    expect(ui.playback).not_to_contain_text(pattern("ui-ago", span=...))


def test_operations_are_shown_as_bars_and_as_a_table(diagram: Dashboard, shot: Shot) -> None:
    ui, page = diagram, diagram.page
    page.keyboard.press("3")
    some = re.compile("[1-9][0-9,]*")
    expect(page.locator(".paper")).to_have_attribute(
        "aria-label", starting("ui-operations-summary", count=some, clients=some)
    )
    keys = page.get_by_role("combobox", name=text("ui-operations-key"), exact=True)
    option = keys.locator("option").nth(1)
    name = (option.get_attribute("value") or "").strip()
    keys.select_option(name)
    panel = region(ui, text("ui-view-operations"))
    shot(page, "operations")
    page.keyboard.press("m")
    rows = panel.get_by_role("table").locator("tbody tr")
    expect(rows.first).to_contain_text(name)
    rows.first.get_by_role("button").click()
    detail = page.get_by_role("region", name=text("ui-operation"), exact=True)
    expect(detail).to_contain_text(text("ui-op-entries"))
    invocation = detail.get_by_role("button", name=re.compile(f"^{text('ui-op-invoked')} #"))
    invocation.click()
    expect(ui.playback).to_contain_text(pattern("ui-ago", span=...))
