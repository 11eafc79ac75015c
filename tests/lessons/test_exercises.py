"""Every exercise in the course accepts its solution, and rejects wrong attempts."""

from __future__ import annotations

import re
from pathlib import Path

import msgspec
import pytest
import yaml
from click.testing import CliRunner
from msgspec.structs import replace

from app.cli.lesson import lesson as lesson_command
from app.teaching.lessons import attempt, builtin_lessons, recorder
from app.teaching.lessons.allowed import is_allowed
from app.teaching.lessons.attempt import AttemptResult, check_attempt
from app.teaching.lessons.lesson import parse_lesson
from app.teaching.lessons.recorder import record_lesson
from app.teaching.lessons.shortcuts import find_shortcuts
from app.teaching.script.errors import ScriptError
from app.teaching.script.schema import Step
from app.vocabulary.ids import MS, SECOND
from app.world.replay import ReplayCache
from tests.support.recorded_lessons import recording_of
from tests.support.seeds import wide

WRONG = yaml.safe_load((Path(__file__).parent / "wrong_attempts.yaml").read_text("utf-8"))
each = pytest.mark.parametrize("file", builtin_lessons(), ids=lambda file: file.lesson.id)


def with_steps(file, steps):
    return replace(file, lesson=replace(file.lesson, steps=steps))


def up_to_exercise(file):
    index = next(index for index, step in enumerate(file.lesson.steps) if step.goals)
    return with_steps(file, file.lesson.steps[: index + 1])


def recorded_exercise(file):
    return next(step for step in recording_of(file.lesson.id).steps if step.check)


def checked(file, start, commands, until_us):
    replays = ReplayCache(1)
    while (result := check_attempt(file, start, commands, until_us, replays)).state == "checking":
        pass
    return result


def attempted(file, steps, rest_s=25, recording=None):
    """Check the attempt that `steps` make in place of the solution."""
    file = up_to_exercise(file)
    *before, exercise = file.lesson.steps
    played = [*before, replace(exercise, goals=[], ask=""), *msgspec.convert(steps, list[Step])]
    run = record_lesson(with_steps(file, played))
    return checked(
        file, (recording or record_lesson(file)).exercises[0], run.commands, run.until_us + rest_s * SECOND
    )


@pytest.mark.sweep
@each
@pytest.mark.parametrize("pause_ms", wide([200, 500, 2_000], in_ci=1))
def test_solution_passes_at_any_pace_with_the_same_outcome(file, pause_ms, monkeypatch):
    file, right = up_to_exercise(file), recorded_exercise(file).question.right
    monkeypatch.setattr(recorder, "MOVE_PAUSE_US", pause_ms * MS)
    run = record_lesson(file)
    step = run.steps[-1]
    expected = AttemptResult("solved", [goal.met_us for goal in step.check.goals])
    assert checked(file, run.exercises[0], run.commands, run.until_us) == expected
    assert step.question.right == right


@pytest.mark.sweep
@each
def test_omitting_reordering_or_hurrying_the_solution_does_not_pass(file):
    assert [str(shortcut) for shortcut in find_shortcuts(file, recording_of(file.lesson.id))] == []


@pytest.mark.sweep
@pytest.mark.parametrize("wrong", WRONG, ids=lambda wrong: wrong["lesson"])
def test_attempt_that_misses_the_point_does_not_pass(wrong):
    file = next(file for file in builtin_lessons() if file.lesson.id == wrong["lesson"])
    result = attempted(file, wrong["steps"], recording=recording_of(file.lesson.id))
    assert (result.state, len(result.met_us)) == (wrong["state"], wrong["met"])


@pytest.mark.sweep
@each
def test_buttons_offer_every_command_of_the_solution(file):
    def button(command):
        """One button both kills and restarts a node."""
        return command | {"type": command["type"].replace("restart-", "kill-")}

    check = recorded_exercise(file).check
    if not check.actions:
        on_cards = {"set-requests", "scale-object", "restart-rollout", "submit-manifest"}
        assert {move["command"]["type"] for goal in check.goals for move in goal.solution} <= on_cards
        return
    offered = [button(command) for command in check.actions]
    assert [
        move for goal in check.goals for move in goal.solution if button(move["command"]) not in offered
    ] == []


LESSON = """
format: 1
id: small
title: Small
about: Small.
cluster: {protocol: raft, replicas: 3, workload: {per_1000_s: 1000}}
steps:
  - say: Ready.
    until: {leader: true}
    let: {one: $follower, two: $last_follower}
"""
KILL, RESTART = ({"do": {"type": kind, "node": "$one"}} for kind in ("kill-node", "restart-node"))
SOLUTION = "solution: {type: kill-node, node: $one}"


def lesson(*goals, fields="exercise: Try."):
    lines = [
        f"    {fields}",
        "    goals:" if goals else "",
        *(f"      - {{say: Goal, {goal}}}" for goal in goals),
    ]
    return parse_lesson(LESSON + "\n".join(lines), "small.yaml")


@pytest.mark.parametrize("goal", ["for_s: 6", "when: {served: 6}"])
def test_progress_counts_only_while_its_conditions_hold(goal):
    file = lesson(f"while: {{down: $one}}, {goal}, {SOLUTION}")
    interrupted = [KILL, {"rest_s": 2}, RESTART, {"rest_s": 15}, KILL]
    assert attempted(file, interrupted, rest_s=1).state == "open"
    assert attempted(file, interrupted, rest_s=15).state == "solved"


def test_goals_are_met_in_order():
    file = lesson(
        f"when: {{down: $one}}, {SOLUTION}", "when: {all_up: true}, solution: {type: heal-everything}"
    )
    met = [len(attempted(file, steps, rest_s=0).met_us) for steps in ([], [KILL], [KILL, RESTART])]
    assert met == [0, 1, 2]


def test_goal_that_held_before_its_turn_counts_only_when_it_is_reached_again():
    kill_other, restart_other = ({"do": {**step["do"], "node": "$two"}} for step in (KILL, RESTART))
    file = lesson(
        f"when: {{down: $one}}, {SOLUTION}", f"when: {{down: $two}}, {SOLUTION.replace('one', 'two')}"
    )
    early = attempted(file, [kill_other, KILL], rest_s=5)
    assert (early.state, len(early.met_us), early.turn.early) == ("open", 1, True)
    assert attempted(file, [kill_other, KILL, restart_other, kill_other], rest_s=0).state == "solved"


def test_goal_that_the_solution_meets_together_with_the_previous_one_needs_no_turn():
    file = lesson(f"when: {{down: $one}}, {SOLUTION}", "when: {up: 2}")
    assert attempted(file, [KILL], rest_s=0).state == "solved"


def test_timed_goal_reports_its_start_and_its_interruption():
    file = lesson(f"while: {{down: $one}}, for_s: 6, {SOLUTION}")
    turns = [attempted(file, steps, 0).turn for steps in ([], [KILL], [KILL, {"rest_s": 2}, RESTART])]
    progress = [(turn.since_us is not None, round(turn.interrupted_us / SECOND)) for turn in turns]
    assert progress == [(False, 0), (True, 0), (False, 2)]


def test_mistake_ends_the_attempt_with_its_reason():
    mistake = "mistakes: [{say: '{two} is down.', when: {down: $two}}]"
    file = lesson(f"when: {{down: $one}}, {SOLUTION}, {mistake}")
    result = attempted(file, [{"do": {"type": "kill-node", "node": "$two"}}, KILL], rest_s=0)
    assert (result.state, result.met_us) == ("failed", [])
    assert re.fullmatch(r"s\d is down.", result.mistake["zh"])


@pytest.mark.parametrize(
    ("goals", "warning"),
    [
        (["when: {served: 3}, " + SOLUTION], "doing nothing"),
        (["when: {down: $one}, solution: {type: kill-node, each: [$two, $one], node: $each}"], "without this"),
        ([f"when: {{down: $one}}, {SOLUTION}", f"while: {{up: 1}}, for_s: 1, {SOLUTION.replace('one', 'two')}"],
         "goal 2 comes first"),
        ([f"while: {{down: $one}}, for_s: 3, {SOLUTION}",
          f"while: {{up: 1}}, for_s: 1, {SOLUTION.replace('one', 'two')}"], "0 s apart"),
    ],
)  # fmt: skip
def test_check_warns_of_a_wrong_attempt_that_passes(tmp_path, goals, warning):
    (tmp_path / "small.yaml").write_text(lesson(*goals).source.text)
    result = CliRunner().invoke(lesson_command, ["check", str(tmp_path / "small.yaml")])
    assert result.exit_code == 0
    assert re.search(f"line 12: Warning: .*{warning}", result.output)


def test_goal_waits_until_its_symbols_can_be_resolved():
    file = lesson(f"when: {{up: 2}}, let: {{head: $leader}}, {SOLUTION}")
    kill_leader = [{"do": {"type": "kill-node", "node": "$leader"}}]
    assert [attempted(file, kill_leader, rest_s).state for rest_s in (0, 20)] == ["open", "solved"]


def test_result_does_not_depend_on_when_it_was_polled(monkeypatch):
    file = lesson(f"while: {{down: $one}}, for_s: 2, when: {{flying: append}}, {SOLUTION}")
    run, replays = record_lesson(file), ReplayCache(1)
    start = run.exercises[0]
    for until_us in range(start.at_us, run.until_us, 137_001):
        polled = check_attempt(file, start, run.commands, until_us, replays)
    monkeypatch.setattr(attempt, "ENTRIES_PER_CHECK", 1)
    assert check_attempt(file, start, run.commands, run.until_us, ReplayCache(0)).state == "checking"
    assert polled.state == "solved"
    assert polled == checked(file, start, run.commands, run.until_us)


def test_later_attempts_start_at_the_exercise_with_the_same_result(monkeypatch):
    monkeypatch.setattr(attempt, "_STARTS", attempt.Checkpoints())
    file = lesson(f"while: {{down: $one}}, for_s: 2, {SOLUTION}")
    first = attempted(file, [KILL])
    monkeypatch.setattr(attempt, "World", lambda *_: pytest.fail("replayed from the start"))
    assert (first.state, attempted(file, [KILL]), attempted(file, []).state) == ("solved", first, "open")


def test_attempt_expires_at_the_time_limit(monkeypatch):
    monkeypatch.setattr(attempt, "DURATION_MAX_US", 3 * SECOND)
    file = lesson(f"when: {{down: $one}}, {SOLUTION}")
    assert attempted(file, [{"rest_s": 4}, KILL]) == AttemptResult("expired", [])


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("goal", "message"),
    [
        ("when: {up: 2}", "At least one goal needs a solution"),
        (f"when: {{of: s1}}, {SOLUTION}", "line 13: A goal needs a condition"),
        (f"while: {{dwn: s1}}, {SOLUTION}", 'line 13: Unknown condition "dwn"'),
        (f"when: {{leader: true}}, {SOLUTION}", "line 13: The goal is met before its solution"),
        (f"when: {{up: 1}}, {SOLUTION}", 'line 13: The solution did not .* Expected "up: 1", but observed 2'),
        (f"when: {{up: 1}}, {SOLUTION}", r"Nodes at that time: .*s\d down 1.s\d log"),
        (f"when: {{up: 1}}, {SOLUTION}, mistakes: [{{say: Oops, when: {{up: 2}}}}]", "makes a mistake: Oops"),
        (f"when: {{commanded: {{type: kil}}}}, {SOLUTION}", "line 13: .* known type"),
        (f"when: {{down: s9}}, {SOLUTION}", 'line 13: .* Node "s9" not found'),
        ("when: {up: 2}, solution: {type: kill-node, node: s9}", "line 13: Command rejected"),
    ],
)
def test_invalid_goal_is_reported_with_its_line(goal, message):
    with pytest.raises(ScriptError, match=message):
        record_lesson(lesson(goal))


@pytest.mark.parametrize(
    ("allows", "expected"),
    [
        ("", "hold-message pause-node wipe-disk kill-node remove-node"),
        ("reversible", "hold-message pause-node kill-node remove-node"),
        ("ordering", "hold-message kill-node remove-node"),
    ],
)
def test_exercise_allows_its_class_of_commands_its_solution_and_its_buttons(allows, expected):
    step = lesson(f"when: {{down: $one}}, {SOLUTION}").lesson.steps[-1]
    step = replace(step, allows=allows, actions=[{"type": "remove-node"}])
    commands = ("hold-message", "pause-node", "wipe-disk", "kill-node", "remove-node")
    assert [command for command in commands if is_allowed(step, command)] == expected.split()


def test_hint_requires_goals():
    with pytest.raises(ScriptError, match="line 11: The field hint requires the field goals"):
        lesson(fields="hint: Think.")


@pytest.mark.parametrize("text", ["Yes", "3"])
def test_text_that_yaml_reads_as_another_type_needs_quotes(text):
    with pytest.raises(ScriptError, match=r"line 11: .* in quotes"):
        lesson(fields=f"title: {text}")
