"""The place of the Services' balancer in the network. It has links to all nodes, but is not a node itself."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

BALANCER = "balancer"


def balancer_side(
    groups: Sequence[Sequence[str]], sides: Mapping[str, int], clients: Iterable[str]
) -> int | None:
    """Return the index of the balancer's group in a partition, or None if it keeps all its links.

    A partition that lists all clients and the API server divides the whole network, so by default the balancer is in
    its largest group, or in the last of several. `sides` has the group of each name.
    """
    if BALANCER in sides or not all(client in sides for client in clients):
        return sides.get(BALANCER)
    return max((len(group), index) for index, group in enumerate(groups))[1]
