"""The Kubernetes half of the stage, used without Details, with ten virtual seconds between actions."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.messages import text
from tests.browser.stage import Stage
from tests.support.accessibility import axe_violations

pytestmark = pytest.mark.look(width=1366, height=650, reduced_motion="reduce")


@pytest.fixture
def stage(page, server):
    opened = Stage(page, server, "explore")
    opened.emphasise("kubernetes")
    return opened


def test_a_prime_count_survives_a_crash_and_a_partition(stage, page):
    stage.submit({}, what="primes")
    stage.advance(10)
    stage.choose("c2", "ui-action-kill")
    stage.choose("c4", "ui-action-isolate")
    stage.advance(2)
    expect(page.locator("[data-compute=c2]")).to_contain_text(text("ui-eviction-unmarked"))
    stage.advance(20)
    name = page.locator(".task.lingering b").first.inner_text()
    expect(page.locator(".task.running b", has_text=re.compile(rf"\b{name}$"))).to_have_count(1)
    assert axe_violations(page) == []
    stage.advance(50)
    page.reload()
    expect(page.locator("[data-view-menu=kubernetes]")).to_be_visible()
    expect(page.locator("[data-result]")).to_have_text([re.compile(r"9,?592 primes.* reruns")])
    assert page.evaluate("document.documentElement.scrollHeight") == 650


def test_a_bad_rollout_is_undone_and_a_good_one_completes(stage, page):
    page.locator("[data-nodes-menu]").click()
    stage.item("work-scoring-pack-about").click()
    stage.advance(5)
    stage.button("work-add-deployment").click()
    stage.advance(10)
    expect(page.locator("[data-compute][data-tasks='4']")).to_have_count(1)
    for action, fields, version, failing in (
        ("work-roll-out-bad", {"version": "v2"}, "v1", 1),
        ("ui-rollout-undo", {}, "v1", 0),
        ("work-roll-out-bad", {"version": "v3"}, "v1", 1),
        ("work-roll-out-good", {"version": "v4"}, "v4", 0),
    ):
        page.locator("[data-workload-menu=web]").click()
        expect(stage.item(action, **fields)).to_contain_text("kubectl")
        stage.item(action, **fields).click()
        stage.advance(30)
        expect(page.locator(".task.running", has_text=version)).to_have_count(3)
        expect(page.locator(".task.failing")).to_have_count(failing)
    stage.button("ui-scale-up", name="web").dblclick()
    stage.advance(10)
    expect(page.locator("[data-facts]")).to_contain_text(text("work-counts", desired=5, serving=5))
