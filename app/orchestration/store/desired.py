"""Compute the document that an API write asks for, from its body and the current object."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

import msgspec

from app.orchestration import patching
from app.orchestration.manifests.convert import convert
from app.orchestration.manifests.incoming import SERVER_METADATA, check_bounds
from app.orchestration.manifests.job_fields import foreign_uid_problem
from app.orchestration.manifests.last_applied import LAST_APPLIED, UNRECORDED, encode_last_applied
from app.orchestration.manifests.render import resource_version, uid_of
from app.orchestration.manifests.scale import scale_of, with_scale
from app.orchestration.manifests.strict import check_fields
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.hashing import is_same_uid
from app.orchestration.objects.meta import KubeObject
from app.orchestration.protocol.client_operations import ApiWrite
from app.orchestration.protocol.commands import APPLY, CREATE, EDIT, UPDATE, ApiRequest
from app.orchestration.store.definitions import is_namespaced
from app.orchestration.store.edits import EDITS
from app.orchestration.store.responses import conflict, resource

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

Document = dict[str, Any]


def creates_missing(request: ApiRequest) -> bool:
    """Return whether a request creates its object if there is none: both kinds of apply do."""
    return request.verb == APPLY or (request.patch_type == patching.APPLY and not request.subresource)


def desired_document(
    store: ObjectStore, op: ApiWrite, old: KubeObject | None, current: Document | None
) -> Document:
    """Return the document to validate and store. Raises ApiError or ManifestError."""
    request = op.request
    if old is None and request.uid:
        raise ApiError("Conflict", f"Precondition failed: UID in precondition: {request.uid}, no such object")
    body = msgspec.json.decode(request.object)
    if request.verb == APPLY:
        return _client_side_apply(body, current, is_namespaced(store, request.kind))
    if old is None or current is None:
        applied = request.verb != CREATE
        if applied and (uid := _object(body)["metadata"].get("uid")):
            start = f'Operation cannot be fulfilled on {resource(request.kind)} "{request.name}"'
            problem = f"the provided object specified uid {uid}, and no existing object was found"
            raise ApiError("Conflict", f"{start}: uid mismatch: {problem}")
        return (
            patching.server_side_apply(None, body, request.manager, request.force)
            if applied
            else _object(body)
        )
    if request.verb == EDIT:
        return EDITS[request.subresource](store, old, current, body)
    return _SUBRESOURCES[request.subresource](
        current, lambda target: _apply_change(request, old, target, body)
    )


def check_new(new: KubeObject, document: Document) -> None:
    """Raise ApiError if a new Job still has the selector or UID labels of the one that it was exported from."""
    if new.KIND == "Job" and (problem := foreign_uid_problem(document)):
        raise ApiError("Invalid", f'Job.batch "{new.metadata.name}" is invalid: {problem}')


def check_preconditions(old: KubeObject, uid: str, revision: str, explain: bool = False) -> None:
    """Raise a Conflict unless the object has this uid and store revision. An empty value matches any.

    With `explain`, a wrong revision is reported in the words that Kubernetes uses for deletions.
    """
    metadata = old.metadata
    start = f'Operation cannot be fulfilled on {resource(old.KIND)} "{metadata.name}"'
    if uid and not is_same_uid(uid, uid_of(old)):
        problem = f"Precondition failed: UID in precondition: {uid}, UID in object meta: {uid_of(old)}"
        raise ApiError("Conflict", f"{start}: {problem}")
    if revision in ("", metadata.resource_version):
        return
    if explain:
        problem = "the ResourceVersion in the precondition does not match the ResourceVersion in record"
        raise ApiError("Conflict", f"{start}: {problem} ({resource_version(metadata.resource_version)})")
    raise ApiError("Conflict", conflict(old.KIND, old.key).result["message"])


def _apply_change(request: ApiRequest, old: KubeObject, target: Document, body: Any) -> Document:
    """Apply an update or a patch to an object or its Scale."""
    check_preconditions(old, request.uid, request.resource_version)
    if request.verb == UPDATE:
        # Its preconditions are fields of the request.
        return _object(body)
    if request.patch_type != patching.APPLY:
        changed = written = _object(patching.apply_patch(request.patch_type, target, body))
    elif request.subresource:
        changed = written = _object(patching.apply_patch(patching.MERGE, target, body))
    else:
        changed, written = patching.server_side_apply(target, body, request.manager, request.force), body
    check_bounds(changed)
    # A patch that names a uid or resourceVersion is conditional on it.
    metadata = written.get("metadata") or {}
    if metadata.get("resourceVersion") not in (None, "", target["metadata"]["resourceVersion"]):
        raise ApiError("Conflict", conflict(old.KIND, old.key).result["message"])
    check_preconditions(old, str(metadata.get("uid") or ""), "")
    return changed


def _object(document: Any) -> Document:
    if not isinstance(document, dict) or not isinstance(document.get("metadata"), dict):
        raise ApiError("Invalid", "the result of the request is not an object with metadata")
    return document


def _status(current: Document, change: Callable[[Document], Document]) -> Document:
    status = change(current).get("status")
    rest = {name: value for name, value in current.items() if name != "status"}
    return rest if status is None else {**rest, "status": status}


def _resize(current: Document, change: Callable[[Document], Document]) -> Document:
    """Take only the resources from a changed pod."""
    written = change(current)
    check_fields({**written, "apiVersion": "v1", "kind": "Pod"})
    spec, wanted = dict(current["spec"]), written.get("spec") or {}
    for group in [name for name in ("initContainers", "containers") if name in spec]:
        by_name = {one.get("name"): one for one in wanted.get(group) or () if one}
        if list(by_name) != [one["name"] for one in spec[group]]:
            raise ApiError(
                "Invalid", f"spec.{group}: Forbidden: containers may not be added or removed on resize"
            )
        spec[group] = [{**one, "resources": by_name[one["name"]].get("resources")} for one in spec[group]]
    return {**current, "spec": {**spec, "resources": wanted.get("resources")}}


_SUBRESOURCES: dict[str, Callable[[Document, Callable[[Document], Document]], Document]] = {
    "": lambda current, change: change(current),
    "resize": _resize,
    "status": _status,
    "scale": lambda current, change: with_scale(current, change(scale_of(current))),
}


def _client_side_apply(manifest: Document, current: Document | None, namespaced: bool) -> Document:
    """Do what `kubectl apply` does, including its annotation, so that kubectl and manifests can take turns."""
    metadata = {
        name: value
        for name, value in manifest["metadata"].items()
        if name not in ("managedFields", *SERVER_METADATA)
    }
    annotations = {
        name: text for name, text in (metadata.get("annotations") or {}).items() if name != LAST_APPLIED
    }
    namespace = metadata.pop("namespace", None) or "default"
    metadata |= {"namespace": namespace} if namespaced else {}
    # Generated manifests have `creationTimestamp: null`, and kubectl records that too.
    empty = {
        name: None
        for name, value in manifest["metadata"].items()
        if value is None and name in SERVER_METADATA
    }
    recorded = {**manifest, "metadata": {**metadata, **empty, "annotations": annotations}}
    # An edited copy has every default. If it were recorded, the next apply would remove those, `replicas` included.
    unrecorded = (manifest["metadata"].get("annotations") or {}).get(LAST_APPLIED) == UNRECORDED
    if not unrecorded and not (current and _is_copy(manifest, current)):
        annotations = {**annotations, LAST_APPLIED: encode_last_applied(recorded)}
    desired = convert({**manifest, "metadata": {**metadata, "annotations": annotations}})
    if current is None:
        return desired
    merged = patching.three_way_merge(current, _previous(manifest, current), desired)
    return {**merged, "apiVersion": desired["apiVersion"]}


def _is_copy(manifest: Document, current: Document) -> bool:
    """Return whether a manifest is an edited copy of this very object."""
    return is_same_uid(str(manifest["metadata"].get("uid") or ""), current["metadata"]["uid"])


def _previous(manifest: Document, current: Document) -> Document:
    """Return the document whose fields are removed unless the manifest has them."""
    metadata = current["metadata"]
    if _is_copy(manifest, current):
        annotations = {
            name: text for name, text in metadata.get("annotations", {}).items() if name != LAST_APPLIED
        }
        kept = {"labels": metadata.get("labels", {}), "annotations": annotations}
        return {**{name: value for name, value in current.items() if name != "status"}, "metadata": kept}
    try:
        recorded = metadata.get("annotations", {}).get(LAST_APPLIED, UNRECORDED)
        previous = {} if recorded == UNRECORDED else msgspec.json.decode(recorded, type=Document)
    except msgspec.DecodeError, RecursionError:
        raise ApiError("Invalid", f"the annotation {LAST_APPLIED} is not a JSON object") from None
    check_bounds(previous)
    return convert(previous)
