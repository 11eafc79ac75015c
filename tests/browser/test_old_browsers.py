"""Every kind of page tells a browser that is too old which versions it needs, and tells no other browser."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from app import ROOT
from app.history.exports import replay
from app.i18n.language import LANGUAGES
from app.site.build import write_site
from app.teaching.lessons.library import builtin_lessons
from tests.browser.conftest import NewPage, Shot
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.replay_export import time_range
from tests.support.server import ServerProcess
from tests.support.static_site import serve

WATCH_NOTICE = """new MutationObserver(() => {
    window.noticeWasShown ||= document.getElementById('old-browser')?.checkVisibility();
}).observe(document, { subtree: true, childList: true, attributeFilter: ['hidden'] });"""


@pytest.fixture(params=["server", "site", "offline"])
def url(request: pytest.FixtureRequest, server: ServerProcess, run: str, tmp_path: Path) -> Iterator[str]:
    if request.param == "server":
        yield f"{server.url}/r/{run}"
    elif request.param == "site":
        write_site(tmp_path / "site", builtin_lessons()[:1], [])
        with serve(tmp_path) as host:
            yield host.url("site")
    else:
        file = tmp_path / "replay.html"
        file.write_text("".join(replay.page(time_range(10, 11))), "utf-8")
        yield file.as_uri()


def expect_notice(page: Page) -> None:
    for language in LANGUAGES:
        expect(page.get_by_text(text("error-old-browser", locale=language))).to_be_in_viewport()


@pytest.mark.console_errors("toSorted")
def test_notice_is_shown_only_if_a_feature_is_missing(new_page: NewPage, url: str, shot: Shot) -> None:
    page = new_page()
    page.add_init_script(WATCH_NOTICE)
    page.goto(url)
    settled(page).evaluate("dispatchEvent(new ErrorEvent('error', { error: new SyntaxError() }))")
    assert page.evaluate("noticeWasShown") is False

    page.add_init_script("delete Array.prototype.toSorted")
    page.reload()
    expect_notice(page)
    shot(page, f"old-browser-{url[-5:]}")


@pytest.mark.console_errors("Invalid regular expression")
def test_notice_is_shown_if_the_bundle_cannot_be_parsed(new_page: NewPage, server: ServerProcess) -> None:
    page = new_page()
    page.route("**/common-*.js", lambda route: route.fulfill(body="/(?%a)/", content_type="text/javascript"))
    page.goto(f"{server.url}/runs")
    expect_notice(page)


@pytest.mark.console_errors("ERR_FAILED")
def test_failed_download_is_not_blamed_on_the_browser(new_page: NewPage, server: ServerProcess) -> None:
    page = new_page()
    page.route("**/*.js", lambda route: route.abort())
    page.goto(f"{server.url}/runs")
    expect(page.locator("#old-browser")).to_have_attribute("hidden", "")


@pytest.mark.parametrize("language", LANGUAGES)
def test_notice_names_the_versions_in_the_manual(language: str) -> None:
    versions = re.compile(r"(?:Chrome|Edge|Firefox|Safari) \d+(?:\.\d+)?").findall
    manual = (ROOT / "docs/reference/limits.md").read_text("utf-8")
    assert versions(text("error-old-browser", locale=language)) == versions(manual) != []


@pytest.mark.usefixtures("built_page")
def test_styles_avoid_the_text_decoration_shorthand() -> None:
    """Before version 26.2, Safari ignores it if it has several values. The minifier can also create one."""
    assert re.findall(r"text-decoration:[^;}]* [^;}]*", replay.style_sheet()) == []
