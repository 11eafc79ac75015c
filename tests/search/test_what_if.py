"""What-if runs: continuations of a simulation, each reproducible from the original's commands plus its own.

In a result, `mishap` describes the injected fault, and `unsafe` names the violated invariant or is "".
"""

from __future__ import annotations

import pytest

from app.experiments import what_if
from app.experiments.replay_jobs import replay_wire_entries
from app.experiments.search.trial import replay
from app.experiments.workers.jobs import JOBS
from app.scenarios import load_scenario, load_shipped
from app.server.common.scenario_text import text_of
from app.vocabulary.commands import KillNode
from app.vocabulary.events import CommandTaken
from app.world.runner import Timed
from app.world.wire import decode_entry

SCENARIO = load_scenario("datacenter")
TEXT = text_of(SCENARIO)
KILL = [{"at_us": 1_500_000, "command": {"type": "kill-node", "node": "s1"}}]


@pytest.fixture(scope="module")
def snapshot() -> bytes:
    result: bytes = JOBS["world_at"](scenario=TEXT, seed=7, commands=KILL, at_us=2_000_000)
    return result


def test_continuations_differ_and_are_determined_by_seed(snapshot: bytes) -> None:
    first = JOBS["continuations"](frozen=snapshot, first=0, count=4, horizon_us=2_000_000)
    assert first == JOBS["continuations"](frozen=snapshot, first=0, count=4, horizon_us=2_000_000)
    assert [one["seed"] for one in first] == [0, 1, 2, 3]
    assert len({(one["stalled_us"], one["decided"]) for one in first}) > 1
    assert all(one["unsafe"] == "" for one in first)


def test_continuation_replays_from_combined_commands(snapshot: bytes) -> None:
    more = JOBS["continuation"](frozen=snapshot, seed=1, horizon_us=2_000_000)
    assert more["until_us"] == 4_000_000
    assert all(2_000_000 <= one["at_us"] < 4_000_000 for one in more["commands"])
    commands = KILL + more["commands"]
    log = map(decode_entry, replay_wire_entries(TEXT, 7, commands, 4_000_000))
    taken = [entry.at_us for entry in log if isinstance(entry.event, CommandTaken)]
    assert taken == [one["at_us"] for one in commands]


@pytest.mark.slow
def test_continuations_reveal_remaining_fault_tolerance() -> None:
    """Each continuation injects one fault. Five replicas tolerate any of them; with two down, most cause a stall."""
    classroom = load_scenario("classroom")
    limit_us = what_if.stalled_after_us(classroom)
    assert limit_us == 10_000_000, "two elections"
    stalled = {}
    for down in ((), ("s2", "s3")):
        snapshot = what_if.snapshot_at(
            classroom, 42, [Timed(12_000_000, KillNode(node)) for node in down], 14_000_000
        )
        found = [what_if.run_continuation(snapshot, seed, 40_000_000)[0] for seed in range(6)]
        assert all(one.mishap and not one.unsafe for one in found)
        stalled[len(down)] = sum(one.stalled_us > limit_us for one in found)
    assert stalled[0] == 0
    assert stalled[2] >= 4


@pytest.mark.slow
@pytest.mark.parametrize("per_1000_s", [0, 20])
@pytest.mark.parametrize("name", ["explore", "explore:raft"])
def test_idle_time_is_not_a_stall_but_a_lost_quorum_is(name: str, per_1000_s: int) -> None:
    scenario = load_shipped(name, {"clients.per_1000_s": per_1000_s})

    def stalls(down: tuple[str, ...], seeds: int) -> list[bool]:
        kills = [Timed(12_000_000, KillNode(node)) for node in down]
        snapshot = what_if.snapshot_at(scenario, 42, kills, 14_000_000)
        found = [what_if.run_continuation(snapshot, seed, 40_000_000)[0] for seed in range(seeds)]
        return [one.stalled_us > what_if.stalled_after_us(scenario) for one in found]

    assert not any(stalls((), 6))
    assert all(stalls(("s2", "s3", "s4"), 2))
    assert all(stalls(("s2", "s3", "s4", "w1", "w2"), 2)), "also if no client can send a request"


def test_rebuilt_simulation_matches_original() -> None:
    timed = [Timed(1_500_000, KillNode("s1"))]
    import pickle

    world, checker = pickle.loads(what_if.snapshot_at(SCENARIO, 7, timed, 2_000_000))
    assert world.now_us == 2_000_000
    assert checker.violations == 0
    assert world.fault_context().seq == replay(SCENARIO, 7, timed, 2_000_000).entries


@pytest.mark.parametrize(
    ("outcomes", "worst", "unsafe", "stalled"),
    [
        pytest.param([], None, 0, 0, id="none yet"),
        pytest.param([("", 4_000_000), ("", 6_000_000), ("", 5_000_001)], 1, 0, 2, id="the longest stall"),
        pytest.param([("", 9_000_000), ("agreement", 1_000)], 1, 1, 1, id="unsafe is worse than any stall"),
        pytest.param([("", 7_000_000), ("", 7_000_000)], 0, 0, 2, id="ties go to the lower seed"),
    ],
)
def test_summary_picks_worst_outcome(
    outcomes: list[tuple[str, int]], worst: int | None, unsafe: int, stalled: int
) -> None:
    plain = [
        {"seed": seed, "unsafe": broken, "stalled_us": stalled_us, "decided": 1}
        for seed, (broken, stalled_us) in enumerate(outcomes)
    ]
    reported = what_if.summary(plain)
    assert (reported["worst_seed"], reported["unsafe"], reported["stalled"], reported["stalled_after_s"]) == (
        worst,
        unsafe,
        stalled,
        5,
    )
