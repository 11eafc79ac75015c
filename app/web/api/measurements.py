"""REST routes to measure a design over many seeds, export the result and open its trials."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, make_response

from app.experiments.measure import QUESTIONS, Plan, make_plan, to_csv, to_svg
from app.i18n import translate_code
from app.scenarios import load_shipped
from app.server.common.offload import call_in_thread
from app.server.jobs.job import NEW_RUN
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.measurement_models import (
    MeasurementExportPath,
    MeasurementList,
    MeasurementPath,
    MeasurementStatus,
    MeasureQuestions,
    NewMeasurement,
    OpenedTrial,
    TrialRequest,
)
from app.web.route_access import Access, Grant, Permission

EXPORTS = {"csv": (to_csv, "text/csv"), "svg": (to_svg, "image/svg+xml")}


def measurements_api(synod: Synod) -> Any:
    """Create the blueprint that starts, follows and cancels measurements."""
    api = blueprint("measurements", "Measurements of a design over many seeds.")

    @api.get("/questions", responses={200: MeasureQuestions})
    @Access(Permission.WATCH, Grant.READ)
    def list_questions() -> Response:
        """List what can be measured."""
        return jsonify(questions=[_describe_question(name) for name in QUESTIONS])

    @api.get("/measurements", responses={200: MeasurementList})
    @Access(Permission.WATCH, Grant.READ)
    def list_measurements() -> Response:
        """List the running measurements and the latest results."""
        return jsonify(measurements=synod.measurements.recent())

    @api.post("/measurements", responses={202: MeasurementStatus})
    @Access(Permission.DRIVE, Grant.CREATE, queues=True)
    def begin_measurement(body: NewMeasurement) -> Response:
        """Start a measurement in worker processes, unless it already has a result. Poll it for progress."""
        measurement = synod.measurements.begin(call_in_thread(lambda: _plan(body)))
        return make_response(jsonify(synod.measurements.status(measurement)), 202)

    @api.get("/measurements/<measurement>", responses={200: MeasurementStatus})
    @Access(Permission.WATCH, Grant.READ)
    def get_measurement(path: MeasurementPath) -> Response:
        """Get the progress or the result of a measurement."""
        return jsonify(synod.measurements.status(path.measurement))

    @api.delete("/measurements/<measurement>", responses={200: MeasurementStatus})
    @Access(Permission.DRIVE, Grant.CREATE)
    def cancel_measurement(path: MeasurementPath) -> Response:
        """Stop a measurement and keep the trials that have finished."""
        synod.measurements.cancel(path.measurement)
        return jsonify(synod.measurements.status(path.measurement))

    return api


def measurement_results_api(synod: Synod) -> Any:
    """Create the blueprint that exports a result and opens its trials."""
    api = blueprint("measurement-results", "The exports and the trials of a measurement.")

    @api.get("/measurements/<measurement>/exports/<format>", responses={200: {"description": "The file"}})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def export_measurement(path: MeasurementExportPath) -> Response:
        """Download a result's table as CSV, or its chart as SVG."""
        result, (write, mimetype) = synod.measurements.stored(path.measurement).result, EXPORTS[path.format]
        disposition = f'attachment; filename="{result.plan.question}.{path.format}"'
        text = call_in_thread(lambda: write(result))
        return Response(text, mimetype=mimetype, headers={"Content-Disposition": disposition})

    @api.post("/measurements/<measurement>/open", responses={201: OpenedTrial})
    @Access(Permission.DRIVE, Grant.CREATE, job=NEW_RUN, new_runs=1)
    def open_trial(path: MeasurementPath, body: TrialRequest) -> Response:
        """Create a run that repeats one trial, paused at its end."""
        trial = synod.measurements.open_trial(path.measurement, body.row, body.seed)
        synod.runs.set_pace(trial["run"], None, trial["speed"], None)
        return make_response(jsonify(trial), 201)

    return api


def _describe_question(name: str) -> dict[str, Any]:
    question, title = QUESTIONS[name], translate_code("measure", f"title-{name}")
    return {"question": name, "title": title, "seeds": question.seeds, "parameters": question.parameters}


def _plan(body: NewMeasurement) -> Plan:
    scenario = load_shipped(body.scenario)
    return make_plan(
        body.question, scenario, body.scenario, body.settings, body.vary, body.seeds, body.first_seed
    )
