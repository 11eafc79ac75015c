"""Admission of new objects: namespace lifecycle, pod priority and QoS class.

Source: kubernetes/kubernetes, plugin/pkg/admission/priority/admission.go, plugin/pkg/admission/namespace/lifecycle,
pkg/apis/core/v1/helper/qos/qos.go (ComputePodQOS).
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.pod import (
    PREEMPT_LOWER,
    Pod,
)
from app.orchestration.objects.priority_class import HIGHEST_USER_PRIORITY, SYSTEM_PREFIX, PriorityClass
from app.orchestration.store.responses import failed, forbidden, invalid
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore


def namespace_error(store: ObjectStore, obj: KubeObject) -> Outcome | None:
    """Return an error if the object's namespace is missing or terminating."""
    if not obj.NAMESPACED:
        return None
    name = obj.metadata.namespace
    namespace = store.namespaces.get(name)
    if namespace is None:
        return failed("NotFound", f'namespaces "{name}" not found')
    if namespace.terminating:
        why = f"unable to create new content in namespace {name} because it is being terminated"
        return forbidden(obj, why)
    return None


def resolve_priority(store: ObjectStore, pod: Pod) -> Pod | Outcome:
    """Resolve the pod's priority from its PriorityClass, or return an error."""
    spec = pod.spec
    if spec.priority_class_name:
        found = store.priority_classes.get(spec.priority_class_name)
        if found is None:
            return forbidden(pod, f"no PriorityClass with name {spec.priority_class_name} was found")
    elif spec.priority:
        return pod
    else:
        found = default_class(store)
    if found is None:
        return pod
    if spec.priority not in (0, found.value):
        return forbidden(
            pod,
            f"the integer value of priority ({spec.priority}) must not be provided in pod spec; priority admission"
            f" controller computed {found.value} from the given PriorityClass name",
        )
    policy = found.preemption_policy if spec.preemption_policy == PREEMPT_LOWER else spec.preemption_policy
    changed = replace(
        spec,
        priority=found.value,
        priority_class_name=found.metadata.name,
        preemption_policy=policy,
    )
    return replace(pod, spec=changed)


def default_class(store: ObjectStore) -> PriorityClass | None:
    """Return the global default PriorityClass. If there are several, the lowest wins."""
    defaults = [it for it in store.priority_classes.values() if it.global_default]
    return min(defaults, key=lambda it: (it.value, it.metadata.name), default=None)


def priority_class_error(store: ObjectStore, new: PriorityClass) -> Outcome | None:
    """Return an error if the PriorityClass is not allowed."""
    name = new.metadata.name
    if name.startswith(SYSTEM_PREFIX) and name not in store.priority_classes:
        return invalid(
            new,
            f'metadata.name: Forbidden: priority class names with "{SYSTEM_PREFIX}" prefix are reserved for system use only',
        )
    if new.value > HIGHEST_USER_PRIORITY and not name.startswith(SYSTEM_PREFIX):
        why = f"maximum allowed value of a user defined priority is {HIGHEST_USER_PRIORITY}"
        return invalid(new, f"value: Forbidden: {why}")
    if new.global_default:
        for other in store.priority_classes.values():
            if other.global_default and other.metadata.name != name:
                why = f"PriorityClass {other.metadata.name} is already marked as default. Only one default can exist"
                return forbidden(new, why)
    return None
