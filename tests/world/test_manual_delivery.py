"""Manual delivery, and the selection of messages by kind, sender and receiver."""

from __future__ import annotations

from typing import Any

import pytest

from app.consensus.client import OperationEnded
from app.i18n import format_rejection
from app.vocabulary.events import MessageDelivered, MessageDropped, TimerFired
from app.world import manual
from app.world.registry import decode_command
from tests.support.checked_run import CheckedRun


def waiting(run: CheckedRun) -> list[str]:
    return [f"{one['kind']} {one['src']}>{one['dst']}" for one in run.state["message"].values()]


def deliver_all(run: CheckedRun) -> None:
    while waiting(run):
        run.do("deliver-message", message={})


def rejection(run: CheckedRun, kind: str, **fields: Any) -> str:
    refused = run.rejection(decode_command({"type": kind, **fields}))
    return format_rejection(refused.code, refused.fields)


@pytest.mark.parametrize("scenario", ["raft", "intro"])
def test_nothing_happens_until_delivery_is_automatic_again(scenario: str) -> None:
    run = CheckedRun(scenario)
    run.advance(12)
    leader = run.leader
    run.do("set-delivery", manual=True)
    later = run.advance(600)
    assert not [entry for entry in later if isinstance(entry.event, MessageDelivered | TimerFired)]
    assert rejection(run, "heal-everything")
    run.do("set-delivery", manual=False)
    ended = [entry.event for entry in run.advance(10) if isinstance(entry.event, OperationEnded)]
    assert run.leader == leader
    assert ended
    assert "unknown" not in {event.status for event in ended}


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
@pytest.mark.parametrize("settings", [{}, {"consensus.pre_vote": True}, {"reads": "lease"}])
def test_any_replica_can_be_elected_however_long_the_user_waits(
    protocol: str, settings: dict[str, Any]
) -> None:
    run = CheckedRun(f"textbook-{protocol}", settings)
    for node in ("s3", "s1"):
        run.do("time-out-node", node=node)
        while waiting(run):
            run.advance(60)
            run.do("deliver-message", message={})
        run.do("time-out-node", node=node, timer="heartbeat")
        deliver_all(run)
        assert run.leader == node


@pytest.mark.parametrize(("protocol", "kind"), [("raft", "append"), ("multipaxos", "accept")])
def test_leader_resends_and_steps_down_only_when_chosen(protocol: str, kind: str) -> None:
    run = CheckedRun(f"textbook-{protocol}", {"replicas": 3, "initial": {"s1": {"log": [1], "leader": True}}})
    for _ in range(10):
        run.attempt({"type": "drop-message", "message": {}})
        run.do("time-out-node", node="s1", timer="heartbeat")
        assert {f"{kind} s1>s2", "heartbeat s1>s3"} <= set(waiting(run))
    deliver_all(run)
    assert run.state["memory"]["s1"]["chosen"] >= 1
    assert ["s1", "quorum"] in run.state["delivery"]["delivery"]["timers"]
    run.do("time-out-node", node="s1", timer="quorum")
    assert run.followers == ["s1", "s2", "s3"]


def test_client_retries_when_its_timer_is_chosen() -> None:
    run = CheckedRun("textbook-raft", {"replicas": 1, "initial": {"s1": {"leader": True}}})
    run.do("put-key", client="w1", key="x", value="1")
    run.do("time-out-node", node="w1")
    assert waiting(run) == ["client-request w1>s1"] * 2
    assert rejection(run, "time-out-node", node="s1", timer="campaign").startswith("s1 has no campaign timer")


def test_selectors_choose_by_kind_sender_receiver_and_age() -> None:
    run = CheckedRun("textbook-raft")
    run.do("time-out-node", node="s1")
    run.do("drop-message", message={"dst": ["s4", "s5"]})
    run.do("duplicate-message", message={"src": "s1", "which": "oldest"})
    run.do("deliver-message", message={"kind": "request-vote", "dst": "s2", "which": "newest"})
    assert waiting(run) == ["request-vote s1>s2", "request-vote s1>s3", "vote s2>s1"]
    run.do("release-message", message="vote")
    run.advance(1)
    assert rejection(run, "deliver-message", message={"kind": "vote", "dst": "s1"}) == (
        "No message matches vote *→s1. In flight or waiting: request-vote s1→s2, request-vote s1→s3"
    )


def test_oldest_waiting_message_is_dropped_at_the_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(manual, "WAITING_MAX", 3)
    run = CheckedRun("textbook-raft")
    run.do("time-out-node", node="s1")
    assert [(event.dst, event.reason) for event in run.events(MessageDropped)] == [("s2", "overload")]
    assert len(waiting(run)) == 3


@pytest.mark.parametrize("automatic", [True, False])
@pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
def test_delivered_request_is_proposed_at_once_unless_batches_are_manual(
    scenario: str, automatic: bool
) -> None:
    run = CheckedRun(scenario, {} if automatic else {"automatic_batches": False})
    run.advance(10)
    run.do("set-delivery", manual=True)
    deliver_all(run)
    run.do("put-key", client="w1", key="x", value="7", via="s1")
    run.do("deliver-message", message={})
    assert len(waiting(run)) == (4 if automatic else 0)
    run.do("time-out-node", node="s1", timer="batch")
    assert len(waiting(run)) == 4
