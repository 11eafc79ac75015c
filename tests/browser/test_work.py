"""Workloads submitted in the dashboard complete despite node failures."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import starting, text
from tests.browser.settling import advance
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

MANIFEST = """\
apiVersion: batch/v1
kind: Job
metadata:
  name: harvest
spec:
  completions: 12
  parallelism: 6
  completionMode: Indexed
  template:
    metadata:
      annotations:
        sim/duration: 60s
    spec:
      restartPolicy: Never
      containers:
        - name: main
          image: busybox
          resources:
            requests: {cpu: "1", memory: 256Mi}
"""


def paste_manifest(page: Page, manifest: str) -> None:
    page.get_by_role("tab", name=text("ui-submit-manifest")).click()
    editor = page.get_by_role("textbox", name=text("ui-manifest"))
    editor.click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text(manifest)


def test_a_pasted_manifest_completes_while_nodes_die(
    dashboard: Page, server: ServerProcess, run: str, shot: Shot
) -> None:
    ui = Dashboard(dashboard)
    leader = ui.wait_leader()
    dashboard.keyboard.press("j")
    dialog = dashboard.get_by_role("dialog", name=text("ui-submit-work"))
    paste_manifest(dashboard, MANIFEST.replace("kind: Job", "kind: Jub"))
    dialog.get_by_role("button", name=text("ui-submit-work")).click()
    expect(dialog).to_contain_text("Jub")
    expect(dialog).to_contain_text(re.compile(text("ui-line", line=2), re.IGNORECASE))
    paste_manifest(dashboard, MANIFEST)
    dialog.get_by_role("button", name=text("ui-submit-work")).click()
    expect(dialog).to_be_hidden()
    server.play_to(run, 30)
    ui.expect_running("harvest", 6)

    victim = next(node for node in ui.pods("harvest").values() if node.startswith("c"))
    ui.select(victim)
    dashboard.keyboard.press("k")
    expect(ui.toast(text("ui-toast-kill-node", node=victim))).to_be_visible()
    ui.select(leader)
    dashboard.keyboard.press("k")
    expect(ui.toast(text("ui-toast-kill-node", node=leader))).to_be_visible()
    shot(dashboard, "job-and-dead-nodes")

    advance(dashboard, server, 200)
    expect(ui.workload("harvest")).to_contain_text("Complete True")
    ui.wait_event("completed")
    ui.wait_event(f"was evicted from {victim}")
    expect(ui.no_violations()).to_be_visible()
    shot(dashboard, "job-done")


@pytest.mark.patient
def test_the_production_trace_replays_on_all_its_nodes(
    dashboard: Page, server: ServerProcess, shared_dir: Path, shot: Shot
) -> None:
    ui = Dashboard(dashboard)
    before = dashboard.url
    dashboard.keyboard.press("j")
    dialog = dashboard.get_by_role("dialog", name=text("ui-submit-work"))
    dialog.get_by_role("tab", name=text("ui-submit-trace")).click()
    dialog.get_by_label(text("ui-trace-pods")).set_input_files(
        shared_dir / "data" / "openb_pod_list_default.csv"
    )
    dialog.get_by_label(text("ui-trace-nodes")).set_input_files(
        shared_dir / "data" / "openb_node_list_all_node.csv"
    )
    # With a node list, the default is to replay all pods. A subset is enough here.
    expect(dialog.get_by_label(text("ui-trace-limit"))).to_have_value("10000")
    expect(dialog.get_by_label(text("ui-trace-gap"))).to_have_value("0.01")
    dialog.get_by_label(text("ui-trace-limit")).fill("20")
    dialog.get_by_label(text("ui-trace-gap")).fill("0.1")
    # The time scaling is shown before submitting.
    expect(dialog.locator(".note")).to_contain_text(text("ui-trace-note", gap="0.1", compress=60))
    dialog.get_by_role("button", name=text("ui-trace-replay")).click()
    dashboard.wait_for_url(lambda url: url != before)
    expect(
        dashboard.get_by_role("group", name=starting("ui-heat-summary", nodes="1,523", zones=3))
    ).to_be_visible()
    expect(ui.speed).to_have_text(re.compile(r"^5\D$"))
    advance(dashboard, server, 5)
    ui.wait_event(text("event-trace-replay-started", pods=20, compress=60))
    expect(ui.section("pods").locator("[data-row*=openb-pod]").first).to_be_visible()
    shot(dashboard, "trace-on-1523-nodes")
