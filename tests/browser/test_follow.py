"""What a new user does on the stage with clicks alone: follow one thing, interfere with it, and read why."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.browser.boxes import box_of
from tests.browser.conftest import Shot
from tests.browser.messages import pattern, text
from tests.browser.stage import Stage, centre
from tests.support.accessibility import axe_violations
from tests.support.server import ServerProcess

pytestmark = pytest.mark.look(width=1366, height=650)
PROTOCOLS = pytest.mark.parametrize(
    ("scenario", "algorithm"), [("explore", "paxos"), ("explore:raft", "raft")]
)
STEPS_MAX = 80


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
        before = self.node(node).get_attribute("aria-label") or ""
        self.node(node).click()
        self.item(message_id).click()
        expect(self.node(node)).not_to_have_attribute("aria-label", before)

    @contextmanager
    def one_step(self) -> Iterator[None]:
        """Wait until the block's action has led to another step."""
        number = self.sentence.get_attribute("data-step-number") or ""
        yield
        expect(self.sentence).not_to_have_attribute("data-step-number", number)

    def interfere(self, message_id: str, *nodes: str) -> None:
        for node in nodes:
            with self.one_step():
                self.node(node).click()
                self.item(message_id).click()

    def write(self, request: str = "x=7") -> None:
        self.node("w1").click()
        self.menu.get_by_role("textbox").fill(request)
        self.menu.get_by_role("combobox").select_option("s1")
        self.menu.get_by_role("button", name=text("stage-write")).click()

    def step_through(self) -> None:
        self.button("follow-step-through").click()
        expect(self.sentence).to_have_attribute("data-step-number", "1")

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

    def store_on_a_minority(self) -> None:
        """Separate s1 and s5 from the others, write x=7, and crash both once they have stored it."""
        (x0, y0), (x1, y1) = self.between("s1", "s2"), self.between("s5", "s4")
        self.drag((x0, y0 - 10), (x1 - 25, y1 + 10))
        expect(self.page.locator(".replica.apart")).to_have_count(2)
        self.write()
        self.step_through()
        self.next_until("stored", "s5")
        self.expect_holders("x=7", "s1", "s5")
        self.interfere("ui-action-kill", "s1", "s5")

    def heal(self) -> None:
        with self.one_step():
            self.network.click()
            self.item("stage-heal-network").click()

    def expect_holders(self, label: str, *nodes: str) -> None:
        rows = self.page.locator("[data-log]", has=self.page.locator("[data-slot]", has_text=label))
        expect(rows).to_have_text([re.compile(rf"^\s*{node}") for node in nodes])


@pytest.mark.quick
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
    assert page.evaluate("document.scrollingElement.scrollHeight <= innerHeight")
    user.rule.get_by_role("button", name=text("rule-source")).click()
    expect(page.get_by_role("dialog")).to_contain_text("return ballot < self.promised")
    page.keyboard.press("Escape")
    user.next_until("chosen")
    user.next_until("learned")
    user.button("follow-play").click()
    expect(phases.last).to_contain_text("✓")
    expect(page.locator(".dimmed")).to_have_count(0)


def test_watching_is_not_interrupted(page: Page, server: ServerProcess) -> None:
    user = User(page, server)
    user.play()
    box = box_of(page.locator("[data-stage]"))
    user.write()
    expect(user.strip.get_by_role("listitem").last).to_contain_text("✓")
    expect(page.locator(".dimmed")).to_have_count(0)
    assert box_of(page.locator("[data-stage]")) == box
    assert server.request("GET", f"/api/v1/runs/{user.run}")["playing"]
    # Pause, so that the page does not change while axe checks it.
    server.set_playback(user.run, playing=False)
    expect(page.get_by_role("button", name=text("ui-play"), exact=True)).to_be_visible()
    assert axe_violations(page) == []


@PROTOCOLS
def test_chosen_replica_becomes_the_leader(
    page: Page, server: ServerProcess, scenario: str, algorithm: str
) -> None:
    user = User(page, server, scenario)
    user.act("stage-time-out", "s3")
    user.step_through()
    user.next_until("granted")
    expect(user.rule).to_have_attribute("data-rule", "raft-vote" if algorithm == "raft" else "paxos-promise")
    user.next_until("elected", "s3")
    user.next_until("chosen")
    expect(page.locator("[data-replica=s3]")).to_have_attribute("data-state", "leader")


@PROTOCOLS
def test_write_on_a_minority_is_overwritten(
    page: Page, server: ServerProcess, scenario: str, algorithm: str
) -> None:
    user = User(page, server, scenario)
    user.store_on_a_minority()
    user.interfere("stage-time-out", "s4")
    user.next_until("lost")
    expect(user.sentence).to_contain_text(
        pattern(f"follow-{algorithm}-lost", other=..., slot=..., value="x=7")
    )
    user.heal()
    user.interfere("ui-action-restart", "s5")
    user.next_until("overwritten" if algorithm == "raft" else "superseded", "s5")
    user.expect_holders("x=7", "s1")


def test_replica_loses_an_election_because_of_its_log(page: Page, server: ServerProcess, shot: Shot) -> None:
    user = User(page, server, "explore:raft")
    user.act("ui-action-kill", "s5")
    user.write()
    user.step_through()
    user.next_until("chosen")
    user.act("ui-action-restart", "s5")
    user.act("stage-time-out", "s5")
    expect(user.strip).to_contain_text(text("follow-election-of", node="s5"))
    expect(user.sentence).to_have_attribute("data-step", "campaign")
    user.next_until("refused")
    values = dict.fromkeys(("lastLogIndex", "lastLogTerm", "ownIndex", "ownTerm"), ...)
    expect(user.sentence).to_contain_text(pattern("rule-raft-vote-2-no", **values))
    expect(user.rule.locator("[data-state=fails]")).to_contain_text(text("rule-raft-vote-2"))
    shot(page, "follow-refused")
    user.next_until("cannot-win")
    expect(user.button("ui-lesson-next")).to_be_disabled()


def test_task_is_followed_to_its_node(page: Page, server: ServerProcess, shot: Shot) -> None:
    user = User(page, server)
    page.get_by_role("button", name=text("ui-cluster-add-task")).click()
    user.step_through()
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
    expect(page.locator("[data-task]:not(.dimmed)")).to_have_text(["C"])


def test_figure_8_is_built_with_clicks(page: Page, server: ServerProcess, shot: Shot) -> None:
    user = User(page, server, "explore:raft")
    # The paper's S2 and S5 are s5 and s2 here. (a) The entry reaches only s5.
    user.store_on_a_minority()
    # (b) s2 is elected, and stores another entry at that index.
    user.interfere("stage-time-out", "s2")
    user.next_until("elected", "s2")
    user.interfere("ui-action-kill", "s3", "s4")
    user.next_until("rival-stored", "s2")
    user.interfere("ui-action-kill", "s2")
    user.next_until("gave-up")
    # (c) s1 is elected in term 3, and copies the entry to a majority without committing it.
    user.heal()
    user.interfere("ui-action-restart", "s1", "s3", "s5")
    user.interfere("stage-time-out", "s1", "s1")
    user.next_until("elected", "s1")
    user.interfere("ui-action-kill", "s5")
    user.next_until("stored", "s3")
    user.expect_holders("x=7", "s1", "s3", "s5")
    shot(page, "follow-figure-8")
    # (d) s2 is elected in term 4, and overwrites it.
    user.interfere("ui-action-kill", "s1")
    user.interfere("ui-action-restart", "s2", "s4", "s5")
    user.interfere("stage-time-out", "s2", "s2")
    user.next_until("elected", "s2")
    user.next_until("overwritten")
    user.next_until("overwritten")
    user.expect_holders("x=7", "s1")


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


def test_single_decree_has_its_rule_in_the_strip(page: Page, server: ServerProcess, shot: Shot) -> None:
    user = User(page, server, "single-decree")
    user.node("p1").click()
    user.item("ui-decree-propose", value="blue").click()
    user.step_through()
    user.next_until("granted")
    expect(user.rule).to_contain_text(text("rule-paxos-promise-then"))
    shot(page, "follow-decree")
    user.next_until("learned")


def test_phone_steps_through_a_write(browser: Browser, server: ServerProcess, shot: Shot) -> None:
    with browser.new_context(
        viewport={"width": 390, "height": 750}, has_touch=True, is_mobile=True
    ) as context:
        user = User(context.new_page(), server)
        user.write()
        user.step_through()
        user.next_until("stored")
        expect(user.button("ui-lesson-next")).to_be_in_viewport(ratio=1)
        assert user.page.evaluate("document.scrollingElement.scrollWidth <= innerWidth")
        shot(user.page, "follow-phone")


def test_viewer_follows_a_cell_without_pausing_the_run(page: Page, tmp_path: Path) -> None:
    server = ServerProcess(
        tmp_path,
        {"SYNOD_TOKEN_DRIVE": "drive-token", "SYNOD_TOKEN_WATCH": "watch-token", "SYNOD_SCENARIO": "explore"},
    )
    server.start()
    try:
        page.goto(f"{server.url}/?token=watch-token&view=overview&lang=zh")
        page.locator("[data-log=s2] [data-slot][data-cell=committed]", has_text="y=4").click()
        page.get_by_role("menuitem", name=text("grid-follow", locale="zh")).click()
        expect(page.locator("[data-step]")).to_have_attribute("data-step", "proposed")
        page.get_by_role("button", name=text("ui-lesson-next", locale="zh")).click()
        expect(page.locator("[data-rule]")).to_contain_text(text("rule-paxos-accept-then", locale="zh"))
        page.get_by_role("button", name=text("follow-play", locale="zh")).click()
        expect(page.get_by_role("button", name=text("ui-pause", locale="zh"), exact=True)).to_be_visible()
        page.goto("about:blank")
    finally:
        server.kill()
