"""The Charts view of Details, and the charts below the stage."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import box_of
from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, text
from tests.browser.settling import advance, caught_up, settled
from tests.support.server import ServerProcess
from tests.support.workload_views import send_command


@pytest.fixture
def failover(page: Page, server: ServerProcess, run: str) -> Page:
    """Open a run with traffic, whose leader was killed at 10 s, at 20 s."""
    page.goto(f"{server.url}/r/{run}")
    send_command(server, run, type="set-background", on=True)
    server.play_to(run, 10)
    caught_up(page, server, run)
    send_command(server, run, type="kill-node", node=Dashboard(page).leader())
    server.play_to(run, 20)
    caught_up(page, server, run)
    return page


def chart(page: Page, name: str) -> Locator:
    return page.locator(f"[data-chart-id='{name}']")


def point_at(page: Page, share: float) -> None:
    box = box_of(page.locator("[data-crosshair]").first)
    page.mouse.move(box["x"] + share * box["width"], box["y"] + box["height"] / 2)


def export_as_vectors_pixels_and_values(page: Page) -> None:
    def export(label: str) -> bytes:
        page.locator("[data-menu=export]").click()
        with page.expect_download() as download:
            page.get_by_role("menuitem", name=text(label)).click()
        return Path(download.value.path()).read_bytes()

    svg = export("ui-share-svg-save").decode()
    assert text("chart-title-write-latency") in svg
    assert "<image" not in svg
    assert re.search(r"<svg x=.*?<path d=\"M", svg, re.DOTALL)
    assert export("ui-share-image-save").startswith(b"\x89PNG")
    assert b"write-p99" in export("chart-export-csv").splitlines()[0]


def test_failover_is_marked_and_exported_and_the_pointer_seeks_and_zooms(failover: Page, shot: Shot) -> None:
    page, ui = failover, Dashboard(failover)
    page.keyboard.press("y")
    writes, latency = chart(page, "writes"), chart(page, "write-latency")
    expect(writes.locator("canvas")).to_be_visible()
    expect(writes).to_contain_text(pattern("episode-action-node-killed", role="", node=...))
    expect(writes.get_by_text(pattern("chart-elected", node=...))).to_be_visible()
    expect(latency).to_contain_text(text("chart-no-answers"))
    expect(page.get_by_role("button", name=text("compare-list-title"))).to_be_visible()
    shot(page, "charts")
    export_as_vectors_pixels_and_values(page)

    point_at(page, 11.5 / 20)
    expect(writes.locator("[data-metric=writes] b")).to_have_text("0")
    expect(latency.locator("[data-metric=write-p50] b")).to_have_text("–")
    page.mouse.down()
    page.mouse.up()
    expect(ui.clock).to_contain_text(re.compile(r"11\.[45]"))

    point_at(page, 8.05 / 20)
    page.mouse.down()
    point_at(page, 15.95 / 20)
    page.mouse.up()
    expect(page).to_have_url(re.compile("chart_range=8-16"))
    page.reload()
    expect(writes.get_by_role("img")).to_have_accessible_name(re.compile(r"8\.0 s.*16\.0 s"))

    slider = page.get_by_role("slider", name=text("chart-cursor"))
    slider.press("Home")
    slider.press("ArrowRight")
    expect(slider).to_have_attribute("aria-valuenow", "9")
    page.locator("[data-menu=range]").click()
    page.get_by_role("menuitem", name=text("chart-range-run")).click()
    expect(slider).to_have_attribute("aria-valuemax", "20")


def test_tile_and_problem_open_their_charts(failover: Page) -> None:
    page, ui = failover, Dashboard(failover)
    first = page.locator("[data-chart-id]").first
    page.locator("[data-property=fault-tolerance] button").click()
    ui.properties.get_by_role("button", name=text("chart-open")).click()
    expect(first).to_have_attribute("data-chart-id", "may-fail")
    expect(first.locator("[data-metric] b")).to_have_text(
        page.locator("[data-property=fault-tolerance] .item b").inner_text()
    )

    page.locator("[data-status] button").click()
    page.locator("[data-problem]").get_by_role("button", name=text("chart-open")).click()
    expect(first).to_have_attribute("data-chart-id", "writes")
    expect(chart(page, "may-fail")).to_have_count(0)


def test_added_chart_stays_below_the_stage_and_in_side_by_side_runs(
    dashboard: Page, server: ServerProcess, run: str, shot: Shot
) -> None:
    advance(dashboard, server, 5)
    dashboard.goto(f"{server.url}/r/{run}?panel=state&section=charts")
    dashboard.get_by_role("button", name=text("chart-add")).click()
    dashboard.get_by_role("combobox", name=text("chart-form-metric")).select_option("sent")
    dashboard.get_by_role("combobox", name=text("chart-form-scope"), exact=True).select_option("s2")
    dashboard.get_by_role("button", name=text("chart-add-submit"), exact=True).click()
    added = chart(dashboard, "sent.s2")
    expect(added.locator("[data-metric] b")).to_have_text(re.compile(r"\d"))
    settled(dashboard).reload()
    dashboard.get_by_role("button", name=text("ui-back-to-stage")).click()
    expect(dashboard.locator("[data-stage]").locator(added).locator("canvas")).to_be_visible()
    shot(dashboard, "added-chart")

    dashboard.goto(f"{server.url}/beside/{run}/{run}?view=panels&curve=sent.s2")
    sides = [dashboard.frame_locator("iframe").nth(side) for side in (0, 1)]
    for side in sides:
        expect(side.get_by_role("figure")).to_have_count(1)
    sides[0].get_by_role("button", name=text("chart-add")).click()
    sides[0].get_by_role("button", name=text("chart-add-submit"), exact=True).click()
    expect(sides[1].get_by_role("figure", name=text("chart-title-commits"))).to_be_visible()
    assert dashboard.url.endswith("?curve=sent.s2&curve=commits")
