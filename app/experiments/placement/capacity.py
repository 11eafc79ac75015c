"""A node's capacity for the placement metrics: what is allocatable, what is requested, and whether a pod fits."""

from __future__ import annotations

from msgspec import Struct

from app.orchestration.objects.gpu_cards import CARD, Claim, free_per_card, largest_request
from app.orchestration.objects.quantity import GPU, PODS

Shape = tuple[tuple[str, int], ...]
"""A pod's requests as (resource, amount), sorted by name. CPU and GPUs are in thousandths, memory in bytes."""


class NodeCapacity(Struct):
    """The capacity of a node.

    allocatable, requested: by resource.
    pods: bound and not terminated.
    tasks: running containers.
    used: actual usage, or {}.
    gpus: the GPU claims of its pods, by pod key.
    cards: the free capacity of each GPU; None until it is computed.
    """

    zone: str
    allocatable: dict[str, int]
    requested: dict[str, int]
    pods: int = 0
    tasks: int = 0
    used: dict[str, int] = {}
    gpus: dict[str, Claim] = {}
    cards: list[int] | None = None

    def claim(self, key: str, shape: Shape, gpu_index: int) -> None:
        """Add a pod's requests.

        Args:
            gpu_index: The GPU that holds its fractional share.
        """
        self.pods += 1
        self._add_requests(shape, 1)
        for resource, amount in shape:
            if resource == GPU:
                self.gpus[key] = gpu_index, amount

    def release(self, key: str, shape: Shape) -> None:
        """Remove a pod's requests."""
        self.pods -= 1
        self._add_requests(shape, -1)
        self.gpus.pop(key, None)

    def update(self, zone: str, allocatable: dict[str, int]) -> None:
        """Update the zone and allocatable resources from the Node object."""
        self.zone, self.allocatable, self.cards = zone, allocatable, None

    def free(self, resource: str) -> int:
        """Return the unrequested amount of a resource."""
        return max(0, self.allocatable.get(resource, 0) - self.requested.get(resource, 0))

    def fits(self, shape: Shape) -> bool:
        """Check whether a pod fits, considering only its resource requests."""
        return self.free(PODS) >= 1 and all(
            self.free(resource) >= amount
            and (resource != GPU or largest_request(self.free_per_gpu()) >= amount)
            for resource, amount in shape
        )

    def stranded_gpu(self, shape: Shape) -> int:
        """Return the free capacity of the GPUs that have too little left for this pod, which fits on the others."""
        needed = min(dict(shape).get(GPU, 0), CARD)
        return sum(remaining for remaining in self.free_per_gpu() if remaining < needed) if needed else 0

    def free_per_gpu(self) -> list[int]:
        """Return the free capacity of each GPU."""
        if self.cards is None:
            self.cards = free_per_card(self.allocatable.get(GPU, 0), self.gpus.values())
        return self.cards

    def _add_requests(self, shape: Shape, factor: int) -> None:
        self.cards = None
        for resource, amount in (*shape, (PODS, 1)):
            self.requested[resource] = self.requested.get(resource, 0) + factor * amount
