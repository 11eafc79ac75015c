"""PriorityClass (`scheduling.k8s.io/v1`)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.fields import integer, one_of
from app.orchestration.objects.meta import KubeObject, ObjectMeta
from app.orchestration.objects.pod import PREEMPT_LOWER, PREEMPT_NEVER, PRIORITY_MAX
from app.orchestration.objects.rules import Rule

HIGHEST_USER_PRIORITY = 1_000_000_000
SYSTEM_PREFIX = "system-"


class PriorityClass(KubeObject, frozen=True):
    """`value` is at most 1,000,000,000, except for system classes. A `global_default` applies to pods without a class."""

    KIND: ClassVar[str] = "PriorityClass"
    API_VERSION: ClassVar[str] = "scheduling.k8s.io/v1"

    value: Annotated[int, Rule(integer(-(1 << 31), PRIORITY_MAX))]
    global_default: bool = False
    description: str = ""
    preemption_policy: Annotated[str, Rule(one_of(PREEMPT_LOWER, PREEMPT_NEVER), immutable=True)] = (
        PREEMPT_LOWER
    )


SYSTEM_CLASSES = (
    PriorityClass(
        ObjectMeta("system-cluster-critical", uid="system-cluster-critical", generation=1),
        2_000_000_000,
        description="Used for system critical pods that must run in the cluster, but can be moved to another node"
        " if necessary.",
    ),
    PriorityClass(
        ObjectMeta("system-node-critical", uid="system-node-critical", generation=1),
        2_000_001_000,
        description="Used for system critical pods that must not be moved from their current node.",
    ),
)
"""The built-in classes (pkg/apis/scheduling/v1/helpers.go)."""
