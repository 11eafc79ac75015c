"""Audience sessions with a presenter's dashboard and two phones."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewPage, Shot
from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.browser.settling import advance, settled, shown_run
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

Phone = Callable[[str], Page]


@pytest.fixture
def phone(new_page: NewPage, server: ServerProcess) -> Phone:
    """Return a function that opens a path on a phone-sized page."""

    def open_phone(path: str) -> Page:
        page = new_page(390, 800)
        page.goto(server.url + path)
        return page

    return open_phone


def enter(page: Page, name: str, code: str = "") -> None:
    if code:
        page.get_by_label(text("audience-code")).fill(code)
    page.get_by_label(text("audience-your-name")).fill(name)
    page.get_by_role("button", name=text("audience-join")).click()
    expect(page.get_by_role("button", name=text("audience-leave"))).to_be_visible()


def test_two_phones_predict_the_next_leader(
    dashboard: Page, server: ServerProcess, phone: Phone, shot: Shot
) -> None:
    old = Dashboard(dashboard).wait_leader()
    dashboard.keyboard.press("f")
    dashboard.keyboard.press("q")
    dialog = dashboard.get_by_role("dialog", name=text("audience-title"))
    expect(dialog.get_by_role("alert")).to_contain_text(text("audience-loopback"))
    code = dialog.get_by_text(re.compile(r"^[2-9A-Z]{5}$")).inner_text()
    one, other = phone(f"/join/{code}"), phone("/join")
    enter(one, "Ana")
    enter(other, "Ben", code.lower())
    expect(dialog.get_by_role("listitem")).to_have_count(2)

    dialog.get_by_role("button", name=text("question-next-leader")).click()
    panel = dashboard.get_by_role("region", name=text("audience-title"))
    # Node buttons have the same names, so look only inside the question, which appears slightly later.
    answers = [page.locator("section.asked") for page in (one, other)]
    answers[0].get_by_role("button", name="s1" if old != "s1" else "s5", exact=True).click()
    answers[1].get_by_role("button", name=old, exact=True).click()
    expect(panel).to_contain_text(text("audience-votes", votes=2))
    expect(panel).not_to_contain_text("Ana")
    shot(dashboard, "room-votes")

    dashboard.locator(f"[data-replica={old}] button").click()
    dashboard.keyboard.press("k")
    panel.get_by_role("button", name=text("audience-close-and-play")).click()
    advance(dashboard, server, 15)
    new = panel.get_by_text(re.compile(r"^✓ s\d$")).inner_text().removeprefix("✓ ")
    assert new != old
    expect(other.get_by_text(text("audience-wrong", option=new))).to_be_visible()
    expect(
        one.get_by_text(text("audience-score", right=int(new == ("s1" if old != "s1" else "s5")), asked=1))
    ).to_be_visible()
    expect(other.locator(f"[data-replica={old}]")).to_have_attribute("data-state", "down")
    expect(other.locator("[data-state=leader]")).to_have_count(1)
    shot(other, "room-phone")


@pytest.mark.look(reduced_motion="reduce")
def test_question_on_a_slide_waits_for_the_vote(
    page: Page, new_page: NewPage, server: ServerProcess, phone: Phone, shot: Shot
) -> None:
    run = server.create_run(scenario="explore", seed=1)
    server.play_to(run, 12)
    steps = [{"at_us": 0, "caption": "Title", "text_only": True}, {"at_us": 10_000_000, "caption": "Healthy"}]
    server.request("PUT", f"/api/v1/runs/{run}/talk", {"revision": 0, "talk": {"title": "T", "steps": steps}})
    page.goto(f"{server.url}/?view=present&demo=run.{run}")
    settled(page).keyboard.press("q")
    dialog = page.get_by_role("dialog", name=text("audience-title"))
    expect(dialog).to_contain_text(text("audience-slide-about"))
    guest = phone("/join/" + dialog.get_by_text(re.compile(r"^[2-9A-Z]{5}$")).inner_text())
    enter(guest, "Ana")
    page.keyboard.press("Escape")
    page.keyboard.press("PageDown")
    expect(page.locator(".demo .caption")).to_have_text("Healthy")
    viewer = new_page(1280, 600)
    viewer.goto(f"{server.url}/r/{shown_run(page)}")
    viewer.get_by_role("button", name=text("ui-moved-there")).click()
    expect(viewer.locator(".demo .caption")).to_have_text("Healthy")

    settled(page).keyboard.press("q")
    shot(page, "slide-questions")
    dialog.get_by_role("button", name=text("question-next-leader")).click()
    guest.locator("section.asked").get_by_role("button", name="s2", exact=True).click()
    panel = page.get_by_role("region", name=text("audience-title"))
    expect(panel).to_contain_text(text("audience-votes", votes=1))
    page.locator("[data-replica=s1] button").click()
    page.keyboard.press("k")
    expect(guest.locator("[data-replica=s1]")).to_have_attribute("data-state", "down")
    expect(viewer.locator(".demo")).to_contain_text(text("ui-demo-detour", step=2))
    detour = shown_run(settled(page))
    state = server.request("GET", f"/api/v1/runs/{detour}")
    assert (state["playing"], state["now_us"] <= 10_000_000) == (False, True)
    shot(page, "slide-vote")

    page.keyboard.press("PageDown")
    expect(guest.get_by_text(text("audience-asked-wait"))).to_be_visible()
    advance(page, server, 15)
    expect(panel.get_by_text(re.compile(r"^✓ s\d$"))).to_be_visible()
    page.keyboard.press("PageDown")
    expect(page.locator(".demo .caption")).to_have_text("Healthy")
    expect(guest.locator("section.asked")).to_have_count(0)


def test_phone_keeps_its_node_after_a_reload(dashboard: Page, phone: Phone) -> None:
    dashboard.keyboard.press("q")
    dialog = dashboard.get_by_role("dialog", name=text("audience-title"))
    code = dialog.get_by_text(re.compile(r"^[2-9A-Z]{5}$")).inner_text()
    page = phone(f"/join/{code}")
    enter(page, "Ana")
    dialog.get_by_label(text("audience-give-machines")).check()
    page.get_by_role("button", name="c2").click()
    page.get_by_role("button", name=text("audience-action-kill")).click()
    expect(page.get_by_role("button", name=text("audience-action-restart"))).to_be_visible()
    page.reload()
    expect(page.get_by_role("heading", name=text("audience-yours", node="c2"))).to_be_visible()
    dialog.get_by_role("button", name=f"{text('audience-kick')}: Ana").click()
    expect(page.get_by_text(text("audience-over-kicked"))).to_be_visible()
    dialog.get_by_role("button", name=text("audience-end-room")).click()
    expect(dialog).to_be_hidden()


@pytest.mark.look(reduced_motion="reduce")
def test_phone_answers_a_lesson_question_in_its_own_language(
    page: Page, server: ServerProcess, phone: Phone
) -> None:
    page.goto(f"{server.url}/?lesson=why-a-majority&step=5")
    expect(settled(page).get_by_text("Which value will p2 propose?")).to_be_visible()
    page.keyboard.press("q")
    dialog = page.get_by_role("dialog", name=text("audience-title"))
    code = dialog.get_by_text(re.compile(r"^[2-9A-Z]{5}$")).inner_text()
    page.keyboard.press("Escape")
    guest = phone(f"/join/{code}?lang=zh")
    guest.get_by_label(text("audience-your-name", locale="zh")).fill("小明")
    guest.get_by_role("button", name=text("audience-join", locale="zh")).click()
    expect(guest.get_by_role("heading", name="p2 会提议哪个值？")).to_be_visible()
    guest.get_by_role("button", name="蓝色：").click()
    expect(page.get_by_text(text("audience-votes", votes=1))).to_be_visible()
    page.get_by_role("button", name=text("audience-reveal")).click()
    expect(guest.get_by_text(text("audience-right", locale="zh"))).to_be_visible()
