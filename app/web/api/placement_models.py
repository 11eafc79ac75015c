"""Request and response models for pod placement."""

from __future__ import annotations

from typing import Any

from pydantic import BaseModel, Field

from app.web.api.models import RUN_ID, Query, Seq

OBJECT_NAME = r"^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$"


class PodPath(BaseModel):
    run: str = Field(pattern=RUN_ID, description="the run's ID")
    namespace: str = Field(pattern=OBJECT_NAME, description="the pod's namespace")
    name: str = Field(pattern=OBJECT_NAME, description="the pod's name")


class InstantQuery(Query):
    """seq: use the state after this log entry. The default is the latest entry."""

    seq: Seq | None = None


class NodeVerdict(BaseModel):
    """The result for one node. refused: reasons by plugin, or null if the node passed all filters.

    scores: [raw, normalised, weighted] by plugin.
    total: the sum of the weighted scores.
    """

    node: str
    refused: dict[str, list[str]] | None
    scores: dict[str, tuple[int, int, int]]
    total: int


class VictimModel(BaseModel):
    pod: str
    node: str
    priority: int
    why: str


class AttemptModel(BaseModel):
    """A scheduling attempt. node: the selected node, or "" (then `message` has the Kubernetes message).

    rows: all nodes, or the best ten in a large cluster; then `counts` has the number of nodes rejected for each
    reason.
    same_as: the earlier attempt whose node results apply, or 0.
    ties: up to ten nodes with an equal score.
    tied: the total number of such nodes.
    nominated, victims: the node nominated by preemption and the pods evicted from it.
    woke: what triggered the retry.
    """

    attempt: int
    at_us: int
    ballot: tuple[int, str]
    profile: str
    node: str
    message: str
    nodes: int
    feasible: int
    waited_us: int
    rows: list[NodeVerdict]
    counts: dict[str, int]
    same_as: int
    ties: list[str]
    tied: int
    nominated: str
    victims: list[VictimModel]
    woke: list[str]


class KubeEventModel(BaseModel):
    """A Kubernetes Event for the pod. at_us: its last occurrence, by the reporting node's clock."""

    type: str
    reason: str
    message: str
    count: int
    at_us: int


class Suggestion(BaseModel):
    """A change that would make the pod schedulable."""

    code: str
    fields: dict[str, Any]
    sentence: str


class WhyModel(BaseModel):
    """Why a pod is on its node or unscheduled. attempts: the last ten, oldest first. suggestions: smallest first.

    state: pending, gated (blocked by scheduling gates), unclaimed (no profile matches its schedulerName), bound,
    terminating or finished.
    stopped_by: the API server, if Kubernetes has stopped because that is down or paused. Otherwise "".
    """

    run: str
    seq: int
    at_us: int
    pod: str
    phase: str
    node: str
    nominated: str
    state: str
    profile: str
    gates: list[str]
    message: str
    stopped_by: str
    sentence: str
    attempts: list[AttemptModel]
    events: list[KubeEventModel]
    suggestions: list[Suggestion]


class NodeBalance(BaseModel):
    """A node. tasks: running containers. pods: bound and not terminated. used_*: null until the kubelet reports."""

    node: str
    zone: str
    tasks: int
    pods: int
    requested_cpu_milli: int
    allocatable_cpu_milli: int
    requested_memory_mib: int
    allocatable_memory_mib: int
    requested_gpu_milli: int
    allocatable_gpu_milli: int
    used_cpu_milli: int | None
    used_memory_mib: int | None


class BalanceModel(BaseModel):
    """Placement quality. figures: metrics by name; -1 means not applicable.

    *_imbalance_milli: 1,000 times max over mean. *_jain_milli: 1,000 times Jain's fairness index.
    fragmentation_*: the share of free capacity on nodes where the pending pods do not fit.
    typical_*: the same for the pods of this run.
    """

    run: str
    seq: int
    at_us: int
    nodes: list[NodeBalance]
    figures: dict[str, int]
