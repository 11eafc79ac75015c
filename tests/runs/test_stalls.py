"""Stalls of the serving loop are logged with their cause, and full garbage collections avoid causing them."""

import sys
from contextvars import copy_context

import pytest
from flask import Flask

from app.runs.calls import Inbox
from app.server.process.garbage import URGENT_BLOCKS, is_collection_due
from app.server.process.stalls import HANG_S, STALL_S, WARNING_S, StallMonitor, cause_of
from app.vocabulary.commands import KillNode


def test_cause_names_the_route_of_a_call_in_the_loop():
    inbox = Inbox(lambda: None)
    with Flask(__name__).test_request_context("/api/v1/runs/a%0Ab?token=secret", method="POST"):
        pending = inbox.submit(lambda: cause_of(sys._getframe()))
    copy_context().run(inbox.drain)
    cause = pending.wait(0)
    assert cause.subject == r"POST /api/v1/runs/a\nb"
    assert cause.stack.startswith("runs/calls.py:")


@pytest.mark.parametrize(("late_s", "stalls"), [(0, 0), (STALL_S - 0.01, 0), (1, 1), (HANG_S + 1, 1)])
@pytest.mark.parametrize("level", ["DEBUG", "WARNING"])
def test_late_heartbeat_is_logged_with_the_run_and_command(harness, caplog, capsys, late_s, stalls, level):
    caplog.set_level(level, "app.server.process.stalls")
    run = harness.new()
    monitor = StallMonitor(lambda: harness.now_s)

    def block(_entry):
        run.run_state.followers.clear()
        harness.now_s += 0.05 + late_s
        monitor.sample(lambda: [None, sys._getframe(2)])

    run.run_state.followers.append(block)
    run.submit("kill", KillNode("s1"))
    monitor.beat()
    monitor.beat()
    assert (monitor.count, len(caplog.messages)) == (
        stalls,
        stalls * (level == "DEBUG" or late_s > WARNING_S),
    )
    for message in caplog.messages:
        assert message.startswith(f"The server stalled for {1_000 * late_s:.0f} ms")
        assert (".py:" in message) == (level == "DEBUG")
        assert f"run {run.run}" in message
        assert "command kill-node" in message
    assert ("command kill-node" in capsys.readouterr().err) == (late_s > HANG_S)


@pytest.mark.parametrize(
    ("blocks", "pause_s", "unnoticed", "due"),
    [
        (1_100, 0.01, True, False),
        (1_500, 0.01, False, False),
        (2_000, 0.01, False, True),
        (9_000, 1, False, False),
        (1_500, 1, True, True),
        (2_000 + URGENT_BLOCKS, 1, False, True),
    ],
)
def test_full_collection_waits_until_it_is_short_unnoticed_or_necessary(blocks, pause_s, unnoticed, due):
    assert is_collection_due(blocks, 1_000, pause_s, unnoticed) == due
