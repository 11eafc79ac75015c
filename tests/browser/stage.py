"""A page object for a paused run on the stage."""

from __future__ import annotations

import uuid
from typing import Any

from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import box_of
from tests.browser.messages import text
from tests.browser.settling import advance, caught_up
from tests.support.server import ServerProcess

Point = tuple[float, float]
NODE_NAME = {"x": 17, "y": 10}
"""Where to click a machine. The middle of a compute node may hold a pod."""


def choose_delivery(page: Page, message_id: str) -> None:
    """Switch manual delivery on or off, in the network's menu."""
    page.get_by_role("button", name=text("stage-network"), exact=True).click()
    for item in ("stage-more", message_id):
        page.get_by_role("menuitem", name=text(item), exact=True).click()


class Stage:
    """A paused run on the stage."""

    def __init__(self, page: Page, server: ServerProcess, scenario: str, **settings: int) -> None:
        self.page, self.server = page, server
        self.run = server.create_run(scenario=scenario, seed=42, settings=settings)
        server.play_to(self.run, 12)
        page.goto(f"{server.url}/r/{self.run}?view=overview")
        self.menu = page.locator(".menu")
        self.network = page.get_by_role("button", name=text("stage-network"), exact=True)
        caught_up(page, server, self.run)

    def replicas(self, state: str) -> list[str]:
        found = self.page.locator(f"[data-replica][data-state={state}]")
        expect(found.first).to_be_attached()
        return list(found.evaluate_all("(all) => all.map((one) => one.dataset.replica)"))

    def node(self, node: str) -> Locator:
        return self.page.locator(f"[data-stage] button[data-node={node}]")

    def item(self, message_id: str, **arguments: Any) -> Locator:
        return self.menu.get_by_role("menuitem", name=text(message_id, **arguments), exact=True)

    def button(self, message_id: str, **arguments: Any) -> Locator:
        return self.page.get_by_role("button", name=text(message_id, **arguments), exact=True)

    def emphasise(self, focus: str) -> None:
        self.page.locator("[data-view-menu]").click()
        self.item(f"work-focus-{focus}").click()

    def choose(self, node: str, message_id: str) -> None:
        self.node(node).click(position=NODE_NAME)
        self.item(message_id).click()

    def submit(self, fields: dict[str, float], what: str = "tasks") -> None:
        """Submit tasks through the menu of + Task."""
        self.button("work-task-menu").click()
        self.menu.get_by_label(text("ui-computation-what")).select_option(what)
        for label, value in fields.items():
            self.menu.get_by_label(text(label)).fill(str(value))
        self.button("ui-submit-work").click()
        expect(self.menu).to_be_hidden()

    def send(self, kind: str, **fields: Any) -> None:
        body = {"id": uuid.uuid4().hex, "command": {"type": kind, **fields}}
        self.server.request("POST", f"/api/v1/runs/{self.run}/commands", body)

    def play(self, speed: float = 5) -> None:
        self.server.set_playback(self.run, playing=True, speed=speed)

    def advance(self, seconds: float) -> None:
        advance(self.page, self.server, seconds)

    def between(self, one: str, other: str, share: float = 0.5) -> Point:
        (x0, y0), (x1, y1) = centre(self.node(one)), centre(self.node(other))
        return x0 + (x1 - x0) * share, y0 + (y1 - y0) * share

    def line_under_s1(self) -> tuple[Point, Point]:
        y = self.between("s1", "s2")[1]
        return (self.between("s1", "s5", 0.7)[0], y), (self.between("s1", "s2", 0.7)[0], y)

    def drag(self, start: Point, end: Point) -> None:
        self.page.mouse.move(*start)
        self.page.mouse.down()
        self.page.mouse.move(*end, steps=4)
        self.page.mouse.up()

    def request_in_flight(self) -> Locator:
        """Send a write, and locate its message, which is still at the client."""
        self.send("put-key", client="w1", key="x", value="7")
        request = self.page.locator("[data-packet^='client-request w1']")
        expect(request).to_be_attached()
        return request


def centre(shape: Locator) -> Point:
    box = box_of(shape)
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2
