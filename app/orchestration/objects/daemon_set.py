"""DaemonSet (`apps/v1`)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.deployment import ON_DELETE, ROLLING_UPDATE, IntOrPercent
from app.orchestration.objects.fields import INT32_MAX, count_or_percent, integer, one_of
from app.orchestration.objects.meta import Condition, KubeObject, KubeStruct
from app.orchestration.objects.pod import PodTemplate
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import LabelSelector


class RollingUpdateDaemonSet(KubeStruct, frozen=True):
    max_unavailable: Annotated[IntOrPercent, Rule(count_or_percent)] = 1
    max_surge: Annotated[IntOrPercent, Rule(count_or_percent)] = 0


class DaemonSetUpdateStrategy(KubeStruct, frozen=True):
    type: Annotated[str, Rule(one_of(ROLLING_UPDATE, ON_DELETE))] = ROLLING_UPDATE
    rolling_update: RollingUpdateDaemonSet | None = RollingUpdateDaemonSet()


class DaemonSetSpec(KubeStruct, frozen=True):
    template: PodTemplate
    selector: Annotated[LabelSelector, Rule(immutable=True)]
    update_strategy: DaemonSetUpdateStrategy = DaemonSetUpdateStrategy()
    min_ready_seconds: Annotated[int, Rule(integer(0, INT32_MAX))] = 0
    revision_history_limit: Annotated[int, Rule(integer(0, INT32_MAX))] = 10


class DaemonSetStatus(KubeStruct, frozen=True):
    observed_generation: int = 0
    current_number_scheduled: int = 0
    number_misscheduled: int = 0
    desired_number_scheduled: int = 0
    number_ready: int = 0
    updated_number_scheduled: int = 0
    number_available: int = 0
    number_unavailable: int = 0
    collision_count: int = 0
    conditions: tuple[Condition, ...] = ()


class DaemonSet(KubeObject, frozen=True):
    KIND: ClassVar[str] = "DaemonSet"
    API_VERSION: ClassVar[str] = "apps/v1"

    spec: DaemonSetSpec
    status: DaemonSetStatus = DaemonSetStatus()
