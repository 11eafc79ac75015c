"""`/healthz`, `/readyz`, `/metrics`."""

from __future__ import annotations

from collections.abc import Iterable

from flask import Blueprint, Response, jsonify, make_response, request
from prometheus_client import CONTENT_TYPE_LATEST, CollectorRegistry, generate_latest
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from app.server.service import Synod
from app.web.access import role
from app.web.errors import error_response
from app.web.route_access import Access, Permission


class SynodCollector(Collector):
    """Collects Prometheus metrics from the services at scrape time."""

    def __init__(self, synod: Synod) -> None:
        self._synod = synod

    def collect(self) -> Iterable[Metric]:
        """Yield all metrics."""
        slices, hub = self._synod.runs.slices, self._synod.runs.hub
        live = self._synod.runs.registry.live if self._synod.ready else {}
        yield CounterMetricFamily("synod_slices", "Simulation time slices executed.", slices.slices)
        yield CounterMetricFamily("synod_slice_seconds", "Seconds spent in slices.", slices.busy_s)
        yield CounterMetricFamily("synod_entries", "Entries logged.", slices.entries)
        yield CounterMetricFamily("synod_frames", "Frames sent (once for all viewers).", hub.frames)
        yield CounterMetricFamily("synod_gaps", "Times frames were dropped for a slow viewer.", hub.gaps)
        yield CounterMetricFamily("synod_stalls", "Stalls of the serving loop.", self._synod.stalls.count)
        yield GaugeMetricFamily("synod_viewers", "Viewers connected.", len(hub.viewers))
        yield GaugeMetricFamily("synod_runs_live", "Runs that are live.", len(live))
        waiting = sum(bool(run.waiting) for run in list(live.values()))
        yield GaugeMetricFamily("synod_runs_waiting", "Runs blocked on the database.", waiting)
        speed = GaugeMetricFamily("synod_run_true_speed", "Virtual over real time.", labels=["run"])
        for run, live_run in list(live.items()):
            speed.add_metric([run], live_run.pace.true_speed())
        yield speed
        long = CounterMetricFamily(
            "synod_long_instants",
            "Simulation steps that took over 20 ms, by last handler.",
            labels=["handler"],
        )
        for handler, count in slices.long.items():
            long.add_metric([handler], count)
        yield long


def health(synod: Synod) -> Blueprint:
    """Create the blueprint."""
    blueprint = Blueprint("health", __name__)
    registry = CollectorRegistry()
    registry.register(SynodCollector(synod))

    @blueprint.get("/healthz")
    @Access(Permission.PUBLIC)
    def healthz() -> Response:
        if request.user_agent.string.startswith("kubectl/"):
            # Before 1.37, kubectl sends this to the server root instead of the cluster URL, and expects the
            # Kubernetes response.
            return Response("ok", content_type="text/plain")
        return jsonify(status="ok")

    @blueprint.get("/readyz")
    @Access(Permission.PUBLIC)
    def readyz() -> Response:
        if not synod.ready:
            return error_response(503, "not-ready", "Synod is starting or stopping.")
        live = list(synod.runs.registry.live.values())
        for run in live:
            if run.waiting:
                # The message may contain file and host names, so anonymous callers get a generic one.
                problem = run.waiting if role() else "A run waits for the database."
                return error_response(503, "run-waits", problem, {"run": run.run} if role() else {})
        if problem := synod.runs.database.problem():
            return error_response(
                503, "database-silent", problem if role() else "The database is unavailable."
            )
        return jsonify(status="ready", runs=len(live), rebuilding=sum(run.rebuilding for run in live))

    @blueprint.get("/metrics")
    @Access(Permission.WATCH)
    def metrics() -> Response:
        response = make_response(generate_latest(registry))
        response.content_type = CONTENT_TYPE_LATEST
        return response

    return blueprint
