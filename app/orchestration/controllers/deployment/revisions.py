"""A Deployment's ReplicaSets: finding the new one, numbering revisions and pruning the history.

Source: kubernetes/kubernetes, pkg/controller/deployment/sync.go (getNewReplicaSet, cleanupDeployment) and
util/deployment_util.go (FindNewReplicaSet, SetNewReplicaSetAnnotations, SetReplicasAnnotations).
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from msgspec.structs import replace

from app.orchestration.controllers.deployment.bounds import max_surge
from app.orchestration.controllers.deployment.rolling import ReplicaSetSummary
from app.orchestration.objects.deployment import REVISION, Deployment
from app.orchestration.objects.hashing import template_hash
from app.orchestration.objects.meta import ObjectMeta, owner_of
from app.orchestration.objects.pod import PodTemplate
from app.orchestration.objects.replica_set import POD_TEMPLATE_HASH, ReplicaSet, ReplicaSetSpec
from app.orchestration.objects.selector import LabelSelector

DESIRED_REPLICAS = "deployment.kubernetes.io/desired-replicas"
MAX_REPLICAS = "deployment.kubernetes.io/max-replicas"
REVISION_HISTORY = "deployment.kubernetes.io/revision-history"
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_NOT_COPIED = (_LAST_APPLIED, REVISION, REVISION_HISTORY, DESIRED_REPLICAS, MAX_REPLICAS)
_HISTORY_LENGTH = 2000


def without_hash(template: PodTemplate) -> PodTemplate:
    """Return the template without the pod-template-hash label."""
    labels = {name: value for name, value in template.metadata.labels.items() if name != POD_TEMPLATE_HASH}
    return replace(template, metadata=replace(template.metadata, labels=labels))


def find_new(deployment: Deployment, sets: Iterable[ReplicaSet]) -> ReplicaSet | None:
    """Return the oldest ReplicaSet whose template equals the Deployment's."""
    wanted = without_hash(deployment.spec.template)
    same = [it for it in sets if without_hash(it.spec.template) == wanted]
    return min(same, key=creation_order, default=None)


def creation_order(replica_set: ReplicaSet) -> tuple[int, str]:
    """Return the sort key for creation order."""
    return (replica_set.metadata.creation_timestamp or 0, replica_set.metadata.name)


def revision_of(replica_set: ReplicaSet | Deployment) -> int:
    """Return the revision annotation, or 0 if there is none."""
    return _number(replica_set.metadata.annotations.get(REVISION))


def _number(text: str | None) -> int:
    return int(text) if text is not None and text.isascii() and text.isdigit() else 0


def summary_of(replica_set: ReplicaSet) -> ReplicaSetSummary:
    """Extract the fields that the scaling calculations need."""
    annotations = replica_set.metadata.annotations
    desired, maximum = annotations.get(DESIRED_REPLICAS), annotations.get(MAX_REPLICAS)
    return ReplicaSetSummary(
        replica_set.metadata.name,
        replica_set.spec.replicas,
        replica_set.status.available_replicas,
        creation_order(replica_set),
        None if desired is None else _number(desired),
        None if maximum is None else _number(maximum),
    )


def new_replica_set(deployment: Deployment, size: int, revision: int, collisions: int) -> ReplicaSet:
    """Build the ReplicaSet for the Deployment's current template."""
    template = deployment.spec.template
    digest = template_hash(template, collisions)
    labels = {**template.metadata.labels, POD_TEMPLATE_HASH: digest}
    selector = deployment.spec.selector
    spec = ReplicaSetSpec(
        replace(template, metadata=replace(template.metadata, labels=labels)),
        LabelSelector({**selector.match_labels, POD_TEMPLATE_HASH: digest}, selector.match_expressions),
        size,
        deployment.spec.min_ready_seconds,
    )
    metadata = ObjectMeta(
        f"{deployment.metadata.name}-{digest}",
        deployment.metadata.namespace,
        labels=labels,
        annotations={
            **_copied_annotations(deployment),
            REVISION: str(revision),
            **size_annotations(deployment),
        },
        owner_references=(owner_of(deployment),),
    )
    return ReplicaSet(metadata, spec)


def _copied_annotations(deployment: Deployment) -> dict[str, str]:
    return {name: value for name, value in deployment.metadata.annotations.items() if name not in _NOT_COPIED}


def size_annotations(deployment: Deployment) -> dict[str, str]:
    """Return the desired-replicas and max-replicas annotations, which distinguish scaling from a rollout."""
    wanted = deployment.spec.replicas
    return {DESIRED_REPLICAS: str(wanted), MAX_REPLICAS: str(wanted + max_surge(deployment))}


def _history(earlier: str, old: str) -> str:
    """Append a revision to the history annotation, dropping the oldest entries to respect the length limit."""
    line = f"{earlier},{old}".strip(",")
    while len(line) > _HISTORY_LENGTH and "," in line:
        line = line.partition(",")[2]
    return line


def sync_new_replica_set(deployment: Deployment, found: ReplicaSet, revision: int) -> ReplicaSet:
    """Raise the new ReplicaSet's revision, and copy the Deployment's annotations and minReadySeconds."""
    annotations = {**found.metadata.annotations, **_copied_annotations(deployment)}
    old = annotations.get(REVISION)
    if _number(old) < revision:
        annotations[REVISION] = str(revision)
        if old:
            annotations[REVISION_HISTORY] = _history(annotations.get(REVISION_HISTORY, ""), old)
    return replace(
        found,
        metadata=replace(found.metadata, annotations=annotations),
        spec=replace(found.spec, min_ready_seconds=deployment.spec.min_ready_seconds),
    )


def with_size(deployment: Deployment, replica_set: ReplicaSet, size: int) -> ReplicaSet:
    """Return the ReplicaSet with a new size and updated size annotations."""
    annotations = {**replica_set.metadata.annotations, **size_annotations(deployment)}
    return replace(
        replica_set,
        metadata=replace(replica_set.metadata, annotations=annotations),
        spec=replace(replica_set.spec, replicas=size),
    )


def expired_replica_sets(deployment: Deployment, old: list[ReplicaSet]) -> list[ReplicaSet]:
    """Return the empty old ReplicaSets beyond revisionHistoryLimit, oldest revision first."""
    kept = [it for it in old if not it.terminating]
    surplus = len(kept) - deployment.spec.revision_history_limit
    if surplus <= 0:
        return []
    kept.sort(key=lambda it: (revision_of(it), creation_order(it)))
    return [it for it in kept[:surplus] if _is_idle(it)]


def _is_idle(replica_set: ReplicaSet) -> bool:
    seen: Any = replica_set.status.observed_generation
    return (
        not (replica_set.status.replicas or replica_set.spec.replicas)
        and replica_set.metadata.generation <= seen
    )
