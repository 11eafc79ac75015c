"""StorageClass (`storage.k8s.io/v1`)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, ClassVar

from app.orchestration.objects.fields import label_value, list_of, one_of, qualified_name
from app.orchestration.objects.meta import KubeObject, KubeStruct, ObjectMeta
from app.orchestration.objects.persistent_volume import DELETE, RETAIN
from app.orchestration.objects.rules import Rule

IMMEDIATE, WAIT_FOR_FIRST_CONSUMER = "Immediate", "WaitForFirstConsumer"
IS_DEFAULT = "storageclass.kubernetes.io/is-default-class"
"""Annotation that marks the default class."""
NO_PROVISIONER = "kubernetes.io/no-provisioner"
"""The provisioner of classes without dynamic provisioning."""


class TopologyRequirement(KubeStruct, frozen=True):
    key: Annotated[str, Rule(qualified_name)]
    values: Annotated[tuple[str, ...], Rule(list_of(label_value, 1, 256), required=True)] = ()


class TopologyTerm(KubeStruct, frozen=True):
    """Each label must have one of its listed values."""

    match_label_expressions: tuple[TopologyRequirement, ...] = ()

    def matches(self, labels: Mapping[str, str]) -> bool:
        return all(labels.get(one.key) in one.values for one in self.match_label_expressions)


class StorageClass(KubeObject, frozen=True):
    """With the binding mode WaitForFirstConsumer, a claim is bound only after the scheduler selects a node."""

    KIND: ClassVar[str] = "StorageClass"
    API_VERSION: ClassVar[str] = "storage.k8s.io/v1"

    provisioner: Annotated[str, Rule(qualified_name)]
    reclaim_policy: Annotated[str, Rule(one_of(DELETE, RETAIN))] = DELETE
    volume_binding_mode: Annotated[str, Rule(one_of(IMMEDIATE, WAIT_FOR_FIRST_CONSUMER), immutable=True)] = (
        IMMEDIATE
    )
    allowed_topologies: tuple[TopologyTerm, ...] = ()
    allow_volume_expansion: bool = False

    @property
    def delays_binding(self) -> bool:
        """Whether binding is delayed until a consumer is scheduled."""
        return self.volume_binding_mode == WAIT_FOR_FIRST_CONSUMER

    @property
    def can_provision(self) -> bool:
        return self.provisioner != NO_PROVISIONER

    @property
    def default(self) -> bool:
        return self.metadata.annotations.get(IS_DEFAULT) == "true"

    def allows(self, labels: Mapping[str, str]) -> bool:
        """Check whether the allowed topologies include a node with these labels."""
        return not self.allowed_topologies or any(term.matches(labels) for term in self.allowed_topologies)


STANDARD = StorageClass(
    ObjectMeta("standard", uid="standard", annotations={IS_DEFAULT: "true"}),
    "sim/disk",
    volume_binding_mode=WAIT_FOR_FIRST_CONSUMER,
    allow_volume_expansion=True,
)
"""The built-in default class, named as in kind and minikube."""
