"""A run with long work computes in its lane. Other runs go on, and its own log is the same as without lanes."""

import threading
from contextlib import contextmanager
from unittest.mock import Mock

import pytest

from app.runs import registry
from app.runs.lane import ThreadedWorld
from app.simulation import pickles
from app.vocabulary.commands import KillNode
from tests.patience import PATIENCE_S
from tests.runs.conftest import RegistryHarness


class Gate:
    """An offload function whose computations can be held up."""

    def __init__(self):
        self.open, self.entered = threading.Event(), threading.Event()
        self.open.set()

    def __call__(self, function):
        self.entered.set()
        assert self.open.wait(PATIENCE_S)
        return function()

    @contextmanager
    def closed(self):
        self.open.clear()
        self.entered.clear()
        try:
            yield
        finally:
            self.open.set()


@pytest.fixture
def gate():
    return Gate()


@pytest.fixture
def harness(url, gate):
    harness = RegistryHarness(url, offload=gate)
    yield harness
    harness.registry.close_all()
    harness.database.dispose()


def settle(harness, run):
    run.lane.wait()
    harness.registry.turn()
    run.lane.wait()


@pytest.mark.parametrize("work", ["step", "snapshot"])
def test_long_work_delays_only_its_own_run(harness, gate, monkeypatch, work):
    slow, other = harness.new(1), harness.new(2)
    monkeypatch.setattr(other.run_state, "expect_long_steps", lambda: None)
    if work == "step":
        slow.run_state.expect_long_steps()
    else:
        slow.set_pace(playing=False)
        slow.run_state.cpu_since_snapshot_s = 100
    call = harness.registry.call_in_loop
    with gate.closed():
        harness.advance(0.1)
        assert gate.entered.wait(PATIENCE_S)
        own = call(lambda: slow.submit("kill", KillNode("s1")), slow.run)
        others = call(lambda: other.submit("kill", KillNode("s1")), other.run)
        listed = call(harness.registry.metas)
        harness.advance(0.5)
        assert others.wait(0).at_us > 0
        assert other.run_state.now_us > 400_000
        assert len(listed.wait(0)) == 2
        assert not own.done
    settle(harness, slow)
    assert own.wait(PATIENCE_S).seq > 0
    assert not slow.error
    assert (harness.archive.snapshot(slow.run) is not None) == (work == "snapshot")


def test_calls_for_a_busy_run_keep_their_order(harness, gate):
    run, order = harness.new(), []
    run.run_state.expect_long_steps()
    with gate.closed():
        harness.advance(0.1)
        calls = [harness.registry.call_in_loop(lambda n=n: order.append(n), run.run) for n in range(3)]
        harness.registry.turn()
        assert order == []
    for _ in calls:
        settle(harness, run)
    assert order == [0, 1, 2]


def test_closing_a_busy_run_waits_for_its_step_and_the_log_replays(harness, gate):
    run = harness.new()
    run.run_state.expect_long_steps()
    run.submit("kill", KillNode("s1"))
    with gate.closed():
        harness.advance(0.5)
        assert gate.entered.wait(PATIENCE_S)
        closer = threading.Thread(target=harness.registry.close, args=(run.run,))
        closer.start()
    closer.join()
    stored = harness.archive.get(run.run)
    assert (stored.head_seq, stored.digest) == (run.run_state.tail.head_seq, run.run_state.digest)
    reopened = harness.registry.open(run.run)
    while reopened.rebuilding:
        settle(harness, reopened)
    assert (reopened.error, reopened.run_state.digest) == ("", stored.digest)


def test_loop_serves_calls_while_a_large_run_starts(harness, gate, monkeypatch):
    monkeypatch.setattr(registry, "LARGE_SCENARIO_CHARS", 0)
    loop, call = threading.Thread(target=harness.registry.loop), harness.registry.call_in_loop
    loop.start()
    try:
        with gate.closed():
            created = call(harness.new)
            assert gate.entered.wait(PATIENCE_S)
            assert call(harness.registry.metas).wait(PATIENCE_S) == []
        assert created.wait(PATIENCE_S).run in harness.registry.live
        with pytest.raises(ValueError, match="Invalid scenario"):
            call(lambda: harness.registry.create("broken", '{"name": "a"}', 1)).wait(PATIENCE_S)
    finally:
        harness.registry.stop()
        loop.join()


def test_pickles_round_trip_across_frames():
    value = [list(range(50_000)), b"x" * 200_000, "é" * 100_000]
    assert pickles.loads(pickles.dumps(value)) == value


@pytest.mark.parametrize(("until_us", "handoffs"), [(10, 0), (11, 1)])
def test_advancing_uses_a_thread_only_if_something_is_due(until_us, handoffs):
    world, lane = Mock(next_at_us=lambda: 10), Mock()
    ThreadedWorld(world, lane).advance(until_us)
    assert (lane.compute.call_count, world.advance.call_count) == (handoffs, 1 - handoffs)
