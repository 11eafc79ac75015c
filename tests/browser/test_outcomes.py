"""Events says what became of a write and of a task, and opens to the reason."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.messages import text
from tests.browser.settling import settled
from tests.browser.stage import Stage
from tests.support.accessibility import axe_violations

pytestmark = pytest.mark.look(width=1366, height=650)
MAJORITY = ["s3", "s4", "s5", "w2", "api1", *(f"c{number}" for number in range(1, 7))]


def test_lost_write_says_who_had_it_and_leads_to_the_election(page, server, shot):
    stage = Stage(page, server, "explore")
    stage.send("partition", groups=[["s1", "s2", "w1"], MAJORITY])
    stage.send("put-key", client="w1", key="x", value="7", via="s1")
    stage.advance(14)
    row = page.locator("[data-outcome=never]")
    row.get_by_role("button", name=text("outcome-never", what="x=7")).click()
    expect(row).to_contain_text("Only s1 and s2 stored it. s3, s4 and s5 elected the next leader")
    expect(row).to_contain_text("so it cannot know")
    shot(page, "outcome-lost")
    assert axe_violations(page) == []
    row.get_by_role("button", name=text("outcome-show")).click()
    expect(settled(page).locator("[data-step-line=consensus]")).to_contain_text("wins with the promises")


def test_task_on_an_isolated_node_is_shown_to_complete_twice(page, server, shot):
    stage = Stage(page, server, "explore")
    stage.send("submit-tasks", client="w1", name="task-", count=1)
    stage.advance(5)
    stage.send("isolate-node", node="c5")
    stage.advance(50)
    row = page.locator("[data-outcome=task-repeated]")
    row.get_by_role("button", name=text("outcome-task-repeated", what="Task C", count=1, times=2)).click()
    expect(row).to_contain_text("One successful result")
    expect(row).to_contain_text("C on c5")
    shot(page, "outcome-twice")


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
    offer.click()
    endings = page.locator("footer p")
    expect(endings).to_contain_text(["x=7 never took effect", "x=7 took effect"])
    for side in (0, 1):
        expect(page.frame_locator("iframe").nth(side).locator("[data-replica=s2] .disc")).to_be_visible()
    shot(page, "outcome-endings")
    branch = re.search(r"/beside/[^/]+/([^?]+)", page.url)[1]
    assert server.request("GET", f"/api/v1/runs/{branch}/entries?type=node-restarted")["entries"]
