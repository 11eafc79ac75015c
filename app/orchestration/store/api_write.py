"""Execute an API write. This is the only way in which clients, manifests and commands change an object.

Patches are applied here, inside the replicated state machine, so they always see the current version of the object and
cannot overwrite a concurrent write. kube-apiserver gets the same result by retrying a compare-and-swap (GuaranteedUpdate).
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import count
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from app.orchestration import patching
from app.orchestration.manifests import read_changed, read_object
from app.orchestration.manifests.event import read_note
from app.orchestration.manifests.extra import with_bookkeeping
from app.orchestration.manifests.render import to_document
from app.orchestration.manifests.strict import drop_unknown_fields
from app.orchestration.manifests.validation import validate
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.event import Event
from app.orchestration.objects.fields import ManifestError, bad_value
from app.orchestration.objects.hashing import suffix
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import Node
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.service import Service
from app.orchestration.protocol.attempt import Attempt
from app.orchestration.protocol.client_operations import ApiWrite
from app.orchestration.protocol.commands import (
    APPLY,
    BIND,
    CREATE,
    DELETE,
    EDIT,
    EVICT,
    PATCH,
    PUT,
    UPDATE,
    ApiRequest,
)
from app.orchestration.protocol.operations import BindPod, CreateObject, DeleteObject, EvictPod
from app.orchestration.settings import with_default_toleration
from app.orchestration.store import collection, events, objects, pods
from app.orchestration.store.custom_resources import admit_custom_resource, admit_definition
from app.orchestration.store.default_objects import stored_or_default
from app.orchestration.store.definitions import resolve_scope
from app.orchestration.store.desired import check_new, check_preconditions, creates_missing, desired_document
from app.orchestration.store.nodes import restore_server_fields
from app.orchestration.store.pod_status import with_scheduler_status
from app.orchestration.store.references import with_stored_uids
from app.orchestration.store.responses import (
    failed,
    not_found,
    rejected,
    with_codes,
    write_result,
)
from app.orchestration.store.service_accounts import with_stored_account
from app.orchestration.store.services import admit_service, service_warnings
from app.orchestration.store.warnings import ORPHAN_WARNING, leniency_warnings, write_warnings
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

GENERATED_PREFIX_MAX = 58
DRY_RUN_UID = "dry-run"


def execute(store: ObjectStore, slot: int, op: ApiWrite) -> Outcome:
    """Apply a write completely or not at all. The result names the version of the object that it left."""
    return with_codes(_execute(store, slot, op))


def _execute(store: ObjectStore, slot: int, op: ApiWrite) -> Outcome:
    request = op.request
    # Only the store knows whether a custom resource is namespaced.
    old = stored_or_default(store, request.kind, op.key) or store.get(request.kind, op.key.rpartition("/")[2])
    try:
        outcome = _VERBS[request.verb](store, slot, op, old)
    except ManifestError as error:
        return rejected(request.kind, request.name, error)
    except ApiError as error:
        return Outcome("failed", {"why": error.reason, "message": error.message, "details": error.details})
    if outcome.status != "ok":
        return outcome
    result = outcome.result or write_result(old, "configured")
    latest = stored_or_default(store, request.kind, result["key"])
    if latest is None or (old is not None and old.metadata.uid != latest.metadata.uid):
        # An object that the write removed is reported with its last version.
        version = result.get("version", "0") if old is None else old.metadata.resource_version
        return replace(outcome, result={**result, "did": "deleted", "version": version})
    return replace(outcome, result={**result, "version": latest.metadata.resource_version})


def _write_document(store: ObjectStore, slot: int, op: ApiWrite, old: KubeObject | None) -> Outcome:
    request = op.request
    if request.verb == CREATE:
        if request.kind == Event.KIND:
            return events.post(store, read_note(request.object, request.client), op.at_us)
        old = None
    elif old is None and not creates_missing(request):
        return not_found(request.kind, op.key)
    current = None if old is None else to_document(old)
    document = desired_document(store, op, old, current)
    if type(old) is Pod and current is not None:
        if request.subresource == "status":
            return _write_pod_status(store, old, with_scheduler_status(old, current, document, op.at_us))
        document = with_stored_account(old, document)
    document, warnings = admit_custom_resource(store, request, document, current)
    if request.verb in (CREATE, UPDATE, PATCH):
        # Admission has checked every field of a manifest or a dedicated command.
        document, unknown = drop_unknown_fields(document, request.field_validation, current)
        warnings += unknown
    accepted = bool(request.accepted)
    new = with_stored_uids(store, old, _read_document(old, current, document, accepted))
    if request.kind != new.KIND:
        raise bad_value("kind", new.KIND, request.kind)
    new = _validated(store, op, new, document, current)
    warnings += [] if accepted else admit_definition(store, old, new, document)
    if type(new) is Pod and (old is None or new.spec is not old.spec):  # type: ignore[attr-defined]
        new = replace(new, spec=with_default_toleration(new.spec, op.toleration_us))
    if type(new) is Service:
        is_validated = request.verb == APPLY or bool(request.full_validation)
        new = admit_service(store, old, new, validate=is_validated and not accepted)
        warnings += service_warnings(new)
    warnings += leniency_warnings(request, old, new, document)
    outcome = _store(store, slot, op, old, _with_owners(request, current or {}, new))
    if outcome.status != "ok":
        return outcome
    warnings += outcome.result.get("warnings", ())
    warnings += [] if request.subresource else write_warnings(store, old, new)
    return replace(outcome, result={**outcome.result, "warnings": warnings}) if warnings else outcome


def _read_document(
    old: KubeObject | None, current: dict[str, Any] | None, document: dict[str, Any], accepted: bool
) -> KubeObject:
    if old is None or current is None:
        return read_object(document, accepted)
    return read_changed(old, current, document, accepted)


def _write_pod_status(store: ObjectStore, old: Pod, new: Pod) -> Outcome:
    if new == old:
        return Outcome("ok", write_result(old))
    return Outcome("ok", write_result(new, "configured"), (store.put(new),))


def _validated(
    store: ObjectStore,
    op: ApiWrite,
    new: KubeObject,
    document: dict[str, Any],
    current: dict[str, Any] | None,
) -> KubeObject:
    """Apply the rules that the requests of older runs did not pass. Admission has validated a creation already."""
    if not op.request.full_validation:
        return new
    if op.request.verb != CREATE and not op.request.accepted:
        validate(document, current)
    if current is None and not op.request.accepted:
        check_new(new, document)
    return new if new.metadata.name else _with_generated_name(store, new, op.uid)


def _with_generated_name(store: ObjectStore, new: KubeObject, uid: str) -> KubeObject:
    """Append five characters to `generateName`. They follow from the UID, so a retry gets the same name."""
    prefix = new.metadata.generate_name[:GENERATED_PREFIX_MAX]
    for attempt in count():
        named = replace(new, metadata=replace(new.metadata, name=prefix + suffix(f"{uid} {attempt}")))
        existing = store.get(new.KIND, named.key)
        if existing is None or existing.metadata.uid == uid:
            break
    return named


def _with_owners(request: ApiRequest, current: dict[str, Any], new: KubeObject) -> KubeObject:
    """Update managedFields after any write except a server-side apply, which has done so.

    The comparison uses the object as it will be read, so that defaults and other spellings of a value are no change.
    """
    tracked = "managedFields" in current.get("metadata", ()) or '"managedFields"' in (
        new.metadata.extra or ""
    )
    if not tracked or (request.patch_type == patching.APPLY and not request.subresource):
        return new
    subresource = "" if request.verb == EDIT else request.subresource
    document = patching.track_update(current, to_document(new), request.manager, subresource)
    return with_bookkeeping(new, document["metadata"])


def _put(store: ObjectStore, slot: int, op: ApiWrite, old: KubeObject | None) -> Outcome:
    assert op.object is not None, "a put carries its object"
    return _store(
        store, slot, op, old, op.object if old is None else replace(op.object, metadata=old.metadata)
    )


def _store(store: ObjectStore, slot: int, op: ApiWrite, old: KubeObject | None, new: KubeObject) -> Outcome:
    """Hand the object to admission and storage, which controllers' writes also pass."""
    accepted = op.request.accepted or None
    if old is None:
        return _create(store, slot, op, replace(new, metadata=replace(new.metadata, uid=op.uid)))
    scoped = resolve_scope(store, new)
    if isinstance(scoped, Outcome):
        return scoped
    if scoped.key != old.key:
        raise ApiError(
            "BadRequest", f"the name of the object ({scoped.key}) does not match the request ({old.key})"
        )
    added = [name for name in scoped.metadata.finalizers if name not in old.metadata.finalizers]
    if added and old.terminating:
        return failed("Invalid", "metadata.finalizers: Forbidden: no finalizers can be added during deletion")
    whole = objects.with_server_fields(old, scoped)
    whole = replace(whole, metadata=replace(whole.metadata, extra=scoped.metadata.extra))
    if type(whole) is Node and type(old) is Node:
        whole = restore_server_fields(old, whole, op.at_us)
    elif type(whole) is Service and type(new) is Service:
        whole = replace(whole, status=new.status)
    return objects.store_update(store, old, whole, op.at_us, accepted)


def _create(store: ObjectStore, slot: int, op: ApiWrite, new: KubeObject) -> Outcome:
    """Create an object. A Kubernetes client's object whose owners are all gone is accepted, and then collected."""
    request, owners = op.request, new.metadata.owner_references
    is_client = bool(request.full_validation)
    outcome = objects.create(store, slot, CreateObject(new, op.at_us), request.accepted or None, is_client)
    if outcome.status != "ok" or not owners or op.uid == DRY_RUN_UID:
        return outcome
    stored = store.get(new.KIND, outcome.result["key"])
    if any(store.owner(stored, one) for one in owners):
        return outcome
    deletion = collection.start_deletion(store, stored, DeleteObject(new.KIND, stored.key, op.at_us))
    result = {**outcome.result, "version": stored.metadata.resource_version, "warnings": [ORPHAN_WARNING]}
    return Outcome("ok", result, (*outcome.events, *deletion))


def _act(store: ObjectStore, slot: int, op: ApiWrite, old: KubeObject | None) -> Outcome:
    """Delete, evict or bind."""
    request = op.request
    if old is None:
        return not_found(request.kind, op.key)
    check_preconditions(old, request.uid, request.resource_version, explain=True)
    if request.verb == EVICT:
        return pods.evict(store, slot, EvictPod(old.key, op.at_us), request.grace_seconds)
    if request.verb == BIND:
        attempt = Attempt(1, op.at_us, (0, request.client), request.client, request.node, "", 1, 1)
        version = old.metadata.resource_version
        return pods.bind(store, slot, BindPod(old.key, version, request.node, op.at_us, None, attempt))
    deletion = DeleteObject(
        request.kind, old.key, op.at_us, force=request.force, propagation=request.propagation,
        grace_seconds=request.grace_seconds,
    )  # fmt: skip
    if store.get(request.kind, old.key) is not None:
        return collection.delete(store, slot, deletion)
    # A default object is stored first, so that it is deleted like any other.
    stored = store.put(old)
    outcome = collection.delete(store, slot, deletion)
    return replace(outcome, events=(stored, *outcome.events))


_VERBS: dict[str, Callable[[ObjectStore, int, ApiWrite, Any], Outcome]] = {
    **dict.fromkeys((CREATE, UPDATE, PATCH, APPLY, EDIT), _write_document),
    **dict.fromkeys((DELETE, EVICT, BIND), _act),
    PUT: _put,
}
