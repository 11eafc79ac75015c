"""The copies that only a browser makes or shows. `tests/support/ways_out.py` says what each of them holds."""

from __future__ import annotations

import re
import sys
import zlib
from base64 import urlsafe_b64decode
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import APIRequestContext, Locator, Page, expect

from tests.browser.conftest import NewPage, Shot, paused_server
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.server import ServerProcess
from tests.support.ways_out import BROWSER_WAYS, NAME, SLIDES, expected_marks, mark_run, marks_in

KEEP_FRAMES = """
    const serialize = XMLSerializer.prototype.serializeToString;
    window.frames_drawn = [];
    XMLSerializer.prototype.serializeToString = function (node) {
      if (node instanceof Element) frames_drawn.push(node.textContent);
      return serialize.call(this, node);
    };
"""
"""Keeps the text of each element that becomes a PNG, or a frame of a video or GIF."""
SAME_SIZE = """() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('[data-slide] { position: fixed !important; width: 1280px !important; height: 600px !important }');
    document.adoptedStyleSheets = [sheet];
}"""
"""A label that does not fit is left out, and each page has other bars around its slide."""
PICTURE = """slide => [...slide.querySelectorAll('[data-chart], .parts, [data-diagram], .text-slide')].map(
    (part) => [part.innerText, ...[...part.querySelectorAll('[data-chart] [aria-label]')].map((one) => one.ariaLabel)]
).join().replace(/\\s+/g, '')"""


@pytest.fixture(scope="module")
def room(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    settings = {"SYNOD_TOKEN_DRIVE": "lecturer-token", "SYNOD_SCENARIO": "explore"}
    command = sys.executable, "synod.py", "class"
    yield from paused_server(tmp_path_factory.mktemp("ways"), settings, command=command)


@pytest.fixture(scope="module")
def student(room: ServerProcess, playwright: Any) -> Iterator[APIRequestContext]:
    student = playwright.request.new_context(base_url=room.url)
    code = room.request("GET", "/api/v1/class/students")["join_path"].rpartition("/")[2]
    student.post("/api/v1/class/join", data={"code": code, "name": NAME})
    yield student
    student.dispose()


@pytest.fixture(scope="module")
def run(room: ServerProcess, student: APIRequestContext) -> str:
    """Return the student's sandbox."""
    run = str(student.post("/api/v1/class/sandbox", data={}).json()["run"])
    room.set_playback(run, playing=False)
    mark_run(
        lambda method, path, body: student.fetch(f"/api/v1/runs/{run}{path}", method=method, data=body).json()
    )
    return run


@pytest.fixture
def lecturer(new_page: NewPage, room: ServerProcess) -> Page:
    page = new_page(reduced_motion="reduce")
    page.context.add_cookies([{"name": "synod_token", "value": "lecturer-token", "url": room.url}])
    page.add_init_script(KEEP_FRAMES)
    return page


def button(page: Page, message_id: str) -> Locator:
    return page.get_by_role("button", name=text(message_id), exact=True)


def saved(control: Locator) -> bytes:
    with control.page.expect_download() as download:
        control.click()
    return download.value.path().read_bytes()


def drawn(control: Locator) -> bytes:
    control.page.evaluate("frames_drawn = []")
    saved(control)
    return str(control.page.evaluate("frames_drawn.join()")).encode()


@pytest.mark.patient
def test_one_choice_applies_to_everything_that_a_dialog_saves(
    lecturer: Page, room: ServerProcess, student: APIRequestContext, run: str, shot: Shot
) -> None:
    page, run_file = lecturer, lecturer.get_by_role("link", name=re.compile(r"\.synod")).first

    def check(way: str, is_chosen: bool, copy: bytes) -> None:
        assert marks_in(copy) == expected_marks(BROWSER_WAYS[way], is_chosen), (way, is_chosen)

    def both_choices() -> Iterator[bool]:
        expect(page.locator("[data-private-choice] input")).not_to_be_checked()
        yield False
        page.locator("[data-private-choice] input").check()
        yield True

    page.goto(f"{room.url}/r/{run}?view=overview&at_us=279900000")  # A GIF from here has one frame.
    settled(page).locator("[data-stream] [data-outcome] > button").last.click()
    expect(page.locator("[data-stream]")).to_contain_text(NAME)
    button(page, "ui-nav-share").click()
    for is_chosen in both_choices():
        check("PNG", is_chosen, drawn(button(page, "ui-share-image-save")))
        check("SVG", is_chosen, saved(button(page, "ui-share-svg-save")))
        check("GIF", is_chosen, drawn(button(page, "ui-share-gif-save")))
        check("file", is_chosen, saved(run_file))
        check("offline page", is_chosen, saved(page.get_by_role("link", name="HTML")))
    shot(page, "share")
    link = page.get_by_role("textbox", name=text("ui-share-whole")).input_value()
    check("link", True, zlib.decompress(urlsafe_b64decode(link.partition("#synod=")[2] + "=="), wbits=-15))

    page.goto(f"{room.url}/r/{run}?view=panels&panel=charts&chart_range=0-20")
    for is_chosen in (False, True):
        button(settled(page), "chart-export").click()
        page.locator("[data-private-choice] input").set_checked(is_chosen)
        check("SVG of Charts", is_chosen, saved(page.get_by_role("menuitem", name=text("ui-share-svg-save"))))

    page.goto(f"{room.url}/embed/{run}?at_us=8000000&view=charts")
    expect(settled(page).locator("[data-chart-id]").first).to_be_visible()
    check("embed", True, page.content().encode())

    page.goto(f"{room.url}/beside/{run}/{run}")
    button(settled(page), "ui-nav-share").click()
    for is_chosen in both_choices():
        check("file of a comparison", is_chosen, saved(run_file))

    page.context.add_cookies(student.storage_state()["cookies"])  # type: ignore[arg-type]
    page.goto(f"{room.url}/runs")
    settled(page)  # A row grows when its summary arrives, which moves its menu.
    page.locator(f"tr[data-run='{run}'] [aria-haspopup]").click()
    page.get_by_role("menuitem", name=text("ui-save-as")).click()
    for is_chosen in both_choices():
        check("file from Runs", is_chosen, saved(run_file))


def slides_of(page: Page) -> list[str]:
    """Return the text of each slide's picture, with the description of its chart."""
    found = []
    page.locator("[data-slide]").evaluate(SAME_SIZE)
    for number in range(1, len(SLIDES) + 1):
        slide = page.locator(f"[data-slide='{number}']")
        slide.wait_for()
        settled(page)
        found.append(slide.evaluate(PICTURE))
        if number < len(SLIDES):
            page.keyboard.press("PageDown" if "actions" not in SLIDES[number - 1] else "End")
    return found


def test_every_copy_of_a_talk_shows_the_same_slides(
    lecturer: Page, new_page: NewPage, room: ServerProcess, run: str, tmp_path: Path
) -> None:
    page, recording = lecturer, room.request("GET", f"/api/v1/runs/{run}/talk")["recording"]
    page.goto(f"{room.url}/?view=present&demo=run.{recording}")
    stored = slides_of(page)
    assert "earlymarker" in stored[3], "the chart from the start has the early actions"

    button(page, "ui-nav-share").click()
    link = page.get_by_role("textbox", name=text("ui-share-whole")).input_value()
    page.locator("[data-private-choice] input").check()
    (tmp_path / "talk.html").write_bytes(saved(page.get_by_role("link", name="HTML")))
    assert b"earlymarker" in drawn(button(page, "ui-share-gif-save"))
    assert page.evaluate("frames_drawn.length") == len(SLIDES)
    offline = new_page(offline=True, reduced_motion="reduce")
    copies = {
        "link": link,
        "embed": f"{room.url}/embed/{recording}?step=1",
        "page": (tmp_path / "talk.html").as_uri(),
    }
    for name, url in copies.items():
        tab = offline if name == "page" else page
        tab.goto("about:blank")
        tab.goto(url)
        if name == "link":  # It reports the Secret that it lacks.
            tab.get_by_role("dialog").get_by_role("button", name=text("ui-close")).click()
        assert slides_of(tab) == stored, name

    page.goto(f"{room.url}/r/{run}?view=demos")
    page.evaluate("value => sessionStorage.setItem('synod-edited-demo', value)", f"{run} {recording} 0")
    page.goto(f"{room.url}/r/{run}")
    assert slides_of(page)[2:6] == stored[2:6], "the editor, which shows the talk's source"

    offline.evaluate("dispatchEvent(new Event('beforeprint'))")
    sheets = offline.locator(".printout > .sheet")
    expect(sheets).to_have_count(len(SLIDES))
    for part, count in {"[data-live-actions] ol": 1, "[data-diagram] svg": 1, "[data-chart] img": 2}.items():
        expect(sheets.locator(part)).to_have_count(count)
    assert [sheet.evaluate(PICTURE) for sheet in sheets.all()][3:5] == stored[3:5]
    assert marks_in(offline.locator(".printout").inner_html().encode()) == expected_marks(
        BROWSER_WAYS["PDF"], True
    )
