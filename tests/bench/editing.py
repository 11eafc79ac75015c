"""The editor of a talk: the cost of typing and of reordering with 50 slides and with 5, and the thumbnails drawn."""

from __future__ import annotations

import statistics
from collections.abc import Callable

from playwright.sync_api import Page, sync_playwright

from tests.bench.measure import ROUNDS, Row
from tests.bench.servers import idle_server
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.server import ServerProcess

FEW, MANY = 5, 50
PRESSES, LENGTH_S = 20, 30
NEXT_FRAME = "new Promise((done) => requestAnimationFrame(() => setTimeout(done)))"
VISIBLE = """[...document.querySelectorAll('.thumbnail')]
    .filter((one) => one.getBoundingClientRect().top <= innerHeight).length"""


def run() -> list[Row]:
    """Edit both talks in turns. The cost is the main thread's CPU time, including drawing and saving."""
    with idle_server() as server, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_chromium(), args=FLAGS)
        pages = {count: browser.new_page(viewport={"width": 1366, "height": 650}) for count in (FEW, MANY)}
        for count, page in pages.items():
            open_editor(page, server, count)
        rows = [
            Row(
                "editing", f"thumbnails drawn of {MANY}", pages[MANY].locator(".thumbnail .parts").count(), ""
            ),
            Row("editing", f"thumbnails visible of {MANY}", pages[MANY].evaluate(VISIBLE), ""),
        ]
        for what, edit in (("typing", type_caption), ("reordering", reorder)):
            rounds = [[cost_ms(page, edit) for page in pages.values()] for _ in range(ROUNDS)]
            few, many = (statistics.median(costs) for costs in zip(*rounds, strict=True))
            rows.append(
                Row("editing", f"{what} with {MANY} slides", many, "ms/key", many / few, f"{FEW} slides")
            )
        browser.close()
    return rows


def open_editor(page: Page, server: ServerProcess, count: int) -> None:
    """Open a talk whose slides have different moments. The first five are the same for any `count`."""
    run = server.create_run(scenario="explore", seed=1, playing=False)
    server.play_to(run, LENGTH_S)
    steps = [
        {"at_us": 4_000_000 + 500_000 * number, "heading": f"Slide {number}", "caption": "A caption."}
        for number in range(count)
    ]
    title = f"{count} slides"
    server.request("POST", f"/api/v1/runs/{run}/talks", {"talk": {"title": title, "steps": steps}})
    page.goto(f"{server.url}/r/{run}?view=demos")
    page.get_by_role("button", name=f"{text('ui-demo-edit')}: {title}", exact=True).click()
    page.get_by_role("option").nth(1).click()
    page.locator(".thumbnail .parts").nth(FEW - 1).wait_for()
    settled(page)


def type_caption(page: Page) -> list[str]:
    page.get_by_label(text("slide-caption"), exact=True).focus()
    return ["a"] * (PRESSES // 2) + ["Backspace"] * (PRESSES // 2)


def reorder(page: Page) -> list[str]:
    page.get_by_role("option", selected=True).focus()
    return ["Alt+ArrowDown", "Alt+ArrowUp"] * (PRESSES // 2)


def cost_ms(page: Page, prepare: Callable[[Page], list[str]]) -> float:
    """Return the cost per key. `prepare` sets the focus, and returns the keys to press."""
    session = page.context.new_cdp_session(page)
    session.send("Performance.enable")

    def thread_s() -> float:
        settled(page)
        metrics = session.send("Performance.getMetrics")["metrics"]
        return float(next(one["value"] for one in metrics if one["name"] == "ThreadTime"))

    keys = prepare(page)
    started_s = thread_s()
    for key in keys:
        page.keyboard.press(key)
        page.evaluate(NEXT_FRAME)
    spent_s = thread_s() - started_s
    session.detach()
    return 1000 * spent_s / len(keys)
