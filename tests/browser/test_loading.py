"""While a response is delayed, the dashboard shows "Loading" and never a value from another moment."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import msgspec
import pytest
from playwright.sync_api import Page, Route, WebSocketRoute, expect

from tests.browser.conftest import NewPage, Shot
from tests.browser.messages import pattern, text
from tests.browser.settling import pause
from tests.patience import eventually
from tests.support.branches import branch_without_leader
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

LOADING = text("ui-run-loading")
ACK = 3
RECORD = """
window.shown = [];
new MutationObserver(() => {
    const text = (selector) => document.querySelector(selector)?.textContent ?? null;
    const now = {stage: text('[data-replica]'), leader: text('[data-state=leader]'), toast: text('.toast')};
    if (JSON.stringify(now) !== JSON.stringify(window.shown.at(-1))) window.shown.push(now);
}).observe(document, {subtree: true, childList: true, characterData: true});
"""


class DelayedPage:
    """A page whose Socket.IO packets can be held back, and which records everything that it shows."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.sockets: list[WebSocketRoute] = []
        self._kinds: tuple[str, ...] = ()
        self._held: list[Callable[[], None]] = []
        page.add_init_script(RECORD)
        page.add_init_script("if (location.protocol === 'http:') localStorage['synod-panels'] = 'log,events'")
        page.route_web_socket(re.compile("socket.io"), self._connect)

    def _connect(self, client: WebSocketRoute) -> None:
        def forward(message: str | bytes) -> None:
            if self._held or _kind(message) in self._kinds:
                self._held.append(lambda: client.send(message))
            else:
                client.send(message)

        self.sockets.append(client)
        client.connect_to_server().on_message(forward)

    def hold(self, *kinds: str) -> None:
        """Hold back the next packet of one of these kinds, and all packets after it."""
        self._kinds = kinds

    def hold_requests(self, pattern: str) -> None:
        def hold(route: Route) -> None:
            if self._kinds:
                self._held.append(route.continue_)
            else:
                route.continue_()

        self._kinds = ("request",)
        self.page.route(re.compile(pattern), hold)

    def wait_until_held(self) -> None:
        """Wait for a held response, and until the page has drawn what came before it."""
        eventually(lambda: self.page.evaluate("true") and self._held, "a response is held")
        self.page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")

    def release(self) -> None:
        self._kinds = ()
        while self._held:
            self._held[0]()
            del self._held[0]

    def expect_loading(self) -> None:
        self.wait_until_held()
        expect(self.page.get_by_role("status").filter(has_text=LOADING)).to_be_visible()
        assert self.page.locator("[data-replica], [data-log], p.caption").count() == 0

    def expect_only_true_values(self) -> None:
        """Release everything. The run has had a leader all along, so nothing may have said otherwise."""
        self.release()
        expect(self.page.locator("[data-state=leader]")).to_contain_text(re.compile(r"s\d"))
        shown: list[dict[str, Any]] = self.page.evaluate("window.shown")
        assert [one for one in shown if one["stage"] and not one["leader"]] == []
        assert [one for one in shown if "token" in (one["toast"] or "")] == []


def _kind(message: str | bytes) -> str:
    if isinstance(message, str):
        return ""
    packet = msgspec.msgpack.decode(message)
    data = packet.get("data")
    return "ack" if packet["type"] == ACK else data[0] if isinstance(data, list) else ""


@pytest.fixture
def delayed(new_page: NewPage) -> DelayedPage:
    """Use a separate tab, because a WebSocket route cannot be removed."""
    return DelayedPage(new_page(1440, 900))


@pytest.fixture
def paused(server: ServerProcess, run: str) -> str:
    """A paused run with a leader and a log."""
    server.play_to(run, 12)
    return run


def test_branch_key_just_after_loading(delayed: DelayedPage, server: ServerProcess, paused: str) -> None:
    delayed.hold("ack")
    delayed.page.goto(f"{server.url}/r/{paused}")
    delayed.expect_loading()
    delayed.page.keyboard.press("b")
    delayed.release()
    expect(delayed.page.locator(".toast")).to_be_visible()
    delayed.expect_only_true_values()
    assert paused not in delayed.page.url
    pause(delayed.page, server)


def test_reconnecting_and_making_a_branch(delayed: DelayedPage, server: ServerProcess, paused: str) -> None:
    delayed.page.goto(f"{server.url}/r/{paused}")
    delayed.expect_only_true_values()
    delayed.hold("ack")
    delayed.sockets[-1].close()
    delayed.wait_until_held()
    assert "token" not in delayed.page.locator("body").inner_text()
    delayed.expect_only_true_values()
    expect(delayed.page.get_by_role("button", name=text("ui-overview-partition"))).to_be_enabled()
    delayed.hold("frame", "ack")
    delayed.page.keyboard.press("b")
    expect(delayed.page).not_to_have_url(re.compile(paused))
    delayed.expect_loading()
    delayed.expect_only_true_values()
    pause(delayed.page, server)


@pytest.mark.parametrize("path", ["/r/{}?view=present", "/embed/{}"])
def test_presenter_and_embed(delayed: DelayedPage, server: ServerProcess, paused: str, path: str) -> None:
    delayed.hold("ack")
    delayed.page.goto(server.url + path.format(paused))
    delayed.expect_loading()
    delayed.release()
    expect(delayed.page.get_by_text(LOADING)).to_have_count(0)


def test_link_to_an_earlier_moment(delayed: DelayedPage, server: ServerProcess, paused: str) -> None:
    delayed.hold_requests("/keyframe")
    delayed.page.goto(f"{server.url}/r/{paused}?at_us=9000000")
    delayed.expect_loading()
    delayed.expect_only_true_values()
    expect(delayed.page.locator(".playback .clock")).to_contain_text("9.0")


def test_side_by_side(delayed: DelayedPage, server: ServerProcess, run: str, shot: Shot) -> None:
    branch, _ = branch_without_leader(server, run)
    delayed.hold_requests("/keyframe")
    delayed.page.goto(f"{server.url}/beside/{run}/{branch}")
    delayed.wait_until_held()
    expect(delayed.page.locator("footer")).to_contain_text(
        pattern(
            "ui-side-by-side-diverged",
            at=...,
            run=...,
            what=...,
            other=...,
            asked=...,
            command=...,
            asked_at=...,
        )
    )
    frames = [delayed.page.frame_locator("iframe").nth(side) for side in (0, 1)]
    for frame in frames:
        expect(frame.get_by_text(LOADING)).to_be_visible()
        expect(frame.locator("time")).to_be_hidden()
    shot(delayed.page, "loading-beside")
    delayed.release()
    clock = delayed.page.get_by_role("slider", name=text("ui-time")).get_attribute("aria-valuetext") or ""
    for frame in frames:
        expect(frame.locator("time")).to_be_visible()
        assert float(frame.locator("time").inner_text()) <= float(clock.split()[0]) + 0.01
