"""Injecting, listing and healing faults, and holding messages in flight."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, text

pytestmark = pytest.mark.run(scenario="classroom")


def test_fault_is_injected_from_the_dialog_listed_and_healed(dashboard: Page, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    dialog = dashboard.get_by_role("dialog", name=text("ui-faults-title"))

    def network(*items: str) -> None:
        ui.map.get_by_role("button", name=text("stage-network"), exact=True).click()
        for item in items:
            dashboard.get_by_role("menuitem", name=item).click()

    def slow_down_a_disk() -> None:
        network(text("ui-fault-palette"))
        dialog.get_by_role("button", name=text("fault-slow-disk"), exact=True).click()
        form = dialog.get_by_role("form", name=text("fault-slow-disk"))
        form.get_by_label(text("name-node")).select_option("s2")
        expect(form).to_contain_text(pattern("fault-slow-disk-sentence", node="s2", times=...))
        form.get_by_role("button", name=text("ui-fault-begin")).click()
        expect(dialog).to_be_hidden()
        expect(problems).to_contain_text(["s2"])

    problems = dashboard.locator("[data-problem]")
    dashboard.get_by_role("tab", name=text("stream-problems")).click()
    slow_down_a_disk()

    # An active fault can be ended with undo, its repair or Heal everything.
    dashboard.keyboard.press("z")
    expect(problems).to_have_count(0)
    slow_down_a_disk()
    ui.select("s5")
    dashboard.keyboard.press("k")
    expect(problems).to_have_count(2)
    shot(dashboard, "faults-in-force")
    problems.filter(has_text="s5").locator("[data-repair]").click()
    expect(ui.crashed).to_have_count(0)
    network(text("stage-more"), text("ui-heal-everything"))
    expect(problems.filter(has_text="s2")).to_have_count(0)


def test_message_can_be_held_edited_and_released(dashboard: Page, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    ui.map.locator("[data-packet]").first.click(force=True)
    dashboard.get_by_role("menuitem", name=text("stage-more")).click()
    # A message's contents are only available while it is held, so editing holds it first.
    dashboard.get_by_role("menuitem", name=text("fault-edit-message")).click()
    form = dashboard.locator(".menu").get_by_role("form", name=text("fault-edit-message"))
    expect(form.get_by_role("combobox").locator("option")).not_to_have_count(0)
    expect(dashboard.locator(".menu")).to_contain_text(text("ui-edit-refused"))
    shot(dashboard, "message-held")
    expect(ui.inspector).to_contain_text(pattern("ui-message-held", at=...))
    actions = ui.inspector.get_by_role("group", name=text("ui-message-actions"))
    actions.get_by_role("button", name=text("ui-action-release")).click()
    expect(ui.inspector).not_to_contain_text(pattern("ui-message-held", at=...))

    ui.open_list()
    in_flight = dashboard.get_by_role("button", name=re.compile(f"^{text('ui-action-hold')}: "))
    in_flight.first.click()
    held = dashboard.get_by_role("button", name=re.compile(f"^{text('ui-action-release')}: "))
    expect(held).to_have_count(1)
    held.click()
    expect(held).to_have_count(0)
