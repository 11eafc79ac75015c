"""Examine initial states without starting a run."""

from __future__ import annotations

from typing import Any

from app.consensus.initial import State
from app.scenarios import Scenario
from app.world.initial import reachability, with_initial


def examine(scenario: Scenario, initial: dict[str, Any]) -> State:
    return with_initial(scenario, initial).initial_state()


def verdict_of(scenario: Scenario, initial: dict[str, Any]) -> str:
    """Return "possible", "impossible", or the reason why that is unknown."""
    scenario = with_initial(scenario, initial)
    found = reachability(scenario, scenario.initial_state())
    return (found.reason or found.verdict) if found else "impossible"
