"""A talk from an earlier release, with other random streams, is presented from its file."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewPage
from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.server import ServerProcess
from tests.support.talk_server import drafted_talk, earlier_release

pytestmark = pytest.mark.console_errors("ERR_FAILED")


@pytest.fixture(scope="module")
def kept(tmp_path_factory: pytest.TempPathFactory, built_page: object) -> Path:
    """Return a folder with a talk's file and its offline page."""
    folder = tmp_path_factory.mktemp("earlier")
    with earlier_release(folder) as api:
        path = f"/api/v1/runs/{drafted_talk(api)}"
        for name, route in {"talk.synod": "file", "talk.html": "exports/replay.html"}.items():
            (folder / name).write_bytes(api.client.get(f"{path}/{route}").data)
    return folder


def open_file(page: Page, url: str, file: Path) -> None:
    page.goto(url)
    go_to(page, "ui-runs")
    page.get_by_role("button", name=text("ui-runs-open"), exact=True).click()
    page.get_by_label(text("ui-scenario-file")).set_input_files(file)
    page.get_by_role("button", name=text("ui-begin"), exact=True).click()
    expect(page.locator(".present [data-slide='1']")).to_be_visible()


def picture(page: Page, number: int) -> list[str]:
    """Return the words on a slide, without the action that an offline page lacks."""
    slide = page.locator(f".present [data-slide='{number}']")
    expect(slide).to_be_visible()
    expect(slide.locator(".early")).to_have_count(0)
    settled(page)
    return (slide.text_content() or "").replace(text("stage-invitation"), "").split()


@pytest.mark.parametrize("host", ["server", pytest.param("live_site", marks=pytest.mark.patient)])
def test_every_slide_is_as_the_earlier_release_drew_it(
    new_page: NewPage, kept: Path, host: str, request: pytest.FixtureRequest
) -> None:
    page, original = (new_page(reduced_motion="reduce") for _ in range(2))
    address = request.getfixturevalue(host)
    open_file(page, getattr(address, "url", address), kept / "talk.synod")
    original.goto((kept / "talk.html").as_uri())
    steps = json.loads((kept / "talk.synod").read_text("utf-8"))["talk"]["steps"]
    for number in range(1, len(steps) + 1):
        assert picture(page, number) == picture(original, number)
        for one in (original, page):
            one.keyboard.press("PageDown")


def test_detour_from_an_earlier_release_just_plays(
    new_page: NewPage, server: ServerProcess, kept: Path
) -> None:
    page = new_page(reduced_motion="reduce")
    open_file(page, server.url, kept / "talk.synod")
    page.keyboard.press("PageDown")
    expect(page.locator("[data-slide='2'] .caption")).to_be_visible()
    with page.expect_popup() as popup:
        page.get_by_role("button", name=text("ui-demo-notes"), exact=True).click()
    page.locator("button[data-node=s3]").click()
    page.get_by_role("menuitem", name=text("ui-action-kill")).click()
    expect(popup.value.get_by_role("status")).to_have_text(text("ui-demo-notes-replayed"))
    expect(page.locator("[data-replica=s3]")).to_have_attribute("data-state", "down")
    expect(page.get_by_role("dialog")).to_have_count(0)
    page.keyboard.press("PageDown")
    expect(page.locator("[data-slide='2']")).to_be_visible()
