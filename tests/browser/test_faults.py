"""Injecting, listing and healing faults, and holding messages in flight."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, starting, text
from tests.support.side_panels import active_faults, side_panel

pytestmark = [pytest.mark.details, pytest.mark.run(scenario="classroom")]


def test_fault_is_injected_listed_and_healed(dashboard: Page, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    panel = side_panel(dashboard, text("ui-view-faults"))
    expect(active_faults(panel)).to_have_text([text("ui-nothing-broken")])
    panel.get_by_role("button", name=text("fault-slow-disk"), exact=True).click()
    form = panel.get_by_role("form", name=text("fault-slow-disk"))
    form.get_by_label(text("name-node")).select_option("s2")
    expect(form).to_contain_text(pattern("fault-slow-disk-sentence", node="s2", times=...))
    form.get_by_role("button", name=text("ui-fault-begin")).click()
    expect(active_faults(panel)).to_contain_text(
        [text("ui-fault-at", title=text("fault-slow-disk"), where="s2")]
    )

    # An active fault can be ended with undo, its End button or Heal everything.
    dashboard.keyboard.press("z")
    expect(active_faults(panel)).to_have_text([text("ui-nothing-broken")])
    form.get_by_role("button", name=text("ui-fault-begin")).click()
    ui.select("s5")
    dashboard.keyboard.press("k")
    expect(active_faults(panel)).to_contain_text(
        [
            text("ui-active-fault-down", node="s5"),
            text("ui-fault-at", title=text("fault-slow-disk"), where="s2"),
        ]
    )
    shot(dashboard, "faults-in-force")
    panel.get_by_role("button", name=text("ui-end-of", title=text("ui-active-fault-down", node="s5"))).click()
    expect(active_faults(panel)).to_contain_text(
        [text("ui-fault-at", title=text("fault-slow-disk"), where="s2")]
    )
    panel.get_by_role("button", name=text("ui-heal-everything")).click()
    expect(active_faults(panel)).to_have_text([text("ui-nothing-broken")])


def test_message_can_be_held_edited_and_released(dashboard: Page, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    ui.map.locator("[data-packet]").first.click(force=True)
    dashboard.get_by_role("menuitem", name=text("stage-more")).click()
    # A message's contents are only available while it is held, so editing holds it first.
    dashboard.get_by_role("menuitem", name=text("fault-edit-message")).click()
    form = dashboard.locator(".menu").get_by_role("form", name=text("fault-edit-message"))
    expect(form.get_by_role("combobox").locator("option")).not_to_have_count(0)
    expect(active_faults(ui.open("faults"))).to_contain_text([starting("ui-active-fault-held", message=...)])
    actions = ui.inspector.get_by_role("group", name=text("ui-message-actions"))
    expect(dashboard.locator(".menu")).to_contain_text(text("ui-edit-refused"))
    shot(dashboard, "message-held")
    actions.get_by_role("button", name=text("ui-action-release")).click()
    expect(active_faults(ui.open("faults"))).to_have_text([text("ui-nothing-broken")])

    ui.open_list()
    in_flight = dashboard.get_by_role("button", name=re.compile(f"^{text('ui-action-hold')}: "))
    in_flight.first.click()
    held = dashboard.get_by_role("button", name=re.compile(f"^{text('ui-action-release')}: "))
    expect(held).to_have_count(1)
    held.click()
    expect(held).to_have_count(0)
