"""Runs: list, create, open, command, pace, verify."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, make_response

from app.runs.about import Origin
from app.server.afresh import afresh
from app.server.beside import beside
from app.server.errors import RefusedError, refused_dict
from app.server.replays import report_fields
from app.server.scenario_text import text_of
from app.server.service import Synod
from app.server.verification import verify
from app.vocabulary.base import Refused
from app.web.access import driver_only, run_readers, watchers
from app.web.api import blueprint
from app.web.api.library import demos
from app.web.api.models import (
    BranchWish,
    NewCommand,
    NewRun,
    PaceWish,
    Query,
    RefusedModel,
    RunList,
    RunMeta,
    RunName,
    RunPath,
    TakenModel,
    Verification,
)
from app.web.api.replay_models import BranchedRun


class OpenQuery(Query):
    """wait: for a run of another simulation version, wait for the check that it replays identically."""

    wait: bool = True


def runs_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("runs", "Runs of the cluster: started, opened, commanded, paced, verified.")

    @api.get("/runs", responses={200: RunList})
    @watchers
    def list_runs() -> Response:
        """All recorded runs, the newest first."""
        return jsonify(runs=synod.metas(), default=synod.registry.default)

    @api.post("/runs", responses={201: RunMeta})
    @driver_only
    def create_run(body: NewRun) -> Response:
        """Start a run; it plays at once."""
        name, text = scenario_of(body)
        return make_response(jsonify(synod.create_run(name, text, body.seed, origin_of(body))), 201)

    @api.get("/runs/<run>", responses={200: RunMeta})
    @run_readers
    def get_run(path: RunPath) -> Response:
        """One run."""
        return jsonify(synod.meta(path.run))

    @api.post("/runs/<run>/open", responses={200: RunMeta})
    @driver_only
    def open_run(path: RunPath, query: OpenQuery) -> Response:
        """Let a recorded run go on: it is rebuilt from its commands, and its digests are compared."""
        return jsonify(synod.open_run(path.run, query.wait))

    return api


def branches_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("branches", "Runs that come from others, and what runs are called.")

    @api.put("/runs/<run>/name", responses={200: RunMeta})
    @driver_only
    def rename_run(path: RunPath, body: RunName) -> Response:
        """Call a run something."""
        return jsonify(synod.rename(path.run, body.name.strip()))

    @api.post("/runs/<run>/afresh", responses={201: RunMeta})
    @driver_only
    def begin_afresh(path: RunPath) -> Response:
        """A new run of the same cluster and seed, from its start; the old one stays."""
        return make_response(jsonify(afresh(synod, path.run)), 201)

    @api.post("/runs/<run>/branch", responses={201: BranchedRun})
    @driver_only
    def branch_run(path: RunPath, body: BranchWish) -> Response:
        """A new run that goes on from an instant of this one, paused there."""
        meta = synod.branch(path.run, body.at_seq)
        return make_response(jsonify(meta | report_fields(synod.replays.report(meta["run"]))), 201)

    return api


def acts_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("acts", "What one does to a run: commands, pace, verification.")

    @api.post("/runs/<run>/commands", responses={201: TakenModel, 409: RefusedModel})
    @driver_only
    def take_command(path: RunPath, body: NewCommand) -> Response:
        """Let a command take effect at the world's now. The same id gets the same answer."""
        try:
            taken = synod.command(path.run, body.id, body.command)
        except RefusedError as error:
            if error.status != 409:
                raise
            taken = error.refused
        if isinstance(taken, Refused):
            return make_response(jsonify(refused=refused_dict(taken)), 409)
        return make_response(jsonify(seq=taken.seq, at_us=taken.at_us), 201)

    @api.post("/runs/<run>/pace", responses={200: RunMeta})
    @driver_only
    def set_pace(path: RunPath, body: PaceWish) -> Response:
        """Play, pause, change speed, or go on by one step."""
        return jsonify(synod.set_pace(path.run, body.playing, body.speed, body.step, body.until))

    @api.post("/runs/<run>/verify", responses={200: Verification})
    @driver_only
    def verify_run(path: RunPath) -> Response:
        """Execute the run again, in a process of its own, and compare every entry."""
        return jsonify(verify(synod, path.run))

    return api


def origin_of(body: NewRun) -> Origin | None:
    """Why the run is begun. Raises: ScenarioError."""
    from app.scenarios import ScenarioError

    if body.demo is None:
        return None
    titles = {one["id"]: one["title"] for one in demos()}
    if body.demo not in titles:
        raise ScenarioError(f"There is no demo {body.demo!r}; shipped are {', '.join(titles)}.")
    return Origin("demo", {"title": titles[body.demo]})


def scenario_of(body: NewRun) -> tuple[str, str]:
    """Name and stored text of the scenario that is asked for. Raises: ScenarioError."""
    from app.scenarios import load_shipped, parse_scenario

    if body.scenario_yaml is not None:
        text = body.scenario_yaml
        scenario = beside(lambda: parse_scenario(text, "scenario_yaml"), len(text))
        return scenario.name, text_of(scenario)
    name = body.scenario or ""
    return name, text_of(load_shipped(name))
