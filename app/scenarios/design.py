"""Describe a design, which is a named scenario with settings: its short values, file, label and playback speed."""

from __future__ import annotations

import math
import shlex
from collections.abc import Mapping
from statistics import median

from msgspec.structs import replace

from app.formats.scenario_label import SET, split_label
from app.i18n import translate
from app.scenarios.fields import is_duration
from app.scenarios.loader import load_shipped, shipped
from app.scenarios.setting_values import SettingError, as_text, duration_text
from app.scenarios.settings import SETTINGS, without_credentials
from app.scenarios.topology import placement, round_trips, voters
from app.vocabulary.ids import MS, SECOND
from app.world.scenario import Scenario

LABEL_MAX = 200
"""The width of the database column."""
SPEEDS = (1.0, 0.5, 0.2, 0.1, 0.05)
FLIGHT_US, ELECTION_US_MIN, ELECTION_US_MAX = 200 * MS, 2_500 * MS, 10 * SECOND
"""How long a message between regions and an election timeout should last on the screen."""
ETCD_HEARTBEATS_MIN, ETCD_TIMEOUT_US_MAX = 5, 50 * SECOND
"""The limits of the election timeout that etcd checks when it starts."""
_FIELDS = ("quorum1", "quorum2", "heartbeat", "message_cost", "batch_size", "reads")
"""The short settings that are the value of one field."""


def short_values(scenario: Scenario) -> dict[str, str]:
    """Return the value of each short setting that applies to a scenario, as `--set` accepts it."""
    counts, regions = placement(scenario), scenario.network.regions
    values = {
        "protocol": scenario.protocol,
        "replicas": str(len(voters(scenario))),
        "placement": "+".join(map(str, counts.values())),
        "compute_nodes": str(len(scenario.of_role("compute"))),
        "regions" if regions else "zones": "+".join(counts),
        "round_trip": _round_trip_text(scenario),
        "disk_sync": _disk_sync_text(scenario),
    }
    consensus = scenario.consensus
    if hasattr(consensus, "election_us_min") and hasattr(consensus, "election_us_max"):
        spans_us = (consensus.election_us_min, consensus.election_us_max)
        values["election_timeout"] = "-".join(map(duration_text, spans_us))
    for name in _FIELDS:
        section, field = SETTINGS[name].paths[0].split(".")
        if (value := getattr(getattr(scenario, section), field, None)) is not None:
            values[name] = duration_text(value) if is_duration(field) else str(value or "majority")
    return {name: values[name] for name in SETTINGS if values.get(name)}


def _disk_sync_text(scenario: Scenario) -> str:
    spans, ranks = list(map(duration_text, scenario.disk.fsync_us)), scenario.disk.fsync_ranks_ppm
    if not ranks:
        return "-".join(dict.fromkeys((spans[0], spans[-1])))
    return "{" + ", ".join(f"p{ppm / 10_000:g}: {span}" for ppm, span in zip(ranks, spans, strict=True)) + "}"


def _round_trip_text(scenario: Scenario) -> str:
    times = {"/".join(pair): duration_text(span_us) for pair, span_us in round_trips(scenario).items()}
    if len(set(times.values())) <= 1:
        return next(iter(times.values()), "")
    return "{" + ", ".join(f"{pair}: {text}" for pair, text in times.items()) + "}"


def nearest_design(label: str, scenario: Scenario) -> tuple[str, dict[str, str], bool]:
    """Return a built-in name and settings for a run's scenario, and whether they reproduce it exactly.

    The label usually has both. Otherwise the settings are the short ones in which the scenario differs.
    """
    name, settings = split_label(label)
    name = name.partition(":")[0]
    wanted = short_values(scenario)
    if name not in shipped():
        slow = scenario.network.between_us[0] >= 50 * MS
        name = "three-regions" if scenario.network.regions else "classroom" if slow else "datacenter"
    if scenario.protocol != load_shipped(name).protocol:
        settings = {"protocol": scenario.protocol, **settings}
    try:
        values = short_values(load_shipped(name, settings))
        settings |= {key: text for key, text in wanted.items() if values.get(key) != text}
        rebuilt = load_shipped(name, settings)
    except SettingError:
        return name, {}, False
    return name, settings, replace(rebuilt, name=scenario.name, about=scenario.about) == scenario


def full_label(name: str, settings: Mapping[str, object]) -> str:
    """Name a design as the command line does: `datacenter --set replicas=9`."""
    pairs = without_credentials(settings).items()
    return SET.join((name, *(shlex.quote(f"{key}={as_text(value)}") for key, value in pairs)))


def run_label(name: str, settings: Mapping[str, object]) -> str:
    """Return `full_label`, shortened to fit the database and on one line."""
    label = "".join(
        char if char.isprintable() else " " for char in full_label(name, settings)[: LABEL_MAX + 1]
    )
    return label if len(label) <= LABEL_MAX else f"{label[: LABEL_MAX - 1]}…"


def label_arguments(label: str) -> str:
    """Return a label as shell arguments."""
    name, separator, settings = label.partition(SET)
    return shlex.quote(name) + separator + settings


def watch_speed(scenario: Scenario) -> float:
    """Return the playback speed at which elections, and messages between regions, are slow enough to follow."""
    timeout_us = getattr(scenario.consensus, "election_us_min", ELECTION_US_MIN)
    speed = timeout_us / ELECTION_US_MIN
    if times_us := round_trips(scenario).values():
        speed = max(min(speed, median(times_us) / 2 / FLIGHT_US), timeout_us / ELECTION_US_MAX)
    return min(SPEEDS, key=lambda step: abs(math.log(step / speed)))


def timeout_warning(scenario: Scenario) -> str:
    """Return what is wrong with the election timeout, or ""."""
    return " ".join(filter(None, (_etcd_warning(scenario), _slowness_warning(scenario))))


def _etcd_warning(scenario: Scenario) -> str:
    """Warn if a design that counts time in ticks, as etcd does, has timings that etcd rejects."""
    consensus = scenario.consensus
    if not getattr(consensus, "count_ticks", None):
        return ""
    timeout_us, heartbeat_us = consensus.election_us_min, consensus.heartbeat_us
    if ETCD_HEARTBEATS_MIN * heartbeat_us <= timeout_us <= ETCD_TIMEOUT_US_MAX:
        return ""
    return translate("design-etcd-rejects", timeout_us=timeout_us, heartbeat_us=heartbeat_us)


def _slowness_warning(scenario: Scenario) -> str:
    """Warn if the network or the disk is too slow for the election timeout, or return ""."""
    consensus, fsync_us = scenario.consensus, scenario.disk.fsync_us
    timeout_us = getattr(consensus, "election_us_min", None)
    # Single-decree Paxos has only a back-off under that name, and no leader to keep.
    if timeout_us is None or len(scenario.members()) == 1 or scenario.protocol == "singledecree":
        return ""
    sync_us = scenario.disk_model().median_fsync_us()
    reply_us = longest_round_trip_us(scenario) + sync_us
    if not getattr(consensus, "blocking_disk", None):
        # A candidate's timer also runs while it syncs its own vote, before it asks for the others.
        reply_us = max(reply_us, 2 * sync_us + _quorum_round_trip_us(scenario))
    if reply_us >= timeout_us:
        return translate("design-timeout-short", timeout_us=timeout_us, reply_us=reply_us)
    if getattr(consensus, "blocking_disk", None) and fsync_us[-1] >= timeout_us:
        return translate("design-disk-stalls", timeout_us=timeout_us, sync_us=fsync_us[-1])
    return ""


def longest_round_trip_us(scenario: Scenario) -> int:
    """Return the typical round-trip time between the two voters that are farthest apart."""
    return max(times_us[-1] for times_us in _voter_round_trips_us(scenario))


def _quorum_round_trip_us(scenario: Scenario) -> int:
    """Return the round-trip time from the best-placed voter to a majority."""
    return min(times_us[len(times_us) // 2] for times_us in _voter_round_trips_us(scenario))


def _voter_round_trips_us(scenario: Scenario) -> list[list[int]]:
    """Return each voter's typical round-trip times to all voters, in increasing order."""
    network, members = scenario.network, scenario.members()
    zones = [machine.zone for machine in scenario.machines if machine.node in members]
    between_regions = {frozenset(pair): span_us for pair, span_us in round_trips(scenario).items()}

    def round_trip_us(one: str, other: str) -> int:
        table = network.within_us if one == other else network.between_us
        return between_regions.get(frozenset((one, other)), round(2 * median(table)))

    return [sorted(round_trip_us(one, other) for other in zones) for one in zones]
