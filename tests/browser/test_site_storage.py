"""The live site keeps what a visitor writes. Each page load starts the simulator, so this is one journey."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewPage
from tests.browser.header import go_to, navigate
from tests.browser.messages import text
from tests.browser.rich_slide import RICH_SLIDE, expect_rich_slide, make_talk, offline_page, share
from tests.support.server import ServerProcess

NOTE, CAPTION = "Before the crash", "My words"


def click(page: Page, message_id: str) -> None:
    page.get_by_role("button", name=text(message_id), exact=True).click()


def write_a_note(page: Page) -> None:
    click(page, "ui-transport-more")
    page.get_by_role("menuitem", name=text("ui-note-add")).click()
    page.get_by_role("dialog").get_by_role("textbox").fill(NOTE)
    click(page, "ui-note-save")
    expect(page.locator("[data-stream]")).to_contain_text(NOTE)


def copy_and_edit_the_talk(page: Page) -> None:
    click(page, "ui-talk-copy")
    page.get_by_label(text("slide-caption"), exact=True).fill(CAPTION)
    click(page, "ui-present")
    expect(page.locator(".present .caption")).to_have_text(CAPTION)


def open_a_file(page: Page, file: bytes) -> None:
    click(page, "ui-runs-open")
    chosen = {"name": "talk.synod", "mimeType": "application/json", "buffer": file}
    page.get_by_label(text("ui-scenario-file")).set_input_files(chosen)
    page.get_by_role("dialog").locator("button.primary").click()


@pytest.mark.patient
def test_note_copied_talk_and_opened_file_outlive_a_reload_and_are_exported(
    new_page: NewPage, server: ServerProcess, live_site: str, tmp_path: Path
) -> None:
    page = new_page()
    # The note and the copy are requested before the simulator has started.
    page.goto(live_site)
    write_a_note(page)
    page.goto(f"{live_site}?view=present&demo=kill-the-leader")
    copy_and_edit_the_talk(page)
    copy = page.url
    navigate(page, f"{live_site}?view=demos")
    file = server.request("GET", f"/api/v1/runs/{make_talk(server, RICH_SLIDE)}/file")
    open_a_file(page, json.dumps(file).encode())
    expect_rich_slide(page)

    page.reload()
    expect_rich_slide(page)
    share(page)
    offline = offline_page(page, tmp_path)
    with page.expect_download() as saved:  # The site loads its video encoder on demand.
        click(page, "ui-share-video-save")
    assert saved.value.suggested_filename.endswith((".mp4", ".webm"))
    click(page, "ui-close")
    navigate(page, copy)
    expect(page.locator(".present .caption")).to_have_text(CAPTION)
    click(page, "ui-demo-leave")
    go_to(page, "ui-nav-explore")  # To the visitor's cluster, and not to the recording that was edited last.
    expect(page.locator("[data-stream]")).to_contain_text(NOTE)
    page.goto(offline.as_uri())
    expect_rich_slide(page)
