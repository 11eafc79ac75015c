"""Read the scenarios and settings of earlier releases as current ones."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any

import msgspec
from msgspec.structs import replace

from app.i18n import translate
from app.protocols import PROTOCOLS
from app.scenarios.document import warn_once
from app.world.scenario import Scenario, scenario_from

_REMOVED = re.compile(
    r"kube\.(service_model|needs_api_server|keeps_images|in_flight_us)"
    r"|(consensus|instead\.[^.]+|search\.(vary|lasting))\.periodic_quorum_check"
)
"""The paths of the settings that 1.9.0 was the last release to have."""
_REMOVED_FROM_TALKS = re.compile("needs_map|from")
_DEPTH_MAX = 3


def stored_scenario(stored: str | bytes | Mapping[str, Any]) -> Scenario:
    """Return a scenario that any release has stored or saved, from its JSON or plain data. Raises ScenarioError."""
    document = msgspec.json.decode(stored) if isinstance(stored, str | bytes) else stored
    scenario = scenario_from(_without(_REMOVED, document, lambda _: None))
    # 1.6.0 and earlier completed a given state with other terms. 1.7.0 added `keeps_images`.
    is_older = "in_flight_us" in document["kube"] and "keeps_images" not in document["kube"]
    support = PROTOCOLS[scenario.protocol].initial_states
    if is_older and scenario.initial and support and support.with_earlier_defaults:
        initial = support.with_earlier_defaults(scenario.configurations().current, scenario.initial)
        return replace(scenario, initial=dict(initial))
    return scenario


def without_removed_settings(written: Any) -> Any:
    """Drop the removed settings, with one warning, from a user's scenario file or settings."""
    return _without_after_warning(_REMOVED, written)


def without_removed_talk_fields(written: Any) -> Any:
    """Drop the removed fields, with one warning, from a user's talk file."""
    return _without_after_warning(_REMOVED_FROM_TALKS, written)


def _without_after_warning(removed: re.Pattern[str], written: Any) -> Any:
    dropped: list[str] = []
    kept = _without(removed, written, dropped.append)
    if dropped:
        warn_once(translate("error-settings-removed", names=", ".join(sorted(set(dropped)))))
    return kept


def _without(
    removed: re.Pattern[str], value: Any, on_drop: Callable[[str], None], parents: tuple[str, ...] = ()
) -> Any:
    """Copy a mapping without the paths that match. A path may be nested, dotted or both."""
    if not isinstance(value, Mapping) or len(parents) >= _DEPTH_MAX:
        return value
    kept = {}
    for key, item in value.items():
        where = (*parents, str(key))
        if removed.fullmatch(path := ".".join(where)):
            on_drop(path)
        else:
            kept[key] = _without(removed, item, on_drop, where)
    return kept
