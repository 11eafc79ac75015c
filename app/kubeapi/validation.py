"""What is wrong with an object that a client sent, field by field."""

from __future__ import annotations

import base64
import secrets
import zlib
from typing import Any

import msgspec
from msgspec import Struct

from app.kubeapi.resources import Resource
from app.orchestration.fields import ManifestError
from app.orchestration.manifests import wanted_of
from app.orchestration.manifests.annotations import REST
from app.orchestration.manifests.strict import known_fields
from app.orchestration.objects.meta import KubeObject, KubeStruct
from app.orchestration.objects.unstructured import Unstructured
from app.orchestration.status import ApiError
from app.vocabulary.base import Refused

Document = dict[str, Any]


def without_unknown(document: Document) -> tuple[Document, list[str]]:
    """The document with the fields that Kubernetes knows, and the paths of the others."""
    kind = known_fields().kinds.get(f"{document.get('apiVersion')} {document.get('kind')}")
    unknown: list[str] = []
    return (document if kind is None else _known(document, kind.type, "", unknown)), unknown


def _known(value: Any, kind: str, where: str, unknown: list[str]) -> Any:
    if kind.startswith("[]") and isinstance(value, list):
        return [_known(item, kind[2:], f"{where}[{at}]", unknown) for at, item in enumerate(value)]
    if kind.startswith("{}") and isinstance(value, dict):
        return {key: _known(item, kind[2:], f"{where}.{key}", unknown) for key, item in value.items()}
    fields = known_fields().types.get(kind)
    if fields is None or not isinstance(value, dict):
        return value
    found = {}
    for name, item in value.items():
        path = f"{where}.{name}" if where else str(name)
        if name in fields:
            found[name] = _known(item, fields[name], path, unknown)
        else:
            unknown.append(path)
    return found


def invalid(refused: Refused, resource: Resource, name: str, sentence: str) -> ApiError:
    """A refusal of the API server as clients expect it."""
    if refused.code == "not-up":
        return ApiError("ServiceUnavailable", sentence)
    field = str(refused.fields.get("where", ""))
    details: Document = {"name": name, "group": resource.group, "kind": resource.kind}
    if field:
        details["causes"] = [
            {"reason": "FieldValueInvalid", "message": _cause(refused, field, sentence), "field": field}
        ]
    return ApiError("Invalid", f'{resource.kind} "{name}" is invalid: {sentence}', details)


def _cause(refused: Refused, field: str, sentence: str) -> str:
    """What is wrong with a field, without its name: clients put it before."""
    if refused.code == "manifest-value":
        return f"Invalid value: {sentence.removeprefix(f'{field} is ')}"
    return sentence.removeprefix(field).lstrip(": ")


def with_data(document: Document) -> Document:
    """A Secret with its plain texts among its data, as the API server puts them there; anything else as it is."""
    texts = document.get("stringData")
    if document.get("kind") != "Secret" or not isinstance(texts, dict):
        return document
    coded = {name: base64.b64encode(str(text).encode()).decode() for name, text in texts.items()}
    rest = {name: value for name, value in document.items() if name != "stringData"}
    return {**rest, "data": {**(document.get("data") or {}), **coded}}


def with_rest(resource: Resource, document: Document) -> Document:
    """The document with checksums of what has no effect here: of a pod template in the template, of all else on the object.

    What cannot be read stays as it is: the API server says what is wrong.
    """
    metadata = document.get("metadata") or {}
    plain = {name: value for name, value in metadata.items() if name not in ("ownerReferences", "finalizers")}
    try:
        thing = wanted_of([{**document, "metadata": plain}])[0].object
    except ManifestError:
        return document
    if type(thing) is Unstructured:
        # Its values are not recorded: that they were written anew is.
        return _marked(document, secrets.token_hex(4)) if resource.kind == "Secret" else document
    whole = {name: value for name, value in document.items() if name not in ("apiVersion", "kind")}
    if resource.kind == "ReplicationController" and isinstance(whole.get("spec"), dict):
        # Its plain selector has an effect, though the store writes it as others do.
        whole["spec"] = {name: value for name, value in whole["spec"].items() if name != "selector"}
    rest = _rest(thing, whole)
    spec = rest.get("spec")
    template = spec.pop("template", None) if isinstance(spec, dict) else None
    if template:
        inner = document["spec"]["template"]
        document = {**document, "spec": {**document["spec"], "template": _marked(inner, template)}}
    rest = {name: value for name, value in rest.items() if value}
    return _marked(document, rest) if rest else document


def _marked(document: Document, rest: Any) -> Document:
    metadata = document.get("metadata") or {}
    checksum = f"{zlib.crc32(msgspec.json.encode(rest, order='sorted')):08x}"
    annotations = {**(metadata.get("annotations") or {}), REST: checksum}
    return {**document, "metadata": {**metadata, "annotations": annotations}}


def _rest(thing: Struct, written: Any) -> Document:
    """What was written and is not in the struct."""
    if not isinstance(written, dict):
        return {}
    names = {field.encode_name: field.name for field in msgspec.structs.fields(type(thing))}
    found: Document = {}
    for name, value in written.items():
        if name not in names:
            if value not in (None, "", [], {}) and not (isinstance(thing, KubeObject) and name == "status"):
                found[name] = value
            continue
        held = getattr(thing, names[name])
        if isinstance(held, KubeStruct):
            inner = {} if name == "metadata" else _rest(held, value)
            if inner:
                found[name] = inner
        elif isinstance(held, tuple) and isinstance(value, list) and len(held) == len(value):
            items = [
                _rest(one, item) if isinstance(one, KubeStruct) else {}
                for one, item in zip(held, value, strict=True)
            ]
            if any(items):
                found[name] = items
    return found
