"""Measure the layout of a page, and detect clipped and overlapping text on a crowded dashboard."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from playwright.sync_api import FloatRect, Locator, Page

from tests.browser.settling import settled
from tests.support.server import ServerProcess

MEASURE = Path(__file__).with_suffix(".js").read_text()

# Shortcuts for each pair of main view and side panel.
VIEWS = {
    "Stage": "1",
    "Messages": "2",
    "Log": "Shift+1",
    "Checks": "Shift+2",
    "Charts": "y",
    "kubectl": "Shift+5",  # Last, because State's other sections are checked next.
}
# Presenter mode shows either the pods or the votes first; "v" switches to the other.
PRESENTER_VIEWS = {"Presenter": "f", "Presenter, second view": "v"}
OVERLAYS = {"Faults": "Shift+4", "Submit work": "n", "Recorded runs": "g", "All keys": "?"}

LONG_NAME = "recommendations-for-the-spring-catalogue"
DEPLOYMENT: dict[str, Any] = {
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": {"name": LONG_NAME},
    "spec": {
        "replicas": 3,
        "selector": {"matchLabels": {"app": LONG_NAME}},
        "template": {
            "metadata": {"labels": {"app": LONG_NAME}},
            "spec": {"containers": [{"name": "web", "image": "web:1"}]},
        },
    },
}


def box_of(element: Locator) -> FloatRect:
    """Measure an element once the page has settled."""
    element.wait_for(state="attached")
    settled(element.page, or_playing=True)
    box = element.bounding_box()
    assert box is not None, f"{element} is not displayed"
    return box


def resize(page: Page, width: int, height: int) -> None:
    """Resize the window and wait for the new layout. Scripts learn of the new size only in the next frame."""
    page.set_viewport_size({"width": width, "height": height})
    page.wait_for_function("([w, h]) => innerWidth === w && innerHeight === h", arg=[width, height])
    if page.evaluate(
        "new Promise(requestAnimationFrame).then(() => document.documentElement.dataset.pageState)"
    ):
        settled(page, or_playing=True)


def populate_run(server: ServerProcess, run: str) -> None:
    """Add long names, pending pods and many kinds of fault at once, then pause the run."""

    def do(*commands: dict[str, Any]) -> None:
        together = {"type": "together", "commands": commands}
        server.request(
            "POST", f"/api/v1/runs/{run}/commands", {"id": f"{len(commands)}", "command": together}
        )

    do(
        {"type": "add-node", "node": "gpu-worker-eu-west-1a-0042", "zone": "b"},
        {"type": "submit-manifest", "manifest": json.dumps(DEPLOYMENT)},
        {
            "type": "submit-tasks",
            "name": "reconciliation-of-all-invoices",
            "count": 60,
            "duration_ms": 3_000_000,
        },
        {
            "type": "put-key",
            "client": "w2",
            "key": "customers/4711/address",
            "value": "a value of a good many words",
        },
        {"type": "slow-disk", "node": "s3"},
        {"type": "skew-clock", "node": "s2", "offset_us": 5_000_000},
        {"type": "limit-bandwidth", "src": "s1", "dst": "s2", "bytes_per_s": 2_000},
    )
    server.play_to(run, at_s=25)
    key_events = server.request("GET", f"/api/v1/runs/{run}/landmarks")["landmarks"]
    leader = [fields["node"] for _, _, tag, fields in key_events if tag == "leader-ready"][-1]
    do(
        {"type": "isolate-node", "node": "w1"},
        {"type": "isolate-node", "node": "c3"},
        {"type": "kill-node", "node": "c5"},
        {"type": "kill-node", "node": leader},
    )
    server.play_to(run, at_s=50)


def find_text_problems(page: Page, *sizes: tuple[int, int]) -> list[str]:
    """Check every view at these sizes. Return each problem once, with where it first appeared."""
    problems: dict[str, str] = {}

    def check_view(name: str, keys: str) -> None:
        for key in keys.split():
            page.keyboard.press(key)
        settled(page)
        for problem in page.evaluate("textFaults()"):
            problems.setdefault(problem, name)

    page.evaluate(MEASURE)
    for width, height in sizes:
        resize(page, width, height)
        for name, keys in VIEWS.items():
            check_view(f"{name}, {width} px", keys)
        for section in page.locator("[data-section]").all():
            section.click()
            for row in page.locator("[data-rows] [data-row] button").all()[:1]:
                row.click()
            check_view(f"{section.get_attribute('data-section')}, {width} px", "")
        page.keyboard.press("1")
        for name, key in PRESENTER_VIEWS.items():
            check_view(f"{name}, {width} px", key)
        page.keyboard.press("Escape")
        for name, key in OVERLAYS.items():
            check_view(f"{name}, {width} px", key)
            page.keyboard.press("Escape")
    return [f"{problem}\n    {name}" for problem, name in problems.items()]
