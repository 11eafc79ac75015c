"""At 100x speed, memory use of the dashboard and the server stays bounded. `TEST_SOAK_S=60000` runs for hours."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass
from pathlib import Path

import pytest
from playwright.sync_api import CDPSession, Page, expect

from tests.browser.dashboard import Dashboard
from tests.support.seeds import wide
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

SOAK_S = int(os.environ.get("TEST_SOAK_S", "120"))
MIB = 1 << 20
# The dashboard keeps the last 200,000 entries. Until then, its heap may grow by this much per entry, plus a margin.
ENTRY_BYTES_MAX = 500
ENTRIES_KEPT = 200_000
HEAP_MARGIN = 12 * MIB
RSS_MARGIN = 32 * MIB
# Under heavy load, lists render only the visible rows, so they may expand between two measurements.
NODES_MARGIN = 2_500


@dataclass(frozen=True)
class Size:
    heap: int
    nodes: int
    listeners: int
    rss: int
    entries: int
    virtual_s: float


def measure(page: Page, cdp: CDPSession, server: ServerProcess, run: str) -> Size:
    """Measure resource use after a garbage collection."""
    cdp.send("HeapProfiler.collectGarbage")
    metrics = {one["name"]: one["value"] for one in cdp.send("Performance.getMetrics")["metrics"]}
    assert server.process is not None
    status = Path(f"/proc/{server.process.pid}/status").read_text()
    match = re.search(r"VmRSS:\s+(\d+) kB", status)
    assert match
    meta = server.request("GET", f"/api/v1/runs/{run}")
    return Size(
        heap=int(metrics["JSHeapUsedSize"]),
        nodes=int(metrics["Nodes"]),
        listeners=int(metrics["JSEventListeners"]),
        rss=int(match.group(1)) * 1024,
        entries=meta["head_seq"],
        virtual_s=meta["now_us"] / 1e6,
    )


@pytest.mark.real_time
@pytest.mark.parametrize("soak_s", wide((30, SOAK_S), in_ci=1))
def test_page_and_server_do_not_grow(dashboard: Page, server: ServerProcess, run: str, soak_s: int) -> None:
    page = dashboard
    ui = Dashboard(page)
    ui.wait_leader()
    cdp = page.context.new_cdp_session(page)
    cdp.send("Performance.enable")
    ui.submit_tasks("soak", count=30, seconds=5)
    ui.select("s1")
    ui.set_speed(100)
    server.set_playback(run, playing=True)
    ui.wait_until(soak_s / 3)
    before = measure(page, cdp, server, run)
    ui.wait_until(ui.now_s() + soak_s)
    after = measure(page, cdp, server, run)
    cdp.detach()
    print(f"\nsoak: {before}\n   -> {after}")

    new_entries = min(after.entries, ENTRIES_KEPT) - min(before.entries, ENTRIES_KEPT)
    assert after.entries > before.entries
    assert after.heap - before.heap <= new_entries * ENTRY_BYTES_MAX + HEAP_MARGIN
    assert after.nodes - before.nodes <= NODES_MARGIN
    assert after.listeners - before.listeners <= NODES_MARGIN
    assert after.rss - before.rss <= RSS_MARGIN
    # The dashboard is still responsive.
    ui.set_speed(1)
    ui.select("s2")
    expect(ui.inspector.get_by_role("heading", name=re.compile("^s2"))).to_be_visible()
    expect(ui.no_violations()).to_be_visible()
