"""Screenshots, text layout and axe accessibility checks at every size and in both themes."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.browser.boxes import MEASURE, find_text_problems, populate_run, resize
from tests.browser.conftest import Shot, paused_server
from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.browser.settling import caught_up, settled
from tests.scenarios.kubectl_dump import dump_yaml
from tests.support.accessibility import REDUCED_MOTION, axe_violations, too_small
from tests.support.server import ServerProcess
from tests.support.workload_views import send_command

pytestmark = pytest.mark.run(scenario="classroom")


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    """Replace the shared server, because these tests also measure its lists of runs and comparisons."""
    yield from paused_server(tmp_path_factory.mktemp("server"))


@pytest.fixture(scope="module")
def busy_run(server: ServerProcess) -> str:
    """Create a paused run with a job, pending pods, a killed leader and a partition."""
    run = server.create_run(scenario="classroom", seed=5)
    server.play_to(run, 10)
    send_command(server, run, type="submit-tasks", name="words", count=60, duration_ms=3_000_000)
    server.play_to(run, 25)
    tallies = server.request("GET", f"/api/v1/runs/{run}/entries?type=leadership-tallied")["entries"]
    send_command(server, run, type="isolate-node", node="c3")
    send_command(server, run, type="kill-node", node=tallies[-1]["leader"])
    server.advance_to(run, "leader-ready")
    server.play_for(run, 1)
    server.set_playback(run, speed=5)
    return run


@pytest.fixture
def ui(page: Page, server: ServerProcess, busy_run: str) -> Dashboard:
    page.goto(f"{server.url}/r/{busy_run}")
    ui = Dashboard(page)
    ui.select(ui.wait_leader())
    expect(page.locator(".task.running").first).to_be_visible()
    return ui


@REDUCED_MOTION
def test_dashboard_fits_the_screen_and_is_accessible_in_both_themes(ui: Dashboard, shot: Shot) -> None:
    page = ui.page
    page.evaluate(MEASURE)
    for theme, width, height in (("dark", 3840, 2160), ("light", 1024, 768)):
        resize(page, width, height)
        expect(page.locator("html")).to_have_attribute("data-theme", theme)
        shot(page, f"dashboard-{theme}")
        # The page must not overflow: a projected screen should have no scroll bars.
        assert page.evaluate("document.documentElement.scrollWidth") <= width
        assert page.evaluate("document.documentElement.scrollHeight") <= height
        assert axe_violations(page) + page.evaluate("textFaults()") == []
        page.keyboard.press("t")


@REDUCED_MOTION
def test_axe_finds_nothing_in_the_views(ui: Dashboard) -> None:
    """The themes alternate."""

    def check(name: str, within: str = "#details") -> None:
        settled(ui.page)
        assert axe_violations(ui.page, within) == [], name
        ui.page.keyboard.press("t")

    for view in ("messages", "charts", "events", "checks"):
        for row in ui.open(view).locator("li button[aria-expanded]").all()[:1]:
            row.click()
        check(view)
    for section in ("replicas", "keys", "nodes", "pods", "workloads", "autoscalers", "kubectl"):
        for row in ui.section(section).locator("[data-row]").all()[:1]:
            row.click()
        check(section)
    ui.page.keyboard.press("Shift+4")
    ui.page.get_by_role("dialog").locator("li button[aria-expanded]").first.click()
    check("faults", "dialog")


@REDUCED_MOTION
def test_no_text_is_clipped_or_overlapping(page: Page, server: ServerProcess, run: str) -> None:
    populate_run(server, run)
    page.goto(f"{server.url}/r/{run}")
    expect(page.locator(".task.running").first).to_be_visible()
    problems = find_text_problems(page, (390, 844), (1440, 900))
    assert not problems, "\n".join(problems)


@REDUCED_MOTION
def test_imported_cluster_names_are_not_clipped(page: Page, server: ServerProcess) -> None:
    """Nodes and zones have long cloud-style names, and the log is paused on the cordon of a node."""
    run = str(server.request("POST", "/api/v1/clusters", {"objects": dump_yaml()})["run"])
    server.play_to(run, 8)
    node = server.request("POST", "/api/v1/clusters/targets", {"objects": dump_yaml()})["nodes"][0]
    command = {"type": "cordon-node", "node": node}
    server.request("POST", f"/api/v1/runs/{run}/commands", {"id": "cordon", "command": command})
    server.play_for(run, 0.05)
    page.goto(f"{server.url}/r/{run}")
    caught_up(page, server, run)
    problems = find_text_problems(page, (1024, 768))
    assert not problems, "\n".join(problems)


@REDUCED_MOTION
def test_dialogs_and_presenter_mode_are_accessible(ui: Dashboard, shot: Shot) -> None:
    page = ui.page
    problems = []
    page.keyboard.press("j")
    dialog = page.get_by_role("dialog", name=text("ui-submit-work"))
    for tab in ("manifest", "trace"):
        dialog.get_by_role("tab", name=text(f"ui-submit-{tab}")).click()
        if tab == "manifest":
            expect(dialog.get_by_role("textbox", name=text("ui-manifest"))).to_be_visible()
            shot(page, "dialog-manifest")
        problems += [f"{tab}: {problem}" for problem in axe_violations(page, "dialog")]
    page.keyboard.press("Escape")
    ui.open_list()
    shot(page, "list")
    problems += [f"list: {problem}" for problem in axe_violations(page, "[data-stage]")]
    page.keyboard.press("?")
    expect(page.get_by_role("dialog", name=text("ui-keys"))).to_be_visible()
    problems += [f"keys: {problem}" for problem in axe_violations(page)]
    page.keyboard.press("Escape")
    resize(page, 1920, 1080)
    page.keyboard.press("f")
    expect(page.locator(".present [data-stage]")).to_be_visible()
    shot(page, "present")
    problems += [f"present: {problem}" for problem in axe_violations(page)]
    assert not problems, "\n".join(problems)
    for shown, fact_lines in (("compute", 0), ("facts", 1), ("log", 0)):
        expect(page.locator(f".present [data-{shown}]").first).to_be_visible()
        expect(page.locator("[data-facts]")).to_have_count(fact_lines)
        assert too_small(page) == []
        page.keyboard.press("v")
