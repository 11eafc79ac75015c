"""REST routes for planted bugs (switches), counterexamples (traces), searches, findings and what-if runs (futures)."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from flask import Response, jsonify, make_response

from app.server.common.errors import RefusedError
from app.server.jobs.job import NEW_RUN
from app.server.service import Synod
from app.web.access import reader
from app.web.api import blueprint
from app.web.api.models import RunMeta, RunPath
from app.web.api.search_models import (
    FindingModel,
    FindingPath,
    FuturesModel,
    FuturesPath,
    FuturesWish,
    FutureWish,
    NewSearch,
    SearchList,
    SearchModel,
    SearchPath,
    SwitchList,
    SwitchPath,
    TraceList,
)
from app.web.route_access import Access, Grant, Permission

SECOND = 1_000_000


def planted_api(synod: Synod) -> Any:
    """Create the blueprint for planted bugs."""
    api = blueprint("planted", "Planted bugs and their counterexamples.")

    @api.get("/switches", responses={200: SwitchList})
    @Access(Permission.WATCH, Grant.READ)
    def list_switches() -> Response:
        """List the bugs that can be planted, with their sources."""
        from app.experiments.search.counterexamples import switch_rows

        return jsonify(switches=switch_rows())

    @api.get("/traces", responses={200: TraceList})
    @Access(Permission.WATCH, Grant.READ)
    def list_traces() -> Response:
        """List the built-in counterexample for each planted bug."""
        return jsonify(traces=synod.searches.traces())

    @api.post("/traces/<switch>/open", responses={201: RunMeta})
    @Access(Permission.DRIVE, Grant.CREATE, job=NEW_RUN, new_runs=1)
    def open_trace(path: SwitchPath) -> Response:
        """Create a run from a built-in counterexample, paused at the violation."""
        meta = or_404("trace", path.switch, synod.searches.open_trace)
        return make_response(jsonify(meta), 201)

    return api


def search_api(synod: Synod) -> Any:
    """Create the blueprint for searches."""
    api = blueprint("search", "Searches for fault schedules that violate a check.")

    @api.get("/searches", responses={200: SearchList})
    @Access(Permission.WATCH, Grant.READ)
    def list_searches() -> Response:
        """List recent searches, newest first. In a class, only the lecturer gets any."""
        processes = synod.processes
        reports = [] if reader() else synod.searches.reports()
        return jsonify(workers=processes.workers, workers_max=processes.workers_max, searches=reports)

    @api.post("/searches", responses={202: SearchModel})
    @Access(Permission.DRIVE)
    def begin_search(body: NewSearch) -> Response:
        """Start a search in worker processes. Poll the search for progress."""
        switch = body.switch or ""
        report = synod.searches.begin(body.scenario, switch, body.seeds, body.until_found, body.workers)
        return make_response(jsonify(report), 202)

    @api.get("/searches/<search>", responses={200: SearchModel})
    @Access(Permission.WATCH)
    def get_search(path: SearchPath) -> Response:
        """Get the progress and findings of a search."""
        return jsonify(or_404("search", path.search, synod.searches.report))

    @api.delete("/searches/<search>", responses={200: SearchModel})
    @Access(Permission.DRIVE)
    def stop_search(path: SearchPath) -> Response:
        """Stop a search and keep its findings."""
        return jsonify(or_404("search", path.search, synod.searches.cancel))

    return api


def findings_api(synod: Synod) -> Any:
    """Create the blueprint for findings and what-if runs."""
    api = blueprint("findings", "Search findings and what-if runs (futures).")

    @api.get("/findings/<finding>", responses={200: FindingModel})
    @Access(Permission.WATCH)
    def get_finding(path: FindingPath) -> Response:
        """Get a finding and its steps, in shrunk form if available."""
        return jsonify(or_404("finding", path.finding, synod.searches.finding))

    @api.post("/findings/<finding>/open", responses={201: RunMeta})
    @Access(Permission.DRIVE)
    def open_finding(path: FindingPath) -> Response:
        """Create a run from a finding, paused at the violation."""
        meta = or_404("finding", path.finding, synod.searches.open_finding)
        return make_response(jsonify(meta), 201)

    @api.post("/runs/<run>/futures", responses={202: FuturesModel})
    @Access(Permission.DRIVE)
    def fan_out(path: RunPath, body: FuturesWish) -> Response:
        """Start many what-if runs from one point in a run, each with a different injected fault."""
        horizon_us = round(body.horizon_s * SECOND)
        return make_response(jsonify(synod.what_if.begin(path.run, body.at_seq, body.count, horizon_us)), 202)

    @api.get("/futures/<futures>", responses={200: FuturesModel})
    @Access(Permission.WATCH)
    def get_futures(path: FuturesPath) -> Response:
        """Get the results of the what-if runs so far."""
        return jsonify(or_404("futures", path.futures, synod.what_if.report))

    @api.delete("/futures/<futures>", responses={200: FuturesModel})
    @Access(Permission.DRIVE)
    def stop_futures(path: FuturesPath) -> Response:
        """Stop what-if runs, and keep those that have finished."""
        return jsonify(or_404("futures", path.futures, synod.what_if.cancel))

    @api.post("/futures/<futures>/open", responses={201: RunMeta})
    @Access(Permission.DRIVE)
    def open_future(path: FuturesPath, body: FutureWish) -> Response:
        """Create a run from one what-if result, paused at its end."""
        meta = or_404("future", path.futures, lambda name: synod.what_if.open(name, body.seed))
        return make_response(jsonify(meta), 201)

    return api


def or_404[T](what: str, name: str, find: Callable[[str], T]) -> T:
    """Return `find(name)`. Raises RefusedError (404) if that raises KeyError."""
    try:
        return find(name)
    except KeyError:
        raise RefusedError(f"{what}-unknown", 404, name=name) from None
