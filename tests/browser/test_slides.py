"""A talk behaves like slides: its keys, its exported pictures, and its embed in reveal.js."""

from __future__ import annotations

import io
import re
from pathlib import Path

import pytest
from PIL import Image, ImageChops, ImageFilter
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewPage
from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.accessibility import axe_violations
from tests.support.server import ROOT, ServerProcess

REVEAL = ROOT / "static" / "node_modules" / "reveal.js" / "dist"
DECK = """<!doctype html><link rel="stylesheet" href="reveal.css"><script src="reveal.js"></script>
<div class="reveal"><div class="slides"><section>Before</section><section>%s</section><section>After</section></div></div>
<script>Reveal.initialize({ hash: true, transition: 'none' })</script>"""
WATCH_FOR_FINAL_STATE = """new MutationObserver(() => {
    if (document.querySelector('tr.cut')) window.sawPartition = true;
}).observe(document, { subtree: true, childList: true, attributes: true })"""


@pytest.fixture
def talk(new_page: NewPage, server: ServerProcess) -> Page:
    """Present a talk whose last step has a partition and an entry that will be overwritten."""
    run = server.create_run(scenario="explore", seed=42)
    server.play_to(run, 12)
    for command in (
        {"type": "partition", "groups": [["s1", "s2", "w1"], ["s3", "s4", "s5", "w2"]]},
        {"type": "put-key", "client": "w1", "key": "x", "value": "9"},
    ):
        server.request("POST", f"/api/v1/runs/{run}/commands", {"id": command["type"], "command": command})
    server.play_to(run, 21)
    captions = {5: "At 5", 10: "At *10*", 20: "At 20"}  # Plain text, although it looks like Markdown.
    steps = [{"at_us": at_s * 1_000_000, "caption": one, "play_us": 0} for at_s, one in captions.items()]
    body = {"revision": 0, "talk": {"title": "Split", "steps": steps}}
    server.request("PUT", f"/api/v1/runs/{run}/talk", body)
    page = new_page(1280, 600, reduced_motion="reduce", device_scale_factor=2)
    page.goto(f"{server.url}/?view=present&demo=run.{run}")
    expect(page.locator(".demo .caption")).to_have_text("At 5")
    return settled(page)


def share(page: Page) -> None:
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).click()


def save(page: Page, message: str) -> Image.Image:
    with page.expect_download() as saved:
        page.get_by_role("button", name=text(message)).click()
    return Image.open(io.BytesIO(saved.value.path().read_bytes())).convert("RGB")


def test_controls_suit_the_moment_and_no_key_of_a_clicker_leaves_the_slides(talk: Page) -> None:
    controls = talk.locator("[data-talk-controls]")
    expect(controls).to_have_css("opacity", "0")
    talk.mouse.move(300, 300)
    talk.get_by_label(text("slide-go-to")).focus()
    expect(controls).to_have_css("opacity", "1")
    talk.get_by_label(text("slide-go-to")).select_option("1")
    expect(talk.locator(".caption")).to_have_text("At *10*")
    kill = talk.get_by_role("button", name=text("ui-overview-kill-leader"))
    expect(kill).to_have_count(0)
    talk.get_by_role("button", name="3. At 20").click()
    settled(talk)
    kill.click()
    expect(talk.locator(".demo [data-status]")).to_have_css("overflow-wrap", "break-word")
    for message in ("ui-cluster-add-task", "compare-button"):
        expect(talk.get_by_role("button", name=text(message), exact=True)).to_be_enabled()
    talk.get_by_role("button", name=text("ui-overview-reset"), exact=True).click()
    expect(talk.locator("[data-slide] .caption")).to_have_text("At 20")

    for key, fills_screen in (("f", True), ("f", True), ("Escape", False), ("Escape", False), ("F5", True)):
        talk.keyboard.press(key)
        expect(talk.locator(":fullscreen")).to_have_count(int(fills_screen))
        expect(talk.locator(".present .demo .caption")).to_have_text("At 20")
    talk.get_by_role("button", name=text("ui-demo-leave"), exact=True).press("Enter")
    expect(talk.locator(".demo")).to_have_count(0)
    talk.keyboard.press("f")
    expect(talk.locator(".present, :fullscreen")).to_have_count(0)


@pytest.mark.patient
def test_exports_match_a_screenshot_and_fill_the_slide(talk: Page, tmp_path: Path) -> None:
    talk.keyboard.press("End")
    stage = settled(talk).locator("[data-stage]")
    for mark in ("td .lost", "tr.cut", ".marker"):
        expect(stage.locator(mark).first).to_be_visible()
    real = Image.open(io.BytesIO(stage.screenshot(style="[data-off-slides] { opacity: 0 }"))).convert("RGB")
    share(talk)
    exported = save(talk, "ui-share-image-save").crop((0, 0, *real.size))
    # An edge may move by a pixel, but neither picture may have a mark that the other lacks.
    for one, other in ((real, exported), (exported, real)):
        lighter = ImageChops.subtract(one, other.filter(ImageFilter.MaxFilter(5)))
        darker = ImageChops.subtract(other.filter(ImageFilter.MinFilter(5)), one)
        assert sum(ImageChops.add(lighter, darker).convert("L").histogram()[64:]) == 0

    frame = save(talk, "ui-share-gif-save")
    ink = ImageChops.difference(frame, Image.new("RGB", frame.size, frame.getpixel((0, 0))))
    # The first step has a short log, which ends before the right margin.
    assert ink.point(lambda level: level > 32).getbbox() == pytest.approx((51, 46, 1042, 706), abs=20)

    with talk.expect_download() as saved:
        talk.get_by_role("link", name=text("ui-share-download", file="HTML")).click()
    assert saved.value.suggested_filename == "Split.html"
    saved.value.save_as(page := tmp_path / "talk.html")
    assert "<title>Split - Synod</title>" in page.read_text("utf-8")
    talk.keyboard.press("Escape")
    expect(talk.get_by_role("dialog")).to_be_hidden()

    # A talk without Markdown neither loads nor encloses its renderer.
    loaded = talk.evaluate("performance.getEntriesByType('resource').map(({ name }) => name).join()")
    assert ".js" in loaded
    assert "markdown" not in loaded
    assert 'id="enclosed-markdown"' not in page.read_text("utf-8")

    talk.goto(page.as_uri())
    expect(talk.locator(".demo .caption")).to_have_text("At 5")
    talk.keyboard.press("f")
    expect(talk.locator(":fullscreen")).to_have_count(1)
    expect(talk).to_have_title("Split - Synod")


def test_reveal_deck_that_loads_on_the_talk_shares_the_clicker(talk: Page, server: ServerProcess) -> None:
    share(talk)
    code = talk.get_by_role("textbox", name=text("ui-share-embed-reveal")).input_value()
    talk.route(
        "**/deck/reveal.*", lambda route: route.fulfill(path=REVEAL / route.request.url.split("/")[-1])
    )
    talk.route("**/deck/", lambda route: route.fulfill(content_type="text/html", body=DECK % code))
    talk.add_init_script(WATCH_FOR_FINAL_STATE)
    talk.goto(f"{server.url}/deck/#/1")
    embed = talk.frame_locator("iframe")

    def press_at(caption: str, key: str) -> None:
        expect(embed.locator("[data-page-state=settled] .demo .caption")).to_have_text(caption)
        expect(talk.locator("iframe")).to_be_focused()
        talk.keyboard.press(key)

    press_at("At 5", "b")
    expect(talk.locator(".reveal.paused")).to_be_attached()
    assert not talk.frames[1].evaluate("window.sawPartition"), "the end of the run appeared while loading"
    for caption, key in (("At 5", "b"), ("At 5", "ArrowRight"), ("At *10*", "End"), ("At 20", "PageDown")):
        press_at(caption, key)
    expect(talk.locator("section.present")).to_have_text("After")
    talk.keyboard.press("PageUp")
    press_at("At 5", "PageUp")
    expect(talk.locator("section.present")).to_have_text("Before")


@pytest.mark.patient
def test_tour_shows_the_subject_of_each_kind_of_step(new_page: NewPage, server: ServerProcess) -> None:
    page = new_page(1920, 1080, reduced_motion="reduce")
    page.goto(f"{server.url}/?demo=tour&view=present")
    for heading, counts in {
        "Paxos: promise$": {".message-label:has-text('has x=7')": 1, ".entry.slot": 2, ".entry.bar": 0},
        "Paxos: accept$": {
            ".message-label:has-text('accept x=7')": 4,
            ".message-label": 4,
            ".entry.slot": 3,
            "[data-compute]": 0,
        },
        "Kubernetes: submit": {
            ".entry.slot:has-text('create D')": 5,
            ".task.highlighted.pending": 1,
            "[data-note=chosen]": 0,
            "[data-replica]": 0,
        },
        "Kubernetes: schedule": {"[data-compute=c1] .filtered": 1, "[data-compute=c3] .chosen": 1},
        "Kubernetes: result": {"[data-result=answered]": 1, ".entry.slot:has-text('D done')": 5},
        "Fault tolerance": {".bad [data-replica]": 3, ".good [data-state=leader]": 1, "[data-state=down]": 4},
        "Security": {
            ".bad [data-intruder=accepted]": 1,
            ".good [data-intruder=rejected]": 1,
            "[data-forgery]": 8,
            "[data-values] .wrong": 1,
        },
        "Overload": {"[data-endpoint]:has(i:nth-of-type(5))": 3},
    }.items():
        page.get_by_role("button", name=re.compile(heading)).click()
        expect(page.get_by_role("heading", name=re.compile(heading))).to_be_visible()
        assert {selector: settled(page).locator(selector).count() for selector in counts} == counts
        assert axe_violations(page) == []
