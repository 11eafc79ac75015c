"""StatefulSet and ControllerRevision (`apps/v1`)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.deployment import ON_DELETE, ROLLING_UPDATE, IntOrPercent
from app.orchestration.objects.fields import INT32_MAX, count_or_percent, integer, one_of, subdomain
from app.orchestration.objects.meta import Condition, KubeObject, KubeStruct
from app.orchestration.objects.persistent_volume_claim import NAMED_CLAIMS, VolumeClaimTemplate
from app.orchestration.objects.pod import PodTemplate
from app.orchestration.objects.replica_set import REPLICAS_MAX
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import LabelSelector

ORDERED_READY, PARALLEL = "OrderedReady", "Parallel"
POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name"
POD_INDEX_LABEL = "apps.kubernetes.io/pod-index"
REVISION_HASH = "controller-revision-hash"
"""Label with the ControllerRevision of a StatefulSet or DaemonSet pod."""


class RollingUpdateStatefulSet(KubeStruct, frozen=True):
    """Ordinals from `partition` up are updated. An unset `max_unavailable` means 1."""

    partition: Annotated[int, Rule(integer(0, INT32_MAX))] = 0
    max_unavailable: Annotated[IntOrPercent | None, Rule(count_or_percent)] = None


class StatefulSetUpdateStrategy(KubeStruct, frozen=True):
    type: Annotated[str, Rule(one_of(ROLLING_UPDATE, ON_DELETE))] = ROLLING_UPDATE
    rolling_update: RollingUpdateStatefulSet | None = RollingUpdateStatefulSet()


class Ordinals(KubeStruct, frozen=True):
    start: Annotated[int, Rule(integer(0, INT32_MAX))] = 0


KEEP, REMOVE = "Retain", "Delete"


class ClaimRetention(KubeStruct, frozen=True):
    """Whether claims are retained or deleted when the set is deleted or scaled down."""

    when_deleted: Annotated[str, Rule(one_of(KEEP, REMOVE))] = KEEP
    when_scaled: Annotated[str, Rule(one_of(KEEP, REMOVE))] = KEEP


class StatefulSetSpec(KubeStruct, frozen=True):
    """Each pod gets a claim named `<template>-<pod>` for each of `volume_claim_templates`, which outlives it."""

    template: PodTemplate
    selector: LabelSelector
    service_name: Annotated[str, Rule(subdomain)] = ""
    replicas: Annotated[int, Rule(integer(0, REPLICAS_MAX))] = 1
    pod_management_policy: Annotated[str, Rule(one_of(ORDERED_READY, PARALLEL))] = ORDERED_READY
    update_strategy: StatefulSetUpdateStrategy = StatefulSetUpdateStrategy()
    revision_history_limit: Annotated[int, Rule(integer(0, INT32_MAX))] = 10
    min_ready_seconds: Annotated[int, Rule(integer(0, INT32_MAX))] = 0
    ordinals: Ordinals = Ordinals()
    volume_claim_templates: Annotated[tuple[VolumeClaimTemplate, ...], NAMED_CLAIMS] = ()
    persistent_volume_claim_retention_policy: ClaimRetention = ClaimRetention()


class StatefulSetStatus(KubeStruct, frozen=True):
    observed_generation: int = 0
    replicas: int = 0
    ready_replicas: int = 0
    available_replicas: int = 0
    current_replicas: int = 0
    updated_replicas: int = 0
    current_revision: str = ""
    update_revision: str = ""
    collision_count: int = 0
    conditions: tuple[Condition, ...] = ()


class StatefulSet(KubeObject, frozen=True):
    KIND: ClassVar[str] = "StatefulSet"
    API_VERSION: ClassVar[str] = "apps/v1"

    spec: StatefulSetSpec
    status: StatefulSetStatus = StatefulSetStatus()


class ControllerRevision(KubeObject, frozen=True):
    """A past template of a StatefulSet or DaemonSet, used for rollbacks. Only its revision number can change."""

    KIND: ClassVar[str] = "ControllerRevision"
    API_VERSION: ClassVar[str] = "apps/v1"

    data: Annotated[PodTemplate, Rule(immutable=True)]
    revision: int
