"""A live run with a planted bug pauses at the violation, reports the entry and can be resumed."""

from __future__ import annotations

import json
from typing import Any
from unittest.mock import Mock

import pytest

from app.checking.linearizability import frontier
from app.checking.verdict import INVALID, UNKNOWN
from app.runs.monitor import InvariantMonitor
from app.vocabulary.base import Entry
from tests.runs.conftest import RegistryHarness
from tests.support.store_histories import ended, invoked

BUG = "accept-quorum-too-small"


def run_with_bug(harness: RegistryHarness) -> Any:
    text = json.loads(harness.text)
    text["switches"] = [BUG]
    return harness.registry.create("classroom", json.dumps(text), 1)


def wait_for_verdict(harness: RegistryHarness) -> None:
    for _ in range(40):
        if harness.sink.verdicts:
            return
        harness.advance(0.5)
    pytest.fail("no verdict was reported")


def test_violation_pauses_the_run_and_notifies_viewers(harness: RegistryHarness) -> None:
    run = run_with_bug(harness)
    run.set_pace(playing=True, speed=4.0)
    wait_for_verdict(harness)
    head_seq, verdict = harness.sink.verdicts[0]
    assert (verdict.check, verdict.status, verdict.assumption) == ("quorums", INVALID, "")
    assert verdict.seq <= head_seq, "the entry is sent before its verdict"
    assert not run.meta()["playing"]
    assert run.meta()["violations"] >= 1
    paused_at_us = run.meta()["now_us"]
    harness.advance(1.0)
    assert run.meta()["now_us"] == paused_at_us


@pytest.mark.slow
def test_resumed_run_does_not_pause_for_the_same_check(harness: RegistryHarness) -> None:
    run = run_with_bug(harness)
    run.set_pace(playing=True, speed=4.0)
    wait_for_verdict(harness)
    checks = {verdict.check for _, verdict in harness.sink.verdicts}
    run.set_pace(playing=True)
    harness.advance(3.0)
    new_checks = {verdict.check for _, verdict in harness.sink.verdicts} - checks
    assert run.meta()["playing"] or new_checks
    assert len(harness.sink.verdicts) > 1


def test_pause_on_violation_can_be_disabled(harness: RegistryHarness) -> None:
    harness.slices.pause_on_violation = False
    run = run_with_bug(harness)
    run.set_pace(playing=True, speed=4.0)
    wait_for_verdict(harness)
    assert run.meta()["playing"]


def test_verdicts_are_not_repeated_after_reopening(harness: RegistryHarness) -> None:
    run = run_with_bug(harness)
    run.set_pace(playing=True, speed=4.0)
    wait_for_verdict(harness)
    count = len(harness.sink.verdicts)
    harness.registry.close(run.run)
    reopened = harness.registry.open(run.run)
    while not reopened.ready:
        harness.advance(0.1)
    assert len(harness.sink.verdicts) == count
    assert reopened.meta()["violations"] == run.meta()["violations"]
    assert not reopened.meta()["playing"]


def test_violation_pauses_the_run_although_the_check_gave_up_before(monkeypatch):
    monkeypatch.setattr(frontier, "INDETERMINATE_MAX", 0)
    verdicts = []
    monitor = InvariantMonitor("run", Mock(), Mock(), True, verdicts.append)
    events = [invoked("s", 1, "put", "a", "x"), ended("s", 1, "unknown")]
    events += [invoked("s", 2, "get", "b"), ended("s", 2, "ok", "never written")]
    pauses = []
    for seq, event in enumerate(events):
        monitor.check_entries([Entry(seq, seq, None, event)], rebuilding=False)
        pauses.append(monitor.pop_pause_request())
    assert [verdict.status for verdict in verdicts] == [UNKNOWN, INVALID]
    assert pauses == [False, False, False, True]
