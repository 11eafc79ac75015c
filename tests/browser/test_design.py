"""The form that makes a cluster."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import advance, pause
from tests.support.server import ServerProcess


@pytest.mark.console_errors(r"422 .*/designs")
def test_nine_replicas_in_three_regions(page: Page, server: ServerProcess, run: str) -> None:
    page.goto(f"{server.url}/r/{run}?view=overview")
    expect(page.locator("[data-replica]")).to_have_count(5)
    page.get_by_title(text("ui-design-title")).click()
    form = page.get_by_role("form", name=text("ui-design-title"))
    replicas = form.get_by_role("spinbutton", name=text("ui-design-replicas"))
    start = form.get_by_role("button", name=text("ui-design-run"))
    form.get_by_role("combobox", name=text("ui-design-preset")).select_option("three-regions")

    replicas.fill("99")
    expect(replicas).to_have_attribute("aria-invalid", "true")
    expect(start).to_be_disabled()

    replicas.fill("9")
    expect(form).to_contain_text("Tolerates the loss of any 4 replicas, or any 1 region.")
    form.get_by_role("spinbutton", name=text("ui-seed")).fill("9")
    start.click()
    expect(page.locator("[data-replica]")).to_have_count(9)
    expect(page.locator("[data-region]")).to_have_text(["us-east", "us-west", "europe"])
    created = pause(page, server)
    meta = server.request("GET", f"/api/v1/runs/{created}")
    assert (meta["speed"], meta["seed"]) == (0.2, 9)


@pytest.mark.run(scenario="raft")
def test_starting_point_replaces_the_protocol_and_becomes_the_users_cluster(dashboard, server):
    page = dashboard
    go_to(page, "ui-runs")
    page.get_by_role("button", name=text("ui-new-run")).click()
    page.get_by_role("button", name=text("ui-design-point-large"), exact=True).click()
    page.get_by_role("button", name=text("ui-design-run")).click()
    expect(page.locator("[data-replica]")).to_have_count(7)
    created = pause(page, server)
    expect(page.locator("#cluster-consensus").locator("..")).to_contain_text(text("ui-protocol-multipaxos"))
    expect(page.get_by_role("link", name=text("ui-nav-explore"))).to_have_attribute("href", f"/r/{created}")
    design = server.request("GET", f"/api/v1/runs/{created}/design")
    assert int(design["settings"]["compute_nodes"]) == 200


@pytest.mark.run(scenario="classroom")
def test_traffic_switch_shows_and_stops_the_load_of_a_scenario(dashboard, server):
    switch = dashboard.get_by_role("switch")
    advance(dashboard, server, 5)
    expect(switch).to_be_checked()
    expect(dashboard.locator("[data-log=s1]")).not_to_contain_text(re.compile(r"k\d"))
    switch.click()
    expect(switch).not_to_be_checked()
    pause(dashboard, server)
