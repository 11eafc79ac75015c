"""Errors in a pod spec that the API server accepts, but that stop the kubelet from creating a container.

Source: kubernetes/kubernetes, pkg/kubelet/kuberuntime/security_context_others.go (verifyRunAsNonRoot),
pkg/kubelet/images/image_manager.go; distribution/reference (the grammar of image references).
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

from app.orchestration.containers.command import BASE_IMAGES, Document, unmodelled_fields
from app.orchestration.objects.pod import Pod

REFERENCE_MAX_CHARS = 1_024
_LABEL = r"[a-zA-Z0-9]++(?:-++[a-zA-Z0-9]++)*+"
_HOST = rf"(?:{_LABEL}(?:\.{_LABEL})*+|\[[a-fA-F0-9:]+\])(?::[0-9]+)?"
_COMPONENT = r"[a-z0-9]++(?:(?:__|[._]|-++)[a-z0-9]++)*+"
_IMAGE = re.compile(
    rf"(?:{_HOST}/)?{_COMPONENT}(?:/{_COMPONENT})*+(?::\w[\w.-]{{0,127}})?"
    r"(?:@(?:sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128}))?",
    re.ASCII,
)
_ROOT_IMAGE = re.compile(rf"(?:docker\.io/)?(?:library/)?(?:{'|'.join(BASE_IMAGES)}|nginx)(?:[:@][^/]*)?")


@lru_cache(maxsize=1_024)
def _is_valid_image(image: str) -> bool:
    return not image or (len(image) <= REFERENCE_MAX_CHARS and _IMAGE.fullmatch(image) is not None)


def invalid_images(pod: Pod) -> dict[str, str]:
    """Return the kubelet's message for each container whose image name cannot be parsed."""
    return {
        one.name: f'Failed to apply default image tag "{one.image}": '
        f'couldn\'t parse image name "{one.image}": invalid reference format'
        for one in (*pod.spec.init_containers, *pod.spec.containers)
        if not _is_valid_image(one.image)
    }


def root_users(pod: Pod) -> dict[str, str]:
    """Return the kubelet's message for each container that has both `runAsNonRoot` and `runAsUser: 0`."""
    if not pod.spec.extra or '"runAsNonRoot"' not in pod.spec.extra:
        return {}
    extra, containers = unmodelled_fields(pod.spec)
    pod_id = f"{pod.metadata.name}_{pod.metadata.namespace}({pod.metadata.uid})"
    return {
        name: f'container\'s runAsUser breaks non-root policy (pod: "{pod_id}", container: {name})'
        for name, fields in containers.items()
        if _effective(extra, fields, "runAsNonRoot") and _effective(extra, fields, "runAsUser") == 0
    }


def root_image_warning(extra: Document, fields: Document) -> str:
    """Return a warning if `runAsNonRoot` relies on the user of an image that is known to run as root, or ""."""
    if not _effective(extra, fields, "runAsNonRoot") or _effective(extra, fields, "runAsUser") is not None:
        return ""
    if not _ROOT_IMAGE.fullmatch(fields["image"]):
        return ""
    return (
        "it has runAsNonRoot without runAsUser, and its image runs as root. Kubernetes would not start it"
        " (CreateContainerConfigError), but Synod does"
    )


def _effective(extra: Document, fields: Document, name: str) -> Any:
    """Return a field of the container's security context, or else of the pod's."""
    own = (fields.get("securityContext") or {}).get(name)
    return (extra.get("securityContext") or {}).get(name) if own is None else own
