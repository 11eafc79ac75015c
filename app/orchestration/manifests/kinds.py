"""The modelled kinds that clients can write, and their readers."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial
from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.metadata import check_written_annotations, object_meta
from app.orchestration.manifests.reader import ObjectReader
from app.orchestration.manifests.rules.errors import Document
from app.orchestration.objects import KINDS
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.rules import BY_TYPE
from app.orchestration.objects.schema import known_fields

_WRITABLE = (
    "DaemonSet Deployment ReplicaSet StatefulSet HorizontalPodAutoscaler CronJob Job PodDisruptionBudget"
    " DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice PriorityClass PodGroup Workload CSINode StorageClass"
    " Namespace Node PersistentVolume PersistentVolumeClaim Pod LimitRange ResourceQuota ReplicationController Service"
)


@cache
def reader_of(kind: type[KubeObject]) -> ObjectReader:
    """Return the reader of a kind's fields. It is derived on first use."""
    schema = known_fields().kinds[f"{kind.API_VERSION} {kind.KIND}"].type
    reader = ObjectReader(kind, schema, BY_TYPE)
    reader.check = partial(_check_object, reader.check)
    return reader


def _check_object(check: Callable[..., Any] | None, read: KubeObject, where: str, written: Document) -> Any:
    read = replace(read, metadata=object_meta(read.metadata, read.NAMESPACED))
    check_written_annotations(read.KIND, read.metadata.annotations)
    return check(read, where, written) if check else read


def _read(kind: type[KubeObject], document: Document) -> KubeObject:
    obj: KubeObject = reader_of(kind)(document, "")
    return obj


READERS: dict[tuple[str, str], Callable[[Document], KubeObject]] = {
    (KINDS[name].API_VERSION, name): partial(_read, KINDS[name]) for name in _WRITABLE.split()
}
"""By apiVersion and kind. Other kinds are retained by `unstructured.py`."""
