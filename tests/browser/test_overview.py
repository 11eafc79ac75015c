"""The default view: what a newcomer sees and can do without the docs."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import box_of
from tests.browser.conftest import Shot
from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import advance
from tests.browser.stage import Stage
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess

pytestmark = [
    pytest.mark.run(scenario="intro"),
    pytest.mark.look(width=1366, height=650),
]

FIRST_SCREEN = """() => {
    const visible = (element) => element.checkVisibility() && element.closest('.sr') === null;
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) {
        if (walker.currentNode.data.trim() && visible(walker.currentNode.parentElement)) texts.push(walker.currentNode);
    }
    const { width, height } = document.querySelector('[data-stage]').getBoundingClientRect();
    return {
        // Log entries, events, message labels and responses are data, which changes all the time.
        words: texts.filter((node) => !node.parentElement.closest('table, [data-stream], .summary, .task, .packet, .client'))
            .flatMap((node) => node.data.match(/\\S*[\\p{L}\\d]\\S*/gu) ?? []).length,
        smallest_px: Math.min(...texts.map((node) => parseFloat(getComputedStyle(node.parentElement).fontSize))),
        cluster_share: (width * height) / (innerWidth * innerHeight),
        scrolls: document.documentElement.scrollHeight > innerHeight || document.documentElement.scrollWidth > innerWidth,
    };
}"""
COVERED = """(notice) => [...document.querySelectorAll('[data-stage], [data-narration], button')].filter((one) => {
    const [a, b] = [notice.getBoundingClientRect(), one.getBoundingClientRect()];
    return !notice.contains(one) && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}).map((one) => one.textContent)"""


@pytest.fixture
def overview(page: Page, server: ServerProcess, run: str) -> Page:
    """Open the overview, paused at 20 s, when the scenario's own tasks are running."""
    server.play_to(run, 20)
    page.goto(f"{server.url}/r/{run}?view=overview")
    expect(page.locator(".task.running")).to_have_count(8)
    return page


def button(page: Page, message_id: str, **arguments: object) -> Locator:
    return page.get_by_role("button", name=text(message_id, **arguments), exact=True)


def test_first_screen_is_simple_and_fits_a_small_laptop(overview: Page, shot: Shot) -> None:
    expect(overview.locator(".countdown")).to_have_count(4)
    expect(overview.locator("[data-property=scalability]")).to_contain_text(
        text("ui-unit-messages-per-entry")
    )
    shot(overview, "overview")
    measured = overview.evaluate(FIRST_SCREEN)
    assert not measured["scrolls"]
    assert measured["cluster_share"] >= 0.5
    assert measured["words"] <= 190
    assert measured["smallest_px"] >= 11.9

    overview.locator("[data-property=fault-tolerance] button").press("Enter")
    expect(overview.get_by_text(text("property-fault-tolerance"))).to_be_visible()
    assert axe_violations(overview) == []
    button(overview, "ui-nav-share").click()
    with overview.expect_download() as saved:
        button(overview, "ui-share-svg-save").click()
    gaps = re.findall(r'stroke-dasharray="[\d.]+[ ,]([\d.]+)"', saved.value.path().read_text())
    assert [round(float(gap)) for gap in gaps].count(201) == 4, (
        "each timer is an arc of a circle of radius 32"
    )


def test_notices_cover_nothing_and_the_stage_keeps_its_place(page: Page, server: ServerProcess) -> None:
    stage = Stage(page, server, "explore")
    places = [page.locator("[data-stage]"), stage.button("ui-overview-kill-leader")]
    before = list(map(box_of, places))
    stage.button("ui-overview-partition").click()
    stage.send("kill-node", node="c1")
    expect(stage.button("ui-overview-restart-one", node="c1")).to_be_visible()
    page.locator(".toast:visible").hover()
    assert list(map(box_of, places)) == before
    page.locator(".toast .text").evaluate("(text) => text.append(' A long notice.'.repeat(40))")
    assert page.locator(".toast").evaluate(COVERED) == []


def test_events_point_at_their_nodes_and_problems_offer_repairs(page: Page, server: ServerProcess) -> None:
    stage = Stage(page, server, "explore")
    stage.send("put-key", client="w1", key="x", value="7")
    stage.advance(3)
    stage.send("kill-node", node="s1")
    stage.advance(8)
    rows = page.locator("[data-stream] > li")
    expect(rows).to_contain_text(
        ["became the leader", "began an election", "s1 was killed", "x=7 took effect", "submitted on w1"]
    )
    rows.first.get_by_role("button").first.click()
    won = server.request("GET", f"/api/v1/runs/{stage.run}/entries?type=leader-elected")["entries"][-1]
    expect(rows.first).to_contain_text(
        "with the promises of {}, {} and {}.".format(*sorted(won["promised_by"]))
    )
    killed = rows.filter(has_text="s1 was killed")
    killed.hover()
    expect(page.locator("[data-stage] .hovered")).to_have_attribute("data-node", "s1")
    killed.get_by_role("button").first.click()
    expect(rows.first).to_contain_text(text("reason-kill-node"))
    expect(page.locator("[data-status]")).to_contain_text("No working leader")

    stage.button("ui-overview-to-live").click()
    page.locator("[data-tab=events]").press("ArrowRight")
    page.locator("[data-problem] [data-repair]").press("Enter")
    expect(page.locator("[data-events-card]")).to_contain_text(text("stream-no-problems"))
    expect(page.locator("[data-events-card] :focus")).to_have_count(1)


def test_details_is_restored_by_back_and_forward(overview: Page, server: ServerProcess, run: str) -> None:
    stage, panels = overview.locator("[data-stage]"), overview.locator("[data-panel=state]")
    too_large = {"type": "submit-tasks", "name": "big", "count": 1, "cpu_milli": 64_000}
    server.request("POST", f"/api/v1/runs/{run}/commands", {"id": "big", "command": too_large})
    advance(overview, server, 10)
    button(overview, "ui-cluster-queue-why").click()
    expect(stage).to_contain_text("6 Insufficient cpu")
    button(overview, "ui-cluster-queue-details").click()
    expect(panels).to_contain_text("0/6 nodes are available")
    overview.go_back()
    expect(panels).to_be_hidden()
    overview.go_forward()
    expect(panels).to_be_visible()

    button(overview, "ui-nav-details").click()
    expect(overview).not_to_have_url(re.compile("panel=|pod="))
    go_to(overview, "ui-present")
    expect(overview).to_have_url(re.compile("view=demos"))
    overview.go_back()
    expect(stage).to_be_visible()


def test_first_kill_by_keyboard_is_announced_and_keeps_the_focus(
    overview: Page, server: ServerProcess
) -> None:
    status, announcement = overview.locator("[data-status] p"), overview.locator("[data-status-announcement]")
    expect(status).to_contain_text(text("ui-overview-invitation"))
    expect(announcement).not_to_contain_text(text("ui-overview-invitation"))

    kill = button(overview, "ui-overview-kill-leader")
    kill.press("Enter")
    expect(announcement).to_contain_text("No working leader")
    expect(kill).to_be_disabled()
    expect(kill).to_be_focused()
    overview.keyboard.press("Enter")

    advance(overview, server, 10)
    expect(announcement).to_have_text(re.compile(r"s\d is down; s\d is the leader"))
    expect(kill).to_be_enabled()
    button(overview, "ui-overview-restart-one", node=announcement.text_content()[:2]).press("Enter")
    expect(kill).to_be_focused()
    advance(overview, server, 5)
    expect(status).to_contain_text(text("ui-overview-healthy", q2=3, members=5))
