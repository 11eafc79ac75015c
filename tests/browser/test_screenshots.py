"""Exporting the dashboard as PNG, SVG, video and GIF."""

from __future__ import annotations

import base64
import re
import struct
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest
from playwright.sync_api import Page, expect

from tests.browser.boxes import box_of
from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

GIF_FRAME = re.compile(rb"\x21\xf9\x04.{4}\x00\x2c", re.DOTALL)
"""The header of a GIF frame. Its first three bytes alone also occur by chance in a megabyte of image data."""
PAUSED_AT_S = 8

# Cancel from inside the page, because on a busy machine the export could finish before the test's next step.
CANCEL_WHEN_RECORDING = """([recording, cancel]) => {
    const observer = new MutationObserver(() => {
        const form = document.querySelector(`progress[aria-label="${recording}"]`)?.closest('form');
        if (!form) return;
        observer.disconnect();
        [...form.querySelectorAll('button')].find((button) => button.textContent === cancel).click();
        window.cancelled = true;
    });
    observer.observe(document.body, {subtree: true, childList: true});
}"""
VIDEO_METADATA = """(data) => new Promise((resolve, onerror) => {
    const onloadeddata = ({ target }) => resolve([target.videoWidth, target.videoHeight, target.duration]);
    Object.assign(document.createElement('video'), { onloadeddata, onerror, src: `data:video/mp4;base64,${data}` });
})"""
WITHOUT_H264 = """() => {
    const ask = VideoEncoder.isConfigSupported;
    VideoEncoder.isConfigSupported = async (config) => config.codec.startsWith('avc') ? { supported: false } : ask(config);
}"""


@pytest.fixture
def run(server: ServerProcess) -> str:
    """Return a run that is paused at a fixed virtual time, so that each export has the same content every time."""
    run = server.create_run(scenario="classroom", seed=42)
    server.play_to(run, PAUSED_AT_S)
    return run


def test_png_is_double_size_and_includes_the_caption(dashboard: Page, tmp_path: Path) -> None:
    ui = Dashboard(dashboard)
    ui.open("messages")
    dashboard.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    dashboard.get_by_role("combobox", name=text("ui-share-part")).select_option(text("ui-view-messages"))
    with dashboard.expect_download() as saved:
        dashboard.get_by_role("button", name=text("ui-share-image-save")).click()
    assert saved.value.suggested_filename.endswith("s.png")
    saved.value.save_as(tmp_path / "slide.png")
    data = (tmp_path / "slide.png").read_bytes()
    assert data.startswith(b"\x89PNG")
    width, height = struct.unpack(">II", data[16:24])
    drawn = box_of(ui.panel("messages").locator("[data-drawn]"))
    assert width == round(2 * drawn["width"])
    assert height > 2 * drawn["height"] + 20


def words_in_svg(page: Page, part: str) -> set[str]:
    """Save a part of the page from the Share dialog, check that it is a vector image, and return its words."""
    page.get_by_role("combobox", name=text("ui-share-part")).select_option(text(part))
    with page.expect_download() as saved:
        page.get_by_role("button", name=text("ui-share-svg-save")).click()
    svg = ET.parse(saved.value.path()).getroot()
    tags = [element.tag.rsplit("}")[-1] for element in svg.iter()]
    assert tags.count("path") > 20
    assert "image" not in tags
    return {word for line in svg.itertext() for word in line.split()}


def test_svg_of_the_stage_and_of_a_panel_contains_text_and_paths(dashboard: Page) -> None:
    on_stage = {*text("ui-cluster-compute").split(), *text("ui-overview-leader", node="s1").split()}
    share = dashboard.get_by_role("button", name=text("ui-nav-share"), exact=True)
    share.click()
    assert on_stage <= words_in_svg(dashboard, "ui-keys-cluster")
    dashboard.keyboard.press("Escape")
    expect(Dashboard(dashboard).open("messages").locator(".paper svg")).to_be_visible()
    share.click()
    in_panel = words_in_svg(dashboard, "ui-view-messages")
    assert {"s1", "s5"} <= in_panel
    assert text("ui-cluster-compute").split()[0] not in in_panel


def check_one_second_of_video(page: Page, extension: str) -> None:
    page.get_by_role("spinbutton", name=text("ui-share-video")).fill("1")
    with page.expect_download() as saved:
        page.get_by_role("button", name=text("ui-share-video-save")).click()
    assert saved.value.suggested_filename.endswith(extension)
    with page.context.new_page() as player:
        metadata = player.evaluate(VIDEO_METADATA, base64.b64encode(saved.value.path().read_bytes()).decode())
    assert metadata == pytest.approx([1600, 900, 1], abs=0.01)


@pytest.mark.patient
def test_video_falls_back_to_webm_and_then_to_an_explanation(dashboard: Page) -> None:
    share = dashboard.get_by_role("button", name=text("ui-nav-share"), exact=True)
    dashboard.evaluate(WITHOUT_H264)
    share.click()
    check_one_second_of_video(dashboard, ".webm")
    dashboard.get_by_role("dialog").get_by_role("button", name=text("ui-close")).click()
    dashboard.evaluate("delete window.VideoEncoder; delete window.isSecureContext")
    share.click()
    expect(dashboard.get_by_text(text("ui-share-video-insecure"))).to_be_visible()


@pytest.mark.patient
def test_video_and_gif_export_and_cancellation(dashboard: Page, tmp_path: Path) -> None:
    ui = Dashboard(dashboard)
    dashboard.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    duration = dashboard.get_by_role("spinbutton", name=text("ui-share-video"))
    duration.fill("100")
    dashboard.evaluate(CANCEL_WHEN_RECORDING, [text("ui-share-video-recording"), text("ui-cancel")])
    dashboard.get_by_role("button", name=text("ui-share-video-save")).click()
    ui.wait_for("() => window.cancelled")
    check_one_second_of_video(dashboard, ".mp4")
    expect(ui.playback.get_by_role("button", name=text("ui-overview-to-live"))).to_have_count(0)
    with dashboard.expect_download() as saved:
        dashboard.get_by_role("button", name=text("ui-share-gif-save")).click()
    saved.value.save_as(tmp_path / "slide.gif")
    data = (tmp_path / "slide.gif").read_bytes()
    assert struct.unpack("<6sHH", data[:10]) == (b"GIF89a", 1280, 720)
    assert len(GIF_FRAME.findall(data)) == 8, "frames per second"
