"""Clock faults in a full simulation affect timestamps and timers, and nothing else."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from app.faults.clock_drift import DriftClock
from app.faults.clock_step import StepClock
from app.scenarios import load_scenario
from app.vocabulary.base import ClusterState, Refused
from app.vocabulary.commands import GetKey, PutKey, SubmitTasks
from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.world import World

HOUR_US = 3_600 * SECOND


class Run:
    """A simulation and its log."""

    def __init__(self, scenario: str, seed: int = 7, **consensus):
        base = load_scenario(scenario)
        self.world = World(replace(base, consensus=replace(base.consensus, **consensus)), seed)
        self.entries = self.world.start()

    def run(self, for_us: int) -> None:
        self.entries += self.world.advance(self.world.now_us + for_us)
        assert self.world.failure is None, self.world.failure

    def submit(self, command) -> None:
        result = self.world.take(command)
        assert not isinstance(result, Refused), result
        self.entries += result

    def events(self, tag: str):
        return [entry.event for entry in self.entries if entry.event.__struct_config__.tag == tag]

    def leader(self) -> str:
        return self.events("leader-ready")[-1].node

    def assert_state_matches(self) -> None:
        state: ClusterState = {}
        for entry in self.entries:
            fold(state, entry.changes())
        assert {kind: entities for kind, entities in state.items() if entities} == self.world.view()


@pytest.mark.slow
@pytest.mark.parametrize("by_us", [24 * HOUR_US, -24 * HOUR_US], ids=["a-day-ahead", "a-day-behind"])
def test_leader_clock_step_causes_no_evictions(by_us):
    """Grace periods and tolerations use the monotonic clock. Only timestamps show the wrong day."""
    run = Run("classroom")
    run.run(15 * SECOND)
    run.submit(StepClock(run.leader(), by_us))
    run.submit(SubmitTasks(6, "words", duration_ms=8_000))
    run.run(40 * SECOND)
    assert run.events("pod-evicted") == run.events("node-unreachable") == []
    [finished] = run.events("job-finished")
    assert (finished.condition, finished.succeeded) == ("Complete", 6)
    bound = {event.pod: event for event in run.events("pod-bound")}
    assert len(bound) == 6
    run.assert_state_matches()


def test_drift_is_shown_in_state_and_affects_timers():
    run = Run("search")
    run.run(SECOND)
    leader = run.leader()

    def beats() -> int:
        sent = [
            event for event in run.events("message-sent") if (event.kind, event.src) == ("heartbeat", leader)
        ]
        return len(sent)

    before = beats()
    run.run(2 * SECOND)
    baseline = beats() - before
    run.submit(DriftClock(leader, 500_000))
    before = beats()
    run.run(2 * SECOND)
    assert run.leader() == leader
    assert (beats() - before) * 2 == pytest.approx(baseline * 3, abs=12), "50% more heartbeats"
    assert run.world.view()["node"][leader]["drift_ppm"] == 500_000
    run.assert_state_matches()


@pytest.mark.parametrize("reads", ["log", "read-index", "lease"])
def test_scenario_selects_read_mode(reads):
    run = Run("search", reads=reads)
    run.run(SECOND)
    run.submit(PutKey("w1", "k", "a"))
    run.run(SECOND)
    run.submit(GetKey("w2", "k"))
    run.run(SECOND)
    ended = run.events("operation-ended")
    assert [(event.status, event.result) for event in ended] == [("ok", None), ("ok", "a")]
    assert [event.how for event in run.events("read-served")] == ([] if reads == "log" else [reads])
    run.assert_state_matches()
