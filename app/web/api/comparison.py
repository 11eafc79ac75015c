"""REST routes to compare scheduler profiles, and to list the built-in profiles and workloads."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, make_response, request

from app.i18n import translate, translate_or
from app.server.common.offload import parse_in_thread
from app.server.service import Synod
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
from app.web.route_access import Access, Grant, Permission


def comparison_api(synod: Synod) -> Any:
    """Create the blueprint for comparisons."""
    api = blueprint("comparisons", "Scheduler profiles, compared on the same workload.")

    @api.get("/comparisons", responses={200: ComparisonList})
    @Access(Permission.WATCH)
    def list_comparisons() -> Response:
        """List recent comparisons, newest first, without their time series."""
        return jsonify(comparisons=synod.comparisons.reports())

    @api.post("/comparisons", responses={202: ComparisonModel})
    @Access(Permission.DRIVE)
    def begin_comparison(body: NewComparison) -> Response:
        """Run the same commands under each profile, in worker processes. Poll the comparison for progress."""
        scenario, workload, profiles = parse_in_thread(
            lambda: (_scenario(body), _workload(body), _profiles(body)), request.content_length or 0
        )
        until_us = round(body.until_s * SECOND)
        report = synod.comparisons.begin(scenario, body.seed, until_us, workload, profiles)
        return make_response(jsonify(report), 202)

    @api.get("/comparisons/<comparison>", responses={200: ComparisonModel})
    @Access(Permission.WATCH)
    def get_comparison(path: ComparisonPath) -> Response:
        """Get the progress and measurements of a comparison."""
        return jsonify(or_404("comparison", path.comparison, synod.comparisons.report))

    @api.delete("/comparisons/<comparison>", responses={200: ComparisonModel})
    @Access(Permission.DRIVE)
    def stop_comparison(path: ComparisonPath) -> Response:
        """Stop a comparison and keep its measurements."""
        return jsonify(or_404("comparison", path.comparison, synod.comparisons.cancel))

    @api.post("/comparisons/<comparison>/open", responses={201: RunMeta})
    @Access(Permission.DRIVE)
    def open_side(path: ComparisonPath, body: SideWish) -> Response:
        """Create a run from one side of a comparison, paused at its end."""
        meta = or_404("comparison", path.comparison, lambda name: synod.comparisons.open(name, body.side))
        return make_response(jsonify(meta), 201)

    return api


def profiles_api(synod: Synod) -> Any:
    """Create the blueprint for profiles and workloads."""
    api = blueprint("profiles", "Built-in scheduler profiles and workloads.")

    @api.get("/profiles", responses={200: ProfileList})
    @Access(Permission.WATCH, Grant.READ)
    def list_profiles() -> Response:
        """List the built-in scheduler profiles."""
        from app.scenarios.library import load_profile, shipped_profiles

        found = [load_profile(name) for name in shipped_profiles()]
        return jsonify(
            profiles=[
                {
                    "name": item.name,
                    "about": translate_or(f"profile-{item.name}", item.about),
                    "document": item.document,
                }
                for item in found
            ]
        )

    @api.get("/workloads", responses={200: WorkloadList})
    @Access(Permission.WATCH, Grant.READ)
    def list_workloads() -> Response:
        """List the built-in workloads."""
        from app.scenarios.library import load_workload, shipped_workloads

        found = [load_workload(name) for name in shipped_workloads()]
        return jsonify(
            workloads=[
                {
                    "name": item.name,
                    "about": translate_or(f"workload-{item.name}", item.about),
                    "commands": len(item.commands),
                    "until_s": item.until_s,
                }
                for item in found
            ]
        )

    return api


def _scenario(body: NewComparison) -> Any:
    from app.scenarios import load_shipped, parse_scenario

    if body.scenario_yaml is not None:
        return parse_scenario(body.scenario_yaml, "scenario_yaml")
    return load_shipped(body.scenario or "datacenter")


def _workload(body: NewComparison) -> Any:
    from app.scenarios.library import Workload, load_workload, validate_command
    from app.scenarios.redaction.placeholders import COMMANDS, Numbered

    if body.commands is None:
        return load_workload(body.workload or "mixed")
    placeholders = Numbered(COMMANDS, str(body.commands))
    given = [
        validate_command(item.model_dump(), f"commands.{number}", placeholders)
        for number, item in enumerate(body.commands)
    ]
    return Workload("own", "", tuple(sorted(given, key=lambda item: int(item["at_us"]))))


def _profiles(body: NewComparison) -> list[Any]:
    from app.scenarios import ScenarioError
    from app.scenarios.library import load_profile, read_profile, shipped_profiles, validate_profile

    found = []
    for item in body.profiles:
        if isinstance(item, str):
            if item not in shipped_profiles():
                raise ScenarioError(
                    translate("error-profile-not-found", name=repr(item), names=", ".join(shipped_profiles()))
                )
            found.append(load_profile(item))
        elif item.yaml is not None:
            found.append(read_profile(item.yaml, item.name))
        else:
            found.append(validate_profile(item.document, item.name))
    return found
