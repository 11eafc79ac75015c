"""Clock faults in a full simulation affect timestamps and timers, and nothing else."""

from __future__ import annotations

import pytest

from app.faults.clock_drift import DriftClock
from app.faults.clock_step import StepClock
from app.orchestration.protocol.events import JobFinished, NodeUnreachable, PodBound, PodEvicted
from app.vocabulary.commands import SubmitTasks
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import SECOND
from tests.support.checked_run import CheckedRun

HOUR_US = 3_600 * SECOND


@pytest.mark.slow
@pytest.mark.parametrize("by_us", [24 * HOUR_US, -24 * HOUR_US], ids=["a-day-ahead", "a-day-behind"])
def test_leader_clock_step_causes_no_evictions(by_us):
    """Grace periods and tolerations use the monotonic clock. Only timestamps show the wrong day."""
    run = CheckedRun("classroom", seed=7)
    run.advance(15)
    run.submit(StepClock(run.leader, by_us))
    run.submit(SubmitTasks(6, "words", duration_ms=8_000))
    run.advance(40)
    assert run.events(PodEvicted) == run.events(NodeUnreachable) == []
    [finished] = run.events(JobFinished)
    assert (finished.condition, finished.succeeded) == ("Complete", 6)
    bound = {event.pod: event for event in run.events(PodBound)}
    assert len(bound) == 6


def test_drift_is_shown_in_state_and_affects_timers():
    run = CheckedRun("search", seed=7)
    run.advance(1)
    leader = run.leader

    def beats() -> int:
        sent = [
            event for event in run.events(MessageSent) if (event.kind, event.src) == ("heartbeat", leader)
        ]
        return len(sent)

    before = beats()
    run.advance(2)
    baseline = beats() - before
    run.submit(DriftClock(leader, 500_000))
    before = beats()
    run.advance(2)
    assert run.leader == leader
    assert (beats() - before) * 2 == pytest.approx(baseline * 3, abs=12), "50% more heartbeats"
    assert run.world.view()["node"][leader]["drift_ppm"] == 500_000
