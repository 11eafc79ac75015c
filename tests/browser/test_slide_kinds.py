"""Slides that are a chart, the Messages diagram or a live experiment."""

from __future__ import annotations

from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewPage, Shot
from tests.browser.messages import text
from tests.browser.settling import advance, settled, shown_run
from tests.support.server import ServerProcess

DOWN = ".slide [data-state=down]"
WRITE = {"type": "put-key", "client": "w1", "key": "x", "value": "7"}
LIVE = {
    "at_us": 9_500_000,
    "heading": "Can five replicas lose two?",
    "caption": "One is down. What happens next?",
    "subject": {"parts": ["replicas"]},
    "actions": [WRITE, {"type": "kill-node", "node": "s2"}],
}
DIAGRAM = {"at_us": 11_500_000, "heading": "One write", "caption": "Two round trips.", "diagram": {}}
CHART = {"at_us": 11_500_000, "heading": "Latency", "caption": "Steady.", "chart": {"name": "write-latency"}}


@pytest.fixture
def recording(server: ServerProcess) -> str:
    run = server.create_run(scenario="explore", playing=False)
    for number, (at_s, command) in enumerate([(4, {"type": "kill-node", "node": "s1"}), (10, WRITE)]):
        server.play_to(run, at_s)
        server.request("POST", f"/api/v1/runs/{run}/commands", {"id": str(number), "command": command})
    server.play_to(run, 12)
    talk = {"title": "Kinds", "steps": [{"play_us": 0, **step} for step in (LIVE, DIAGRAM, CHART)]}
    return str(server.request("POST", f"/api/v1/runs/{run}/talks", {"talk": talk})["recording"])


def press(page: Page, key: str) -> None:
    page.keyboard.press(key)
    settled(page, or_playing=True)


def button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def test_clicker_performs_the_actions_and_returning_starts_afresh(
    new_page: NewPage, server: ServerProcess, recording: str, shot: Shot
) -> None:
    page = new_page(1366, 768)
    page.goto(f"{server.url}/?view=present&demo=run.{recording}")
    upcoming = page.locator("[data-live-actions] [aria-current=step]")
    expect(upcoming).to_have_text("Write x=7")
    assert shown_run(page) == recording

    press(page, "PageDown")
    expect(upcoming).to_have_text("Kill s2")
    advance(page, server, 1)
    expect(page.locator("[data-live-actions]").get_by_role("status")).to_contain_text("x=7")
    shot(page, "live")
    page.reload()
    expect(upcoming).to_have_text("Kill s2")
    press(settled(page), " ")
    expect(page.locator(DOWN)).to_have_count(2)
    expect(upcoming).to_have_count(0)

    press(page, "PageDown")
    expect(page.locator("[data-diagram]")).to_contain_text("accepted")
    shot(page, "diagram")
    press(page, "PageUp")
    expect(upcoming).to_have_text("Write x=7")
    expect(page.locator(DOWN)).to_have_count(1)
    assert shown_run(page) == recording


def test_author_prepares_actions_by_acting_on_the_slide(
    new_page: NewPage, server: ServerProcess, recording: str, shot: Shot
) -> None:
    page = new_page()
    page.goto(f"{server.url}/r/{recording}?view=demos")
    page.get_by_role("button", name=f"{text('ui-demo-edit')}: Kinds").first.click()

    def add(kind: str) -> None:
        button(page, text("slide-add")).click()
        page.get_by_role("menuitem", name=text(f"slide-new-{kind}")).click()

    def stored() -> Any:
        settled(page)
        return server.request("GET", f"/api/v1/runs/{recording}/talk")["talk"]["steps"]

    add("live")
    button(page, text("slide-prepare")).click()
    for node in ("s3", "s4"):
        page.locator(f"main > .stage button[data-node={node}]").click()
        page.get_by_role("menuitem", name=text("ui-action-kill")).click()
        expect(page.locator("[data-live-actions] li").last).to_contain_text(f"Kill {node}")
    expect(page.locator(DOWN)).to_have_count(3)
    shot(page, "rehearsal")
    button(page, text("ui-demo-done")).click()
    button(page, text("slide-remove-action")).click()
    page.get_by_role("menuitem", name="1. Kill s3").click()
    assert stored()[1]["actions"] == [{"type": "kill-node", "node": "s4"}]
    expect(page.locator(DOWN)).to_have_count(1)
    shot(page, "editor-live")

    add("diagram")
    button(page, text("slide-range-diagram")).click()
    page.get_by_label(text("slide-range-seconds")).fill("6")
    page.keyboard.press("Enter")
    assert stored()[2]["diagram"] == {"span_us": 6_000_000}
    expect(page.locator(".stage [data-diagram]")).to_contain_text("promise")
    shot(page, "editor-diagram")

    add("chart")
    page.get_by_role("menuitem", name=text("chart-title-write-latency")).click()
    assert stored()[3]["chart"] == {"name": "write-latency", "scope": "", "span_us": 0}
    for place in (".stage", "[aria-selected=true] .thumbnail"):
        expect(page.locator(f"{place} [data-chart] canvas")).to_be_visible()
    shot(page, "editor-chart")
