"""Render a stored object as the document that the Kubernetes API serves."""

from __future__ import annotations

from functools import cache
from typing import Any, Protocol

import msgspec
from msgspec import NODEFAULT, UNSET, Struct

from app.orchestration.cron.expression import rfc3339
from app.orchestration.custom.definition import with_status
from app.orchestration.manifests.extra import IMPLIED, POSITION, decode_extra
from app.orchestration.manifests.rules import defaults_of
from app.orchestration.manifests.shapes import SHAPES
from app.orchestration.objects.autoscaler import MetricValue
from app.orchestration.objects.hashing import public_uid
from app.orchestration.objects.meta import KubeObject, KubeStruct, ObjectMeta
from app.orchestration.objects.pod import PREEMPT_LOWER, PodSpec, PodTemplate
from app.orchestration.objects.rules import with_defaults
from app.orchestration.objects.schema import known_fields
from app.orchestration.objects.unstructured import DEFINITION, Unstructured
from app.orchestration.objects.volume import Volume
from app.vocabulary.ids import SECOND

Document = dict[str, Any]
FIRST_VERSION = 1_000
"""Resource versions start here, so that none looks like "0" or "1", which have special meanings."""
_ALWAYS = frozenset(("ready", "replicas", "observedGeneration", "suspend", "partition", "maxSurge"))
"""Optional fields that clients expect even when they are 0 or false."""
_STRUCT_TYPES: dict[type[Struct], str] = {
    ObjectMeta: "V1ObjectMeta",
    PodSpec: "V1PodSpec",
    PodTemplate: "V1PodTemplateSpec",
    MetricValue: "any",
}
"""The types of structs that also occur where the schema has none, and of one that `shapes.py` converts."""


class TimeFormat(Protocol):
    """Formats virtual microseconds as the API's `Time` and `MicroTime`."""

    def text(self, at_us: int) -> str: ...

    def micro_text(self, at_us: int) -> str: ...


class VirtualTime:
    """The simulation's own calendar, which starts in 1970. The core has no wall clock."""

    def text(self, at_us: int) -> str:
        return rfc3339(at_us)

    def micro_text(self, at_us: int) -> str:
        return f"{rfc3339(at_us)[:-1]}.{at_us % SECOND:06}Z"


VIRTUAL_TIME = VirtualTime()


def resource_version(revision: int | str) -> str:
    """Convert a store revision to the resourceVersion that clients see."""
    return str(FIRST_VERSION + int(revision or 0))


def uid_of(obj: KubeObject) -> str:
    """Return the UID that clients see. Events are stored without one, since their names are never reused."""
    return public_uid(obj.metadata.uid or f"{obj.KIND}/{obj.key}")


def to_document(obj: KubeObject, times: TimeFormat = VIRTUAL_TIME) -> Document:
    """Return the complete document of an object: modelled fields with their defaults, and all extra fields."""
    extra = decode_extra(obj.metadata.extra)
    implied = extra.pop(IMPLIED, ())
    if type(obj) is Unstructured:
        body = {
            "metadata": _struct(obj.metadata, "V1ObjectMeta", extra.get("metadata", {}), times),
            **obj.content,
        }
    else:
        body = _struct(obj, known_fields().type_of(obj.API_VERSION, obj.KIND), extra, times)
    for path in implied:
        _remove(body, path)
    shape = SHAPES.get(obj.KIND)
    body = body if shape is None else shape(body)
    # Objects without a creation time existed when the run began.
    metadata = {"creationTimestamp": times.text(0), **body["metadata"]}
    metadata["resourceVersion"] = resource_version(obj.metadata.resource_version)
    if not obj.metadata.uid:
        metadata["uid"] = uid_of(obj)
    if obj.KIND == DEFINITION:
        body = with_status(body, metadata["creationTimestamp"])
    return {
        "apiVersion": obj.API_VERSION,
        "kind": obj.KIND.partition(".")[0],
        **body,
        "metadata": metadata,
    }


def template_document(template: KubeStruct) -> Document:
    """Return the document of a pod template."""
    return _struct(template, "any", {}, VIRTUAL_TIME)


@cache
def _fields(struct: type[Struct], type_name: str) -> tuple[tuple[str, str, Any, str, bool], ...]:
    """Return (attribute, API name, default, item type, whether it is shown if empty) for each field that clients see.

    Fields that the Kubernetes type lacks are internal.
    """
    known, found = known_fields(), []
    types, required = known.types.get(type_name), known.required.get(type_name, ())
    for field in msgspec.structs.fields(struct):
        name = field.encode_name
        if field.default is not UNSET and (types is None or name in types):
            default = field.default if field.default_factory is NODEFAULT else field.default_factory()
            inner = known.exact_type(type_name, name).lstrip("[]{}") if types else "any"
            found.append((field.name, name, default, inner, name in required or name in _ALWAYS))
    return tuple(found)


def _struct(obj: KubeStruct, type_name: str, extra: Document, times: TimeFormat) -> Document:
    type_name = _STRUCT_TYPES.get(type(obj), type_name)
    if type(obj) is PodSpec:
        extra = decode_extra(obj.extra)
    if defaults := defaults_of(type(obj), type_name):
        extra = with_defaults(defaults, extra, obj)
    found: Document = {}
    for attribute, name, default, inner, always in _fields(type(obj), type_name):
        value = getattr(obj, attribute)
        if name not in extra and (value is None or (not value and value == default and not always)):
            continue
        shown = _value(inner, value, extra.get(name), times)
        # An empty value of an optional field is not the same as none: `selector: {}`, `storageClassName: ""`.
        if shown not in (None, "", [], {}) or ((always or default is None) and shown is not None):
            found[name] = shown
    if found.get("uid"):
        found["uid"] = public_uid(found["uid"])
    for name, value in extra.items():
        found.setdefault(name, value)
    if type(obj) is PodTemplate and obj.spec.preemption_policy == PREEMPT_LOWER:
        # Admission sets the policy of each pod from its PriorityClass.
        del found["spec"]["preemptionPolicy"]
    return found


def _value(type_name: str, value: Any, extra: Any, times: TimeFormat) -> Any:
    if isinstance(value, KubeStruct):
        return _struct(value, type_name, extra or {}, times)
    if isinstance(value, tuple):
        if type_name == "V1Volume" and extra:
            return _volumes(value, extra, times)
        extras = extra or ()
        return [
            _value(type_name, item, extras[at] if at < len(extras) else None, times)
            for at, item in enumerate(value)
        ]
    if isinstance(value, dict):
        items = {key: _value(type_name, item, None, times) for key, item in value.items()}
        return {**items, **extra} if extra else items
    if type(value) is int and type_name == "time":
        return times.text(value)
    if type(value) is int and type_name == "micro-time":
        return times.micro_text(value)
    return value


def _volumes(modelled: tuple[Any, ...], extras: list[Document], times: TimeFormat) -> list[Document]:
    """Insert the unmodelled volumes where they were written. A StatefulSet's claim replaces a volume of its name."""
    by_name = {extra["name"]: extra for extra in extras if POSITION not in extra}
    found = [_struct(volume, "V1Volume", by_name.get(volume.name, {}), times) for volume in modelled]
    for extra in extras:
        if POSITION in extra and all(volume.name != extra["name"] for volume in modelled):
            written = {name: value for name, value in extra.items() if name != POSITION}
            found.insert(extra[POSITION], with_defaults(defaults_of(Volume, "V1Volume"), written))
    return found


def _remove(document: Any, path: list[Any]) -> None:
    """Remove a map entry, and the maps that become empty."""
    step, *rest = path
    if rest:
        _remove(document[step], rest)
    if not rest or document[step] == {}:
        del document[step]
