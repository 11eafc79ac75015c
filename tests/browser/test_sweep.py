"""Every step of every lesson and demo, and seeded moments of faulty runs. CI visits every kind of layout.

At each one, the screen has no placeholder and no clipped or overlapping text, and its parts agree on who leads.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from pathlib import Path
from random import Random
from typing import Any

import pytest
from msgspec.structs import asdict
from playwright.sync_api import Page, expect

from app.scenarios import load_shipped
from app.teaching.challenges.challenge import builtin_challenges
from app.teaching.demos.library import known_demos
from app.teaching.lessons.library import builtin_lessons
from app.teaching.script.schema import Step, localize
from app.world.scenario import to_plain
from tests.browser.boxes import MEASURE, resize
from tests.browser.conftest import NewRun, Shot
from tests.browser.messages import pattern, text
from tests.browser.settling import caught_up, settled, shown_run
from tests.patience import eventually
from tests.support.seeds import wide
from tests.support.server import ServerProcess

CHECK = Path(__file__).with_name("sweep.js").read_text()
LESSONS = {file.lesson.id: file.lesson for file in builtin_lessons()}
LAPTOP, PROJECTOR, DESKTOP, PHONE = (1366, 650), (1280, 720), (1920, 1080), (390, 750)
TALL_PHONE = (390, 780)
MOMENTS = 3
STAGE_PROBLEMS = """() => {
    const layers = document.querySelector('.cluster .layers');
    const discs = [...layers.querySelectorAll('.disc')].map((disc) => disc.getBoundingClientRect());
    const touches = (a) => discs.some((b) => a !== b && Math.hypot(a.x - b.x, a.y - b.y) < a.width);
    return [
        layers.scrollHeight > layers.clientHeight + 2 && 'part of the stage is out of view',
        discs.some(touches) && 'nodes overlap',
        layers.querySelector('[data-region]:not(:has(text))') && 'a region has no name',
    ].filter(Boolean);
}"""
CHOSEN, ROOMS = "[data-note=chosen]", "[data-note]:text-matches('[0-9] free')"
READS, POD_STAGE = "[data-requests=w2] [data-outcome]", ".cluster [aria-current=step]"
DRAWINGS = {
    "linearizability": {
        "A newer write": {READS: 1, "[data-client=w2][data-activity=idle]": 1},
        "Waiting instead of guessing": {f"{READS}:has-text('(stale)')": 1, f"{READS}:has-text('waits')": 1},
        "The right answer, later": {READS: 3, f"{READS}:has-text('read x: 2')": 1},
    },
    "tasks-and-nodes": {
        "Schedule": {
            f"{POD_STAGE}:has-text('Schedule')": 1,
            "[data-note=filtered]": 2,
            CHOSEN: 0,
        },
        "Schedule: score": {ROOMS: 4, CHOSEN: 1},
        "Schedule: bind": {".cluster .log": 1, ".task.highlighted.starting": 1},
        "Run": {f"{POD_STAGE}:has-text('Run')": 1, ".task.highlighted.running": 1},
    },
    # The stage must not answer the step's question.
    "raft-replication": {
        "The logs diverge": {".cluster:has-text('x=2'):not(:has-text('overwritten'))": 1},
        "Who can lead now?": {".cluster:has-text('z=3'):not(:has-text('too old'))": 1},
    },
    "a-node-dies": {
        "The lease runs out": {".cluster:has-text('unreachable'):not(:has-text('evicts in'))": 1}
    },
}
"""By lesson and step title: how many elements match each selector."""
LESSONS_IN_CI = (
    *DRAWINGS,
    "parts",  # No protocol terms.
    "a-vote",  # Single-decree Paxos.
    "log-with-holes",  # Multi-Paxos.
    "unequal-pods",  # Requests to a Service.
    "measure-it",  # The tiles of the properties.
    "scale-and-regions",  # Charts and regions.
    "why-a-majority:zh",
)
SAMPLE = "-sample"
"""Marks a case that checks only the steps that add to its lesson's layouts. static/checks/steps reads every step."""
DEMOS_IN_CI = (
    "add-a-replica",  # Spare replicas.
    "cut-the-network-in-two",  # A partition.
    "duelling-proposers",  # Single-decree Paxos.
    "grow-and-shrink",  # Node pools.
    "preempt-with-a-budget",  # Waiting pods.
    "raft-figure-8-bug",  # A violation.
    "serve-more-load",  # An autoscaled workload.
    "kill-the-leader:zh",
)
CHALLENGES_IN_CI = (
    "two-faults",  # Buttons for replicas.
    "through-the-storm:zh",  # Buttons for repairs.
    "make-room",  # Buttons for compute nodes.
    "wrong-probe:zh",  # Troubleshooting.
)


def cases(in_ci: Sequence[str], others: Iterable[str]) -> pytest.MarkDecorator:
    """Set `case` to each `ID` or `ID:LANGUAGE`. The others repeat the layouts of those in CI with other texts."""
    return pytest.mark.parametrize("case", wide(dict.fromkeys((*in_ci, *others)), in_ci=len(in_ci)))


def id_and_language(case: str) -> tuple[str, str]:
    name, _, language = case.partition(":")
    return name, language or "en"


def layout_of(step: Step) -> set[tuple[str, object]]:
    """Return a step's panel, its view and its kinds of highlight, and whether it is a question or an exercise."""
    fields = asdict(step.look) | {"ask": step.ask, "exercise": step.exercise}
    return {(field, value if field in ("panel", "view") else bool(value)) for field, value in fields.items()}


def test_lessons_in_ci_show_every_panel_and_kind_of_highlight() -> None:
    def kinds(lessons: Iterable[str]) -> set[tuple[str, object]]:
        return {kind for lesson in lessons for step in LESSONS[lesson].steps for kind in layout_of(step)}

    assert kinds(LESSONS.keys() & LESSONS_IN_CI) == kinds(LESSONS)


def leader_words(language: str) -> dict[str, str]:
    """Return the texts by which sweep.js recognises statements about the leader."""
    leaderless = (
        re.escape(text("ui-overview-starting", locale=language)),
        re.escape(text("ui-health-no-leader", locale=language, span="")),
        pattern("ui-health-down", locale=language, span=..., quorum=...).pattern,
    )
    leads = pattern("ui-overview-leader", locale=language, node=re.compile(r"(\w+)")).pattern
    return {"leads": leads, "leaderless": "|".join(leaderless)}


class Screen:
    """A page, and the problems found on it."""

    def __init__(self, page: Page, server: ServerProcess, shot: Shot) -> None:
        self.page, self.server, self.shot = page, server, shot
        self.language = "en"
        self.problems: dict[str, str] = {}

    def open(self, address: str, size: tuple[int, int], language: str = "en") -> None:
        self.language = language
        resize(self.page, *size)
        self.page.goto(f"{self.server.url}{address}&lang={language}")
        self.page.evaluate(f"{MEASURE}\n{CHECK}")

    def check(self, moment: str, *scripts: str) -> None:
        found = settled(self.page).evaluate("(words) => screenFaults(words)", leader_words(self.language))
        found += [problem for script in scripts for problem in self.page.evaluate(script)]
        for problem in found:
            self.problems.setdefault(problem, moment)
        if found:
            self.shot(self.page, f"sweep-{moment}-{self.language}")

    def check_run(self, run: str, moment: str) -> None:
        caught_up(self.page, self.server, run)
        self.check(moment)

    def assert_clean(self) -> None:
        assert not self.problems, "\n".join(f"{at}: {problem}" for problem, at in self.problems.items())


@pytest.fixture
def screen(page: Page, server: ServerProcess, shot: Shot) -> Screen:
    return Screen(page, server, shot)


def expect_subjects(page: Page, look: dict) -> None:
    for node in look["machine"]:
        expect(page.locator(f".cluster [data-node={node}] .highlighted")).to_be_visible()
    # On a phone, the operations take the place of the log.
    if look["slot"] and look["panel"] != "operations":
        expect(page.locator(f".cluster [data-slot='{look['slot']}'] .slot").first).to_be_visible()
    if look["property"]:
        expect(page.locator(f".highlighted[data-property={look['property']}]")).to_be_in_viewport()
    if look["chart"]:
        values = [str(bar["value"]) for bar in look["chart"]["bars"]]
        expect(page.locator(".cluster .chart td")).to_have_text(values)


# With reduced motion, the next step is a seek instead of a replay.
@pytest.mark.look(reduced_motion="reduce")
@cases(
    [case + SAMPLE for case in LESSONS_IN_CI],
    (*LESSONS, *LESSONS_IN_CI, "raft-replication:zh", "tasks-and-nodes:zh"),
)
def test_every_lesson_step(screen: Screen, server: ServerProcess, case: str) -> None:
    is_sample, case = case.endswith(SAMPLE), case.removesuffix(SAMPLE)
    seen: set[tuple[str, object]] = set()
    lesson, language = id_and_language(case)
    page, size = screen.page, LAPTOP
    drawings = dict(DRAWINGS.get(lesson, {})) if language == "en" else {}
    screen.open(f"/?lesson={lesson}", size, language)
    shown_run(page)
    steps = server.request("GET", f"/api/v1/lessons/{lesson}")["steps"]
    for number, step in enumerate(steps, 1):
        if number > 1:
            page.keyboard.press("PageDown")
        position = text("ui-lesson-step", locale=language, step=number, steps=len(steps))
        expect(page.locator(".lesson[data-phase=step]")).to_contain_text(position)
        layout = layout_of(LESSONS[lesson].steps[number - 1])
        if is_sample and layout <= seen and localize(step["title"], "en") not in drawings:
            continue
        seen |= layout
        # A step starts at the size at which the previous one ended.
        for resizes in (False, True) if language == "en" else (False,):
            if resizes:
                size = TALL_PHONE if size == LAPTOP else LAPTOP
                resize(page, *size)
            screen.check(f"{lesson} step {number}, {size[0]} px", STAGE_PROBLEMS)
            expect_subjects(page, step["look"])
            counts = drawings.pop(localize(step["title"], "en"), {}) if size == LAPTOP else {}
            assert {selector: page.locator(selector).count() for selector in counts} == counts
    assert not drawings, "no step has these titles"
    screen.assert_clean()


@cases(DEMOS_IN_CI, known_demos())
@pytest.mark.look(reduced_motion="reduce")
def test_every_demo_caption(screen: Screen, server: ServerProcess, case: str) -> None:
    demo, language = id_and_language(case)
    screen.open(f"/?demo={demo}&view=present", PROJECTOR, language)
    shown_run(screen.page)
    steps = server.request("GET", f"/api/v1/lessons/demo:{demo}")["talk"]["steps"]
    for number, step in enumerate(steps, 1):
        # A text slide draws its lines as paragraphs and lists.
        lines = [line.removeprefix("- ") for line in localize(step["caption"], language).splitlines() if line]
        caption = re.compile(r"^\s*" + r"[\s•]*".join(map(re.escape, lines)) + r"\s*$")
        expect(screen.page.locator(".demo .caption")).to_have_text(caption)
        screen.check(localize(step["caption"], "en")[:40])
        if step.get("actions"):  # The key would perform one.
            screen.open(f"/?demo={demo}&view=present&step={number + 1}", PROJECTOR, language)
        else:
            screen.page.keyboard.press("PageDown")
    screen.assert_clean()


def scenario_with(protocol: str, replicas: int) -> dict[str, Any]:
    """Return a built-in scenario with this many replicas or acceptors."""
    leaderless = protocol == "singledecree"
    scenario = to_plain(load_shipped("single-decree" if leaderless else f"intro:{protocol}"))
    prefix = "a" if leaderless else "s"
    names = [f"{prefix}{number + 1}" for number in range(replicas)]
    others = [one for one in scenario["machines"] if not re.fullmatch(rf"{prefix}\d+", one["node"])]
    storage = [{"node": name, "role": "storage", "zone": "abc"[at % 3]} for at, name in enumerate(names)]
    scenario["consensus"] |= {"acceptors": names} if leaderless else {}
    return scenario | {"machines": storage + others}


@pytest.mark.parametrize(
    ("protocol", "replicas", "view", "size", "language"),
    [
        ("multipaxos", 1, "overview", LAPTOP, "en"),
        ("multipaxos", 5, "panels", DESKTOP, "zh"),
        ("multipaxos", 5, "overview", PHONE, "en"),
        ("raft", 9, "present", PROJECTOR, "zh"),
        ("raft", 15, "overview", LAPTOP, "en"),
        ("raft", 7, "panels&panel=state", LAPTOP, "zh"),
        ("singledecree", 11, "overview", LAPTOP, "zh"),  # With proposers and learners, 15 storage nodes.
    ],
    ids=lambda value: str(value[0]) if isinstance(value, tuple) else None,
)
def test_seeded_moments_of_a_faulty_run(
    screen: Screen,
    server: ServerProcess,
    protocol: str,
    replicas: int,
    view: str,
    size: tuple[int, int],
    language: str,
) -> None:
    body = {"scenario_yaml": json.dumps(scenario_with(protocol, replicas)), "seed": replicas}
    run = server.create_run(**body)
    at_s, random = 12.0, Random(f"{protocol} {replicas} {view}")
    server.play_to(run, at_s)
    work = [{"type": "submit-tasks", "count": 20, "duration_ms": 20_000}]
    if protocol == "singledecree":
        work = [{"type": "propose-value", "node": node, "value": node} for node in ("p1", "p2")]
    together = {"type": "together", "commands": [*work, {"type": "set-nemesis", "per_1000_s": 600}]}
    server.request("POST", f"/api/v1/runs/{run}/commands", {"id": "faults", "command": together})
    screen.open(f"/r/{run}?view={view}", size, language)
    for _ in range(MOMENTS):
        at_s = round(at_s + random.uniform(1, 9), 1)
        server.play_to(run, at_s)
        screen.check_run(run, f"{protocol} {replicas} at {at_s} s")
    screen.assert_clean()


@cases(CHALLENGES_IN_CI, builtin_challenges())
def test_every_challenge(screen: Screen, server: ServerProcess, case: str) -> None:
    challenge, language = id_and_language(case)
    run = server.request("POST", f"/api/v1/challenges/{challenge}/open", {})["run"]
    server.set_playback(run, playing=False)
    screen.open(f"/r/{run}?view=overview", LAPTOP, language)
    screen.check_run(run, challenge)
    screen.assert_clean()


def test_a_branch_and_the_list_of_runs(screen: Screen, server: ServerProcess, new_run: NewRun) -> None:
    run = new_run("intro:raft")
    kill = {"id": "kill", "command": {"type": "kill-node", "node": "s1"}}
    server.request("POST", f"/api/v1/runs/{run}/commands", kill)
    server.play_to(run, 20)
    at_seq = server.request("GET", f"/api/v1/runs/{run}")["head_seq"] - 50
    branch = server.request("POST", f"/api/v1/runs/{run}/branch", {"at_seq": at_seq})["run"]
    eventually(lambda: server.request("GET", f"/api/v1/runs/{branch}")["rebuilding"] is None, "the branch")
    server.play_to(branch, 25)
    screen.open(f"/r/{branch}?view=overview", PHONE)
    screen.check_run(branch, "branch")
    screen.open("/runs?", PHONE)
    expect(screen.page.locator(f'[data-run="{branch}"]')).to_be_visible()
    screen.check("runs")
    screen.assert_clean()


def test_sweep_finds_each_kind_of_problem(screen: Screen, run: str) -> None:
    screen.open(f"/r/{run}?view=overview", LAPTOP)
    page = screen.page
    shown_run(page)
    page.locator("[data-state=leader]").evaluate("(node) => (node.dataset.state = 'follower')")
    page.locator("h2").first.evaluate(
        "(h2) => { h2.textContent = 'put {$arg1}'; h2.style = 'width: 20px; overflow: hidden; white-space: pre'; }"
    )
    found = page.evaluate("(words) => screenFaults(words)", leader_words("en"))
    assert {problem.partition(":")[0] for problem in found} >= {"placeholder", "cut", "leader"}
