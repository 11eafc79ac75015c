"""Starting a challenge from the list and winning it, and the Chinese challenge page."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.boxes import MEASURE
from tests.browser.conftest import Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, text
from tests.support.accessibility import REDUCED_MOTION, axe_violations
from tests.support.server import ServerProcess


def test_challenge_can_be_started_and_won(dashboard: Page, server: ServerProcess, shot: Shot) -> None:
    page, ui = dashboard, Dashboard(dashboard)
    page.get_by_role("button", name=text("ui-nav-learn"), exact=True).click()
    page.get_by_role("button", name="Silence the cluster with two faults").click()
    band = page.get_by_role("region", name=text("ui-challenge", title="Silence the cluster with two faults"))
    expect(band).to_contain_text(text("ui-challenge-left", left="120 s", used=0, most=2))
    shot(page, "challenge")
    run = page.url.rpartition("/r/")[2].partition("?")[0]
    ui.select("s1")
    page.keyboard.press("k")
    expect(ui.toast(text("ui-toast-kill-node", node="s1"))).to_be_visible()
    groups = [["s2", "s3"], ["s4", "s5", "w1", "w2"]]
    body = {"id": "apart", "command": {"type": "partition", "groups": groups}}
    server.request("POST", f"/api/v1/runs/{run}/commands", body)
    server.set_playback(run, playing=True, speed=50)
    expect(band.get_by_role("status")).to_contain_text(
        pattern("challenge-won", seconds=..., used=2, most=2, reached=re.compile("60 s"))
    )
    expect(page.get_by_role("button", name=text("ui-play"), exact=True)).to_be_visible()
    expect(band).to_contain_text("A commit needs three voters")
    shot(page, "challenge-won")
    band.get_by_role("button", name=text("ui-challenge-next")).click()
    expect(
        page.get_by_role("region", name=text("ui-challenge", title="Break a broken protocol"))
    ).to_be_visible()


@REDUCED_MOTION
@pytest.mark.parametrize("theme", ["dark", "light"])
def test_chinese_page_is_accessible(page: Page, server: ServerProcess, theme: str, shot: Shot) -> None:
    run = server.request("POST", "/api/v1/challenges/make-room/open", {})["run"]
    page.goto(f"{server.url}/r/{run}?lang=zh&theme={theme}")
    expect(
        page.get_by_role("region", name=text("ui-challenge", locale="zh", title="四个节点放十个 Pod"))
    ).to_be_visible()
    page.evaluate(MEASURE)
    problems = []
    for width, height in ((1440, 900), (390, 800)):
        page.set_viewport_size({"width": width, "height": height})
        shot(page, f"chinese-{theme}-{width}")
        problems += [
            f"{width}: {problem}" for problem in (*axe_violations(page), *page.evaluate("textFaults()"))
        ]
    assert not problems, "\n".join(problems)
