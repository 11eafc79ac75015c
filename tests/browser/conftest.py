"""Browser fixtures: a server and a page per worker, a run per test, Debian's Chromium and screenshots.

    def test_leader(dashboard, shot):
        expect(dashboard.get_by_role(...)).to_be_visible()
        shot(dashboard, "leader")

A console error or an uncaught exception in the page fails the test, unless it matches a marker such as
`@pytest.mark.console_errors("ERR_CONNECTION_REFUSED")`. Tests wait for conditions; `PATIENCE_S` only ends a test
that is stuck.
"""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Callable, Generator, Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, ConsoleMessage, Page, expect

from tests.browser.boxes import PAINTED, resize
from tests.patience import PATIENCE_S
from tests.support.server import ServerProcess

ARTEFACTS = Path(__file__).parent / "artefacts"
INSTALL_HINT = "Chromium is not installed: apt install chromium-headless-shell (make test installs it if it has permission)"
# Disable background networking, the GPU and first-run dialogs.
FLAGS = (
    "--no-sandbox --disable-gpu --disable-quic --no-first-run "
    "--disable-background-networking --disable-component-update --disable-sync"
).split()
RETURNING_VISITOR = "if (location.protocol === 'http:') localStorage['synod-layout'] ??= 'panels';"
"""A script for a visitor who prefers Details open, with the events. `?view=overview` closes it."""
FEWER_FRAMES = """{
    let waiting = new Map(), last = 0;
    const nextFrame = requestAnimationFrame.bind(window);
    const run = (ms) => {
        const due = waiting;
        waiting = new Map();
        for (const callback of due.values()) try { callback(ms); } catch (error) { reportError(error); }
    };
    window.requestAnimationFrame = (callback) => {
        if (waiting.size === 0) setTimeout(() => nextFrame(run), 35);
        waiting.set(++last, callback);
        return last;
    };
    window.cancelAnimationFrame = (id) => waiting.has(id) && waiting.set(id, () => {});
}"""
"""A script that limits pages to about 20 frames per second. Without a GPU, drawing is most of a test's CPU time."""
PATIENT = {"SYNOD_API_TIMEOUT_S": str(PATIENCE_S)}
"""Settings for a server. Its workers run at a low priority, so a busy browser can delay an answer by minutes."""
LEADERLESS = ("single-decree",)
expect.set_options(timeout=1_000 * PATIENCE_S)

Shot = Callable[[Page, str], object]
NewRun = Callable[..., str]


def find_chromium() -> str | None:
    """Prefer the headless shell. The full browser also draws its own window, which doubles the cost of a page."""
    return shutil.which("chromium-headless-shell") or shutil.which("chromium")


@pytest.fixture(scope="session")
def browser_type_launch_args(browser_type_launch_args: dict[str, Any]) -> dict[str, Any]:
    chromium = find_chromium()
    if chromium is None:
        if os.environ.get("TEST_REQUIRE_ALL"):
            pytest.fail(INSTALL_HINT)
        pytest.skip(INSTALL_HINT)
    return {**browser_type_launch_args, "executable_path": chromium, "args": FLAGS}


@pytest.fixture(scope="session")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    """Start one server for all tests of this worker. Tests that stop or kill the server use `dedicated_server`."""
    process = ServerProcess(tmp_path_factory.mktemp("server"), PATIENT)
    process.start()
    yield process
    if process.process is not None:
        process.kill()


@pytest.fixture
def dedicated_server(tmp_path: Path) -> Iterator[ServerProcess]:
    """Start a server that this test may stop, kill and restart."""
    process = ServerProcess(tmp_path, PATIENT)
    process.start()
    yield process
    if process.process is not None:
        process.kill()


@pytest.fixture
def new_run(server: ServerProcess) -> NewRun:
    """Return a function that starts a run and returns its ID.

    The run is fast-forwarded until its first leader can commit, and then stays paused unless `speed` is given.
    A playing run keeps the browser busy, and makes a test depend on timing.
    """

    def start(scenario: str = "classroom", seed: int = 42, speed: float | None = None) -> str:
        # A new run plays. At the lowest speed, it cannot pass its first election before the next request.
        body = {"scenario": scenario, "seed": seed, "speed": 0.05}
        run = str(server.request("POST", "/api/v1/runs", body)["run"])
        if scenario not in LEADERLESS:
            server.advance_to(run, "leader-ready")
        server.set_playback(run, playing=speed is not None, speed=speed or 1)
        return run

    return start


@pytest.fixture
def run(request: pytest.FixtureRequest, new_run: NewRun) -> str:
    """Start a run and return its ID. `@pytest.mark.run(scenario=..., seed=..., speed=...)` configures it."""
    marker = request.node.get_closest_marker("run")
    return new_run(**(marker.kwargs if marker else {}))


class Tab:
    """A browser page that records console errors and uncaught exceptions."""

    def __init__(self, browser: Browser) -> None:
        self.errors: list[str] = []
        context = browser.new_context()
        context.add_init_script(RETURNING_VISITOR)
        context.add_init_script(FEWER_FRAMES)
        self.page = context.new_page()
        self.page.on("console", self._on_console)
        self.page.on("pageerror", lambda error: self.errors.append(f"uncaught: {error}"))

    def _on_console(self, message: ConsoleMessage) -> None:
        if message.type == "error":
            self.errors.append(f"{message.text} ({message.location.get('url', '')})")

    def unexpected(self, patterns: tuple[str, ...]) -> list[str]:
        return [line for line in self.errors if not any(re.search(pattern, line) for pattern in patterns)]


@pytest.fixture(scope="session")
def browser(browser: Browser, missing_arguments: list[str]) -> Browser:
    """Give every page the tests' patience and watch it for missing message arguments, even if a test opens it."""

    def record(message: ConsoleMessage) -> None:
        if message.text.startswith("Missing message argument"):
            missing_arguments.append(message.text)

    browser.on("context", lambda context: context.on("console", record))
    browser.on("context", lambda context: context.set_default_timeout(1_000 * PATIENCE_S))
    return browser


@pytest.fixture(scope="session")
def missing_arguments() -> list[str]:
    return []


@pytest.fixture(autouse=True)
def complete_messages(missing_arguments: list[str]) -> Iterator[None]:
    """Fail the test if any page formatted a message without one of its arguments."""
    yield
    found = sorted(set(missing_arguments))
    missing_arguments.clear()
    assert not found, "\n".join(found)


@pytest.fixture(scope="session")
def tabs(browser: Browser) -> list[Tab]:
    """Hold the tab that tests reuse. Creating a browser context takes longer than most tests."""
    return []


@pytest.fixture
def page(
    browser: Browser, tabs: list[Tab], server: ServerProcess, request: pytest.FixtureRequest
) -> Iterator[Page]:
    """Provide a 1440 x 900 page with the dark theme and empty storage, except for `RETURNING_VISITOR`.

    `@pytest.mark.look(width=..., height=..., color_scheme=..., reduced_motion=...)` overrides the defaults. If the
    test fails, a screenshot is saved as `failed-<test>.png` and the tab is closed. Afterwards all runs are paused.
    """
    # A tab is reused only after a passing test, because a broken tab would fail all later tests.
    tab = tabs.pop() if tabs else Tab(browser)
    page = tab.page
    marker = request.node.get_closest_marker("look")
    appearance = {"width": 1440, "height": 900, "color_scheme": "dark", "reduced_motion": "no-preference"}
    appearance |= marker.kwargs if marker else {}
    resize(page, appearance.pop("width"), appearance.pop("height"))
    page.emulate_media(**appearance)
    # Storage is per origin, so load any small page from the server in order to clear it.
    page.goto(f"{server.url}/readyz")
    page.evaluate("() => { localStorage.clear(); sessionStorage.clear(); }")
    page.mouse.move(0, 0)
    tab.errors.clear()
    yield page
    marker = request.node.get_closest_marker("console_errors")
    unexpected = tab.unexpected(marker.args if marker else ())
    if getattr(request.node, "failed_in_call", False):
        _screenshot(page, f"failed-{request.node.name}")
        page.context.close()
    else:
        page.goto("about:blank")
        tabs.append(tab)
    server.pause_all()
    assert not unexpected, "the browser's console has errors:\n" + "\n".join(unexpected)


@pytest.fixture
def dashboard(page: Page, server: ServerProcess, run: str) -> Page:
    """Open the dashboard on this test's run."""
    page.goto(f"{server.url}/r/{run}")
    return page


@pytest.fixture
def shot(request: pytest.FixtureRequest) -> Shot:
    """Return a function: `shot(page, "name")` waits for a frame and, with `--shots`, saves artefacts/name.png."""
    return _screenshot if request.config.getoption("shots") else lambda page, name: page.evaluate(PAINTED)


def _screenshot(page: Page, name: str) -> Path:
    ARTEFACTS.mkdir(exist_ok=True)
    path = ARTEFACTS / f"{re.sub(r'[^A-Za-z0-9._-]+', '-', name)}.png"
    page.screenshot(path=path)
    return path


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item, call: pytest.CallInfo[None]
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if call.when == "call" and report.failed:
        item.failed_in_call = True  # type: ignore[attr-defined]
    return report
