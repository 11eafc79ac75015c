"""What a new user does on the stage with clicks alone: follow one thing, interfere with it, and read why."""

from __future__ import annotations

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import box_of, resize
from tests.browser.conftest import Shot
from tests.browser.messages import text
from tests.browser.stage import Stage, centre, choose_delivery
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess

pytestmark = pytest.mark.look(width=1366, height=650)
STEPS_MAX = 80
TASK = text("follow-line-unnamed-task")


class User(Stage):
    """Acts on the stage and steps through what follows."""

    def __init__(self, page: Page, server: ServerProcess, scenario: str = "explore") -> None:
        super().__init__(page, server, scenario)
        self.strip = page.locator("[data-follow]")
        self.sentence = page.locator("[data-step]")
        self.rule = page.locator("[data-rule]")

    def button(self, message_id: str) -> Locator:
        return self.strip.get_by_role("button", name=text(message_id))

    def write(self, request: str = "x=7") -> None:
        self.node("w1").click()
        self.menu.get_by_role("textbox").fill(request)
        self.menu.get_by_role("combobox").select_option("s1")
        self.menu.get_by_role("button", name=text("stage-write")).click()

    def line(self, of: str = "consensus") -> Locator:
        return self.page.locator(f"[data-step-line={of}]")

    def press_step(self, subject: str = "x=7", of: str = "consensus") -> None:
        expect(self.line(of).locator("b")).to_contain_text(subject)
        self.line(of).get_by_role("button", name=text("follow-line-step")).click()

    def step_through(self, subject: str = "x=7", of: str = "consensus") -> None:
        self.press_step(subject, of)
        expect(self.sentence).to_have_attribute("data-step-number", "1")
        expect(self.button("ui-lesson-next")).to_be_focused()

    def next_until(self, code: str) -> None:
        """Press Next until the step has this code."""
        for _ in range(STEPS_MAX):
            number = self.sentence.get_attribute("data-step-number") or ""
            self.button("ui-lesson-next").click()
            expect(self.sentence).not_to_have_attribute("data-step-number", number)
            if self.sentence.get_attribute("data-step") == code:
                return
        raise AssertionError(f"no step {code}")


def test_write_is_followed_and_interfered_with_in_a_branch(
    page: Page, server: ServerProcess, shot: Shot
) -> None:
    user = User(page, server)
    user.write()
    user.step_through()
    phases = user.strip.get_by_role("listitem")
    expect(phases).to_contain_text([text(f"follow-paxos-phase-{number}") for number in range(1, 6)])
    user.next_until("proposed")
    page.keyboard.press("PageDown")
    expect(user.sentence).to_have_attribute("data-step", "stored")
    expect(phases.nth(2)).to_have_attribute("aria-current", "step")
    expect(user.rule.locator("[data-state=taken]")).to_have_text(text("rule-paxos-accept-then"))
    expect(page.locator("[data-slot] .dimmed").first).to_be_visible()
    shot(page, "follow-write")
    assert axe_violations(page) == []
    assert page.evaluate("document.scrollingElement.scrollHeight <= innerHeight")
    user.rule.get_by_role("button", name=text("rule-source")).click()
    expect(page.get_by_role("dialog")).to_contain_text("return ballot < self.promised")
    page.keyboard.press("Escape")

    expect(page.get_by_role("dialog")).to_have_count(0)
    page.keyboard.press("ArrowLeft")
    expect(user.sentence).to_have_attribute("data-step", "proposed")
    page.mouse.click(*centre(page.locator("[data-packet='accept s1 s2']")))
    expect(user.menu.locator("[data-message-fields]")).to_contain_text("x=7")
    user.item("stage-drop-message").click()
    expect(user.sentence).to_have_attribute("data-step", "event")
    assert user.run not in page.url
    expect(page.get_by_role("dialog")).to_have_count(0)
    user.next_until("chosen")
    assert "s2" not in user.sentence.locator("b").inner_text()
    user.button("follow-play").click()
    user.advance(3)
    expect(user.strip).to_have_count(0)
    expect(user.line().get_by_role("listitem").last).to_contain_text("✓")
    expect(page.locator(".dimmed")).to_have_count(0)
    assert axe_violations(page) == []


def test_lines_keep_the_users_subjects_among_traffic_and_after_a_reload(
    page: Page, server: ServerProcess
) -> None:
    urls: list[str] = []
    page.on("request", lambda request: urls.append(request.url))
    user = User(page, server)
    page.get_by_role("switch", name=text("ui-traffic")).click()
    user.advance(3)
    expect(user.line()).to_contain_text(text("follow-line-invite-consensus"))
    page.get_by_role("button", name=text("ui-cluster-add-task")).first.click()
    user.advance(4)
    user.write()
    user.advance(3)
    page.reload()
    learned = text("follow-paxos-learned", node="s1, s2, s3, s4 and s5", count=5, value="x=7", log="yes")
    expect(user.line().get_by_role("status")).to_have_text(learned)
    expect(user.line("task").locator("[aria-current]")).to_contain_text(text("follow-kubernetes-phase-3"))
    for width in (320, 1024, 1366):
        resize(page, width, 650)
        for line in (user.line(), user.line("task")):
            assert line.evaluate("(line) => line.scrollWidth <= line.clientWidth")
    assert [url for url in urls if "/follow?" in url] == []
    user.step_through(TASK, "task")
    expect(user.sentence).to_have_attribute("data-step", "task-sent")
    resize(page, 390, 750)
    expect(user.button("ui-lesson-next")).to_be_in_viewport(ratio=1)
    assert page.evaluate("document.scrollingElement.scrollWidth <= innerWidth")


def test_slow_motion_is_shared_can_be_skipped_and_stays_off(page: Page, server: ServerProcess) -> None:
    user = User(page, server)
    other = page.context.new_page()
    other.goto(page.url)
    skip, other_skip = (tab.get_by_role("button", name=text("ui-slow-motion-skip")) for tab in (page, other))
    user.write()
    expect(skip).to_be_visible()
    expect(other.locator("[data-step-line=consensus] p")).to_contain_text(text("follow-line-covered"))
    other_skip.click()
    expect(skip).to_have_count(0)
    user.advance(3)
    user.write("x=8")
    page.get_by_role("button", name=text("ui-slow-motion")).click()
    user.item("ui-slow-motion-off").click()
    expect(other_skip).to_have_count(0)
    page.reload()
    page.get_by_role("button", name=text("ui-transport-speed")).click()
    expect(user.item("ui-slow-motion-on")).to_be_visible()


def test_failed_condition_is_in_view_and_its_step_survives_another_language(
    page: Page, server: ServerProcess, shot: Shot
) -> None:
    user = User(page, server, "explore:raft")
    user.send("kill-node", node="s5")
    user.send("put-key", client="w1", key="x", value="7")
    user.advance(3)
    for kind in ("restart-node", "time-out-node"):
        user.send(kind, node="s5")
    user.step_through(text("follow-line-election", node="s5"))
    user.next_until("refused")
    failed, conclusion = (box_of(user.rule.locator(f"[data-state={state}]")) for state in ("fails", "taken"))
    assert failed["y"] + failed["height"] <= conclusion["y"] + 1
    shot(page, "follow-refused")
    page.get_by_role("button", name="中文").click()
    expect(user.rule).to_contain_text(text("rule-raft-vote-2", locale="zh"))
    expect(user.sentence).to_have_attribute("data-step", "refused")


def test_delivering_a_request_by_hand_leads_to_its_proposal(page: Page, server: ServerProcess) -> None:
    user = User(page, server)
    choose_delivery(page, "stage-delivery")
    user.write()
    user.press_step()
    expect(user.button("follow-play")).to_be_focused()
    page.locator("[data-deliver]").last.click()
    expect(user.sentence).to_have_attribute("data-step", "proposed")
