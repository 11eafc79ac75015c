"""Events says what became of a write, and offers its other ending."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.messages import text
from tests.browser.stage import Stage
from tests.support.accessibility import axe_violations

pytestmark = pytest.mark.look(width=1366, height=650)


def test_write_that_an_election_decided_opens_beside_its_other_ending(page, server, shot):
    stage = Stage(page, server, "explore")
    stage.send("partition", groups=[["s1", "s2"], ["s3", "s4", "s5"]])
    stage.send("put-key", client="w1", key="x", value="7", via="s1")
    stage.advance(1.5)
    for node in ("w1", "s1"):
        stage.send("kill-node", node=node)
    stage.send("heal-network")
    stage.send("delay-link", src="s2", delay_us=200_000)
    stage.advance(8)
    stage.send("restart-node", node="s1")
    stage.advance(2)
    page.get_by_role("button", name=text("outcome-never", what="x=7")).click()
    offer = page.get_by_role("button", name=text("repeat-other-ending", replica="s2", order="first"))
    expect(offer).to_be_in_viewport()
    shot(page, "outcome-offer")
    assert axe_violations(page) == []
    offer.click()
    endings = page.locator("footer p")
    expect(endings).to_contain_text(["x=7 never took effect", "x=7 took effect"])
    for side in (0, 1):
        expect(page.frame_locator("iframe").nth(side).locator("[data-replica=s2] .disc")).to_be_visible()
    shot(page, "outcome-endings")
    branch = re.search(r"/beside/[^/]+/([^?]+)", page.url)[1]
    assert server.request("GET", f"/api/v1/runs/{branch}/entries?type=node-restarted")["entries"]
