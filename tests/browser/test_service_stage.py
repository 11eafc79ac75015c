"""Requests through a Service, started, changed and followed on the stage."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.messages import text
from tests.browser.stage import Stage
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess

pytestmark = pytest.mark.look(width=1366, height=650, reduced_motion="reduce")
ALL_SUCCEED = re.compile(r"^\s*100 % succeed")


def test_a_dead_node_fails_requests_until_the_balancer_learns(page: Page, server: ServerProcess) -> None:
    stage, outcome = Stage(page, server, "explore"), page.locator("[data-outcome]")
    stage.button("service-add").click()
    page.get_by_label(text("service-policy")).select_option("round-robin")
    stage.advance(25)
    expect(outcome).to_have_text(ALL_SUCCEED)
    expect(page.locator("[data-endpoint]")).to_have_count(3)
    expect(page.locator("[data-property=availability]")).to_contain_text("100 % of requests")

    bound = server.request("GET", f"/api/v1/runs/{stage.run}/landmarks?kind=pod-bound")["landmarks"]
    stage.send("kill-node", node=bound[-1][3]["node"])
    stage.advance(5)
    expect(page.locator("[data-endpoint].dead")).to_have_count(1)
    expect(outcome).to_have_text(re.compile(r"^\s*\d\d % succeed"))
    assert axe_violations(page) == []
    assert page.evaluate("document.documentElement.scrollHeight") == 650
    stage.advance(30)
    expect(outcome).to_have_text(ALL_SUCCEED)
    page.get_by_title(text("service-follow")).click()
    # The last to fail was in the pod's queue when the node died, and waited for its timeout.
    expect(page.locator("[data-rule]")).to_have_attribute("data-rule", "balance-round-robin")
    stage.button("ui-lesson-next").click()
    expect(page.locator("[data-step]")).to_contain_text("was killed")
