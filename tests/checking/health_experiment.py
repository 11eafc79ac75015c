"""Small clusters under faults, and the experiment that validates the health model's predictions."""

from __future__ import annotations

import pickle
from functools import cache
from itertools import combinations

from msgspec.structs import replace

from app.checking.health import Health, assess
from app.consensus.events import ValueChosen
from app.faults import ACTIONS, FAULTS, HEALER
from app.faults.base import Fault
from app.scenarios import load_scenario
from app.simulation.randomness import Stream, stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import KillNode, Partition
from app.vocabulary.ids import SECOND
from app.world.variants import in_protocol
from app.world.world import World
from tests.faults.harness import default_command

CHECKS = {action.command: action.check for action in ACTIONS}
LIMITING = [fault for fault in FAULTS if fault.group in ("machines", "network", "links", "disks")]
DRAIN_US = 4 * SECOND
"""Votes that were cast before a failure may still arrive for this long."""
WATCH_US = 120 * SECOND
SLOTS = 5


@cache
def _running(protocol, seed, scenario_name, quorums):
    scenario = in_protocol(load_scenario(scenario_name), protocol)
    machines = tuple(machine for machine in scenario.machines if machine.role not in ("compute", "api"))
    scenario = replace(
        scenario, machines=machines, clients=replace(scenario.clients, per_1000_s=500, sessions=2)
    )
    if quorums:
        scenario = replace(
            scenario, consensus=replace(scenario.consensus, quorum1=quorums[0], quorum2=quorums[1])
        )
    world = World(scenario, seed, terse=True)
    world.start()
    while health_of(world).status != "healthy":
        world.advance(world.now_us + 5 * SECOND)
    return pickle.dumps(world)


def cluster(protocol, seed=1, scenario="classroom", quorums=None) -> World:
    """Return a cluster of replicas and clients that has elected a leader."""
    return pickle.loads(_running(protocol, seed, scenario, quorums))


def health_of(world: World) -> Health:
    return assess(world.view())


def do(world: World, *commands: Command) -> None:
    for command in commands:
        result = world.take(command)
        assert not isinstance(result, Refused), result


def draw(fault: Fault, world: World, rng: Stream, extreme=False) -> Command | None:
    """Return a command that starts the fault and spares the clients, which supply the commands to commit."""
    context = world.fault_context()
    others = {node for node, machine in context.machines.items() if machine.spec.role != "storage"}
    for _ in range(50):
        command = fault.draw(context, rng) if fault.draw else default_command(fault)
        if command is None:
            continue
        if type(command) is Partition:
            command = Partition(
                tuple(tuple(node for node in group if node not in others) for group in command.groups)
            )
        for field in fault.form if extreme else ():
            if field.kind in ("ppm", "us", "int"):
                command = replace(
                    command, **{field.name: field.low if field.name == "bytes_per_s" else field.high}
                )
        targets = {getattr(command, name, "") for name in ("node", "src", "dst")}
        if not targets & others and CHECKS[type(command)](context, command) is None:
            return command
    return None


def combination(protocol, seed, **options):
    """Return a cluster after a seeded mix of faults, some ended again, and the commands that led there."""
    world, rng = cluster(protocol, 1 + seed % 3, **options), stream(seed, "combination")
    commands = []
    for _ in range(rng.uniform_int(2, 6)):
        endings = HEALER.endings(world.fault_context())
        if endings and rng.chance_ppm(200_000):
            command = rng.pick(endings)
        else:
            command = draw(
                rng.pick(rng.pick([FAULTS, LIMITING, LIMITING])), world, rng, rng.chance_ppm(300_000)
            )
        if command is not None:
            do(world, command)
            commands.append(command)
        world.advance(world.now_us + rng.pick([0, 1, 10, 20]) * SECOND)
    return world, commands


def single_decree(seed) -> World:
    """Return the single-decree cluster with seeded faults, before anything is proposed."""
    world, rng = World(load_scenario("single-decree"), seed, terse=True), stream(seed, "single-decree")
    world.start()
    do(world, *(KillNode(node) for node in ("p1", "p2") if rng.chance_ppm(300_000)))
    for _ in range(rng.uniform_int(1, 4)):
        do(world, *filter(None, [draw(rng.pick(LIMITING), world, rng, extreme=True)]))
    return world


def commits_after(world: World, killed, drain_us=DRAIN_US) -> bool:
    """Kill replicas in a copy of the simulation, and return whether it keeps choosing values."""
    copy = pickle.loads(pickle.dumps(world))
    do(copy, *(KillNode(node) for node in killed))
    copy.advance(copy.now_us + drain_us)
    slots, end_us = set(), copy.now_us + WATCH_US
    while copy.now_us < end_us and len(slots) < SLOTS:
        entries = copy.advance(copy.now_us + 3 * SECOND)
        assert copy.failure is None, copy.failure
        slots |= {entry.event.slot for entry in entries if type(entry.event) is ValueChosen}
    return len(slots) >= SLOTS


def disagreements(world: World) -> list[str]:
    """Return every way in which the experiment contradicts the health model."""
    health = health_of(world)
    machines = world.fault_context().machines
    running = [node for node in health.members if machines[node].state != "down"]
    found = []
    if health.tolerates < health.tolerates_at_most and not health.degraded_by:
        found.append("the answer is uncertain and is not reported as degraded")
    if health.tolerates >= 0:
        stopped = [lost for lost in combinations(running, health.tolerates) if not commits_after(world, lost)]
        found += [f"tolerates {health.tolerates}, but commits stop without {lost}" for lost in stopped]
    assert len(health.fatal) == max(0, health.tolerates_at_most + 1)
    # Slow links and disks can deliver an old vote much later.
    if commits_after(
        world, health.fatal, WATCH_US if health.degraded_by or health.status == "down" else DRAIN_US
    ):
        found.append(
            f"tolerates at most {health.tolerates_at_most}, but commits continue without {health.fatal}"
        )
    return found
