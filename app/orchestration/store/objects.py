"""Creating and changing objects of any kind.

Source: kubernetes/kubernetes, staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go (Create, Update).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from app.orchestration.events import JobStarted
from app.orchestration.objects.event import WARNING, Note
from app.orchestration.objects.job import Job
from app.orchestration.objects.meta import KubeObject, ObjectMeta, key_of
from app.orchestration.objects.namespace import NAME_LABEL, Namespace, NamespaceSpec, NamespaceStatus
from app.orchestration.objects.node import Node
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.priority_class import PriorityClass
from app.orchestration.operations import CreateObject, UpdateObject, UpdateStatus
from app.orchestration.store.admission import class_refused, homeless, prioritised, qos_class
from app.orchestration.store.answers import (
    already_exists,
    answer,
    conflict,
    failed,
    invalid,
    not_found,
    resource,
)
from app.orchestration.store.collection import settled
from app.orchestration.store.definitions import defined
from app.orchestration.store.immutable import forbidden_change
from app.orchestration.store.limits import within_limits
from app.orchestration.store.notes import record
from app.orchestration.store.quota import charge
from app.orchestration.store.resize import completed, resized
from app.orchestration.store.storage import admitted_storage, growth_refused
from app.orchestration.store.tables import Tables
from app.vocabulary.base import Event
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

PODS_MAX = 20_000
OBJECTS_MAX = 1_000
"""Of each other kind, as people and controllers create them."""

_GENERATIONS = frozenset(
    (
        "Deployment ReplicaSet ReplicationController StatefulSet DaemonSet Job CronJob PodDisruptionBudget"
        " HorizontalPodAutoscaler PriorityClass"
    ).split()
)
"""Kinds whose changes are counted."""


def create(store: ObjectStore, slot: int, op: CreateObject) -> Outcome:
    """A new object; or the answer again, if it is there already."""
    thing = defined(store, op.object)
    if type(thing) is Outcome:
        return thing
    assert isinstance(thing, KubeObject)
    if not thing.metadata.name:
        name = _free_name(store, thing.KIND, thing.metadata)
        thing = replace(thing, metadata=replace(thing.metadata, name=name))
    existing = store.get(thing.KIND, thing.key)
    if existing is not None:
        if existing.metadata.uid == thing.metadata.uid:
            return Outcome("ok", answer(existing, "created"))
        return already_exists(thing)
    return _create_new(store, slot, thing, op)


def _create_new(store: ObjectStore, slot: int, thing: KubeObject, op: CreateObject) -> Outcome:
    refused = homeless(store, thing) or _orphaned(store, thing) or _beyond(store, thing)
    if refused is None and type(thing) is PriorityClass:
        refused = class_refused(store, thing)
    if refused is not None:
        return _failed_create(store, thing, refused, op.at_us)
    limited = within_limits(store, thing)
    if type(limited) is Outcome:
        return _failed_create(store, thing, limited, op.at_us)
    assert isinstance(limited, KubeObject)
    metadata = limited.metadata
    thing = replace(
        limited,
        metadata=replace(
            metadata,
            uid=metadata.uid or f"{slot}.{store.revision}",
            creation_timestamp=op.at_us,
            generation=1 if thing.KIND in _GENERATIONS else 0,
        ),
    )
    if type(thing) is Pod:
        admitted = prioritised(store, thing)
        if type(admitted) is Outcome:
            return _failed_create(store, thing, admitted, op.at_us)
        assert type(admitted) is Pod
        thing = replace(admitted, status=replace(admitted.status, qos_class=qos_class(admitted.spec)))
    elif type(thing) is Namespace:
        thing = _namespace(thing)
    else:
        thing = admitted_storage(store, thing)
    full, events = charge(store, thing)
    if full is not None:
        return _failed_create(store, thing, full, op.at_us)
    events.append(store.put(thing))
    if type(thing) is Job:
        if op.inputs:
            store.do(Tables.keep_inputs, thing.key, op.inputs)
        events.append(JobStarted(thing.key, thing.spec.completions or 0, thing.spec.parallelism))
    return Outcome("ok", answer(thing, "created"), tuple(events))


def _free_name(store: ObjectStore, kind: str, metadata: ObjectMeta) -> str:
    table: dict[str, Any] = store.objects.get(kind, {})
    same = next((t for t in table.values() if metadata.uid and t.metadata.uid == metadata.uid), None)
    if same is not None:
        return str(same.metadata.name)
    while True:
        store.generated += 1
        name = f"{metadata.generate_name}{store.generated}"
        if key_of(metadata.namespace, name) not in table:
            return name


def _namespace(thing: Namespace) -> Namespace:
    metadata = thing.metadata
    labels = {**metadata.labels, NAME_LABEL: metadata.name}
    return Namespace(replace(metadata, labels=labels), NamespaceSpec(), NamespaceStatus())


def _orphaned(store: ObjectStore, thing: KubeObject) -> Outcome | None:
    """All its owners are gone, or its Job has ended: the garbage collector would take it away at once."""
    owners = thing.metadata.owner_references
    if not owners:
        return None
    for reference in owners:
        owner = store.owner(thing, reference)
        if owner is not None and not (type(owner) is Job and type(thing) is Pod and owner.finished):
            return None
    return failed("OwnerGone", f'the owners of {thing.KIND} "{thing.metadata.name}" do not exist')


def _beyond(store: ObjectStore, thing: KubeObject) -> Outcome | None:
    limit = PODS_MAX if type(thing) in (Pod, Node) else OBJECTS_MAX
    if len(store.objects.get(thing.KIND, ())) < limit:
        return None
    return failed("TooMany", f"a simulated cluster holds at most {limit:,} {resource(thing.KIND)}")


def _failed_create(store: ObjectStore, thing: KubeObject, refused: Outcome, at_us: int) -> Outcome:
    """What a controller could not create is said of its owner."""
    reference = thing.metadata.owner_references[0] if thing.metadata.owner_references else None
    message = (refused.result or {}).get("message", "")
    if reference is not None and message and refused.result["why"] not in ("OwnerGone", "TooMany"):
        key = key_of(thing.metadata.namespace, reference.name)
        source = f"{reference.kind.lower()}-controller"
        record(
            store,
            Note(reference.kind, key, WARNING, "FailedCreate", f"Error creating: {message}", source),
            at_us,
        )
    return refused


def update(store: ObjectStore, slot: int, op: UpdateObject) -> Outcome:
    """Replace an object, but for its status and what the API server alone writes."""
    new = op.object
    old = store.get(new.KIND, new.key)
    if old is None:
        return not_found(new.KIND, new.key)
    if new.metadata.uid not in ("", old.metadata.uid):
        return conflict(new.KIND, new.key)
    if new.metadata.resource_version not in ("", old.metadata.resource_version):
        return conflict(new.KIND, new.key)
    return changed(store, old, updated(old, new), op.at_us)


def updated(old: Any, new: KubeObject) -> KubeObject:
    """Return `new` with the status and the server-owned metadata of `old`."""
    metadata = replace(
        old.metadata,
        labels=new.metadata.labels,
        annotations=new.metadata.annotations,
        owner_references=new.metadata.owner_references,
        finalizers=new.metadata.finalizers,
    )
    return replace(new, metadata=metadata, **({"status": old.status} if hasattr(old, "status") else {}))


def changed(store: ObjectStore, old: KubeObject, new: KubeObject, at_us: int) -> Outcome:
    """Store a changed object, if the change is allowed and is one."""
    if type(new) is Pod and type(old) is Pod:
        admitted = _changed_pod(store, old, new)
        if type(admitted) is Outcome:
            return admitted
        assert type(admitted) is Pod
        new = admitted
    why = forbidden_change(old, new)
    if why:
        return invalid(new, why)
    if type(new) is PriorityClass:
        refused = class_refused(store, new)
        if refused is not None:
            return refused
    if type(new) is PersistentVolumeClaim and type(old) is PersistentVolumeClaim:
        refused = growth_refused(store, old, new)
        if refused is not None:
            return refused
    if new == old:
        return Outcome("ok", answer(old))
    if new.KIND in _GENERATIONS and _wanted(new) != _wanted(old):
        new = replace(new, metadata=replace(new.metadata, generation=old.metadata.generation + 1))
    events: list[Event] = []
    if type(new) is Pod and type(old) is Pod:
        pod, events = resized(store, old, new)
        if type(pod) is Outcome:
            return pod
        assert type(pod) is Pod
        new = pod
    events.append(store.put(new))
    told = answer(new, "configured")
    return Outcome("ok", told, (*events, *settled(store, store.get(new.KIND, new.key), at_us)))


def _changed_pod(store: ObjectStore, old: Pod, new: Pod) -> Pod | Outcome:
    """Its priority is the class's; what the API server filled in is not asked for again."""
    spec = replace(new.spec, node_name=new.spec.node_name or old.spec.node_name)
    admitted = prioritised(store, replace(new, spec=spec))
    if type(admitted) is Outcome:
        return admitted
    assert type(admitted) is Pod
    return completed(store, old, admitted)


def _wanted(thing: KubeObject) -> list[Any]:
    """All of an object but its metadata and status."""
    return [getattr(thing, name) for name in thing.__struct_fields__ if name not in ("metadata", "status")]


def update_status(store: ObjectStore, slot: int, op: UpdateStatus) -> Outcome:
    """Replace an object's status."""
    old = store.get(op.kind, op.key)
    if old is None:
        return not_found(op.kind, op.key)
    if op.resource_version not in ("", old.metadata.resource_version):
        return conflict(op.kind, op.key)
    if old.status == op.status:
        return Outcome("ok", answer(old))
    return Outcome("ok", answer(old, "configured"), (store.put(replace(old, status=op.status)),))


__all__ = ["changed", "create", "update", "updated", "update_status"]
