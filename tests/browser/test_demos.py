"""Making and presenting demos in the dashboard. tests/teaching plays every demo without a browser."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from app.teaching.demos.library import known_demos
from app.teaching.script.schema import localize
from tests.browser.conftest import NewPage, Shot
from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import advance, pause, settled, shown_run
from tests.support.accessibility import axe_violations, too_small
from tests.support.server import ServerProcess


def click(page: Page, message: str, **fields: object) -> None:
    page.get_by_role("button", name=text(message, **fields), exact=True).click()


def press(page: Page, key: str) -> tuple[str, str]:
    """Press a key, and return the caption and the whole slide that are then shown."""
    settled(page).keyboard.press(key)
    return settled(page).locator(".demo .caption").inner_text(), page.locator("[data-slide]").inner_text()


@pytest.mark.look(width=1920, height=1080, reduced_motion="reduce")
def test_clicker_plays_the_queued_demos_in_presenter_mode(dashboard: Page, shot: Shot) -> None:
    page = dashboard
    expect(page.locator("[data-state=leader] .disc")).to_be_visible()
    page.keyboard.press("f")
    expect(page.locator(".present [data-compute=c1]")).to_be_visible()
    assert too_small(page) == []
    page.get_by_role("button", name=text("ui-demos"), exact=True).click()
    # Other tests may have made demos, which have no picture.
    cards = page.get_by_role("main").get_by_role("listitem").filter(has=page.locator("img"))
    expect(cards).to_have_count(len(known_demos()))
    expect(cards.first).to_contain_text(localize(known_demos()["tour"].demo.about, "en"))
    expect(cards.first.locator("img")).to_have_js_property("naturalWidth", 560)
    incident, rollout = "Partial connectivity: Multi-Paxos", "Roll out a bad release"
    for title in (incident, rollout):
        page.get_by_role("button", name=text("ui-picker-queue-demo", title=title)).click()
    assert too_small(page) + axe_violations(page) == []
    shot(page, "demo-picker")
    page.get_by_role("button", name=text("ui-picker-start")).click()

    expect(settled(page).locator(".demo .source")).to_contain_text("EuroSys 2023")
    second = press(page, "Space")
    third = press(page, "PageDown")
    assert third[0] != second[0]
    assert press(page, "PageUp") == second
    assert press(page, ",") == second
    page.reload()
    assert press(page, "PageDown") == third
    for _ in [step for step in known_demos()["partial-connectivity-paxos"].demo.steps if step.say][2:]:
        press(page, "PageDown")
    expect(page.locator("[data-talk-controls]")).to_contain_text(text("ui-demo-up-next", title=rollout))
    assert too_small(page) == []
    press(page, "PageDown")
    assert "Release 1" in press(page, "PageDown")[0]
    click(page, "ui-demo-leave")
    expect(page.locator(".demo")).to_be_hidden()


def test_run_becomes_a_talk_with_notes_a_detour_and_a_viewer(
    new_page: NewPage, dedicated_server: ServerProcess
) -> None:
    server = dedicated_server
    page, viewer = (new_page(reduced_motion="reduce") for _ in range(2))
    run = server.create_run(scenario="explore:raft", playing=False)
    page.goto(f"{server.url}/r/{run}")
    advance(page, server, 12)
    click(page, "ui-overview-kill-leader")
    advance(page, server, 15)
    go_to(page, "ui-present")
    click(page, "ui-demo-make-this")
    page.get_by_role("option", name="The leader crashes").last.click()
    caption = page.get_by_label(text("slide-caption"), exact=True)
    expect(caption).to_have_value(re.compile("crashes"))
    caption.fill("<b>**Gone**</b>")
    page.get_by_label(text("ui-demo-notes")).fill("Ask who wins.")
    assert axe_violations(settled(page)) == []
    page.reload()
    expect(page.get_by_label(text("ui-demo-title"))).to_be_visible()
    click(page, "ui-present")
    expect(page.locator(".present .demo")).to_be_visible()
    press(page, "PageDown")
    second = press(page, "PageDown")
    assert second[0] == "<b>Gone</b>"  # An edited caption is Markdown, in which HTML stays text.
    expect(page.locator(".disc.highlighted")).to_have_count(1)
    with page.expect_popup() as popup:
        click(page, "ui-demo-notes")
    expect(popup.value.get_by_text("Ask who wins.")).to_be_visible()
    current, upcoming = popup.value.locator(".thumbnail").first, popup.value.locator(".thumbnail").last
    expect(current.locator("[data-state=down]")).to_have_count(1)
    expect(upcoming.locator("[data-state=candidate]").first).to_be_attached()
    expect(current.locator("[data-state=candidate]")).to_have_count(0)
    run = shown_run(page)
    viewer.goto(f"{server.url}/r/{run}")
    viewer.get_by_role("button", name=text("ui-moved-there")).click()
    expect(viewer.locator(".demo .caption")).to_have_text(second[0])

    page.locator("button[data-node=s3]").click()
    page.get_by_role("menuitem", name=text("ui-action-kill")).click()
    expect(viewer.locator(".demo")).to_contain_text(text("ui-demo-detour", step=3))
    detour = pause(page, server)
    assert press(page, "PageDown") == second
    assert shown_run(page) == run
    origins = {one["run"]: one["origin_code"] for one in server.request("GET", "/api/v1/runs")["runs"]}
    assert origins[detour] == "detour"
    popup.value.keyboard.press("PageDown")
    for one in (page, viewer):
        expect(one.locator(".demo .caption")).to_contain_text("starts an election")


@pytest.fixture
def talk_run(server: ServerProcess) -> str:
    run = server.create_run(scenario="explore", playing=False)
    server.play_to(run, 8)
    steps = [
        {"at_us": 4_000_000, "caption": "One </script>", "notes": "Private"},
        {"at_us": 7_000_000, "caption": "第二", "play_us": 0, "highlight": ["c1"], "emphasis": "kubernetes"},
    ]
    talk = {"title": "Mine", "steps": steps}
    server.request("PUT", f"/api/v1/runs/{run}/talk", {"revision": 0, "talk": talk})
    return run


@pytest.mark.patient
def test_shared_demo_keeps_its_captions(
    new_page: NewPage, server: ServerProcess, talk_run: str, tmp_path
) -> None:
    page, offline = new_page(1366, 650), new_page(offline=True)
    page.goto(f"{server.url}/?view=present&demo=run.{talk_run}&step=2")
    click(settled(page), "ui-nav-share")
    link = page.get_by_role("textbox", name=text("ui-share-whole")).input_value()
    with page.expect_download() as saved:
        page.get_by_role("link", name=text("ui-share-download", file="HTML")).click()
    saved.value.save_as(tmp_path / "talk.html")
    with page.expect_download() as saved:
        click(page, "ui-share-gif-save")
    assert len(re.findall(rb"\x21\xf9\x04.{4}\x00\x2c", saved.value.path().read_bytes(), re.DOTALL)) == 2
    page.goto(link)
    offline.goto((tmp_path / "talk.html").as_uri())
    for one in (page, offline):
        expect(one.locator(".present .caption")).to_have_text("One </script>")
        assert press(one, "PageDown")[0] == "第二"
        expect(one.locator("[data-compute=c1] .highlighted")).to_be_visible()
    expect(offline.get_by_role("button", name=text("ui-demo-notes"))).to_have_count(0)
    assert len(re.findall(rb"/Type /Page\b", offline.pdf(prefer_css_page_size=True))) == 2
    offline.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(offline.locator(".printout .caption")).to_have_text(["One </script>", "第二"])
    expect(offline.locator(".slide").last.locator(".highlighted")).to_have_count(1)
