"""The fields of a pod that can keep a real container from running or stopping, but have no effect on a simulated one."""

from __future__ import annotations

from collections.abc import Iterator

from app.orchestration.containers.command import Document, unmodelled_fields
from app.orchestration.containers.hooks import POST_START, PRE_STOP
from app.orchestration.objects.pod import PodSpec

_FIELDS = (
    "dnsConfig", "hostAliases", "imagePullSecrets", "lifecycle", "securityContext", "volumeDevices",
    "workingDir",
)  # fmt: skip
_GROUPS = ("lifecycle", "securityContext")
"""Their own fields are named."""
_SIMULATED = (
    "name",
    "runAsNonRoot",
    "configMap",
    "downwardAPI",
    "emptyDir",
    "projected",
    "secret",
    POST_START,
    PRE_STOP,
)


def unsimulated_fields(spec: PodSpec) -> list[str]:
    """Return the names of those that are set, each once."""
    if not spec.extra:
        return []
    extra, containers = unmodelled_fields(spec)
    names = [name for part in (extra, *containers.values()) for name in _set_in(part)]
    modelled = {volume.name for volume in spec.volumes}
    for volume in extra.get("volumes", ()):
        if volume and volume.get("name") not in modelled:
            names += [
                f"volumes.{source}" for source in volume if source not in _SIMULATED and source[0] != "$"
            ]
    return sorted(set(names))


def _set_in(part: Document) -> Iterator[str]:
    for field in filter(part.get, _FIELDS):
        if field in _GROUPS:
            yield from (
                f"{field}.{name}" for name, value in part[field].items() if value and name not in _SIMULATED
            )
        else:
            yield field
