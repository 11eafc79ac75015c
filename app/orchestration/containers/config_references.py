"""The ConfigMaps and Secrets that a pod needs before its containers can start.

Source: kubernetes/kubernetes, pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables), pkg/volume.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from msgspec import Struct

from app.orchestration.containers.command import unmodelled_fields
from app.orchestration.objects.default_objects import ROOT_CA
from app.orchestration.objects.pod import PodSpec

Document = dict[str, Any]
CONFIG_MAP, SECRET = "ConfigMap", "Secret"
ENV_FROM = {"configMapRef": CONFIG_MAP, "secretRef": SECRET}
VALUE_FROM = {"configMapKeyRef": CONFIG_MAP, "secretKeyRef": SECRET}


class Reference(NamedTuple):
    """A required object, or one key of it, and the container or else the volume that needs it."""

    kind: str
    name: str
    key: str
    container: str = ""
    volume: str = ""


class ConfigProblems(Struct, frozen=True):
    """What a pod lacks, as the kubelet's messages.

    mounts: why volumes cannot be mounted.
    containers: why a container's configuration cannot be built, by container.
    assumed: missing Secrets that are taken to exist.
    images: why an image name is invalid, by container.
    attachments: why volumes cannot be attached to its node.
    sandbox: why its sandbox cannot be created.
    """

    mounts: tuple[str, ...] = ()
    containers: dict[str, str] = {}
    assumed: tuple[str, ...] = ()
    images: dict[str, str] = {}
    attachments: tuple[str, ...] = ()
    sandbox: str = ""


def volume_sources(volume: Document) -> Iterator[tuple[str, str, Document]]:
    """Yield the kind, name and selector of each ConfigMap and Secret in a volume."""
    for source in (volume, *filter(None, volume.get("projected", {}).get("sources", ()))):
        for field, kind in (("configMap", CONFIG_MAP), ("secret", SECRET)):
            if selector := source.get(field):
                yield kind, selector.get("secretName") or selector.get("name", ""), selector


def required_references(spec: PodSpec) -> tuple[Reference, ...]:
    """Return the references that are not optional. The kubelet ignores volumes that no container mounts."""
    if not spec.extra or not ('"configMap' in spec.extra or '"secret' in spec.extra):
        return ()
    extra, containers = unmodelled_fields(spec)
    found = [one for name, container in containers.items() for one in _of_environment(name, container)]
    mounts = [mount for container in containers.values() for mount in container.get("volumeMounts", ())]
    mounted = {mount.get("name") for mount in mounts if mount} - {volume.name for volume in spec.volumes}
    for volume in extra.get("volumes", ()):
        for kind, name, selector in volume_sources(volume):
            if volume["name"] in mounted and not selector.get("optional"):
                keys = [item.get("key", "") for item in selector.get("items", ()) if item] or [""]
                found += [Reference(kind, name, key, volume=volume["name"]) for key in keys]
    return tuple(one for one in found if (one.kind, one.name) != (CONFIG_MAP, ROOT_CA))


def _of_environment(name: str, container: Document) -> Iterator[Reference]:
    sources = [(item, ENV_FROM) for item in container.get("envFrom", ()) if item]
    sources += [(item.get("valueFrom", {}), VALUE_FROM) for item in container.get("env", ()) if item]
    for source, kinds in sources:
        for field, kind in kinds.items():
            if (selector := source.get(field)) and not selector.get("optional"):
                yield Reference(kind, selector.get("name", ""), selector.get("key", ""), container=name)


def problem_with(reference: Reference, namespace: str, content: Document | None) -> str:
    """Return why a reference cannot be resolved against the object's content, or ""."""
    kind, name, key = reference.kind, reference.name, reference.key
    if content is None:
        problem = f'{kind.lower()} "{name}" not found'
    elif not key or _has_key(content, key, bool(reference.volume)):
        return ""
    elif not reference.volume:
        problem = f"couldn't find key {key} in {kind} {namespace}/{name}"
    elif kind == CONFIG_MAP:
        problem = f"configmap references non-existent config key: {key}"
    else:
        problem = f"references non-existent secret key: {key}"
    return (
        f'MountVolume.SetUp failed for volume "{reference.volume}" : {problem}'
        if reference.volume
        else problem
    )


def _has_key(content: Document, key: str, binary: bool) -> bool:
    if content.get("type") == "kubernetes.io/service-account-token" and key in (
        "ca.crt",
        "namespace",
        "token",
    ):
        return True  # In Kubernetes, a controller adds these.
    return key in content.get("data", ()) or (binary and key in content.get("binaryData", ()))
