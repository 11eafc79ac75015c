"""Futures: a world continued many times, each seen again as the original's commands and its own."""

from __future__ import annotations

import pytest

from app.scenarios import load_scenario
from app.search import futures
from app.search.execute import Timed
from app.search.jobs import JOBS, wires
from app.search.trial import replay
from app.server.scenario_text import text_of
from app.vocabulary.commands import KillNode
from app.vocabulary.events import CommandTaken
from app.world.wire import decode_entry

SCENARIO = load_scenario("datacenter")
TEXT = text_of(SCENARIO)
KILL = [{"at_us": 1_500_000, "command": {"type": "kill-node", "node": "s1"}}]


@pytest.fixture(scope="module")
def frozen() -> bytes:
    result: bytes = JOBS["world_at"](scenario=TEXT, seed=7, commands=KILL, at_us=2_000_000)
    return result


def test_futures_differ_and_are_pure_in_their_seed(frozen: bytes) -> None:
    first = JOBS["continuations"](frozen=frozen, first=0, count=4, horizon_us=2_000_000)
    assert first == JOBS["continuations"](frozen=frozen, first=0, count=4, horizon_us=2_000_000)
    assert [one["seed"] for one in first] == [0, 1, 2, 3]
    assert len({(one["stalled_us"], one["decided"]) for one in first}) > 1
    assert all(one["unsafe"] == "" for one in first)


def test_a_future_is_the_originals_commands_and_its_own(frozen: bytes) -> None:
    more = JOBS["continuation"](frozen=frozen, seed=1, horizon_us=2_000_000)
    assert more["until_us"] == 4_000_000
    assert all(2_000_000 <= one["at_us"] < 4_000_000 for one in more["commands"])
    commands = KILL + more["commands"]
    log = map(decode_entry, wires(TEXT, 7, commands, 4_000_000))
    taken = [entry.at_us for entry in log if isinstance(entry.event, CommandTaken)]
    assert taken == [one["at_us"] for one in commands]


def test_futures_tell_what_this_instant_can_bear() -> None:
    """One thing goes wrong in each. Five replicas bear any of it; with two of them down hardly anything."""
    classroom = load_scenario("classroom")
    limit_us = futures.stalled_after_us(classroom)
    assert limit_us == 10_000_000, "two elections"
    stalled = {}
    for down in ((), ("s2", "s3")):
        frozen = futures.at(classroom, 42, [Timed(12_000_000, KillNode(node)) for node in down], 14_000_000)
        found = [futures.continued(frozen, seed, 40_000_000)[0] for seed in range(6)]
        assert all(one.mishap and not one.unsafe for one in found)
        stalled[len(down)] = sum(one.stalled_us > limit_us for one in found)
    assert stalled[0] == 0
    assert stalled[2] >= 4


def test_a_world_rebuilt_stands_where_it_stood() -> None:
    timed = [Timed(1_500_000, KillNode("s1"))]
    import pickle

    world, checker = pickle.loads(futures.at(SCENARIO, 7, timed, 2_000_000))
    assert world.now_us == 2_000_000
    assert checker.violations == 0
    assert world.ground().seq == replay(SCENARIO, 7, timed, 2_000_000).entries


@pytest.mark.parametrize(
    ("outcomes", "worst", "unsafe", "stalled"),
    [
        pytest.param([], None, 0, 0, id="none yet"),
        pytest.param([("", 4_000_000), ("", 6_000_000), ("", 5_000_001)], 1, 0, 2, id="the longest stall"),
        pytest.param([("", 9_000_000), ("agreement", 1_000)], 1, 1, 1, id="unsafe is worse than any stall"),
        pytest.param([("", 7_000_000), ("", 7_000_000)], 0, 0, 2, id="the lower seed of equals"),
    ],
)
def test_the_summary(outcomes: list[tuple[str, int]], worst: int | None, unsafe: int, stalled: int) -> None:
    plain = [
        {"seed": seed, "unsafe": broken, "stalled_us": stalled_us, "decided": 1}
        for seed, (broken, stalled_us) in enumerate(outcomes)
    ]
    told = futures.summary(plain)
    assert (told["worst_seed"], told["unsafe"], told["stalled"], told["stalled_after_s"]) == (
        worst,
        unsafe,
        stalled,
        5,
    )
