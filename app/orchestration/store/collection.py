"""Deletion and its consequences: garbage collection by owner references, finalizers and namespace cleanup.

Kubernetes has a controller for each of these. Here they are part of the write that triggers them.
Source: kubernetes/kubernetes, pkg/controller/garbagecollector/garbagecollector.go (attemptToDeleteItem),
pkg/controller/namespace/deletion; kubernetes.io, "Garbage Collection"; k8s.io/apiserver, pkg/registry/rest/delete.go.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects import KINDS
from app.orchestration.objects.event import Event as KubeEvent
from app.orchestration.objects.job import Job
from app.orchestration.objects.meta import (
    JOB_TRACKING,
    Condition,
    KubeObject,
    OwnerReference,
    with_condition,
    with_conditions,
)
from app.orchestration.objects.namespace import TERMINATING, Namespace
from app.orchestration.objects.pod import (
    COMPUTATION,
    DISRUPTION_TARGET,
    EVICTED,
    FAILED,
    PREEMPTED,
    SUCCEEDED,
    Pod,
    PodStatus,
    failed_conditions,
)
from app.orchestration.protocol.events import PodEvicted
from app.orchestration.protocol.operations import BACKGROUND, FOREGROUND, ORPHAN, DeleteObject
from app.orchestration.store.default_objects import recreate_default
from app.orchestration.store.definitions import instances
from app.orchestration.store.events import forget_namespace, record
from app.orchestration.store.responses import failed, not_found
from app.vocabulary.base import Event
from app.vocabulary.ids import SECOND
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

FOREGROUND_FINALIZER = "foregroundDeletion"
PROTECTED = ("default", "kube-system", "kube-public")
"""Namespaces that cannot be deleted."""

API_EVICTION = "EvictionByEvictionAPI"
DISRUPTIONS = {
    EVICTED: ("DeletionByTaintManager", "Taint manager: deleting due to NoExecute taint"),
    PREEMPTED: (
        "PreemptionByScheduler",
        "default-scheduler: preempting to accommodate a higher priority pod",
    ),
    "DeletionByPodGC": ("DeletionByPodGC", "PodGC: node no longer exists"),
    API_EVICTION: (API_EVICTION, "Eviction API: evicting"),
}
"""Deletion reason -> reason and message of the pod's DisruptionTarget condition."""


def delete(store: ObjectStore, slot: int, op: DeleteObject) -> Outcome:
    """Apply a DeleteObject operation."""
    # Only the store knows whether a custom resource is namespaced.
    obj = store.get(op.kind, op.key) or store.get(op.kind, op.key.rpartition("/")[2])
    if obj is None or (op.uid and obj.metadata.uid != op.uid):
        return not_found(op.kind, op.key)
    if type(obj) is Namespace and obj.metadata.name in PROTECTED:
        return failed("Forbidden", f'namespaces "{obj.key}" is forbidden: this namespace may not be deleted')
    return Outcome("ok", None, tuple(start_deletion(store, obj, op)))


def start_deletion(store: ObjectStore, obj: KubeObject, op: DeleteObject) -> list[Event]:
    """Start deleting an object. It is removed immediately unless a finalizer or a kubelet holds it."""
    if type(obj) is Pod:
        return _delete_pod(store, obj, op)
    if type(obj) is Namespace:
        return _delete_namespace(store, obj, op)
    events: list[Event] = []
    if op.propagation == ORPHAN:
        for dependent in store.dependents(obj):
            events.append(store.put(orphan := _without_owner(dependent, obj)))
            if type(orphan) is Pod and orphan.terminating and orphan.finished:
                events += remove_pod(store, store.pods[orphan.key], "", op.at_us)
    elif op.propagation == FOREGROUND and store.dependents(obj):
        events += _delete_foreground(store, obj, op)
        if store.get(obj.KIND, obj.key) is None:
            return events
        obj = store.get(obj.KIND, obj.key)
    if obj.metadata.finalizers and not op.force:
        return events if obj.terminating else [*events, store.put(_mark_deleted(obj, op.at_us))]
    return [*events, *remove_object(store, obj, op.reason, op.at_us)]


def remove_object(store: ObjectStore, obj: KubeObject, reason: str, at_us: int) -> list[Event]:
    """Remove an object, then process its dependents, the owners waiting for it, and its namespace."""
    events: list[Event] = [store.remove(obj, reason), *recreate_default(store, obj, at_us)]
    for dependent in store.dependents(obj):
        events += _collect_dependent(store, dependent, obj, at_us)
    events += [store.remove(instance, reason) for instance in instances(store, obj)]
    for reference in obj.metadata.owner_references:
        owner = store.owner(obj, reference)
        if owner is not None and FOREGROUND_FINALIZER in owner.metadata.finalizers:
            events += _continue_foreground(store, owner, at_us)
    namespace = store.namespaces.get(obj.metadata.namespace)
    if namespace is not None and namespace.terminating:
        events += _remove_if_empty(store, namespace)
    return events


def remove_if_finalized(store: ObjectStore, obj: KubeObject, at_us: int) -> list[Event]:
    """Remove a terminating object that has no finalizers left."""
    if not obj.terminating or obj.metadata.finalizers or type(obj) is Namespace:
        return []
    if type(obj) is Pod and not obj.finished and obj.spec.node_name in store.nodes:
        return []
    return remove_object(store, obj, "", at_us)


def client_finalizers(pod: Pod) -> tuple[str, ...]:
    """Return the finalizers of a pod that only a client can remove."""
    return tuple(name for name in pod.metadata.finalizers if name != JOB_TRACKING)


def has_active_job(store: ObjectStore, pod: Pod) -> bool:
    """Check whether the pod's Job exists and is unfinished."""
    owner = None if pod.job is None else store.owner(pod, pod.job)
    return type(owner) is Job and not owner.finished


def _awaits_counting(store: ObjectStore, pod: Pod) -> bool:
    """Check whether a Job has yet to count the pod. A finished piece keeps its finalizer only for its result."""
    if pod.status.phase == SUCCEEDED and COMPUTATION in pod.metadata.annotations:
        return False
    return JOB_TRACKING in pod.metadata.finalizers and has_active_job(store, pod)


def remove_pod(store: ObjectStore, pod: Pod, reason: str, at_us: int) -> list[Event]:
    """Remove a pod without waiting for a kubelet. While a finalizer holds it, it stays, terminating and stopped."""
    is_awaited = _awaits_counting(store, pod)
    if not is_awaited and not client_finalizers(pod):
        return remove_object(store, pod, reason, at_us)
    held = replace(pod, metadata=_mark_deleted(pod, at_us).metadata)
    if not is_awaited:
        held = replace(held, metadata=replace(held.metadata, finalizers=client_finalizers(pod)))
    if (pod.spec.node_name or is_awaited) and not pod.finished:
        status = _with_disruption(pod.status, reason, at_us)
        conditions = with_conditions(status.conditions, failed_conditions(at_us))
        held = replace(held, status=replace(status, phase=FAILED, conditions=conditions, finish_time=at_us))
    return [] if held == pod else [store.put(held)]


def _with_disruption(status: PodStatus, reason: str, at_us: int) -> PodStatus:
    """Add the DisruptionTarget condition that a reason for deletion implies, if any."""
    if reason not in DISRUPTIONS:
        return status
    target = Condition(DISRUPTION_TARGET, "True", *DISRUPTIONS[reason], at_us)
    return replace(status, conditions=with_condition(status.conditions, target))


def _delete_pod(store: ObjectStore, pod: Pod, op: DeleteObject) -> list[Event]:
    requested = 1 if op.grace_seconds is not None and op.grace_seconds < 0 else op.grace_seconds
    is_forced = op.force or requested == 0
    if pod.terminating and not pod.finished and not is_forced:
        return _shorten_grace_period(store, pod, requested, op.at_us)
    if is_forced or pod.finished or pod.spec.node_name not in store.nodes:
        # No kubelet runs it: it is unscheduled, or its node does not exist (a manifest may name any).
        return remove_pod(store, pod, op.reason, op.at_us)
    grace = pod.spec.termination_grace_period_seconds if requested is None else requested
    metadata = replace(pod.metadata, deletion_timestamp=op.at_us, deletion_grace_period_seconds=grace)
    status = _with_disruption(pod.status, op.reason, op.at_us)
    events: list[Event] = [store.put(replace(pod, metadata=metadata, status=status))]
    if op.reason == EVICTED:
        events.append(PodEvicted(pod.key, pod.spec.node_name))
    if grace == 0:  # Without a grace period, every deletion is a forced one (CheckGracefulDelete).
        for note in () if client_finalizers(pod) or _awaits_counting(store, pod) else op.notes:
            record(store, note, op.at_us)  # while the pod still exists
        events += remove_pod(store, store.pods[pod.key], op.reason, op.at_us)
    return events


def _shorten_grace_period(store: ObjectStore, pod: Pod, seconds: int | None, at_us: int) -> list[Event]:
    """Delete a terminating pod again. The new period counts from the first deletion, and is 1 s if it is over."""
    metadata = pod.metadata
    if seconds is None or seconds >= (metadata.deletion_grace_period_seconds or 0):
        return []
    is_over = (metadata.deletion_timestamp or 0) + seconds * SECOND < at_us
    metadata = replace(metadata, deletion_grace_period_seconds=1 if is_over else seconds)
    return [store.put(replace(pod, metadata=metadata))]


def _delete_foreground(store: ObjectStore, obj: KubeObject, op: DeleteObject) -> list[Event]:
    metadata = obj.metadata
    if FOREGROUND_FINALIZER not in metadata.finalizers:
        metadata = replace(metadata, finalizers=(*metadata.finalizers, FOREGROUND_FINALIZER))
    events: list[Event] = [store.put(_mark_deleted(replace(obj, metadata=metadata), op.at_us))]
    for dependent in store.dependents(obj):
        if store.get(dependent.KIND, dependent.key) is not None:
            follow = DeleteObject(dependent.KIND, dependent.key, op.at_us, propagation=FOREGROUND)
            events += start_deletion(store, dependent, follow)
    kept = store.get(obj.KIND, obj.key)
    return events if kept is None else [*events, *_continue_foreground(store, kept, op.at_us)]


def _continue_foreground(store: ObjectStore, owner: KubeObject, at_us: int) -> list[Event]:
    """Continue a foreground deletion once no dependent blocks it."""
    uid = owner.metadata.uid
    for dependent in store.dependents(owner):
        if any(it.uid == uid and it.block_owner_deletion for it in dependent.metadata.owner_references):
            return []
    kept = tuple(name for name in owner.metadata.finalizers if name != FOREGROUND_FINALIZER)
    if kept:
        return [store.put(replace(owner, metadata=replace(owner.metadata, finalizers=kept)))]
    return remove_object(store, owner, "", at_us)


def _collect_dependent(
    store: ObjectStore, dependent: KubeObject, owner: KubeObject, at_us: int
) -> list[Event]:
    """Delete the dependent of a removed owner, unless it has another owner."""
    if store.get(dependent.KIND, dependent.key) is not dependent:
        return []
    others = [it for it in dependent.metadata.owner_references if it.uid != owner.metadata.uid]
    if any(store.owner(dependent, it) is not None for it in others):
        return [store.put(_without_owner(dependent, owner))]
    return start_deletion(store, dependent, DeleteObject(dependent.KIND, dependent.key, at_us))


def _without_owner(dependent: KubeObject, owner: KubeObject) -> KubeObject:
    kept: tuple[OwnerReference, ...] = tuple(
        it for it in dependent.metadata.owner_references if it.uid != owner.metadata.uid
    )
    return replace(dependent, metadata=replace(dependent.metadata, owner_references=kept))


def _mark_deleted(obj: KubeObject, at_us: int) -> KubeObject:
    if obj.terminating:
        return obj
    return replace(obj, metadata=replace(obj.metadata, deletion_timestamp=at_us))


# Namespaces


def _delete_namespace(store: ObjectStore, namespace: Namespace, op: DeleteObject) -> list[Event]:
    """Mark the namespace as terminating and delete its contents. It is removed once it is empty."""
    if namespace.terminating:
        return []
    status = replace(namespace.status, phase=TERMINATING)
    marked = replace(
        namespace, metadata=replace(namespace.metadata, deletion_timestamp=op.at_us), status=status
    )
    events: list[Event] = [store.put(marked)]
    forget_namespace(store, namespace.key)
    for kind, key in _contents(store, namespace.key):
        obj = store.get(kind, key)
        if obj is not None and not obj.terminating:
            events += start_deletion(store, obj, DeleteObject(kind, key, op.at_us, propagation=BACKGROUND))
    kept = store.namespaces.get(namespace.key)
    return events if kept is None else [*events, *_remove_if_empty(store, kept)]


def _remove_if_empty(store: ObjectStore, namespace: Namespace) -> list[Event]:
    if _contents(store, namespace.key):
        return []
    return [store.remove(namespace, "")]


def _contents(store: ObjectStore, namespace: str) -> list[tuple[str, str]]:
    """Return (kind, key) of the namespace's objects, except Events."""
    begin = f"{namespace}/"
    return [
        (kind, key)
        for kind, table in store.objects.items()
        if (kind not in KINDS or KINDS[kind].NAMESPACED) and kind != KubeEvent.KIND
        for key in table
        if key.startswith(begin)
    ]


__all__ = ["API_EVICTION", "delete", "remove_if_finalized", "remove_object", "start_deletion"]
