"""The main journey works in Firefox and WebKit, and looks as it does in Chromium."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page

from tests.browser import webdriver
from tests.browser.boxes import MEASURE, resize
from tests.browser.conftest import NewPage, Shot
from tests.browser.messages import text
from tests.browser.settling import caught_up
from tests.patience import eventually
from tests.support.server import ServerProcess

JOURNEY = (
    ("ui-traffic", 18),
    ("ui-overview-kill-leader", 28),
    ("ui-overview-partition", 36),
    ("ui-nav-details", None),
    ("ui-nav-details", None),
    ("ui-key-heal", 46),
    ("ui-cluster-add-task", 50),
)
"""Each button's label and, if it sends a command, the virtual time in seconds at which to look at the result."""
PARTS = (
    *("header", "footer", "[data-status]", "[data-stage]", "[data-node]", ".actions .button"),
    *("[data-property]", "[data-log]", "[data-log] [data-slot]", "footer [role=slider]"),
)
TOLERANCE_PX = 8
"""The engines round the widths of glyphs differently, which adds up along a row of buttons."""
WATCH = """() => {
    const errors = (window.pageErrors = []);
    // An event without an error only says that a ResizeObserver continues in the next frame.
    addEventListener('error', (event) => event.error && errors.push(event.message));
    addEventListener('unhandledrejection', (event) => errors.push(String(event.reason)));
    addEventListener('securitypolicyviolation', (event) => errors.push(event.violatedDirective));
    console.error = (...values) => errors.push(values.join(' '));
}"""
LOOK = """(parts) => {
    const all = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.getClientRects().length);
    const boxes = parts.flatMap((part) => all(part).map((element, index) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return [`${part} ${index}`, [x, y, width, height].map(Math.round)];
    }));
    const decorations = all('body *').flatMap((element) => {
        const { textDecorationLine: line, textDecorationStyle: style } = getComputedStyle(element);
        return line === 'none' ? [] : `${element.localName} ${line} ${style}`;
    });
    return {
        boxes: Object.fromEntries(boxes),
        decorations: [...new Set(decorations)].sort(),
        status: document.querySelector('[data-status]').textContent,
        problems: [...textFaults(), ...pageErrors.splice(0), ...all('#old-browser').map((one) => one.textContent)],
    };
}"""

Look = dict[str, Any]


def journey(page: Page, server: ServerProcess) -> Iterator[Look]:
    """Click through the journey in a new run, and yield what the page looks like after each step."""
    run = server.create_run(scenario="explore", seed=42)
    server.play_to(run, 12)
    resize(page, 1366, 768)
    page.goto(f"{server.url}/r/{run}?view=overview&theme=dark&lang=en")
    page.evaluate(WATCH)
    page.evaluate(f"() => {{ {MEASURE} }}")
    caught_up(page, server, run)

    def head() -> int:
        return int(server.request("GET", f"/api/v1/runs/{run}")["head_seq"])

    for label, until_s in JOURNEY:
        before = head()
        page.click(f"//button[normalize-space() = '{text(label)}']")
        if until_s:
            eventually(lambda before=before: head() > before, f"the command of {label}")
            server.play_to(run, until_s)
        caught_up(page, server, run)
        yield page.evaluate(LOOK, list(PARTS))


def differences(actual: Look, expected: Look) -> Iterator[str]:
    yield from actual["problems"]
    for key in ("status", "decorations"):
        if actual[key] != expected[key]:
            yield f"{key}: {actual[key]}, in Chromium {expected[key]}"
    for part in expected["boxes"] | actual["boxes"]:
        box, wanted = actual["boxes"].get(part), expected["boxes"].get(part)
        if not box or box != pytest.approx(wanted, abs=TOLERANCE_PX):
            yield f"{part}: {box}, in Chromium {wanted}"


@pytest.mark.patient
@pytest.mark.filterwarnings("ignore::DeprecationWarning:selenium")  # Its WebKit driver calls its own old API.
@pytest.mark.parametrize("engine", ["firefox", "webkit"])
def test_journey_looks_as_in_chromium(
    engine: str, new_page: NewPage, server: ServerProcess, tmp_path: Path, shot: Shot
) -> None:
    found, seen = [], set()
    with getattr(webdriver, engine)(tmp_path) as page:
        looks = zip(journey(page, server), journey(new_page(), server), strict=True)
        for step, (actual, expected) in enumerate(looks, 1):
            shot(page, f"{engine}-{step}")
            found += [f"step {step}, {one}" for one in differences(actual, expected)]
            seen |= {part.rpartition(" ")[0] for part in expected["boxes"]} | {*expected["decorations"]}
    assert not found, "\n".join(found)
    assert seen >= {*PARTS, "dfn underline dotted"}
