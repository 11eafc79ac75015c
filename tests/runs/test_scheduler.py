"""How the run loop shares CPU time, and when it sleeps."""

import math
from types import SimpleNamespace

import pytest

from app.runs.intervals import FRAME_INTERVAL_S, IN_USE_S, intervals_for
from app.runs.live import HOUSEKEEPING_S
from app.runs.scheduler import Scheduler
from app.vocabulary.commands import KillNode

SLICE_S = 0.003


class Loop:
    """A scheduler on a simulated CPU."""

    def __init__(self):
        self.now_s, self.runs, self.default = 0.0, [], ""
        self.scheduler = Scheduler(lambda: self.now_s)

    def add(self, demand, watched=True, slice_s=SLICE_S):
        self.runs.append(Load(self, demand, watched, slice_s))
        return self.runs[-1]

    def play(self, seconds, requests_s=0.0):
        """requests_s: the time that requests take between two rounds."""
        for run in self.runs:
            run.served_s = run.longest_wait_s = 0.0
        until_s = self.now_s + seconds
        while self.now_s < until_s:
            due_s = self.scheduler.run_round(self.runs, self.default, self.now_s)
            self.now_s = max(self.now_s + requests_s, due_s)


class Load:
    """A playing run that needs the fraction `demand` of a core."""

    def __init__(self, loop, demand, watched, slice_s):
        self.loop, self.demand, self.slice_s = loop, demand, slice_s
        self.run, self.awaited, self.pace = str(len(loop.runs)), False, SimpleNamespace(playing=True)
        self.watched, self.stored = watched, SimpleNamespace(owner="")
        self.rebuilding, self.used_s = False, math.inf if watched else -math.inf
        self.last_s, self.backlog_s = loop.now_s, 0.0

    def due_s(self, intervals):
        self.intervals = intervals
        return self.last_s + (0 if self.backlog_s else intervals.frame_s)

    def turn(self, now_s, intervals):
        self.longest_wait_s = max(self.longest_wait_s, self.loop.now_s - self.due_s(intervals))
        self.backlog_s += (now_s - self.last_s) * self.demand
        work_s = min(self.backlog_s, self.slice_s)
        self.backlog_s, self.last_s = self.backlog_s - work_s, now_s
        self.served_s += work_s
        self.loop.now_s += work_s


@pytest.mark.parametrize("quiet_s", [0, 600], ids=["from the start", "after a quiet lecture"])
def test_fast_runs_do_not_delay_a_light_run(quiet_s):
    loop = Loop()
    light = loop.add(0.01)
    loop.play(quiet_s)
    for _ in range(20):
        loop.add(10)
    loop.play(1)
    loop.play(5)
    assert light.served_s == pytest.approx(0.05, rel=0.03)
    assert light.longest_wait_s <= 2 * SLICE_S


def test_one_long_slice_does_not_stop_a_run_for_long():
    loop = Loop()
    first, *_ = [loop.add(10) for _ in range(50)]
    loop.play(1)
    first.slice_s = 0.1
    while first.served_s < 0.1:
        loop.play(0.01)
    first.slice_s = SLICE_S
    loop.play(10)
    assert first.longest_wait_s < 0.5


@pytest.mark.parametrize("in_class", [False, True])
def test_lecturers_run_keeps_a_high_speed_beside_fast_runs(in_class):
    loop = Loop()
    lecture = loop.add(0.4)
    loop.default = "" if in_class else lecture.run
    for _ in range(10):
        loop.add(10).stored.owner = "student" if in_class else ""
    loop.play(10)
    assert lecture.served_s == pytest.approx(4, rel=0.03)


def test_saturated_loop_is_shared_by_time_and_favours_watched_runs():
    loop = Loop()
    short, long, unwatched = loop.add(10), loop.add(10, slice_s=0.03), loop.add(10, watched=False)
    loop.play(10)
    loop.play(9)
    assert [run.served_s for run in (short, long, unwatched)] == pytest.approx([4, 4, 1], rel=0.05)


@pytest.mark.parametrize(
    ("runs", "intervals"), [(10, (0.05, 1, 0.05)), (35, (0.1, 3.5, 0.4)), (100, (0.15, 10, 0.4))]
)
def test_frames_and_writes_are_less_frequent_when_many_runs_play(runs, intervals):
    loop = Loop()
    loads = [loop.add(0.001) for _ in range(runs)]
    loop.play(0.1)
    assert {load.intervals for load in loads} == {intervals}


def test_runs_keep_their_speed_during_a_flood_of_requests():
    loop = Loop()
    loads = [loop.add(0.008) for _ in range(50)]
    loop.play(10, requests_s=0.04)
    assert min(load.served_s for load in loads) == pytest.approx(0.08, rel=0.05)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("playing", "turns_per_s"), [(False, 1 / HOUSEKEEPING_S), (True, 1 / FRAME_INTERVAL_S)]
)
def test_run_gets_turns_only_when_it_has_work(harness, monkeypatch, playing, turns_per_s):
    run = harness.new()
    run.set_pace(playing=playing)
    harness.advance(1)
    turns, turn = [], run.turn
    monkeypatch.setattr(run, "turn", lambda *arguments: (turns.append(harness.now_s), turn(*arguments)))
    harness.advance(5)
    assert len(set(turns)) == pytest.approx(5 * turns_per_s, rel=0.2)


def test_unused_run_takes_fewer_turns_on_a_busy_server_until_it_is_used(harness):
    run, intervals = harness.new(), intervals_for(50)
    harness.advance(0.1)
    run.used_s -= 2 * IN_USE_S
    unused_due_s = run.due_s(intervals)
    run.touch()
    assert unused_due_s - run.due_s(intervals) == pytest.approx(intervals.unused_s - intervals.frame_s)


def test_paused_run_shows_a_command_at_once_and_stores_it_soon(harness):
    run = harness.new()
    run.set_pace(playing=False)
    harness.advance(0.7)
    accepted = run.submit("kill", KillNode("s1"))
    harness.registry.turn()
    assert harness.sink.frames[-1].head_seq >= accepted.seq
    harness.advance(1.5)
    assert harness.archive.get(run.run).head_seq >= accepted.seq


def test_kubernetes_request_is_answered_without_waiting_for_a_frame(harness):
    run = harness.new()
    harness.advance(8)
    request = {
        "type": "api-request",
        "verb": "read",
        "kind": "Pod",
        "name": "",
        "namespace": "",
        "client": "test",
    }
    run.submit("read", harness.engine.decode_command(request))
    times_us = set()
    for _ in range(5):
        harness.advance(0.01)
        times_us.add(run.run_state.world.now_us)
    assert len(times_us) == 5


@pytest.mark.parametrize("requests_s", [0.001, 0.01, 0.1])
def test_requests_wait_for_one_slice_of_a_run_that_is_too_fast_for_the_machine(requests_s):
    loop = Loop()
    fast, light = loop.add(10), loop.add(0.01)
    loop.play(2, requests_s)
    for _ in range(100):
        started_s = loop.now_s
        loop.scheduler.run_round(loop.runs, fast.run, loop.now_s)
        assert loop.now_s - started_s <= 2 * SLICE_S
        loop.now_s += requests_s
    assert light.longest_wait_s <= requests_s + 2 * SLICE_S
