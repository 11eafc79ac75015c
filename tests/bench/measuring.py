"""Measure: the cost of the throughput search, and the waits for the page's three examples on a new server."""

from __future__ import annotations

import time

from playwright.sync_api import sync_playwright

import synod
from tests.bench.measure import Row
from tests.bench.servers import idle_server
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.messages import text

CONCURRENCY = 2_823
"""What the default search tries first, and finds best."""


def run() -> list[Row]:
    ratio = throughput_cpu_s("auto") / throughput_cpu_s(CONCURRENCY)
    rows = [Row("measuring", "search / fixed concurrency", ratio, "x")]
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_chromium(), args=FLAGS)
        for name in ("failover", "latency", "throughput"):
            with idle_server() as server, browser.new_page() as page:
                page.goto(f"{server.url}/measure")
                page.get_by_role("button", name=text(f"ui-measure-example-{name}")).click()
                started_s = time.perf_counter()
                for what, selector in (("chart", ".output svg text"), ("result", ".output table")):
                    page.wait_for_function(
                        f"() => document.querySelector('{selector}')", polling=100, timeout=120_000
                    )
                    rows.append(Row("measuring", f"{name}: {what}", time.perf_counter() - started_s, "s"))
        browser.close()
    return rows


def throughput_cpu_s(concurrency: str | int) -> float:
    started_s = time.process_time()
    synod.measure("throughput", settings={"concurrency": concurrency})
    return time.process_time() - started_s
