"""Pasted objects -> objects of the store. Takes parsed documents: YAML is the edge's business (`scenarios/yaml_text.py`).

Reading is strict: a field that Kubernetes does not know is refused, and so is one whose effect this cluster does not have.
What is left out gets Kubernetes' default.

Source: kubernetes.io, API reference; validation and defaults of each kind (pkg/apis/*/validation, .../v1/defaults.go).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from app.orchestration.fields import ManifestError, bad_value, text
from app.orchestration.manifests.annotations import pod_annotations
from app.orchestration.manifests.autoscaler import read_autoscaler
from app.orchestration.manifests.cluster import read_namespace, read_priority_class
from app.orchestration.manifests.convert import convert
from app.orchestration.manifests.cron_job import read_cron_job
from app.orchestration.manifests.daemon_set import read_daemon_set
from app.orchestration.manifests.deployment import read_deployment
from app.orchestration.manifests.device import (
    read_claim_template,
    read_device_class,
    read_resource_claim,
    read_resource_slice,
)
from app.orchestration.manifests.disruption_budget import read_disruption_budget
from app.orchestration.manifests.extra import with_bookkeeping, with_extra
from app.orchestration.manifests.incoming import client_fields
from app.orchestration.manifests.job import read_job
from app.orchestration.manifests.node import read_node
from app.orchestration.manifests.persistent_volume import read_volume
from app.orchestration.manifests.persistent_volume_claim import read_claim
from app.orchestration.manifests.pod import PRIORITY_MAX, read_pod
from app.orchestration.manifests.pod_group import read_pod_group, read_workload
from app.orchestration.manifests.quota import read_limit_range, read_resource_quota
from app.orchestration.manifests.replica_set import read_replica_set
from app.orchestration.manifests.replication_controller import read_replication_controller
from app.orchestration.manifests.service import read_service
from app.orchestration.manifests.stateful_set import read_stateful_set
from app.orchestration.manifests.storage_class import read_csi_node, read_storage_class
from app.orchestration.manifests.strict import check_fields, known_fields
from app.orchestration.manifests.unstructured import read_metadata, read_unstructured
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.unstructured import Unstructured, is_kept

Document = dict[str, Any]

READERS: dict[tuple[str, str], Callable[[Any], KubeObject]] = {
    ("apps/v1", "DaemonSet"): read_daemon_set,
    ("apps/v1", "Deployment"): read_deployment,
    ("apps/v1", "ReplicaSet"): read_replica_set,
    ("apps/v1", "StatefulSet"): read_stateful_set,
    ("autoscaling/v2", "HorizontalPodAutoscaler"): read_autoscaler,
    ("batch/v1", "CronJob"): read_cron_job,
    ("batch/v1", "Job"): read_job,
    ("policy/v1", "PodDisruptionBudget"): read_disruption_budget,
    ("resource.k8s.io/v1", "DeviceClass"): read_device_class,
    ("resource.k8s.io/v1", "ResourceClaim"): read_resource_claim,
    ("resource.k8s.io/v1", "ResourceClaimTemplate"): read_claim_template,
    ("resource.k8s.io/v1", "ResourceSlice"): read_resource_slice,
    ("scheduling.k8s.io/v1", "PriorityClass"): read_priority_class,
    ("scheduling.k8s.io/v1alpha2", "PodGroup"): read_pod_group,
    ("scheduling.k8s.io/v1alpha2", "Workload"): read_workload,
    ("storage.k8s.io/v1", "CSINode"): read_csi_node,
    ("storage.k8s.io/v1", "StorageClass"): read_storage_class,
    ("v1", "Namespace"): read_namespace,
    ("v1", "Node"): read_node,
    ("v1", "PersistentVolume"): read_volume,
    ("v1", "PersistentVolumeClaim"): read_claim,
    ("v1", "Pod"): read_pod,
    ("v1", "LimitRange"): read_limit_range,
    ("v1", "ResourceQuota"): read_resource_quota,
    ("v1", "ReplicationController"): read_replication_controller,
    ("v1", "Service"): read_service,
}
"""What can be pasted; what else is taken and kept: `unstructured.py`."""

MANIFEST_MAX = 4_000_000
"""Characters of a manifest. The largest that projects publish have two millions."""
DOCUMENTS_MAX = 5_000


class Parsed(NamedTuple):
    """One object of a manifest, and the document that it was read from."""

    object: KubeObject
    document: Document


@lru_cache(maxsize=1)
def read_manifest_text(manifest: str) -> tuple[Parsed, ...]:
    """Read the JSON text of a `SubmitManifest`. Raises ManifestError.

    The edge, admission and the API server read the same text in turn, so the last result is cached.
    """
    if len(manifest) > MANIFEST_MAX:
        raise ManifestError("manifest-too-long", "manifest", length=len(manifest), high=MANIFEST_MAX)
    try:
        documents = msgspec.json.decode(manifest)
    except (msgspec.DecodeError, RecursionError):
        raise ManifestError("manifest-not-json", "manifest") from None
    return _read_all(documents)


def _read_all(documents: Any) -> tuple[Parsed, ...]:
    """The objects that parsed documents (a list of objects) describe. Raises ManifestError."""
    if isinstance(documents, dict):
        documents = [documents]
    if not isinstance(documents, list):
        raise bad_value("manifest", documents, "a list of objects")
    documents = [document for document in documents if document is not None]
    if not documents:
        raise ManifestError("manifest-empty", "manifest")
    found = list(_each(documents))
    if not found:
        raise ManifestError("manifest-empty", "manifest")
    if len(found) > DOCUMENTS_MAX:
        raise bad_value("manifest", f"{len(found)} documents", f"at most {DOCUMENTS_MAX} documents")
    return tuple(_parsed(document, prefix) for document, prefix in found)


def objects_of_text(manifest: str) -> tuple[KubeObject, ...]:
    """Return the objects of a manifest's JSON text. Raises ManifestError."""
    return tuple(parsed.object for parsed in read_manifest_text(manifest))


def objects_of(documents: Any) -> tuple[KubeObject, ...]:
    """As `objects_of_text`, of parsed documents."""
    return tuple(parsed.object for parsed in _read_all(documents))


def _each(documents: list[Any]) -> Iterator[tuple[Any, str]]:
    """Every document with what its paths begin with; a List is its items."""
    for number, document in enumerate(documents, 1):
        prefix = f"document {number}: " if len(documents) > 1 else ""
        if isinstance(document, dict) and (document.get("apiVersion"), document.get("kind")) == (
            "v1",
            "List",
        ):
            items = document.get("items")
            if not isinstance(items, list):
                raise bad_value(f"{prefix}items", items, "a list of objects")
            for at, item in enumerate(items):
                yield item, f"{prefix}items[{at}]."
        else:
            yield document, prefix


def _parsed(document: Any, prefix: str) -> Parsed:
    try:
        return Parsed(read_object(document), document)
    except ManifestError as error:
        fields = dict(error.refused.fields)
        where = str(fields.pop("where"))
        raise ManifestError(error.refused.code, prefix + where, **fields) from None


def read_changed(old: KubeObject, current: Document, document: Document) -> KubeObject:
    """Read a new version of a stored object, whose document is `current`. Raises ManifestError.

    If only the metadata changed, the rest is not validated again: the cluster may have written fields that clients may not.
    """
    ignored = ("metadata",) if type(old) is Unstructured else ("metadata", "status")
    if _without(document, ignored) != _without(current, ignored):
        return read_object(document)
    metadata = read_metadata(old, client_fields(document)["metadata"])
    if type(old) is not Unstructured and pod_annotations(old.metadata.annotations) != pod_annotations(
        metadata.annotations
    ):
        return read_object(document)
    return with_bookkeeping(
        replace(old, metadata=replace(metadata, extra=old.metadata.extra)), document["metadata"]
    )


def _without(document: Document, names: tuple[str, ...]) -> Document:
    return {name: value for name, value in document.items() if name not in names}


def read_object(written: Any) -> KubeObject:
    """Validate one document, apply defaults and return its object, with every field retained. Raises ManifestError."""
    if not isinstance(written, dict):
        raise bad_value("manifest", written, "an object with apiVersion, kind, metadata and spec")
    for field in ("apiVersion", "kind"):
        if not isinstance(written.get(field), str):
            raise ManifestError("manifest-missing", field)
    written = convert(written)
    document = client_fields(written)
    version, kind = document["apiVersion"], document["kind"]
    reader = READERS.get((version, kind))
    if reader is None and (is_kept(version, kind) or f"{version} {kind}" in known_fields().kinds):
        # What is missing here is refused by the API, so that it costs the rest of the manifest nothing.
        reader = read_unstructured
    if reader is None:
        allowed = ", ".join(f"{kind} ({version})" for version, kind in READERS)
        kind, version = text(kind, "kind"), text(version, "apiVersion")
        raise ManifestError("manifest-kind", "kind", kind=kind, version=version, allowed=allowed)
    thing = reader(document)
    check_fields(document)
    return with_extra(thing, {**document, "metadata": written["metadata"]})


__all__ = [
    "DOCUMENTS_MAX",
    "MANIFEST_MAX",
    "PRIORITY_MAX",
    "READERS",
    "objects_of",
    "objects_of_text",
    "read_changed",
    "read_manifest_text",
    "read_object",
]
