"""Namespace (`v1`)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.meta import KubeObject, KubeStruct, ObjectMeta
from app.orchestration.objects.rules import IGNORED

ACTIVE, TERMINATING = "Active", "Terminating"
NAME_LABEL = "kubernetes.io/metadata.name"
"""Label with a Namespace's name, so that selectors can match it."""

SCORING = "sim/scoring"
"""On `kube-system`: "spread" or "pack". See `scheduler/scoring_switch.py`."""


class NamespaceSpec(KubeStruct, frozen=True):
    """The "kubernetes" finalizer keeps the namespace until it is empty."""

    finalizers: tuple[str, ...] = ("kubernetes",)


class NamespaceStatus(KubeStruct, frozen=True):
    """The phase is Active, or Terminating, which rejects new objects."""

    phase: str = ACTIVE


class Namespace(KubeObject, frozen=True):
    KIND: ClassVar[str] = "Namespace"
    API_VERSION: ClassVar[str] = "v1"

    spec: Annotated[NamespaceSpec, IGNORED] = NamespaceSpec()
    status: NamespaceStatus = NamespaceStatus()


def namespace(name: str) -> Namespace:
    """Build a new Namespace."""
    return Namespace(ObjectMeta(name, uid=f"namespace-{name}", labels={NAME_LABEL: name}, generation=1))


INITIAL_NAMESPACES = ("default", "kube-system", "kube-public", "kube-node-lease")
"""The initial namespaces. `default`, `kube-system` and `kube-public` cannot be deleted."""
