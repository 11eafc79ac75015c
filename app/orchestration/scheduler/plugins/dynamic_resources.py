"""Filter, Reserve and PreBind plugin that allocates devices for a pod's ResourceClaims."""

from __future__ import annotations

from typing import Any, NamedTuple

from msgspec.structs import replace

from app.orchestration.objects.device import (
    Allocated,
    AllocatedDevices,
    Allocation,
    Consumer,
    DeviceClass,
    ResourceClaim,
    ResourceSlice,
)
from app.orchestration.objects.meta import owned_by
from app.orchestration.objects.selector import IN, NAME_FIELD, NodeSelector, NodeSelectorTerm, Requirement
from app.orchestration.protocol.operations import UpdateStatus
from app.orchestration.scheduler.devices import Id, allocate, is_accessible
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
from app.orchestration.scheduler.plugins.arguments import NO_ARGS, Args, checked_object
from app.orchestration.scheduler.snapshot import Snapshot
from app.orchestration.scheduler.storage import Storage
from app.vocabulary.base import Operation
from app.vocabulary.ids import SECOND

TIMEOUT_US = 600 * SECOND
CONSUMERS_MAX = 256
"""Maximum number of pods that can share a claim."""


class Claims(NamedTuple):
    """Cycle state: allocated claims (`allocated`), unallocated ones (`unallocated`) and Filter's allocations by
    node (`choices`).
    """

    storage: Storage
    allocated: list[ResourceClaim]
    unallocated: list[ResourceClaim]
    taken: dict[Id, None]
    choices: dict[str, dict[str, tuple[Allocated, ...]]]


class DynamicResources:
    """Source: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go."""

    name = "DynamicResources"

    def __init__(self, args: Args = NO_ARGS) -> None:
        checked_object(args, "")

    def pre_filter(
        self, state: CycleState, pod: PodInfo, snapshot: Snapshot
    ) -> tuple[frozenset[str] | None, Status | None]:
        if not pod.devices:
            return None, SKIP
        storage = snapshot.storage
        found = Claims(storage, [], [], {}, {})
        for key, own in pod.devices:
            claim = storage.devices.get(key)
            why = _missing(pod, key, own) if claim is None else _unusable(storage, pod, claim, own)
            if why:
                return None, Status(Code.UNRESOLVABLE, (why,))
            assert claim is not None
            (found.unallocated if claim.status.allocation is None else found.allocated).append(claim)
        if found.unallocated:
            held = (it.status.allocation for it in storage.devices.values() if it.status.allocation)
            found.taken.update(dict.fromkeys(one.id for it in held for one in it.devices.results))
            found.taken.update(dict.fromkeys(storage.reserved_devices))
        state.data[self.name] = found
        return None, None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        found: Claims = state.data[self.name]
        for claim in found.allocated:
            allocation = claim.status.allocation
            where = None if allocation is None else allocation.node_selector
            if where is not None and not where.matches(node.node):
                return Status(Code.UNRESOLVABLE, ("resourceclaim not available on the node",))
        if not found.unallocated:
            return None
        storage = found.storage
        near = [it for _, it in sorted(storage.slices.items()) if is_accessible(it, node.node)]
        choice = allocate(found.unallocated, storage.device_classes, near, found.taken)
        if choice is None:
            return Status(Code.UNRESOLVABLE, ("cannot allocate all claims",))
        found.choices[node.name] = choice
        return None

    def reserve(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Reserve the selected devices so that no other pod gets them."""
        found: Claims | None = state.data.get(self.name)
        if found is not None and found.unallocated:
            for key, results in found.choices[node].items():
                found.storage.reserved_devices |= dict.fromkeys((one.id for one in results), key)
        return None

    def unreserve(self, state: CycleState, pod: PodInfo, node: str) -> None:
        found: Claims | None = state.data.get(self.name)
        if found is not None and found.unallocated:
            for results in found.choices[node].values():
                for one in results:
                    found.storage.reserved_devices.pop(one.id, None)

    def pre_bind(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Write the allocation and the reservation to each claim, and wait until they are committed."""
        found: Claims | None = state.data.get(self.name)
        if found is None:
            return None
        writes: list[Operation] = []
        for key in (claim.key for claim in (*found.allocated, *found.unallocated)):
            claim = found.storage.devices.get(key)
            if claim is None or claim.terminating:
                return Status(Code.UNSCHEDULABLE, (f'resourceclaim "{key.rpartition("/")[2]}" is gone',))
            if any(one.uid == pod.uid for one in claim.status.reserved_for):
                continue
            status = claim.status
            if status.allocation is None:
                results = found.choices.get(node, {}).get(key)
                if results is None:
                    return Status(Code.UNSCHEDULABLE, ("resourceclaim was deallocated",))
                status = replace(status, allocation=_allocation(found.storage, results, node))
            consumer = Consumer(pod.key.rpartition("/")[2], pod.uid)
            status = replace(status, reserved_for=(*status.reserved_for, consumer))
            writes.append(UpdateStatus(ResourceClaim.KIND, key, claim.metadata.resource_version, status, 0))
        return Status(Code.WAIT, timeout_us=TIMEOUT_US, writes=tuple(writes)) if writes else None

    def post_bind(self, state: CycleState, pod: PodInfo, node: str) -> None:
        """Drop the in-memory reservation, which the claims now record."""
        self.unreserve(state, pod, node)

    def events(self) -> tuple[HintedEvent, ...]:
        return (
            HintedEvent(ResourceClaim.KIND, Action.ADD | Action.UPDATE | Action.DELETE, _after_claim),
            HintedEvent(DeviceClass.KIND, Action.ADD | Action.UPDATE),
            HintedEvent(ResourceSlice.KIND, Action.ADD | Action.UPDATE),
            HintedEvent(NODE, Action.ADD | Action.UPDATE_NODE_LABEL),
        )


def _missing(pod: PodInfo, key: str, own: bool) -> str:
    if own:
        return f'waiting for dynamic resource controller to create the resourceclaim for pod "{pod.key}"'
    return f'resourceclaim "{key.rpartition("/")[2]}" not found'


def _unusable(storage: Storage, pod: PodInfo, claim: ResourceClaim, own: bool) -> str:
    """Return why the pod cannot use the claim on any node, or ""."""
    name, status = claim.metadata.name, claim.status
    if claim.terminating:
        return f'resourceclaim "{name}" is being deleted'
    if own and not owned_by(claim, pod.uid):
        return f"ResourceClaim {claim.key} was not created for pod {pod.key} (pod is not owner)"
    if status.allocation is not None:
        mine = any(one.uid == pod.uid for one in status.reserved_for)
        return "resourceclaim in use" if len(status.reserved_for) >= CONSUMERS_MAX and not mine else ""
    if claim.key in storage.reserved_devices.values():
        return f"resource claim {claim.key} is in the process of being allocated"
    for request in claim.spec.devices.requests:
        kind = request.exactly.device_class_name
        if kind not in storage.device_classes:
            return f"request {request.name}: device class {kind} does not exist"
    return ""


def _allocation(storage: Storage, results: tuple[Allocated, ...], node: str) -> Allocation:
    """Build the allocation. It is restricted to this node unless all the devices are accessible from every node."""
    pools = {(one.driver, one.pool) for one in results}
    everywhere = all(
        it.spec.all_nodes for it in storage.slices.values() if (it.spec.driver, it.spec.pool.name) in pools
    )
    term = NodeSelectorTerm(match_fields=(Requirement(NAME_FIELD, IN, (node,)),))
    return Allocation(AllocatedDevices(results), None if everywhere else NodeSelector((term,)))


def _after_claim(pod: PodInfo, old: Any, new: Any) -> Hint:
    """Requeue if one of the pod's claims changed, or another claim released its devices."""
    if new is not None and any(key == new.key for key, _ in pod.devices):
        return Hint.QUEUE
    freed = old is not None and old.status.allocation is not None
    return Hint.QUEUE if freed and (new is None or new.status.allocation is None) else Hint.SKIP
