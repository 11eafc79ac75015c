"""Validation of a pod's volumes and volume mounts.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (ValidateVolumes, ValidateVolumeMounts,
ValidateVolumeDevices).
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from app.orchestration.manifests.rules.errors import Document
from app.orchestration.objects.fields import (
    ManifestError,
    bad_value,
    check_unique,
    expected,
    format_value,
)
from app.orchestration.objects.volume import (
    Volume,
)


def modelled_volumes(read: tuple[Volume, ...], where: str, written: list[Document]) -> tuple[Volume, ...]:
    """Check that volumes have unique names and at most one source, and return those that affect scheduling."""
    check_unique([volume.name for volume in read], where)
    for at, volume in enumerate(written):
        sources = [source for source, given in volume.items() if source != "name" and given is not None]
        if len(sources) > 1:
            raise bad_value(f"{where}[{at}]", ", ".join(sources), expected("one-type-volume"))
    return tuple(volume for volume in read if volume != Volume(volume.name))


def check_mounts(spec: dict[str, Any], where: str, more: Iterable[str] = ()) -> None:
    """Check that every mount in a raw pod spec names one of its volumes, or one in `more`."""
    known = (*(volume["name"] for volume in spec.get("volumes") or ()), *more)
    for part in ("initContainers", "containers"):
        for at, container in enumerate(spec.get(part) or ()):
            _check_container(container, f"{where}.{part}[{at}]", known)


def _check_container(container: dict[str, Any], where: str, known: tuple[str, ...]) -> None:
    paths: list[str] = []
    for field, at in (("volumeMounts", "mountPath"), ("volumeDevices", "devicePath")):
        for number, mount in enumerate(container.get(field) or ()):
            path = f"{where}.{field}[{number}]"
            if mount["name"] not in known:
                allowed = ", ".join(known) or "none"
                raise ManifestError(
                    "manifest-not-found", f"{path}.name", value=format_value(mount["name"]), allowed=allowed
                )
            if mount[at] in paths:
                raise bad_value(f"{path}.{at}", mount[at], expected("paths-that-differ-from"))
            paths.append(mount[at])
