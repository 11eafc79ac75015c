"""Membership changes in a node's menu."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page

from tests.browser.dashboard import Dashboard
from tests.browser.messages import keywords, text
from tests.browser.settling import advance
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")


@pytest.mark.run(scenario="spares")
def test_spare_node_can_be_added_and_removed_as_a_voter(dashboard: Page, server: ServerProcess) -> None:
    ui = Dashboard(dashboard)
    spare = max(
        ui.map.locator("[data-replica]").evaluate_all("(all) => all.map((one) => one.dataset.replica)")
    )
    for number, action in enumerate(("ui-action-add-replica", "ui-action-remove-replica"), 1):
        ui.menu_item(spare, text(action)).click()
        advance(dashboard, server, 30)
        _, event = ui.event(
            keywords("event-configuration-in-force", number=number, members=..., q1=..., q2=...)
        )
        assert (spare in event) == (number == 1)
