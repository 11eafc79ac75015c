"""ReplicaSet (`apps/v1`)."""

from __future__ import annotations

from typing import Annotated, Any, ClassVar

from app.orchestration.objects.fields import INT32_MAX, integer, labels
from app.orchestration.objects.meta import Condition, KubeObject, KubeStruct
from app.orchestration.objects.pod import PodTemplate
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import LabelSelector

POD_TEMPLATE_HASH = "pod-template-hash"
"""Label that distinguishes the pods of a Deployment's ReplicaSets."""
REPLICAS_MAX = 10_000


def _plain_selector(value: Any, where: str) -> LabelSelector:
    return LabelSelector(labels(value, where))


CONTROLLER_SPEC = Rule(fields={"selector": Rule(_plain_selector)})
"""A ReplicationController's selector is a plain map, optional and mutable."""


class ReplicaSetSpec(KubeStruct, frozen=True):
    template: PodTemplate
    selector: Annotated[LabelSelector, Rule(required=True, immutable=True)] = LabelSelector()
    replicas: Annotated[int, Rule(integer(0, REPLICAS_MAX))] = 1
    min_ready_seconds: Annotated[int, Rule(integer(0, INT32_MAX))] = 0


class ReplicaSetStatus(KubeStruct, frozen=True):
    replicas: int = 0
    fully_labeled_replicas: int = 0
    ready_replicas: int = 0
    available_replicas: int = 0
    terminating_replicas: int = 0
    observed_generation: int = 0
    conditions: tuple[Condition, ...] = ()


class ReplicaSet(KubeObject, frozen=True):
    KIND: ClassVar[str] = "ReplicaSet"
    API_VERSION: ClassVar[str] = "apps/v1"

    spec: ReplicaSetSpec
    status: ReplicaSetStatus = ReplicaSetStatus()


class ReplicationController(ReplicaSet, frozen=True):
    """The predecessor of ReplicaSet, with the same behaviour."""

    KIND: ClassVar[str] = "ReplicationController"
    API_VERSION: ClassVar[str] = "v1"

    spec: Annotated[ReplicaSetSpec, CONTROLLER_SPEC]
