"""A late promise shows the write that it reports, and the log then marks that write as replaced."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewRun
from tests.browser.settling import advance, settled
from tests.support.server import ServerProcess
from tests.support.workload_views import send_command

IS_INSIDE = (
    "note => note.getBoundingClientRect().right <= note.closest('.drawing').getBoundingClientRect().right"
)


@pytest.mark.look(width=1366, height=650)
def test_late_promise_and_replaced_write(page: Page, server: ServerProcess, new_run: NewRun) -> None:
    run = new_run("explore")
    server.play_to(run, 12)
    send_command(server, run, type="partition", groups=[["s1", "s2", "w1"], ["s3", "s4", "s5"]])
    send_command(server, run, type="put-key", client="w1", key="x", value="7", via="s1")
    server.play_for(run, 0.8)
    send_command(server, run, type="kill-node", node="s1")
    send_command(server, run, type="heal-network")
    send_command(server, run, type="delay-link", src="s2", dst="s4", delay_us=600_000)
    send_command(server, run, type="time-out-node", node="s4")
    server.advance_to(run, "leader-elected")
    server.play_for(run, 0.05)
    page.goto(f"{server.url}/r/{run}?view=overview")
    settled(page)
    expect(page.get_by_text("promise, has x=7")).to_be_visible()
    expect(page.locator("p", has_text="The promise of s2 reports x=7, but too late")).to_be_visible()

    advance(page, server, 3)
    struck = page.locator("[data-log=s2] .note s")
    expect(struck).to_have_text("x=7")
    assert struck.evaluate(IS_INSIDE)
