"""The stage's compute nodes: acting on a task by keyboard, and the fit of their text."""

from __future__ import annotations

import re
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewPage
from tests.browser.messages import text
from tests.browser.settling import advance, settled
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess

pytestmark = [pytest.mark.run(scenario="intro"), pytest.mark.look(width=1366, height=650)]
CUT_TEXTS = """(boxes) => boxes.filter((box) => {
    const [room, walker] = [box.getBoundingClientRect(), document.createTreeWalker(box, NodeFilter.SHOW_TEXT)];
    while (walker.nextNode()) {
        const range = new Range();
        range.selectNode(walker.currentNode);
        const { left, right, width } = range.getBoundingClientRect();
        if (width > 0 && (left < room.left - 1 || right > room.right + 1)) return true;
    }
    return false;
}).map((box) => box.textContent)"""


def send(server: ServerProcess, run: str, **command: Any) -> None:
    server.request("POST", f"/api/v1/runs/{run}/commands", {"id": command["type"], "command": command})


@pytest.fixture
def stage(page: Page, server: ServerProcess, run: str) -> Page:
    """Open the run, paused at 20 s, when its eight tasks are running."""
    server.play_to(run, 20)
    page.goto(f"{server.url}/r/{run}?view=overview")
    expect(page.locator(".task.running")).to_have_count(8)
    return page


def test_keyboard_reaches_every_task_and_deletes_one(stage: Page, server: ServerProcess) -> None:
    tasks, reached = stage.get_by_role("listbox", name=text("ui-task-list")), set()
    for _ in range(8):
        tasks.press("ArrowRight")
        reached.add(tasks.get_by_role("option", selected=True).get_attribute("data-task"))
    assert len(reached) == 8
    expect(stage.locator("[data-note=chosen]")).to_be_visible()
    assert axe_violations(stage) == []
    expect(stage.get_by_text(text("ui-overview-to-live"))).to_have_count(0)

    tasks.press("Enter")
    pod = tasks.get_by_role("option", selected=True).get_attribute("data-task")
    menu = stage.get_by_role("menu")
    expect(menu).to_contain_text(f"kubectl delete pod {pod.partition('/')[2]}")
    expect(menu.get_by_role("menuitem", name=text("ui-task-follow"))).to_be_focused()
    menu.get_by_role("menuitem", name=text("ui-task-delete")).click()
    expect(stage.locator(".toast")).to_be_visible()
    advance(stage, server, 40)
    expect(stage.locator(f"[data-task='{pod}']")).to_have_count(0)


@pytest.mark.parametrize(("language", "width"), [("en", 1366), ("zh", 1024)])
def test_real_text_fits_the_boxes_of_the_layout(
    new_page: NewPage, server: ServerProcess, run: str, language: str, width: int
) -> None:
    server.play_to(run, 20)
    send(server, run, type="kill-node", node="c2")
    send(server, run, type="submit-tasks", count=12, cpu_milli=2000, duration_ms=60_000)
    server.play_to(run, 28)
    page = new_page(width, 650, reduced_motion="reduce")
    page.goto(f"{server.url}/r/{run}?view=overview&lang={language}")
    expect(settled(page).locator("[data-note=failure]")).to_be_visible()
    expect(page.locator("html")).to_have_attribute("lang", re.compile(language))
    page.evaluate("document.fonts.ready")
    assert page.locator(".compute [data-fitted]").evaluate_all(CUT_TEXTS) == []
