"""The modelled kinds that clients can write, and their readers."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial
from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests import (
    affinity,
    autoscaler,
    container,
    cron_job,
    device,
    disruption_budget,
    job,
    metadata,
    node,
    persistent_volume,
    persistent_volume_claim,
    pod,
    pod_group,
    quota,
    selectors,
    service,
    workload,
)
from app.orchestration.manifests.metadata import check_written_annotations, object_meta
from app.orchestration.manifests.reader import Checks, Document, ObjectReader
from app.orchestration.objects import KINDS
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.rules import BY_TYPE
from app.orchestration.objects.schema import known_fields

_WRITABLE = (
    "DaemonSet Deployment ReplicaSet StatefulSet HorizontalPodAutoscaler CronJob Job PodDisruptionBudget"
    " DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice PriorityClass PodGroup Workload CSINode StorageClass"
    " Namespace Node PersistentVolume PersistentVolumeClaim Pod LimitRange ResourceQuota ReplicationController Service"
)
_CHECKS: Checks = {
    **affinity.CHECKS,
    **autoscaler.CHECKS,
    **container.CHECKS,
    **cron_job.CHECKS,
    **device.CHECKS,
    **disruption_budget.CHECKS,
    **job.CHECKS,
    **metadata.CHECKS,
    **node.CHECKS,
    **persistent_volume.CHECKS,
    **persistent_volume_claim.CHECKS,
    **pod.CHECKS,
    **pod_group.CHECKS,
    **quota.CHECKS,
    **selectors.CHECKS,
    **service.CHECKS,
    **workload.CHECKS,
}


@cache
def reader_of(kind: type[KubeObject]) -> ObjectReader:
    """Return the reader of a kind's fields. It is derived on first use."""
    schema = known_fields().kinds[f"{kind.API_VERSION} {kind.KIND}"].type
    return ObjectReader(kind, schema, BY_TYPE, {**_CHECKS, kind: _check_object})


def _check_object(read: KubeObject, where: str, written: Document) -> Any:
    read = replace(read, metadata=object_meta(read.metadata, read.NAMESPACED))
    check_written_annotations(read.KIND, read.metadata.annotations)
    check = _CHECKS.get(type(read))
    return check(read, where, written) if check else read


def _read(kind: type[KubeObject], document: Document) -> KubeObject:
    obj: KubeObject = reader_of(kind)(document, "")
    return obj


READERS: dict[tuple[str, str], Callable[[Document], KubeObject]] = {
    (KINDS[name].API_VERSION, name): partial(_read, KINDS[name]) for name in _WRITABLE.split()
}
"""By apiVersion and kind. Other kinds are retained by `unstructured.py`."""
