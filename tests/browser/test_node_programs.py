"""The dashboard of `synod test --open`."""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.nodes.rig import RAFT, install, synod_test
from tests.support.server import ServerProcess

NODE = Path(__file__).with_name("forgetful_node.py")


@pytest.fixture
def live_test(tmp_path: Path) -> Iterator[ServerProcess]:
    """Serve a test whose load lasts ten minutes, so that it ends only after the user has sped it up."""
    options = "-w g-set --node-count 2 --time-limit 600 --rate 0.5 --open".split()
    command = (sys.executable, "synod.py", "test", *options, "--output", str(tmp_path / "results"))
    server = ServerProcess(tmp_path, {"BROWSER": "true"}, (*command, "--bin", sys.executable, str(NODE)))
    server.start()
    yield server
    server.stop()


@pytest.mark.real_time
def test_user_kills_a_node_reads_its_stderr_and_follows_the_violation(
    page: Page, live_test: ServerProcess, tmp_path: Path
) -> None:
    page.goto(live_test.url)
    ui = Dashboard(page)
    expect(ui.summary.locator("[data-stat=mode] dd")).to_have_text(text("program-mode-deterministic"))
    inputs = ui.open("events").get_by_role("region", name=text("program-inputs"))
    inputs.get_by_role("combobox", name=text("program-node-filter")).select_option("n1")
    stored = inputs.get_by_role("listitem").filter(has_text="<b>stored</b> 0").first
    expect(stored).to_contain_text(re.compile(r'→ n1.*"element": ?0'))

    ui.select("n1")
    page.keyboard.press("k")
    expect(ui.summary.locator("[data-stat=nodes] dd")).to_have_text("1/2")
    expect(page.locator("body")).not_to_contain_text(re.compile("quorum|leader|ballot|tasks", re.IGNORECASE))
    ui.set_speed(100)

    page.get_by_role("alert").get_by_role("button", name=text("program-show-invalid")).click()
    expect(page.get_by_text(text("program-anomaly-lost"))).to_be_visible()
    expect(ui.summary.locator("[data-stat=phase] dd")).to_have_text(text("program-phase-final-reads"))
    proof = ui.open("checks").get_by_role("list", name=text("program-proof"))
    expect(proof).to_contain_text("n1: final read → ok []")
    proof.get_by_role("button", name="add 0 → ok").click()
    expect(ui.inspector).to_contain_text("<b>stored</b> 0")

    page.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    with page.expect_download() as saved:
        page.get_by_role("link", name=text("ui-share-download", file="HTML")).click()
    saved.value.save_as(tmp_path / "test.html")
    page.goto((tmp_path / "test.html").as_uri())
    page.get_by_role("alert").get_by_role("button", name=text("program-show-invalid")).click()
    proof.get_by_role("button", name="add 0 → ok").click()
    ui.open("events")
    expect(inputs).to_contain_text("<b>stored</b> 0")


@pytest.mark.patient
def test_student_sees_a_broken_rule_of_their_raft_and_follows_a_write(page: Page, tmp_path: Path) -> None:
    _, report = synod_test(install(tmp_path / "nodes"), "raft.py forgets-vote", f"{RAFT} --seed 3")
    command = (sys.executable, "synod.py", "view", report["output"])
    server = ServerProcess(tmp_path, {"BROWSER": "true"}, command)
    server.start()
    try:
        page.goto(server.url)
        expect(page.get_by_role("alert")).to_contain_text(report["reason"])
        expect(page.locator("[data-replica].violated")).to_have_count(3)
        expect(page.locator(".message-label").first).to_contain_text("vote")
        page.get_by_role("alert").get_by_role("button").click()
        expect(page.get_by_text(text("program-rule-one-vote"))).to_be_visible()
        expect(page.locator(".reports")).to_contain_text(re.compile(r"received a message of type \w+"))

        page.keyboard.press("1")
        page.keyboard.press("l")
        expect(page.locator("[data-replica].violated")).to_have_count(0)
        page.locator("[data-log] .entry.committed", has_text="=").last.click()
        page.get_by_role("menuitem", name=text("grid-follow")).click()
        step = page.locator("[data-step]")
        expect(step).to_have_attribute("data-step", "program-requested")
        for number in range(2, 20):
            page.locator("[data-follow]").get_by_role("button", name=text("ui-lesson-next")).click()
            expect(step).to_have_attribute("data-step-number", str(number))
            if step.get_attribute("data-step") == "chosen":
                break
        expect(step).to_have_attribute("data-step", "chosen")
        expect(page.locator("[data-stage]")).to_contain_text('"type":"appended"')
    finally:
        server.stop()
