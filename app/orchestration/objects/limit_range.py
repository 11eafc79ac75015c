"""LimitRange (`v1`): defaults and constraints for the containers, pods and claims of a namespace."""

from __future__ import annotations

from typing import Annotated, ClassVar

from msgspec import field

from app.orchestration.objects.fields import one_of
from app.orchestration.objects.meta import KubeObject, KubeStruct
from app.orchestration.objects.quantity import quantities
from app.orchestration.objects.rules import Rule

CONTAINER, POD, CLAIM = "Container", "Pod", "PersistentVolumeClaim"


class LimitRangeItem(KubeStruct, frozen=True):
    """Constraints for one `type` of object. `default` has the default limits, `default_request` the default requests."""

    type: Annotated[str, Rule(one_of(CONTAINER, POD, CLAIM))]
    max: Annotated[dict[str, str], Rule(quantities)] = {}
    min: Annotated[dict[str, str], Rule(quantities)] = {}
    default: Annotated[dict[str, str], Rule(quantities)] = {}
    default_request: Annotated[dict[str, str], Rule(quantities)] = {}
    max_limit_request_ratio: Annotated[dict[str, str], Rule(quantities)] = field(
        default={}, name="maxLimitRequestRatio"
    )


class LimitRangeSpec(KubeStruct, frozen=True):
    limits: Annotated[tuple[LimitRangeItem, ...], Rule(required=True)] = ()


class LimitRange(KubeObject, frozen=True):
    KIND: ClassVar[str] = "LimitRange"
    API_VERSION: ClassVar[str] = "v1"

    spec: Annotated[LimitRangeSpec, Rule(required=True)] = LimitRangeSpec()
