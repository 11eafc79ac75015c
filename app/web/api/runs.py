"""REST routes to list, create, resume, branch, control and verify runs."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Annotated, Any

from flask import Response, jsonify, make_response
from flask_openapi3.blueprint import APIBlueprint
from pydantic import AwareDatetime, Field, field_serializer

from app.history.run_filters import NO_FILTERS, RunFilters, filter_menus
from app.history.timestamps import timestamp
from app.i18n import translate
from app.orchestration.objects.redacted import is_redacted
from app.server.classes.run_list import add_run_notes, matching_runs, visible_runs
from app.server.common.errors import RefusedError, refused_dict
from app.server.common.offload import INLINE_CHARS_MAX, parse_in_thread
from app.server.common.scenario_text import text_of
from app.server.jobs.job import NEW_RUN, VERIFICATION
from app.server.queries.verification import verify
from app.server.runs.replays import report_fields
from app.server.runs.restart import reset_run, restart_run
from app.server.service import Synod
from app.vocabulary.base import Refused
from app.web.access import reader, role, student
from app.web.api import blueprint
from app.web.api.models import (
    BranchWish,
    CreatedRun,
    IgnoredModel,
    NewCommand,
    NewRun,
    PaceWish,
    Query,
    RefusedModel,
    RunList,
    RunMeta,
    RunName,
    RunPath,
    Seq,
    TakenModel,
    Verification,
)
from app.web.api.replay_models import BranchedRun
from app.web.api.summary_models import FilterMenus
from app.web.errors import with_retry_after
from app.web.route_access import Access, Grant, InPoll, Permission
from app.world.targets import is_already_removed

SEARCH_CHARS_MAX = 200


class RestartQuery(Query):
    """replace: pause the original run, and move its viewers to the new one, which succeeds it as the default run."""

    replace: bool = False


class OpenQuery(Query):
    """wait: for a run of another simulation version, wait for the check that it replays identically."""

    wait: bool = True


Instant = Annotated[
    AwareDatetime, Field(gt=datetime(1970, 1, 1, tzinfo=UTC), lt=datetime(9999, 1, 1, tzinfo=UTC))
]


class ListQuery(Query):
    """owner: list only the sandboxes of the student with this ID.

    search: a name, scenario, ID or note, or what happened, such as "two leaders killed".
    replicas: at the start. action, episode: comma-separated values from `/run-filters`. A run must match them all.
    min_downtime_us, max_downtime_us: inclusive bounds of the total.
    used_from, used_until: only the runs that were created or sent a command in that time, such as 2027-01-08T00:00:00+08:00.
    """

    owner: str | None = Field(None, pattern=r"^[0-9a-f]{16}$")
    search: str = Field("", max_length=SEARCH_CHARS_MAX)
    protocol: str = Field("", max_length=200)
    replicas: Seq | None = None
    action: str = Field("", max_length=500)
    episode: str = Field("", max_length=500)
    min_downtime_us: Seq | None = None
    max_downtime_us: Seq | None = None
    used_from: Instant | None = None
    used_until: Instant | None = None

    @field_serializer("used_from", "used_until")
    def _as_stored(self, time: datetime | None) -> str:
        return timestamp(time.astimezone(UTC)) if time else ""


def _add_list_routes(api: APIBlueprint, synod: Synod) -> None:
    @api.get("/runs", responses={200: RunList})
    @Access(Permission.WATCH, Grant.READ)
    def list_runs(query: ListQuery) -> Response:
        """List the recorded runs, newest first. In a class, a student gets their own, and then the shown ones."""
        filters = RunFilters(**query.model_dump(exclude={"owner", "search"}))
        drives_all = role() == "drive"
        if query.search.strip() or filters != NO_FILTERS:
            found = matching_runs(
                synod.runs, synod.classroom, reader(), query.owner, query.search, filters, drives_all
            )
        else:
            found = visible_runs(synod.runs, synod.classroom, reader(), query.owner)
        add_run_notes(synod.runs, found["runs"], student(), drives_all)
        return jsonify(found)

    @api.get("/run-filters", responses={200: FilterMenus})
    @Access(Permission.WATCH, Grant.READ)
    def list_run_filters() -> Response:
        """List the filters of `/runs`, with their values."""
        return jsonify(menus=filter_menus(synod.runs.database))


def runs_api(synod: Synod) -> Any:
    """Create the blueprint for listing, creating and resuming runs."""
    api = blueprint("runs", "Listing, creating and resuming runs.")
    _add_list_routes(api, synod)

    @api.post("/runs", responses={201: CreatedRun})
    @Access(Permission.DRIVE, Grant.CREATE, queues=True)
    def create_run(body: NewRun) -> Response:
        """Create a run, which plays unless `playing` is false."""
        name, text = scenario_of(body)
        meta = synod.runs.create_run(name, text, body.seed, speed=body.speed, playing=body.playing)
        if is_redacted(text):
            meta["warnings"] = [translate("import-redacted")]
        return make_response(jsonify(meta), 201)

    @api.get("/runs/<run>", responses={200: RunMeta})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.ANY)
    def get_run(path: RunPath) -> Response:
        """Get a run."""
        return jsonify(synod.runs.meta(path.run))

    @api.delete("/runs/<run>", responses={204: None})
    @Access(Permission.DRIVE, Grant.OWN)
    def delete_sandbox(path: RunPath) -> Response:
        """Delete a run. Its branches stay whole. A student may delete only their own runs."""
        synod.classroom.delete_run(path.run)
        return Response(status=204)

    @api.post("/runs/<run>/open", responses={200: RunMeta})
    @Access(Permission.DRIVE, Grant.OWN)
    def open_run(path: RunPath, query: OpenQuery) -> Response:
        """Resume a recorded run. It is rebuilt from its commands and checked against its digests."""
        return jsonify(synod.runs.open_run(path.run, query.wait))

    return api


def branches_api(synod: Synod) -> Any:
    """Create the blueprint for renaming, restarting and branching runs."""
    api = blueprint("branches", "Renaming, restarting and branching runs.")

    @api.put("/runs/<run>/name", responses={200: RunMeta})
    @Access(Permission.DRIVE, Grant.OWN)
    def rename_run(path: RunPath, body: RunName) -> Response:
        """Rename a run."""
        return jsonify(synod.runs.rename(path.run, body.name.strip()))

    @api.post("/runs/<run>/afresh", responses={201: RunMeta})
    @Access(Permission.DRIVE, Grant.COPY, job=NEW_RUN, new_runs=1)
    def begin_afresh(path: RunPath, query: RestartQuery) -> Response:
        """Start a new run with the same cluster and seed. The original run is kept."""
        if not query.replace:
            return make_response(jsonify(restart_run(synod.runs, synod.replays, path.run)), 201)
        if student():
            synod.classroom.require_owner(student(), path.run)
        meta = reset_run(synod.runs, synod.replays, path.run, synod.classroom.pass_on)
        return make_response(jsonify(meta), 201)

    @api.post("/runs/<run>/branch", responses={201: BranchedRun})
    @Access(Permission.DRIVE, Grant.COPY, job=NEW_RUN)
    def branch_run(path: RunPath, body: BranchWish) -> Response:
        """Create a run that branches from this one at a log entry, paused there."""
        meta = synod.replays.branch(path.run, body.at_seq, body.detour, body.at_us)
        return make_response(jsonify(meta | report_fields(synod.replays.report(meta["run"]))), 201)

    return api


def actions_api(synod: Synod) -> Any:
    """Create the blueprint for commands, playback and verification."""
    api = blueprint("acts", "Commands, playback and verification.")

    @api.post("/runs/<run>/commands", responses={200: IgnoredModel, 201: TakenModel, 409: RefusedModel})
    @Access(Permission.DRIVE, Grant.OWN)
    def take_command(path: RunPath, body: NewCommand) -> Response:
        """Apply a command at the current virtual time. A retry with the same ID gets the same response."""
        try:
            result = synod.runs.command(
                path.run, body.id, body.command, check_target=not body.ignore_not_found
            )
        except RefusedError as error:
            if error.status != 409:
                raise
            result = error.refused
        if isinstance(result, Refused):
            if body.ignore_not_found and is_already_removed(body.command.get("type"), result):
                return jsonify(ignored=refused_dict(result))
            return with_retry_after(make_response(jsonify(refused=refused_dict(result)), 409), result.code)
        return make_response(jsonify(result.plain()), 201)

    @api.post("/runs/<run>/pace", responses={200: RunMeta})
    @Access(Permission.DRIVE, Grant.OWN)
    def set_pace(path: RunPath, body: PaceWish) -> Response:
        """Play, pause, change the speed or advance one step."""
        meta = synod.runs.set_pace(path.run, body.playing, body.speed, body.step, body.until)
        return jsonify(synod.runs.wait_for_step(path.run) if body.wait else meta)

    @api.post("/runs/<run>/verify", responses={200: Verification})
    @Access(Permission.DRIVE, Grant.OWN, job=VERIFICATION)
    def verify_run(path: RunPath) -> Response:
        """Replay a run in a separate process and compare every log entry."""
        return jsonify(verify(synod.runs, synod.processes, path.run))

    return api


def scenario_of(body: NewRun) -> tuple[str, str]:
    """Return the name and stored text of the requested scenario. Raises ScenarioError."""
    from app.scenarios import load_shipped, parse_scenario, with_settings
    from app.scenarios.design import run_label

    def load() -> tuple[str, str]:
        text, name = body.scenario_yaml, body.scenario or ""
        base = load_shipped(name) if text is None else parse_scenario(text, "scenario_yaml")
        return run_label(name or base.name, body.settings), text_of(with_settings(base, body.settings))

    # A few characters of settings can ask for thousands of nodes.
    return parse_in_thread(load, INLINE_CHARS_MAX + 1 if body.settings or body.scenario_yaml else 0)
