"""Forged messages, injected from the dashboard."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.dashboard import Dashboard
from tests.browser.messages import keywords, pattern, text
from tests.browser.settling import advance
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")


def test_forged_prepare_is_rejected_and_counted(dashboard: Page, server: ServerProcess) -> None:
    ui = Dashboard(dashboard)
    leader = ui.wait_leader()
    ballot = ui.map.locator("[data-state=leader] .disc").inner_text()
    expect(ui.property("security", text("ui-unit-refused", count=0))).to_be_visible()
    ui.map.get_by_role("button", name=text("stage-network"), exact=True).click()
    for item in ("stage-more", "ui-action-forge"):
        dashboard.get_by_role("menuitem", name=text(item)).click()
    expect(ui.toast(pattern("ui-toast-forge-prepare", target=leader, claims=...))).to_be_visible()
    advance(dashboard, server, 2)
    expect(ui.property("security", text("ui-unit-refused", count=1))).to_be_visible()
    rejected = keywords("event-message-refused", dst=..., reason="forged", kind="prepare", claims=...)
    assert ui.event(rejected)[1].startswith(leader)
    # The forged Prepare had a higher ballot than all others, but the leader's ballot is unchanged.
    assert ui.map.locator("[data-state=leader] .disc").inner_text() == ballot

    ui.open_list()
    ui.table.get_by_role("button", name=text("ui-action-forge")).click()
    advance(dashboard, server, 2)
    expect(ui.property("security", text("ui-unit-refused", count=2))).to_be_visible()
