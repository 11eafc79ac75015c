"""A drafted talk gets a What if step, which the offline page and its printout show."""

import pytest
from playwright.sync_api import expect

from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import advance, settled, shown_run
from tests.support.accessibility import axe_violations


def click(page, message):
    page.get_by_role("button", name=text(message), exact=True).click()


@pytest.mark.patient
def test_comparison_step_is_shown_offline_and_printed(new_page, server, tmp_path):
    page, offline = new_page(1366, 650), new_page(offline=True)
    run = server.create_run(scenario="explore", playing=False)
    page.goto(f"{server.url}/r/{run}")
    advance(page, server, 10)
    click(page, "ui-overview-kill-leader")
    advance(page, server, 10)
    go_to(page, "ui-present")
    click(page, "ui-demo-make-this")
    page.get_by_role("option").last.click()
    click(page, "slide-add")
    page.get_by_role("menuitem", name=text("slide-new-comparison")).click()
    page.get_by_role("menuitem").first.click()
    verdict = page.locator(".stage [data-comparison] .verdict").text_content()
    expect(page.locator(".stage [data-comparison] .card:has([data-state=down])")).to_have_count(2)
    assert axe_violations(settled(page)) == []
    click(page, "ui-nav-share")
    with page.expect_download() as saved:
        page.get_by_role("link", name=text("ui-share-download", file="HTML")).click()
    saved.value.save_as(tmp_path / "talk.html")
    page.keyboard.press("Escape")
    click(page, "ui-present")
    expect(page.locator(".present .demo")).to_be_visible()
    click(settled(page), "ui-demo-leave")
    go_to(settled(page), "ui-nav-explore")
    expect(page.get_by_role("button", name=text("ui-overview-reset"), exact=True)).to_be_enabled()
    assert shown_run(settled(page)) == run

    offline.goto((tmp_path / "talk.html").as_uri())
    expect(offline.locator(".present .caption")).to_contain_text("step by step")
    settled(offline).evaluate("dispatchEvent(new Event('beforeprint'))")
    slides = offline.locator(".printout .slide")
    expect(slides.nth(2)).to_contain_text("so writes must wait for a new leader")
    expect(slides.last.locator("[data-comparison] .verdict")).to_have_text(verdict)
    expect(slides.last.locator(".card:has([data-state=down])")).to_have_count(2)


@pytest.mark.patient
def test_slides_of_one_pause_each_show_their_own_kills(new_page, server):
    page, run = new_page(1366, 650), server.create_run(scenario="explore", playing=False)
    page.goto(f"{server.url}/r/{run}")
    advance(page, server, 10)

    def kill(node):
        body = {"id": node, "command": {"type": "kill-node", "node": node}}
        return {
            "at_us": server.request("POST", f"/api/v1/runs/{run}/commands", body)["at_us"],
            "caption": node,
        }

    talk = {"title": "Two crashes", "steps": [kill("s2")]}
    recording = server.request("POST", f"/api/v1/runs/{run}/talks", {"talk": talk})["recording"]
    second, path = kill("s3"), f"/api/v1/runs/{recording}/talk"
    talk = server.request("GET", f"{path}?notes=true")["talk"]
    server.request("PUT", path, {"revision": 1, "talk": talk | {"steps": [*talk["steps"], second]}})

    page.goto(f"{server.url}/?demo=run.{recording}")
    for key, caption, count in [("ArrowRight", "s2", 1), ("ArrowLeft", "s3", 2), ("ArrowRight", "s2", 1)]:
        expect(settled(page).locator(".present .caption")).to_contain_text(caption)
        expect(page.locator(".present [data-replica][data-state=down]")).to_have_count(count)
        page.keyboard.press(key)
