"""Command decoding, and leadership changes that involve a paused candidate or the object store."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from app.consensus.log_events import LeaderElected, LeaderSteppedDown
from app.vocabulary.commands import PauseNode, ResumeNode
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.world import World
from tests.support.found_seeds import first_found
from tests.world.runs import world


@pytest.mark.parametrize(
    ("plain", "problem"),
    [
        ({"type": "put-key", "client": "w1", "key": "k\ud800", "value": "v"}, "ud800"),
        ({"type": "submit-manifest", "manifest": "\udfff"}, "udfff"),
        ({"type": "set-rate", "client": "w1", "per_1000_s": 1 << 70}, "64 bits"),
    ],
    ids=["key-with-half-a-surrogate-pair", "manifest-with-half-a-surrogate-pair", "huge-number"],
)
def test_unencodable_command_is_rejected(plain: dict[str, Any], problem: str):
    with pytest.raises(msgspec.ValidationError, match=problem):
        decode_command(plain)


def _first_candidate(simulation: World) -> str:
    simulation.start()
    while (at_us := simulation.next_at_us()) is not None:
        for entry in simulation.advance(at_us + 1):
            if type(entry.event) is MessageSent and entry.event.kind == "prepare":
                return entry.event.src
    raise AssertionError("nobody campaigned")


def test_resumed_candidate_with_stale_promises_wins_and_then_yields(request):
    """The majority has elected another leader during its pause, whose messages are queued behind the promises."""

    def attempt(seed):
        simulation = world(seed=seed)
        candidate = _first_candidate(simulation)
        simulation.take(PauseNode(candidate))
        simulation.advance(simulation.now_us + 8 * SECOND)
        resumed = simulation.take(ResumeNode(candidate))
        assert simulation.failure is None
        return (candidate, resumed) if any(type(entry.event) is LeaderElected for entry in resumed) else None

    candidate, resumed = first_found(request, range(1, 20), attempt)
    [ended] = [entry.event for entry in resumed if type(entry.event) is LeaderSteppedDown]
    assert (ended.node, ended.reason) == (candidate, "outbid")


def test_object_store_is_notified_of_each_leader():
    """Otherwise the writes of an older leader would never be superseded."""
    simulation = world(seed=1)
    simulation.start()
    simulation.advance(10 * SECOND)
    table = simulation._observer.state
    assert table.epoch.round > 0
    assert table.stores[1].epoch == table.epoch  # type: ignore[attr-defined]
