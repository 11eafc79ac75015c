"""A time range exported as one HTML file works from disk, without a server or network."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from app.history.exports.replay import page as written
from tests.browser.conftest import NewPage, Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.replay_export import KILLED_S, count_key_events, time_range
from tests.support.spacetime_diagram import DIAGRAM

FROM_S, TO_S = 10, 30


@pytest.fixture
def replay(new_page: NewPage, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Page]:
    """Open the exported file, which has several parts. Afterwards, check that there were no other requests."""
    monkeypatch.setattr("app.history.exports.parts.KEYFRAME_ENTRIES", 500)
    file = tmp_path / "replay.html"
    file.write_text("".join(written(time_range(FROM_S, TO_S))), "utf-8")
    page = new_page(1440, 900, offline=True)
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url))
    page.on("websocket", lambda socket: requests.append(socket.url))
    url = f"{file.as_uri()}?side=events"
    page.clock.install()
    page.goto(url)
    yield page
    assert requests == [url]


def test_exported_replay_plays_offline_and_is_read_only(replay: Page, shot: Shot) -> None:
    ui = Dashboard(replay)
    expect(ui.clock).to_have_text(f"{FROM_S}.000")
    expect(replay.get_by_role("status").filter(has_text=text("ui-recording-enclosed"))).to_be_visible()
    leader = ui.wait_leader()
    ui.open("events")

    for _ in range(count_key_events(FROM_S, KILLED_S)):
        ui.time.press("PageDown")
    ui.wait_event(text("event-node-killed", node="s1"), FROM_S)
    assert ui.now_s() == KILLED_S
    ui.select("s2")
    replay.keyboard.press("k")
    expect(ui.toast(text("ui-actions-disabled-in-recording"))).to_be_visible()

    ui.open("events")
    replay.keyboard.press("Home")
    expect(ui.clock).to_have_text(f"{FROM_S}.000")
    replay.keyboard.press("ArrowLeft")
    expect(ui.clock).to_have_text(f"{FROM_S}.000")
    replay.keyboard.press("ArrowRight")
    ui.wait_until(FROM_S + 0.001)
    assert ui.now_s() < FROM_S + 1
    replay.keyboard.press(" ")
    replay.clock.run_for(1_200)
    ui.wait_until(FROM_S + 1)
    replay.keyboard.press(" ")
    shot(replay, "replay")

    expect(ui.map.get_by_role("row").last).to_be_visible()
    ui.open("messages")
    expect(replay.get_by_role("img", name=DIAGRAM)).to_be_visible()
    replay.keyboard.press("End")
    ui.wait_until(TO_S)
    settled(replay)
    assert ui.wait_leader() == leader
