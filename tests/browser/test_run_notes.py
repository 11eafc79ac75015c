"""A note appears on the timeline, in Events, on charts and under Runs, and two tabs do not overwrite each other's."""

import pytest
from playwright.sync_api import expect

from tests.browser.messages import text
from tests.browser.settling import caught_up, settled
from tests.browser.stage import Stage

pytestmark = pytest.mark.look(width=1366, height=650)
NOTE = "Quokka <b>before</b> the crash"


def field(page):
    return page.get_by_role("dialog").get_by_role("textbox")


def write(page, note):
    field(page).fill(note)
    field(page).press("Enter")


def annotated(page, server):
    stage = Stage(page, server, "explore")
    page.keyboard.press("Shift+N")
    write(page, NOTE)
    expect(page.locator("[data-stream] li").first).to_contain_text(NOTE)
    stage.send("kill-node", node="s1")
    stage.advance(8)
    return stage


def test_note_is_charted_found_and_exported(page, server, shot, tmp_path):
    stage = annotated(page, server)
    page.get_by_role("link", name=text("ui-runs")).first.click()
    page.get_by_role("searchbox").fill("quokka")
    result = page.locator(f"tr[data-run='{stage.run}']").filter(has_text=NOTE)
    result.locator("[aria-haspopup]").click()
    stage.item("ui-note-run").click()
    write(page, "For Monday")
    expect(result).to_contain_text("For Monday")
    shot(page, "note-runs")
    result.get_by_role("link").first.click()
    expect(settled(page).locator("[data-stream] li").first).to_contain_text(NOTE)
    assert "at_us=" in page.url
    page.goto(f"{server.url}/r/{stage.run}?view=panels&panel=charts")
    expect(page.locator("[data-chart-id]").first).to_contain_text(text("ui-note-label", text=NOTE))
    offline = tmp_path / "run.html"
    offline.write_bytes(
        page.request.get(
            f"{server.url}/api/v1/runs/{stage.run}/exports/replay.html?include_notes=true"
        ).body()
    )
    page.goto(offline.as_uri())
    page.locator("[data-note]").click()
    expect(page.locator("[data-stream] li").first).to_contain_text(NOTE)


@pytest.mark.console_errors("409")
def test_second_tab_sees_the_other_text_before_it_replaces_it(page, new_page, server, shot):
    stage, other = annotated(page, server), new_page(390, 800, locale="zh-CN", color_scheme="light")
    other.goto(f"{server.url}/r/{stage.run}?view=overview")
    caught_up(other, server, stage.run)
    shot(page, "note-stage")
    shot(other, "note-phone")
    for tab in (page, other):
        tab.locator("[data-note]").click()
    field(other).fill("崩溃之前")
    write(page, "First tab")
    expect(page.get_by_role("dialog")).to_be_hidden()
    field(other).press("Enter")
    expect(other.get_by_role("dialog")).to_contain_text(
        text("ui-note-current", locale="zh", text="First tab")
    )
    expect(field(other)).to_have_value("崩溃之前")
    shot(other, "note-conflict")
    other.get_by_role("button", name=text("ui-note-replace", locale="zh")).click()
    expect(other.get_by_role("dialog")).to_be_hidden()
    page.locator("[data-note]").click()
    expect(field(page)).to_have_value("崩溃之前")
    shot(page, "note-dialog")
    stage.button("ui-note-delete").click()
    expect(page.locator("[data-note]")).to_have_count(0)


def test_notes_reach_the_room_only_on_request(page, server, shot):
    annotated(page, server)
    page.keyboard.press("f")
    expect(page.locator("[data-note]")).to_have_count(0)
    page.keyboard.press("Escape")
    page.get_by_role("link", name=text("ui-present"), exact=True).click()
    page.get_by_role("button", name=text("ui-demo-make")).click()
    shot(page, "note-talk")
    page.get_by_role("button", name=text("ui-note-in-talk-yes")).click()
    expect(page.get_by_text(NOTE).first).to_be_attached()
