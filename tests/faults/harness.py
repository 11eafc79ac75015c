"""A busy classroom cluster for fault tests, and an assertion that no fault remains."""

from __future__ import annotations

import pickle
from functools import cache
from typing import Any

from app.faults.base import FaultContext
from app.simulation.machine import UP
from app.vocabulary.base import Command, Entry, Refused
from app.vocabulary.ids import SECOND
from app.world.world import World
from tests.world.runs import Follower, difference, plain, world

BUSY_US = 9 * SECOND


@cache
def _busy(scenario: str, seed: int) -> bytes:
    simulation, follower = world(scenario, seed), Follower()
    follower.follow(simulation.start())
    until_us = BUSY_US
    # Wait for a leader, messages in flight and an fsync in progress.
    while until_us < 2 * BUSY_US:
        follower.follow(simulation.advance(until_us))
        machines = simulation.fault_context().machines
        if len(simulation.fault_context().network.flights) > 4 and any(
            m.disk.unsynced for m in machines.values()
        ):
            break
        until_us += SECOND // 50
    # Keep only the folded state, because thousands of tests load this snapshot.
    return pickle.dumps((simulation, follower.state))


class Run:
    """A simulation and its log, for comparing the folded state with the real one."""

    def __init__(self, scenario: str = "classroom", seed: int = 42) -> None:
        self.world: World
        self.log = Follower()
        self.world, self.log.state = pickle.loads(_busy(scenario, seed))

    @property
    def fault_context(self) -> FaultContext:
        return self.world.fault_context()

    def submit(self, command: Command) -> Refused | None:
        """Submit a command. Return the rejection, or None if it was accepted."""
        result = self.world.take(command)
        if isinstance(result, Refused):
            return result
        self.follow(result)
        return None

    def advance(self, for_us: int) -> None:
        self.follow(self.world.advance(self.world.now_us + for_us))

    def follow(self, entries: list[Entry]) -> None:
        assert self.world.failure is None, self.world.failure
        self.log.follow(entries)

    def assert_state_matches(self) -> None:
        mismatch = difference(self.log.state, plain(self.world.view()))
        assert not mismatch, mismatch

    def events_of(self, kind: type) -> list[Any]:
        return [entry.event for entry in self.log.entries if type(entry.event) is kind]

    def applied(self) -> int:
        """Return the highest slot that any replica has applied."""
        memory = self.world.view().get("memory", {})
        return max((fields.get("applied", 0) for fields in memory.values()), default=0)


def assert_healthy(ground: FaultContext) -> None:
    """Assert that no effect of any fault remains, regardless of the list of active faults."""
    network = ground.network
    assert not ground.active_faults
    assert not network.partitions
    assert not network.cuts
    assert not network.link_blocks
    assert not network.link_faults
    assert not network.held
    assert network.rates == network.conditions.rates
    assert network.authentication == network.conditions.authentication
    for node, machine in ground.machines.items():
        disk, clock = machine.disk, machine.clock
        assert machine.state == UP, f"{node} is {machine.state}"
        assert (clock.drift_ppm, clock.offset_us) == (0, 0), f"the clocks of {node} are wrong"
        disk_faults = disk.full, disk.failing, disk.tearing, disk.lying, disk.faulty, disk.latency_factor != 1
        assert not any(disk_faults), f"the disk of {node} is faulty"
        assert not disk.cached
        assert not disk.damaged


def default_command(fault):
    """Return the command of a fault that no nemesis draws."""
    return fault.begin.command(**{field.name: field.default for field in fault.form if field.kind == "text"})
