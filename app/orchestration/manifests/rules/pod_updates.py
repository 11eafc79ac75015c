"""The changes that an update may make to a pod, including in-place resizes.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (ValidatePodUpdate, ValidatePodResize).
"""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from app.orchestration.manifests.rules.errors import (
    Document,
    Errors,
    Render,
    forbidden,
    invalid,
)
from app.orchestration.objects.pod import Pod, PodSpec, Resources
from app.orchestration.objects.requests import POD_LEVEL_RESOURCES, is_sidecar, qos_class
from app.orchestration.objects.resize import is_resize

_POD = (
    "pod updates may not change fields other than `spec.containers[*].image`,"
    "`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing"
    " tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)"
)
_MUTABLE = ("activeDeadlineSeconds", "resources", "schedulingGates", "tolerations")
_MUTABLE_WHILE_GATED = ("affinity", "nodeSelector")


def pod_update(old: Pod, new: Pod, render: Render) -> Errors:
    before, after = old.spec, new.spec
    if before == after:
        return
    for gate in after.scheduling_gates:
        if gate not in before.scheduling_gates:
            detail = f"only deletion is allowed, but found new scheduling gate '{gate.name}'"
            yield forbidden("spec.schedulingGates", detail)
    kept = [replace(one, toleration_seconds=None) for one in after.tolerations]
    if any(replace(one, toleration_seconds=None) not in kept for one in before.tolerations):
        yield forbidden(
            "spec.tolerations", "existing toleration can not be modified except its tolerationSeconds"
        )
    if before.active_deadline_seconds is not None:
        path, deadline = "spec.activeDeadlineSeconds", after.active_deadline_seconds
        if deadline is None:
            yield invalid(path, None, "must not update from a positive integer to nil value")
        elif deadline > before.active_deadline_seconds:
            yield invalid(path, deadline, "must be less than or equal to previous value")
    if is_resize(before, after) and len(before.containers) == len(after.containers):
        yield from _resize(old.status.qos_class, before, after)
    mutable = _MUTABLE + _MUTABLE_WHILE_GATED if before.scheduling_gates else _MUTABLE
    # Documents are compared, because defaults may or may not be stored.
    if _fixed(render(old), mutable) != _fixed(render(replace(old, spec=after)), mutable):
        yield forbidden("spec", _POD)


def _fixed(pod: Document, mutable: tuple[str, ...]) -> Document:
    spec = {name: value for name, value in pod["spec"].items() if name not in mutable}
    for group in ("initContainers", "containers"):
        spec[group] = [{**container, "image": "", "resources": None} for container in spec.get(group, ())]
    return spec


def _resize(qos: str, before: PodSpec, after: PodSpec) -> Errors:
    if qos != qos_class(after):
        yield invalid("spec", qos, "Pod QOS Class may not change as a result of resizing")
    if before.resources is not None:
        if after.resources is None:
            yield forbidden("spec.resources", "pod-level resources cannot be removed")
        else:
            yield from _resources("spec.resources", "pod-level resource", before.resources, after.resources)
    for field, old_containers, new_containers in (
        ("initContainers", before.init_containers, after.init_containers),
        ("containers", before.containers, after.containers),
    ):
        for at, (one, other) in enumerate(zip(old_containers, new_containers, strict=True)):
            if field == "containers" or is_sidecar(one):
                yield from _resources(
                    f"spec.{field}[{at}].resources", "resource", one.resources, other.resources
                )
            elif one.resources != other.resources:
                yield forbidden("spec", "resources for non-sidecar init containers are immutable")


def _resources(path: str, what: str, old: Resources, new: Resources) -> Errors:
    for part, before, after in (("requests", old.requests, new.requests), ("limits", old.limits, new.limits)):
        if before.keys() - after.keys():
            yield forbidden(f"{path}.{part}", f"{what} {part} cannot be removed")
        if _others(before) != _others(after):
            yield forbidden("spec", "only cpu and memory resources are mutable")


def _others(amounts: Mapping[str, str]) -> dict[str, str]:
    return {name: amount for name, amount in amounts.items() if name not in POD_LEVEL_RESOURCES}
