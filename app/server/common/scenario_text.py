"""Serialise scenarios. Runs, searches and comparisons store a full copy, so editing the file does not affect them."""

from __future__ import annotations

__lazy_modules__ = ["app.scenarios", "app.scenarios.design"]  # `synod runs list` loads no scenario.

import msgspec

from app.scenarios import Scenario, load_scenario, stored_scenario, to_plain
from app.scenarios.design import watch_speed


def text_of(scenario: Scenario) -> str:
    """Serialise a scenario as JSON."""
    return msgspec.json.encode(to_plain(scenario)).decode()


def runs_programs(text: str) -> bool:
    """Return whether a serialised scenario is a test of node programs."""
    return "external" in text and msgspec.json.decode(text).get("protocol") == "external"


def default_speed(text: str) -> float:
    """Return the speed of a new run: 1, unless its serialised scenario has regions."""
    if '"regions"' not in text:
        return 1.0
    scenario = stored_scenario(text)
    return watch_speed(scenario) if scenario.network.regions else 1.0


def scenario_text(name: str) -> str:
    """Load a scenario by built-in name or path and serialise it as JSON. Raises ScenarioError."""
    return text_of(load_scenario(name))
