"""Derive a scenario from another with short settings such as `replicas: 9`, or with the paths of its fields."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import msgspec

from app.i18n import translate
from app.i18n.validation import validation_message
from app.protocols import PROTOCOLS
from app.scenarios.document import Where, locate_error, split_path
from app.scenarios.fields import assign, assignments, dotted, field_types, with_strict_initial
from app.scenarios.legacy import without_removed_settings
from app.scenarios.redaction import redact_objects
from app.scenarios.redaction.placeholders import Numbered, Placeholders
from app.scenarios.setting_values import (
    ConflictError,
    SettingError,
    as_text,
    duration_text,
    invalid,
    parse_count,
    parse_duration,
    parse_percentiles,
    parse_range,
    parse_text,
    shorten,
)
from app.scenarios.topology import with_topology
from app.vocabulary.ids import MS, SECOND
from app.world.scenario import PATTERN_MESSAGES, Scenario, ScenarioError, check, to_plain, type_for
from app.world.variants import in_protocol

__all__ = ["SETTINGS", "SettingError", "describe", "parse_assignments", "with_settings"]

SETTINGS_MAX = 500
ABOUT_MAX = 400
HOUR = 3_600 * SECOND


@dataclass(frozen=True, slots=True)
class Setting:
    """A short setting.

    forms: the forms of its value, as keys of `schema.SHORT_FORMS`.
    about, example: for the reference page and the JSON Schema.
    paths: the fields that it sets. The protocol and the settings of `with_topology` have none.
    parse: (name, value) -> the value of each path.
    """

    forms: str
    about: str
    example: str
    paths: tuple[str, ...] = ()
    parse: Callable[[str, Any], tuple[Any, ...]] = lambda _, value: (value,)


def _election_timeout(name: str, value: Any) -> tuple[int, ...]:
    spans_us = parse_range(name, value, MS, HOUR)
    return spans_us if len(spans_us) == 2 else (spans_us[0], 2 * spans_us[0])


def _disk_sync(name: str, value: Any) -> tuple[tuple[int, ...], tuple[int, ...]]:
    if isinstance(value, Mapping):
        return parse_percentiles(name, value, 1, 60 * SECOND)
    return parse_range(name, value, 1, 60 * SECOND), ()


def _quorum(name: str, value: Any) -> tuple[int]:
    return (0 if value == "majority" else parse_count(name, value, 0, 1_000),)


SETTINGS: dict[str, Setting] = {
    "protocol": Setting("word", "The consensus protocol. Timings and sizes carry over.", "raft"),
    "replicas": Setting(
        "positive split list counts",
        "The number of voters or acceptors, spread evenly over the zones or regions, or a placement.",
        "9",
    ),
    "placement": Setting(
        "positive split list counts",
        "The voters in each zone or region, as `2+2+1`, `3-3-3` or `{us-east: 3, europe: 2}`. It also sets their number.",
        "2+2+1",
    ),
    "compute_nodes": Setting(
        "count", "The number of compute nodes, spread evenly. Each is a copy of the first.", "20"
    ),
    "zones": Setting("positive word list", "The number of zones, or their names.", "3"),
    "regions": Setting(
        "positive word list",
        "The number of distant regions, or their names. They replace the zones, and each has a client.",
        "[us-east, europe]",
    ),
    "round_trip": Setting(
        "duration pairs",
        "The round-trip time between any two regions, or for each pair, as `{us-east/europe: 80ms}`.",
        "80ms",
    ),
    "quorum1": Setting(
        "count majority",
        "The promises that elect a leader, or `majority`. Multi-Paxos only.",
        "4",
        ("consensus.quorum1",),
        _quorum,
    ),
    "quorum2": Setting(
        "count majority",
        "The votes that commit a write, or `majority`. Multi-Paxos only.",
        "2",
        ("consensus.quorum2",),
        _quorum,
    ),
    "election_timeout": Setting(
        "range list",
        "The range of the random election timeout. A single duration means from that to twice that.",
        "150ms-300ms",
        ("consensus.election_us_min", "consensus.election_us_max"),
        _election_timeout,
    ),
    "heartbeat": Setting(
        "duration",
        "The leader's heartbeat interval. It must be shorter than the election timeout.",
        "50ms",
        ("consensus.heartbeat_us",),
        lambda name, value: (parse_duration(name, value, 100, HOUR),),
    ),
    "disk_sync": Setting(
        "range list pairs",
        "The duration of an fsync, a uniform range, or percentiles such as `{p50: 4ms, p99.9: 1s, max: 4s}`.",
        "1ms",
        ("disk.fsync_us", "disk.fsync_ranks_ppm"),
        _disk_sync,
    ),
    "message_cost": Setting(
        "duration zero",
        "The CPU time that a replica spends on each message that it receives or sends. `0` makes messages free.",
        "20us",
        ("cpu.message_us",),
        lambda name, value: (parse_duration(name, value, 0, SECOND),),
    ),
    "batch_size": Setting(
        "positive",
        "The maximum number of commands in one log entry.",
        "16",
        ("consensus.batch_max",),
        lambda name, value: (parse_count(name, value, 1, 100_000),),
    ),
    "reads": Setting(
        "word", "How reads are served: `log`, `read-index` or `lease`.", "lease", ("consensus.reads",)
    ),
}
TOPOLOGY = ("replicas", "placement", "compute_nodes", "zones", "regions", "round_trip")

Change = tuple[str, Where, Any]
"""(the setting that asks for it, path, value)."""


def parse_assignments(texts: Iterable[str]) -> dict[str, str]:
    """Parse `name=value` arguments. The last value of a name counts. Raises SettingError."""
    settings = {}
    for text in texts:
        name, equals, value = text.partition("=")
        if not (equals and name.strip()):
            raise SettingError(name, translate("error-setting-assignment", text=repr(shorten(text))))
        settings[name.strip()] = value.strip()
    return settings


def without_credentials(
    settings: Mapping[str, object], placeholders: Placeholders | None = None
) -> Mapping[str, object]:
    """Redact the objects of a real cluster in settings, before they are kept or shown. Raises SettingError.

    placeholders: by default, numbers. That suffices only for a scenario without placeholders of its own.
    """
    given = {name: parse_text(name, value) for name, value in settings.items() if name.startswith("objects")}
    placeholders = placeholders or Numbered(earlier=str(given))
    redacted = {name: redact_objects(value, placeholders) for name, value in given.items()}
    return {**settings, **{name: value for name, value in redacted.items() if value is not given[name]}}


def describe(name: str, settings: Mapping[str, object]) -> str:
    """Describe a scenario with its settings in one line: `datacenter replicas=9`."""
    pairs = (f"{key}={shorten(as_text(value))}" for key, value in settings.items() if key != "name")
    return " ".join((name, *pairs))


def with_settings(scenario: Scenario, settings: Mapping[str, object]) -> Scenario:
    """Return the scenario with these settings. Raises SettingError.

    A name is a key of `SETTINGS` or the dotted path of a field. A string is parsed as on the command line. Whatever
    their order, the protocol applies first, then `machines`, the other short settings, and the other paths.
    """
    if not (settings := without_removed_settings(settings)):
        return scenario
    if not isinstance(settings, Mapping) or not all(isinstance(name, str) for name in settings):
        raise invalid("settings", settings, translate("error-setting-form-mapping"))
    if len(settings) > SETTINGS_MAX:
        raise SettingError("", translate("error-setting-count", limit=SETTINGS_MAX))
    settings = without_credentials(settings, Numbered(earlier=f"{scenario.objects} {settings}"))
    about = describe(scenario.name, settings)[:ABOUT_MAX]
    short = {name: parse_text(name, value) for name, value in settings.items() if name in SETTINGS}
    short |= {name: short[name].lower() for name in ("protocol", "reads") if isinstance(short.get(name), str)}
    if "protocol" in short:
        scenario = _with_protocol(scenario, short["protocol"])
    changes = [*_short_changes(scenario, short), *_path_changes(scenario, settings)]
    plain = to_plain(scenario)
    if topology := {name: short[name] for name in TOPOLOGY if name in short}:
        if nodes := [change for change in changes if change[1] == ("machines",)]:
            scenario = _convert(_apply(plain, nodes), nodes, settings)
            changes = [change for change in changes if change not in nodes]
        plain = to_plain(with_topology(scenario, topology))
    plain = _apply(plain | {"about": about}, changes)
    _check_heartbeat(plain, changes)
    changes += [(name, (section,), None) for name in topology for section in ("machines", "network")]
    derived = _convert(plain, changes, settings)
    for where, problem in check(derived):
        error = _blame(where, problem, changes, settings)
        raise ConflictError(error.setting, str(error))
    return derived


def _with_protocol(scenario: Scenario, name: Any) -> Scenario:
    if not isinstance(name, str) or name not in PROTOCOLS:
        shown = repr(shorten(as_text(name)))
        problem = translate("error-choice", field="protocol", value=shown, choices=", ".join(PROTOCOLS))
        raise SettingError("protocol", translate("error-plugin-protocol-unknown", problem=problem))
    try:
        return in_protocol(scenario, name)
    except ScenarioError as error:
        raise SettingError("protocol", f"protocol={name}{translate('list-colon')}{error}") from None


def _short_changes(scenario: Scenario, short: Mapping[str, Any]) -> Iterator[Change]:
    for name, value in short.items():
        setting = SETTINGS[name]
        values = setting.parse(name, value) if setting.paths else ()
        for where, item in zip(map(split_path, setting.paths), values, strict=True):
            if where in field_types(type(scenario)):
                yield name, where, item
            elif setting.parse is not _quorum:
                fields = {"setting": name, "protocol": scenario.protocol}
                raise ConflictError(name, translate("error-setting-protocol", **fields))
            elif item:
                fields = {"setting": name, "protocol": scenario.protocol}
                raise ConflictError(name, translate("error-setting-majority", **fields))


def _path_changes(scenario: Scenario, settings: Mapping[str, object]) -> Iterator[Change]:
    for name, value in settings.items():
        if name not in SETTINGS:
            for where, item in assignments(type(scenario), name, value, tuple(SETTINGS)):
                yield dotted(where), where, item


def _apply(plain: dict[str, Any], changes: list[Change]) -> dict[str, Any]:
    """Apply the changes. A changed consensus field also holds in other protocols, despite an inherited `instead`."""
    changed = {where[1] for _, where, _ in changes if where[0] == "consensus" and len(where) > 1}
    if "election_us_min" in changed:
        changed.add("election_us_max")
    inherited = plain.get("instead", {})
    kept = {
        name: {key: value for key, value in fields.items() if key not in changed}
        for name, fields in inherited.items()
    }
    plain = plain | {"instead": {name: fields for name, fields in kept.items() if fields}}
    if any(where == ("disk", "fsync_us") for _, where, _ in changes):
        assign(plain, ("disk", "fsync_ranks_ppm"), None)  # Inherited ranks belong to the old quantiles.
    for _, where, value in changes:
        assign(plain, where, value)
    return with_strict_initial(plain) if any(where[0] == "initial" for _, where, _ in changes) else plain


def _check_heartbeat(plain: Mapping[str, Any], changes: list[Change]) -> None:
    """Report the most common conflict in the terms of the short settings."""
    names = [name for name, _, _ in changes if name in ("heartbeat", "election_timeout")]
    consensus = plain.get("consensus")
    if not names or not isinstance(consensus, dict):
        return
    beat_us, timeout_us = consensus.get("heartbeat_us"), consensus.get("election_us_min")
    if type(beat_us) is int and type(timeout_us) is int and beat_us >= timeout_us > 0:
        fields = {"heartbeat": duration_text(beat_us), "timeout": duration_text(timeout_us)}
        raise ConflictError(names[-1], translate("error-setting-heartbeat", **fields))


def _convert(plain: dict[str, Any], changes: list[Change], settings: Mapping[str, object]) -> Scenario:
    try:
        return msgspec.convert(plain, type_for(plain))
    except msgspec.ValidationError as error:
        problem, where = locate_error(str(error), plain, type_for(plain))
        pattern = re.search(r"matching regex '(.+)'$", problem)
        if pattern and pattern[1] in PATTERN_MESSAGES:
            value: Any = plain
            for part in where:
                value = value[part]
            raise invalid(dotted(where), value, translate(PATTERN_MESSAGES[pattern[1]])) from None
        raise _blame(where, validation_message(problem), changes, settings) from None


def _blame(where: Where, problem: str, changes: list[Change], settings: Mapping[str, object]) -> SettingError:
    """Return an error that names the settings which changed the invalid part of the scenario."""
    related = [change for change in changes if change[1][: len(where)] == where[: len(change[1])]]
    mentioned = [change for change in related if str(change[1][-1]) in problem]
    culprits = mentioned or related or [change for change in changes if change[0] in TOPOLOGY] or changes
    names = list(dict.fromkeys(name for name, _, _ in culprits))[:5] or list(settings)[:1]
    if len(names) == 1 and names[0] not in SETTINGS and related and len(where) > len(related[0][1]):
        names = [dotted(where)]
    shown = ", ".join(
        f"{name}={shorten(as_text(settings[name]))}" if name in settings else name for name in names
    )
    return SettingError(names[0], f"{shown}{translate('list-colon')}{problem}")
