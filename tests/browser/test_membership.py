"""Membership changes in a node's menu, the search from the current moment, and fault descriptions."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.dashboard import Dashboard
from tests.browser.messages import keywords, text
from tests.support.side_panels import active_faults, side_panel


@pytest.mark.run(scenario="spares", speed=5)
def test_spare_node_can_be_added_and_removed_as_a_voter(dashboard: Page) -> None:
    ui = Dashboard(dashboard)
    ui.wait_leader()
    head = ui.log.locator("thead th.spare button").first
    spare = head.evaluate("(button) => button.firstChild.textContent")
    ui.menu_item(spare, text("ui-action-add-replica")).click()
    ui.wait_event(keywords("event-configuration-in-force", number=1, members=spare, q1=..., q2=...))
    # The log now shows the node as a voter, and it can be removed again.
    expect(ui.log.locator("thead th.spare").filter(has_text=spare)).to_have_count(0)
    ui.menu_item(spare, text("ui-action-remove-replica")).click()
    ui.wait_event(keywords("event-configuration-in-force", number=2, members=..., q1=..., q2=...))
    expect(ui.log.locator("thead th.spare").filter(has_text=spare)).to_have_count(1)


def test_compute_node_has_no_membership_actions(dashboard: Page) -> None:
    ui = Dashboard(dashboard)
    ui.wait_leader()
    expect(ui.menu_item("c1", text("ui-action-kill"))).to_be_visible()
    for action in ("ui-action-add-replica", "ui-action-remove-replica"):
        expect(dashboard.get_by_role("menuitem", name=text(action))).to_have_count(0)


@pytest.mark.quick
def test_playback_bar_opens_a_search_from_the_current_moment(dashboard: Page) -> None:
    ui = Dashboard(dashboard)
    ui.wait_leader()
    ui.playback.get_by_role("button", name=text("ui-transport-more")).click()
    dashboard.get_by_role("menuitem", name=text("ui-what-if-open")).click()
    futures = dashboard.get_by_role("region", name=text("ui-what-if"))
    expect(futures.get_by_label(text("ui-what-if-count"))).to_be_focused()


def test_fault_description_is_the_same_everywhere(dashboard: Page) -> None:
    ui = Dashboard(dashboard)
    ui.wait_leader()
    panel = side_panel(dashboard, text("ui-view-faults"))
    panel.get_by_role("button", name=text("fault-link-delay"), exact=True).click()
    form = panel.get_by_role("form", name=text("fault-link-delay"))
    delayed = text("fault-link-delay-sentence", src="", dst="", delay_us=1_500_000)
    delayed = delayed.split(maxsplit=1)[1]  # The link's two ends follow the first word.
    # The description updates as the user types, with formatted values.
    form.get_by_role("spinbutton").first.fill("1500")
    expect(form.locator("p").first).to_contain_text(delayed)
    form.get_by_role("button", name=text("ui-fault-begin")).click()
    expect(ui.toast(delayed)).to_be_visible()
    expect(active_faults(panel).first).to_contain_text("1.5 s")
    dashboard.get_by_role("button", name=text("ui-why-short"), exact=True).click()
    expect(dashboard.locator("[data-status] ol")).to_contain_text(delayed)
    side_panel(dashboard, text("ui-view-events"))
    assert text("fault-link-delay") in ui.event(delayed)[1]
