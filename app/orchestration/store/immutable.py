"""Validation of updates to immutable fields, with the API server's error messages.

Source: kubernetes/kubernetes, pkg/apis/{apps,batch,core,scheduling}/validation/validation.go (Validate...Update).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import cache
from typing import Any, get_args, get_origin

import msgspec
from msgspec.structs import replace

from app.orchestration.manifests.extra import decode_extra
from app.orchestration.manifests.render import template_document, to_document
from app.orchestration.objects.job import Job
from app.orchestration.objects.meta import KubeObject, KubeStruct, plain
from app.orchestration.objects.persistent_volume import PersistentVolume
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.objects.pod import Pod, PodSpec
from app.orchestration.objects.priority_class import PriorityClass
from app.orchestration.objects.resize import resources_of, with_resources
from app.orchestration.objects.rules import Rule, declarations, rules_of
from app.orchestration.objects.stateful_set import StatefulSet
from app.orchestration.objects.storage_class import StorageClass
from app.orchestration.objects.unstructured import Unstructured
from app.orchestration.store.resize import is_resize, resize_error

IMMUTABLE = "field is immutable"
_POD = (
    "spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,"
    "`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing"
    " tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)"
)
_MUTABLE_IN_POD = (
    "activeDeadlineSeconds",
    "affinity",
    "nodeSelector",
    "resources",
    "schedulingGates",
    "tolerations",
)
_STATEFUL_SET = (
    "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template',"
    " 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are"
    " forbidden"
)
_CLAIM = (
    "spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound"
    " claims"
)
_IMMUTABLE_CONTENT = {
    "ClusterRoleBinding.rbac.authorization.k8s.io": ("roleRef",),
    "IngressClass.networking.k8s.io": ("spec", "controller"),
    "RoleBinding.rbac.authorization.k8s.io": ("roleRef",),
    "RuntimeClass.node.k8s.io": ("handler",),
}
"""The immutable field of each kind without a struct."""


def forbidden_change(old: KubeObject, new: KubeObject) -> str:
    """Return why `old` cannot be updated to `new`, or ""."""
    check = _CHECKS.get(type(old))
    return (check(old, new) if check else "") or _declared_change(old, new)


def _declared_change(old: KubeObject, new: KubeObject) -> str:
    """Report the first changed field that is declared immutable."""
    for path, modelled in _immutable_fields(type(old)):
        before, after = (old, new) if modelled else (to_document(old), to_document(new))
        if why := _compare(before, after, path, ""):
            return why
    return ""


@cache
def _immutable_fields(kind: type[KubeObject]) -> tuple[tuple[tuple[str, ...], bool], ...]:
    """Return the path of each immutable field of a kind, and whether the field is modelled."""
    return tuple(_find_immutable(kind, {}, ()))


def _find_immutable(
    struct: type[KubeStruct] | None, overrides: Mapping[str, Rule], path: tuple[str, ...]
) -> Iterator[tuple[tuple[str, ...], bool]]:
    modelled = declarations(struct) if struct else {}
    if path and "metadata" in modelled:
        return  # Fields that are immutable in an object can change in a template.
    for name, rule in rules_of(struct, overrides).items():
        hint = modelled[name].type if name in modelled else None
        inner = get_args(hint)[0] if get_origin(hint) is tuple else hint
        if rule.immutable:
            yield (*path, name), name in modelled
        else:
            is_struct = isinstance(inner, type) and issubclass(inner, KubeStruct)
            yield from _find_immutable(inner if is_struct else None, rule.fields, (*path, name))


def _compare(old: Any, new: Any, path: tuple[str, ...], where: str) -> str:
    """Compare the values at a path in two structs or documents. List items correspond by position."""
    if not path:
        return _same(where.removeprefix("."), old, new)
    if isinstance(old, tuple | list) or isinstance(new, tuple | list):
        pairs = enumerate(zip(old or (), new or (), strict=False))
        return next((why for at, (a, b) in pairs if (why := _compare(a, b, path, f"{where}[{at}]"))), "")
    return _compare(_field(old, path[0]), _field(new, path[0]), path[1:], f"{where}.{path[0]}")


def _field(value: Any, name: str) -> Any:
    if not isinstance(value, KubeStruct):
        return value.get(name) if isinstance(value, dict) else None
    struct: Any = type(value)
    return getattr(value, declarations(struct)[name].attribute)


def _same(field: str, old: Any, new: Any) -> str:
    if old == new:
        return ""
    shown = msgspec.json.encode(
        template_document(new) if isinstance(new, KubeStruct) else plain(new)
    ).decode()
    shown = shown if len(shown) <= 200 else shown[:200] + "..."
    return f"{field}: Invalid value: {shown}: {IMMUTABLE}"


def _stateful_set(old: StatefulSet, new: StatefulSet) -> str:
    allowed = replace(
        old.spec,
        replicas=new.spec.replicas,
        ordinals=new.spec.ordinals,
        template=new.spec.template,
        update_strategy=new.spec.update_strategy,
        revision_history_limit=new.spec.revision_history_limit,
        min_ready_seconds=new.spec.min_ready_seconds,
        persistent_volume_claim_retention_policy=new.spec.persistent_volume_claim_retention_policy,
    )
    return "" if allowed == new.spec else _STATEFUL_SET


def _job(old: Job, new: Job) -> str:
    before, after = old.spec, new.spec
    # An Indexed Job may be resized if completions and parallelism change together.
    together = old.indexed and after.completions == after.parallelism
    template = before.template
    if before.suspend and old.status.start_time is None:
        # The scheduling directives of a Job that has never started are mutable (KEP-2926).
        placing = after.template.spec
        spec = replace(
            template.spec,
            node_selector=placing.node_selector,
            affinity=placing.affinity,
            tolerations=placing.tolerations,
            scheduling_gates=placing.scheduling_gates,
        )
        template = replace(template, spec=spec, metadata=after.template.metadata)
    resized = "" if together else _same("spec.completions", before.completions, after.completions)
    return resized or _same("spec.template", template, after.template)


def _pod(old: Pod, new: Pod) -> str:
    before, after = old.spec, new.spec
    gates = {gate.name for gate in before.scheduling_gates}
    for gate in after.scheduling_gates:
        if gate.name not in gates:
            why = f"only deletion is allowed, but found new scheduling gate '{gate.name}'"
            return f"spec.schedulingGates: Forbidden: {why}"
    kept = [replace(one, toleration_seconds=None) for one in after.tolerations]
    if any(replace(one, toleration_seconds=None) not in kept for one in before.tolerations):
        return "spec.tolerations: Forbidden: existing toleration can not be modified except its tolerationSeconds"
    if why := _deadline(before.active_deadline_seconds, after.active_deadline_seconds):
        return why
    allowed = _with_images(before, after)
    if is_resize(before, after):
        refused = resize_error(old, new)
        if refused:
            return refused
        allowed = with_resources(allowed, resources_of(after), after.resources)
    allowed = replace(
        allowed,
        active_deadline_seconds=after.active_deadline_seconds,
        tolerations=after.tolerations,
        scheduling_gates=after.scheduling_gates,
        extra=after.extra,
    )
    if before.scheduling_gates:
        # The node selector and affinity of a gated pod are mutable.
        allowed = replace(allowed, node_selector=after.node_selector, affinity=after.affinity)
    return "" if allowed == after and (before.extra == after.extra or _fixed(old) == _fixed(new)) else _POD


def _deadline(before: int | None, after: int | None) -> str:
    if before is None or (after is not None and after <= before):
        return ""
    if after is None:
        return "spec.activeDeadlineSeconds: Invalid value: null: must not update from a positive integer to nil value"
    return f"spec.activeDeadlineSeconds: Invalid value: {after}: must be less than or equal to previous value"


def _fixed(pod: Pod) -> dict[str, Any]:
    """Return the spec without its mutable fields. It is rendered, because defaults may or may not be stored."""
    spec = {name: value for name, value in to_document(pod)["spec"].items() if name not in _MUTABLE_IN_POD}
    for group in ("initContainers", "containers"):
        spec[group] = [{**container, "image": "", "resources": None} for container in spec.get(group, ())]
    return spec


def _unmodelled(obj: KubeObject, *mutable: str) -> dict[str, Any]:
    """Return the unmodelled fields of an object's spec, except the mutable ones."""
    spec = decode_extra(obj.metadata.extra).get("spec", {})
    return {name: value for name, value in spec.items() if name not in mutable}


def _with_images(before: PodSpec, after: PodSpec) -> PodSpec:
    if len(before.containers) != len(after.containers) or len(before.init_containers) != len(
        after.init_containers
    ):
        return before
    pairs = zip(before.containers, after.containers, strict=True)
    inits = zip(before.init_containers, after.init_containers, strict=True)
    return replace(
        before,
        containers=tuple(replace(one, image=other.image) for one, other in pairs),
        init_containers=tuple(replace(one, image=other.image) for one, other in inits),
    )


def _priority_class(old: PriorityClass, new: PriorityClass) -> str:
    return "" if old.value == new.value else "value: Forbidden: may not be changed in an update."


def _claim(old: PersistentVolumeClaim, new: PersistentVolumeClaim) -> str:
    before = old.spec
    if before.storage_class_name is None:
        # The controller may assign a default class retroactively.
        before = replace(before, storage_class_name=new.spec.storage_class_name)
    if old.bound:
        if new.spec.size < old.spec.size:
            return "spec.resources.requests.storage: Forbidden: field can not be less than status.capacity"
        before = replace(before, resources=new.spec.resources)
    sources = [_unmodelled(claim, "volumeAttributesClassName") for claim in (old, new)]
    return "" if before == new.spec and sources[0] == sources[1] else _CLAIM


def _volume(old: PersistentVolume, new: PersistentVolume) -> str:
    sources = [
        _unmodelled(volume, "mountOptions", "volumeAttributesClassName", "claimRef") for volume in (old, new)
    ]
    if old.spec.csi != new.spec.csi or sources[0] != sources[1]:
        return (
            "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation"
        )
    if old.spec.node_affinity is None:
        return ""
    return _same("spec.nodeAffinity", old.spec.node_affinity, new.spec.node_affinity)


def _storage_class(old: StorageClass, new: StorageClass) -> str:
    for field, before, after in (
        ("parameters", *(decode_extra(one.metadata.extra).get("parameters") or {} for one in (old, new))),
        ("provisioner", old.provisioner, new.provisioner),
        ("reclaimPolicy", old.reclaim_policy, new.reclaim_policy),
    ):
        if before != after:
            return f"{field}: Forbidden: updates to {field} are forbidden."
    return ""


def _unstructured(old: Unstructured, new: Unstructured) -> str:
    if path := _IMMUTABLE_CONTENT.get(old.KIND):
        why = _compare(old.content, new.content, path, "")
        return why.replace(IMMUTABLE, "cannot change roleRef") if path == ("roleRef",) else why
    if old.KIND not in ("ConfigMap", "Secret"):
        return ""
    if old.KIND == "Secret":
        why = _same("type", old.content.get("type") or "Opaque", new.content.get("type") or "Opaque")
        if why:
            return why
    if old.content.get("immutable") is True:
        for field in ("immutable", "data", "binaryData"):
            if (old.content.get(field) or None) != (new.content.get(field) or None):
                return f"{field}: Forbidden: field is immutable when `immutable` is set"
    return ""


_CHECKS: dict[type[KubeObject], Callable[[Any, Any], str]] = {
    StatefulSet: _stateful_set,
    Job: _job,
    Pod: _pod,
    PriorityClass: _priority_class,
    PersistentVolumeClaim: _claim,
    PersistentVolume: _volume,
    StorageClass: _storage_class,
    Unstructured: _unstructured,
}
