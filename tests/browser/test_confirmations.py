"""Destructive actions need confirmation, blocked drains show the cause, and a double click sends one command."""

from __future__ import annotations

import json

import pytest
from playwright.sync_api import Page, expect

from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, text
from tests.browser.settling import advance
from tests.support.server import ServerProcess
from tests.support.workload_views import WEB, send_command, web_is_ready

pytestmark = pytest.mark.run(scenario="classroom")

BUDGET = """
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: all-stay}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
"""


def test_node_actions_need_confirmation_and_a_blocked_drain_names_its_budget(
    dashboard: Page, server: ServerProcess, run: str
) -> None:
    ui = Dashboard(dashboard)
    for manifest in (json.dumps(WEB[0]), BUDGET):
        send_command(server, run, type="submit-manifest", manifest=manifest)
    advance(dashboard, server, 20)
    workloads = ui.workload("web")
    row = workloads.get_by_text(web_is_ready(2))
    expect(row).to_be_visible()

    pods = workloads.locator("[data-row] td:first-of-type")
    expect(pods).to_have_count(2)
    old = pods.all_inner_texts()
    ui.map.locator("[data-workload-menu=web]").click()
    dashboard.get_by_role("menuitem", name=text("stage-more")).click()
    dashboard.get_by_role("menuitem", name=text("ui-rollout-restart"), exact=True).dblclick()
    expect(ui.toast(text("ui-toast-restart-rollout", kind="Deployment", name="web"))).to_have_count(1)
    advance(dashboard, server, 45)
    ui.workload("web")
    # The rollout has finished, so that the node chosen below keeps its pod.
    for name in old:
        expect(pods.filter(has_text=name)).to_have_count(0)
    expect(pods).to_have_count(2)
    expect(row).to_be_visible()
    # Digit shortcuts switch views even while a slider has focus; arrow keys go to the slider.
    load = workloads.get_by_role("slider", name=text("ui-load"))
    load.press("ArrowRight")
    load.press("3")
    expect(ui.panel("messages")).to_be_visible()
    name = min(ui.pods("web").values())
    dashboard.keyboard.press("1")

    ui.select(name)
    node_row = ui.inspector
    menu = dashboard.get_by_role("menu")
    node_row.get_by_role("button", name=text("ui-node-actions", node=name)).press("Enter")
    menu.get_by_role("menuitem", name=text("stage-more")).press("Enter")
    menu.get_by_role("menuitem", name=text("ui-action-remove-node")).press("Enter")
    expect(menu).to_contain_text(text("ui-remove-node-confirm", node=name))
    expect(menu.get_by_role("menuitem", name=text("ui-menu-leave"))).to_be_focused()
    dashboard.keyboard.press("Escape")
    expect(menu).to_be_hidden()
    expect(node_row).to_be_visible()

    node_row.get_by_role("button", name=text("ui-node-actions", node=name)).click()
    menu.get_by_role("menuitem", name=text("ui-action-drain")).click()
    menu.get_by_role("menuitem", name=text("ui-action-drain")).click()
    expect(
        ui.toast(text("ui-toast-drain-node", node=name)).get_by_role("button", name=text("ui-undo-drain"))
    ).to_be_visible()
    advance(dashboard, server, 10)
    expect(node_row).to_contain_text(
        pattern("ui-drain-held", budget="all-stay", allowed=0, healthy=..., desired=2)
    )
