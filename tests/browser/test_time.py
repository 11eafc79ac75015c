"""Time travel with the cursor, and recovery from a server crash or a reload."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.boxes import box_of
from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import NUMBER, pattern, text
from tests.browser.settling import advance, settled
from tests.patience import eventually
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

HEAD_S = f"document.querySelector('[role=slider][aria-label=\"{text('ui-time')}\"]').ariaValueMax / 1000"
# Chromium's errors while the server is down.
SERVER_DOWN_ERRORS = (
    "ERR_CONNECTION_REFUSED|ERR_CONNECTION_RESET|WebSocket connection to|ERR_EMPTY_RESPONSE|Failed to fetch"
)


def head_s(ui: Dashboard) -> float:
    """Read the end of the log from the timeline."""
    return float(ui.page.evaluate(HEAD_S))


def test_every_view_shows_the_past_while_the_run_continues(
    dashboard: Page, server: ServerProcess, run: str, shot: Shot
) -> None:
    ui = Dashboard(dashboard)
    leader = ui.wait_leader()
    ui.submit_tasks("later", count=6, seconds=3000)
    server.play_to(run, 25)
    ui.expect_running("later", 6)
    ui.wait_until(25)

    # Drag the timeline to before the first leader was elected.
    box = box_of(ui.time)
    dashboard.mouse.move(box["x"] + box["width"] * 0.7, box["y"] + box["height"] / 2)
    dashboard.mouse.down()
    dashboard.mouse.move(box["x"] + box["width"] * 0.3, box["y"] + box["height"] / 2, steps=4)
    dashboard.mouse.move(box["x"] - 5, box["y"] + box["height"] / 2, steps=4)
    dashboard.mouse.up()
    # The drag passed later moments, and its last position may still be loading.
    expect(ui.map.locator("[data-state=leader]")).to_have_count(0)
    expect(ui.map.locator(".task, button.entry")).to_have_count(0)
    expect(ui.section("pods")).to_have_text(text("ui-no-rows"))
    expect(ui.events_panel).to_be_visible()
    expect(ui.playback).to_contain_text(pattern("ui-ago", span=...))
    expect(ui.clock).to_have_text("0.000")
    past_s = ui.now_s()
    ui.wait_for(
        "(then) => [...document.querySelectorAll('[data-panel=events] time')]"
        ".every((time) => parseFloat(time.textContent) <= then)",
        past_s,
    )
    expect(ui.property("availability", text("ui-status-starting"))).to_be_visible()

    # The run continues while the cursor stays in place.
    before = head_s(ui)
    server.play_for(run, 4)
    ui.wait_for(f"(before) => {HEAD_S} > before + 3", before)
    assert ui.now_s() == past_s
    shot(dashboard, "past")

    # Step through key events until the leader is elected; other nodes may have campaigned first.
    leads = (
        ui.section("replicas").locator(f"[data-row={leader}]").get_by_role("cell", name=text("name-leader"))
    )
    for _ in range(30):
        if settled(dashboard) and leads.count() > 0:
            break
        now = ui.now_s()
        dashboard.keyboard.press("PageDown")
        expect(ui.clock).not_to_contain_text(f"{now:.3f}")
    assert past_s < ui.now_s() < before
    assert ui.wait_leader() == leader
    ui.open("events")

    dashboard.keyboard.press("l")
    expect(ui.playback).to_contain_text(text("ui-live"))
    assert ui.now_s() > before
    ui.expect_running("later", 6)


def test_steps_move_by_entry_and_message(dashboard: Page) -> None:
    ui = Dashboard(dashboard)
    ui.open("events")
    for _ in range(3):
        shown = ui.clock.inner_text()
        # Two messages can fall within the same displayed millisecond.
        while ui.clock.inner_text() == shown:
            dashboard.keyboard.press("ArrowRight")
            settled(dashboard)
    # In live mode, stepping advances the run, so the cursor stays at the end of the log.
    expect(ui.playback).to_contain_text(text("ui-live"))
    dashboard.keyboard.press("ArrowLeft")
    expect(ui.playback).to_contain_text(pattern("ui-ago", span=...))
    back_s = ui.now_s()
    dashboard.keyboard.press(",")
    dashboard.keyboard.press(",")
    assert ui.now_s() <= back_s
    dashboard.keyboard.press("End")
    expect(ui.playback).to_contain_text(text("ui-live"))


@pytest.mark.real_time
@pytest.mark.console_errors(SERVER_DOWN_ERRORS)
def test_the_run_survives_a_killed_server_and_a_reload(
    page: Page, dedicated_server: ServerProcess, shot: Shot
) -> None:
    run = dedicated_server.create_run(scenario="classroom", seed=7)
    dedicated_server.play_to(run, 8)
    page.goto(f"{dedicated_server.url}/r/{run}")
    ui = Dashboard(page)
    leader = ui.wait_leader()
    ui.submit_tasks("kept", count=4, seconds=1000)
    advance(page, dedicated_server, 15)
    ui.expect_running("kept", 4)
    ui.select(leader)
    page.keyboard.press("k")
    ui.open("events")
    killed_s = ui.wait_event(text("event-node-killed", node=leader))
    dedicated_server.set_playback(run, playing=True)
    ui.wait_until(killed_s + 1)
    seen = dedicated_server.request("GET", f"/api/v1/runs/{run}/entries?limit=5000")["entries"]
    events_before = ui.events()

    dedicated_server.kill()
    banner = page.get_by_role("alert")
    expect(banner).to_contain_text(text("ui-lost"))
    frozen_s = ui.now_s()
    expect(banner).to_contain_text(text("ui-lost-frozen", at=f"{frozen_s:.3f}"))
    expect(page.locator("[data-connection]")).to_contain_text(text("ui-connection-lost"))
    expect(page.get_by_role("button", name=text("ui-cluster-add-task"))).to_be_disabled()
    page.keyboard.press("r")
    expect(page.locator(".toast.refused")).to_be_visible()
    shot(page, "lost")
    assert ui.now_s() == frozen_s

    # The dashboard reconnects automatically and continues from the same point.
    dedicated_server.start()
    expect(banner).to_be_hidden()
    ui.wait_until(frozen_s + 1)
    ui.wait_event(events_before[-1][1])
    assert ui.events()[-len(events_before) :] == events_before
    ui.expect_running("kept", 4)
    entries_after = dedicated_server.request("GET", f"/api/v1/runs/{run}/entries?limit=5000")["entries"]
    assert entries_after[: len(seen)] == seen

    # A reload and a link to an entry also work.
    page.reload()
    expect(ui.crashed).to_have_count(1)
    ui.wait_event(events_before[-1][1])
    assert ui.events()[-len(events_before) :] == events_before
    ui.wait_until(frozen_s + 1)
    (entry,) = dedicated_server.request("GET", f"/api/v1/runs/{run}/entries?type=node-killed")["entries"]
    page.goto(f"{dedicated_server.url}/r/{run}?at={entry['seq']}&panel=events")
    expect(ui.playback).to_contain_text(pattern("ui-ago", span=...))
    expect(ui.clock).to_contain_text(f"{entry['at_us'] // 1_000 / 1_000:.3f}")
    newest = (pytest.approx(entry["at_us"] / 1e6, abs=0.001), text("event-node-killed", node=leader))
    eventually(lambda: ui.events()[:1] == [newest], "the crash is the newest event")

    # Replaying from the seed and commands gives identical bytes.
    page.keyboard.press("l")
    expect(ui.playback).to_contain_text(text("ui-live"))
    page.keyboard.press("g")
    row = page.locator(f'[data-run="{run}"]')
    row.locator("[aria-haspopup]").click()
    row.get_by_role("menuitem", name=text("ui-verify")).click()
    expect(row.get_by_role("status")).to_contain_text(pattern("ui-verified", entries=NUMBER))
