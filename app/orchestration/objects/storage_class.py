"""StorageClass (`storage.k8s.io/v1`): how volumes of a kind come to be."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, ClassVar

from app.orchestration.fields import label_value, list_of, one_of, qualified_name
from app.orchestration.objects.meta import KubeObject, KubeStruct, ObjectMeta
from app.orchestration.objects.persistent_volume import DELETE, RETAIN
from app.orchestration.objects.rules import Rule

IMMEDIATE, WAIT_FOR_FIRST_CONSUMER = "Immediate", "WaitForFirstConsumer"
IS_DEFAULT = "storageclass.kubernetes.io/is-default-class"
"""Annotation: claims that name no class are of this one."""
NO_PROVISIONER = "kubernetes.io/no-provisioner"
"""Makes no volumes: somebody else does."""


class TopologyRequirement(KubeStruct, frozen=True):
    key: Annotated[str, Rule(qualified_name)]
    values: Annotated[tuple[str, ...], Rule(list_of(label_value, 1, 256), required=True)] = ()


class TopologyTerm(KubeStruct, frozen=True):
    """All labels must have one of their values."""

    match_label_expressions: tuple[TopologyRequirement, ...] = ()

    def matches(self, labels: Mapping[str, str]) -> bool:
        return all(labels.get(one.key) in one.values for one in self.match_label_expressions)


class StorageClass(KubeObject, frozen=True):
    """volume_binding_mode: Immediate, or WaitForFirstConsumer: only once the scheduler knows a node for the pod."""

    KIND: ClassVar[str] = "StorageClass"
    API_VERSION: ClassVar[str] = "storage.k8s.io/v1"
    NAMESPACED: ClassVar[bool] = False

    provisioner: Annotated[str, Rule(qualified_name)]
    reclaim_policy: Annotated[str, Rule(one_of(DELETE, RETAIN))] = DELETE
    volume_binding_mode: Annotated[str, Rule(one_of(IMMEDIATE, WAIT_FOR_FIRST_CONSUMER), immutable=True)] = (
        IMMEDIATE
    )
    allowed_topologies: tuple[TopologyTerm, ...] = ()
    allow_volume_expansion: bool = False

    @property
    def waits(self) -> bool:
        """Its claims are bound when a pod that uses them is scheduled."""
        return self.volume_binding_mode == WAIT_FOR_FIRST_CONSUMER

    @property
    def provisions(self) -> bool:
        return self.provisioner != NO_PROVISIONER

    @property
    def default(self) -> bool:
        return self.metadata.annotations.get(IS_DEFAULT) == "true"

    def allows(self, labels: Mapping[str, str]) -> bool:
        """Whether it makes volumes for a node with these labels."""
        return not self.allowed_topologies or any(term.matches(labels) for term in self.allowed_topologies)


STANDARD = StorageClass(
    ObjectMeta("standard", uid="standard", annotations={IS_DEFAULT: "true"}),
    "sim/disk",
    volume_binding_mode=WAIT_FOR_FIRST_CONSUMER,
    allow_volume_expansion=True,
)
"""It is there from the start, as kind and minikube have one of this name: claims that name no class get their volumes."""
