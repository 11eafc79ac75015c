"""Whatever the stage draws can be acted on by mouse, touch and keyboard, without Details."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.boxes import box_of
from tests.browser.conftest import NewPage, Shot
from tests.browser.messages import text
from tests.browser.settling import caught_up
from tests.browser.stage import Point, Stage, centre
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess

pytestmark = pytest.mark.look(width=1366, height=650)
OpenStage = Callable[..., Stage]


@pytest.fixture
def open_stage(page: Page, server: ServerProcess) -> OpenStage:
    return lambda scenario="explore", **settings: Stage(page, server, scenario, **settings)


@pytest.fixture
def phone(new_page: NewPage, server: ServerProcess) -> Stage:
    return Stage(new_page(390, 750, has_touch=True, is_mobile=True), server, "explore")


def test_message_that_was_just_sent_can_be_held_duplicated_and_dropped(
    page: Page, open_stage: OpenStage, shot: Shot
) -> None:
    stage = open_stage()
    requests, held = stage.request_in_flight(), page.locator("[data-held]")
    page.mouse.click(*centre(requests))
    expect(stage.menu).to_contain_text("x=7")
    shot(page, "actions-message")
    stage.item("ui-action-hold").click()
    page.mouse.click(*centre(held))
    stage.item("stage-duplicate-message").click()
    expect(requests).to_have_count(2)
    page.mouse.click(*centre(held))
    stage.item("ui-action-release").click()
    expect(held).to_have_count(0)
    page.mouse.click(*centre(requests.last))
    stage.item("stage-drop-message").click()
    expect(requests).to_have_count(1)
    page.mouse.click(*centre(requests))
    stage.item("stage-deliver-message").click()
    expect(requests).to_have_count(0)


@pytest.mark.real_time
def test_moving_message_is_held_while_its_menu_is_open(page: Page, open_stage: OpenStage) -> None:
    stage = open_stage()
    page.mouse.move(*centre(stage.request_in_flight()))
    stage.play(speed=0.05)
    expect(page.locator("[data-packet]")).to_have_count(0)
    page.mouse.down()
    page.mouse.up()
    expect(page.locator("[data-held]")).to_have_count(1)
    expect(stage.menu).to_contain_text("x=7")
    page.keyboard.press("Escape")
    expect(page.locator("[data-held]")).to_have_count(0)


def test_pointer_partitions_cuts_heals_and_isolates(page: Page, open_stage: OpenStage, shot: Shot) -> None:
    stage = open_stage()
    stage.drag(*stage.line_under_s1())
    expect(page.locator(".replica.apart")).to_have_attribute("data-replica", "s1")
    expect(page.locator("[data-replica=s1]")).to_have_attribute("data-state", "stale")
    expect(page.locator("[data-caption=cut-off]")).to_have_text(text("stage-side-cut-off", count=1, all=5))
    shot(page, "actions-partition")
    page.mouse.click(
        *page.locator("path.barrier").evaluate(
            """(line) => {
                const { x, y } = line.getPointAtLength(50).matrixTransform(line.getScreenCTM());
                return [x, y];
            }"""
        )
    )
    expect(page.locator(".replica.apart")).to_have_count(0)

    x, y = stage.between("s3", "s4")
    cut = page.locator("[data-cut]")
    stage.drag((x, y - 15), (x, y + 25))
    expect(cut).to_have_attribute("data-cut", "s3 s4")
    page.mouse.click(*centre(cut))
    expect(cut).to_have_count(0)
    page.mouse.click(x, y)
    stage.item("ui-action-cut-one", src="s4", dst="s3").click()
    expect(cut).to_have_text("only s3→s4")
    shot(page, "actions-cut")

    for node in ("s2", "s3", "w2"):
        stage.node(node).click(modifiers=["Shift"])
    stage.node("s3").click()
    stage.item("ui-action-on-many", act=text("ui-action-isolate"), count=3).click()
    expect(page.locator(".replica.apart, .client.apart")).to_have_count(3)


def test_everything_works_by_keyboard(page: Page, open_stage: OpenStage) -> None:
    stage, keys = open_stage(), page.keyboard
    stage.network.focus()
    keys.press("Tab")
    expect(stage.node("w1")).to_be_focused()
    keys.press("ArrowRight")
    keys.press("Enter")
    keys.press("Escape")
    expect(stage.node("w2")).to_be_focused()

    request = stage.request_in_flight()
    stage.network.press("Enter")
    expect(stage.item("stage-messages")).to_be_focused()
    keys.press("Enter")
    stage.menu.get_by_role("menuitem", name="x=7").press("Enter")
    stage.item("stage-drop-message").press("Enter")
    expect(request).to_have_count(0)
    expect(stage.network).to_be_focused()

    keys.press("Enter")
    stage.item("ui-fault-form", title=text("fault-partition")).press("Enter")
    stage.menu.get_by_role("checkbox", name="s3").press("Space")
    stage.menu.get_by_role("button", name=text("ui-fault-begin")).press("Enter")
    expect(page.locator(".replica.apart")).to_have_attribute("data-replica", "s3")

    stage.node(stage.replicas("follower")[0]).press("Enter")
    expect(stage.menu).to_be_visible()
    assert axe_violations(page) == []
    stage.item("stage-time-out").press("Enter")
    expect(page.locator("[data-replica][data-state=candidate]")).to_have_count(1)


def test_finger_writes_taps_draws_sideways_and_scrolls_upwards(phone: Stage, shot: Shot) -> None:
    page = phone.page
    session = page.context.new_cdp_session(page)

    def swipe(start: Point, end: Point) -> None:
        for step in range(11):
            x, y = (a + (b - a) * step / 10 for a, b in zip(start, end, strict=True))
            kind = "touchMove" if step else "touchStart"
            session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [{"x": x, "y": y}]})
        session.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})

    phone.button("stage-invitation").tap()
    page.keyboard.type("k=5\n")
    expect(page.locator("[data-step-line=consensus]")).to_contain_text("k=5")
    events = page.locator("[data-events-card]").get_by_role("tabpanel")
    assert events.evaluate("(panel) => panel.offsetHeight") > 80, "the steps leave room for the events"

    request = page.locator("[data-packet^='client-request w1']")
    phone.node("w1").scroll_into_view_if_needed()
    page.touchscreen.tap(*centre(request))
    drop = phone.item("stage-drop-message")
    assert drop.evaluate("(item) => item.offsetHeight") >= 44
    expect(phone.menu).to_be_in_viewport(ratio=1)
    shot(page, "actions-phone")
    drop.tap()
    expect(request).to_have_count(0)

    swipe(*phone.line_under_s1())
    expect(page.locator(".replica.apart")).to_have_attribute("data-replica", "s1")
    top = centre(phone.node("s1"))[1]
    x, y = phone.between("s3", "s4")
    swipe((x, y + 20), (x, y - 150))
    page.wait_for_function(
        "(top) => document.querySelector('[data-node=s1]').getBoundingClientRect().bottom < top", arg=top
    )
    expect(page.locator("[data-cut]")).to_have_count(0)


def test_single_decree_messages_and_links_have_the_same_menus(
    page: Page, open_stage: OpenStage, shot: Shot
) -> None:
    stage = open_stage("single-decree")
    stage.node("p1").click()
    stage.item("ui-decree-propose", value="blue").click()
    expect(page.locator(".toast")).to_be_visible()
    stage.server.set_playback(stage.run, step="message", wait=True)
    caught_up(page, stage.server, stage.run)
    prepare = page.locator("[data-packet='prepare p1 a1']")
    page.mouse.click(*centre(prepare))
    shot(page, "actions-decree")
    stage.item("stage-drop-message").click()
    expect(prepare).to_have_count(0)
    page.mouse.click(*stage.between("p2", "a5", 0.7))
    stage.item("ui-action-cut-both").click()
    expect(page.locator("[data-cut]")).to_have_attribute("data-cut", "a5 p2")


def test_large_cluster_shows_every_machine_on_the_canvas(
    page: Page, open_stage: OpenStage, shot: Shot
) -> None:
    stage = open_stage(compute_nodes=60)
    stage.network.click()
    stage.item("stage-all-machines").click()
    zone = box_of(page.locator(".machines .zone").first)
    page.mouse.click(zone["x"] + 25, zone["y"] + 37)
    expect(stage.menu).to_contain_text("c1, ")
    stage.item("ui-action-kill").click()
    expect(page.get_by_text(text("ui-toast-kill-node", node="c1"))).to_be_visible()
    shot(page, "actions-large")
    page.get_by_role("button", name=text("stage-back")).click()
    expect(page.locator("[data-replica]")).to_have_count(5)
