"""Sharing a run from the overview, and finding it again in the list of runs."""

from __future__ import annotations

import re
import struct

import pytest
from playwright.sync_api import Page, expect

from tests.browser.boxes import box_of
from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import pause
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess

pytestmark = [pytest.mark.run(scenario="intro"), pytest.mark.look(width=1366, height=650)]
CAPTION_PX = 58  # One line of the status sentence, with its margin.


def test_overview_is_shared_in_every_format(page: Page, server: ServerProcess, run: str) -> None:
    server.play_to(run, 20)
    page.goto(f"{server.url}/r/{run}?view=overview")
    expect(page.locator("[data-stage] .cluster")).to_be_visible()
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    expect(page.get_by_role("dialog").get_by_role("button", name=text("ui-close"))).to_be_focused()
    offline = page.get_by_role("group", name=text("ui-share-section-offline")).get_by_role("link")
    expect(offline).to_have_attribute("href", f"/api/v1/runs/{run}/exports/replay.html")
    for field in ("ui-share-here", "ui-share-embed"):
        assert "view=overview" in page.get_by_role("textbox", name=text(field)).input_value()
    link = page.get_by_role("textbox", name=text("ui-share-whole")).input_value()
    assert page.locator("dialog .box").evaluate("box => box.scrollHeight <= box.clientHeight")

    with page.expect_download() as saved:
        page.get_by_role("button", name=text("ui-share-image-save")).click()
    size = struct.unpack(">II", saved.value.path().read_bytes()[16:24])
    stage = box_of(page.locator("[data-stage]"))
    assert size == pytest.approx((2 * stage["width"], 2 * (stage["height"] + CAPTION_PX)), abs=2)
    with page.expect_download() as saved:
        page.get_by_role("link", name=text("ui-share-download", file="entries.csv")).click()
    assert saved.value.suggested_filename == f"{run}-entries.csv"
    assert axe_violations(page) == []

    page.keyboard.press("Escape")
    go_to(page, "ui-runs")
    search = page.get_by_role("searchbox", name=text("ui-runs-search"))
    search.fill(run)
    expect(page.get_by_role("rowheader").get_by_role("link")).to_have_text(["Intro"])
    search.fill("no such run")
    expect(page.get_by_text(text("ui-runs-no-match"))).to_be_visible()
    page.get_by_role("button", name=text("ui-runs-open")).click()

    page.locator("dialog input[type=file]").first.set_input_files(
        {"name": "run.synod", "mimeType": "text/plain", "buffer": b""}
    )
    page.get_by_role("button", name=text("ui-begin"), exact=True).click()
    expect(page.get_by_role("alert")).to_have_text(text("ui-runs-file-empty"))
    for pasted in ("not a link", link.replace(server.url, "https://other.example")):
        page.get_by_label(text("ui-runs-link")).fill(pasted)
        page.get_by_role("button", name=text("ui-begin"), exact=True).click()
        if pasted == "not a link":
            expect(page.get_by_role("alert")).to_have_text(text("ui-runs-link-invalid"))
    expect(search).to_have_count(0)
    expect(page).not_to_have_url(re.compile(run))
    pause(page, server)
