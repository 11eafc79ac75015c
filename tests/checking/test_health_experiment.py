"""Validate the health model by experiment: commits survive the failures it tolerates, and stop after one more."""

from __future__ import annotations

import pytest

from app.consensus.commands import AddReplica, RemoveReplica
from app.consensus.singledecree.commands import ProposeValue
from app.faults import FAULTS
from app.faults.bridge import MakeBridge
from app.faults.full_disk import FillDisk
from app.faults.heal import HealEverything
from app.scenarios import load_scenario
from app.simulation.randomness import stream
from app.vocabulary.commands import KillNode, RestartNode
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import SECOND
from app.world.world import World
from tests.checking.health_experiment import (
    cluster,
    combination,
    disagreements,
    do,
    draw,
    health_of,
    single_decree,
)
from tests.support.seeds import wide

protocols = pytest.mark.parametrize("protocol", ["multipaxos", "raft"])


@pytest.mark.sweep
@protocols
@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.name)
def test_each_fault_once_then_three_times_at_full_strength(fault, protocol):
    world, rng = cluster(protocol), stream(1, fault.name)
    commands = []
    while (first := draw(fault, world, rng)) is None:
        assert world.now_us < 60 * SECOND, "the fault cannot be started"
        world.advance(world.now_us + SECOND // 10)
    for attempt in range(3):
        command = draw(fault, world, rng, extreme=True) if attempt else first
        if command is not None:
            do(world, command)
            commands.append(command)
            assert disagreements(world) == [], commands


@pytest.mark.sweep
@protocols
@pytest.mark.parametrize("seed", wide(range(60), in_ci=4))
def test_seeded_combinations(protocol, seed):
    world, commands = combination(protocol, seed)
    assert disagreements(world) == [], commands


@pytest.mark.sweep
@pytest.mark.parametrize("quorums", [(4, 2), (2, 4)])
@pytest.mark.parametrize("seed", wide(range(10), in_ci=2))
def test_flexible_quorums(quorums, seed):
    world, commands = combination("multipaxos", seed, quorums=quorums)
    assert disagreements(world) == [], commands


@pytest.mark.sweep
@pytest.mark.parametrize(("quorums", "is_leader"), [((4, 2), True), ((2, 4), False)])
def test_flexible_quorums_across_a_bridge(quorums: tuple[int, int], is_leader: bool) -> None:
    world = cluster("multipaxos", 2, quorums=quorums)
    health = health_of(world)
    do(world, MakeBridge(next(node for node in health.members if (node == health.leader) == is_leader)))
    world.advance(world.now_us + SECOND)
    assert disagreements(world) == []


@pytest.mark.slow
@protocols
@pytest.mark.parametrize("change", [AddReplica("s4"), RemoveReplica("s3")], ids=["add", "remove"])
def test_every_second_of_a_membership_change(protocol, change):
    world = cluster(protocol, scenario="spares")
    world.advance(world.now_us + 5 * SECOND)
    do(world, change)
    for _ in range(8):
        world.advance(world.now_us + SECOND)
        assert disagreements(world) == []
    assert len(health_of(world).members) != 3


@pytest.mark.sweep
@protocols
def test_a_wiped_replica_counts_again_only_after_it_has_rejoined(protocol):
    world = cluster(protocol)
    wipe = next(fault for fault in FAULTS if fault.name == "wipe").begin.command
    follower, other = [node for node in health_of(world).members if node != health_of(world).leader][:2]
    do(world, KillNode(other), wipe(follower), RestartNode(follower))
    assert (health_of(world).problems, health_of(world).may_fail) == ({follower: "blank", other: "down"}, 0)
    assert disagreements(world) == []
    world.advance(world.now_us + 20 * SECOND)
    assert (health_of(world).problems, health_of(world).may_fail) == ({other: "down"}, 1)
    assert disagreements(world) == []


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(60))
def test_single_decree_chooses_a_value_exactly_when_a_proposer_reaches_a_quorum(seed):
    world = single_decree(seed)
    health = health_of(world)
    for node in ("p1", "p2"):
        world.take(ProposeValue(node, node))
    world.advance(300 * SECOND)
    chosen = any(
        world.view().get("memory", {}).get(node, {}).get("phase") in ("decided", "done")
        for node in ("p1", "p2")
    )
    if health.status in ("down", "no-proposer"):
        assert not chosen, health
    elif health.tolerates >= 0:
        assert chosen, health


def test_a_proposer_sends_nothing_until_its_ballot_is_on_disk():
    world = World(load_scenario("single-decree"), 1)
    world.start()
    do(world, FillDisk("p1"), ProposeValue("p1", "x"))
    assert not any(type(entry.event) is MessageSent for entry in world.advance(20 * SECOND))
    do(world, HealEverything())
    world.advance(40 * SECOND)
    assert world.view()["memory"]["p1"]["phase"] == "done"
