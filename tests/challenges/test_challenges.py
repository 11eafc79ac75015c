"""Each challenge can be won, is not won by itself, and is scored from what was done alone."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from click.testing import CliRunner

from app.challenges.attempt import challenge_of
from app.challenges.challenge import Challenge, shipped_challenges
from app.challenges.score import MISSED, PLAYING, VOID, WON, score
from app.challenges.told import sentence
from app.cli.challenge import challenge as command
from app.vocabulary.base import Entry, Refused
from app.vocabulary.ids import SECOND
from app.words.language import speaking
from app.world.registry import decode_command
from app.world.world import World

Plain = dict[str, Any]
ALL = list(shipped_challenges())
SERVERS = [f"s{n}" for n in range(1, 6)]


def at(second: float, type: str, **fields: Any) -> Plain:
    return {"at_us": int(second * SECOND), "command": {"type": type, **fields}}


def two_groups_too_small(_: Challenge) -> list[Plain]:
    groups = [["s2", "s3"], ["s4", "s5", "w1", "w2"]]
    return [at(12, "kill-node", node="s1"), at(12, "partition", groups=groups)]


def a_power_cut(_: Challenge) -> list[Plain]:
    off = [at(12, "kill-node", node=node) for node in SERVERS]
    return off + [at(13, "restart-node", node=node) for node in SERVERS[:3]]


def empty_two_nodes(_: Challenge) -> list[Plain]:
    empty = [at(26, "drain-node", node=node) for node in ("c1", "c2")]
    return empty + [at(46, "uncordon-node", node=node) for node in ("c1", "c2")]


def a_quick_hand(challenge: Challenge) -> list[Plain]:
    """Mends everything a second after it broke."""
    world, done, due = World(challenge.cluster(), challenge.seed), [], []

    def see(entries: list[Entry]) -> None:
        for entry in entries:
            event: Any = entry.event
            tag = event.__struct_config__.tag
            if tag == "node-killed":
                due.append((entry.at_us, {"type": "restart-node", "node": event.node}))
            elif tag == "network-partitioned":
                due.append((entry.at_us, {"type": "heal-partition", "partition": event.partition}))
            elif tag == "fault-began":
                due.append((entry.at_us, {"type": "end-fault", "fault": event.id}))

    see(world.start())
    given = challenge.commands()
    while world.now_us < challenge.ends_us:
        see(world.advance(world.now_us + SECOND // 10))
        while given and given[0]["at_us"] <= world.now_us:
            see(world.take(decode_command(given.pop(0)["command"])))
        for since_us, wish in [one for one in due if one[0] <= world.now_us - SECOND]:
            due.remove((since_us, wish))
            taken = world.take(decode_command(wish))
            if not isinstance(taken, Refused):
                done.append({"at_us": world.now_us, "command": wish})
                see(taken)
    return done


SOLUTIONS: dict[str, Callable[[Challenge], list[Plain]]] = {
    "two-faults": two_groups_too_small,
    "break-the-protocol": a_power_cut,
    "make-room": empty_two_nodes,
    "through-the-storm": a_quick_hand,
}


@pytest.mark.parametrize("name", ALL)
def test_it_can_be_won_and_not_by_waiting(name: str) -> None:
    challenge = shipped_challenges()[name]
    given = challenge.commands()
    solution = SOLUTIONS[name](challenge)
    won = score(challenge, given + solution, challenge.ends_us)
    assert (won.state, won.used) == (WON, len(solution))
    assert score(challenge, given, challenge.ends_us).state == MISSED
    assert score(challenge, given, challenge.begins_us + SECOND).state == PLAYING


@pytest.mark.parametrize("name", ALL)
def test_an_attempt_is_known_by_its_cluster_seed_and_beginning(name: str) -> None:
    challenge = shipped_challenges()[name]
    cluster, given = challenge.cluster(), challenge.commands()
    assert challenge_of(cluster, challenge.seed, [*given, at(60, "kill-node", node="s1")]) == challenge
    assert challenge_of(cluster, challenge.seed + 1, given) is None
    for other in ([], given[:-1], [at(1, "kill-node", node="s1")]) if given else ():
        assert challenge_of(cluster, challenge.seed, other) != challenge


@pytest.mark.parametrize(
    ("commands", "why"),
    [
        ([at(9, "kill-node", node="s1")], "a command was given before your turn"),
        ([at(12, "wipe-disk", node="s1")], "wipe-disk is not among the means"),
        ([at(12, "kill-node", node=node) for node in SERVERS[:3]], "3 commands were used, and 2 are allowed"),
        (
            [at(12, "together", commands=[{"type": "kill-node", "node": node} for node in SERVERS[:3]])],
            "3 commands were used, and 2 are allowed",
        ),
    ],
)
def test_who_breaks_the_rules_has_no_score_and_is_told_why(commands: list[Plain], why: str) -> None:
    challenge = shipped_challenges()["two-faults"]
    found = score(challenge, commands, challenge.ends_us)
    assert found.state == VOID
    assert why in sentence(found)


def test_a_score_is_told_in_the_reader_s_language() -> None:
    challenge = shipped_challenges()["two-faults"]
    found = score(challenge, two_groups_too_small(challenge), challenge.ends_us)
    assert sentence(found) == "Won after 62 s with 2 of 2 commands: 60 s without a decision"
    with speaking("zh"):
        assert "使用了 2 条命令中的 2 条" in sentence(found)


def test_the_command_names_them_and_says_what_is_no_attempt(tmp_path: Any) -> None:
    listed = CliRunner().invoke(command, ["list"])
    assert [line.split()[0] for line in listed.output.splitlines()] == ALL
    file = tmp_path / "a.synod"
    file.write_text("{}")
    refused = CliRunner().invoke(command, ["score", str(file)])
    assert refused.exit_code == 2
    assert "no run that Synod saved" in refused.output
