"""A pending pod in State, from its reasons to a suggestion that schedules it."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, starting, text
from tests.browser.settling import advance
from tests.support.server import ServerProcess
from tests.support.workload_views import send_command

pytestmark = pytest.mark.run(scenario="classroom")


@pytest.mark.patient
def test_pending_pod_shows_suggestions(dashboard: Page, server: ServerProcess, run: str, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    advance(dashboard, server, 5)  # Every node must have registered.
    send_command(
        server,
        run,
        type="submit-tasks",
        name="big",
        count=1,
        cpu_milli=9000,
        memory_mib=64,
        duration_ms=600_000,
    )
    advance(dashboard, server, 10)
    ui.find("pods", "big").click()
    expect(dashboard).to_have_url(re.compile("select=Pod%3Adefault%2Fbig"))
    # A link to the former Scheduling view opens the same explanation.
    dashboard.goto(dashboard.url.replace("panel=state&section=pods", "panel=why"))
    explanation_panel = ui.panel("state").locator("[data-selection]")
    expect(
        explanation_panel.get_by_text("0/6 nodes are available: 6 Insufficient cpu.").first
    ).to_be_visible()
    explanation_panel.get_by_role("button", name=text("ui-score-show-all")).click()
    expect(explanation_panel.get_by_text("NodeResourcesFit")).to_have_count(6)
    advice = explanation_panel.get_by_role("region", name=text("ui-why-change"))
    expect(advice.get_by_role("listitem").first).to_contain_text("cpu")
    shot(dashboard, "why-pending")
    add_node = pattern("advice-add-node", like="", texts="")
    # One click applies a suggestion, and the pod is then scheduled.
    advice.get_by_role("button", name=starting("ui-why-follow-this", sentence=add_node)).click()
    advance(dashboard, server, 25)
    outcome = explanation_panel.get_by_role("status").filter(
        has_text=pattern("ui-why-followed", sentence=...)
    )
    expect(outcome).to_contain_text(pattern("ui-why-followed", sentence=re.compile(add_node.pattern + ".*")))
    expect(outcome).to_contain_text(pattern("ui-why-confirmed", attempt=..., node="c7"))
    explanation_panel.get_by_role("tab", name=text("ui-events-title")).click()
    expect(
        explanation_panel.get_by_role("table", name=text("ui-k8s-events")).get_by_text("FailedScheduling")
    ).to_be_visible()
    dashboard.keyboard.press("Shift+7")
    expect(explanation_panel).to_be_focused()
