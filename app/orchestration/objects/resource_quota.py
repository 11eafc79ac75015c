"""ResourceQuota (`v1`): limits on the total usage of a namespace."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.fields import list_of, one_of, subdomain
from app.orchestration.objects.meta import KubeObject, KubeStruct
from app.orchestration.objects.quantity import quantities
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import DOES_NOT_EXIST, EXISTS, IN, NOT_IN

TERMINATING, NOT_TERMINATING, BEST_EFFORT, NOT_BEST_EFFORT, PRIORITY_CLASS = SCOPES = (
    "Terminating", "NotTerminating", "BestEffort", "NotBestEffort", "PriorityClass",
)  # fmt: skip


class ScopeRequirement(KubeStruct, frozen=True):
    """A scope requirement. `values` are PriorityClass names."""

    scope_name: Annotated[str, Rule(one_of(*SCOPES))]
    operator: Annotated[str, Rule(one_of(IN, NOT_IN, EXISTS, DOES_NOT_EXIST))]
    values: Annotated[tuple[str, ...], Rule(list_of(subdomain))] = ()


class ScopeSelector(KubeStruct, frozen=True):
    match_expressions: tuple[ScopeRequirement, ...] = ()


class ResourceQuotaSpec(KubeStruct, frozen=True):
    """`hard` has limits such as `requests.cpu`, `pods` or `count/deployments.apps`. `scopes` select the counted pods."""

    hard: Annotated[dict[str, str], Rule(quantities)] = {}
    scopes: Annotated[tuple[str, ...], Rule(list_of(one_of(*SCOPES)), immutable=True)] = ()
    scope_selector: ScopeSelector | None = None


class ResourceQuotaStatus(KubeStruct, frozen=True):
    hard: dict[str, str] = {}
    used: dict[str, str] = {}


class ResourceQuota(KubeObject, frozen=True):
    KIND: ClassVar[str] = "ResourceQuota"
    API_VERSION: ClassVar[str] = "v1"

    spec: ResourceQuotaSpec = ResourceQuotaSpec()
    status: ResourceQuotaStatus = ResourceQuotaStatus()
