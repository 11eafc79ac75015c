"""Render a stored object as the document that the Kubernetes API serves."""

from __future__ import annotations

from functools import cache
from typing import Any, Protocol

import msgspec
from msgspec import NODEFAULT, UNSET, Struct

from app.orchestration.cron.expression import rfc3339
from app.orchestration.custom.definition import with_status
from app.orchestration.manifests.annotations import LEGACY_CHECKSUM
from app.orchestration.manifests.extra import IMPLIED, POSITION, decode_extra
from app.orchestration.manifests.shapes import SHAPES
from app.orchestration.objects.meta import KubeObject, KubeStruct
from app.orchestration.objects.pod import PREEMPT_LOWER, PodSpec, PodTemplate
from app.orchestration.objects.rules import with_defaults
from app.orchestration.objects.unstructured import DEFINITION, Unstructured
from app.orchestration.objects.volume import Volume
from app.vocabulary.ids import SECOND

Document = dict[str, Any]
FIRST_VERSION = 1_000
"""Resource versions start here, so that none looks like "0" or "1", which have special meanings."""
_TIMES = frozenset(
    (
        "creationTimestamp deletionTimestamp lastTransitionTime lastUpdateTime startTime completionTime startedAt finishedAt"
        " timeAdded firstTimestamp lastTimestamp lastScheduleTime lastSuccessfulTime lastScaleTime"
    ).split()
)
_MICRO_TIMES = frozenset(("renewTime", "acquireTime", "eventTime"))
_ALWAYS = frozenset(
    (
        "ready restartCount replicas observedGeneration suspend partition maxSurge desiredReplicas disruptionsAllowed"
        " currentHealthy desiredHealthy expectedPods currentNumberScheduled desiredNumberScheduled numberMisscheduled"
        " numberReady"
    ).split()
)
"""Fields that clients expect even when they are 0 or false."""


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


def to_document(obj: KubeObject, times: TimeFormat = VIRTUAL_TIME) -> Document:
    """Return the complete document of an object: modelled fields with their defaults, and all extra fields."""
    extra = decode_extra(obj.metadata.extra)
    implied = extra.pop(IMPLIED, ())
    if type(obj) is Unstructured:
        body = {"metadata": _struct(obj.metadata, extra.get("metadata", {}), times), **obj.content}
    else:
        body = _struct(obj, extra, times)
    for path in implied:
        _remove(body, path)
    shape = SHAPES.get(obj.KIND)
    body = body if shape is None else shape(body)
    # Objects without a creation time existed when the run began.
    metadata = {"creationTimestamp": times.text(0), **body["metadata"]}
    metadata["resourceVersion"] = resource_version(obj.metadata.resource_version)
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
    return _struct(template, {}, VIRTUAL_TIME)


@cache
def _fields(kind: type[Struct]) -> tuple[tuple[str, str, Any], ...]:
    """Return (attribute, API name, default) for each modelled field."""
    return tuple(
        (
            field.name,
            field.encode_name,
            field.default if field.default_factory is NODEFAULT else field.default_factory(),
        )
        for field in msgspec.structs.fields(kind)
        if field.default is not UNSET
    )


def _struct(obj: KubeStruct, extra: Document, times: TimeFormat) -> Document:
    if type(obj) is PodSpec:
        extra = decode_extra(obj.extra)
    if obj.UNMODELLED:
        extra = with_defaults(obj.UNMODELLED, extra, obj)
    found: Document = {}
    for attribute, name, default in _fields(type(obj)):
        value = getattr(obj, attribute)
        if name not in extra and (value is None or (not value and value == default and name not in _ALWAYS)):
            continue
        shown = _value(name, value, extra.get(name), times)
        # An empty value of an optional field is not the same as none: `selector: {}`, `storageClassName: ""`.
        if shown not in (None, "", [], {}) or (default is None and shown is not None):
            found[name] = shown
    for name, value in extra.items():
        found.setdefault(name, value)
    if type(obj) is PodTemplate and obj.spec.preemption_policy == PREEMPT_LOWER:
        # Admission sets the policy of each pod from its PriorityClass.
        del found["spec"]["preemptionPolicy"]
    return found


def _value(name: str, value: Any, extra: Any, times: TimeFormat) -> Any:
    if isinstance(value, KubeStruct):
        return _struct(value, extra or {}, times)
    if isinstance(value, tuple):
        if name == "volumes" and extra:
            return _volumes(value, extra, times)
        extras = extra or ()
        return [
            _value("", item, extras[at] if at < len(extras) else None, times) for at, item in enumerate(value)
        ]
    if isinstance(value, dict):
        items = {
            key: _value(name, item, None, times) for key, item in value.items() if key != LEGACY_CHECKSUM
        }
        return {**items, **extra} if extra else items
    if type(value) is int and name in _TIMES:
        return times.text(value)
    if type(value) is int and name in _MICRO_TIMES:
        return times.micro_text(value)
    return value


def _volumes(modelled: tuple[Any, ...], extras: list[Document], times: TimeFormat) -> list[Document]:
    """Insert the unmodelled volumes where they were written. A StatefulSet's claim replaces a volume of its name."""
    by_name = {extra["name"]: extra for extra in extras if POSITION not in extra}
    found = [_struct(volume, by_name.get(volume.name, {}), times) for volume in modelled]
    for extra in extras:
        if POSITION in extra and all(volume.name != extra["name"] for volume in modelled):
            written = {name: value for name, value in extra.items() if name != POSITION}
            found.insert(extra[POSITION], with_defaults(Volume.UNMODELLED, written))
    return found


def _remove(document: Any, path: list[Any]) -> None:
    """Remove a map entry, and the maps that become empty."""
    step, *rest = path
    if rest:
        _remove(document[step], rest)
    if not rest or document[step] == {}:
        del document[step]
