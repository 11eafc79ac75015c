"""The stage's compute nodes: following a task, and acting on it by keyboard."""

from __future__ import annotations

import re
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewPage
from tests.browser.messages import NUMBER, pattern, text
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


def test_task_is_followed_from_the_queue_to_its_node(stage: Page, server: ServerProcess, run: str) -> None:
    send(server, run, type="submit-tasks", name="report", count=1, duration_ms=60_000)
    server.play_to(run, 21.9)
    task, queue = stage.locator("[data-task='default/report-0']"), stage.locator("[data-waiting]")
    task.click()
    name = task.locator("b").inner_text()
    binding = pattern("ui-cluster-queue-binding", task=name, node=re.compile(r"(c\d)"), slot=NUMBER)
    expect(queue).to_have_attribute("title", binding)
    node = binding.findall(" ".join(queue.inner_text().split()))[0][0]
    expect(stage.locator("table")).to_contain_text(f"{name} on {node}")

    server.play_to(run, 26)
    expect(queue).to_contain_text(
        text("ui-task-description", task=name, pod="report, 0.5 CPU, 256MiB", node=node, state="running")
    )
    expect(stage.locator(f"[data-compute={node}] [data-note=chosen]")).to_be_visible()
    expect(stage.locator("[data-note=scored]")).to_have_count(5)
    assert axe_violations(stage) == []


def test_scheduler_marks_its_replica_and_opens_its_menu(stage: Page, server: ServerProcess, run: str) -> None:
    leader = stage.locator("[data-replica][data-state=leader]").get_attribute("data-replica")
    scheduler = stage.locator("[data-actor=scheduler]")
    expect(scheduler).to_contain_text(text("work-actor-on-leader", node=leader))
    stage.locator(f"[data-node={leader}]").hover()
    expect(scheduler.locator(".hovered")).to_be_visible()
    scheduler.hover()
    expect(stage.locator(f".hovered[data-node={leader}]")).to_be_visible()
    scheduler.click()
    stage.get_by_role("menuitem", name=text("ui-action-kill"), exact=True).click()
    advance(stage, server, 0.5)
    expect(scheduler).to_contain_text(text("work-actor-needs-leader"))

    send(server, run, type="submit-tasks", count=1)
    advance(stage, server, 0.5)
    expect(stage.locator("[data-token]")).to_have_attribute("data-token", "api api")
    expect(stage.locator(".compute .hovered")).to_have_count(0)


def test_keyboard_reaches_every_task_and_deletes_one(stage: Page, server: ServerProcess) -> None:
    tasks, reached = stage.get_by_role("listbox", name=text("ui-task-list")), set()
    for _ in range(8):
        tasks.press("ArrowRight")
        reached.add(tasks.get_by_role("option", selected=True).get_attribute("data-task"))
    assert len(reached) == 8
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
