"""Wait until a page says that it has settled (static/src/activity), and move the time of the run that it shows."""

from __future__ import annotations

from playwright.sync_api import Page

from tests.support.server import ServerProcess

WORKING_MS = 90_000
"""How long a page may say that it is still working."""
AT_REST = """(selector) => {
    const root = document.documentElement;
    const ends = ({ playState, effect }) => playState === 'running' && effect.getComputedTiming().endTime < Infinity;
    return root?.matches(selector) && (root.dataset.pageState === 'playing' || !document.getAnimations().some(ends));
}"""
"""Also waits for CSS transitions, which need no script."""


def _wait_for_root(page: Page, attribute: str, *values: str) -> None:
    selector = ", ".join(f'html[data-page-{attribute}="{value}"]' for value in values)
    page.wait_for_function(AT_REST, arg=selector, polling=30, timeout=WORKING_MS)


def settled(page: Page, *, or_playing: bool = False) -> Page:
    """Wait until the page has no pending work and has drawn everything that it has received."""
    _wait_for_root(page, "state", "settled", *(["playing"] if or_playing else []))
    return page


def shown_run(page: Page) -> str:
    """Return the ID of the run on the settled page."""
    shows = page.wait_for_function(
        "() => document.documentElement.dataset.pageShows", polling=30, timeout=WORKING_MS
    )
    return str(shows.json_value()).split()[0]


def caught_up(page: Page, server: ServerProcess, run: str) -> None:
    """Wait until the page has settled at the end of a paused run."""
    meta = server.request("GET", f"/api/v1/runs/{run}")
    _wait_for_root(page, "shows", f"{run} {meta['head_seq']} {meta['now_us']}")


def pause(page: Page, server: ServerProcess) -> str:
    """Let the page's commands arrive, pause its run if they started it, and return the run's ID."""
    settled(page, or_playing=True)
    server.pause_all()
    return shown_run(page)


def advance(page: Page, server: ServerProcess, seconds: float) -> None:
    """Fast-forward the page's run by this much virtual time, and wait until the page shows the result."""
    run = pause(page, server)
    server.play_for(run, seconds)
    caught_up(page, server, run)
