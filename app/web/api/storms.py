"""REST route to run one random fault schedule (a "storm") on several protocols."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, make_response
from pydantic import BaseModel, Field

from app.server.experiments.storms import compare_protocols
from app.server.jobs.job import NEW_RUN
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import SeedField, Strict
from app.web.route_access import Access, Grant, Permission


class NewStorm(Strict):
    """scenario: a built-in name. seconds: the duration in virtual time."""

    scenario: str = Field("classroom", min_length=1, max_length=100)
    seed: SeedField = 42
    seconds: int = Field(120, ge=1, le=600)


class StormModel(BaseModel):
    """runs: one for each protocol, in a fixed order. faults: the number of faults injected into each."""

    runs: list[str]
    faults: int


def storms_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("storms", "The same random fault schedule on every log replication protocol.")

    @api.post("/storms", responses={201: StormModel})
    @Access(Permission.DRIVE, Grant.CREATE, job=NEW_RUN, new_runs=2)
    def begin(body: NewStorm) -> Response:
        """Record one run per protocol with the same cluster, seed and fault schedule, for comparison."""
        return make_response(
            jsonify(compare_protocols(synod.replays, body.scenario, body.seed, body.seconds)), 201
        )

    return api
