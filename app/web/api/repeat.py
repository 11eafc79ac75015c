"""REST routes to repeat a run with a change, and to compare two runs over many seeds."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, make_response

from app.experiments.repeat.plan import SEEDS
from app.history.ownership import Creator, creator
from app.server.jobs import job
from app.server.service import Synod
from app.web.access import reader, student
from app.web.api import blueprint
from app.web.api.difference import RunsPath
from app.web.api.models import RunPath
from app.web.api.repeat_models import (
    ExperimentPath,
    LinkList,
    LinkPath,
    NewRemedies,
    NewRepetition,
    OneSeed,
    OpenedSeed,
    RemediesPath,
    RemedyList,
    RepeatOptions,
    RepeatQuery,
    RunComparison,
    RunPair,
    SeedCount,
    UntilQuery,
)
from app.web.route_access import Access, Grant, Permission


def repeat_api(synod: Synod) -> Any:
    """Create the blueprint that repeats runs."""
    api = blueprint("repeat", "The same actions, with one thing changed.")

    @api.get("/runs/<run>/repeat", responses={200: RepeatOptions})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def get_repeat_options(path: RunPath, query: RepeatQuery) -> Response:
        """List a run's actions with their meaning, and up to five changes that suit what happened."""
        options = synod.repetitions.options(path.run, query.until_us, query.episode)
        return jsonify(options | {"tested": synod.tested_changes.of(path.run)})

    @api.post("/runs/<run>/repeat", responses={201: RunPair})
    @Access(Permission.DRIVE, Grant.COPY, job=job.NEW_RUN)
    def repeat_run(path: RunPath, body: NewRepetition) -> Response:
        """Repeat a run with a change. The same request returns the same runs."""
        runs = synod.repetitions.repeat(
            path.run, body.to_change(), body.seed, body.until_us, body.settle, body.episode
        )
        return make_response(jsonify(runs=runs), 201)

    @api.post("/experiments/<experiment>/open", responses={201: RunPair})
    @Access(Permission.DRIVE, Grant.SHARED, job=job.NEW_RUN)
    def open_experiment(path: ExperimentPath) -> Response:
        """Create the two runs of a property's experiment."""
        runs = synod.repetitions.open_experiment(path.experiment)
        if student() and not synod.classroom.shown.show_unless_changed(runs):
            creator.set(Creator(student()))
            runs = synod.repetitions.create_experiment(path.experiment)
        return make_response(jsonify(runs=runs), 201)

    @api.get("/links", responses={200: LinkList})
    @Access(Permission.WATCH, Grant.READ)
    def list_links() -> Response:
        """List the stored links to comparisons, which outlast their runs. A student gets their own."""
        return jsonify(links=synod.repetitions.links.listed(reader()))

    @api.delete("/links/<first>/<second>", responses={204: None})
    @Access(Permission.DRIVE, Grant.CREATE)
    def delete_link(path: LinkPath) -> Response:
        """Delete a link with its actions and verdict, and its sides unless they were named or continued."""
        synod.repetitions.links.delete(path.first, path.second)
        return Response(status=204)

    return api


def remedies_api(synod: Synod) -> Any:
    """Create the blueprint that tests what would have helped."""
    api = blueprint("remedies", "Changes that suit a problem, each with its result.")

    @api.post("/runs/<run>/remedies", responses={202: RemedyList})
    @Access(Permission.DRIVE, Grant.CREATE, job=job.SEEDS)
    def begin_remedies(path: RunPath, body: NewRemedies) -> Response:
        """Test the usual remedies for a run's problem, in worker processes."""
        changes = [one.to_change() for one in body.changes]
        return make_response(
            jsonify(synod.remedies.begin(path.run, body.until_us, body.episode, body.seeds, changes)), 202
        )

    @api.get("/runs/<run>/remedies/<remedies>", responses={200: RemedyList})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def get_remedies(path: RemediesPath) -> Response:
        """Get the results so far. The work stops if nobody asks for 15 seconds."""
        return jsonify(synod.remedies.status(path.run, path.remedies))

    @api.delete("/runs/<run>/remedies/<remedies>", responses={200: RemedyList})
    @Access(Permission.DRIVE, Grant.CREATE, queues=True)
    def cancel_remedies(path: RemediesPath) -> Response:
        """Stop testing. The same request continues from there."""
        return jsonify(synod.remedies.cancel(path.run, path.remedies))

    return api


def run_comparison_api(synod: Synod) -> Any:
    """Create the blueprint that compares two runs."""
    api = blueprint("run-comparison", "Two runs, compared over many seeds.")

    def status(path: RunsPath, query: UntilQuery) -> Response:
        found = synod.run_comparisons.status(path.run, path.other, query.until_us)
        has_source = found["has_source"] and synod.classroom.may_read(reader(), found["source"])
        return jsonify(found | {"has_source": has_source})

    @api.get("/runs/<run>/comparison/<other>", responses={200: RunComparison})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def get_run_comparison(path: RunsPath, query: UntilQuery) -> Response:
        """Get the inputs and figures in which two runs differ, and the verdict of the seeds so far."""
        return status(path, query)

    @api.post("/runs/<run>/comparison/<other>", responses={202: RunComparison})
    @Access(Permission.DRIVE, Grant.CREATE, job=job.SEEDS)
    def begin_seeds(path: RunsPath, query: UntilQuery, body: SeedCount) -> Response:
        """Simulate both sides with many seeds in worker processes. Poll the comparison for progress."""
        seeds = body.seeds or (None if body.add_seeds else SEEDS)
        synod.run_comparisons.begin(path.run, path.other, query.until_us, seeds, body.add_seeds)
        return make_response(status(path, query), 202)

    @api.delete("/runs/<run>/comparison/<other>", responses={200: RunComparison})
    @Access(Permission.DRIVE, Grant.CREATE, queues=True)
    def cancel_seeds(path: RunsPath, query: UntilQuery) -> Response:
        """Stop the seeds, and keep those that have finished."""
        synod.run_comparisons.cancel(path.run, path.other, query.until_us)
        return status(path, query)

    @api.post("/runs/<run>/comparison/<other>/open", responses={201: OpenedSeed})
    @Access(Permission.DRIVE, Grant.COPY, job=job.NEW_RUN)
    def open_seed(path: RunsPath, query: UntilQuery, body: OneSeed) -> Response:
        """Store both sides with one seed as runs."""
        opened = synod.run_comparisons.open_seed(path.run, path.other, query.until_us, body.seed)
        return make_response(jsonify(opened), 201)

    return api
