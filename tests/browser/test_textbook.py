"""The state editor, its links, and manual delivery on the stage."""

from __future__ import annotations

from playwright.sync_api import Locator, Page, expect

from tests.browser.messages import text
from tests.browser.settling import advance, pause
from tests.browser.stage import choose_delivery
from tests.support.server import ServerProcess


def link_of(page: Page) -> str:
    """Return the editor's link, once it is that of the latest edit."""
    expect(page.locator("dialog .link")).to_have_attribute("aria-busy", "false")
    return page.get_by_role("textbox", name=text("stage-state-link")).input_value()


def waiting(page: Page) -> Locator:
    return page.locator("[data-waiting]")


def test_teacher_enters_logs_and_a_student_plays_the_link(page: Page, server: ServerProcess) -> None:
    page.goto(f"{server.url}/#state")
    expect(page.get_by_role("textbox", name="s1, entry 1", exact=True)).to_be_focused()
    page.keyboard.type("1 1 4 x=2\n1 3 2")
    expect(page.locator("[data-rule]")).to_contain_text("Entry 3 of s2 has term 2, after an entry of term 3")
    expect(page.locator("dialog [aria-invalid=true]")).to_have_count(2)
    expect(page.get_by_role("dialog").get_by_role("button", name=text("stage-state-play"))).to_be_disabled()
    impossible = link_of(page)

    page.evaluate("sessionStorage.clear()")
    page.goto("about:blank")
    page.goto(impossible)
    expect(page.locator("[data-rule=raft-terms-decrease]")).to_be_visible()
    page.get_by_role("textbox", name=text("stage-state-question")).fill("Can <b>s2</b> win?")
    page.get_by_role("textbox", name="s2, entry 3", exact=True).fill("3")
    expect(page.locator("[data-verdict=possible]")).to_contain_text("This state is possible.")
    possible = link_of(page)

    page.goto("about:blank")
    page.goto(possible)
    expect(page.locator("[data-question]")).to_have_text("Can <b>s2</b> win?")
    expect(page.locator('[data-log=s1] [data-slot="3"]')).to_contain_text("x=2")
    page.locator('[data-timer="election s2"]').click()
    expect(waiting(page)).to_have_count(4)
    page.get_by_role("button", name="Drop: s2 → s1").press("Enter")
    expect(page.get_by_role("button", name="Deliver: s2 → s3")).to_be_focused()
    page.keyboard.press("ArrowRight")
    expect(waiting(page).last).to_contain_text("s3 → s2")
    page.get_by_role("button", name=text("stage-deliver-all")).click()
    expect(waiting(page).filter(has_text="→ s2")).to_have_count(2)

    choose_delivery(page, "stage-delivery-automatic")
    expect(page.locator("[data-delivery]")).to_have_count(0)
    advance(page, server, 5)
    expect(page.locator("[data-status]")).to_contain_text(text("ui-overview-leader", node="s2"))


def test_pasted_logs_become_a_question_that_is_checked_and_started_again(
    page: Page, server: ServerProcess
) -> None:
    page.goto(f"{server.url}/#state")
    page.get_by_role("textbox", name="s1, entry 1", exact=True).evaluate(
        """(input, text) => {
            const clipboardData = new DataTransfer();
            clipboardData.setData('text', text);
            input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
        }""",
        f"{[1] + [2] * 13}\n\n" * 5 + "S7: 1 x = 3",
    )
    page.get_by_role("textbox", name="s6, entry 1", exact=True).fill("[1, 1]")
    page.keyboard.press("Enter")
    expect(page.get_by_role("textbox", name="s6, entry 2", exact=True)).to_have_value("1")
    page.get_by_role("dialog").get_by_role("button", name=text("stage-state-play")).click()

    page.locator('[data-timer="election s7"]').click()
    expect(waiting(page)).to_have_count(6)
    page.get_by_role("button", name=text("ui-exercise-again")).click()
    expect(waiting(page)).to_have_count(0)
    pause(page, server)
    page.get_by_role("button", name="Check", exact=True).click()
    for name in ("s7", "Check"):
        page.get_by_role("dialog").get_by_role("button", name=name).click()
    expect(page.locator("dialog .outcome")).to_contain_text("The answer is: s1, s2, s3, s4")
    assert page.locator("dialog .state-grid").evaluate("grid => grid.scrollWidth - grid.clientWidth") == 0
