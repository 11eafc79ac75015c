"""Errors in a pod spec that the API server accepts, but that stop the kubelet from creating a container.

Source: kubernetes/kubernetes, pkg/kubelet/kuberuntime/security_context_others.go (verifyRunAsNonRoot),
pkg/kubelet/images/image_manager.go; distribution/reference (the grammar of image references).
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

from app.orchestration.containers.command import BASE_IMAGES, Document, unmodelled_fields
from app.orchestration.containers.registry import BUILT_IN_IMAGES, official_name
from app.orchestration.objects.hashing import uuid_of
from app.orchestration.objects.pod import Container, Pod
from app.orchestration.objects.quantity import MEMORY, parse_quantity

REFERENCE_MAX_CHARS = 1_024
RUNTIME_MEMORY_BYTES = 2 << 20
"""With a memory limit up to this, runc itself is killed before the container's process starts."""
INIT_KILLED = "unable to start container process: container init was OOM-killed (memory limit too low?)"
_LABEL = r"[a-zA-Z0-9]++(?:-++[a-zA-Z0-9]++)*+"
_HOST = rf"(?:{_LABEL}(?:\.{_LABEL})*+|\[[a-fA-F0-9:]+\])(?::[0-9]+)?"
_COMPONENT = r"[a-z0-9]++(?:(?:__|[._]|-++)[a-z0-9]++)*+"
_IMAGE = re.compile(
    rf"(?:{_HOST}/)?{_COMPONENT}(?:/{_COMPONENT})*+(?::\w[\w.-]{{0,127}})?"
    r"(?:@(?:sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128}))?",
    re.ASCII,
)
_ROOT_IMAGES = (*BASE_IMAGES, "nginx")


@lru_cache(maxsize=1_024)
def is_valid_image(image: str) -> bool:
    return not image or (len(image) <= REFERENCE_MAX_CHARS and _IMAGE.fullmatch(image) is not None)


def is_image_pattern(pattern: str) -> bool:
    """Check whether a pattern is a valid image name, with `*` as a wildcard."""
    return bool(pattern) and is_valid_image(pattern.replace("*", "x"))


def memory_limit(container: Container) -> int:
    """Return a container's memory limit in bytes, or 0 if it has none."""
    return parse_quantity(container.resources.limits.get(MEMORY, ""), MEMORY)


def sandbox_error(pod: Pod) -> str:
    """Return the kubelet's message if the pod's memory limit is too low for its sandbox, or else ""."""
    spec = pod.spec
    if all(one.image in BUILT_IN_IMAGES for one in spec.containers):
        return ""
    limits = [memory_limit(one) for one in (*spec.init_containers, *spec.containers)]
    limit = parse_quantity(spec.resources.limits.get(MEMORY, ""), MEMORY) if spec.resources else 0
    if not 0 < (limit or (sum(limits) if all(limits) else 0)) <= RUNTIME_MEMORY_BYTES:
        return ""
    return f"Failed to create pod sandbox: OCI runtime create failed: runc create failed: {INIT_KILLED}"


def invalid_images(pod: Pod) -> dict[str, str]:
    """Return the kubelet's message for each container whose image name cannot be parsed."""
    return {
        one.name: f'Failed to apply default image tag "{one.image}": '
        f'couldn\'t parse image name "{one.image}": invalid reference format'
        for one in (*pod.spec.init_containers, *pod.spec.containers)
        if not is_valid_image(one.image)
    }


def root_users(pod: Pod) -> dict[str, str]:
    """Return the kubelet's message for each container that has `runAsNonRoot`, and is known to run as root."""
    if not pod.spec.extra or '"runAsNonRoot"' not in pod.spec.extra:
        return {}
    extra, containers = unmodelled_fields(pod.spec)
    pod_id = f"{pod.metadata.name}_{pod.metadata.namespace}({uuid_of(pod.metadata.uid)})"
    return {
        name: f'{problem} (pod: "{pod_id}", container: {name})'
        for name, fields in containers.items()
        if _effective(extra, fields, "runAsNonRoot") and (problem := _root_problem(extra, fields))
    }


def _root_problem(extra: Document, fields: Document) -> str:
    user = _effective(extra, fields, "runAsUser")
    if user is None and official_name(fields["image"]) in _ROOT_IMAGES:
        return "container has runAsNonRoot and image will run as root"
    return "container's runAsUser breaks non-root policy" if user == 0 else ""


def _effective(extra: Document, fields: Document, name: str) -> Any:
    """Return a field of the container's security context, or else of the pod's."""
    own = (fields.get("securityContext") or {}).get(name)
    return (extra.get("securityContext") or {}).get(name) if own is None else own
