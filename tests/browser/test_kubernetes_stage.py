"""The Kubernetes half of the stage, used without Details, with ten virtual seconds between actions."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.messages import text
from tests.browser.stage import Stage
from tests.support.accessibility import axe_violations

pytestmark = pytest.mark.look(width=1366, height=650, reduced_motion="reduce")


def test_a_prime_count_survives_a_crash_and_a_partition(page, server):
    stage = Stage(page, server, "explore")
    stage.emphasise("kubernetes")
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
