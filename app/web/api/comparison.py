"""Profiles compared on the same workload, and what there is to compare."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, make_response, request

from app.server.beside import beside
from app.server.service import Synod
from app.web.access import driver_only, watchers
from app.web.api import blueprint
from app.web.api.comparison_models import (
    ComparisonList,
    ComparisonModel,
    ComparisonPath,
    NewComparison,
    ProfileList,
    SideWish,
    WorkloadList,
)
from app.web.api.models import RunMeta
from app.web.api.search import SECOND, or_404


def comparison_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("comparisons", "Scheduler profiles, compared on the same workload.")

    @api.get("/comparisons", responses={200: ComparisonList})
    @watchers
    def list_comparisons() -> Response:
        """The latest comparisons, the newest first, without their series."""
        return jsonify(comparisons=synod.comparisons.reports())

    @api.post("/comparisons", responses={202: ComparisonModel})
    @driver_only
    def begin_comparison(body: NewComparison) -> Response:
        """Run the same commands under each profile, in worker processes; ask for it again to see how far it is."""
        scenario, workload, profiles = beside(
            lambda: (_scenario(body), _workload(body), _profiles(body)), request.content_length or 0
        )
        until_us = round(body.until_s * SECOND)
        report = synod.comparisons.begin(scenario, body.seed, until_us, workload, profiles)
        return make_response(jsonify(report), 202)

    @api.get("/comparisons/<comparison>", responses={200: ComparisonModel})
    @watchers
    def get_comparison(path: ComparisonPath) -> Response:
        """How far a comparison is, and all that it measured."""
        return jsonify(or_404("comparison", path.comparison, synod.comparisons.report))

    @api.delete("/comparisons/<comparison>", responses={200: ComparisonModel})
    @driver_only
    def stop_comparison(path: ComparisonPath) -> Response:
        """Stop a comparison; what it measured stays."""
        return jsonify(or_404("comparison", path.comparison, synod.comparisons.cancel))

    @api.post("/comparisons/<comparison>/open", responses={201: RunMeta})
    @driver_only
    def open_side(path: ComparisonPath, body: SideWish) -> Response:
        """A run of one side, paused at its end."""
        meta = or_404("comparison", path.comparison, lambda name: synod.comparisons.open(name, body.side))
        return make_response(jsonify(meta), 201)

    return api


def profiles_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("profiles", "Scheduler profiles and workloads that come with Synod.")

    @api.get("/profiles", responses={200: ProfileList})
    @watchers
    def list_profiles() -> Response:
        """The shipped scheduler profiles."""
        from app.scenarios.library import load_profile, shipped_profiles

        found = [load_profile(name) for name in shipped_profiles()]
        return jsonify(
            profiles=[{"name": one.name, "about": one.about, "document": one.document} for one in found]
        )

    @api.get("/workloads", responses={200: WorkloadList})
    @watchers
    def list_workloads() -> Response:
        """The shipped workloads."""
        from app.scenarios.library import load_workload, shipped_workloads

        found = [load_workload(name) for name in shipped_workloads()]
        return jsonify(
            workloads=[
                {"name": one.name, "about": one.about, "commands": len(one.commands), "until_s": one.until_s}
                for one in found
            ]
        )

    return api


def _scenario(body: NewComparison) -> Any:
    from app.scenarios import load_shipped, parse_scenario

    if body.scenario_yaml is not None:
        return parse_scenario(body.scenario_yaml, "scenario_yaml")
    return load_shipped(body.scenario or "datacenter")


def _workload(body: NewComparison) -> Any:
    from app.scenarios.library import Workload, checked_command, load_workload

    if body.commands is None:
        return load_workload(body.workload or "mixed")
    given = [
        checked_command(one.model_dump(), f"commands.{number}") for number, one in enumerate(body.commands)
    ]
    return Workload("own", "", tuple(sorted(given, key=lambda one: int(one["at_us"]))))


def _profiles(body: NewComparison) -> list[Any]:
    from app.scenarios import ScenarioError
    from app.scenarios.library import checked_profile, load_profile, read_profile, shipped_profiles

    found = []
    for one in body.profiles:
        if isinstance(one, str):
            if one not in shipped_profiles():
                raise ScenarioError(
                    f"There is no profile {one!r}; shipped are {', '.join(shipped_profiles())}."
                )
            found.append(load_profile(one))
        elif one.yaml is not None:
            found.append(read_profile(one.yaml, one.name))
        else:
            found.append(checked_profile(one.document, one.name))
    return found
