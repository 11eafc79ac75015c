"""From a broken cluster to the verdict on a change."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.boxes import box_of
from tests.browser.header import go_to
from tests.browser.messages import text
from tests.browser.settling import WORKING_MS, settled

HAS_INK = """image => {
    const context = new OffscreenCanvas(image.naturalWidth, image.naturalHeight).getContext('2d');
    context.drawImage(image, 0, 0);
    return context.getImageData(0, 0, image.naturalWidth, image.naturalHeight).data.some(Boolean);
}"""


@pytest.mark.look(width=1366, height=650)
@pytest.mark.patient
@pytest.mark.real_time
def test_change_gets_a_verdict_and_a_seed_is_watched_and_continued(page, server, shot):
    run = server.create_run(scenario="explore", seed=1, settings={"replicas": 3})
    for node in ("s1", "s2"):
        server.play_for(run, 8)
        server.request(
            "POST",
            f"/api/v1/runs/{run}/commands",
            {"id": node, "command": {"type": "kill-node", "node": node}},
        )
    server.play_for(run, 21)
    end_us = server.request("GET", f"/api/v1/runs/{run}")["now_us"]
    page.goto(f"{server.url}/r/{run}")
    page.get_by_role("button", name=text("compare-button")).click()
    row = page.get_by_role("row", name=text("repeat-idea-replicas", total=5))
    watch = row.get_by_role("button", name=text("compare-show"))
    place = box_of(watch)
    expect(row).to_contain_text(text("repeat-label-better"))
    page.get_by_role("button", name=text("compare-other")).click()
    page.get_by_role("combobox", name=text("compare-pre-vote")).select_option("true")
    page.get_by_role("button", name=text("compare-repeat")).click()
    expect(page.get_by_role("row").last).to_contain_text(text("repeat-label-unclear"))
    assert box_of(watch) == place
    shot(page, "remedies")
    expect(page).to_have_title(f"{text('compare-list-title')} - Synod")
    page.reload()
    own = page.get_by_role("button", name=re.compile(text("compare-remove-row", title=".+")))
    own.click()
    expect(own).to_have_count(0)
    expect(page).not_to_have_url(re.compile("tried="))
    watch.click()

    expect(page.locator("[data-verdict=better]")).to_be_in_viewport(ratio=1)
    sides = [page.frame_locator("iframe").nth(side) for side in (0, 1)]
    expect(sides[0].locator(".health.outage")).to_be_in_viewport()
    expect(sides[1].locator("[data-replica]")).to_have_count(5)
    expect(sides[1].locator(".health.outage")).to_have_count(0)
    shot(page, "what-if")
    expect(page).to_have_title(re.compile(f"^{text('ui-side-by-side-title')} - .+ / .+ - Synod$"))
    page.get_by_role("combobox", name=text("compare-emphasis")).select_option("pods")
    expect(sides[1].locator("[data-node=c6]")).to_be_in_viewport(ratio=1)

    time = page.get_by_role("slider", name=text("ui-time"))
    time.press("End")
    time.press("ArrowLeft")
    page.get_by_role("button", name=text("ui-play")).click()
    expect(page.get_by_role("button", name=text("ui-play"))).to_be_visible()
    assert server.request("GET", f"/api/v1/runs/{run}")["now_us"] == end_us

    page.get_by_role("combobox", name=text("compare-watch")).select_option(label=text("compare-seed", seed=7))
    expect(page.get_by_role("heading", name=text("compare-seed", seed=7))).to_have_count(2)
    expect(sides[1].locator("[data-node=c6]")).to_be_visible()
    page.get_by_role("button", name=text("compare-continue")).last.click()
    page.wait_for_url("**/r/*")
    expect(page.locator("[data-replica]")).to_have_count(5)
    assert server.request("GET", f"/api/v1/runs/{page.url.split('/r/')[1][:8]}")["seed"] == 7


@pytest.mark.look(width=1366, height=768)
@pytest.mark.patient
@pytest.mark.real_time
@pytest.mark.timeout(900)
def test_slowdown_is_one_chart_side_by_side_on_a_slide_and_offline(page, new_page, server, shot, tmp_path):
    run = server.create_run(scenario="etcd", seed=1, settings={"replicas": 5})
    server.play_to(run, 6)
    command = {"type": "slow-disk", "node": "s4", "times": 300}
    server.request("POST", f"/api/v1/runs/{run}/commands", {"id": "slow", "command": command})
    server.play_to(run, 20)
    page.goto(f"{server.url}/what-if/{run}")
    row = page.get_by_role("row", name=re.compile("Move the leadership"))
    expect(row).to_be_visible()
    # Four rows take many trials, in workers whose low priority leaves them little of a busy machine.
    expect(page.get_by_role("progressbar")).to_have_count(0, timeout=5 * WORKING_MS)
    expect(row).to_contain_text(text("repeat-label-better"))
    shot(page, "slowdown-list")
    row.get_by_role("button", name=text("compare-show")).click()

    chart = page.get_by_role("img", name=text("compare-chart-write-p50"))
    expect(chart).to_have_accessible_name(re.compile(r"stays \d{3} ms.+moves at 11 s \d(\.\d+)? ms"))
    expect(page.locator("[data-verdict=better]")).to_be_visible()
    expect(chart.locator("canvas")).to_be_in_viewport()
    shot(page, "slowdown-beside")
    page.get_by_role("combobox", name=text("compare-emphasis")).select_option("votes")
    expect(page.frame_locator("iframe").first.locator("button[data-node=s4]")).to_be_visible()

    page.goto(f"{server.url}/r/{run}")
    go_to(page, "ui-present")
    page.get_by_role("button", name=text("ui-demo-make-this"), exact=True).click()
    page.get_by_role("option").last.click()
    expect(page.locator(".stage [data-comparison] canvas")).to_be_visible()
    shot(settled(page), "slowdown-editor")
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    with page.expect_download() as saved:
        page.get_by_role("link", name=text("ui-share-download", file="HTML")).click()
    saved.value.save_as(tmp_path / "talk.html")

    offline = new_page(1366, 768, offline=True)
    offline.goto((tmp_path / "talk.html").as_uri())
    settled(offline).evaluate("dispatchEvent(new Event('beforeprint'))")
    offline.emulate_media(media="print")
    printed = offline.locator(".printout [data-comparison] img")
    expect(printed).to_be_visible()
    assert printed.evaluate(HAS_INK)
    offline.evaluate("dispatchEvent(new Event('afterprint'))")
    offline.emulate_media(media="screen")
    offline.keyboard.press("End")
    expect(offline.locator("[data-comparison] canvas")).to_be_visible()
    shot(settled(offline), "slowdown-slide")
