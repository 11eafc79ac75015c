"""The stage shows what the algorithm is doing, without any caption."""

from __future__ import annotations

import re
import uuid

import pytest
from playwright.sync_api import expect

from tests.browser.boxes import box_of
from tests.browser.header import navigate
from tests.browser.messages import pattern, text
from tests.patience import eventually

pytestmark = pytest.mark.look(width=1366, height=650)
REPLICAS = ("s1", "s2", "s3", "s4", "s5")


class Scene:
    """A paused run that a test advances."""

    def __init__(self, server, run):
        self.server, self.run, self.path = server, run, f"/api/v1/runs/{run}"
        key_events = server.request("GET", f"{self.path}/landmarks")["landmarks"]
        self.leader = [fields["node"] for _, _, tag, fields in key_events if tag == "leader-ready"][-1]
        self.followers = [node for node in REPLICAS if node != self.leader]

    def do(self, kind, **fields):
        body = {"id": uuid.uuid4().hex, "command": {"type": kind, **fields}}
        self.server.request("POST", f"{self.path}/commands", body)

    def advance(self, seconds):
        self.server.play_for(self.run, seconds)


@pytest.fixture
def scene(page, server, new_run):
    scene = Scene(server, new_run("intro:raft"))
    scene.do("set-rate", per_1000_s=0)
    scene.do("put-key", client="w1", key="y", value="2")
    scene.advance(12)
    # Arrive from another run without loading the page again, as the run menu does.
    page.goto(f"{server.url}/r/{new_run('search')}?view=overview")
    expect(page.locator("[data-log]")).to_have_count(4)
    navigate(page, f"/r/{scene.run}?view=overview")
    expect(page.locator("[data-log]")).to_have_count(5)
    return scene


def places(page):
    shapes = page.locator("[data-replica] .disc, [data-log] th, [data-client]").all()
    return [coordinate for shape in shapes for coordinate in box_of(shape).values()]


def test_partition_shows_the_waiting_client_and_the_entry_that_is_lost(page, scene):
    before = places(page)
    old, (first, second, *others) = scene.leader, scene.followers
    scene.do("partition", groups=[[old, second, "w1"], [first, *others, "w2", "api1"]])
    scene.do("put-key", client="w1", key="x", value="7")
    scene.advance(1.5)
    cell = page.locator(f"[data-log={old}] td", has_text="x=7")
    expect(cell).to_have_attribute("data-cell", "stored")
    expect(page.locator(f"[data-replica={old}]")).to_have_attribute("data-state", "stale")
    expect(page.locator("[data-client=w1]")).to_contain_text(
        text("ui-cluster-request-waits", operation="x=7")
    )

    scene.advance(20)
    expect(cell).to_have_attribute("data-cell", "lost")
    expect(page.locator("[data-loss]")).to_contain_text(re.compile(f"x=7.* on .*{old}.* will be overwritten"))
    expect(page.locator(f"[data-log={old}] .note")).to_have_text(pattern("ui-grid-behind", count=...))
    expect(page.locator("[data-client=w1] em")).to_have_text(pattern("ui-cluster-client-cut-off", leader=...))
    assert places(page) == pytest.approx(before, abs=0.5)

    scene.do("heal-network")
    scene.advance(10)
    expect(page.locator("[data-cell=lost], [data-loss]")).to_have_count(0)


def test_figure_8_ends_with_the_lost_entry_and_the_broken_rule(page, server):
    path = "/api/v1/lessons/demo:raft-figure-8-bug/open"
    run = eventually(lambda: server.request("POST", path, {})["run"], "the talk is recorded")
    page.goto(f"{server.url}/r/{run}?view=present")
    expect(page.locator("[data-loss]")).to_have_text(
        "x=1 was committed as entry 2, and is lost: no-op of term 3 replaced it"
    )
    expect(page.locator("thead .violated")).to_have_text("2")
    expect(page.get_by_role("alert")).to_contain_text(
        "a majority (3) must also store an entry of that term, and the count is 2"
    )
