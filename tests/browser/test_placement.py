"""Pods, nodes and workloads in State."""

from __future__ import annotations

import json
import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, starting, text
from tests.browser.settling import advance
from tests.support.server import ServerProcess
from tests.support.workload_views import WEB, send_command, web_is_ready

pytestmark = pytest.mark.run(scenario="classroom")


def test_bound_pod_shows_its_scores(dashboard: Page, server: ServerProcess, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    advance(dashboard, server, 5)  # Every node must have registered.
    ui.submit_tasks("words", count=3, seconds=3000)
    advance(dashboard, server, 15)
    ui.expect_running("words", 3)
    placed = ui.pods("words")
    pod = min(placed)
    row = ui.find("pods", pod)
    row.click()
    title = text("ui-task-title", name=row.get_by_role("rowheader").inner_text())
    explanation_panel = ui.inspector
    expect(explanation_panel.get_by_role("heading", name=title)).to_be_visible()
    expect(dashboard).to_have_url(re.compile(f"select=Pod%3Adefault%2F{pod}"))
    table = explanation_panel.get_by_role("table", name=text("ui-why-table"))
    winner = table.get_by_role("row").filter(has_text=text("ui-bound-here"))
    expect(winner.get_by_role("rowheader")).to_have_text(placed[pod])
    expect(explanation_panel).to_contain_text(pattern("ui-why-bound", at=...))
    # All six nodes are listed, with the score from each scoring plugin.
    expect(table.locator("tbody tr")).to_have_count(6)
    explanation_panel.get_by_role("button", name=text("ui-score-show-all")).click()
    expect(table.get_by_role("columnheader", name="Node Resources Fit")).to_be_visible()
    table.get_by_role("button", name=text("ui-column-node"), exact=True).click()
    expect(table.locator("tbody th")).to_have_text(["c1", "c2", "c3", "c4", "c5", "c6"])
    shot(dashboard, "why-placed")
    # A link to the former Scheduling view opens the same explanation.
    dashboard.goto(dashboard.url.replace("panel=state&section=pods", "panel=why"))
    expect(explanation_panel.get_by_role("heading", name=title)).to_be_visible()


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
    explanation_panel = ui.inspector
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


def test_nodes_are_tainted_and_added(dashboard: Page, server: ServerProcess, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    ui.submit_tasks("words", count=12, seconds=3000)
    advance(dashboard, server, 20)
    ui.select("c3")
    row = ui.inspector
    expect(row).to_contain_text(re.compile(text("ui-field-requested") + " *1000m"))
    row.get_by_role("button", name=text("ui-node-actions", node="c3")).click()
    dashboard.get_by_role("menuitem", name=text("stage-more")).click()
    dashboard.get_by_role("menuitem", name=text("ui-action-taint")).click()
    dialog = dashboard.get_by_role("dialog", name=text("ui-taint-title", node="c3"))
    dialog.get_by_label(text("ui-taint-key")).fill("disk")
    dialog.get_by_label(text("ui-taint-value")).fill("old")
    dialog.get_by_role("button", name=text("ui-taint-go")).click()
    expect(dialog).to_be_hidden()
    advance(dashboard, server, 4)
    expect(row.get_by_text("disk=old:NoSchedule")).to_be_visible()
    dashboard.get_by_role("button", name=text("ui-add-node-custom")).click()
    dialog = dashboard.get_by_role("dialog", name=text("ui-add-node"))
    expect(dialog.get_by_label(text("ui-add-node-name"))).to_have_value("c7")
    dialog.get_by_role("button", name=text("ui-add-node")).click()
    expect(dialog).to_be_hidden()
    advance(dashboard, server, 10)
    expect(ui.node("c7")).to_be_visible()
    shot(dashboard, "nodes")
    dashboard.keyboard.press("Shift+7")
    expect(row).to_be_focused()


def test_load_scales_a_deployment_and_shows_why(
    dashboard: Page, server: ServerProcess, run: str, shot: Shot
) -> None:
    ui = Dashboard(dashboard)
    send_command(server, run, type="submit-manifest", manifest=json.dumps(WEB))
    advance(dashboard, server, 20)
    workloads = ui.workload("web")
    row = workloads.get_by_text(web_is_ready(2))
    expect(row).to_be_visible()
    slider = workloads.get_by_role("slider", name=text("ui-load"))
    slider.press("End")
    advance(dashboard, server, 70)
    # A load of eight cores on six pods that request 400m is far above the 50% target.
    row = workloads.get_by_text(web_is_ready(6))
    expect(row).to_be_visible()
    workloads.get_by_role("tab", name=text("ui-events-title")).click()
    expect(workloads.get_by_text("SuccessfulRescale").first).to_be_visible()
    expect(workloads.get_by_text(re.compile("above target")).first).to_be_visible()
    workloads.get_by_role("tab", name=text("ui-selection-overview")).click()
    shot(dashboard, "workloads")
    # Deleting first lists the dependent objects and can be cancelled.
    pods = workloads.get_by_role("table", name=text("ui-workload-pods"), exact=True)
    expect(pods.get_by_role("rowheader")).to_have_count(6)
    delete = workloads.get_by_role("button", name=text("ui-workload-delete"), exact=True).first
    delete.click()
    confirmation = workloads.get_by_role(
        "group", name=text("ui-delete-confirm", kind="Deployment", name="web")
    )
    expect(confirmation).to_contain_text(
        text("ui-delete-dependents", what="1 ReplicaSet and 6 pods", count=7, scaler="web")
    )
    confirmation.get_by_role("button", name=text("ui-delete-keep")).click()
    delete.click()
    confirmation.get_by_role("button", name=text("ui-workload-delete"), exact=True).click()
    expect(ui.toast(text("ui-toast-delete-object", kind="Deployment", name="web"))).to_be_visible()
    advance(dashboard, server, 10)
    expect(row).to_be_hidden()
