"""Apply the short settings that decide which nodes exist and where: replicas, compute nodes, zones and regions."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from itertools import combinations
from string import ascii_lowercase
from typing import Any

import msgspec
from msgspec.structs import replace

from app.i18n import translate
from app.protocols import PROTOCOLS
from app.scenarios.setting_values import SettingError, invalid, parse_count, parse_duration, shorten
from app.vocabulary.ids import MS, SECOND
from app.world.scenario import MACHINES_MAX, MachineSetting, PairSetting, Scenario, Zone
from app.world.variants import with_scaled_leases

ZONES_MAX = 15
REGIONS = ("us-east", "us-west", "europe", "asia", "brazil")
ROUND_TRIPS_MS = dict(
    zip(combinations(REGIONS, 2), (65, 75, 150, 115, 135, 100, 175, 220, 180, 255), strict=True)
)
"""Assumed round-trip times between the default regions: round figures for those distances, not measurements."""
JITTER_PERCENT = 5
"""A delay between regions is uniform within this percentage of half the round-trip time."""
ROUND_TRIPS_PER_TIMER = {"retransmit_us": 2, "catchup_us": 2, "retry_us": 4, "timeout_us": 20}
"""The least duration of each retry timer, in the longest round trip. Shorter ones would fire before any reply."""
_WORKER = MachineSetting("c1", "compute", cpu_milli=4_000, memory_mib=8_192)


def with_topology(scenario: Scenario, given: Mapping[str, Any]) -> Scenario:
    """Return the scenario with the nodes and delays that `given` describes, unvalidated. Raises SettingError."""
    if hasattr(scenario.consensus, "acceptors") and given.keys() & {"replicas", "placement"}:
        return _with_acceptors(scenario, given)
    return _with_nodes(scenario, given)


def voters(scenario: Scenario) -> tuple[str, ...]:
    """Return the nodes that `replicas` counts: the voters, which in single-decree Paxos are the acceptors."""
    return getattr(scenario.consensus, "acceptors", None) or scenario.members()


def _with_acceptors(scenario: Scenario, given: Mapping[str, Any]) -> Scenario:
    """Place the acceptors of single-decree Paxos as the replicas. The proposers and learners stay."""
    before = voters(scenario)
    others = [one for one in scenario.machines if one.role == "storage" and one.node not in before]
    alone = replace(scenario, machines=tuple(one for one in scenario.machines if one not in others))
    placed = _with_nodes(alone, given, len(others))
    acceptors = placed.members()
    names = dict(zip(acceptors, before if len(before) == len(acceptors) else (), strict=False))
    names = names or {node: f"a{n + 1}" for n, node in enumerate(acceptors)}
    zones = placed.zones() or ("",)
    machines = (
        *(one if one.zone in zones else replace(one, zone=zones[0]) for one in others),
        *(replace(one, node=names.get(one.node, one.node)) for one in placed.machines),
    )
    consensus: Any = placed.consensus
    return replace(placed, machines=machines, consensus=replace(consensus, acceptors=tuple(names.values())))


def _with_nodes(scenario: Scenario, given: Mapping[str, Any], reserved: int = 0) -> Scenario:
    """Apply the settings. `reserved` is the number of further storage nodes that the caller adds."""
    given = _with_named_placement(scenario, given)
    split = _requested_split(scenario, given, reserved)
    regional = "regions" in given or (bool(scenario.network.regions) and "zones" not in given)
    zones = _zone_names(scenario, given, split, regional)
    moved = zones != (scenario.zones() or ("",)) or regional != bool(scenario.network.regions)
    count = len(scenario.members())
    if split is None and (moved or given.get("replicas", count) != count):
        split = _even_split(given.get("replicas", count), len(zones))
    machines = (
        *_replicas(scenario, zones, split),
        *_workers(scenario, given, zones, moved),
        *_others(scenario, zones, moved, regional),
    )
    placed = replace(scenario, machines=machines)
    if "compute_nodes" in given:
        placed = with_scaled_leases(placed)
    if "round_trip" in given and not regional:
        raise SettingError("round_trip", translate("error-setting-needs-regions"))
    if regional:
        return _with_regions(placed, zones, given.get("round_trip"), scenario)
    left = set(placed.zones()) - set(scenario.network.regions)
    pairs = tuple(pair for pair in scenario.network.pairs if set(pair.zones) <= left)
    return replace(placed, network=replace(scenario.network, pairs=pairs, regions=()))


def placement(scenario: Scenario) -> dict[str, int]:
    """Return the number of voters in each zone."""
    counts = dict.fromkeys(scenario.network.regions or scenario.zones(), 0)
    nodes = voters(scenario)
    for machine in scenario.machines:
        if machine.node in nodes:
            counts[machine.zone] = counts.get(machine.zone, 0) + 1
    return counts


def round_trips(scenario: Scenario) -> dict[tuple[str, str], int]:
    """Return the typical round-trip time between each two regions, in microseconds."""
    conditions = scenario.conditions()
    delays = {
        pair: conditions.delays.get(pair, conditions.default)
        for pair in combinations(scenario.network.regions, 2)
    }
    return {pair: table[len(table) // 2] + table[(len(table) - 1) // 2] for pair, table in delays.items()}


def _even_split(count: int, parts: int) -> tuple[int, ...]:
    return tuple(count // parts + (n < count % parts) for n in range(parts))


def _spread(zones: Sequence[str], split: Sequence[int]) -> list[str]:
    return [zone for zone, count in zip(zones, split, strict=True) for _ in range(count)]


def _with_named_placement(scenario: Scenario, given: Mapping[str, Any]) -> Mapping[str, Any]:
    """Turn a placement such as `{us-east: 3, europe: 2}` into a list, and the zones or regions that it names."""
    for name in ("replicas", "placement"):
        if not isinstance(counts := given.get(name), Mapping):
            continue
        named = _parse_names(name, list(counts))
        is_regional = "regions" in given or scenario.network.regions or set(named) <= set(REGIONS)
        kind = "regions" if is_regional and "zones" not in given else "zones"
        zones = _zone_names(scenario, given, None, kind == "regions") if kind in given else named
        for zone in (zone for zone in named if zone not in zones):
            fields = {"field": name, "name": repr(zone), "choices": ", ".join(zones)}
            raise SettingError(name, translate("error-unknown-item", **fields))
        given = {**given, kind: list(zones), name: [counts.get(zone, 0) for zone in zones]}
    return given


def _requested_split(scenario: Scenario, given: Mapping[str, Any], reserved: int) -> tuple[int, ...] | None:
    """Validate `replicas` and `placement`. Return the voters per zone, or None if neither gives them."""
    spares = len(scenario.of_role("storage")) - len(scenario.members())
    limit = PROTOCOLS[scenario.protocol].nodes_max - spares - reserved
    splits = {
        name: _parse_split(name, given[name], limit) for name in ("replicas", "placement") if name in given
    }
    counted = type(given.get("replicas")) is int
    if len(splits) == 2:
        replicas, placed = splits.values()
        if sum(replicas) != sum(placed) or not (counted or replicas == placed):
            fields = {"placement": "+".join(map(str, placed)), "replicas": "+".join(map(str, replicas))}
            raise SettingError("placement", translate("error-setting-placement-sum", **fields))
    return splits.get("placement") or (None if counted else splits.get("replicas"))


def _parse_split(name: str, value: Any, limit: int) -> tuple[int, ...]:
    parts = value if isinstance(value, list | tuple) else [value]
    if isinstance(value, str) and re.fullmatch(r"[0-9]{1,4}(\s*[-+]\s*[0-9]{1,4})+", value):
        parts = [int(part) for part in re.findall("[0-9]+", value)]
    valid = len(parts) <= ZONES_MAX and all(type(part) is int and part >= 0 for part in parts)
    if not (valid and 1 <= sum(parts) <= limit):
        raise invalid(name, value, translate("error-setting-form-split", high=limit))
    return tuple(parts)


def _zone_names(
    scenario: Scenario, given: Mapping[str, Any], split: tuple[int, ...] | None, regional: bool
) -> tuple[str, ...]:
    """Return the zones or regions. A count keeps the first of the present ones, and adds default names."""
    if "zones" in given and "regions" in given:
        raise SettingError("zones", translate("error-either", one="zones", other="regions"))
    name = "regions" if regional else "zones"
    same_kind = regional == bool(scenario.network.regions)
    present = tuple(dict.fromkeys((*scenario.network.regions, *scenario.zones()))) if same_kind else ()
    if name not in given and split is None:
        return present or ("",)
    value = given.get(name, len(split or ()))
    if type(value) is int:
        defaults = (*REGIONS, *(f"region-{n + 1}" for n in range(len(REGIONS), ZONES_MAX)))
        names = tuple(dict.fromkeys((*present, *(defaults if regional else ascii_lowercase))))
        zones = names[: parse_count(name, value, 1, ZONES_MAX)]
    else:
        zones = _parse_names(name, value)
    if split is not None and len(split) != len(zones):
        setting = "placement" if "placement" in given else "replicas"
        fields = {"setting": setting, "parts": len(split), "other": name, "count": len(zones)}
        raise SettingError(setting, translate("error-setting-placement-parts", **fields))
    return zones


def _parse_names(name: str, value: Any) -> tuple[str, ...]:
    parts = [part.strip() for part in re.split("[,+]", value)] if isinstance(value, str) else value
    try:
        names = msgspec.convert(parts, tuple[Zone, ...])
    except msgspec.ValidationError:
        names = ()
    if not 1 <= len(set(names)) == len(names) <= ZONES_MAX or not all(zone[:1].isalpha() for zone in names):
        raise invalid(name, value, translate("error-setting-form-zones", high=ZONES_MAX))
    return names


def _replicas(
    scenario: Scenario, zones: Sequence[str], split: tuple[int, ...] | None
) -> list[MachineSetting]:
    """Return the voters, then the spares. They keep their names unless their number changes."""
    present = [machine for machine in scenario.machines if machine.role == "storage"]
    if split is None:
        return present
    spares = [machine.node for machine in present if machine.spare]
    places = _spread(zones, split) + [zones[n % len(zones)] for n in range(len(spares))]
    names = [*scenario.members(), *spares]
    if len(names) != len(places):
        names = [f"s{n + 1}" for n in range(len(places))]
    return [
        MachineSetting(node, "storage", zone, spare=n >= sum(split))
        for n, (node, zone) in enumerate(zip(names, places, strict=True))
    ]


def _workers(
    scenario: Scenario, given: Mapping[str, Any], zones: Sequence[str], moved: bool
) -> list[MachineSetting]:
    """Return the compute nodes. If their number changes, they are all copies of the first."""
    workers = [machine for machine in scenario.machines if machine.role == "compute"]
    limit = MACHINES_MAX - len(scenario.machines) + len(workers)
    count = parse_count("compute_nodes", given.get("compute_nodes", len(workers)), 0, limit)
    if count != len(workers):
        workers = [replace(workers[0] if workers else _WORKER, node=f"c{n + 1}") for n in range(count)]
    elif not moved:
        return workers
    places = _spread(zones, _even_split(count, len(zones)))
    return [replace(worker, zone=zone) for worker, zone in zip(workers, places, strict=True)]


def _others(scenario: Scenario, zones: Sequence[str], moved: bool, regional: bool) -> list[MachineSetting]:
    """Return the clients and the remaining nodes. Each region gets a client; zones have none of their own."""
    others = [machine for machine in scenario.machines if machine.role not in ("storage", "compute")]
    if not moved:
        return others
    others = [replace(machine, zone="") for machine in others]
    clients = [machine.node for machine in others if machine.role == "client"]
    if not (regional and clients):
        return others
    unused = [f"w{n + 1}" for n in range(len(zones)) if f"w{n + 1}" not in clients]
    clients += unused[: max(0, len(zones) - len(clients))]
    placed = [MachineSetting(node, "client", zones[n % len(zones)]) for n, node in enumerate(clients)]
    return placed + [machine for machine in others if machine.role != "client"]


def _with_regions(scenario: Scenario, regions: Sequence[str], round_trip: Any, before: Scenario) -> Scenario:
    """Set the delays between regions: as given, else as in the scenario `before`, else the defaults."""
    given = {} if round_trip is None else _parse_round_trips(round_trip, regions)
    inherited = before.conditions()
    used = tuple(region for region in regions if region in scenario.zones())
    pairs = []
    for pair in combinations(used, 2):
        default_ms = ROUND_TRIPS_MS.get(pair) or ROUND_TRIPS_MS.get((pair[1], pair[0]))
        if pair not in given and set(pair) <= set(before.network.regions):
            pairs.append(PairSetting(pair, inherited.delays.get(pair, inherited.default)))
        elif pair in given or default_ms:
            total_us = given.get(pair) or (default_ms or 0) * MS
            low_us = total_us * (100 - JITTER_PERCENT) // 200
            pairs.append(PairSetting(pair, (low_us, total_us - low_us)))
        else:
            raise SettingError("round_trip", translate("error-setting-round-trip", pair="/".join(pair)))
    network = replace(scenario.network, pairs=tuple(pairs), regions=used)
    placed = replace(scenario, network=network)
    return placed if network == before.network else _with_longer_retries(placed)


def _parse_round_trips(value: Any, regions: Sequence[str]) -> dict[tuple[str, str], int]:
    pairs = list(combinations(regions, 2))
    if not isinstance(value, Mapping):
        return dict.fromkeys(pairs, parse_duration("round_trip", value, 10, 60 * SECOND))
    names = {"/".join(order): pair for pair in pairs for order in (pair, pair[::-1])}
    times_us: dict[tuple[str, str], int] = {}
    for key, item in value.items():
        if key not in names:
            choices = ", ".join("/".join(pair) for pair in pairs) or "-"
            fields = {"field": "round_trip", "name": repr(shorten(str(key))), "choices": choices}
            raise SettingError("round_trip", translate("error-unknown-item", **fields))
        span_us = parse_duration("round_trip", item, 10, 60 * SECOND)
        if times_us.setdefault(names[key], span_us) != span_us:
            raise SettingError("round_trip", translate("error-setting-round-trip-twice", pair=key))
    return times_us


def _with_longer_retries(scenario: Scenario) -> Scenario:
    longest_us = max(round_trips(scenario).values(), default=0)

    def raised(section: Any) -> Any:
        timers = {
            name: max(getattr(section, name), trips * longest_us)
            for name, trips in ROUND_TRIPS_PER_TIMER.items()
            if name in section.__struct_fields__
        }
        return replace(section, **timers)

    clients = replace(scenario.clients, session=raised(scenario.clients.session))
    return replace(scenario, consensus=raised(scenario.consensus), clients=clients)
