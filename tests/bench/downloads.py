"""Download the log of a run with traffic from a server, and open its offline page.

The page of 15 minutes should open with at most 1.4 times the CPU time of the page of one minute.
"""

from __future__ import annotations

import time
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.request import urlopen

from playwright.sync_api import Browser, sync_playwright

from tests.bench.frames import cpu_s
from tests.bench.measure import ROUNDS, Row
from tests.bench.release import Cost
from tests.bench.servers import idle_server
from tests.bench.what_if import summarise
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.settling import settled
from tests.support.server import ServerProcess

FILES = ("entries.csv", "entries.jsonl", "shiviz.log", "perfetto.json")
SHORT_S, LONG_S = 60, 900


def record(server: ServerProcess, length_s: int) -> str:
    """Play `explore` with traffic, wait for its summary, and return the run's ID."""
    run = server.create_run(scenario="explore", seed=1)
    server.play_to(run, 5)
    traffic = {"id": "traffic", "command": {"type": "set-background", "on": True}}
    server.request("POST", f"/api/v1/runs/{run}/commands", traffic)
    server.play_to(run, length_s)
    summarise(server, run)
    return run


def download(server: ServerProcess, run: str, file: str) -> tuple[float, float, bytes]:
    """Return the server's CPU time, the real time and the file."""
    before_s, started_s = cpu_s(server), time.perf_counter()
    with urlopen(f"{server.url}/api/v1/runs/{run}/exports/{file}") as response:
        data = response.read()
    return cpu_s(server) - before_s, time.perf_counter() - started_s, data


def download_costs(checkout: Path) -> dict[str, Cost]:
    """Measure each download of five minutes, for `make bench-release`."""
    with idle_server(checkout) as server:
        run = record(server, 300)
        return {
            f"download {file}, 5 min": Cost(
                min(download(server, run, file)[0] for _ in range(2)), "s CPU", 0.03
            )
            for file in FILES
        }


def opening_s(browser: Browser, file: Path) -> float:
    """Return the main thread's CPU time until an offline page has settled."""
    with browser.new_context(viewport={"width": 1366, "height": 768}) as context:
        page = context.new_page()
        devtools = context.new_cdp_session(page)
        devtools.send("Performance.enable", {"timeDomain": "threadTicks"})
        page.goto(file.as_uri())
        page.locator("[data-replica]").first.wait_for(state="attached")
        settled(page)
        metrics = devtools.send("Performance.getMetrics")["metrics"]
    return next(float(one["value"]) for one in metrics if one["name"] == "TaskDuration")


def opening_rows(short: bytes, long: bytes) -> list[Row]:
    """Open both pages in turn, and compare the best rounds."""
    if (chromium := find_chromium()) is None:
        return []
    with TemporaryDirectory() as folder, sync_playwright() as playwright:
        files = [Path(folder) / "short.html", Path(folder) / "long.html"]
        for file, data in zip(files, (short, long), strict=True):
            file.write_bytes(data)
        browser = playwright.chromium.launch(executable_path=chromium, args=FLAGS)
        rounds = [[opening_s(browser, file) for file in files] for _ in range(ROUNDS)]
    short_s, long_s = map(min, zip(*rounds, strict=True))
    return [Row("downloads", "open 15 minutes offline", long_s, "s of CPU", long_s / short_s, "one minute")]


def run() -> list[Row]:
    """Measure the downloads of the longer run, and then the pages of both."""
    rows = []
    with idle_server() as server:
        short, long = (record(server, length_s) for length_s in (SHORT_S, LONG_S))
        count = server.request("GET", f"/api/v1/runs/{long}")["head_seq"] + 1
        for file in (*FILES, "replay.html"):
            used_s, real_s = min(download(server, long, file)[:2] for _ in range(ROUNDS))
            rows.append(Row("downloads", f"{file}, per entry", 1e6 * used_s / count, "µs of CPU"))
            rows.append(Row("downloads", f"{file}, wait", real_s, "s", real_s / used_s, "its CPU time"))
        pages = [download(server, one, "replay.html")[2] for one in (short, long)]
    return rows + opening_rows(*pages)
