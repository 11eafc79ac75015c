"""Find what a row's trials depend on, so that a setting that cannot affect them gets a warning."""

from __future__ import annotations

from typing import Any

import msgspec

from app.experiments.measure.questions.base import Question, links
from app.experiments.measure.trial import Setup
from app.i18n import translate_code
from app.world.scenario import to_plain

NEVER_USED = (
    "name about search instead show_election_timers disk.checksums consensus.rejoin_as_new network.authentication "
    "clients.keys clients.key_names clients.value_max clients.cas_pct cpu.requests_first"
)
"""No trial forges a message or damages a disk, and an operation costs the same whatever its key and value.
The CPU always takes requests first.
"""
DELAYS = "network.within_us network.between_us network.pairs network.regions"
KUBERNETES = "kube scheduler objects objects_at_us"
REQUESTS = (
    "consensus.batch_max consensus.batch_us consensus.queue_max consensus.sessions_max consensus.ahead_max"
)


def essentials(question: Question, setup: Setup) -> bytes:
    """Return a value that is equal for two setups only if their trials measure the same."""
    scenario = setup.scenario
    plain, unused = to_plain(scenario), [NEVER_USED, DELAYS]
    has_api = bool(scenario.of_role("api"))
    has_load = question.needs_cpu or scenario.clients.per_1000_s or scenario.opening
    reads = plain["consensus"].get("reads")
    if not has_api:
        unused.append(KUBERNETES)
    if not has_load:
        unused.append("clients" if has_api else f"clients {REQUESTS}")
    if reads != "lease":
        unused.append("consensus.read_lease_us")
        # Only a lease matters without reads, because it delays elections.
        if not (has_api or (has_load and scenario.clients.get_pct)):
            unused.append("consensus.reads")
    if not scenario.network.reorder_ppm:
        unused.append("network.reorder_us")
    for path in " ".join(unused).split():
        section, _, name = path.rpartition(".")
        (plain.get(section, {}) if section else plain).pop(name, None)
    delays = sorted(links(scenario, with_clients=bool(has_load)).items())
    values: dict[str, Any] = {name: value for name, value in setup.values.items() if name != "first_seed"}
    return msgspec.json.encode([plain, delays, values])


def advice(name: str, question: Question, setup: Setup) -> str:
    """Return what to use instead of a setting that cannot affect a measurement, or ""."""
    hint = _hint(name, question, setup)
    return translate_code("measure", f"instead-{hint}") if hint else ""


def _hint(name: str, question: Question, setup: Setup) -> str:
    """Return the suffix of a message `measure-instead-NAME`, or ""."""
    section = name.partition(".")[0]
    if name in ("mtbf", "mttr", "latency"):
        return "concurrency-auto" if name == "latency" else "crashes"
    if section in ("compute_nodes", *KUBERNETES.split()):
        return "tasks"
    if name == "round_trip" or name in DELAYS.split():
        regions = len(setup.scenario.network.regions)
        return "round-trip" if regions > 1 and name != "round_trip" else "placement"
    if name in NEVER_USED.split():
        return ""
    if section == "clients" or name in ("batch_size", "reads", "consensus.reads", *REQUESTS.split()):
        if question.name == "throughput":
            return "concurrency" if section == "clients" else ""
        return "load" if "load" in question.parameters else "latency"
    return ""
