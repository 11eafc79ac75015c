"""Single-decree Paxos, which has no leader, in the standard views."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import keywords, text
from tests.browser.settling import advance
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="single-decree")


def test_a_value_is_proposed_and_followed(dashboard: Page, server: ServerProcess, shot: Shot) -> None:
    ui = Dashboard(dashboard)
    ui.select("a1")
    expect(ui.inspector.get_by_role("form", name=text("ui-ask-propose-value"))).to_have_count(0)
    ui.select("p1")
    form = ui.inspector.get_by_role("form", name=text("ui-ask-propose-value"))
    form.get_by_label(text("ui-field-value")).fill("blue")
    form.get_by_role("button", name=text("ui-ask-propose-value")).click()
    advance(dashboard, server, 10)
    expect(ui.inspector).to_contain_text(text("ui-phase-done", count="2/2"))
    expect(ui.map.locator("[data-replica=l1]")).to_have_attribute("data-value", "blue")
    for step in (
        keywords("event-vote-opened", node="p1", ballot=..., of=5),
        keywords("event-answers-counted", phase="prepare", node="p1", count=3, of=5, ballot=...),
        keywords("event-answers-counted", phase="accept", node="p1", count=3, of=5, ballot=...),
        keywords("event-decision-saved", node="l1", ballot=..., value="blue"),
    ):
        ui.wait_event(step)
    shot(dashboard, "single-decree")
