"""The Bugs panel: built-in counterexamples, searches for planted bugs and what-if runs."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.dashboard import NOW, Dashboard
from tests.browser.messages import NUMBER, pattern, starting, text
from tests.browser.settling import pause
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

AT_THE_STEP = f"() => Math.abs({NOW} - parseFloat(document.querySelector('.story time').textContent)) < 0.002"


@pytest.mark.patient
def test_builtin_counterexample_is_shown_step_by_step(
    dashboard: Page, server: ServerProcess, shot: Shot
) -> None:
    ui = Dashboard(dashboard)
    panel = Dashboard(dashboard).open("checks")
    panel.get_by_role("searchbox", name=text("ui-filter-bugs")).fill("C01")
    panel.get_by_role("button", name=re.compile(text("ui-bug-has-story") + "$")).click()
    panel.get_by_role("button", name=text("ui-bug-story")).click()

    story = dashboard.get_by_role("group", name=starting("ui-counterexample-of", title=...))
    expect(story).to_contain_text("1/")
    steps = int(story.locator(".at").inner_text().split("/")[1])
    assert 3 <= steps <= 40
    # The cursor moves to each step once that part of the history has loaded.
    ui.wait_for(AT_THE_STEP)
    seen = [ui.now_s()]
    for step in range(2, steps + 1):
        story.get_by_role("button", name=text("ui-lesson-next")).click()
        expect(story).to_contain_text(f"{step}/{steps}")
        ui.wait_for(AT_THE_STEP)
        seen.append(ui.now_s())
    assert seen == sorted(seen)
    expect(story).to_contain_text(pattern("verdict-promise-not-recovered", node=..., before=...))
    expect(ui.property("consistency", f"1 {text('ui-unit-violation')}")).to_be_visible()
    shot(dashboard, "story")

    # Closing the walkthrough shows the violation banner, which links to the evidence.
    story.get_by_role("button", name=text("ui-counterexample-close")).click()
    banner = dashboard.get_by_role("alert").filter(has_text=pattern("ui-violation-of", check="Promises"))
    banner.get_by_role("button", name=text("ui-violation-evidence")).click()
    checks = ui.panel("checks")
    expect(
        checks.get_by_role(
            "button", name=re.compile("^Promises " + pattern("ui-check-violated", at=...).pattern)
        )
    ).to_have_attribute("aria-expanded", "true")
    expect(checks.locator(".proof button")).not_to_have_count(0)
    # The violation stays on screen when the run resumes.
    _, result, *_ = banner.locator("p").inner_text().split(". ")
    banner.get_by_role("button", name=text("ui-violation-resume")).click()
    expect(banner.filter(has_text=result)).to_be_visible()
    pause(dashboard, server)


@pytest.mark.patient
def test_a_search_finds_a_planted_bug_and_opens_it(dashboard: Page, shot: Shot) -> None:
    panel = Dashboard(dashboard).open("checks")
    panel.get_by_role("searchbox", name=text("ui-filter-bugs")).fill("C06")
    panel.get_by_role("button", name=re.compile("promise but does not record it")).click()
    panel.get_by_role("button", name=text("ui-search-start"), exact=True).click()
    card = panel.get_by_role("article").first
    expect(card).to_be_in_viewport()
    finding = card.get_by_role("listitem").get_by_role("button").first
    expect(finding).to_contain_text(pattern("ui-finding-of", seed=NUMBER, steps=...))
    expect(card).to_contain_text(
        pattern("ui-search-counts", done=..., of="1,000", violations=re.compile("[1-9]"))
    )
    shot(dashboard, "search-found")
    finding.click()
    expect(dashboard.get_by_role("group", name=starting("ui-counterexample-of", title=...))).to_be_visible()


@pytest.mark.run(scenario="explore")
@pytest.mark.patient
def test_what_if_runs_are_stopped_summarised_and_opened(dashboard: Page, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    original_url = dashboard.url
    futures = ui.open("checks").get_by_role("region", name=text("ui-what-if"))
    # The largest batch would take many minutes.
    futures.get_by_label(text("ui-what-if-count")).select_option("500")
    futures.get_by_label(text("ui-what-if-horizon")).select_option("300")
    futures.get_by_role("button", name=text("ui-what-if-from-now")).click()
    with dashboard.expect_request(lambda request: request.method == "DELETE") as stop:
        futures.get_by_role("button", name=text("ui-search-stop")).click()
    expect(futures.get_by_role("progressbar")).to_have_count(0)
    assert dashboard.request.get(stop.value.url).json()["state"] == "stopped"

    futures.get_by_label(text("ui-what-if-count")).select_option("20")
    futures.get_by_label(text("ui-what-if-horizon")).select_option("20")
    futures.get_by_role("button", name=text("ui-what-if-from-now")).click()
    expect(futures.get_by_role("status")).to_contain_text(
        starting("search-futures", count=20, unsafe=..., stalled=..., after=..., worst=""),
    )
    strip = futures.get_by_role("listbox", name=text("ui-what-if-strip"))
    expect(strip.get_by_role("option")).to_have_count(20)
    shot(dashboard, "futures")
    futures.get_by_role("button", name=text("ui-what-if-run-open")).click()
    dashboard.wait_for_url(lambda url: url.split("?")[0] != original_url)
    expect(dashboard.locator("[data-connection]")).to_contain_text(text("ui-connection-connected"))
    # The run opens at the point where the what-if run branched off, before its faults.
    expect(ui.playback).to_contain_text(text("ui-ago", span="20.0 s"))
