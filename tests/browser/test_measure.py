"""The Measure page: from a question to a chart, a trial on the stage, and back."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import pause
from tests.support.accessibility import axe_violations

pytestmark = pytest.mark.patient


def button(page, message, **fields):
    return page.get_by_role("button", name=text(message, **fields), exact=True)


@pytest.mark.console_errors("422")
def test_invalid_value_is_named_and_a_long_measurement_can_be_cancelled(page, server):
    page.goto(f"{server.url}/measure")
    values = page.get_by_role("textbox", name=text("ui-measure-values", setting="").strip())
    values.fill("1s, soon")
    expect(page.locator("main button.primary")).to_be_enabled()
    values.press("Enter")
    expect(page.get_by_role("alert")).to_contain_text("election_timeout")

    values.fill("1s")
    page.get_by_label(text("ui-measure-seeds")).fill("100000")
    values.press("Enter")
    expect(page.get_by_role("progressbar")).not_to_have_js_property("value", 0)
    button(page, "ui-measure-cancel").click()
    expect(page.get_by_text(text("ui-measure-partial"))).to_be_visible()


def test_page_starts_from_the_open_design_and_a_click_on_a_distribution_opens_that_trial(page, server):
    run = server.create_run(scenario="three-zones", settings={"replicas": 7})
    page.goto(f"{server.url}/r/{run}")
    expect(page.locator("[data-replica]")).to_have_count(7)
    go_to(page, "ui-nav-measure")
    expect(page.get_by_role("main").get_by_label(text("ui-design-replicas"), exact=True)).to_have_value("7")
    page.get_by_label(text("ui-measure-seeds")).fill("5")
    button(page.get_by_role("main"), "ui-measure-start").click()
    expect(page.locator(".finding")).to_be_visible()  # The provisional chart has other points.
    curve = page.locator(".plot .target").last
    start = curve.evaluate("(path) => { const { x, y } = path.getPointAtLength(0); return { x, y }; }")
    assert axe_violations(page) == []
    result = server.request("GET", f"/api/v1/measurements/{page.url.partition('id=')[2]}")["result"]
    with page.expect_request("**/open") as opened:
        page.locator(".plot svg").click(position=start)
    fastest = result["chart"]["series"][-1]["points"][0]["seed"]
    assert opened.value.post_data_json == {"row": 2, "seed": fastest}
    assert fastest != result["rows"][2]["slowest"]["seed"]
    expect(page).to_have_url(re.compile(r"/r/\w+"))
    pause(page, server)
    page.go_back()
    expect(page.get_by_role("row")).to_have_count(4)
    expect(page.get_by_role("spinbutton", name=text("ui-measure-seeds"))).to_have_value("5")


def with_one_short_trial(route):
    """Measure each point once at a fixed load. Searching for the best load with every seed takes most of a minute."""
    request = route.request.post_data_json
    if request is not None:
        request |= {"seeds": 1, "settings": request["settings"] | {"concurrency": "128"}}
    route.continue_(post_data=request)


@pytest.mark.run(scenario="classroom:raft")
def test_scalability_tile_opens_the_curve_of_its_protocol(dashboard):
    dashboard.route("**/api/v1/measurements", with_one_short_trial)
    dashboard.locator("[data-property=scalability]").get_by_role("button").click()
    button(dashboard, "ui-scalability-curve").click()
    points = dashboard.locator(".plot circle")
    expect(points).to_have_count(4)
    expect(dashboard.locator("footer code")).to_contain_text("protocol=raft")
    tops = points.evaluate_all("(all) => all.map((one) => one.cy.baseVal.value)")
    assert tops == sorted(set(tops)), "throughput falls as replicas are added"
    dashboard.unroute("**/api/v1/measurements")
