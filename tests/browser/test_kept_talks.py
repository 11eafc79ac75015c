"""A talk from an earlier release, with other random streams, is presented from its file."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewPage
from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import settled, shown_run
from tests.support.server import ServerProcess
from tests.support.talk_server import drafted_talk, earlier_release

pytestmark = pytest.mark.console_errors("ERR_FAILED")


@pytest.fixture(scope="module")
def kept(tmp_path_factory: pytest.TempPathFactory, built_page: object) -> Path:
    """Return a folder with a talk's file, the same without its recording, and its offline page."""
    folder = tmp_path_factory.mktemp("earlier")
    with earlier_release(folder) as api:
        path = f"/api/v1/runs/{drafted_talk(api)}"
        routes = {
            "talk.synod": "file",
            "old.synod": "file?include_recording=false",
            "talk.html": "exports/replay.html",
        }
        for name, route in routes.items():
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


def test_replayed_talk_tells_only_the_speaker(new_page: NewPage, server: ServerProcess, kept: Path) -> None:
    page = new_page(reduced_motion="reduce")
    open_file(page, server.url, kept / "old.synod")
    expect(page.get_by_text(text("ui-talk-replayed"))).to_be_visible()
    with page.expect_popup() as popup:
        page.get_by_role("button", name=text("ui-demo-notes"), exact=True).click()
    talk = server.request("GET", f"/api/v1/runs/{shown_run(page)}/talk")
    for number, step in enumerate(talk["talk"]["steps"], 1):
        picture(page, number)
        if step.get("changed"):
            break
        page.keyboard.press("PageDown")
    warning = text("ui-talk-changed", parts="|").partition("|")[0].strip()
    expect(popup.value.get_by_role("status")).to_contain_text(warning)
    expect(page.get_by_text(warning)).to_have_count(0)


@pytest.mark.parametrize("key", ["f", "PageDown"])
def test_notice_of_a_replay_ends_when_the_talk_begins(new_page: NewPage, server, kept: Path, key) -> None:
    page = new_page(reduced_motion="reduce")
    open_file(page, server.url, kept / "old.synod")
    notice = page.get_by_text(text("ui-talk-replayed"))
    notice.hover()  # This stops its timer.
    page.keyboard.press(key)
    expect(notice).to_have_count(0)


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
