"""The dashboard: time to first frame, memory use in a long run, and frame times during a trace replay."""

from __future__ import annotations

import json
import os
import tempfile
import time
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, Page, sync_playwright

from app.cli.client import Server
from tests.bench.measure import Row, percentile
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.messages import text
from tests.support.server import ServerProcess

COLD_STARTS = 5
FIRST_FRAME = """window.first = new Promise((done) => {
    const look = () => document.querySelector('[data-replica]') === null
        ? requestAnimationFrame(look)
        : requestAnimationFrame(() => setTimeout(() => done(performance.now())));
    requestAnimationFrame(look);
});"""
MEMORY_HOURS = float(os.environ.get("HOURS", "0.5"))
"""Virtual hours, played at full speed, before memory is measured again. Set HOURS=24 for a day."""
FULL_S = 1_000
"""The dashboard keeps the last 200,000 entries, which cover about 800 s."""
MEMORY_KEYS = ("2", "Shift+7", "Shift+1", "1")
"""The shortcuts of Messages, State, Log and the stage."""

VIEWS = {"nodes": "heat map", "why": "pods", "map": "map"}
SPEED = 5
WARM_S = 8
TRACE_S = 8
CATEGORIES = ["devtools.timeline", "toplevel", "blink", "benchmark"]
FRAME_EVENT = "WebFrameWidgetImpl::UpdateLifecycle"
TASK_EVENT = "ThreadControllerImpl::RunTask"
LONG_MS = 50


def replay(server: ServerProcess, data: Path) -> str:
    """Start a replay of the whole trace, as the dashboard does."""
    files = {
        "nodes": (data / "openb_node_list_all_node.csv").read_text("utf-8"),
        "pods": (data / "openb_pod_list_default.csv").read_text("utf-8"),
    }
    form = {"gap_max_s": "0.01"} | {name: (f"{name}.csv", text) for name, text in files.items()}
    run = str(Server(server.url).request("POST", "/trace", fields=form)["run"])
    server.request("POST", f"/api/v1/runs/{run}/pace", {"playing": True, "speed": SPEED})
    return run


def cold_start(browser: Browser, server: ServerProcess) -> list[Row]:
    """Measure the time from navigation to the first frame of the cluster, with an empty cache."""
    elapsed_ms, busy, transferred_b = [], [], []
    for _ in range(COLD_STARTS):
        context = browser.new_context(viewport={"width": 1440, "height": 900})
        page = context.new_page()
        page.add_init_script(FIRST_FRAME)
        devtools = context.new_cdp_session(page)
        devtools.send("Performance.enable", {"timeDomain": "threadTicks"})
        page.goto(server.url, wait_until="commit")
        elapsed_ms.append(float(page.evaluate("window.first")))
        metrics = {one["name"]: one["value"] for one in devtools.send("Performance.getMetrics")["metrics"]}
        busy.append(1_000 * metrics["TaskDuration"])
        transferred_b.append(
            page.evaluate(
                "performance.getEntriesByType('resource').reduce((b, one) => b + one.transferSize, 0)"
            )
        )
        context.close()
    return [
        Row("page", "cold start: first frame", percentile(elapsed_ms, 0.5), "ms"),
        Row("page", "cold start: main thread CPU", percentile(busy, 0.5), "ms"),
        Row("page", "cold start: transferred", percentile(transferred_b, 0.5) / 1_000, "kB"),
    ]


def memory_use(browser: Browser, server: ServerProcess) -> list[Row]:
    """Measure the heap after garbage collection, once when the log buffer is first full and once at the end."""
    name = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 1})["run"]
    context = browser.new_context(viewport={"width": 1440, "height": 900})
    page = context.new_page()
    page.goto(f"{server.url}/r/{name}")
    page.wait_for_selector("[data-replica]", state="attached")
    devtools = context.new_cdp_session(page)
    server.request("POST", f"/api/v1/runs/{name}/pace", {"playing": True, "speed": 100})
    heap_mb = []
    for until_s in (FULL_S, 3_600 * MEMORY_HOURS):
        while displayed_time_s(page) < until_s:
            for key in MEMORY_KEYS:
                page.keyboard.press(key)
                page.wait_for_timeout(2_000)
        devtools.send("HeapProfiler.collectGarbage")
        heap_mb.append(devtools.send("Runtime.getHeapUsage")["usedSize"] / 1e6)
    server.request("POST", f"/api/v1/runs/{name}/pace", {"playing": False})
    context.close()
    early, late = heap_mb
    what = f"memory after {MEMORY_HOURS:g} hours"
    return [Row("page", what, late, "MB", late / early, f"{FULL_S} s (less is better)")]


def run() -> list[Row]:
    """Measure the main thread's CPU time per frame, which does not depend on other load."""
    data = Path(__file__).parents[3] / "shared" / "data"
    chromium = find_chromium()
    if chromium is None:
        return []
    rows: list[Row] = []
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        server = ServerProcess(Path(folder))
        server.start()
        browser = playwright.chromium.launch(executable_path=chromium, args=FLAGS)
        try:
            rows += cold_start(browser, server) + memory_use(browser, server)
            name = server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 1})["run"]
            for layout in ("overview", "panels"):
                rows += summarise(f"classroom, {layout}", trace_view(browser, server, name, f"view={layout}"))
            server.set_playback(name, playing=False)
            if data.is_dir():
                name = replay(server, data)
                for view, label in VIEWS.items():
                    rows += summarise(label, trace_view(browser, server, name, f"view=panels&panel={view}"))
        finally:
            browser.close()
            server.stop()
    return rows


def trace_view(browser: Browser, server: ServerProcess, run: str, query: str) -> tuple[Any, float, float]:
    """Trace a view for a few seconds. Return (browser trace events, virtual seconds shown, new log entries)."""
    context = browser.new_context(viewport={"width": 1440, "height": 900})
    page = context.new_page()
    page.goto(f"{server.url}/r/{run}?{query}")
    page.get_by_role("slider", name=text("ui-time"), exact=True).wait_for(timeout=60_000)
    time.sleep(WARM_S)
    before = displayed_time_s(page), server.request("GET", f"/api/v1/runs/{run}")["head_seq"]
    browser.start_tracing(page=page, categories=CATEGORIES)
    time.sleep(TRACE_S)
    events = json.loads(browser.stop_tracing())["traceEvents"]
    after = displayed_time_s(page), server.request("GET", f"/api/v1/runs/{run}")["head_seq"]
    context.close()
    return events, after[0] - before[0], after[1] - before[1]


def displayed_time_s(page: Page) -> float:
    """Read the virtual time from the time bar."""
    slider = page.get_by_role("slider", name=text("ui-time"), exact=True)
    return float(slider.get_attribute("aria-valuenow") or 0) / 1_000


def summarise(view: str, trace: tuple[Any, float, float]) -> list[Row]:
    """Summarise a trace: median and p95 frame time, long tasks and throughput."""
    events, virtual_s, entries = trace
    frames, tasks = main_thread(events)
    bench = "page"
    return [
        Row(bench, f"{view}: frame time, median", percentile(frames, 0.5), "ms"),
        Row(bench, f"{view}: frame time, p95", percentile(frames, 0.95), "ms"),
        Row(bench, f"{view}: busy", sum(tasks) / 10 / TRACE_S, "% of a core"),
        Row(bench, f"{view}: frames", len(frames) / TRACE_S, "1/s"),
        Row(bench, f"{view}: tasks over {LONG_MS} ms", sum(task > LONG_MS for task in tasks), ""),
        Row(bench, f"{view}: longest task", max(tasks, default=0), "ms"),
        Row(bench, f"{view}: entries", entries / TRACE_S, "1/s"),
        Row(bench, f"{view}: virtual time", virtual_s / TRACE_S, "s/s"),
    ]


def main_thread(events: list[Any]) -> tuple[list[float], list[float]]:
    """Return the main thread's CPU time in ms per frame (including all tasks since the previous frame) and per task."""
    relevant = [
        event for event in events if event.get("name") in (FRAME_EVENT, TASK_EVENT) and event.get("ph") == "X"
    ]
    painting = [(event["pid"], event["tid"]) for event in relevant if event["name"] == FRAME_EVENT]
    thread = max(set(painting), key=painting.count)
    on_thread = sorted(
        (event for event in relevant if (event["pid"], event["tid"]) == thread), key=lambda event: event["ts"]
    )
    frames, tasks, since = [], [], 0.0
    painted_us = [event["ts"] for event in on_thread if event["name"] == FRAME_EVENT]
    for event in on_thread:
        if event["name"] != TASK_EVENT:
            continue
        took = event.get("tdur", event["dur"]) / 1_000
        tasks.append(took)
        since += took
        if any(event["ts"] <= at <= event["ts"] + event["dur"] for at in painted_us):
            frames.append(since)
            since = 0.0
    return frames, tasks
