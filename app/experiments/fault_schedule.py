"""Run one random fault schedule on several protocols. It depends only on the seed, not on which node leads."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from app.experiments.execute import Summary, complete_report, execute
from app.faults import pairs
from app.faults.isolate import IsolateNode
from app.faults.pairs import FaultPair
from app.i18n import translate
from app.simulation.randomness import Stream, stream
from app.vocabulary.commands import (
    CutLink,
    Partition,
    SetNetwork,
)
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import NodeId
from app.world.runner import Timed
from app.world.scenario import Scenario, ScenarioError
from app.world.world import World

REPLICAS_MIN = 3
WARM_UP_ELECTIONS = 3
"""The number of maximum election timeouts before the first fault. At least one follows the last repair."""


def generate_schedule(scenario: Scenario, seed: int, until_us: int) -> list[Timed]:
    """Generate a schedule of faults, each repaired before the next, so that a majority of replicas is always healthy.

    Raises ScenarioError if the cluster cannot tolerate the loss of a replica, or has no clients to observe the
    effects.
    """
    rng = stream(seed, "storm")
    replicas, clients = scenario.of_role("storage"), scenario.of_role("client")
    if len(replicas) < REPLICAS_MIN or not clients:
        raise ScenarioError(
            translate(
                "error-too-small-for-faults",
                scenario=scenario.name,
                storage=len(replicas),
                clients=len(clients),
                low=REPLICAS_MIN,
            )
        )
    election_us = scenario.consensus.election_us_max
    commands: list[Timed] = []
    at_us = WARM_UP_ELECTIONS * election_us
    while True:
        duration_us = rng.uniform_int(election_us // 2, 3 * election_us)
        if at_us + duration_us + election_us > until_us:
            return commands
        draw_fault = rng.pick(_FAULTS)
        fault, repair = draw_fault(rng, replicas, clients)
        commands += [Timed(at_us, fault), Timed(at_us + duration_us, repair)]
        at_us += duration_us + rng.uniform_int(election_us // 2, 2 * election_us)


def _kill(rng: Stream, replicas: Sequence[NodeId], clients: Sequence[NodeId]) -> FaultPair:
    return pairs.kill(rng.pick(replicas))


def _pause(rng: Stream, replicas: Sequence[NodeId], clients: Sequence[NodeId]) -> FaultPair:
    return pairs.pause(rng.pick(replicas))


def _isolate(rng: Stream, replicas: Sequence[NodeId], clients: Sequence[NodeId]) -> FaultPair:
    return pairs.until_network_heals(IsolateNode(rng.pick(replicas), rng.pick(("deaf", "mute", "both"))))


def _partition(rng: Stream, replicas: Sequence[NodeId], clients: Sequence[NodeId]) -> FaultPair:
    """Partition off a minority of the replicas with half of the clients."""
    minority_size = max(1, (len(replicas) - 1) // 2)
    shuffled = rng.shuffle(replicas)
    minority_clients = rng.shuffle(clients)[: len(clients) // 2]
    majority_clients = [client for client in clients if client not in minority_clients]
    groups = (*shuffled[:minority_size], *minority_clients), (*shuffled[minority_size:], *majority_clients)
    return pairs.until_network_heals(Partition(groups))


def _cut(rng: Stream, replicas: Sequence[NodeId], clients: Sequence[NodeId]) -> FaultPair:
    src, dst = rng.shuffle(replicas)[:2]
    return pairs.until_network_heals(CutLink(src, dst, rng.chance_ppm(500_000)))


def _degrade_network(rng: Stream, replicas: Sequence[NodeId], clients: Sequence[NodeId]) -> FaultPair:
    loss, duplication, reordering = [rng.pick((0, 50_000, 200_000)) for _ in range(3)]
    return pairs.until_network_heals(SetNetwork(max(loss, 20_000), duplication, reordering))


_FAULTS: tuple[Callable[[Stream, Sequence[NodeId], Sequence[NodeId]], FaultPair], ...] = (
    _kill,
    _kill,
    _pause,
    _isolate,
    _partition,
    _cut,
    _degrade_network,
)


def run_schedule(scenario: Scenario, seed: int, commands: Sequence[Timed], until_us: int) -> dict[str, int]:
    """Run a fault schedule and return its metrics. Raises CommandRejectedError or SimulationFailedError.

    `messages` are those between replicas. `leaderless_us` is the report's.
    """
    world, summary, replicas, messages = World(scenario, seed), Summary(), set(scenario.of_role("storage")), 0
    for entries in execute(world, commands, until_us):
        summary.add_entries(entries)
        sent = (entry.event for entry in entries if isinstance(entry.event, MessageSent))
        messages += sum(event.src in replicas and event.dst in replicas for event in sent)
    availability = complete_report(world, until_us).figures.availability
    return {
        "decided": summary.decided,
        "messages": messages,
        "messages_a_command_milli": messages * 1_000 // summary.decided if summary.decided else 0,
        "elections": len(summary.leaders),
        "leaderless_us": availability.leaderless_us,
        "answered": availability.answered_operations,
        "lost": availability.unanswered_operations,
        "violations": summary.violations,
    }
