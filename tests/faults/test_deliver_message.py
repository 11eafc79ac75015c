"""A message can be delivered at once, and a held one can be delivered or delayed."""

from __future__ import annotations

import pytest

from app.faults.delay_message import DelayMessage
from app.faults.deliver_message import DeliverMessage
from app.faults.hold_message import HoldMessage
from app.vocabulary.commands import CutLink, PutKey
from app.vocabulary.events import MessageDelivered, MessageDropped, MessageSent
from tests.support.checked_run import CheckedRun


@pytest.fixture
def run() -> CheckedRun:
    run = CheckedRun("explore")
    run.advance(10)
    run.submit(PutKey("w1", "x", "7", "s2"))
    return run


def deliveries(run: CheckedRun, message: int) -> int:
    return sum(event.id == message for event in run.events(MessageDelivered))


@pytest.mark.parametrize("held", [False, True])
def test_a_message_is_handled_once_and_without_advancing_time(run, held):
    message = run.events(MessageSent)[-1].id
    if held:
        run.submit(HoldMessage(message))
        run.advance(1)
    reply = run.submit(DeliverMessage(message))[-1].event
    assert (reply.kind, reply.src) == ("client-reply", "s2")
    run.advance(3)
    assert deliveries(run, message) == 1
    assert run.rejection(DeliverMessage(message)).code == "no-such-message"


def test_a_message_does_not_cross_a_cut_link(run):
    message = run.events(MessageSent)[-1].id
    run.submit(HoldMessage(message))
    run.submit(CutLink("w1", "s2"))
    assert type(run.submit(DeliverMessage(message))[-1].event) is MessageDropped


def test_delaying_a_held_message_releases_it(run):
    message = run.events(MessageSent)[-1].id
    run.submit(HoldMessage(message))
    run.submit(DelayMessage(message, 2_000_000))
    run.advance(2)
    assert deliveries(run, message) == 0
    run.advance(1)
    assert deliveries(run, message) == 1
