"""The static site, under a path prefix of a file server that neither compresses nor rewrites."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, Response, expect

from app.site.build import write_site
from app.teaching.demos.library import known_demos
from app.teaching.lessons.library import builtin_lessons
from app.teaching.script.schema import localize
from tests.browser.conftest import NewPage
from tests.browser.messages import text
from tests.support.static_site import PREFIX, serve

FIRST = builtin_lessons()[0].lesson


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Serve a site without the simulator."""
    root = tmp_path_factory.mktemp("host")
    write_site(root / PREFIX, builtin_lessons()[:2], [known_demos()["kill-the-leader"]])
    with serve(root) as host:
        yield host.url(PREFIX)


@pytest.fixture
def reader(new_page: NewPage, site: str) -> Iterator[Page]:
    """Provide a page with an empty cache. A request that fails or leaves the site fails the test."""
    page, urls = new_page(1280, 720, reduced_motion="reduce"), []
    # A service worker would answer requests that a test counts or intercepts.
    page.context.add_init_script("delete Navigator.prototype.serviceWorker")
    page.on("request", lambda request: urls.append(request.url))
    yield page
    assert [url for url in urls if not url.startswith(site)] == []


def click(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def follow(page: Page, name: str) -> None:
    page.get_by_role("link", name=name, exact=True).click()


def expect_step(page: Page, number: int) -> None:
    expect(page.locator(".lesson[data-phase=step]")).to_contain_text(f"Step {number} of")


def test_first_lesson_loads_only_its_own_files(reader: Page, site: str) -> None:
    responses: list[Response] = []
    reader.on("response", lambda response: responses.append(response))
    reader.goto(f"{site}?lang=zh")
    reader.locator("a.primary").click()
    expect(reader.locator(".lesson")).to_contain_text(localize(FIRST.title, "zh"))
    reader.evaluate("document.fonts.ready")
    assert sum(len(response.body()) for response in responses) < 1_200_000, "1 MB, and the fonts in use"


def test_search_loads_its_index_on_first_use_and_offers_only_what_the_site_has(
    reader: Page, site: str
) -> None:
    urls: list[str] = []
    reader.on("request", lambda request: urls.append(request.url))
    reader.goto(site)
    expect(reader.locator("a.primary")).to_be_visible()
    assert not [url for url in urls if url.endswith(".json")]
    reader.get_by_role("searchbox").fill("Paxos")
    expect(reader.locator("#found-questions b")).to_have_text(["When exactly is a value chosen?"])
    reader.locator("#found-questions").get_by_role("link").click()
    expect_step(reader, 7)


def test_only_lessons_and_talks_are_offered(reader: Page, site: str) -> None:
    reader.goto(site)
    expect(reader.get_by_role("navigation").get_by_role("link")).to_have_text(["Learn", "Present"])
    expect(reader.get_by_role("main").get_by_role("button")).to_have_text(["Common questions"])
    follow(reader, "Present")
    expect(reader.get_by_role("main").get_by_role("button")).to_have_text(
        ["Kill the leader", "Play", "Queue"]
    )
    play = reader.get_by_role("button", name="Play: Kill the leader").first
    play.click()
    expect(reader.locator("[data-slide='1']")).to_be_visible()
    reader.go_back()
    play.click()
    click(reader, text("ui-demo-leave"))
    expect(reader.get_by_role("heading", name="Talks")).to_be_visible()


@pytest.mark.parametrize("query", ["page=runs", "page=embed", "run=abc&view=present"])
def test_address_that_needs_the_simulator_leads_to_the_lessons(reader: Page, site: str, query: str) -> None:
    reader.goto(f"{site}?{query}")
    reader.get_by_role("link", name="Start the first lesson").click()
    expect(reader.locator(".lesson")).to_contain_text(localize(FIRST.title, "en"))


def test_answers_survive_a_reload_and_a_solution_completes_the_lesson(reader: Page, site: str) -> None:
    number = next(number for number, step in enumerate(FIRST.steps, 1) if step.ask and not step.goals)
    reader.goto(f"{site}index.html?lesson={FIRST.id}&step={number}")
    reader.locator(".answers button").first.click()
    expect_step(reader, number + 1)
    follow(reader, "Learn")
    reader.reload()
    reader.get_by_role("link", name="Continue:").click()
    expect_step(reader, number + 1)
    expect(reader.locator(".lesson")).to_contain_text("Your answer")
    click(reader, "Back")
    expect_step(reader, number)
    reader.go_back()
    expect(reader.get_by_role("link", name="Continue:")).to_be_visible()

    number = next(number for number, step in enumerate(FIRST.steps, 1) if step.goals)
    reader.goto(f"{site}?lesson={FIRST.id}&step={number}")
    reader.locator(".answers button").first.click()
    expect(reader.locator(".lesson")).to_contain_text("Synod")
    click(reader, "Show me")
    expect(reader.locator(".explanation")).to_be_visible()
    follow(reader, "Learn")
    expect(reader.locator("li a").first).to_contain_text("completed")


def test_shortcuts_work_on_a_page_that_a_link_opens(reader: Page, site: str) -> None:
    reader.goto(f"{site}?lesson={FIRST.id}&view=present")
    expect_step(reader, 1)
    reader.keyboard.press("Escape")
    expect(reader.locator("html")).to_have_attribute("data-view", "dash")


def test_details_of_a_lesson_offer_no_action(reader: Page, site: str) -> None:
    reader.goto(f"{site}?lesson=a-vote&step=3")
    reader.get_by_role("button", name=re.compile("^a1")).click()
    reader.get_by_role("menuitem", name="Details").click()
    expect(reader.locator("[data-selection]")).to_contain_text("a1")
    expect(reader.get_by_text(text("ui-recording"))).to_be_visible()
    expect(reader.locator(":is(header, main) button:disabled:visible")).to_have_count(0)
    click(reader, "Back to the lesson")
    expect_step(reader, 3)


def test_demo_advances_rewinds_and_changes_language(reader: Page, site: str) -> None:
    reader.goto(f"{site}?demo=kill-the-leader&step=2")
    click(reader, "Next")
    expect(reader.locator("[data-slide='3'] .caption:visible")).to_contain_text("crashes")
    click(reader, "Back")
    expect(reader.locator("[data-slide='2'] [data-state=leader] .disc")).to_be_visible()
    reader.get_by_role("button", name=re.compile(r"^3\. ")).click()
    reader.get_by_role("button", name=re.compile("^s1 ")).click()
    expect(reader.locator("button:disabled:visible")).to_have_count(0)
    reader.keyboard.press("Escape")
    click(reader, "中文")
    expect(reader.locator(".caption")).to_contain_text("宕机了")


def test_unknown_lesson_and_damaged_download_are_explained(reader: Page, site: str) -> None:
    reader.goto(f"{site}?lesson=nowhere")
    expect(reader.get_by_role("alert")).to_contain_text('no lesson or talk named "nowhere"')
    click(reader, "Dismiss")
    reader.route("**/*.bin", lambda route: route.fulfill(body="<html>"), times=1)
    reader.get_by_role("link", name="Start the first lesson").click()
    expect(reader.get_by_role("alert")).to_contain_text("could not be loaded")
    reader.get_by_role("alert").get_by_role("button").first.click()
    expect_step(reader, 1)
