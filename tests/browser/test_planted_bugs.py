"""Built-in counterexamples, searches for planted bugs and what-if runs."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from app.consensus.multipaxos.broken import forgets_promise
from app.experiments.search import counterexamples
from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import NUMBER, pattern, starting, text
from tests.browser.settling import pause, settled, shown_run
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

BUG = "forgets-promise-on-restart"


def test_a_card_plays_a_counterexample_from_its_rule_to_its_violation(
    page: Page, server: ServerProcess, shot: Shot
) -> None:
    page.goto(f"{server.url}/learn")
    settled(page).get_by_role("button", name=text("ui-bugs")).click()
    cards = page.locator("#bugs").get_by_role("link")
    expect(cards).to_have_count(4)
    page.get_by_role("button", name=pattern("learn-bugs-all", count=NUMBER)).click()
    expect(cards).to_have_count(len(counterexamples.names()))
    cards.filter(has_text=forgets_promise.SWITCH.sentence).click()

    lesson = page.locator(".lesson[data-phase=step]")
    expect(lesson).to_contain_text(forgets_promise.SWITCH.sentence)
    expect(lesson).to_contain_text(text("learn-rule-promises"))
    steps = int(lesson.locator(".progress").inner_text().split()[-1])
    for step in range(2, steps + 1):
        page.get_by_role("button", name=text("ui-lesson-next"), exact=True).click()
        expect(lesson).to_contain_text(text("ui-lesson-step", step=step, steps=steps))
    expect(lesson).to_contain_text(pattern("verdict-promise-not-recovered", node=..., before=...))
    shot(page, "counterexample")

    run = shown_run(page)
    page.get_by_role("button", name="中文").click()
    expect(lesson).to_contain_text("出了什么错")
    assert shown_run(page) == run


def test_the_run_of_a_counterexample_links_its_violation_to_the_evidence(
    page: Page, server: ServerProcess
) -> None:
    run = server.request("POST", f"/api/v1/traces/{BUG}/open", {})["run"]
    page.goto(f"{server.url}/r/{run}")
    ui = Dashboard(page)
    expect(ui.property("consistency", f"1 {text('ui-unit-violation')}")).to_be_visible()
    banner = page.get_by_role("alert").filter(has_text=pattern("ui-violation-of", check="Promises"))
    banner.get_by_role("button", name=text("ui-violation-evidence")).click()
    checks = ui.panel("checks")
    expect(
        checks.get_by_role(
            "button", name=re.compile("^Promises " + pattern("ui-check-violated", at=...).pattern)
        )
    ).to_have_attribute("aria-expanded", "true")
    expect(checks.locator(".proof button")).not_to_have_count(0)
    # The violation stays on the stage when the run resumes.
    ui.show_stage()
    _, result, *_ = banner.locator("p").inner_text().split(". ")
    banner.get_by_role("button", name=text("ui-violation-resume")).click()
    expect(banner.filter(has_text=result)).to_be_visible()
    pause(page, server)


@pytest.mark.patient
def test_a_search_finds_a_planted_bug_and_opens_it(dashboard: Page, shot: Shot) -> None:
    panel = Dashboard(dashboard).open("checks")
    panel.get_by_role("combobox", name=text("ui-search-bug")).select_option("promise-not-recorded")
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
    expect(dashboard.locator(".lesson[data-phase=step]")).to_contain_text("promise but does not record it")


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
