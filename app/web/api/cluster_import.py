"""REST routes that take a dump of a real cluster: start a run from it, or predict a drain or the loss of a zone."""

from __future__ import annotations

from typing import Any, Literal, Self

import msgspec
from flask import Response, jsonify, make_response, request
from pydantic import BaseModel, Field, model_validator

from app.experiments.disruption import Question
from app.experiments.disruption.doubts import accepted_names
from app.experiments.disruption.results import DRAIN, LOSE_ZONE
from app.i18n import translate
from app.scenarios.cluster_import.dump import UPLOAD_BYTES_MAX
from app.server.jobs.job import IMPORT
from app.server.service import Synod
from app.web.access import role
from app.web.api import blueprint
from app.web.api.models import SeedField, Strict
from app.web.route_access import Access, Grant, Permission


class ClusterDump(Strict):
    """objects: the output of `kubectl get ... -A -o yaml` or `-o json`, or of `kubectl cluster-info dump`."""

    objects: str = Field(min_length=1, max_length=UPLOAD_BYTES_MAX)


class ClusterText(ClusterDump):
    """objects: a cluster dump. scenario: supplies all other settings."""

    scenario: str = Field("datacenter", min_length=1, max_length=100)
    seed: SeedField = 42


class ClusterQuestion(ClusterDump):
    """A cluster dump, and exactly one of: a node to drain, a zone to lose, or `each_node` to drain each in turn.

    accept: the names of the doubts whose risk you take.
    """

    drain: str | None = Field(None, min_length=1, max_length=253)
    lose_zone: str | None = Field(None, min_length=1, max_length=253)
    each_node: bool = False
    accept: list[str] = Field([], max_length=100)
    seed: SeedField = 42

    @model_validator(mode="after")
    def _has_one_action(self) -> Self:
        if sum(map(bool, (self.drain, self.lose_zone, self.each_node))) != 1:
            raise ValueError(translate("whatif-one-action", choices="drain, lose_zone, each_node"))
        self.accept = list(accepted_names(self.accept))
        return self


class ClusterRun(BaseModel):
    """counts: the number of objects by kind. left_out: what was skipped, and why. assumed: what the import assumed.

    replaced: the values that were replaced by placeholders, because they may hold credentials.
    """

    run: str
    counts: dict[str, int]
    left_out: list[str]
    assumed: list[str]
    replaced: list[str]


class ClusterTargets(BaseModel):
    """The nodes and zones of a dump."""

    nodes: list[str]
    zones: list[str]


class PodMove(BaseModel):
    """A pod that is replaced on another node. preempted: it had to make room for a pod of higher priority."""

    pod: str
    workload: str
    node: str
    to: str
    preempted: bool


class PodProblem(BaseModel):
    """A pod that does not end up running elsewhere. budgets: the PodDisruptionBudgets that block its eviction."""

    pod: str
    workload: str
    node: str
    reason: str
    budgets: list[str]


class WorkloadOutage(BaseModel):
    """A workload that loses all its ready replicas. recovers: it has ready replicas again in the end.

    empty_budgets: for a drain, the PodDisruptionBudgets in its namespace that select no pod.
    """

    workload: str
    replicas: int
    recovers: bool
    empty_budgets: list[str]


class ClusterPrediction(BaseModel):
    """The outcome for one node or zone.

    unknown: a line for each doubt. doubts: their names. accepted: the lines of the doubts that you accepted.
    caveat: what the verdict assumes, although the dump cannot show it.
    """

    action: Literal["drain", "lose-zone"]
    target: str
    verdict: Literal["safe", "unsafe", "unknown"]
    moved: list[PodMove]
    pending: list[PodProblem]
    blocked: list[PodProblem]
    lost: list[PodProblem]
    outages: list[WorkloadOutage]
    risks: list[str]
    unknown: list[str]
    local_data: list[PodProblem]
    doubts: list[str] = []
    accepted: list[str] = []
    caveat: str = ""


class ClusterPredictions(BaseModel):
    """The predictions, the worst of their verdicts, and what the import assumed and skipped."""

    verdict: Literal["safe", "unsafe", "unknown"]
    results: list[ClusterPrediction]
    assumed: list[str]
    left_out: list[str]


def allow_large_dump() -> None:
    """Raise the request size limit for users who may import. Runs before the body is read."""
    if role() == "drive":
        request.max_content_length = UPLOAD_BYTES_MAX


def cluster_import_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("own-cluster", "Runs and predictions from a dump of a real cluster.")
    api.before_request(allow_large_dump)
    clusters = synod.clusters

    @api.post("/clusters", responses={201: ClusterRun})
    @Access(Permission.DRIVE, Grant.CREATE, job=IMPORT, new_runs=1)
    def bring_cluster(body: ClusterText) -> Response:
        """Start a run with the nodes and workloads of a cluster dump, without the values that may be credentials."""
        created = clusters.open(body.objects, body.scenario, body.seed)
        return make_response(jsonify(msgspec.to_builtins(created)), 201)

    @api.post("/clusters/targets", responses={200: ClusterTargets})
    @Access(Permission.DRIVE, Grant.READ, job=IMPORT)
    def list_cluster_targets(body: ClusterDump) -> Response:
        """List the nodes and zones of a cluster dump. Nothing is stored."""
        return jsonify(clusters.targets(body.objects))

    @api.post("/clusters/what-if", responses={200: ClusterPredictions})
    @Access(Permission.DRIVE)
    def predict_disruption(body: ClusterQuestion) -> Response:
        """Predict what draining a node or losing a zone does to the cluster in a dump. Nothing is stored."""
        question = Question(
            LOSE_ZONE if body.lose_zone else DRAIN, body.lose_zone or body.drain, tuple(body.accept)
        )
        return jsonify(clusters.predict(body.objects, question, body.seed))

    return api
