"""The static site, under a path prefix of a file server that neither compresses nor rewrites."""

from __future__ import annotations

import re
import threading
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import quote

import pytest
from playwright.sync_api import Browser, Page, Response, expect

from app.site.build import write_site
from app.teaching.demos.library import known_demos
from app.teaching.lessons.lesson import parse_lesson
from app.teaching.lessons.library import builtin_lessons
from app.teaching.script.schema import localize
from tests.browser.conftest import Tab
from tests.support.valid_lesson import VALID_LESSON

PREFIX = "class/分布式 systems"
"""Its first segment is also a page of the server."""
FIRST = builtin_lessons()[0].lesson
OWN = parse_lesson(VALID_LESSON, "one.yaml")


@pytest.fixture(scope="module")
def root(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("host")
    write_site(folder / PREFIX, [*builtin_lessons(), OWN], list(known_demos().values()))
    return folder


@pytest.fixture(scope="module")
def site(root: Path) -> Iterator[str]:
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=root)) as host:
        threading.Thread(target=host.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{host.server_port}/{quote(PREFIX)}/"
        host.shutdown()


@pytest.fixture
def reader(browser: Browser, site: str) -> Iterator[Page]:
    """Provide a page with an empty cache. A request that fails or leaves the site fails the test."""
    tab, urls = Tab(browser), []
    tab.page.emulate_media(reduced_motion="reduce")
    # A service worker would answer requests that a test counts or intercepts.
    tab.page.context.add_init_script("delete Navigator.prototype.serviceWorker")
    tab.page.on("request", lambda request: urls.append(request.url))
    yield tab.page
    tab.page.context.close()
    assert tab.errors == []
    assert [url for url in urls if not url.startswith(site)] == []


def click(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def expect_step(page: Page, number: int) -> None:
    expect(page.locator(".lesson[data-phase=step]")).to_contain_text(f"Step {number} of")


@pytest.mark.parametrize("language", ["en", "zh"])
def test_first_lesson_loads_under_one_megabyte(reader: Page, site: str, language: str) -> None:
    responses: list[Response] = []
    reader.on("response", lambda response: responses.append(response))
    reader.goto(f"{site}?lang={language}")
    reader.get_by_role("link").first.click()
    expect(reader.locator(".lesson")).to_contain_text(localize(FIRST.title, language))
    reader.evaluate("document.fonts.ready")
    assert sum(len(response.body()) for response in responses) < 1_000_000


def test_every_lesson_and_demo_opens_at_its_last_step(reader: Page, site: str) -> None:
    reader.goto(site)
    links = reader.locator("li a")
    expect(links).to_have_count(len(builtin_lessons()) + 1 + len(known_demos()))
    for url in links.evaluate_all("links => links.map(link => link.href)"):
        reader.goto(url.replace("step=1", "step=999"))
        expect(reader.locator(".lesson")).to_contain_text(re.compile(r"Step (\d+) of \1"))
        expect(reader.locator("[data-stage]").locator("svg, canvas, button").first).to_be_attached()
        expect(reader.locator("button:disabled:visible")).to_have_count(0)


def test_answers_and_position_survive_a_reload(reader: Page, site: str) -> None:
    number = next(number for number, step in enumerate(FIRST.steps, 1) if step.ask and not step.goals)
    reader.goto(f"{site}index.html?lesson={FIRST.id}&step={number}")
    reader.locator(".answers button").first.click()
    expect_step(reader, number + 1)
    click(reader, "Contents")
    reader.reload()
    reader.get_by_role("link", name="Continue:").click()
    expect_step(reader, number + 1)
    expect(reader.locator(".lesson")).to_contain_text("Your answer")
    click(reader, "Back")
    expect_step(reader, number)
    reader.go_back()
    expect(reader.get_by_role("heading", name="Demos")).to_be_visible()


def test_exercise_shows_its_solution_and_completes_the_lesson(reader: Page, site: str) -> None:
    number = next(number for number, step in enumerate(FIRST.steps, 1) if step.goals)
    reader.goto(f"{site}?lesson={FIRST.id}&step={number}")
    reader.locator(".answers button").first.click()
    expect(reader.locator(".lesson")).to_contain_text("Synod")
    click(reader, "Show me")
    expect(reader.locator(".explanation")).to_be_visible()
    click(reader, "Contents")
    expect(reader.locator("li a").first).to_contain_text("completed")


def test_demo_plays_rewinds_and_changes_language(reader: Page, site: str) -> None:
    reader.emulate_media(reduced_motion="no-preference")
    reader.goto(f"{site}?demo=kill-the-leader&step=2")
    click(reader, "Next")
    expect_step(reader, 3)
    expect(reader.locator(".lesson")).to_contain_text("crashes")
    reader.keyboard.press("Home")
    click(reader, "Back to step 3")
    reader.get_by_role("button", name=re.compile("^s1 ")).click()
    expect(reader.locator("button:disabled:visible")).to_have_count(0)
    reader.get_by_role("menuitem", name="Details").click()
    expect(reader.get_by_role("dialog")).to_contain_text("s1")
    reader.keyboard.press("Escape")
    click(reader, "中文")
    expect(reader.locator(".lesson")).to_contain_text("宕机了")


def test_unknown_lesson_and_damaged_download_are_explained(reader: Page, site: str) -> None:
    reader.goto(f"{site}?lesson=nowhere")
    expect(reader.get_by_role("alert")).to_contain_text('no lesson or demo named "nowhere"')
    click(reader, "Dismiss")
    reader.route("**/*.bin", lambda route: route.fulfill(body="<html>"), times=1)
    reader.get_by_role("link", name="Start the first lesson").click()
    expect(reader.get_by_role("alert")).to_contain_text("could not be loaded")
    reader.get_by_role("alert").get_by_role("button").first.click()
    expect_step(reader, 1)
