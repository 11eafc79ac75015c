"""Deployment (`apps/v1`)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.fields import INT32_MAX, count_or_percent, integer, one_of
from app.orchestration.objects.meta import Condition, KubeObject, KubeStruct
from app.orchestration.objects.pod import PodTemplate
from app.orchestration.objects.replica_set import REPLICAS_MAX
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import LabelSelector

ROLLING_UPDATE, RECREATE, ON_DELETE = "RollingUpdate", "Recreate", "OnDelete"
PROGRESSING, AVAILABLE, REPLICA_FAILURE = "Progressing", "Available", "ReplicaFailure"
REVISION = "deployment.kubernetes.io/revision"
RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
"""Template annotation that `kubectl rollout restart` sets to trigger a new revision."""

IntOrPercent = int | str
"""A count, or a percentage such as "25%"."""


class RollingUpdateDeployment(KubeStruct, frozen=True):
    max_unavailable: Annotated[IntOrPercent, Rule(count_or_percent)] = "25%"
    max_surge: Annotated[IntOrPercent, Rule(count_or_percent)] = "25%"


class DeploymentStrategy(KubeStruct, frozen=True):
    """`rolling_update` is None if and only if the type is Recreate."""

    type: Annotated[str, Rule(one_of(ROLLING_UPDATE, RECREATE))] = ROLLING_UPDATE
    rolling_update: RollingUpdateDeployment | None = RollingUpdateDeployment()


class DeploymentSpec(KubeStruct, frozen=True):
    template: PodTemplate
    selector: Annotated[LabelSelector, Rule(immutable=True)]
    replicas: Annotated[int, Rule(integer(0, REPLICAS_MAX))] = 1
    strategy: DeploymentStrategy = DeploymentStrategy()
    min_ready_seconds: Annotated[int, Rule(integer(0, INT32_MAX))] = 0
    revision_history_limit: Annotated[int, Rule(integer(0, INT32_MAX))] = 10
    paused: bool = False
    progress_deadline_seconds: Annotated[int, Rule(integer(0, INT32_MAX))] = 600


class DeploymentStatus(KubeStruct, frozen=True):
    observed_generation: int = 0
    replicas: int = 0
    updated_replicas: int = 0
    ready_replicas: int = 0
    available_replicas: int = 0
    unavailable_replicas: int = 0
    terminating_replicas: int = 0
    collision_count: int = 0
    conditions: tuple[Condition, ...] = ()


class Deployment(KubeObject, frozen=True):
    KIND: ClassVar[str] = "Deployment"
    API_VERSION: ClassVar[str] = "apps/v1"

    spec: DeploymentSpec
    status: DeploymentStatus = DeploymentStatus()
