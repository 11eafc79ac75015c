"""History says when each action was sent, and a search opens the moment that it quotes."""

import pytest
from playwright.sync_api import expect

from tests.browser.messages import text
from tests.browser.settling import settled
from tests.browser.stage import Stage

pytestmark = pytest.mark.look(width=1366, height=650)
MAJORITY = ["s3", "s4", "s5", "w2", "api1", *(f"c{number}" for number in range(1, 7))]


def test_lost_write_is_found_with_its_time_of_day(page, server, shot):
    stage = Stage(page, server, "explore")
    stage.send("partition", groups=[["s1", "s2", "w1"], MAJORITY])
    stage.send("put-key", client="w1", key="found-later", value="7", via="s1")
    stage.advance(30)
    sent, verdict = (
        text("ui-sent", time="|", sender="operator").split("|")[1],
        text("outcome-never", what="found-later=7"),
    )
    row = page.locator("[data-outcome=never]")
    row.get_by_role("button", name=verdict).click()
    expect(row).to_contain_text(sent)
    page.get_by_role("link", name=text("ui-runs")).first.click()
    page.get_by_label(text("ui-runs-day")).fill(page.evaluate("new Date().toLocaleDateString('sv')"))
    page.get_by_role("searchbox").fill("found-later lost write")
    result = page.locator("tr[data-run]").filter(has_text=verdict)
    expect(page.get_by_role("list", name=text("ui-runs-summary"))).to_contain_text(sent)
    shot(page, "search-match")
    result.get_by_role("link").first.click()
    expect(settled(page).locator("[data-outcome=never]")).to_be_visible()
    assert "at_us=" in page.url
