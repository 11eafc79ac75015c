"""Keyboard shortcuts work as documented and are disabled while typing."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.dashboard import Dashboard
from tests.browser.messages import keywords, pattern, text
from tests.browser.settling import advance, settled, shown_run
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")


def test_keys_act_on_what_is_selected(dashboard: Page) -> None:
    ui = Dashboard(dashboard)
    keys = dashboard.keyboard
    ui.select("c3")
    c3, down = ui.node("c3"), pattern("ui-cluster-crashed")
    # A key acts on the state that is shown, which may follow the toast by a few frames.
    for keys_and_actions, state in (
        ((("k", "kill"), ("r", "restart")), down),
        ((("p", "pause"), ("p", "resume")), pattern("ui-load-paused")),
    ):
        for (key, action), shown in zip(keys_and_actions, (True, False), strict=True):
            keys.press(key)
            expect(ui.toast(text(f"ui-toast-{action}-node", node="c3"))).to_be_visible()
            (expect(c3).to_have_accessible_name if shown else expect(c3).not_to_have_accessible_name)(state)
    keys.press("k")
    expect(c3).to_have_accessible_name(down)
    keys.press("z")
    expect(c3).not_to_have_accessible_name(down)
    expect(ui.toast(text("ui-toast-restart-node", node="c3")).last).to_be_visible()

    keys.press("i")
    expect(c3).to_have_accessible_name(pattern("ui-load-cut"))
    keys.press("h")
    expect(c3).not_to_have_accessible_name(pattern("ui-load-cut"))
    # A clicked node does not capture the space bar.
    ui.node("c4").click()
    for shown in ("ui-pause", "ui-play"):
        keys.press("Space")
        expect(ui.playback.get_by_role("button", name=text(shown), exact=True)).to_be_visible()
    settled(dashboard)
    keys.press("Escape")
    expect(ui.open("state")).to_contain_text(text("ui-nothing-selected"))


def test_view_and_playback_shortcuts(dashboard: Page, server: ServerProcess) -> None:
    ui = Dashboard(dashboard)
    keys = dashboard.keyboard
    keys.press("?")
    help_ = dashboard.get_by_role("dialog", name=text("ui-keys"))
    for message_id in (
        "ui-key-kill",
        "ui-key-play",
        "ui-key-live",
        "ui-present",
        "ui-undo",
        "ui-submit-work",
    ):
        expect(help_).to_contain_text(text(message_id))
    keys.press("Escape")
    expect(help_).to_be_hidden()

    keys.press("n")
    dialog = dashboard.get_by_role("dialog", name=text("ui-submit-work"))
    expect(dialog).to_be_visible()
    dialog.get_by_label(text("ui-job-name")).press_sequentially("kpf lrz ")
    keys.press("Escape")
    expect(dialog).to_be_hidden()

    keys.press("u")
    until_field = dashboard.get_by_role("textbox", name=text("ui-until-title"))
    expect(until_field).to_be_focused()
    keys.type("soon")
    expect(until_field).to_have_value("soon")
    keys.press("Escape")

    keys.press("/")
    field = dashboard.get_by_role("textbox", name=text("ui-filter-events"))
    expect(field).to_be_focused()
    field.press_sequentially("kpfinlrzm ?")
    expect(field).to_have_value("kpfinlrzm ?")
    keys.press("Escape")
    expect(field).to_have_value("")
    # None of the typed characters triggered a shortcut.
    expect(ui.crashed).to_have_count(0)
    expect(dashboard.locator(".toast")).to_have_count(0)
    expect(ui.table).to_be_hidden()
    expect(dashboard.get_by_role("dialog")).to_have_count(0)

    keys.press("f")
    expect(dashboard.locator(".present")).to_be_visible()
    assert "view=present" in dashboard.url
    keys.press("Escape")
    expect(ui.header).to_be_visible()
    keys.press("t")
    expect(dashboard.locator("html")).to_have_attribute("data-theme", "light")

    before = dashboard.url
    keys.press("Shift+R")
    dashboard.wait_for_url(lambda url: url != before)
    advance(dashboard, server, 10)
    assert server.request("GET", f"/api/v1/runs/{shown_run(dashboard)}")["seed"] == 42
    ui.wait_event(keywords("event-leader-ready", node=..., ballot=...))


def test_list_is_usable_by_keyboard(dashboard: Page) -> None:
    ui = Dashboard(dashboard)
    ui.node("s1").focus()
    dashboard.keyboard.press("ArrowRight")
    dashboard.keyboard.press("Enter")
    expect(ui.node("s2")).to_have_attribute("aria-pressed", "true")
    dashboard.keyboard.press("m")
    expect(ui.table).to_be_visible()
    cuts = ui.map.get_by_role("region", name=text("ui-cuts"))
    cuts.get_by_role("combobox", name=text("name-from")).select_option("s1")
    cuts.get_by_role("combobox", name=text("name-to"), exact=False).last.select_option("s3")
    cuts.get_by_role("button", name=text("ui-cut-the-link")).press("Enter")
    expect(cuts).to_contain_text(text("ui-message-between", src="s1", dst="s3"))
    cuts.get_by_role("button", name=text("ui-action-heal-all")).press("Enter")
    expect(cuts).not_to_contain_text(text("ui-message-between", src="s1", dst="s3"))
