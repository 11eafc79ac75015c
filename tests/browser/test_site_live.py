"""The live site, under a path prefix of a plain file server. Starting the simulator is slow, so tests share pages."""

from __future__ import annotations

import base64
import json
import re
import zlib
from base64 import urlsafe_b64encode
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, FrameLocator, Locator, Page, Route, expect

from app.teaching.lessons import builtin_lessons
from tests.browser.conftest import NewPage, Tab
from tests.browser.header import go_to, navigate
from tests.browser.messages import text
from tests.support.server import ServerProcess
from tests.support.static_site import serve

pytestmark = [pytest.mark.patient, pytest.mark.console_errors("ERR_FAILED")]

STEPS = next(file.lesson.steps for file in builtin_lessons() if file.lesson.id == "a-vote")
NUMBER, EXERCISE = next((number, step) for number, step in enumerate(STEPS, 1) if step.goals)
BLOCKED_STORAGE = """for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches'])
    Object.defineProperty(window, name, { get() { throw new DOMException('Denied', 'SecurityError'); } });"""
NOTE_TEXT = """(text) => new MutationObserver(() => {
    window.wasShown ||= document.querySelector('.column')?.textContent.includes(text);
}).observe(document, { childList: true, subtree: true })"""
COUNT_REPLICAS = """() => {
    const count = () => (window.fewest = Math.min(window.fewest ?? 99, document.querySelectorAll('[data-replica]').length));
    new MutationObserver(count).observe(document.body, { childList: true, subtree: true });
}"""


@pytest.fixture(scope="module")
def site(live_site: str) -> str:
    return live_site


@pytest.fixture
def visitor(new_page: NewPage) -> Page:
    return new_page()


@pytest.fixture(scope="module")
def started(browser: Browser, site: str) -> Iterator[Tab]:
    """Start the simulator once, and pause its first run."""
    tab = Tab(browser, viewport={"width": 1366, "height": 650})
    with tab.context:
        tab.page.goto(site)
        tab.page.evaluate("window.loadedOnce = true")
        button(tab.page, "ui-overview-kill-leader").click(trial=True)
        button(tab.page, "ui-pause").click()
        tab.page.locator("[data-engine]").wait_for(state="detached")
        yield tab


@pytest.fixture
def running(started: Tab, request: pytest.FixtureRequest) -> Iterator[Page]:
    """Provide the page whose simulator has started. Loading it again fails the test."""
    yield started.lend(request.node)
    assert started.page.evaluate("window.loadedOnce")


def button(within: Page | Locator | FrameLocator, message: str) -> Locator:
    return within.get_by_role("button", name=text(message), exact=True)


def route_worker(page: Page, site: str, handle: Callable[[Route], object]) -> None:
    """Intercept the first request for the simulator's script."""
    html = page.request.get(site).text()
    catalog = json.loads(re.findall(r'id="site-catalog">(.*?)</script>', html, re.DOTALL)[0])
    page.context.route(f"**/{catalog['engine']['worker']}", handle, times=1)


def share(page: Page) -> tuple[str, dict[str, Any]]:
    """Return the link and the run file that the Share dialog offers."""
    button(page, "ui-nav-share").click()
    link = page.get_by_role("dialog").locator("input[readonly]").first
    expect(link).to_have_value(re.compile("/#synod="))
    with page.expect_download() as download:
        page.get_by_role("link", name=re.compile(r"\.synod")).click()
    assert download.value.suggested_filename.endswith(".synod")
    result = link.input_value(), json.loads(download.value.path().read_text("utf-8"))
    page.keyboard.press("Escape")
    return result


def last_digest(file: dict[str, Any]) -> tuple[int, str]:
    """Return the last entry of a run file, and the digest of the log up to it."""
    return max((int(seq), digest) for seq, digest in file["digests"].items())


def open_link(page: Page, link: str) -> str:
    """Paste a link on the Runs page, and return the new run's ID."""
    button(page, "ui-runs-open").click()
    page.get_by_label(text("ui-runs-link")).fill(link)
    button(page, "ui-begin").click()
    expect(page.locator("[data-replica] .disc").first).to_be_visible()
    return str(re.findall(r"(?:/r/|run=)(\w+)", page.url)[0])


def hand_over_to_a_second_tab(first: Page) -> None:
    """Check that a second tab shares the partitioned run, and takes the simulator over when the first closes."""
    second = first.context.new_page()
    second.goto(first.url)
    button(second, "stage-heal-network").click()
    # The other tab shows a command at once. Its confirmation follows when it is saved.
    expect(second.locator(".toast")).to_contain_text(text("ui-toast-heal-network"))
    expect(button(first, "ui-overview-partition")).to_be_visible()
    assert second.workers == []
    with second.expect_worker():
        first.close()
    button(second, "ui-overview-partition").click()
    expect(button(second, "stage-heal-network")).to_be_visible()
    second.close()


@pytest.mark.real_time
def test_partition_pass_an_exercise_reload_and_open_it_on_a_server(
    visitor: Page, site: str, page: Page, server: ServerProcess
) -> None:
    held: list[Route] = []
    route_worker(visitor, site, lambda route: held.append(route))
    visitor.goto(site)
    expect(button(visitor, "ui-overview-kill-leader")).to_be_enabled()
    expect(visitor.locator(".clock")).to_have_text(re.compile(r"^[1-9]"))
    visitor.evaluate(COUNT_REPLICAS)
    button(visitor, "ui-overview-partition").dblclick()
    expect(visitor.get_by_role("progressbar", name=text("site-engine-kept"))).to_be_visible()
    while not held:
        visitor.evaluate("new Promise(requestAnimationFrame)")
    held[0].continue_()
    expect(button(visitor, "stage-heal-network")).to_be_visible()
    assert visitor.evaluate("window.fewest") == 5, "the stage stays on screen during the handover"
    assert [item["command"]["type"] for item in share(visitor)[1]["commands"]] == ["partition"]

    go_to(visitor, "ui-nav-learn")
    visitor.get_by_role("link", name=re.compile(r"^1\. ")).click()
    expect(visitor).to_have_url(re.compile(r"/\?lesson=[\w-]+&step=1$"))
    navigate(visitor, f"{site}?lesson=a-vote&step={NUMBER}")
    column = visitor.locator(".column")
    for name in (EXERCISE.answers[0].say["en"], "Kill p1"):
        column.get_by_role("button", name=name).click()
    expect(visitor.locator(".checklist .met")).to_have_count(1)
    for name in ("Restart p1", "p1: propose green"):
        column.get_by_role("button", name=name).click()
    expect(column).to_contain_text(EXERCISE.explanation["en"])
    expect(button(column, "ui-play")).to_be_visible()

    visitor.add_init_script(f"({NOTE_TEXT})({json.dumps(text('ui-exercise-rechecking'))})")
    visitor.reload()
    expect(column).to_contain_text(EXERCISE.explanation["en"])
    assert visitor.evaluate("window.wasShown"), (
        "the exercise does not look unsolved while the simulator starts"
    )
    link, file = share(visitor)
    go_to(visitor, "ui-nav-explore")
    expect(button(visitor, "stage-heal-network")).to_be_visible()

    hand_over_to_a_second_tab(visitor)
    page.goto(f"{server.url}/runs")
    run = open_link(page, link)
    assert last_digest(server.request("GET", f"/api/v1/runs/{run}/file")) == last_digest(file)


@pytest.mark.run(scenario="classroom")
def test_a_servers_link_opens_with_the_same_digest(
    running: Page, dashboard: Page, server: ServerProcess, run: str
) -> None:
    expect(dashboard.locator("[data-replica] .disc").first).to_be_visible()
    button(dashboard, "ui-nav-share").click()
    link = dashboard.get_by_label(text("ui-share-whole")).input_value()
    go_to(running, "ui-runs")
    open_link(running, link)
    original = server.request("GET", f"/api/v1/runs/{run}/file")
    assert last_digest(share(running)[1]) == last_digest(original)
    go_to(running, "ui-runs")
    running.get_by_role("searchbox").fill("classroom, a leader was elected")
    expect(running.locator(".match").get_by_role("link", name="became the leader")).to_be_visible()


@pytest.mark.patient
def test_a_demo_arrives_in_a_file_and_leaves_as_an_offline_page(
    running: Page, server: ServerProcess, new_page: NewPage, tmp_path
) -> None:
    run = server.create_run(scenario="explore", playing=False)
    server.play_to(run, 2)
    talk = {"title": "Mine", "steps": [{"at_us": 1_000_000, "caption": "From a server"}]}
    file = server.request("GET", f"/api/v1/runs/{run}/file") | {"talk": talk}
    packed = zlib.compress(json.dumps(file).encode(), wbits=-zlib.MAX_WBITS)
    go_to(running, "ui-runs")
    open_link(running, f"{server.url}/#synod={base64.urlsafe_b64encode(packed).decode()}")
    expect(running.locator(".present .caption")).to_have_text("From a server")
    button(running, "ui-nav-share").click()
    with running.expect_download() as download:
        running.get_by_role("link", name=text("ui-share-download", file="HTML")).click()
    download.value.save_as(tmp_path / "talk.html")
    with running.expect_download() as download:
        button(running, "ui-share-gif-save").click()
    assert download.value.path().read_bytes().startswith(b"GIF89a")
    button(running, "ui-close").click()
    button(running, "ui-demo-leave").click()
    go_to(running, "ui-nav-explore")
    offline = new_page(offline=True)
    offline.goto((tmp_path / "talk.html").as_uri())
    expect(offline.locator(".present .caption")).to_have_text("From a server")


@pytest.mark.patient
def test_a_fault_is_repaired_and_the_cluster_reset(running: Page) -> None:
    go_to(running, "ui-nav-explore")
    button(running, "ui-overview-partition").click()
    running.locator("[data-status]").click()
    running.locator("[data-problem$=partition] [data-repair]").click()
    button(running, "ui-overview-partition").click()
    expect(button(running, "stage-heal-network")).to_be_visible()
    button(running, "ui-overview-reset").click()
    expect(running.get_by_text(text("ui-overview-reset-done"))).to_be_visible()
    button(running, "ui-pause").click()
    go_to(running, "ui-runs")
    go_to(running, "ui-nav-explore")
    expect(button(running, "ui-overview-partition")).to_be_enabled()


@pytest.mark.patient
def test_a_tile_opens_its_experiment_with_a_verdict(running: Page) -> None:
    go_to(running, "ui-nav-explore")
    running.locator("[data-property=security] button").click()
    button(running, "compare-experiment-security").click()
    expect(running.locator("[data-verdict=better]")).to_be_visible()
    expect(running.frame_locator("iframe").last.locator("button[data-node=s1]")).to_be_visible()
    running.get_by_role("link", name=text("compare-all")).click()
    row = running.get_by_role("row", name=text("repeat-idea-authentication"))
    expect(row).to_contain_text(text("repeat-label-better"))
    button(row, "compare-show").click()
    running.get_by_role("link", name=text("ui-close")).click()
    button(running, "compare-button").click()
    running.get_by_role("link", name=text("compare-back")).click()
    expect(button(running, "compare-button")).to_be_visible()


def test_a_measurement_can_be_cancelled_and_saved(running: Page) -> None:
    go_to(running, "ui-nav-measure")
    running.get_by_label(text("ui-measure-seeds")).fill("30000")
    button(running.get_by_role("main"), "ui-measure-start").click()
    progress = running.get_by_role("progressbar", name=text("ui-measure-running"))
    expect(progress).not_to_have_js_property("value", 0)
    button(running, "ui-measure-cancel").click()
    expect(running.get_by_text(text("ui-measure-partial"))).to_be_visible()
    expect(running).to_have_url(re.compile(r"/\?page=measure&id=[\w-]+$"))
    with running.expect_download() as download:
        running.get_by_role("link", name="CSV").click()
    assert download.value.suggested_filename.endswith(".csv")


def test_a_branch_is_compared_and_left_without_a_page_load(running: Page) -> None:
    go_to(running, "ui-nav-explore")
    expect(button(running, "ui-overview-partition")).to_be_enabled()
    running.keyboard.press("b")
    running.get_by_role("link", name=text("ui-side-by-side-title")).click()
    for side in running.locator("iframe").nth(0), running.locator("iframe").nth(1):
        expect(side.content_frame.locator("[data-replica] .disc").first).to_be_visible()
    running.go_back()
    expect(button(running, "ui-overview-partition")).to_be_enabled()
    running.go_forward()
    expect(running.locator("iframe")).to_have_count(2)
    go_to(running, "ui-nav-explore")
    expect(button(running, "ui-overview-partition")).to_be_enabled()


def test_first_screen_loads_about_one_megabyte(visitor: Page, site: str) -> None:
    route_worker(visitor, site, lambda route: None)
    visitor.goto(f"{site}?lang=zh")
    expect(visitor.locator("[data-replica] .disc").first).to_be_visible()
    visitor.evaluate("document.fonts.ready")
    sizes = "performance.getEntries().map(entry => entry.encodedBodySize ?? 0)"
    assert 0 < sum(visitor.evaluate(sizes)) < 1_030_000
    visitor.close()


def test_the_address_of_another_browsers_run_is_explained(running: Page, site: str) -> None:
    other = running.context.new_page()
    other.goto(f"{site}?run=elsewhere&lesson=a-vote&step=2&try=on")
    expect(other.get_by_text(text("site-run-elsewhere"))).to_be_visible()
    expect(other).to_have_url(f"{site}?lesson=a-vote&step=2")
    expect(other.locator(".lesson[data-phase=step]")).to_contain_text("Step 2 of")
    other.close()


@pytest.mark.real_time
def test_two_embeds_on_another_origin_are_independent_without_storage(
    running: Page, visitor: Page, site: str, tmp_path: Path
) -> None:
    go_to(running, "ui-nav-explore")
    button(running, "ui-nav-share").click()
    snippet = running.get_by_label(text("site-share-embed")).input_value()
    running.keyboard.press("Escape")
    default = f'<iframe src="{site}?page=embed" width="600" height="600"></iframe>'
    (tmp_path / "index.html").write_text(f'<link rel="icon" href="data:,">{snippet}{default}', "utf-8")
    visitor.context.add_init_script(BLOCKED_STORAGE)
    with serve(tmp_path) as blog:
        visitor.goto(blog.url())
        entries = visitor.evaluate("history.length")
        shared, fresh = (visitor.locator("iframe").nth(at).content_frame for at in (0, 1))
        button(fresh, "ui-overview-partition").click()
        expect(button(fresh, "stage-heal-network")).to_be_visible()
        button(shared, "ui-overview-partition").click()
        button(shared, "stage-heal-network").click()
        expect(button(shared, "ui-overview-partition")).to_be_visible()
        expect(button(fresh, "stage-heal-network")).to_be_visible()
        assert visitor.evaluate("history.length") == entries


def test_lessons_remain_readable_if_the_simulator_fails(visitor: Page, site: str) -> None:
    route_worker(visitor, site, lambda route: route.abort())
    visitor.goto(f"{site}?lesson=a-vote&step=2")
    expect(visitor.get_by_role("status").filter(has_text=text("site-engine-failed"))).to_be_visible()
    expect(visitor.locator(".lesson[data-phase=step]")).to_contain_text("Step 2 of")
    visitor.get_by_role("link", name="Learn", exact=True).click()
    visitor.get_by_role("link", name="Present", exact=True).click()
    visitor.get_by_role("button", name="Play: Kill the leader", exact=True).first.click()
    expect(visitor.locator(".caption:not(.early)")).to_contain_text("when it crashes")


def test_state_link_shows_its_question_before_the_simulator_starts(visitor: Page, site: str) -> None:
    setup = {"extends": "textbook-raft", "initial": {"s1": {"log": ["4 x=2"]}}, "question": "Who wins?"}
    packed = urlsafe_b64encode(zlib.compress(json.dumps(setup).encode(), wbits=-15)).decode().rstrip("=")
    route_worker(visitor, site, lambda route: None)
    visitor.goto(f"{site}#state={packed}")
    expect(visitor.get_by_role("heading", name="Who wins?")).to_be_visible()
    expect(visitor.locator("[data-log=s1]")).to_contain_text("x=2")
    visitor.close()
