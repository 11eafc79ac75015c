"""Control over the worker's caches."""

from collections import Counter

import pytest

from app.experiments.follow import reading, recording
from app.world.replay import Checkpoints, Replay, ReplayCache
from tests.support.followed_run import SECOND


@pytest.fixture
def restart_worker(monkeypatch):
    """Return a function that empties the caches, and returns a count of the entries that are executed from then on."""
    executed, step = Counter(), Replay.step

    def counted_step(*arguments):
        entries = step(*arguments)
        executed["entries"] += len(entries)
        return entries

    def restart():
        monkeypatch.setattr(recording, "_checkpoints", Checkpoints())
        monkeypatch.setattr(reading, "_readings", ReplayCache(8))
        monkeypatch.setattr("app.experiments.follow.subjects._starts", {})
        executed.clear()
        return executed

    monkeypatch.setattr(Replay, "step", counted_step)
    monkeypatch.setattr(reading, "AHEAD_US", 5 * SECOND)
    monkeypatch.setattr(recording, "CHECKPOINT_ENTRIES", 1_500)
    return restart
