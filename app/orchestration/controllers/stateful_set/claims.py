"""The claims of a StatefulSet: one per template and ordinal, which outlives the pod.

Source: kubernetes/kubernetes, pkg/controller/statefulset/stateful_set_utils.go (getPersistentVolumeClaims,
updateStorage, updateClaimOwnerRefForSetAndPod).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from app.orchestration.controllers.base import NORMAL, Note, ReconcileContext
from app.orchestration.objects.meta import KubeObject, owner_of
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.objects.pod import Pod, PodSpec
from app.orchestration.objects.stateful_set import REMOVE, StatefulSet
from app.orchestration.objects.volume import ClaimSource, Volume
from app.orchestration.protocol.operations import CreateObject, UpdateObject
from app.vocabulary.base import Operation

SOURCE = "statefulset-controller"


def claims_of(owner: StatefulSet, pod: str) -> list[PersistentVolumeClaim]:
    """Build the claims of the named pod, each called `<template>-<pod>`."""
    chosen = owner.spec.selector.match_labels
    return [
        PersistentVolumeClaim(
            replace(
                it.metadata,
                name=f"{it.metadata.name}-{pod}",
                namespace=owner.metadata.namespace,
                labels={**it.metadata.labels, **chosen},
            ),
            it.spec,
        )
        for it in owner.spec.volume_claim_templates
    ]


def sets_for_claim(sets: Mapping[str, StatefulSet], claim: PersistentVolumeClaim) -> list[str]:
    """Return the keys of the StatefulSets whose claim names match this claim."""
    name, namespace = claim.metadata.name, claim.metadata.namespace
    return [
        key
        for key, owner in sets.items()
        if owner.metadata.namespace == namespace
        for it in owner.spec.volume_claim_templates
        if name.startswith(f"{it.metadata.name}-{owner.metadata.name}-")
    ]


def with_claims(owner: StatefulSet, pod: str, spec: PodSpec) -> PodSpec:
    """Add the pod's claims to its spec as volumes, replacing volumes of the same name."""
    templates = [it.metadata.name for it in owner.spec.volume_claim_templates]
    if not templates:
        return spec
    mounted = [Volume(name, ClaimSource(f"{name}-{pod}")) for name in templates]
    return replace(spec, volumes=(*mounted, *(it for it in spec.volumes if it.name not in templates)))


def missing_claims(ctx: ReconcileContext, owner: StatefulSet, pods: Iterable[str]) -> list[Operation]:
    """Return writes that create the missing claims of the named pods."""
    known = ctx.store.objects[PersistentVolumeClaim.KIND]
    policy = owner.spec.persistent_volume_claim_retention_policy
    owners = (owner_of(owner),) if policy.when_deleted == REMOVE else ()
    writes: list[Operation] = []
    for pod in pods:
        for claim in claims_of(owner, pod):
            if claim.key not in known:
                name = owner.metadata.name
                message = f"create Claim {claim.metadata.name} Pod {pod} in StatefulSet {name} success"
                note = Note(owner.KIND, owner.key, NORMAL, "SuccessfulCreate", message, SOURCE)
                created = replace(claim, metadata=replace(claim.metadata, owner_references=owners))
                writes.append(CreateObject(created, ctx.now_us, notes=(note,)))
    return writes


def apply_retention(
    ctx: ReconcileContext, owner: StatefulSet, pods: Iterable[Pod], condemned: Iterable[Pod]
) -> list[Operation]:
    """Return writes that set each claim's owner by the retention policy: the set, the condemned pod or none."""
    if not owner.spec.volume_claim_templates:
        return []
    policy, unwanted = owner.spec.persistent_volume_claim_retention_policy, list(condemned)
    writes: list[Operation] = []
    for pod in pods:
        claim_owner: KubeObject | None = owner if policy.when_deleted == REMOVE else None
        if policy.when_scaled == REMOVE and pod in unwanted:
            claim_owner = pod
        wanted = () if claim_owner is None else (owner_of(claim_owner),)
        for claim in claims_of(owner, pod.metadata.name):
            found = ctx.store.get(PersistentVolumeClaim.KIND, claim.key)
            if found is not None and not found.terminating and found.metadata.owner_references != wanted:
                metadata = replace(found.metadata, owner_references=wanted)
                writes.append(UpdateObject(replace(found, metadata=metadata), ctx.now_us))
    return writes
