"""Pre-voting by replicas that are not yet members, in every protocol that supports them."""

from __future__ import annotations

from typing import Any

import pytest

from app.consensus.candidacy import TIMER
from app.consensus.multipaxos import messages as multipaxos
from app.consensus.raft import messages as raft
from app.consensus.raft.messages import LogEnd
from app.protocols import PROTOCOLS
from app.simulation.randomness import stream
from app.vocabulary.base import Message, Moment
from app.vocabulary.effects import Send, SetTimer
from app.vocabulary.ids import Ballot
from tests.consensus.cluster import new_machine

BALLOT = Ballot(1, "s1")


def newcomer(protocol: str) -> Any:
    """Build a replica that believes it is not a member: its configuration is s1 and s2."""
    spec = PROTOCOLS[protocol]
    return spec.build("s3", ("s1", "s2"), spec.settings(), spec.formatted, stream(1, "s3"), new_machine(), ())


@pytest.mark.parametrize(
    ("protocol", "make_prevote"),
    [
        ("multipaxos", lambda requested_us: multipaxos.PreVote(BALLOT, 0, requested_us)),
        ("raft", lambda requested_us: raft.PreVote(BALLOT, LogEnd(0, 0), requested_us)),
    ],
)
def test_non_member_grants_prevote_after_its_own_timeout(protocol: str, make_prevote: Any) -> None:
    """The candidate's log may already make it a member, and the election may need its vote."""
    replica = newcomer(protocol)
    now_us = 0
    effects = replica.on_start(Moment(now_us, 0))
    for _ in range(3):
        (timer,) = [effect for effect in effects if isinstance(effect, SetTimer) and effect.name == TIMER]
        now_us += timer.after_us
        effects = replica.on_timer(Moment(now_us, 0), TIMER)
    message: Message = make_prevote(now_us)
    (reply,) = [
        one.message
        for one in replica.on_message(Moment(now_us + 1, 0), "s1", message)
        if isinstance(one, Send)
    ]
    assert reply.granted
