"""Helpers shared by the workload controllers: pod creation, adoption, availability and slow start.

Source: kubernetes/kubernetes, pkg/controller/controller_utils.go, controller_ref_manager.go;
pkg/controller/replicaset/replica_set.go (slowStartBatch).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.backoff import backoff_us
from app.orchestration.controllers.base import Note, ReconcileContext
from app.orchestration.objects.event import NORMAL, Replacement
from app.orchestration.objects.hashing import suffix
from app.orchestration.objects.meta import (
    KubeObject,
    ObjectMeta,
    OwnerReference,
    condition_of,
    key_of,
    owner_of,
)
from app.orchestration.objects.pod import POD_READY, Pod, PodTemplate
from app.orchestration.objects.selector import LabelSelector
from app.orchestration.protocol.operations import CreateObject, DeleteObject, UpdateObject, UpdateStatus
from app.orchestration.settings import KubeSettings
from app.vocabulary.base import Operation
from app.vocabulary.ids import SECOND

REDUNDANT = "Redundant"
"""Deletion reason for a pod that its owner no longer needs."""
FIRST_BATCH = 1
RETRY_US, RETRY_MAX_US = 5_000, 1_000 * SECOND
"""Initial and maximum backoff after a rejected creation, as in the Kubernetes work queue's rate limiter."""


# Creating and deleting pods


def pod_from(
    owner: KubeObject, template: PodTemplate, name: str, settings: KubeSettings, generate_name: str = ""
) -> Pod:
    """Build a pod from a template, owned by `owner`."""
    given = template.metadata
    metadata = ObjectMeta(
        name,
        owner.metadata.namespace,
        generate_name=generate_name,
        labels=dict(given.labels),
        annotations=dict(given.annotations),
        owner_references=(owner_of(owner),),
        finalizers=given.finalizers,
    )
    return Pod(metadata, settings.with_default_toleration(template.spec))


def generate_names(ctx: ReconcileContext, namespace: str, prefix: str, count: int) -> list[str]:
    """Generate unused pod names from `prefix` and a five-character suffix."""
    names: list[str] = []
    number = 0
    while len(names) < count:
        name = prefix + suffix(f"{namespace}/{prefix}{ctx.store.revision}/{number}")
        key = key_of(namespace, name)
        if key not in ctx.store.pods and name not in names:
            names.append(name)
        number += 1
    return names


def create_pods(
    ctx: ReconcileContext, owner: KubeObject, template: PodTemplate, count: int, source: str
) -> list[Operation]:
    """Return writes that create `count` pods with generated names, each with an Event."""
    prefix = f"{owner.metadata.name}-"
    names = generate_names(ctx, owner.metadata.namespace, prefix, count)
    pods = [pod_from(owner, template, name, ctx.settings, prefix) for name in names]
    return [create_pod(ctx, owner, pod, source) for pod in pods]


def create_pod(
    ctx: ReconcileContext, owner: KubeObject, pod: Pod, source: str, message: str = "", node: str = ""
) -> CreateObject:
    """Return the write that creates a pod. Its Event names the lost pod that it replaces, if any."""
    text = message or f"Created pod: {pod.metadata.name}"
    replaced = ctx.lost_pods.pop_replaced(owner, pod.metadata.name, node)
    created = (owner.KIND, owner.key, NORMAL, "SuccessfulCreate", text, source)
    note = Replacement(*created, instead_of=replaced) if replaced else Note(*created)
    return CreateObject(pod, ctx.now_us, notes=(note,))


def delete_pod(
    ctx: ReconcileContext, owner: KubeObject, pod: Pod, source: str, message: str = ""
) -> DeleteObject:
    """Return the write that deletes a surplus pod, with an Event."""
    text = message or f"Deleted pod: {pod.metadata.name}"
    note = Note(owner.KIND, owner.key, NORMAL, "SuccessfulDelete", text, source)
    return DeleteObject(Pod.KIND, pod.key, ctx.now_us, REDUNDANT, pod.metadata.uid, notes=(note,))


# Ownership and availability


def is_active(pod: Pod) -> bool:
    """Check whether the pod is neither finished nor terminating."""
    return not pod.finished and not pod.terminating


def claim_pods(
    ctx: ReconcileContext, owner: KubeObject, selector: LabelSelector
) -> tuple[list[Pod], list[Operation]]:
    """Return the owner's pods, and writes that release those its selector no longer matches."""
    owned: list[Pod] = []
    writes: list[Operation] = []
    for pod in ctx.store.pods_of(owner):
        controller = pod.controller
        if controller is None or controller.uid != owner.metadata.uid:
            continue
        if owner.terminating or selector.matches(pod.metadata.labels):
            owned.append(pod)
        else:
            writes.append(UpdateObject(release(pod, owner), ctx.now_us))
    return owned, writes


def adoptions(ctx: ReconcileContext, owner: KubeObject, selector: LabelSelector) -> list[Operation]:
    """Return writes that adopt matching orphan pods. Make them first, because adopted pods count as replicas."""
    if owner.terminating:
        return []
    return [UpdateObject(adopt(pod, owner), ctx.now_us) for pod in _orphans(ctx, owner, selector)]


def _orphans(ctx: ReconcileContext, owner: KubeObject, selector: LabelSelector) -> list[Pod]:
    """Return the orphan pods that the selector matches. Skip the search if there can be no new ones."""
    seen = (ctx.store.loosened, owner.metadata.generation)
    if ctx.memory.get(f"orphans {owner.key}") == seen:
        return []
    namespace = owner.metadata.namespace
    orphans = [ctx.store.pods[key] for key in ctx.store.orphans]
    found = [
        pod
        for pod in orphans
        if pod.metadata.namespace == namespace
        and not (pod.terminating or pod.finished)
        and selector.matches(pod.metadata.labels)
    ]
    if not found:
        ctx.memory[f"orphans {owner.key}"] = seen
    return found


def adopt(obj: Any, owner: KubeObject) -> Any:
    """Return the object with `owner` as its controller."""
    metadata = obj.metadata
    references = (*_others(metadata.owner_references, owner), owner_of(owner))
    return replace(obj, metadata=replace(metadata, owner_references=references))


def release(obj: Any, owner: KubeObject) -> Any:
    """Return the object without its reference to `owner`."""
    metadata = obj.metadata
    return replace(
        obj, metadata=replace(metadata, owner_references=_others(metadata.owner_references, owner))
    )


def _others(references: tuple[OwnerReference, ...], owner: KubeObject) -> tuple[OwnerReference, ...]:
    return tuple(it for it in references if it.uid != owner.metadata.uid)


def adopters(table: Mapping[str, Any], pod: KubeObject) -> list[str]:
    """Return the keys of the objects that could adopt an orphan pod."""
    namespace, labels = pod.metadata.namespace, pod.metadata.labels
    return [
        key
        for key, owner in table.items()
        if owner.metadata.namespace == namespace and owner.spec.selector.matches(labels)
    ]


def owner_key(obj: KubeObject, kind: str) -> str:
    """Return the key of the object's controller if it has this kind, or ""."""
    owner = obj.controller
    return key_of(obj.metadata.namespace, owner.name) if owner is not None and owner.kind == kind else ""


def available_us(pod: Pod, min_ready_seconds: int) -> int | None:
    """Return when a ready pod becomes available, or None if it is not ready. Without minReadySeconds, return 0."""
    ready = condition_of(pod.status.conditions, POD_READY)
    if ready is None or ready.status != "True":
        return None
    return ready.last_transition_time + min_ready_seconds * SECOND if min_ready_seconds else 0


def is_available(pod: Pod, min_ready_seconds: int, now_us: int) -> bool:
    """Check whether the pod has been ready for minReadySeconds. If that is 0, the clock is ignored; it may be
    negative.
    """
    since_us = available_us(pod, min_ready_seconds)
    return since_us is not None and (since_us <= now_us or not min_ready_seconds)


def next_available_us(pods: Iterable[Pod], min_ready_seconds: int, now_us: int) -> int | None:
    """Return when the next ready pod becomes available, if any."""
    times = [available_us(pod, min_ready_seconds) for pod in pods] if min_ready_seconds else []
    return min((time for time in times if time is not None and time > now_us), default=None)


def earliest(*times: int | None) -> int | None:
    """Return the earliest time that is not None."""
    return min((time for time in times if time is not None), default=None)


def with_status(ctx: ReconcileContext, owner: Any, status: Any, writes: list[Operation]) -> list[Operation]:
    """Append a status update to the writes if the status changed."""
    if status == owner.status:
        return writes
    version = owner.metadata.resource_version
    return [*writes, UpdateStatus(owner.KIND, owner.key, version, status, ctx.now_us)]


# Slow start


class Batch(Struct):
    """An owner's latest batch of pod creations. `failures` counts consecutive batches with a rejection."""

    size: int
    keys: tuple[str, ...] = ()
    failures: int = 0
    ready_us: int = 0


def slow_start(ctx: ReconcileContext, key: str, missing: int) -> tuple[int, int | None]:
    """Return (how many missing pods to create now, when to requeue).

    The batch size starts at 1 and doubles after each full success, so that a rejection is not repeated for every
    pod.
    """
    name = f"batch {key}"
    if missing <= 0:
        ctx.memory.pop(name, None)
        return 0, None
    batch = ctx.memory.get(name)
    if batch is None:
        batch = ctx.memory[name] = Batch(FIRST_BATCH)
    elif any(created not in ctx.store.pods for created in batch.keys):
        batch.size, batch.keys, batch.failures = FIRST_BATCH, (), batch.failures + 1
        batch.ready_us = ctx.mono_us + backoff_us(batch.failures + 1, RETRY_US, RETRY_MAX_US)
    elif batch.keys:
        batch.size, batch.keys, batch.failures = 2 * batch.size, (), 0
    if batch.ready_us > ctx.mono_us:
        return 0, ctx.now_us + batch.ready_us - ctx.mono_us
    return min(missing, batch.size), None


def record_batch(ctx: ReconcileContext, key: str, writes: Iterable[Operation]) -> None:
    """Record the pods of a proposed batch."""
    batch = ctx.memory.get(f"batch {key}")
    if isinstance(batch, Batch):
        batch.keys = tuple(write.object.key for write in writes if type(write) is CreateObject)


def batch_failed(ctx: ReconcileContext, key: str) -> bool:
    """Check whether the owner's last batch was rejected."""
    batch = ctx.memory.get(f"batch {key}")
    return isinstance(batch, Batch) and batch.failures > 0


def forget(ctx: ReconcileContext, key: str) -> None:
    """Drop the state kept for a deleted owner."""
    for what in ("batch", "orphans", "failed"):
        ctx.memory.pop(f"{what} {key}", None)
