"""What a new user does on the stage with clicks alone: follow one thing, interfere with it, and read why."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.boxes import box_of, resize
from tests.browser.conftest import Shot
from tests.browser.messages import pattern, text
from tests.browser.stage import Stage, centre, choose_delivery
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess
from tests.support.web_service import deployment, manifest, service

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

    def act(self, message_id: str, node: str) -> None:
        """Choose an action in a node's menu, and wait for its effect on the node."""
        before = self.node(node).get_by_role("img").get_attribute("aria-label") or ""
        self.node(node).click()
        self.item(message_id).click()
        expect(self.node(node)).not_to_have_accessible_name(before)

    @contextmanager
    def one_step(self) -> Iterator[None]:
        """Wait until the block's action has led to another step."""
        number = self.sentence.get_attribute("data-step-number") or ""
        yield
        expect(self.sentence).not_to_have_attribute("data-step-number", number)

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

    def next_until(self, code: str, node: str = "") -> None:
        """Press Next until the step has this code, and starts with this node's name."""
        for _ in range(STEPS_MAX):
            with self.one_step():
                self.button("ui-lesson-next").click()
            if self.sentence.get_attribute("data-step") == code and self.sentence.inner_text().startswith(
                node
            ):
                return
        raise AssertionError(f"no step {code} of {node}")


def test_write_is_followed_through_the_five_steps(page: Page, server: ServerProcess, shot: Shot) -> None:
    user = User(page, server)
    user.write()
    user.step_through()
    phases = user.strip.get_by_role("listitem")
    expect(phases).to_contain_text([text(f"follow-paxos-phase-{number}") for number in range(1, 6)])
    user.next_until("stored")
    expect(phases.nth(2)).to_have_attribute("aria-current", "step")
    expect(user.rule.locator("[data-state=taken]")).to_have_text(text("rule-paxos-accept-then"))
    expect(page.locator("[data-slot] .dimmed").first).to_be_visible()
    shot(page, "follow-write")
    assert axe_violations(page) == []
    assert page.evaluate("document.scrollingElement.scrollHeight <= innerHeight")
    user.rule.get_by_role("button", name=text("rule-source")).click()
    expect(page.get_by_role("dialog")).to_contain_text("return ballot < self.promised")
    page.keyboard.press("Escape")
    user.next_until("chosen")
    user.next_until("learned")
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


def test_replica_loses_an_election_because_of_its_log(page: Page, server: ServerProcess, shot: Shot) -> None:
    user = User(page, server, "explore:raft")
    user.act("ui-action-kill", "s5")
    user.write()
    user.step_through()
    user.next_until("chosen")
    user.act("stage-restart-time-out", "s5")
    user.button("follow-close").click()
    user.press_step(text("follow-line-election", node="s5"))
    expect(user.strip).to_contain_text(text("follow-election-of", node="s5"))
    expect(user.sentence).to_have_attribute("data-step", "campaign")
    user.next_until("refused")
    values = dict.fromkeys(("lastLogIndex", "lastLogTerm", "ownIndex", "ownTerm"), ...)
    expect(user.sentence).to_contain_text(pattern("rule-raft-vote-2-no", **values))
    expect(user.rule.locator("[data-state=fails]")).to_contain_text(text("rule-raft-vote-2"))
    failed, conclusion = (box_of(user.rule.locator(f"[data-state={state}]")) for state in ("fails", "taken"))
    assert failed["y"] + failed["height"] <= conclusion["y"] + 1
    shot(page, "follow-refused")
    user.next_until("cannot-win")
    expect(user.button("ui-lesson-next")).to_be_disabled()


def test_task_is_followed_to_its_node(page: Page, server: ServerProcess, shot: Shot) -> None:
    user = User(page, server)
    page.get_by_role("button", name=text("ui-cluster-add-task")).click()
    user.step_through(TASK, "task")
    phases = user.strip.get_by_role("listitem")
    expect(phases).to_contain_text([text(f"follow-kubernetes-phase-{number}") for number in range(1, 5)])
    user.next_until("picked")
    node = user.rule.locator("[data-state=taken] b").inner_text().strip()
    shot(page, "follow-task")
    user.next_until("started")
    expect(user.sentence).to_contain_text(
        text("follow-started", node=node, value=text("follow-task", name="C"))
    )
    user.next_until("reported")
    expect(page.locator("[data-task]:not(.dimmed) b")).to_have_text(["C"])
    resize(page, 390, 750)
    expect(user.button("ui-lesson-next")).to_be_in_viewport(ratio=1)
    assert page.evaluate("document.scrollingElement.scrollWidth <= innerWidth")


def test_a_node_failure_is_followed_but_does_not_displace_a_task(page: Page, server: ServerProcess) -> None:
    user = User(page, server)
    node = page.locator("[data-compute][data-tasks='1']").first.get_attribute("data-compute") or ""
    page.get_by_role("button", name=text("ui-cluster-add-task")).click()
    user.choose(node, "ui-action-kill")
    user.step_through(TASK, "task")
    expect(user.sentence).to_have_attribute("data-step", "task-sent")
    expect(user.rule).to_have_count(0)
    user.button("follow-close").click()
    user.choose(node, "ui-task-follow")
    expect(user.rule).to_have_attribute("data-rule", "node-lifecycle")
    user.next_until("pods-evicted")
    expect(user.rule.locator("[data-state=taken]")).to_have_text(text("rule-eviction-then"))
    user.next_until("pods-created")
    expect(user.sentence).to_contain_text(
        text("follow-pods-created", pods=text("follow-pod", name="D"), is_task=False)
    )
    user.next_until("node-replaced")


def test_interfering_at_an_earlier_step_continues_in_a_branch(page: Page, server: ServerProcess) -> None:
    user = User(page, server)
    user.write()
    user.step_through()
    user.next_until("proposed")
    page.keyboard.press("PageDown")
    expect(user.sentence).to_have_attribute("data-step", "stored")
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


def test_read_is_followed_in_either_language_and_listed_in_events(page: Page, server: ServerProcess) -> None:
    user = User(page, server)
    user.node("w1").click()
    user.menu.get_by_role("button", name=text("stage-read")).click()
    user.step_through(text("follow-line-read-key", key="x"))
    user.next_until("read")
    page.locator("[data-view-menu]").click()
    page.get_by_text("中文", exact=True).click()
    expect(user.sentence).to_contain_text("x 的值是 1")
    page.goto(f"{server.url}/r/{user.run}?side=events&lang=en")
    expect(page.get_by_role("group", name=text("ui-events-title"))).to_contain_text("read of x")


@pytest.mark.console_errors("409")
@pytest.mark.parametrize(("code", "offer"), [("run-other-code", "branch"), ("run-not-followed", "fresh")])
def test_refusal_offers_a_run_that_can_be_followed(
    page: Page, server: ServerProcess, code: str, offer: str
) -> None:
    user = User(page, server)
    refusal = {"error": {"code": code, "sentence": "Refused", "fields": {}}}
    page.route(f"**/runs/{user.run}/follow?*", lambda route: route.fulfill(status=409, json=refusal))
    user.node("s1").click()
    user.item("stage-follow-election").click()
    user.button(f"follow-{offer}").click()
    page.wait_for_url(lambda url: user.run not in url)
    if offer == "branch":
        expect(user.sentence).to_have_attribute("data-step", "campaign")
    else:
        expect(user.strip).to_have_count(0)


def test_delivering_a_request_by_hand_leads_to_its_proposal(page: Page, server: ServerProcess) -> None:
    user = User(page, server)
    choose_delivery(page, "stage-delivery")
    user.write()
    user.press_step()
    expect(user.button("follow-play")).to_be_focused()
    page.locator("[data-deliver]").last.click()
    expect(user.sentence).to_have_attribute("data-step", "proposed")


def test_failed_request_is_followed_without_the_schedulers_verdicts(
    page: Page, server: ServerProcess
) -> None:
    user = User(page, server)
    user.send("submit-manifest", manifest=manifest(service(), deployment(1)))
    user.advance(10)
    user.send("set-requests", service="web", rate=60, queue=2)
    user.advance(3)
    user.emphasise("kubernetes")
    page.get_by_title(text("service-follow")).click()
    expect(user.sentence).to_have_attribute("data-step-number", "1")
    expect(page.locator("[data-stage] .compute [data-note=chosen]")).to_have_count(0)
