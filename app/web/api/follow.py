"""REST routes that follow one write, election or task, read a message's fields, and find a write's other ending."""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from flask import Response, jsonify, make_response, request
from pydantic import BaseModel, Field

from app.experiments.follow.alternative import Alternative
from app.experiments.follow.jobs import Followed
from app.experiments.follow.story import AppliedRule, Progress, RuleLine, Source, Step
from app.i18n import translate_code
from app.kubeapi.disconnects import disconnect_detector
from app.server.common.errors import RefusedError
from app.server.jobs.job import NEW_RUN
from app.server.queries.following import run_job
from app.server.repeat.alternatives import record_alternative
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import Query, RunPath, Seq
from app.web.api.structs import fields_of
from app.web.route_access import Access, Grant, InPoll, Permission


class FollowQuery(Query):
    """Select one subject. Without one, the run is only re-executed, which makes later requests quick.

    command: the seq of a client operation, `time-out-node`, `propose-value`, a submission of tasks, a compute
    node's failure or drain, or a change of a workload.
    slot, round, node: the value in this slot, with the ballot or term `round` of the leader `node`.
    node: without a slot, an election of this replica, by default its last, or a compute node's last failure or drain.
    pod: `namespace/name`.
    workload: `Kind/namespace/name`, for its last scaling or rollout.
    request: the number of a user's request to a Service.
    entry: the seq of the entry with which an operation, an election or a submission of tasks began. `at_us` is its time.
    at_us: of several elections or pods, take the last that had begun by this time.
    """

    command: Seq | None = None
    slot: Seq | None = None
    round: Seq | None = None
    node: str = Field("", max_length=253)
    pod: str = Field("", max_length=507)
    workload: str = Field("", max_length=540)
    request: Seq | None = None
    entry: Seq | None = None
    at_us: Seq | None = None


class RuleLineModel(fields_of(RuleLine)):  # type: ignore[misc]
    __doc__ = RuleLine.__doc__


class AppliedRuleModel(fields_of(AppliedRule, "lines")):  # type: ignore[misc]
    __doc__ = AppliedRule.__doc__
    lines: list[RuleLineModel]


class SourceModel(fields_of(Source)):  # type: ignore[misc]
    __doc__ = Source.__doc__


class PhaseModel(fields_of(Progress)):  # type: ignore[misc]
    __doc__ = Progress.__doc__


class FollowedStep(fields_of(Step, "progress", "rule")):  # type: ignore[misc]
    __doc__ = Step.__doc__
    progress: list[PhaseModel]
    rule: AppliedRuleModel | None


class FollowedModel(fields_of(Followed, "steps", "sources")):  # type: ignore[misc]
    __doc__ = Followed.__doc__
    steps: list[FollowedStep]
    sources: list[SourceModel]
    last_command: int = Field(
        description="the seq of the last command that the steps take into account, or -1"
    )


class MessagePath(RunPath):
    message: Seq = Field(description="the message's ID")


class MessageQuery(Query):
    """at_us: a time at which the message is in flight or held. The default is the present."""

    at_us: Seq | None = None


class MessageFieldsModel(BaseModel):
    """A message's fields, under the names in the papers. While the state is "replaying", request them again."""

    state: Literal["replaying", "finished"]
    fields: list[tuple[str, Any]] = []


class OutcomePath(RunPath):
    seq: Seq = Field(description="the entry of the write's command")


class AlternativeModel(BaseModel):
    """While the state is "replaying", request it again.

    question: names the change that reversed the outcome in a trial, or is empty if none did.
    """

    state: Literal["replaying", "finished"]
    question: str


class OpenedAlternative(BaseModel):
    """run: the branch. at_us: when it diverges."""

    run: str
    at_us: int


def follow_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("follow", "The steps of a write, election or task, and the rules that the nodes applied.")

    def respond(job: str, run: str, **arguments: Any) -> Response:
        is_abandoned = disconnect_detector(request.environ)
        return jsonify(run_job(synod.runs, synod.processes, is_abandoned, job, run, **arguments))

    @api.get("/runs/<run>/follow", responses={200: FollowedModel})
    @Access(Permission.READ_RUN, Grant.READ, queues=True)
    def follow(path: RunPath, query: FollowQuery) -> Response:
        """Get the steps of one write, election or task, each with the rule that the node applied."""
        return respond("follow", path.run, subject=query.model_dump())

    @api.get("/runs/<run>/messages/<message>", responses={200: MessageFieldsModel})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE, queues=True)
    def get_message(path: MessagePath, query: MessageQuery) -> Response:
        """Get the fields of a message."""
        return respond("message", path.run, message=path.message, at_us=query.at_us)

    return api


def alternatives_api(synod: Synod) -> Any:
    """Create the blueprint for the other ending of a write."""
    api = blueprint("alternatives", "The other ending of a write that the order of two messages decided.")

    def search(path: OutcomePath) -> dict[str, Any]:
        is_abandoned = disconnect_detector(request.environ)
        return run_job(synod.runs, synod.processes, is_abandoned, "alternative", path.run, seq=path.seq)

    @api.get("/runs/<run>/alternatives/<seq>", responses={200: AlternativeModel})
    @Access(Permission.READ_RUN, Grant.READ, queues=True)
    def get_alternative(path: OutcomePath) -> Response:
        """Test whether another order of an election's replies reverses the outcome of a write."""
        result = search(path)
        found = result.get("alternative")
        question = translate_code("repeat", "other-ending", found["change"]) if found else ""
        return jsonify(state=result["state"], question=question)

    @api.post("/runs/<run>/alternatives/<seq>/branch", responses={201: OpenedAlternative})
    @Access(Permission.DRIVE, Grant.COPY, job=NEW_RUN)
    def open_alternative(path: OutcomePath) -> Response:
        """Create a branch with the other ending of a write."""
        is_abandoned, result = disconnect_detector(request.environ), search(path)
        while result["state"] == "replaying" and not is_abandoned():
            result = search(path)
        if not result.get("alternative"):
            raise RefusedError("subject-unknown", 404, run=path.run)
        found = msgspec.convert(result["alternative"], Alternative)
        run = record_alternative(synod.runs, synod.repetitions.side_runs, path.run, found)
        return make_response(jsonify(run=run, at_us=found.change.at_us), 201)

    return api
