"""Starts a run from the scenario's `initial` state. `cause` is the position (seq) of the causing log entry."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec
from msgspec.structs import replace

from app.consensus.given import GivenReplica
from app.consensus.initial import State, StateGiven
from app.consensus.notation_state import read_initial
from app.consensus.protocol import InitialStates
from app.consensus.reachability import Reachability
from app.consensus.values import mark_of
from app.protocols import PROTOCOLS
from app.vocabulary.replicated import label_of
from app.world.host import Host
from app.world.scenario import Scenario
from app.world.storage_node import StorageNode


def with_initial(scenario: Scenario, initial: Mapping[str, Any]) -> Scenario:
    """Give a scenario an `initial` section, without checking its rules. Raises NotationError or msgspec.ValidationError."""
    strict = read_initial(initial, scenario.protocol)
    return replace(scenario, initial=msgspec.convert(strict, dict[str, GivenReplica]))


def reachability(scenario: Scenario, state: State) -> Reachability | None:
    """Search for a history of the scenario's initial state. Return None if it breaks a rule."""
    search = None if state.problems else _support(scenario).reachability
    return (
        search(scenario.consensus, scenario.configurations().current, scenario.initial, state)
        if search
        else None
    )


def impossible_warning(scenario: Scenario) -> str:
    """Return a warning if no history ends in the scenario's initial state, or ""."""
    found = reachability(scenario, scenario.initial_state()) if scenario.initial else None
    return f"initial: {found.sentence()}" if found and found.verdict == "impossible" else ""


def _support(scenario: Scenario) -> InitialStates:
    support = PROTOCOLS[scenario.protocol].initial_states
    assert support is not None, "see scenario.check"
    return support


def write_disks(host: Host, scenario: Scenario, state: State, cause: int) -> int:
    """Put the state on the disks of nodes that have not started yet. Log it, and return the entry's seq."""
    support = _support(scenario)
    for node in scenario.of_role("storage"):
        host.machines[node].disk.content.update(support.disk(node, state))
    promises = [(node, one.promised) for node, one in state.replicas.items() if one.promised.round]
    votes = [
        (node, slot, stored.ballot, label_of(value := support.value(stored.value)), mark_of(value))
        for node, replica in state.replicas.items()
        for slot, stored in replica.log.items()
    ]
    chosen = [(slot, one.ballot, mark_of(support.value(one.value))) for slot, one in state.chosen.items()]
    return host.emit(StateGiven(tuple(promises), tuple(votes), tuple(chosen)), cause)


def resume(host: Host, scenario: Scenario, state: State, cause: int) -> None:
    """Give the started replicas what they keep in memory, and crash those that are down."""
    restore = _support(scenario).resume
    for node, replica in state.replicas.items():
        machine = host.machines[node]
        process = machine.process
        if restore is not None and isinstance(process, StorageNode):
            at = machine.moment(host.now_us, cause)
            host.running_node = node
            host.run(machine, process.after_replica(at, restore(process.replica, at, state)), cause)
        if replica.down:
            host.kill(machine, cause)
