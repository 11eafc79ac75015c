"""The live site in Chromium, from a local file server: its size, start-up, speed, memory and latency."""

from __future__ import annotations

import statistics
import tempfile
import time
from collections import defaultdict
from contextlib import suppress
from pathlib import Path

import psutil
from playwright.sync_api import Page, Playwright, expect, sync_playwright

from app.site.cache import Cache
from app.site.downloads import Downloads, read_lock
from tests.bench.measure import ROUNDS, Row, percentile
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.messages import text
from tests.support.static_site import FileHost, build_live_site, serve

PLAY_S, CLICKS = 10, 10
BARE_PAGE = "<script>new Worker('bare.js', { type: 'module' })</script>"
BARE_WORKER = """import { loadPyodide } from './pyodide.mjs';
loadPyodide().then(() => postMessage({ status: { phase: 'ready' } }));"""
WATCH_WORKER = """window.ready = new Promise((done) => {
    window.Worker = class extends Worker {
        constructor(...options) {
            super(...options);
            this.addEventListener('message', ({ data }) => data.status?.phase === 'ready' && done(performance.now()));
        }
    };
});"""
CLICK_TO_FRAME = """(button, next) => new Promise((done) => {
    const started = performance.now();
    const look = () => [...document.querySelectorAll('button')].some((one) => one.textContent.includes(next))
        ? requestAnimationFrame(() => setTimeout(() => done(performance.now() - started)))
        : setTimeout(look, 2);
    button.click();
    look();
})"""
IS_STORED = "navigator.serviceWorker.ready.then(() => true)"

Samples = dict[str, list[float]]


def run(rounds: int = ROUNDS) -> list[Row]:
    """Alternate first visits to the site with starts of Pyodide as it is published."""
    if find_chromium() is None:
        return []
    samples: Samples = defaultdict(list)
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        build_live_site(Path(folder, "site"))
        write_bare(Path(folder, "bare"))
        with serve(Path(folder)) as host:
            for _ in range(rounds):
                for name in ("bare", "site"):
                    visit(playwright, host, name, samples)
    return rows(samples)


def write_bare(folder: Path) -> None:
    folder.mkdir()
    files = Downloads(Cache()).unpack(read_lock().pyodide)
    for name, data in (files | {"index.html": BARE_PAGE.encode(), "bare.js": BARE_WORKER.encode()}).items():
        (folder / name).write_bytes(data)


def visit(playwright: Playwright, host: FileHost, name: str, samples: Samples) -> None:
    """Measure one visit in a new browser, which has compiled and cached nothing."""
    host.sent.clear()
    with playwright.chromium.launch(executable_path=find_chromium(), args=FLAGS) as browser:
        page = browser.new_page(viewport={"width": 1366, "height": 650})
        page.add_init_script(WATCH_WORKER)
        page.goto(host.url(name), wait_until="commit")
        samples[f"{name} ready"].append(page.evaluate("window.ready") / 1_000)
        samples[f"{name} cpu"].append(worker_cpu_s())
        if name == "site":
            page.evaluate(IS_STORED)
            samples["transferred"].append(sum(size for _, size in host.sent) / 1e6)
            play(page, samples)


def play(page: Page, samples: Samples) -> None:
    """Watch the run at 1x, then partition and heal it repeatedly."""
    labels = text("ui-overview-partition"), text("stage-heal-network")
    expect(page.locator("[data-engine]")).to_have_count(0)
    before = clock_s(page), time.monotonic(), worker_cpu_s()
    page.wait_for_timeout(1_000 * PLAY_S)
    virtual_s, real_s, cpu_s = (
        clock_s(page) - before[0],
        time.monotonic() - before[1],
        worker_cpu_s() - before[2],
    )
    samples["speed"].append(virtual_s / real_s)
    samples["busy"].append(100 * cpu_s / real_s)
    for click in range(CLICKS):
        button = page.get_by_role("button", name=labels[click % 2], exact=True)
        expect(button).to_be_enabled()
        samples["click"].append(button.evaluate(CLICK_TO_FRAME, labels[1 - click % 2]))
        page.wait_for_timeout(700)
    samples["memory"].append(private_mb())
    page.workers[0].evaluate("setTimeout(close)")
    page.wait_for_timeout(3_000)
    samples["page memory"].append(private_mb())


def private_mb() -> float:
    """Return the memory that the tab's process has written and does not share. This omits Chromium's own code."""
    return sum(region.private_dirty for process in renderers() for region in process.memory_maps()) / 1e6


def clock_s(page: Page) -> float:
    return float(page.locator(".clock").inner_text().split()[0].rstrip("s"))


def renderers() -> list[psutil.Process]:
    found = []
    for process in psutil.Process().children(recursive=True):
        with suppress(psutil.Error):
            found += [process] * ("--type=renderer" in " ".join(process.cmdline()))
    return found


def worker_cpu_s() -> float:
    """Return the CPU time of the web workers' threads, which other load affects far less than elapsed time."""
    total = 0.0
    for process in renderers():
        for thread in process.threads():
            with suppress(OSError):
                if (
                    Path(f"/proc/{process.pid}/task/{thread.id}/comm")
                    .read_text()
                    .startswith("DedicatedWorker")
                ):
                    total += thread.user_time + thread.system_time
    return total


def rows(samples: Samples) -> list[Row]:
    """Return medians, and for the start-up also the worst round."""
    middle = {name: statistics.median(values) for name, values in samples.items()}
    result, peer = [Row("site", "transferred", middle["transferred"], "MB")], "bare Pyodide (less is better)"
    for kind, what in (("ready", "ready"), ("cpu", "ready, worker CPU time")):
        site, bare = samples[f"site {kind}"], samples[f"bare {kind}"]
        ratios = [ours / theirs for ours, theirs in zip(site, bare, strict=True)] if all(bare) else [0.0]
        result.append(Row("site", what, statistics.median(site), "s", statistics.median(ratios), peer))
        result.append(Row("site", f"{what}, worst", max(site), "s", max(ratios), peer))
    return [
        *result,
        Row("site", "virtual time at 1x", middle["speed"], "s/s"),
        Row("site", "worker busy at 1x", middle["busy"], "% of a core"),
        Row("site", "private memory of the tab", middle["memory"], "MB"),
        Row("site", "the same without the worker", middle["page memory"], "MB"),
        Row("site", "click to frame, median", middle["click"], "ms"),
        Row("site", "click to frame, p95", percentile(samples["click"], 0.95), "ms"),
    ]
