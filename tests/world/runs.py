"""Helpers for whole-simulation tests: built-in scenarios, seeded random commands and state folding."""

from __future__ import annotations

import random
from collections.abc import Iterator
from typing import Any

import msgspec

from app.faults import DRAWABLE
from app.faults.nemesis import Nemesis
from app.orchestration.protocol.commands import AddNode, Drain, RemoveNode, SetLoad, Uncordon
from app.scenarios import load_scenario
from app.vocabulary.base import ClusterState, Command, Entry, Refused
from app.vocabulary.commands import (
    CutLink,
    ForgePrepare,
    HealNetwork,
    KillNode,
    Partition,
    PauseNode,
    PutKey,
    RestartNode,
    ResumeNode,
    SetNetwork,
    SetRate,
    SubmitComputation,
    SubmitTasks,
)
from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.scenario import Scenario
from app.world.wire import Digest, encode_entry, tag_of
from app.world.world import World

Rng = random.Random
ADDED = ("n1", "n2")
"""Nodes that random commands add and remove."""


def world(scenario: str | Scenario = "classroom", seed: int = 42) -> World:
    return World(load_scenario(scenario) if isinstance(scenario, str) else scenario, seed)


def random_command(rng: Rng, simulation: World) -> Command:
    """Return a random command, usually a fault aimed at a replica. It may be rejected."""
    # Include faults outside the protocol's model: the folded state must be correct regardless.
    drawn = Nemesis(rng.randrange(1 << 30), DRAWABLE).draw(simulation.fault_context())
    if drawn is not None and rng.random() < 0.5:
        return drawn
    nodes = simulation.view()["node"]
    machines = list(nodes)
    shuffled = rng.sample(machines, len(machines))
    replicas = [node for node in machines if node.startswith("s")]
    # Random kills rarely hit a pending write, so target nodes that have one.
    writing = [
        node for node in replicas if simulation.fault_context().machines[node].disk.unsynced
    ] or replicas
    victim = rng.choice([shuffled[0], rng.choice(replicas), rng.choice(writing)])
    down = [node for node in machines if nodes[node]["state"] == "down"] or shuffled
    paused = [node for node in machines if nodes[node]["state"] == "paused"] or shuffled
    cut = rng.randint(1, len(shuffled) - 1)
    choices: list[Command] = [
        KillNode(victim),
        KillNode(victim),
        RestartNode(rng.choice(down)),
        RestartNode(rng.choice(down)),
        PauseNode(victim),
        ResumeNode(rng.choice(paused)),
        ResumeNode(rng.choice(paused)),
        Partition((tuple(shuffled[:cut]), tuple(shuffled[cut:])), "random"),
        CutLink(shuffled[0], shuffled[1], rng.random() < 0.5),
        HealNetwork(),
        HealNetwork(),
        SetNetwork(rng.randrange(0, 200_000), rng.randrange(0, 200_000), rng.randrange(0, 400_000)),
        SetRate(rng.randrange(0, 5_000)),
        PutKey("w1", "k1", str(rng.randrange(100))),
        SubmitTasks(rng.randint(1, 8), duration_ms=rng.randint(500, 9_000)),
        SubmitComputation("primes", rng.randint(1, 5), 2_000),
        ForgePrepare(rng.choice(["s1", "s2"]), rng.choice(["s3", "s4"])),
        AddNode(rng.choice(ADDED), rng.choice(["a", "b", "c", ""]), 4_000, 8_192),
        AddNode(rng.choice(ADDED), "a", 2_000, 4_096, labels={"disk": "ssd"}),
        RemoveNode(rng.choice([*ADDED, "c1", "c2"])),
        Drain(rng.choice([*ADDED, "c3", "c4"])),
        Uncordon(rng.choice([*ADDED, "c3", "c4"])),
        SetLoad("Job", f"job-{rng.randrange(40)}", rng.randrange(5_000)),
    ]
    return rng.choice(choices)


def run_with_faults(
    seed: int, steps: int, scenario: str | Scenario = "classroom", gap_us: int = 2 * SECOND
) -> Iterator[tuple[World, list[Entry]]]:
    """Run with random commands at random intervals, yielding (simulation, new entries) at every step."""
    rng = random.Random(seed)
    simulation = world(scenario, seed)
    yield simulation, simulation.start()
    for _ in range(steps):
        until_us = simulation.now_us + rng.randrange(1, 2 * gap_us)
        while simulation.now_us < until_us:
            # Advance one instant at a time, because invariants must hold after each.
            yield simulation, simulation.advance(until_us, max_entries=1)
        result = simulation.take(random_command(rng, simulation))
        if not isinstance(result, Refused):
            yield simulation, result


def plain(value: Any) -> Any:
    """Round-trip a value through the wire format."""
    return msgspec.msgpack.decode(msgspec.msgpack.encode(value))


def difference(folded: ClusterState, viewed: ClusterState) -> str:
    """Describe the first entity that differs, or return "" if none does."""
    for kind in sorted(folded.keys() | viewed.keys()):
        left, right = folded.get(kind, {}), viewed.get(kind, {})
        for id_ in sorted(left.keys() | right.keys()):
            if left.get(id_) != right.get(id_):
                return f"{kind} {id_}: folded {left.get(id_)}, viewed {right.get(id_)}"
    return ""


class Follower:
    """A log consumer that folds, digests and records entries."""

    def __init__(self) -> None:
        self.state: ClusterState = {}
        self.digest = Digest()
        self.entries: list[Any] = []

    def follow(self, entries: list[Entry]) -> None:
        for entry in entries:
            wire = encode_entry(entry)
            self.digest.add(wire)
            fold(self.state, msgspec.msgpack.decode(wire)[4])
        self.entries += entries

    def tags(self) -> list[str]:
        return [tag_of(entry.event) for entry in self.entries]


def cause_chain(entries: list[Entry], entry: Entry) -> list[str]:
    """Return the tags of an entry's causal chain, newest first."""
    found = [tag_of(entry.event)]
    while entry.cause is not None:
        entry = entries[entry.cause]
        found.append(tag_of(entry.event))
    return found
