"""Markdown and pictures on slides: in the editor, and wherever a talk is shown."""

from __future__ import annotations

import re
from pathlib import Path

from PIL import Image
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewPage
from tests.browser.messages import text
from tests.browser.rich_slide import (
    RICH_SLIDE,
    TEXT_SLIDE,
    download,
    expect_rich_slide,
    make_talk,
    offline_page,
    share,
)
from tests.browser.settling import settled
from tests.support.accessibility import axe_violations
from tests.support.images import COLOUR, image_file
from tests.support.server import ServerProcess

STAGE_SLIDE = {
    "at_us": 2_000_000,
    "heading": "Five",
    "caption": "It takes $n/2$. **Why?**",
    "format": "markdown",
}
SEND_FILE = """(target, [type, name, mimeType, bytes]) => {
    const data = new DataTransfer();
    data.items.add(new File([new Uint8Array(bytes)], name, { type: mimeType }));
    const options = { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data };
    target.dispatchEvent(type === 'paste' ? new ClipboardEvent(type, options) : new DragEvent(type, options));
}"""


def present(page: Page, server: ServerProcess, recording: str) -> Page:
    page.goto(f"{server.url}/?view=present&demo=run.{recording}")
    expect(page.locator(".slide")).to_be_visible()
    return settled(page)


def test_rich_slide_is_presented_embedded_exported_and_printed(
    new_page: NewPage, server: ServerProcess, tmp_path: Path
) -> None:
    recording = make_talk(server, RICH_SLIDE, STAGE_SLIDE)
    page = present(new_page(), server, recording)
    expect_rich_slide(page)
    assert axe_violations(page) == []
    share(page)
    png = Image.open(download(page, "button", text("ui-share-image-save"))).convert("RGB")
    assert png.getpixel((png.width * 3 // 4, png.height // 2)) == COLOUR
    svg = download(page, "button", text("ui-share-svg-save")).read_text("utf-8")
    assert (svg.count("<image "), ">2.</text>" in svg) == (3, True)
    file = offline_page(page, tmp_path)

    page.goto(f"{server.url}/embed/{recording}?step=1")
    expect_rich_slide(page)

    page.goto(file.as_uri())
    expect_rich_slide(page)
    settled(page).keyboard.press("End")
    expect(page.locator(".caption strong")).to_have_text("Why?")
    assert len(re.findall(rb"/Type /Page\b", settled(page).pdf(prefer_css_page_size=True))) == 2
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect_rich_slide(page, ".printout .slide")


def expect_source_while_typing_and_a_warning_of_overflow(page: Page) -> None:
    field, warning = (
        page.get_by_label(text("slide-text"), exact=True),
        page.get_by_text(text("slide-overflows")),
    )
    for source, overflows in (("- $x$\n" * 40, True), ("- $x$", False), (f"$${'x+' * 200}x$$", True)):
        field.fill(source)
        expect(page.locator(".stage math")).to_have_count(0)
        field.press("Escape")
        expect(page.locator(".stage math").first).to_be_visible()
        expect(warning).to_be_visible(visible=overflows)


def paste_drop_and_choose_a_picture(page: Page) -> None:
    picture, stage = page.locator(".stage img"), page.locator(".stage")
    stage.evaluate(SEND_FILE, ["paste", "a.png", "image/png", list(image_file())])
    expect(page.get_by_label(text("slide-image-description"))).to_be_focused()
    page.keyboard.type("A ring")
    stage.evaluate(SEND_FILE, ["drop", "a.webp", "image/webp", list(image_file("webp", (50, 50)))])
    expect(picture).to_have_js_property("naturalWidth", 50)
    for name, kind, data, error in (
        ("wide.jpg", "image/jpeg", image_file("jpeg", (4_000, 100)), ""),
        ("broken.png", "image/png", b"not a picture", "slide-image-type"),
    ):
        with page.expect_file_chooser() as chooser:
            page.get_by_role("button", name=text("slide-image-replace")).press("Enter")
        chooser.value.set_files({"name": name, "mimeType": kind, "buffer": data})
        if error:
            expect(page.get_by_text(text(error, name=name))).to_be_visible()
        expect(picture).to_have_js_property("naturalWidth", 1_920)


def test_slides_are_edited_and_kept_across_a_reload(new_page: NewPage, server: ServerProcess) -> None:
    recording = make_talk(server, TEXT_SLIDE, STAGE_SLIDE)
    page = present(new_page(), server, recording)
    page.get_by_role("button", name=text("ui-demo-edit")).press("Enter")
    expect_source_while_typing_and_a_warning_of_overflow(settled(page))
    page.get_by_role("option").last.click()
    settled(page).reload()
    expect(page.locator(".stage .slide")).to_have_attribute("data-slide", "2")
    paste_drop_and_choose_a_picture(settled(page))
    share(settled(page))
    talk = server.request("GET", f"/api/v1/runs/{recording}/talk")["talk"]
    image = {"id": next(iter(talk["images"])), "description": "A ring"}
    assert [step.get("image") for step in talk["steps"]] == [None, None, image]
    for kind in ("HTML", ".synod"):
        with page.expect_download() as saved:
            page.get_by_role("link", name=kind).click()
        assert saved.value.suggested_filename == "Seminar." + kind.lower().lstrip(".")
