"""Creation and update of objects of any kind.

Source: kubernetes/kubernetes, staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go (Create, Update).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from app.orchestration.manifests.updates import forbidden_change
from app.orchestration.objects.event import WARNING, Note
from app.orchestration.objects.job import NUMBERED, Job
from app.orchestration.objects.meta import IMPORTED_UID, KubeObject, ObjectMeta, key_of
from app.orchestration.objects.namespace import NAME_LABEL, Namespace, NamespaceSpec, NamespaceStatus
from app.orchestration.objects.node import Node
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.priority_class import PriorityClass
from app.orchestration.objects.requests import qos_class
from app.orchestration.objects.service import Service
from app.orchestration.objects.unstructured import DEFINITION, KNOWN, Unstructured
from app.orchestration.protocol.events import JobStarted
from app.orchestration.protocol.operations import CreateObject, UpdateObject, UpdateStatus
from app.orchestration.store.admission import (
    namespace_error,
    priority_class_error,
    resolve_priority,
)
from app.orchestration.store.collection import FOREGROUND_FINALIZER, remove_if_finalized
from app.orchestration.store.default_objects import stored_or_default
from app.orchestration.store.definitions import generation_fields, resolve_scope
from app.orchestration.store.events import record
from app.orchestration.store.limits import apply_limit_ranges
from app.orchestration.store.pod_security import pod_security_error
from app.orchestration.store.quota import charge
from app.orchestration.store.resize import apply_limits, charge_resize
from app.orchestration.store.responses import (
    already_exists,
    conflict,
    failed,
    invalid_update,
    not_found,
    resource,
    write_result,
)
from app.orchestration.store.service_accounts import account_error, with_pull_secrets
from app.orchestration.store.storage import admit_storage, expansion_error
from app.orchestration.store.tables import Tables
from app.vocabulary.base import Event
from app.vocabulary.commands import Acceptance
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

PODS_MAX = 20_000
OBJECTS_MAX = 1_000
"""Maximum number of objects of each kind other than pods and nodes."""

_GENERATIONS = frozenset(
    (
        "Deployment ReplicaSet ReplicationController StatefulSet DaemonSet Job CronJob PodDisruptionBudget"
        " HorizontalPodAutoscaler PriorityClass"
    ).split()
)
"""Kinds that track metadata.generation."""


def create_once(store: ObjectStore, slot: int, op: CreateObject) -> Outcome:
    """Create an object, unless it is a Job that an earlier attempt of this request created and that is deleted."""
    uid = op.object.metadata.uid
    if type(op.object) is Job and uid in store.deleted_jobs:
        return Outcome("ok", {"key": store.deleted_jobs[uid], "uid": uid, "did": "created"})
    return create(store, slot, op)


def create(
    store: ObjectStore,
    slot: int,
    op: CreateObject,
    accepted: Acceptance | None = None,
    allow_orphan: bool = False,
) -> Outcome:
    """Create an object. Repeating a creation with the same UID is idempotent."""
    obj = resolve_scope(store, op.object)
    if type(obj) is Outcome:
        return obj
    assert isinstance(obj, KubeObject)
    if not obj.metadata.name:
        name = _free_name(store, obj.KIND, obj.metadata)
        obj = replace(obj, metadata=replace(obj.metadata, name=name))
    existing = stored_or_default(store, obj.KIND, obj.key)
    if existing is not None:
        if existing.metadata.uid == obj.metadata.uid:
            return Outcome("ok", write_result(existing, "created"))
        return already_exists(obj)
    if not allow_orphan and not namespace_error(store, obj) and (error := _orphan_error(store, obj)):
        return error
    return _create_new(store, slot, obj, op, accepted)


def _create_new(
    store: ObjectStore, slot: int, obj: KubeObject, op: CreateObject, accepted: Acceptance | None
) -> Outcome:
    confirmed = accepted is not None and accepted.confirmed
    if (refused := _create_error(store, obj, accepted)) is not None:
        return _failed_create(store, obj, refused, op.at_us)
    limited = apply_limit_ranges(store, obj)
    if isinstance(limited, Outcome):
        if not confirmed:
            return _failed_create(store, obj, limited, op.at_us)
        limited = obj
    metadata = limited.metadata
    obj = replace(
        limited,
        metadata=replace(
            metadata,
            uid=metadata.uid or f"{slot}.{store.revision}",
            creation_timestamp=op.at_us,
            generation=first_generation(obj),
        ),
    )
    if type(obj) is Pod:
        admitted = resolve_priority(store, with_pull_secrets(store, obj))
        if type(admitted) is Outcome:
            return _failed_create(store, obj, admitted, op.at_us)
        assert type(admitted) is Pod
        obj = replace(admitted, status=replace(admitted.status, qos_class=qos_class(admitted.spec)))
    elif type(obj) is Namespace:
        obj = new_namespace(obj)
    else:
        obj = admit_storage(store, obj)
    full, events = charge(store, obj)
    if full is not None and not confirmed:
        return _failed_create(store, obj, full, op.at_us)
    events.append(store.put(obj))
    if type(obj) is Job:
        if op.inputs:
            store.mutate(Tables.set_inputs, obj.key, op.inputs)
        events.append(JobStarted(obj.key, obj.spec.completions or 0, obj.spec.parallelism))
    return Outcome("ok", write_result(obj, "created"), tuple(events))


def _create_error(store: ObjectStore, obj: KubeObject, accepted: Acceptance | None) -> Outcome | None:
    refused = namespace_error(store, obj) or _limit_error(store, obj)
    refused = refused or (
        None if accepted else account_error(store, obj) or pod_security_error(store, None, obj)
    )
    if refused is None and type(obj) is PriorityClass and not (accepted and accepted.confirmed):
        return priority_class_error(store, obj)
    return refused


def _free_name(store: ObjectStore, kind: str, metadata: ObjectMeta) -> str:
    table: dict[str, Any] = store.objects.get(kind, {})
    same = next((t for t in table.values() if metadata.uid and t.metadata.uid == metadata.uid), None)
    if same is not None:
        return str(same.metadata.name)
    while True:
        store.generated += 1
        number = store.mutate(Tables.next_job_number) if NUMBERED in metadata.annotations else store.generated
        name = f"{metadata.generate_name}{number}"
        if key_of(metadata.namespace, name) not in table:
            return name


def first_generation(obj: KubeObject) -> int:
    """Return the generation of a new object, which is 0 if its kind does not track generations."""
    custom = type(obj) is Unstructured and (obj.KIND == DEFINITION or obj.KIND not in KNOWN)
    return 1 if custom or obj.KIND in _GENERATIONS else 0


def new_namespace(obj: Namespace) -> Namespace:
    """Return a Namespace with the label, spec and status that the API server gives it."""
    metadata = obj.metadata
    labels = {**metadata.labels, NAME_LABEL: metadata.name}
    return Namespace(replace(metadata, labels=labels), NamespaceSpec(), NamespaceStatus())


def _orphan_error(store: ObjectStore, obj: KubeObject) -> Outcome | None:
    """Return an error if it would be garbage-collected: each owner is gone, deleting its dependents, or a finished Job."""
    owners = obj.metadata.owner_references
    if not owners:
        return None
    for reference in owners:
        owner = store.owner(obj, reference)
        if owner is None or (FOREGROUND_FINALIZER in owner.metadata.finalizers and not obj.terminating):
            continue
        if not (type(owner) is Job and type(obj) is Pod and owner.finished):
            return None
    return failed("OwnerGone", f'the owners of {obj.KIND} "{obj.metadata.name}" do not exist')


def _limit_error(store: ObjectStore, obj: KubeObject) -> Outcome | None:
    limit = PODS_MAX if type(obj) in (Pod, Node) else OBJECTS_MAX
    table = store.objects.get(obj.KIND, {})
    if len(table) < limit:
        return None
    # An import has its own limits. Its objects, and those that their controllers add, do not count.
    if type(obj) is not Pod and (
        _is_from_import(obj) or sum(not _is_from_import(it) for it in table.values()) < limit
    ):
        return None
    return failed("TooMany", f"a simulated cluster holds at most {limit:,} {resource(obj.KIND)}")


def _is_from_import(obj: KubeObject) -> bool:
    return obj.imported or any(it.uid.startswith(IMPORTED_UID) for it in obj.metadata.owner_references)


def _failed_create(store: ObjectStore, obj: KubeObject, refused: Outcome, at_us: int) -> Outcome:
    """Record a FailedCreate Event on the owner of a rejected object."""
    reference = obj.metadata.owner_references[0] if obj.metadata.owner_references else None
    message = (refused.result or {}).get("message", "")
    if reference is not None and message and refused.result["why"] not in ("OwnerGone", "TooMany"):
        key = key_of(obj.metadata.namespace, reference.name)
        source = f"{reference.kind.lower()}-controller"
        record(
            store,
            Note(reference.kind, key, WARNING, "FailedCreate", f"Error creating: {message}", source),
            at_us,
        )
    return refused


def update(store: ObjectStore, slot: int, op: UpdateObject) -> Outcome:
    """Replace an object, except for its status and server-owned metadata."""
    new = op.object
    old = store.get(new.KIND, new.key)
    if old is None:
        return not_found(new.KIND, new.key)
    if new.metadata.uid not in ("", old.metadata.uid):
        return conflict(new.KIND, new.key)
    if new.metadata.resource_version not in ("", old.metadata.resource_version):
        return conflict(new.KIND, new.key)
    return store_update(store, old, with_server_fields(old, new), op.at_us)


def with_server_fields(old: Any, new: KubeObject) -> KubeObject:
    """Return `new` with the status and the server-owned metadata of `old`."""
    metadata = replace(
        old.metadata,
        labels=new.metadata.labels,
        annotations=new.metadata.annotations,
        owner_references=new.metadata.owner_references,
        finalizers=new.metadata.finalizers,
    )
    return replace(new, metadata=metadata, **({"status": old.status} if hasattr(old, "status") else {}))


def store_update(
    store: ObjectStore, old: KubeObject, new: KubeObject, at_us: int, accepted: Acceptance | None = None
) -> Outcome:
    """Validate and store an update. An update that changes nothing is not stored."""
    if type(new) is Pod and type(old) is Pod:
        admitted = _readmit_pod(store, old, new)
        if type(admitted) is Outcome:
            return admitted
        assert type(admitted) is Pod
        new = admitted
    # The versions that did not record their responses had no rules for updates of unmodelled kinds.
    is_exempt = accepted is not None and (accepted.confirmed or type(new) is Unstructured)
    if not is_exempt and (refused := _update_error(store, old, new)) is not None:
        return refused
    if new == old:
        return Outcome("ok", write_result(old))
    if accepted is None and (violation := pod_security_error(store, old, new)) is not None:
        return violation
    if first_generation(new) and _spec_fields(store, new) != _spec_fields(store, old):
        new = replace(new, metadata=replace(new.metadata, generation=old.metadata.generation + 1))
    charged, events = _charge_update(store, old, new)
    if isinstance(charged, Outcome):
        if not is_exempt:
            return charged
        charged = new
    events.append(store.put(charged))
    result = write_result(new, "configured")
    return Outcome("ok", result, (*events, *remove_if_finalized(store, store.get(new.KIND, new.key), at_us)))


def _update_error(store: ObjectStore, old: KubeObject, new: KubeObject) -> Outcome | None:
    if error := forbidden_change(old, new):
        return invalid_update(new, error)
    if type(new) is PriorityClass:
        return priority_class_error(store, new)
    if type(new) is PersistentVolumeClaim and type(old) is PersistentVolumeClaim:
        return expansion_error(store, old, new)
    return None


def _charge_update(
    store: ObjectStore, old: KubeObject, new: KubeObject
) -> tuple[KubeObject | Outcome, list[Event]]:
    """Charge an update to the quotas. Return the object to store or an error, and the quotas' events."""
    if type(new) is Pod and type(old) is Pod:
        return charge_resize(store, old, new)
    full, events = charge(store, new, old) if type(new) is Service else (None, [])
    return full or new, events


def _readmit_pod(store: ObjectStore, old: Pod, new: Pod) -> Pod | Outcome:
    """Reapply pod admission, so that an update need not repeat the fields that the API server filled in."""
    spec = replace(new.spec, node_name=new.spec.node_name or old.spec.node_name)
    admitted = resolve_priority(store, replace(new, spec=spec))
    if type(admitted) is Outcome:
        return admitted
    assert type(admitted) is Pod
    return apply_limits(store, old, admitted)


def _spec_fields(store: ObjectStore, obj: KubeObject) -> list[Any]:
    """Return the object's fields other than metadata and status."""
    if type(obj) is Unstructured:
        return [generation_fields(store, obj)]
    return [getattr(obj, name) for name in obj.__struct_fields__ if name not in ("metadata", "status")]


def update_status(store: ObjectStore, slot: int, op: UpdateStatus) -> Outcome:
    """Replace an object's status."""
    old = store.get(op.kind, op.key)
    if old is None:
        return not_found(op.kind, op.key)
    if op.resource_version not in ("", old.metadata.resource_version):
        return conflict(op.kind, op.key)
    if old.status == op.status:
        return Outcome("ok", write_result(old))
    return Outcome("ok", write_result(old, "configured"), (store.put(replace(old, status=op.status)),))


__all__ = ["create", "store_update", "update", "update_status", "with_server_fields"]
