"""Events says what became of a write and of a task, and opens to the reason."""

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
