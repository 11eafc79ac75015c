"""Details, which takes the stage's place, and the menus and notices of Explore."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.boxes import box_of
from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.server import ServerProcess

pytestmark = [
    pytest.mark.run(scenario="classroom"),
    pytest.mark.look(width=1366, height=650),
]


@pytest.fixture
def explore(page: Page, server: ServerProcess, run: str) -> Page:
    """Open Explore with Details closed."""
    page.goto(f"{server.url}/r/{run}?view=overview")
    expect(page.locator("[data-state=leader]")).to_have_count(1)
    return page


def test_each_view_takes_the_stages_place_and_nothing_else_moves(explore: Page) -> None:
    ui, stage = Dashboard(explore), explore.locator("[data-stage]")
    around = (ui.header.get_by_role("button", name=text("ui-nav-details")), ui.properties, ui.time)
    ui.select("s3")
    before = [box_of(part) for part in around]
    assert box_of(stage)["height"] >= 395
    around[0].click()
    expect(ui.panel("messages")).to_be_visible()
    for view in ("charts", "state", "events", "checks", "messages"):
        explore.locator("#details").get_by_role("tab", selected=True).first.press("ArrowRight")
        expect(explore.locator("[data-panel], [data-stage]")).to_have_attribute("data-panel", view)
        assert box_of(ui.panel(view))["width"] >= 1330
        assert [box_of(part) for part in around] == before
        assert explore.evaluate("document.documentElement.scrollHeight") == 650
    explore.go_back()
    expect(ui.panel("checks")).to_be_visible()

    # The selection carries over in both directions.
    expect(ui.inspector.get_by_role("heading")).to_contain_text("s3")
    ui.section("keys")
    explore.reload()
    expect(explore.locator("[data-section=keys]")).to_have_attribute("aria-pressed", "true")
    ui.section("nodes").get_by_role("button", name="c2").press("Enter")
    explore.get_by_role("button", name=text("ui-back-to-stage")).press("Enter")
    expect(around[0]).to_be_focused()
    expect(ui.node("c2")).to_have_attribute("aria-pressed", "true")


def test_menu_shows_the_whole_of_a_long_run_and_opens_at_its_button(
    explore: Page, server: ServerProcess, run: str
) -> None:
    ui = Dashboard(explore)
    server.play_to(run, 100)
    expect(ui.clock).to_have_text("100.0")
    expect(ui.playback.locator("canvas")).to_have_count(1)
    bar = box_of(ui.time)
    assert bar["y"] + bar["height"] <= 650
    explore.get_by_role("button", name=text("ui-transport-more")).click()
    explore.get_by_role("menuitem", name=text("ui-time-show-whole")).click()
    settled(explore)
    ui.time.click(position={"x": bar["width"] / 10, "y": 36})
    expect(ui.clock).to_have_text("10.6")

    button = explore.get_by_role("button", name=text("ui-transport-more"))
    button.press("Enter")
    menu, anchor = box_of(explore.get_by_role("menu")), box_of(button)
    assert menu["x"] == pytest.approx(anchor["x"], abs=8)
    assert menu["y"] + menu["height"] == pytest.approx(anchor["y"], abs=8)


@pytest.mark.look(width=390, height=750)
def test_phone_scrolls_to_the_result_of_an_action(explore: Page) -> None:
    explore.get_by_role("button", name=text("ui-cluster-add-task")).click()
    queue = box_of(explore.locator("[data-waiting='1']"))
    button = box_of(explore.get_by_role("button", name=text("ui-cluster-add-task")))
    assert queue["y"] >= button["y"] + button["height"] > 0
    assert queue["y"] + queue["height"] <= box_of(explore.get_by_role("contentinfo"))["y"]
    explore.get_by_role("button", name=text("ui-overview-kill-leader")).click()
    expect(explore.locator("[data-replica][data-state=down] .disc")).to_be_in_viewport()


def test_challenge_opens_on_its_subject_and_keeps_the_stage_size(page: Page, server: ServerProcess) -> None:
    run = server.request("POST", "/api/v1/challenges/make-room/open", {})["run"]
    page.goto(f"{server.url}/r/{run}?view=overview")
    hint, stage = page.get_by_role("button", name=text("ui-challenge-hint")), page.locator("[data-stage]")
    expect(hint).to_be_visible()
    expect(stage.locator("[data-compute]")).to_have_count(4)
    expect(page.locator("#details").get_by_role("tab")).to_have_count(0)
    expect(page.get_by_role("button", name=text("ui-overview-kill-leader"))).to_have_count(0)
    before = box_of(stage)
    hint.click()
    expect(hint).to_have_attribute("aria-expanded", "true")
    assert box_of(stage) == before
    expect(Dashboard(page).menu_item("c1", text("ui-action-drain"))).to_be_enabled()
