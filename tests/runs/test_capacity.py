"""Which runs stay in memory, and how unloaded runs resume."""

import pytest

from app.runs import capacity
from app.runs.info import Origin
from app.runs.registry import TooManyRunsError
from app.vocabulary.commands import KillNode
from tests.runs.conftest import RegistryHarness

LESSON = Origin("lesson", {"title": "A vote", "lesson": "a-vote"}).serialize()


@pytest.fixture
def harness(url):
    harness = RegistryHarness(url, runs_max=2, unload_after_s=5)
    yield harness
    harness.database.dispose()


def start(harness, state):
    run = harness.new()
    run.set_pace(playing="playing" in state)
    harness.sink.viewers_of[run.run] = int("unwatched" not in state)
    return run


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kept", "unloaded"),
    [
        ("playing", "paused"),
        ("playing", "playing unwatched"),
        ("paused", "playing unwatched"),
        ("playing unwatched", "paused unwatched"),
    ],
)
def test_least_missed_run_makes_room(harness, kept, unloaded):
    first, _ = start(harness, kept), start(harness, unloaded)
    third = harness.new()
    assert set(harness.registry.live) == {first.run, third.run}


def test_only_playing_watched_runs_fill_the_server(harness):
    first, second = start(harness, "playing"), start(harness, "playing")
    with pytest.raises(TooManyRunsError):
        harness.new()
    recording = harness.registry.create_scripted("classroom", harness.text, 1, [], 1_000, LESSON)
    assert set(harness.registry.live) == {first.run, second.run, recording.run}


def test_paused_default_run_does_not_count(harness):
    harness.registry.default = start(harness, "paused").run
    harness.new(), harness.new()
    assert len(harness.registry.live) == 3


def test_large_unwatched_runs_make_room_before_the_limit(harness, monkeypatch):
    first = start(harness, "playing unwatched")
    monkeypatch.setattr(capacity, "MACHINES_MAX", first.machines)
    second = harness.new()
    assert list(harness.registry.live) == [second.run]


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("state", "stays"), [("paused unwatched", False), ("paused", True), ("playing unwatched", True)]
)
def test_unused_run_is_unloaded(harness, state, stays):
    run = start(harness, state)
    harness.advance(4)
    assert run.run in harness.registry.live
    harness.advance(2)
    assert (run.run in harness.registry.live) == stays


def test_viewer_of_an_unloaded_run_misses_nothing(harness):
    run = start(harness, "playing")
    harness.advance(1)
    run.set_pace(playing=False)
    run.submit("kill", KillNode("s1"))
    other, _ = harness.new(), harness.new()
    assert harness.registry.meta(run.run)["state"] == "stored"
    other.set_pace(playing=False)
    harness.registry.load(run.run)
    harness.advance(0.1)
    resumed = harness.registry.live[run.run]
    assert (resumed.run_state.digest, resumed.run_state.world.now_us) == (
        run.run_state.digest,
        run.run_state.world.now_us,
    )
    resumed.set_pace(playing=True)
    harness.advance(1)
    frames = [frame for frame in harness.sink.frames if frame.run == run.run]
    assert [frame.first_seq for frame in frames[1:]] == [frame.head_seq + 1 for frame in frames[:-1]]
    assert frames[-1].head_seq > run.run_state.tail.head_seq
    assert frames[-1].pace_changes == run.pace.changes + 1


def test_closed_run_does_not_resume_on_demand(harness):
    run = harness.new()
    harness.registry.close(run.run)
    harness.registry.load(run.run)
    assert not harness.registry.live
