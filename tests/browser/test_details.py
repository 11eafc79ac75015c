"""Details, the panels beside the stage, and the menus and notices of Explore."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.boxes import box_of
from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.server import ServerProcess

pytestmark = [
    pytest.mark.details,
    pytest.mark.run(scenario="classroom"),
    pytest.mark.look(width=1366, height=650),
]


@pytest.fixture
def explore(page: Page, server: ServerProcess, run: str) -> Page:
    """Open Explore with Details closed."""
    page.goto(f"{server.url}/r/{run}?view=overview")
    expect(page.locator("[data-state=leader]")).to_have_count(1)
    return page


def test_two_panels_fit_beside_the_stage_on_a_small_laptop(explore: Page) -> None:
    ui, stage = Dashboard(explore), explore.locator("[data-stage]")
    assert box_of(stage)["width"] == 1366
    assert box_of(stage)["height"] >= 395
    ui.header.get_by_role("button", name=text("ui-nav-details")).click()
    ui.open("spacetime")
    for part in ("[data-replica=s3] .disc", "[data-compute=c6]", ".work"):
        expect(stage.locator(part)).to_be_in_viewport(ratio=0.99)
    ui.open("faults")
    expect(ui.panel("faults").locator("button.row").nth(4)).to_be_in_viewport(ratio=1)
    assert box_of(stage)["width"] >= 380
    assert explore.evaluate("document.documentElement.scrollHeight") == 650
    assert explore.locator("#details").get_by_role("tab").count() <= 7
    assert len({box_of(tab)["y"] for tab in explore.locator("#details").get_by_role("tab").all()}) == 1
    explore.get_by_title(text("ui-close-panel", view=text("ui-panel-history"))).click()
    explore.locator("#details").get_by_role("tab", selected=True).press("Delete")
    expect(explore.locator("#details").get_by_role("tab")).to_have_count(0)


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
