"""Page object for the dashboard. It uses accessible names, roles and keys, never application state."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from playwright.sync_api import Locator, Page, expect

from tests.browser.messages import pattern, text
from tests.browser.stage import NODE_NAME

NOW = "parseFloat(document.querySelector('.playback .clock').textContent.replaceAll(',', ''))"
LEADER = "document.querySelector('[data-replica][data-state=leader]')?.dataset.replica"

OPEN_VIEW = """(view) => {
    if (document.querySelector(`[data-panel=${view}] > *`) !== null) return true;
    if (document.querySelector('.playback') === null) return false;
    (document.querySelector(`#details [data-tab=${view}]`) ?? document.querySelector('[data-details]'))?.click();
    return false;
}"""


class Dashboard:
    """The dashboard, open on a run. Reading `map`, `inspector` and so on switches to the view that has it."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.header = page.get_by_role("banner")
        self.summary = page.locator("dl.stats")
        self.properties = page.get_by_role("region", name=text("ui-properties-title"))
        self.playback = page.get_by_role("contentinfo")
        self.speed = page.get_by_role("button", name=text("ui-transport-speed"))
        self.time = page.get_by_role("slider", name=text("ui-time"))
        self.clock = page.locator(".playback .clock")
        self.table = page.get_by_role("table", name=text("ui-diagram-lanes"))

    # Views

    def panel(self, view: str) -> Locator:
        """Locate a view without opening it."""
        return self.page.locator(f"[data-panel={view}]")

    def open(self, view: str) -> Locator:
        """Open a view of Details and locate it. The pointer and the focus stay where they are."""
        self.wait_for(OPEN_VIEW, view)
        return self.panel(view)

    def section(self, name: str) -> Locator:
        """Open a section of State, and locate its rows."""
        button = self.open("state").locator(f"[data-section={name}]")
        button.dispatch_event("click")
        expect(button).to_have_attribute("aria-pressed", "true")
        return self.panel("state").locator("[data-rows]")

    def show_stage(self) -> None:
        for back in self.page.get_by_role("button", name=text("ui-back-to-stage")).all():
            back.dispatch_event("click")

    @contextmanager
    def _visit(self) -> Iterator[None]:
        """Afterwards, return to the stage if that was shown."""
        was_open = self.page.locator("#details").count() > 0
        yield
        if not was_open:
            self.show_stage()

    @property
    def map(self) -> Locator:
        """The stage."""
        self.show_stage()
        return self.page.locator("[data-stage]")

    @property
    def events_panel(self) -> Locator:
        return self.open("events")

    @property
    def inspector(self) -> Locator:
        """The details of the selection."""
        return self.open("state").locator("[data-selection]")

    # Time

    def now_s(self) -> float:
        return float(self.page.evaluate(NOW))

    def wait_until(self, at_s: float) -> None:
        """Wait until the clock reaches this virtual time."""
        self.page.wait_for_function(f"(at) => {NOW} >= at", arg=at_s)

    def wait_for(self, condition: str, arg: Any = None) -> None:
        """Wait until a JavaScript predicate is true."""
        self.page.wait_for_function(condition, arg=arg)

    def set_speed(self, speed: int) -> None:
        """Set the playback speed to 1, 2, 5, 10, 20, 50 or 100."""
        label = f"{speed}\N{MULTIPLICATION SIGN}"
        self.speed.click()
        self.page.get_by_role("menuitem", name=label, exact=True).click()
        expect(self.speed).to_have_text(label)

    # Cluster

    @property
    def crashed(self) -> Locator:
        return self.map.locator("[data-replica][data-state=down]")

    def leader(self) -> str:
        """Return the leader shown on the stage, or ""."""
        self.show_stage()
        return str(self.page.evaluate(f"{LEADER} ?? ''"))

    def wait_leader(self, other_than: str = "") -> str:
        """Wait until the stage shows a leader that can commit."""
        self.show_stage()
        self.wait_for(f"(other) => ({LEADER} ?? other) !== other", other_than)
        return self.leader()

    def node(self, node: str) -> Locator:
        """Locate a node on the stage."""
        return self.map.locator(f"button[data-node={node}]")

    def select(self, *nodes: str) -> None:
        """Click the first node, close its menu, and shift-click the others."""
        for at, node in enumerate(nodes):
            self.node(node).click(modifiers=["Shift"] if at else [], position=NODE_NAME)
            expect(self.node(node)).to_have_attribute("aria-pressed", "true")
            if self.page.locator(".menu").count() > 0:
                self.node(node).click()

    def menu_item(self, node: str, label: str) -> Locator:
        """Open a node's menu, with all its items, and locate one of them."""
        self.node(node).click(button="right", position=NODE_NAME)
        menu = self.page.locator(".menu")
        expect(menu).to_be_visible()
        for more in menu.get_by_role("menuitem", name=text("stage-more"), exact=True).all():
            more.click()
        return menu.get_by_role("menuitem", name=label, exact=True)

    def open_list(self) -> None:
        """Show the node list instead of the drawing."""
        expect(self.clock).to_be_visible()
        self.show_stage()
        if not self.table.is_visible():
            self.page.keyboard.press("m")
        expect(self.table).to_be_visible()

    # Toasts and events

    def toast(self, message: str | re.Pattern[str]) -> Locator:
        """Locate a toast that contains `message`."""
        return self.page.locator(".toast").filter(has_text=message)

    def events(self, fragment: str = "") -> list[tuple[float, str]]:
        """Return (virtual time, text) for the events that match `fragment`, newest first."""
        with self._filter(fragment):
            rows = self.events_panel.locator("[data-events] ol > li:has(time)").evaluate_all(
                "(rows) => rows.map((row) => [row.querySelector('time').textContent, row.querySelector('p').textContent])"
            )
        return [(float(at.replace(",", "")), content) for at, content in rows]

    def event(self, fragment: str) -> tuple[float, str]:
        """Wait for an event that matches `fragment` and return the newest. The log may update later than the stage."""
        self.wait_event(fragment)
        return self.events(fragment)[0]

    def wait_event(self, fragment: str, after_s: float = -1.0) -> float:
        """Wait for an event after `after_s` that matches `fragment`, and return its virtual time."""
        with self._filter(fragment):
            match = self.page.wait_for_function(
                """(after) => [...document.querySelectorAll('[data-events] ol > li time')]
                .map((time) => time.textContent.replaceAll(',', ''))
                .findLast((at) => parseFloat(at) > after)""",
                arg=after_s,
            )
        return float(match.json_value())

    @contextmanager
    def _filter(self, fragment: str) -> Iterator[None]:
        """Filter the events. Afterwards, Escape in the field clears it and re-enables shortcuts."""
        with self._visit():
            self.open("events")
            field = self.page.get_by_role("textbox", name=text("ui-filter-events"))
            field.fill(fragment)
            self.wait_for(
                """(words) => [...document.querySelectorAll('[data-events] ol > li:has(time) p')]
                    .map((said) => said.textContent.toLowerCase())
                    .every((said) => words.every((word) => said.includes(word)))""",
                fragment.lower().split(),
            )
            yield
            field.press("Escape")

    def property(self, name: str, *expected: str | re.Pattern[str]) -> Locator:
        """Locate a scoreboard tile, such as `security`, once it shows all of `expected` in that order."""
        label = pattern(f"ui-property-{name}").pattern
        shown = ".*".join(re.escape(one) if isinstance(one, str) else one.pattern for one in expected)
        return self.properties.get_by_role("button", name=re.compile(f"^{label}: .*{shown}"))

    def no_violations(self) -> Locator:
        return self.property("consistency", f"0 {text('ui-unit-violations')}")

    # Work

    def submit_tasks(self, name: str, count: int, seconds: float) -> None:
        """Submit tasks through the dialog."""
        self.page.keyboard.press("n")
        dialog = self.page.get_by_role("dialog", name=text("ui-submit-work"))
        dialog.get_by_label(text("ui-tasks-how-many")).fill(str(count))
        dialog.get_by_label(text("ui-duration-each")).fill(f"{seconds:g}")
        dialog.get_by_label(text("ui-cpu-each")).fill("0.5")
        dialog.get_by_label(text("ui-job-name")).fill(name)
        dialog.get_by_role("button", name=text("ui-submit-work")).click()
        expect(dialog).to_be_hidden()

    def find(self, section: str, name: str) -> Locator:
        """Locate the rows of a section of State whose Kubernetes name starts with `name`."""
        return self.section(section).locator(f"[data-row^='default/{name}']")

    def workload(self, name: str) -> Locator:
        """Select a workload in State, and locate its details."""
        self.find("workloads", name).first.click()
        return self.inspector

    def expect_running(self, job: str, count: int) -> None:
        with self._visit():
            running = re.compile(rf"\b{text('ui-task-state-running')}\b", re.IGNORECASE)
            expect(self.find("pods", job).get_by_role("cell", name=running)).to_have_count(count)

    def pods(self, job: str) -> dict[str, str]:
        """List a job's pods in State, and return pod name -> node."""
        rows = [row.get_by_role("cell").all_inner_texts() for row in self.find("pods", job).all()]
        return {name: node for name, _, node, *_ in rows}
