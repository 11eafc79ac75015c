"""PodGroup and Workload (`scheduling.k8s.io/v1alpha2`): groups of pods that are scheduled together, and their
templates.
"""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.fields import INT32_MAX, integer, label, subdomain
from app.orchestration.objects.meta import Condition, KubeObject, KubeStruct
from app.orchestration.objects.rules import Rule

SCHEDULED = "PodGroupScheduled"
TEMPLATES_MAX = 8


class BasicPolicy(KubeStruct, frozen=True):
    """Pods are scheduled independently."""


class GangPolicy(KubeStruct, frozen=True):
    """At least `min_count` pods are scheduled together, or none."""

    min_count: Annotated[int, Rule(integer(1, INT32_MAX))]


class GroupPolicy(KubeStruct, frozen=True):
    """Exactly one of the two policies."""

    basic: BasicPolicy | None = None
    gang: GangPolicy | None = None


class WorkloadTemplate(KubeStruct, frozen=True):
    workload_name: Annotated[str, Rule(subdomain)]
    pod_group_template_name: Annotated[str, Rule(label)]


class TemplateReference(KubeStruct, frozen=True):
    workload: Annotated[WorkloadTemplate | None, Rule(required=True)] = None


class PodGroupSpec(KubeStruct, frozen=True):
    """`pod_group_template_ref` names the template that the group was created from."""

    scheduling_policy: Annotated[GroupPolicy, Rule(immutable=True)]
    pod_group_template_ref: Annotated[TemplateReference | None, Rule(immutable=True)] = None


class PodGroupStatus(KubeStruct, frozen=True):
    conditions: tuple[Condition, ...] = ()


class PodGroup(KubeObject, frozen=True):
    KIND: ClassVar[str] = "PodGroup"
    API_VERSION: ClassVar[str] = "scheduling.k8s.io/v1alpha2"

    spec: PodGroupSpec
    status: PodGroupStatus = PodGroupStatus()

    @property
    def min_count(self) -> int:
        """The minimum gang size, or 0 if the pods are scheduled independently."""
        gang = self.spec.scheduling_policy.gang
        return 0 if gang is None else gang.min_count


class PodGroupTemplate(KubeStruct, frozen=True):
    name: Annotated[str, Rule(label)]
    scheduling_policy: GroupPolicy


class ControllerReference(KubeStruct, frozen=True):
    kind: str
    name: str
    api_group: str = ""


class WorkloadSpec(KubeStruct, frozen=True):
    pod_group_templates: Annotated[
        tuple[PodGroupTemplate, ...], Rule(items=(1, TEMPLATES_MAX), immutable=True)
    ]
    controller_ref: Annotated[ControllerReference | None, Rule(immutable=True)] = None


class Workload(KubeObject, frozen=True):
    KIND: ClassVar[str] = "Workload"
    API_VERSION: ClassVar[str] = "scheduling.k8s.io/v1alpha2"

    spec: WorkloadSpec
