"""Filter, Reserve and PreBind plugin that gives each of a pod's claims a volume that the node can access."""

from __future__ import annotations

from typing import NamedTuple

from app.orchestration.objects.meta import owned_by
from app.orchestration.objects.persistent_volume import PersistentVolume
from app.orchestration.objects.persistent_volume_claim import LOST, SELECTED_NODE, PersistentVolumeClaim
from app.orchestration.objects.storage_class import StorageClass
from app.orchestration.protocol.operations import BindVolume, PatchObject
from app.orchestration.scheduler.framework import (
    NODE,
    SKIP,
    Action,
    Code,
    CycleState,
    Hint,
    HintedEvent,
    Status,
)
from app.orchestration.scheduler.node_info import NodeInfo, PodInfo
from app.orchestration.scheduler.plugins.arguments import NO_ARGS, Args, checked_object, integer
from app.orchestration.scheduler.plugins.pod_claims import CLAIM_CHANGED, not_found
from app.orchestration.scheduler.snapshot import Snapshot
from app.orchestration.scheduler.storage import Storage, matching_volumes
from app.vocabulary.base import Operation
from app.vocabulary.ids import SECOND

UNBOUND = "pod has unbound immediate PersistentVolumeClaims"
NODE_CONFLICT = "node(s) didn't match PersistentVolume's node affinity"
NO_VOLUME = "node(s) didn't find available persistent volumes to bind"
NO_SUCH_VOLUME = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"


class Choice(NamedTuple):
    """The volumes for one node. `bind` maps claims to existing volumes; `provision` lists the claims to provision."""

    bind: dict[str, str]
    provision: tuple[str, ...]


class Claims(NamedTuple):
    """Cycle state: the pod's claims, and the `choices` that Filter made, by node.

    unbound: claims with delayed binding, smallest first, each with its candidate volumes.
    """

    storage: Storage
    bound: list[PersistentVolumeClaim]
    unbound: list[tuple[PersistentVolumeClaim, list[PersistentVolume]]]
    choices: dict[str, Choice]


class VolumeBinding:
    """Argument: bindTimeoutSeconds (default 600), how long PreBind waits for the volumes.

    Source: pkg/scheduler/framework/plugins/volumebinding/volume_binding.go, binder.go.
    """

    name = "VolumeBinding"

    def __init__(self, args: Args = NO_ARGS) -> None:
        given = checked_object(args, "", "bindTimeoutSeconds").get("bindTimeoutSeconds")
        self.timeout_us = (600 if given is None else integer(given, "bindTimeoutSeconds", 0, 86_400)) * SECOND

    def pre_filter(
        self, state: CycleState, pod: PodInfo, snapshot: Snapshot
    ) -> tuple[frozenset[str] | None, Status | None]:
        if not pod.claims:
            return None, SKIP
        storage = snapshot.storage
        found = Claims(storage, [], [], {})
        for key in pod.claims:
            claim = storage.claims.get(key)
            refusal = _missing(pod, key) if claim is None else _unusable(pod, claim)
            if refusal is not None:
                return None, refusal
            assert claim is not None
            kind = storage.class_of(claim)
            if claim.bound:
                found.bound.append(claim)
            elif kind is not None and kind.delays_binding and not claim.spec.volume_name:
                found.unbound.append((claim, matching_volumes(claim, storage.volumes.values())))
            else:
                return None, Status(Code.UNRESOLVABLE, (UNBOUND,))
        found.unbound.sort(key=lambda pair: pair[0].spec.size)
        state.data[self.name] = found
        return None, None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        found: Claims = state.data[self.name]
        volumes = [found.storage.volumes.get(claim.spec.volume_name) for claim in found.bound]
        reasons = (
            [NODE_CONFLICT]
            if any(it is not None and not it.accessible_from(node.node) for it in volumes)
            else []
        )
        choice = _choice(found, node)
        if choice is None:
            reasons.append(NO_VOLUME)
        else:
            found.choices[node.name] = choice
        if None in volumes:
            reasons.append(NO_SUCH_VOLUME)
        return Status(Code.UNRESOLVABLE, tuple(reasons)) if reasons else None

    def reserve(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Assume the chosen volumes, and pin the claims to provision to this node."""
        found: Claims | None = state.data.get(self.name)
        if found is not None:
            choice = found.choices[node]
            found.storage.assumed |= dict.fromkeys(choice.bind.values(), pod.key)
            found.storage.selected |= dict.fromkeys(choice.provision, node)
        return None

    def unreserve(self, state: CycleState, pod: PodInfo, node: str) -> None:
        found: Claims | None = state.data.get(self.name)
        if found is not None:
            choice = found.choices[node]
            for volume in choice.bind.values():
                found.storage.assumed.pop(volume, None)
            for claim in choice.provision:
                found.storage.selected.pop(claim, None)

    def pre_bind(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Wait until every claim is bound, to an existing volume or to one provisioned for this node."""
        found: Claims | None = state.data.get(self.name)
        if found is None:
            return None
        choice, storage = found.choices[node], found.storage
        writes: list[Operation] = []
        waits = False
        for claim in (storage.claims.get(key) for key in (*choice.bind, *choice.provision)):
            if claim is None or claim.terminating:
                return Status(Code.UNSCHEDULABLE, ("binding volumes: claim is gone",))
            if claim.bound:
                continue
            waits = True
            step = _step(storage, claim, choice.bind.get(claim.key), node)
            if isinstance(step, Status):
                return step
            writes += step
        return Status(Code.WAIT, timeout_us=self.timeout_us, writes=tuple(writes)) if waits else None

    def post_bind(self, state: CycleState, pod: PodInfo, node: str) -> None:
        """Drop the assumed bindings, which are now committed."""
        self.unreserve(state, pod, node)

    def events(self) -> tuple[HintedEvent, ...]:
        return (
            HintedEvent(StorageClass.KIND, Action.ADD | Action.UPDATE, _after_class),
            CLAIM_CHANGED,
            HintedEvent(PersistentVolume.KIND, Action.ADD | Action.UPDATE),
            HintedEvent(NODE, Action.ADD | Action.UPDATE_NODE_LABEL),
        )


def _missing(pod: PodInfo, key: str) -> Status:
    if key not in pod.own_claims:
        return not_found(key)
    name = key.rpartition("/")[2]
    message = f'waiting for ephemeral volume controller to create the persistentvolumeclaim "{name}"'
    return Status(Code.UNRESOLVABLE, (message,))


def _unusable(pod: PodInfo, claim: PersistentVolumeClaim) -> Status | None:
    """Return a rejection if the pod cannot use the claim on any node."""
    name, message = claim.metadata.name, ""
    if claim.status.phase == LOST:
        volume = claim.spec.volume_name
        message = f'persistentvolumeclaim "{name}" bound to non-existent persistentvolume "{volume}"'
    elif claim.terminating:
        message = f'persistentvolumeclaim "{name}" is being deleted'
    elif claim.key in pod.own_claims and not owned_by(claim, pod.uid):
        message = f"PVC {claim.key} was not created for pod {pod.key} (pod is not owner)"
    return Status(Code.UNRESOLVABLE, (message,)) if message else None


def _choice(found: Claims, node: NodeInfo) -> Choice | None:
    """Choose a volume or provisioning for each unbound claim on this node. Return None if a claim has neither."""
    storage = found.storage
    bind: dict[str, str] = {}
    provision: list[str] = []
    for claim, volumes in found.unbound:
        selected = storage.selected.get(claim.key) or claim.metadata.annotations.get(SELECTED_NODE)
        if selected not in (None, node.name):
            return None
        names = (it.metadata.name for it in volumes if selected is None and it.accessible_from(node.node))
        volume = next(
            (name for name in names if name not in storage.assumed and name not in bind.values()), None
        )
        kind = storage.class_of(claim)
        if volume is not None:
            bind[claim.key] = volume
        elif kind is not None and kind.can_provision and kind.allows(node.labels):
            provision.append(claim.key)
        else:
            return None
    return Choice(bind, tuple(provision))


def _step(
    storage: Storage, claim: PersistentVolumeClaim, volume: str | None, node: str
) -> list[Operation] | Status:
    """Return the writes that bind or provision an unbound claim, or a status if that is no longer possible."""
    if volume is None:
        selected = claim.metadata.annotations.get(SELECTED_NODE)
        if selected == node:
            return []
        return [PatchObject(claim.KIND, claim.key, 0, annotations={SELECTED_NODE: node})]
    found = storage.volumes.get(volume)
    if found is None or (found.spec.claim_ref is not None and not found.is_reserved_for(claim)):
        return Status(Code.UNSCHEDULABLE, (f'binding volumes: ClaimRef got reset for pv "{volume}"',))
    return [BindVolume(claim.key, claim.metadata.resource_version, found, 0)]


def _after_class(pod: PodInfo, old: StorageClass | None, new: StorageClass) -> Hint:
    """Requeue if the class is new or its allowed topologies changed."""
    return Hint.QUEUE if old is None or old.allowed_topologies != new.allowed_topologies else Hint.SKIP
