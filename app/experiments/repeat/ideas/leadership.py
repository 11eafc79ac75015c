"""Ideas that move the leadership away from a slow or badly placed replica."""

from __future__ import annotations

from app.experiments.repeat.change import Change, Transfer
from app.experiments.repeat.ideas.case import Case, Found, Suggestion
from app.experiments.repeat.plan import OPERATIONS, SLOWING_COMMANDS, election_us
from app.scenarios.topology import round_trips, voters
from app.vocabulary.ids import SECOND
from app.world.scenario import Scenario

NOTICE_US = 5 * SECOND
"""How long a leader is slow before somebody moves the leadership."""
DISTANCE_RATIO = 1.5
"""A leader is badly placed if a write takes this many times as long through it as through the best replica."""


def healthy_leader(case: Case) -> Found:
    """A slow leader keeps sending heartbeats, so no election replaces it."""
    for step in case.of_type(*SLOWING_COMMANDS):
        if any(role.kind == "leader" for role in step.roles.values()):
            change = Change(transfer=Transfer(step.at_us + NOTICE_US))
            yield Suggestion("move-leader", change, {"delay_us": NOTICE_US})
            return


def nearest_leader(case: Case) -> Found:
    """An election takes no account of distance, so any replica may lead."""
    scenario = case.scenario
    has_operations = scenario.clients.per_1000_s or case.of_type(*OPERATIONS, "set-rate")
    if not (has_operations and scenario.network.regions) or case.of_type("transfer-leadership"):
        return
    times_us = _write_times_us(scenario)
    node = min(times_us, key=lambda node: times_us[node])
    if max(times_us.values()) > DISTANCE_RATIO * times_us[node]:
        change = Change(transfer=Transfer(min(2 * election_us(scenario), case.until_us), node))
        region = next(machine.zone for machine in scenario.machines if machine.node == node)
        yield Suggestion("nearest-leader", change, {"region": region})


def _write_times_us(scenario: Scenario) -> dict[str, float]:
    """Return, for each voter as the leader, the round trip to a majority plus the mean one to the clients."""
    trips_us, replicas = round_trips(scenario), voters(scenario)
    regions = {machine.node: machine.zone for machine in scenario.machines}
    clients = [machine.node for machine in scenario.machines if machine.role == "client"]

    def trip_us(one: str, other: str) -> int:
        pair = regions[one], regions[other]
        return trips_us.get(pair) or trips_us.get(pair[::-1], 0)

    return {
        leader: sorted(trip_us(leader, replica) for replica in replicas)[len(replicas) // 2]
        + sum(trip_us(leader, client) for client in clients) / max(1, len(clients))
        for leader in replicas
    }
