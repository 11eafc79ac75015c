"""The CPU time of the page's main thread with traffic on, against the last release.

It needs a built dashboard, and builds the release's. Set ROUNDS to change the number of rounds.
"""

from __future__ import annotations

import os
import subprocess
import tempfile
import time
from functools import partial
from pathlib import Path

from playwright.sync_api import Browser, CDPSession, sync_playwright

from app import ROOT
from tests.bench.measure import Row
from tests.bench.release import RELEASE, Cost, compare, unpack
from tests.bench.servers import idle_server
from tests.browser.conftest import FLAGS, find_chromium

ROUNDS = int(os.environ.get("ROUNDS", "3"))
SWITCH_S, OPEN_S = 10, 40
"""The virtual times at which traffic starts and the page opens."""
WARM_S, MEASURE_S = 6, 16
COUNT_MOVES = """() => {
    window.moves = 0;
    new MutationObserver(() => window.moves++)
        .observe(document.querySelector('svg.messages'), { attributes: true, subtree: true });
}"""
"""Counts the frames in which a message moved, without requesting any."""


def thread_cpu_s(devtools: CDPSession) -> float:
    """Return the CPU time that the page's main thread has used."""
    metrics = devtools.send("Performance.getMetrics")["metrics"]
    return float(next(one["value"] for one in metrics if one["name"] == "ThreadTime"))


def measure(browser: Browser, checkout: Path) -> dict[str, Cost]:
    """Watch the stage at 1x on a laptop's screen."""
    with idle_server(checkout) as server, browser.new_page(viewport={"width": 1366, "height": 650}) as page:
        name = server.create_run(scenario="explore", seed=1)
        server.play_to(name, SWITCH_S)
        body = {"id": "traffic", "command": {"type": "set-background", "on": True}}
        server.request("POST", f"/api/v1/runs/{name}/commands", body)
        server.play_to(name, OPEN_S)
        page.goto(f"{server.url}/r/{name}")
        page.wait_for_selector("svg.messages", state="attached")
        devtools = page.context.new_cdp_session(page)
        devtools.send("Performance.enable", {"timeDomain": "threadTicks"})
        server.set_playback(name, playing=True, speed=1)
        time.sleep(WARM_S)
        page.evaluate(COUNT_MOVES)
        before_s, started_s = thread_cpu_s(devtools), time.monotonic()
        time.sleep(MEASURE_S)
        cpu_s, elapsed_s = thread_cpu_s(devtools) - before_s, time.monotonic() - started_s
        moves = page.evaluate("window.moves")
    return {
        "page: one second": Cost(1_000 * cpu_s / elapsed_s, "ms CPU"),
        "page: time between moves": Cost(1_000 * elapsed_s / moves, "ms"),
    }


def build_dashboard(checkout: Path) -> None:
    modules = ROOT / "static" / "node_modules"
    (checkout / "static" / "node_modules").symlink_to(modules)
    subprocess.run(
        [modules / ".bin" / "vite", "build", "--logLevel", "error"], cwd=checkout / "static", check=True
    )


def run() -> list[Row]:
    """Measure both checkouts in turn. Use an idle machine: on a busy one, a page saves CPU time by dropping frames."""
    chromium = find_chromium()
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        baseline = Path(folder)
        if chromium is None or not unpack(RELEASE, baseline):
            return []
        build_dashboard(baseline)
        with playwright.chromium.launch(executable_path=chromium, args=FLAGS) as browser:
            comparisons = compare(partial(measure, browser), ROOT, baseline, ROUNDS)
    return [
        Row("traffic", what, current.value, current.unit, ratio, f"{RELEASE} (less is better)")
        for what, current, _, ratio in comparisons
    ]
