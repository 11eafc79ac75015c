"""REST routes that describe a design: a built-in scenario with settings."""

from __future__ import annotations

from typing import Any

import msgspec
from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.scenarios import load_shipped, stored_scenario
from app.scenarios.design import nearest_design, short_values, timeout_warning, watch_speed
from app.scenarios.tolerance import tolerance, tolerance_text
from app.scenarios.writer import short_yaml
from app.server.common.offload import call_in_thread
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import RunPath, SettingsField, Strict
from app.web.route_access import Access, Grant, Permission


class DesignRequest(Strict):
    """scenario: a built-in name."""

    scenario: str = Field(min_length=1, max_length=100)
    settings: SettingsField = {}


class ToleranceModel(BaseModel):
    """replicas, zones: any this many replicas, or zones or regions, may fail.

    critical: the zones or regions whose loss alone stops the cluster.
    """

    replicas: int
    zones: int
    critical: list[str]


class DesignReport(BaseModel):
    """values: the resulting value of each short setting that applies.

    tolerance: null if the protocol's quorums are unknown. sentence: the same in words.
    warning: why the design may never keep a leader, or "".
    yaml: the design as a scenario file.
    speed: a playback speed that is slow enough to follow.
    """

    values: dict[str, str]
    tolerance: ToleranceModel | None
    sentence: str
    warning: str
    yaml: str
    speed: float


class RunDesign(BaseModel):
    """exact: false if the run's scenario has further differences, which the short settings cannot express."""

    scenario: str
    settings: dict[str, str]
    exact: bool


def designs_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("designs", "Built-in scenarios with settings, and what they tolerate.")

    @api.post("/designs", responses={200: DesignReport})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def describe_design(body: DesignRequest) -> Response:
        """Validate a design and describe it. Nothing is created."""
        return jsonify(call_in_thread(lambda: _report(body)))

    @api.get("/runs/<run>/design", responses={200: RunDesign})
    @Access(Permission.READ_RUN, Grant.READ, queues=True)
    def get_run_design(path: RunPath) -> Response:
        """Get the design that is closest to a run's scenario."""
        stored = synod.runs.stored(path.run)
        name, settings, exact = call_in_thread(
            lambda: nearest_design(stored.scenario, stored_scenario(stored.scenario_text))
        )
        return jsonify(scenario=name, settings=settings, exact=exact)

    return api


def _report(body: DesignRequest) -> dict[str, Any]:
    scenario = load_shipped(body.scenario, body.settings)
    return {
        "values": short_values(scenario),
        "tolerance": msgspec.to_builtins(tolerance(scenario)),
        "sentence": tolerance_text(scenario),
        "warning": timeout_warning(scenario),
        "yaml": short_yaml(body.scenario, body.settings, scenario),
        "speed": watch_speed(scenario),
    }
