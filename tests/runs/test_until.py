"""Playing a run until a time or a condition, then pausing."""

import pytest

from app.checking.verdict import Verdict
from app.runs.step import Step
from app.runs.until import UntilError, parse_until
from app.vocabulary.commands import KillNode
from app.world.events import LeadershipTallied

PATIENCE_S = 60


def play_until(harness, run, text):
    run.set_pace(step=parse_until(text))
    for _ in range(PATIENCE_S):
        harness.advance(1.0)
        if not run.pace.playing:
            return
    raise AssertionError(f"the run did not pause at {text}")


def test_pauses_exactly_at_a_time(harness):
    run = harness.new()
    play_until(harness, run, "3.5s")
    assert run.run_state.world.now_us == 3_500_000


@pytest.mark.slow
def test_pauses_when_a_leader_is_elected(harness):
    run = harness.new()
    harness.advance(10.0)
    old_leader = run.run_state.world.view()["tally"]["leadership"]["leader"]
    run.submit("k", KillNode(old_leader))
    play_until(harness, run, "leadership-tallied")
    harness.advance(5.0)
    leadership = run.run_state.world.view()["tally"]["leadership"]
    assert leadership["leader"] not in ("", old_leader)
    assert run.run_state.world.now_us == leadership["since_us"] + 1


def test_playback_speed_applies_until_the_target(harness):
    run = harness.new()
    run.set_pace(step=parse_until("30s"))
    harness.advance(2.0)
    assert run.pace.playing
    assert run.run_state.world.now_us == pytest.approx(2_000_000, abs=100_000)


@pytest.mark.slow
def test_pauses_when_a_client_has_waited_long_enough(harness):
    run = harness.new()
    harness.advance(10.0)
    for node in ("s1", "s2", "s3"):
        run.submit(node, KillNode(node))
    killed_us = run.run_state.world.now_us
    play_until(harness, run, "waited=2s")
    assert killed_us < run.run_state.world.now_us < killed_us + 20_000_000


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("leader-elect", "unknown condition. Did you mean leader-elected?"),
        ("???", "unknown condition. Examples: 42.5s, leader-elected, leader=s3, waited=2s, broken"),
        ("waited=x", "unknown condition. Examples: 42.5s, leader-elected, leader=s3, waited=2s, broken"),
        ("leader=s9", "no such storage node. Available: s1, s3"),
        ("broken=agreemnt", "unknown invariant. Available: agreement, validity, promises, votes,"),
    ],
)
def test_unknown_condition_is_rejected_with_the_alternatives(text, message):
    parse_until("leader=s3").check(0, ("s1", "s3"))
    with pytest.raises(UntilError) as raised:
        parse_until(text).check(0, ("s1", "s3"))
    assert f"until {text!r}: {message}" in str(raised.value)


@pytest.mark.parametrize(
    ("text", "check", "status", "expected"),
    [
        ("broken", "agreement", "invalid", True),
        ("broken", "progress", "stalled", False),
        ("broken=agreement", "agreement", "invalid", True),
        ("broken=agreement", "promises", "invalid", False),
    ],
)
def test_step_ends_at_an_invariant_violation(text, check, status, expected):
    step = Step()
    step.begin(parse_until(text), 0)
    step.check_verdict(Verdict(check, status, 1, (1,), "x", {}))
    assert step.found is expected


def test_leader_condition_matches_by_name():
    leads = parse_until("leader=s3").matches_entry
    entry = type("Entry", (), {})
    for leader, expected in (("s3", True), ("s1", False), ("", False)):
        entry.event = LeadershipTallied(leader, 0, None, 0, None)
        assert leads(entry) is expected


def test_playing_to_a_time_uses_whole_slices(harness):
    run = harness.new()
    slices_before = harness.registry.slices.slices
    run.set_pace(speed=100, step=parse_until("20s"))
    while run.pace.playing:
        harness.advance(0.1)
    assert run.run_state.world.now_us == 20_000_000
    assert harness.registry.slices.slices - slices_before < run.run_state.tail.head_seq / 10
