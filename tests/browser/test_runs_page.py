"""The Runs page: its order, filter, timelines, files and navigation."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewRun, Shot
from tests.browser.dashboard import Dashboard
from tests.browser.header import go_to
from tests.browser.messages import pattern, text
from tests.browser.settling import pause, settled
from tests.patience import eventually
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")


def row_of(page: Page, run: str) -> Locator:
    return page.locator(f'tr[data-run="{run}"]')


def choose(page: Page, run: str, message: str) -> None:
    row_of(page, run).locator("[aria-haspopup]").click()
    page.get_by_role("menuitem", name=text(message)).click()


def test_own_run_comes_first_with_its_leaders_and_outage(
    page: Page, server: ServerProcess, new_run: NewRun, shot: Shot
) -> None:
    own = new_run()
    key_events = server.request("GET", f"/api/v1/runs/{own}/landmarks?kind=leader-ready")["landmarks"]
    first = key_events[0][3]["node"]
    kill = {"id": "kill", "command": {"type": "kill-node", "node": first}}
    server.request("POST", f"/api/v1/runs/{own}/commands", kill)
    server.play_to(own, at_s=20)
    second = server.request("GET", f"/api/v1/runs/{own}/landmarks?kind=leader-ready")["landmarks"][1][3][
        "node"
    ]
    newer = new_run("single-decree")
    page.evaluate("run => localStorage.setItem('synod-own-runs', run)", own)

    page.goto(f"{server.url}/runs")
    settled(page)
    expect(page.locator("tbody tr").first).to_have_attribute("data-run", own)
    expect(row_of(page, own).get_by_role("link")).to_have_text("Leader killed")
    expect(row_of(page, own)).to_contain_text("Down for")
    strip = row_of(page, own).get_by_role("img")
    expect(strip).to_have_accessible_name(re.compile(rf"^Led by {first} and {second}\. 1 outage of"))
    expect(row_of(page, newer).get_by_role("img")).to_have_count(0)
    assert axe_violations(page) == []
    shot(page, "runs")

    server.request("PUT", f"/api/v1/runs/{own}/name", {"name": "Tuesday"})
    page.get_by_role("searchbox").fill("tuesday, one leader crashed")
    expect(page.get_by_role("rowheader")).to_have_count(1)
    page.get_by_role("link", name=f"The leader {first} was killed").first.click()
    expect(page.get_by_text("No leader").first).to_be_visible()
    page.go_back()
    expect(page.get_by_role("searchbox")).to_have_value("tuesday, one leader crashed")


def test_selected_runs_are_deleted_after_confirmation(
    page: Page, server: ServerProcess, new_run: NewRun
) -> None:
    runs = [new_run("single-decree") for _ in range(3)]
    page.goto(f"{server.url}/runs")
    settled(page)
    for run in runs[:2]:
        row_of(page, run).get_by_role("checkbox").check()
    page.get_by_role("button", name="Delete 2 runs").click()
    page.get_by_role("dialog").get_by_role("button", name=text("ui-runs-delete")).click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    expect(row_of(page, runs[1])).to_have_count(0)
    assert {one["run"] for one in server.request("GET", "/api/v1/runs")["runs"]} & set(runs) == {runs[2]}


def test_run_is_exported_and_its_file_is_uploaded(page: Page, server: ServerProcess, run: str) -> None:
    page.goto(f"{server.url}/runs?q={run}")
    settled(page)
    choose(page, run, "ui-save-as")
    with page.expect_download() as saved:
        page.get_by_role("link", name="operations.csv").click()
    assert saved.value.suggested_filename == f"{run}-operations.csv"
    assert saved.value.path().read_text("utf-8-sig").startswith("client,session,")
    with page.expect_download() as saved:
        page.get_by_role("link", name=f"{run}.synod").click()

    page.keyboard.press("Escape")
    page.get_by_role("button", name=text("ui-runs-open")).click()
    page.get_by_label(text("ui-scenario-file")).set_input_files(saved.value.path())
    page.get_by_role("button", name=text("ui-begin"), exact=True).click()
    expect(
        Dashboard(page).toast(pattern("ui-file-opened", sentence=re.compile("shown as recorded")))
    ).to_be_visible()
    assert pause(page, server) != run


def test_demo_recording_is_behind_the_filter_until_it_is_renamed(page: Page, server: ServerProcess) -> None:
    path = "/api/v1/lessons/demo:duelling-proposers/open"
    demo = eventually(lambda: server.request("POST", path, {})["run"], "the talk is recorded")
    page.goto(f"{server.url}/runs")
    settled(page)
    row = row_of(page, demo)
    recordings = page.get_by_label(pattern("ui-runs-show-teaching", count=re.compile(r"\d+")))
    expect(page.get_by_role("rowheader").first).to_be_visible()
    expect(row).to_have_count(0)
    recordings.check()
    choose(page, demo, "ui-run-rename")
    page.keyboard.type("Lecture 3")
    page.keyboard.press("Enter")
    recordings.click()
    expect(row.get_by_role("link")).to_have_text("Lecture 3")


def test_runs_is_a_page_with_the_shared_header(dashboard: Page, run: str) -> None:
    page, current = dashboard, dashboard.locator("nav [aria-current=page]")
    expect(page.locator("[data-replica] .disc").first).to_be_visible()
    go_to(page, "ui-runs")
    expect(current).to_have_text(text("ui-runs"))
    expect(page).to_have_url(re.compile("/runs$"))
    page.go_back()
    expect(current).to_have_text(text("ui-nav-explore"))
    page.go_forward()
    expect(current).to_have_text(text("ui-runs"))
    for destination in ("ui-present", "ui-nav-explore"):
        go_to(page, destination)
        expect(current).to_have_text(text(destination))
        expect(page).to_have_url(re.compile(f"/r/{run}"))
        page.keyboard.press("g")
        expect(current).to_have_text(text("ui-runs"))
    row_of(page, run).get_by_role("link").first.click()
    expect(current).to_have_text(text("ui-nav-explore"))
