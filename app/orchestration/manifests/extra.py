"""Retain the fields of a document that the simulation does not model, such as a container's `env`.

They are stored in the object itself, as JSON text, so they are versioned, replicated and logged with it. The extra fields
of a pod spec are in `PodSpec.extra`: controllers copy them from templates to pods, and a change starts a rollout. All
others are in `ObjectMeta.extra`. `render.to_document` merges them back.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any

import msgspec
from msgspec import UNSET, Struct, UnsetType
from msgspec.structs import replace

from app.orchestration.manifests.annotations import pod_annotations
from app.orchestration.manifests.last_applied import LAST_APPLIED
from app.orchestration.manifests.rules import defaults_of
from app.orchestration.objects.meta import KubeObject, KubeStruct, ObjectMeta
from app.orchestration.objects.pod import PodSpec
from app.orchestration.objects.rules import without_defaults
from app.orchestration.objects.schema import known_fields
from app.orchestration.objects.selector import LabelSelector
from app.orchestration.objects.unstructured import Unstructured
from app.orchestration.objects.volume import Volume

Document = dict[str, Any]
IMPLIED = "$implied"
"""Key in `ObjectMeta.extra`: paths in the pod template that Synod filled in, but that Kubernetes sets only on pods."""
POSITION = "$position"
_OUTSIDE_BODY = ("apiVersion", "kind", "metadata", "status")


def encode_extra(extra: Document) -> str | UnsetType:
    """Encode extra fields canonically, so that equal fields compare and hash equal."""
    return msgspec.json.encode(extra, order="sorted").decode() if extra else UNSET


def decode_extra(text: str | UnsetType) -> Document:
    """Decode the value of an `extra` field."""
    return {} if text is UNSET else msgspec.json.decode(text, type=Document)


def with_extra(obj: KubeObject, document: Document) -> KubeObject:
    """Return the object with everything that `document` has and its struct lacks."""
    extra: Document = {}
    if type(obj) is not Unstructured:
        body = {name: value for name, value in document.items() if name not in _OUTSIDE_BODY}
        obj, extra = _split(obj, known_fields().type_of(obj.API_VERSION, obj.KIND), body)
        if implied := list(_implied(obj, document)):
            extra[IMPLIED] = implied
    return _with_bookkeeping(obj, extra, document["metadata"])


def with_bookkeeping(obj: KubeObject, metadata: Document) -> KubeObject:
    """Return the object with the last-applied annotation and managedFields of `metadata`."""
    return _with_bookkeeping(obj, decode_extra(obj.metadata.extra), metadata)


def _with_bookkeeping(obj: KubeObject, extra: Document, metadata: Document) -> KubeObject:
    """Both are large and mean nothing to controllers, so they stay out of the struct's own fields."""
    bookkeeping: Document = {}
    last_applied = (metadata.get("annotations") or {}).get(LAST_APPLIED)
    if last_applied is not None:
        bookkeeping["annotations"] = {LAST_APPLIED: last_applied}
    if metadata.get("managedFields"):
        bookkeeping["managedFields"] = metadata["managedFields"]
    extra.pop("metadata", None)
    text = encode_extra({**extra, "metadata": bookkeeping} if bookkeeping else extra)
    return obj if text == obj.metadata.extra else replace(obj, metadata=replace(obj.metadata, extra=text))


@cache
def _attributes(kind: type[Struct]) -> dict[str, str]:
    return {field.encode_name: field.name for field in msgspec.structs.fields(kind)}


def _split(obj: Any, type_name: str, written: Document) -> tuple[Any, Document]:
    """Return the struct, with `extra` set on the pod specs in it, and its remaining extra fields."""
    kind: Any = type(obj)
    attributes = _attributes(kind)
    extra: Document = {}
    changed: Document = {}
    for name, value in written.items():
        if name not in attributes:
            # The API server defaults a pod's securityContext to an empty object.
            if value not in (None, "", []) and (name, value) != ("securityContext", {}):
                extra[name] = _without_nulls(value)
            continue
        modelled_value = getattr(obj, attributes[name])
        if type(modelled_value) is ObjectMeta:
            # A template's name has no effect, but clients expect it back.
            part = modelled_value
            inner = {key: value[key] for key in ("name", "namespace") if value and value.get(key)}
            inner = {key: text for key, text in inner.items() if not getattr(modelled_value, key)}
        elif (
            isinstance(value, dict)
            and isinstance(modelled_value, KubeStruct)
            and type(modelled_value) is not LabelSelector
        ):
            # Selectors have no extra fields, and a ReplicationController writes its own as a plain map.
            part, inner = _split(modelled_value, known_fields().item_type(type_name, name), value)
        elif isinstance(value, list) and isinstance(modelled_value, tuple):
            part, inner = _split_list(modelled_value, value, known_fields().item_type(type_name, name))
        else:
            continue
        if inner:
            extra[name] = inner
        if part is not modelled_value:
            changed[attributes[name]] = part
    if extra and (defaults := defaults_of(kind, type_name)):
        extra = without_defaults(defaults, extra, obj)
    if type(obj) is PodSpec and extra:
        changed["extra"], extra = encode_extra(extra), {}
    return (replace(obj, **changed) if changed else obj), extra


def _split_list(modelled_value: tuple[Any, ...], written: list[Any], type_name: str) -> tuple[Any, Any]:
    """Items correspond by position, except for volumes: the struct has only those that affect scheduling."""
    if type_name == "V1Volume":
        return modelled_value, _split_volumes(modelled_value, written)
    if (
        len(modelled_value) != len(written)
        or not modelled_value
        or not isinstance(modelled_value[0], KubeStruct)
    ):
        return modelled_value, None
    extras = [_split(one, type_name, item)[1] for one, item in zip(modelled_value, written, strict=True)]
    return modelled_value, extras if any(extras) else None


def _split_volumes(modelled_value: tuple[Any, ...], written: list[Document]) -> list[Document]:
    """Return each unmodelled volume with its position, and the extra fields of the others."""
    modelled = {volume.name: volume for volume in modelled_value}
    extras = []
    for position, volume in enumerate(written):
        if volume["name"] not in modelled:
            fields = without_defaults(defaults_of(Volume, "V1Volume"), _without_nulls(volume))
            extras.append({**fields, **({"emptyDir": {}} if len(fields) == 1 else {}), POSITION: position})
        elif extra := _split(modelled[volume["name"]], "V1Volume", volume)[1]:
            extras.append({**extra, "name": volume["name"]})
    return sorted(extras, key=lambda extra: (extra.get(POSITION, -1), extra["name"]))


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _without_nulls(item) for name, item in value.items() if item is not None}
    return [_without_nulls(item) for item in value] if isinstance(value, list) else value


def _implied(obj: Any, document: Document) -> Iterator[list[str | int]]:
    """Find requests that default to limits, and `sim/` annotations inherited from the workload.

    If a client read these back, a later change of the limit or of the workload's annotation would have no effect.
    """
    path: list[str | int] = ["spec"]
    spec, written = getattr(obj, "spec", None), document.get("spec")
    if hasattr(spec, "job_template") and written:
        spec, written = obj.spec.job_template.spec, written["jobTemplate"]["spec"]
        path += ["jobTemplate", "spec"]
    template = getattr(spec, "template", None)
    if template is None or not written:
        return
    path, written = [*path, "template"], written["template"]
    annotations = (written.get("metadata") or {}).get("annotations") or {}
    for key in sorted(pod_annotations(template.metadata.annotations)):
        if key not in annotations:
            yield [*path, "metadata", "annotations", key]
    for field, containers in (
        ("initContainers", template.spec.init_containers),
        ("containers", template.spec.containers),
    ):
        for index, container in enumerate(containers):
            requests = (written["spec"][field][index].get("resources") or {}).get("requests") or {}
            for resource in sorted(container.resources.requests):
                if resource not in requests:
                    yield [*path, "spec", field, index, "resources", "requests", resource]
