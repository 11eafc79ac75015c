"""LimitRange admission: defaults and constraints for new pods and claims.

Source: kubernetes/kubernetes, plugin/pkg/admission/limitranger/admission.go.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects.limit_range import CLAIM, CONTAINER, POD, LimitRange, LimitRangeItem
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.objects.pod import Container, Pod, PodSpec
from app.orchestration.objects.quantity import CPU, format_quantity, parse_quantity
from app.orchestration.objects.requests import LIMITS, REQUESTS, pod_level_violation, pod_or_container_amounts
from app.orchestration.store.responses import forbidden, invalid
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

_POD_LIMITS = "less than or equal to pod limits"
LIMIT_RANGER = "kubernetes.io/limit-ranger"
"""Annotation that lists the defaults that were applied."""
Amounts = Mapping[str, str]


def apply_limit_ranges(store: ObjectStore, obj: KubeObject) -> KubeObject | Outcome:
    """Apply the LimitRange defaults to a pod, and return an error if a pod or claim violates the constraints."""
    if type(obj) is not Pod and type(obj) is not PersistentVolumeClaim:
        return obj
    ranges: Mapping[str, LimitRange] = store.objects[LimitRange.KIND]
    in_namespace = [it for _, it in sorted(ranges.items()) if it.metadata.namespace == obj.metadata.namespace]
    if type(obj) is Pod:
        for one in in_namespace:
            obj = _with_defaults(obj, one)
        if in_namespace and (why := next(_requests_above_limits(obj.spec), "")):
            return invalid(obj, why)
        beyond = pod_level_violation(obj.spec)
        if beyond is not None:
            bound = (
                "greater than or equal to aggregate container requests" if beyond.is_minimum else _POD_LIMITS
            )
            why = f'spec.{beyond.path}: Invalid value: "{beyond.value}": must be {bound} of {beyond.bound}'
            return invalid(obj, why)
    wrong = [why for one in in_namespace for item in one.spec.limits for why in _violations(obj, item)]
    if not wrong:
        return obj
    return forbidden(obj, wrong[0] if len(wrong) == 1 else f"[{', '.join(wrong)}]")


def _with_defaults(pod: Pod, limits: LimitRange) -> Pod:
    items = [item for item in limits.spec.limits if item.type == CONTAINER]
    default = {name: amount for item in items for name, amount in item.default.items()}
    request = {name: amount for item in items for name, amount in item.default_request.items()}
    applied: list[str] = []

    def filled(one: Container, what: str) -> Container:
        resources = one.resources
        for part, given, have in (
            ("request", request, resources.requests),
            ("limit", default, resources.limits),
        ):
            added = sorted(name for name in given if name not in have)
            if added:
                applied.append(f"{', '.join(added)} {part} for {what} {one.name}")
        return replace(
            one,
            resources=replace(
                resources, requests={**request, **resources.requests}, limits={**default, **resources.limits}
            ),
        )

    spec = replace(
        pod.spec,
        containers=tuple(filled(one, "container") for one in pod.spec.containers),
        init_containers=tuple(filled(one, "init container") for one in pod.spec.init_containers),
    )
    if not applied:
        return pod
    notes = {**pod.metadata.annotations, LIMIT_RANGER: f"LimitRanger plugin set: {'; '.join(applied)}"}
    return replace(pod, spec=spec, metadata=replace(pod.metadata, annotations=notes))


def _requests_above_limits(spec: PodSpec) -> Iterator[str]:
    """Validate the containers again, because a default limit may be below a request."""
    for field, containers in (("containers", spec.containers), ("initContainers", spec.init_containers)):
        for index, one in enumerate(containers):
            requests, limits = one.resources.requests, one.resources.limits
            for name, amount in requests.items():
                if name in limits and _amount(requests, name) > _amount(limits, name):
                    yield (
                        f'spec.{field}[{index}].resources.requests: Invalid value: "{amount}": '
                        f"must be less than or equal to {name} limit of {limits[name]}"
                    )


def _violations(obj: Pod | PersistentVolumeClaim, item: LimitRangeItem) -> Iterator[str]:
    if type(obj) is PersistentVolumeClaim:
        if item.type == CLAIM:
            requests = obj.spec.resources.requests
            yield from _constraint_violations(item, requests, requests)
        return
    assert type(obj) is Pod
    spec = obj.spec
    if item.type == CONTAINER:
        for one in (*spec.containers, *spec.init_containers):
            yield from _constraint_violations(item, one.resources.requests, one.resources.limits)
    elif item.type == POD:
        yield from _constraint_violations(item, _totals(spec, REQUESTS), _totals(spec, LIMITS))


def _totals(spec: PodSpec, part: str) -> Amounts:
    return {
        name: format_quantity(amount, name) for name, amount in pod_or_container_amounts(spec, part).items()
    }


def _constraint_violations(item: LimitRangeItem, requests: Amounts, limits: Amounts) -> Iterator[str]:
    """Yield a message for each violated constraint."""
    per = f"usage per {item.type} is"
    for name, minimum in sorted(item.min.items()):
        prefix = f"minimum {name} {per} {minimum}"
        if name not in requests:
            yield f"{prefix}.  No request is specified"
        elif _amount(requests, name) < parse_quantity(minimum, name):
            yield f"{prefix}, but request is {requests[name]}"
        elif name in limits and _amount(limits, name) < parse_quantity(minimum, name):
            yield f"{prefix}, but limit is {limits[name]}"
    for name, maximum in sorted(item.max.items()):
        prefix, what = f"maximum {name} {per} {maximum}", "request" if item.type == CLAIM else "limit"
        if name not in limits:
            yield f"{prefix}.  No {what} is specified"
        elif _amount(limits, name) > parse_quantity(maximum, name):
            yield f"{prefix}, but {what} is {limits[name]}"
        elif name in requests and _amount(requests, name) > parse_quantity(maximum, name):
            yield f"{prefix}, but request is {requests[name]}"
    for name, ratio in sorted(item.max_limit_request_ratio.items()):
        prefix = f"{name} max limit to request ratio per {item.type} is {ratio}"
        request, limit = _amount(requests, name), _amount(limits, name)
        if not request or not limit:
            what = "limit" if request else "request"
            yield f"{prefix}, but no {what} is specified or {what} is 0"
        elif limit * 1_000 > parse_quantity(ratio, CPU) * request:
            yield f"{prefix}, but provided ratio is {limit / request:f}"


def _amount(amounts: Amounts, name: str) -> int:
    return parse_quantity(amounts.get(name, ""), name)
