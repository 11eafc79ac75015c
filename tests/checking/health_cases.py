"""Print cluster states with their health, one JSON line each, for static/src/model/health/parity.test.ts."""

from __future__ import annotations

import sys
from collections.abc import Iterator

import msgspec

from app.checking.health import assess
from app.consensus.commands import AddReplica
from app.faults import FAULTS
from app.faults.wipe import WipeDisk
from app.simulation.randomness import stream
from app.vocabulary.commands import CutLink, RestartNode
from app.vocabulary.ids import SECOND
from app.world.world import World
from tests.checking.health_experiment import cluster, combination, do, draw, health_of, single_decree

KINDS = (
    "run",
    "node",
    "memory",
    "configuration",
    "partition",
    "cut",
    "fault",
    "network",
    "tally",
    "unavailable",
)


def cases() -> Iterator[tuple[str, World]]:
    for protocol in ("multipaxos", "raft"):
        for fault in FAULTS:
            world, rng = cluster(protocol), stream(1, fault.name)
            for attempt in range(3):
                if (command := draw(fault, world, rng, extreme=attempt > 0)) is not None:
                    do(world, command)
                    yield f"{protocol} {fault.name} {attempt}", world
        for seed in range(60):
            yield f"{protocol} seed {seed}", combination(protocol, seed)[0]
        world = cluster(protocol, scenario="spares")
        do(world, AddReplica("s4"))
        for step in range(20):
            world.advance(world.now_us + SECOND // 2)
            yield f"{protocol} adding {step}", world
        do(world, WipeDisk("s4"), RestartNode("s4"))
        yield f"{protocol} wiped", world
        for client in ("w1", "w2"):
            do(world, CutLink(client, health_of(world).leader, False))
            yield f"{protocol} {client} cut off", world
    for seed in range(60):
        yield f"single-decree seed {seed}", single_decree(seed)
    for quorums in ((4, 2), (2, 4)):
        for seed in (*range(20), 70):
            yield f"quorums {quorums} seed {seed}", combination("multipaxos", seed, quorums=quorums)[0]


def main() -> None:
    for name, world in cases():
        view = world.view()
        state = {kind: view.get(kind, {}) for kind in KINDS}
        sys.stdout.buffer.write(
            msgspec.json.encode({"name": name, "state": state, "health": assess(view)}) + b"\n"
        )


if __name__ == "__main__":
    main()
