"""Copies of built-in talks on the static site, whose simulator runs in the browser."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import NewPage
from tests.browser.messages import text


@pytest.mark.patient
def test_built_in_talk_is_copied_edited_and_kept(new_page: NewPage, live_site: str) -> None:
    page = new_page()
    page.goto(f"{live_site}?view=present&demo=kill-the-leader")
    page.get_by_role("button", name=text("ui-talk-copy")).click()
    page.get_by_label(text("slide-caption"), exact=True).fill("My words")
    page.get_by_role("button", name=text("ui-present"), exact=True).click()
    expect(page.locator(".present .caption")).to_have_text("My words")
    page.reload()
    expect(page.locator(".present .caption")).to_have_text("My words")


@pytest.mark.patient
def test_site_loads_its_video_encoder_on_demand(new_page: NewPage, live_site: str) -> None:
    page = new_page()
    page.goto(f"{live_site}?view=present&demo=kill-the-leader")
    page.get_by_role("button", name=text("ui-talk-copy")).click()
    remove = page.get_by_role("button", name=text("slide-delete"), exact=True)
    while remove.is_enabled():
        remove.click()
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    with page.expect_download() as saved:
        page.get_by_role("button", name=text("ui-share-video-save")).click()
    assert saved.value.suggested_filename.endswith((".mp4", ".webm"))
