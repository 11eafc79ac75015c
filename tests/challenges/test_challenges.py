"""Every challenge has a solution, and is scored only from its commands."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from click.testing import CliRunner

from app.cli.challenge import challenge as command
from app.i18n.language import use_locale
from app.teaching.challenges.attempt import challenge_of
from app.teaching.challenges.challenge import Challenge, builtin_challenges
from app.teaching.challenges.replay import Replays
from app.teaching.challenges.score import MISSED, PLAYING, VOID, WON, score
from app.teaching.challenges.summary import describe_score
from app.teaching.script.attempt import untrusted_inputs
from app.vocabulary.base import Entry, Refused
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.world import World
from tests.support.challenge_solutions import Plain, at, empty_two_nodes

ALL = list(builtin_challenges())
LIMITED = [name for name, challenge in builtin_challenges().items() if challenge.most]
"""The others are solved in test_troubleshooting.py."""
SERVERS = [f"s{n}" for n in range(1, 6)]


def two_groups_too_small(_: Challenge) -> list[Plain]:
    groups = [["s2", "s3"], ["s4", "s5", "w1", "w2"]]
    return [at(12, "kill-node", node="s1"), at(12, "partition", groups=groups)]


def power_outage(_: Challenge) -> list[Plain]:
    off = [at(12, "kill-node", node=node) for node in SERVERS]
    return off + [at(13, "restart-node", node=node) for node in SERVERS[:3]]


def repair_every_fault(challenge: Challenge) -> list[Plain]:
    """Repair every fault one second after it occurs."""
    world, done, due = World(challenge.cluster(), challenge.seed), [], []

    def schedule_repairs(entries: list[Entry]) -> None:
        for entry in entries:
            event: Any = entry.event
            tag = event.__struct_config__.tag
            if tag == "node-killed":
                due.append((entry.at_us, {"type": "restart-node", "node": event.node}))
            elif tag == "network-partitioned":
                due.append((entry.at_us, {"type": "heal-partition", "partition": event.partition}))
            elif tag == "fault-began":
                due.append((entry.at_us, {"type": "end-fault", "fault": event.id}))

    schedule_repairs(world.start())
    setup = challenge.commands()
    while world.now_us < challenge.ends_us:
        schedule_repairs(world.advance(world.now_us + SECOND // 10))
        while setup and setup[0]["at_us"] <= world.now_us:
            schedule_repairs(world.take(decode_command(setup.pop(0)["command"])))
        for since_us, params in [one for one in due if one[0] <= world.now_us - SECOND]:
            due.remove((since_us, params))
            accepted = world.take(decode_command(params))
            if not isinstance(accepted, Refused):
                done.append({"at_us": world.now_us, "command": params})
                schedule_repairs(accepted)
    return done


SOLUTIONS: dict[str, Callable[[Challenge], list[Plain]]] = {
    "two-faults": two_groups_too_small,
    "break-the-protocol": power_outage,
    "make-room": empty_two_nodes,
    "through-the-storm": repair_every_fault,
}


@pytest.mark.slow
@pytest.mark.parametrize("name", LIMITED)
def test_challenge_can_be_won_but_not_by_waiting(name: str) -> None:
    challenge = builtin_challenges()[name]
    setup = challenge.commands()
    solution = SOLUTIONS[name](challenge)
    won = score(challenge, setup + solution, challenge.ends_us)
    assert (won.state, won.used) == (WON, len(solution))
    assert score(challenge, setup, challenge.ends_us).state == MISSED
    assert score(challenge, setup, challenge.begins_us + SECOND).state == PLAYING


@pytest.mark.slow
@pytest.mark.parametrize("name", LIMITED)
def test_polled_score_is_that_of_a_fresh_replay(name: str) -> None:
    challenge, replays = builtin_challenges()[name], Replays(2)
    winning = challenge.commands() + SOLUTIONS[name](challenge)
    first_us = winning[len(challenge.given)]["at_us"]
    for until_us in (first_us, first_us + 1, first_us, first_us + 2_345_678, challenge.ends_us):
        for commands in (winning, winning[:-1]):
            known = [item for item in commands if item["at_us"] <= until_us]
            assert score(challenge, known, until_us, replays=replays) == score(challenge, known, until_us)


def test_polling_continues_the_previous_replay() -> None:
    challenge, replays = builtin_challenges()["two-faults"], Replays(2)
    score(challenge, challenge.commands(), 11 * SECOND, replays=replays)
    later = challenge.commands() + two_groups_too_small(challenge)
    assert (
        replays.take(untrusted_inputs(challenge.id, later), 20 * SECOND, challenge).world.now_us
        == 11 * SECOND
    )


@pytest.mark.parametrize("name", ALL)
def test_attempt_is_recognised_by_scenario_seed_and_setup(name: str) -> None:
    challenge = builtin_challenges()[name]
    cluster, setup = challenge.cluster(), challenge.commands()
    assert challenge_of(cluster, challenge.seed, [*setup, at(60, "kill-node", node="s1")]) == challenge
    assert challenge_of(cluster, challenge.seed + 1, setup) is None
    for other in ([], setup[:-1], [at(1, "kill-node", node="s1")]) if setup else ():
        assert challenge_of(cluster, challenge.seed, other) != challenge


@pytest.mark.slow
@pytest.mark.parametrize(
    ("commands", "reason"),
    [
        ([at(9, "kill-node", node="s1")], "a command was sent before the challenge started"),
        ([at(12, "wipe-disk", node="s1")], "wipe-disk is not allowed"),
        ([at(12, "kill-node", node=node) for node in SERVERS[:3]], "3 commands were used; the limit is 2"),
        (
            [at(12, "together", commands=[{"type": "kill-node", "node": node} for node in SERVERS[:3]])],
            "3 commands were used; the limit is 2",
        ),
    ],
)
def test_rule_violation_voids_the_attempt_with_a_reason(commands: list[Plain], reason: str) -> None:
    challenge = builtin_challenges()["two-faults"]
    result = score(challenge, commands, challenge.ends_us)
    assert result.state == VOID
    assert reason in describe_score(result)


def test_score_is_translated() -> None:
    challenge = builtin_challenges()["two-faults"]
    result = score(challenge, two_groups_too_small(challenge), challenge.ends_us)
    assert describe_score(result) == "Won after 62 s with 2 of 2 commands: 60 s without a decision"
    with use_locale("zh"):
        assert "使用了 2 条命令中的 2 条" in describe_score(result)


def test_command_lists_challenges_and_rejects_other_runs(tmp_path: Any) -> None:
    listed = CliRunner().invoke(command, ["list"])
    assert [line.split()[0] for line in listed.output.splitlines()] == ALL
    file = tmp_path / "a.synod"
    file.write_text("{}")
    rejection = CliRunner().invoke(command, ["score", str(file)])
    assert rejection.exit_code == 2
    assert "This is not a Synod run file: Object missing required field `synod`." in rejection.output
