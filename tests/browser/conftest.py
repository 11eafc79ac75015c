"""Browser fixtures: a server and a page per worker, a run per test, Debian's Chromium and screenshots.

    def test_leader(dashboard, shot):
        expect(dashboard.get_by_role(...)).to_be_visible()
        shot(dashboard, "leader")

A console error or an uncaught exception in the page fails the test, unless it matches a marker such as
`@pytest.mark.console_errors("ERR_CONNECTION_REFUSED")`. Runs are paused, and `settling.advance` moves their time.

A test gets what a visitor gets: `explore`, with Details closed. `@pytest.mark.run(scenario="classroom")` adds
background traffic.
"""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable, Generator, Iterator
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, ConsoleMessage, Error, Page, expect

from tests.browser.boxes import resize
from tests.browser.settling import caught_up
from tests.patience import PATIENCE_S
from tests.support.required import missing
from tests.support.server import ServerProcess
from tests.support.static_site import live_site, live_site_folder

__all__ = ["live_site", "live_site_folder"]

ARTEFACTS = Path(__file__).parent / "artefacts"
# Disable background networking, the GPU and first-run dialogs.
FLAGS = (
    "--no-sandbox --disable-gpu --disable-quic --no-first-run "
    "--disable-background-networking --disable-component-update --disable-sync"
).split()
FEWER_FRAMES = """{
    let waiting = new Map(), last = 0;
    const nextFrame = requestAnimationFrame.bind(window);
    const run = (ms) => {
        const due = waiting;
        waiting = new Map();
        for (const callback of due.values()) try { callback(ms); } catch (error) { reportError(error); }
    };
    window.requestAnimationFrame = (callback) => {
        const isPlaying = document.documentElement?.dataset.pageState === 'playing';
        if (waiting.size === 0) setTimeout(() => nextFrame(run), isPlaying ? 200 : 30);
        waiting.set(++last, callback);
        return last;
    };
    window.cancelAnimationFrame = (id) => waiting.has(id) && waiting.set(id, () => {});
}"""
"""Limits pages to about 25 frames per second, or 5 while they play. Without a GPU, drawing is expensive."""
PATIENT = {"SYNOD_API_TIMEOUT_S": str(PATIENCE_S)}
"""Settings for a server. Its workers run at a low priority, so a busy browser can delay an answer by minutes."""
LEADERLESS = ("single-decree",)
TIMEOUT_S = 20
"""How long an expectation waits, unless its test is marked `patient` or `real_time`."""
PATIENT_TIMEOUT_S = 120
REAL_TIME_TESTS_MAX = 12
NOT_REAL_TIME = "only a test marked `real_time` may let a run play: use advance() or pause() from settling.py"
TABS = pytest.StashKey[list["Tab"]]()

Shot = Callable[[Page, str], object]
NewRun = Callable[..., str]
NewPage = Callable[..., Page]


def find_chromium() -> str | None:
    """Prefer the headless shell. The full browser also draws its own window, which doubles the cost of a page."""
    return shutil.which("chromium-headless-shell") or shutil.which("chromium")


@pytest.fixture(scope="session")
def browser_type_launch_args(browser_type_launch_args: dict[str, Any]) -> dict[str, Any]:
    chromium = find_chromium()
    if chromium is None:
        missing("Chromium is not installed. On Debian: apt install chromium-headless-shell")
    return {**browser_type_launch_args, "executable_path": chromium, "args": FLAGS}


def paused_server(
    folder: Path, settings: dict[str, str] | None = None, **options: Any
) -> Iterator[ServerProcess]:
    """Yield a started server whose runs are paused, and then kill it. A fixture delegates to this."""
    process = ServerProcess(folder, PATIENT | (settings or {}), **options)
    process.start()
    process.pause_all()
    yield process
    if process.process is not None:
        process.kill()


@pytest.fixture(scope="session")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    """Start one server for all tests of this worker. Tests that stop or kill the server use `dedicated_server`."""
    yield from paused_server(tmp_path_factory.mktemp("server"))


@pytest.fixture
def dedicated_server(tmp_path: Path) -> Iterator[ServerProcess]:
    """Start a server that this test may stop, kill and restart."""
    yield from paused_server(tmp_path)


@pytest.fixture
def new_run(server: ServerProcess) -> NewRun:
    """Return a function that creates a run, paused where its first leader can commit, and returns its ID."""

    def start(scenario: str = "explore", seed: int = 42) -> str:
        run = server.create_run(scenario=scenario, seed=seed, speed=1)
        server.advance_to(run, "1ms" if scenario in LEADERLESS else "leader-ready")
        return run

    return start


@pytest.fixture
def run(request: pytest.FixtureRequest, new_run: NewRun) -> str:
    """Start a run and return its ID. `@pytest.mark.run(scenario=..., seed=...)` configures it."""
    markers = reversed(list(request.node.iter_markers("run")))
    return new_run(**{name: value for marker in markers for name, value in marker.kwargs.items()})


def timeout_ms(item: pytest.Item) -> int:
    is_patient = item.get_closest_marker("patient") or item.get_closest_marker("real_time")
    return 1_000 * (PATIENT_TIMEOUT_S if is_patient else TIMEOUT_S)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    if sum(item.get_closest_marker("real_time") is not None for item in items) > REAL_TIME_TESTS_MAX:
        raise pytest.UsageError(f"at most {REAL_TIME_TESTS_MAX} tests may be marked `real_time`")


@pytest.fixture(autouse=True)
def controlled_time(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Set the test's timeout, and reject playing a run unless the test is marked `real_time`."""
    expect.set_options(timeout=timeout_ms(request.node))
    send = ServerProcess.request

    def checked(server: ServerProcess, method: str, path: str, body: Any = None) -> Any:
        if method == "POST" and path.endswith(("/runs", "/pace")):
            plays = body.get("playing", path.endswith("/runs") or "until" in body)
            assert body.get("wait") or not plays, NOT_REAL_TIME
        return send(server, method, path, body)

    if request.node.get_closest_marker("real_time") is None:
        monkeypatch.setattr(ServerProcess, "request", checked)


class Tab:
    """A page in its own browser context, which records console errors and uncaught exceptions."""

    def __init__(self, browser: Browser, **options: Any) -> None:
        self.errors: list[str] = []
        self.context = browser.new_context(**options)
        self.context.set_default_timeout(1_000 * PATIENT_TIMEOUT_S)
        self.context.add_init_script(FEWER_FRAMES)
        self.context.on("console", self._on_console)
        self.context.on("weberror", lambda error: self.errors.append(f"uncaught: {error.error}"))
        self.page = self.context.new_page()

    def _on_console(self, message: ConsoleMessage) -> None:
        if message.type == "error":
            self.errors.append(f"{message.text} ({message.location.get('url', '')})")

    def lend(self, item: pytest.Item) -> Page:
        """Trace the page during a test, and have it checked at the test's end."""
        self.errors.clear()
        self.context.set_default_timeout(timeout_ms(item))
        # Without DOM snapshots and a film strip, which passing tests would pay for too.
        self.context.tracing.start()
        item.stash.setdefault(TABS, []).append(self)
        return self.page

    def states(self) -> list[dict[str, str]]:
        """Return what each open page says about itself."""
        script = "({ url: location.href, ...document.documentElement?.dataset })"
        return [page.evaluate(script) for page in self.context.pages]

    def check(self, item: pytest.Item) -> None:
        if item.get_closest_marker("real_time") is None:
            # The last frames of a fast-forward may still be on their way.
            for page in self.context.pages:
                expect(page.locator("html[data-page-state=playing]"), NOT_REAL_TIME).to_have_count(0)
        patterns = [one for marker in item.iter_markers("console_errors") for one in marker.args]
        unexpected = [line for line in self.errors if not any(re.search(one, line) for one in patterns)]
        assert not unexpected, "the browser's console has errors:\n" + "\n".join(unexpected)

    def save_failure(self, name: str) -> str:
        """Save the trace and a screenshot, and return a description for the report."""
        trace = _artefact(f"{name}.zip")
        lines = [f"playwright show-trace {trace}", *self.errors]
        with suppress(Error):  # The page may have crashed or been closed.
            self.context.tracing.stop(path=trace)
            lines += [str(_screenshot(self.page, name)), *map(str, self.states())]
        return "\n".join(lines)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None]:
    """Check the pages while their servers still run."""
    yield
    for tab in item.stash.get(TABS, []):
        tab.check(item)
    while tabs := item.stash.get(TABS, []):
        tabs.pop().context.tracing.stop()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if report.failed and report.when != "teardown":
        for number, tab in enumerate(item.stash.get(TABS, []), 1):
            report.sections.append((f"page {number}", tab.save_failure(f"failed-{item.name}-{number}")))
    return report


@pytest.fixture
def new_page(browser: Browser, request: pytest.FixtureRequest) -> Iterator[NewPage]:
    """Return a function that opens a page with its own storage and cache. It takes a size and `Tab`'s options."""
    with ExitStack() as contexts:

        def open_page(width: int = 1366, height: int = 650, **options: Any) -> Page:
            tab = Tab(browser, viewport={"width": width, "height": height}, **options)
            contexts.enter_context(tab.context)
            return tab.lend(request.node)

        yield open_page


@pytest.fixture(scope="session")
def tabs(browser: Browser) -> list[Tab]:
    """Hold the tab that tests reuse. Creating a browser context takes longer than most tests."""
    return []


@pytest.fixture
def page(
    browser: Browser, tabs: list[Tab], server: ServerProcess, request: pytest.FixtureRequest
) -> Iterator[Page]:
    """Provide a 1440 x 900 page with the dark theme and empty storage. Afterwards all runs are paused.

    `@pytest.mark.look(width=..., height=..., color_scheme=..., reduced_motion=...)` overrides the defaults.
    """
    tab = tabs.pop() if tabs else Tab(browser)
    page = tab.page
    marker = request.node.get_closest_marker("look")
    appearance = {"width": 1440, "height": 900, "color_scheme": "dark", "reduced_motion": "no-preference"}
    appearance |= marker.kwargs if marker else {}
    resize(page, appearance.pop("width"), appearance.pop("height"))
    page.emulate_media(**appearance)
    # Storage is per origin, so load any small page from the server in order to clear it.
    # Unlike about:blank, it also keeps the renderer process, with its compiled scripts.
    empty = f"{server.url}/readyz"
    if page.url != empty:
        page.goto(empty)
    page.evaluate("() => { localStorage.clear(); sessionStorage.clear(); }")
    page.mouse.move(0, 0)
    yield tab.lend(request.node)
    # Only a passing test returns its tab. A broken one would fail all later tests.
    if tab in request.node.stash[TABS]:
        tab.context.close()
    else:
        page.goto(empty)
        tabs.append(tab)
    server.pause_all()


@pytest.fixture
def dashboard(page: Page, server: ServerProcess, run: str) -> Page:
    """Open the dashboard on this test's run, and wait until it has settled."""
    page.goto(f"{server.url}/r/{run}")
    caught_up(page, server, run)
    return page


@pytest.fixture
def shot(request: pytest.FixtureRequest) -> Shot:
    """Return a function: with `--shots`, `shot(page, "name")` saves artefacts/name.png."""
    return _screenshot if request.config.getoption("shots") else lambda page, name: None


def _artefact(name: str) -> Path:
    ARTEFACTS.mkdir(exist_ok=True)
    return ARTEFACTS / re.sub(r"[^A-Za-z0-9._-]+", "-", name)


def _screenshot(page: Page, name: str) -> Path:
    path = _artefact(f"{name}.png")
    page.screenshot(path=path)
    return path
