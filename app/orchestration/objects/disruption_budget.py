"""PodDisruptionBudget (`policy/v1`)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.deployment import IntOrPercent
from app.orchestration.objects.fields import count_or_percent, one_of
from app.orchestration.objects.meta import Condition, KubeObject, KubeStruct
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import LabelSelector

IF_HEALTHY_BUDGET, ALWAYS_ALLOW = "IfHealthyBudget", "AlwaysAllow"


class BudgetSpec(KubeStruct, frozen=True):
    """At most one of `min_available` and `max_unavailable` is set. If neither is, `min_available` is 1."""

    selector: LabelSelector | None = None
    min_available: Annotated[IntOrPercent | None, Rule(count_or_percent)] = None
    max_unavailable: Annotated[IntOrPercent | None, Rule(count_or_percent)] = None
    unhealthy_pod_eviction_policy: Annotated[str, Rule(one_of(IF_HEALTHY_BUDGET, ALWAYS_ALLOW))] = (
        IF_HEALTHY_BUDGET
    )


class BudgetStatus(KubeStruct, frozen=True):
    """`disrupted_pods` holds the times of evictions that were granted but have not been observed yet."""

    observed_generation: int = 0
    disruptions_allowed: int = 0
    current_healthy: int = 0
    desired_healthy: int = 0
    expected_pods: int = 0
    disrupted_pods: dict[str, int] = {}
    conditions: tuple[Condition, ...] = ()


class PodDisruptionBudget(KubeObject, frozen=True):
    KIND: ClassVar[str] = "PodDisruptionBudget"
    API_VERSION: ClassVar[str] = "policy/v1"

    spec: Annotated[BudgetSpec, Rule(required=True)] = BudgetSpec()
    status: BudgetStatus = BudgetStatus()
