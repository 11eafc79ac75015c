"""Tell a design that is too slow for its timeouts from a protocol that is stuck.

A lack of progress proves a bug only if the design leaves the protocol enough time. Otherwise the verdict is UNKNOWN,
and names the setting that takes most of that time.
"""

from __future__ import annotations

from msgspec.structs import replace

from app.checking.verdict import UNKNOWN, Verdict
from app.consensus.leases import held_for_us
from app.faults.base import FaultContext
from app.scenarios.design import longest_round_trip_us
from app.world.scenario import Scenario

TOO_SLOW, OVERLOADED = "design-too-slow", "design-overloaded"
REQUEST_EXCHANGES = 4
"""A session's first write finds the leader, opens the session through the log, and is then replicated itself."""
BUSY_PCT_MAX = 50
"""A replica that was busier than this over a whole trial was saturated for part of it."""


def excuse(verdict: Verdict, scenario: Scenario, context: FaultContext) -> Verdict:
    """Return a verdict about a lack of progress, or an UNKNOWN one if timing or capacity may explain it."""
    if fields := _overload(scenario, context):
        return replace(verdict, status=UNKNOWN, code=OVERLOADED, fields=fields)
    if fields := short_timeout(scenario):
        return replace(verdict, status=UNKNOWN, code=TOO_SLOW, fields=fields)
    return verdict


def short_timeout(scenario: Scenario) -> dict[str, str | int]:
    """Describe a timeout that is shorter than the work that it waits for, or return {}."""
    consensus = scenario.consensus
    exchange_us = {
        "round_trip" if scenario.network.regions else "network": longest_round_trip_us(scenario),
        "disk_sync": scenario.disk_model().mean_fsync_us(),
        "disk.write_us": scenario.disk.write_us * consensus.window,
        "message_cost": 2 * len(scenario.members()) * scenario.cpu.message_us,
    }
    # Before its voters time out again, a candidate must win the pre-vote and the election, and send a heartbeat.
    election_us = {name: 2 * span_us for name, span_us in exchange_us.items()}
    election_us["heartbeat"] = consensus.heartbeat_us
    request_us = {name: REQUEST_EXCHANGES * span_us for name, span_us in exchange_us.items()}
    request_us["consensus.batch_us"] = 2 * consensus.batch_us
    section = "search" if scenario.search and scenario.search.session else "clients"
    for timeout, allowed_us, parts_us in (
        ("election_timeout", held_for_us(consensus.election_us_min, consensus.drift_ppm_max), election_us),
        (f"{section}.session.timeout_us", scenario.clients.session.timeout_us, request_us),
    ):
        if (needed_us := sum(parts_us.values())) >= allowed_us:
            # A heartbeat interval is to blame only for what it takes beyond its usual share of the timeout.
            election_us["heartbeat"] -= consensus.election_us_min * 2 // 5
            setting = max(parts_us, key=parts_us.__getitem__)
            return {"timeout": timeout, "allowed_us": allowed_us, "needed_us": needed_us, "setting": setting}
    return {}


def _overload(scenario: Scenario, context: FaultContext) -> dict[str, str | int]:
    """Describe a replica whose CPU cannot keep up with its messages, or return {}."""
    now_us = context.now_us
    for node, machine in context.machines.items():
        if (cpu := machine.cpu) is None:
            continue
        backlog_us = cpu.backlog_us(now_us)
        saturated = 100 * cpu.busy_us(now_us) > BUSY_PCT_MAX * now_us
        if saturated or 2 * backlog_us > scenario.consensus.election_us_min:
            return {"node": node, "cost_us": cpu.message_us}
    return {}
