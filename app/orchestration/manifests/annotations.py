"""The `sim/` annotations that configure the simulation, and their validators.

Unknown `sim/` annotations are rejected, so that a typo is not silently ignored.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from msgspec.structs import replace

from app.orchestration.containers.behaviour import parse_duration_us
from app.orchestration.objects.fields import (
    ManifestError,
    Reader,
    bad_value,
    expected,
    one_of,
    qualified_name,
)
from app.orchestration.objects.meta import ObjectMeta
from app.orchestration.objects.namespace import SCORING
from app.orchestration.objects.pod import (
    COMPUTATION,
    DURATION,
    EXIT_CODE,
    FAIL_TIMES,
    HOOK_DURATIONS,
    LISTEN_AFTER,
    LOAD,
    METRIC,
    READY_AFTER,
    SERVE_AFTER_SIGTERM,
    STOP,
    USAGE,
    PodSpec,
    PodTemplate,
)
from app.orchestration.objects.quantity import CPU, MEMORY, QuantityError, parse_quantity

PREFIX = "sim/"


def _number(high: int) -> Reader:
    def read(value: str, where: str) -> str:
        if not (value.isascii() and value.isdigit() and len(value) <= 4 and int(value) <= high):
            raise bad_value(where, value, expected("whole-number-from-0", high=f"{high:,}"))
        return value

    return read


def duration(value: Any, where: str) -> str:
    """Validate a duration annotation of at most one hour."""
    try:
        if isinstance(value, str) and parse_duration_us(value) <= 3_600_000_000:
            return value
    except ValueError:
        pass
    raise bad_value(where, value, expected("time-above-0-up"))


def _usage(value: str, where: str) -> str:
    allowed = expected("cpu-and-memory", is_logged=False)
    cpu, comma, memory = value.partition(",")
    if not _is_amount(cpu, CPU) or (comma and not _is_amount(memory, MEMORY)):
        raise bad_value(where, value, allowed)
    return value


def _amount(allowed: str) -> Reader:
    def read(value: str, where: str) -> str:
        if not _is_amount(value, CPU):
            raise bad_value(where, value, allowed)
        return value

    return read


def _is_amount(value: str, resource: str) -> bool:
    try:
        parse_quantity(value, resource)
    except QuantityError:
        return False
    return bool(value)


CONTAINER_ANNOTATIONS: dict[str, Reader] = {
    DURATION: duration,
    EXIT_CODE: _number(255),
    FAIL_TIMES: _number(1_000),
    READY_AFTER: duration,
    LISTEN_AFTER: duration,
    STOP: duration,
    SERVE_AFTER_SIGTERM: duration,
    **dict.fromkeys(HOOK_DURATIONS.values(), duration),
}
"""Annotations that apply to all containers, or to one with the suffix `.<name>`."""

POD_ANNOTATIONS: dict[str, Reader] = {**CONTAINER_ANNOTATIONS, USAGE: _usage}
"""Annotations that a workload passes on to its pods."""

SUPPORTED: dict[str, Reader] = {
    **POD_ANNOTATIONS,
    LOAD: _amount('an amount of cpu such as "1500m" or "2"'),
    SCORING: one_of("spread", "pack"),
}
"""All supported annotations except `sim/metric.<name>`, which any object may have."""


def check_annotations(annotations: Mapping[str, str], where: str) -> None:
    """Validate the annotation keys and the `sim/` values. Raises: ManifestError."""
    for key, value in annotations.items():
        path = f"{where}[{key}]"
        qualified_name(key, path)
        if key == COMPUTATION:
            raise ManifestError("manifest-computation", path)
        if key.startswith(PREFIX):
            _reader(key, path)(value, path)


_METRIC = _amount('a quantity such as "12", "500m" or "2k"')


def _reader(key: str, path: str) -> Reader:
    base, dot, container = key.partition(".")
    if key.startswith(METRIC) and len(key) > len(METRIC):
        return _METRIC
    reader = CONTAINER_ANNOTATIONS.get(base) if dot and container else SUPPORTED.get(key)
    if reader is None:
        allowed = ", ".join((*SUPPORTED, f"{METRIC}<name>"))
        per_container = ", ".join(CONTAINER_ANNOTATIONS)
        raise ManifestError("manifest-annotation", path, allowed=allowed, containers=per_container)
    return reader


def check_containers(annotations: Mapping[str, str], spec: PodSpec, where: str) -> None:
    """Check that per-container annotations name existing containers. Raises: ManifestError."""
    names = [container.name for container in (*spec.init_containers, *spec.containers)]
    for key in annotations:
        base, dot, name = key.partition(".")
        if dot and base in CONTAINER_ANNOTATIONS and name not in names:
            raise ManifestError("manifest-container", f"{where}[{key}]", name=name, allowed=", ".join(names))


def inherit_annotations(template: PodTemplate, owner: ObjectMeta, where: str = "metadata") -> PodTemplate:
    """Copy a workload's pod annotations into its template. The template's own take precedence."""
    check_containers(owner.annotations, template.spec, f"{where}.annotations")
    inherited = pod_annotations(owner.annotations)
    if not inherited:
        return template
    annotations = {**inherited, **template.metadata.annotations}
    return replace(template, metadata=replace(template.metadata, annotations=annotations))


def pod_annotations(annotations: Mapping[str, str]) -> dict[str, str]:
    """Return the annotations that a workload passes on to its pods."""
    return {key: value for key, value in annotations.items() if key.partition(".")[0] in POD_ANNOTATIONS}
