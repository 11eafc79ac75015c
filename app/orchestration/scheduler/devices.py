"""Device allocation for a pod's ResourceClaims on one node.

Source: kubernetes/kubernetes, staging/src/k8s.io/dynamic-resource-allocation/structured (Allocate).
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from app.orchestration.objects.device import (
    ALL,
    Allocated,
    DeviceClass,
    ExactRequest,
    ResourceClaim,
    ResourceSlice,
)
from app.orchestration.objects.device_selector import device_matches
from app.orchestration.objects.node import Node

Id = tuple[str, str, str]
"""(driver, pool, device)."""


class Slot(NamedTuple):
    """One requested device and the devices that can satisfy the request."""

    claim: str
    request: str
    fitting: tuple[Id, ...]


def is_accessible(slice_: ResourceSlice, node: Node) -> bool:
    """Check whether the slice's devices are accessible from the node."""
    spec = slice_.spec
    if spec.node_selector is not None:
        return spec.node_selector.matches(node)
    return spec.all_nodes or spec.node_name == node.metadata.name


def allocate(
    claims: Iterable[ResourceClaim],
    classes: dict[str, DeviceClass],
    slices: Sequence[ResourceSlice],
    taken: Collection[Id],
) -> dict[str, tuple[Allocated, ...]] | None:
    """Allocate devices from the slices to every claim. Return them by claim key, or None if there are too few."""
    slots: list[Slot] = []
    for claim in claims:
        for request in claim.spec.devices.requests:
            exactly = request.exactly
            fitting = _fitting(exactly, classes[exactly.device_class_name], slices)
            if exactly.allocation_mode == ALL:
                if not fitting:
                    return None
                slots += [Slot(claim.key, request.name, (one,)) for one in fitting]
            else:
                slots += [Slot(claim.key, request.name, fitting)] * exactly.count
    chosen = _match(slots, taken)
    if chosen is None:
        return None
    found: dict[str, tuple[Allocated, ...]] = {claim.key: () for claim in claims}
    for slot, device in zip(slots, chosen, strict=True):
        found[slot.claim] = (*found[slot.claim], Allocated(slot.request, *device))
    return found


def _fitting(exactly: ExactRequest, kind: DeviceClass, slices: Sequence[ResourceSlice]) -> tuple[Id, ...]:
    wanted = [one.cel.expression for one in (*kind.spec.selectors, *exactly.selectors)]
    return tuple(
        (slice_.spec.driver, slice_.spec.pool.name, device.name)
        for slice_ in slices
        for device in slice_.spec.devices
        if all(device_matches(expression, slice_.spec.driver, device) for expression in wanted)
    )


def _match(slots: Sequence[Slot], taken: Collection[Id]) -> list[Id] | None:
    """Assign a distinct device to each slot by bipartite matching with augmenting paths."""
    holder: dict[Id, int] = {}

    def serve(at: int, seen: dict[Id, None]) -> bool:
        candidates = [device for device in slots[at].fitting if device not in taken and device not in seen]
        for device in sorted(candidates, key=holder.__contains__):  # unassigned devices first
            if device not in seen:
                seen[device] = None
                if device not in holder or serve(holder[device], seen):
                    holder[device] = at
                    return True
        return False

    if not all(serve(at, {}) for at in range(len(slots))):
        return None
    device_of = {at: device for device, at in holder.items()}
    return [device_of[at] for at in range(len(slots))]
