"""Choose which snapshots to keep, so that a branch from any moment has little to re-execute."""

from __future__ import annotations

from collections.abc import Sequence

SNAPSHOTS_MAX = 20
RECENT = 4
"""The number of recent snapshots that are deleted last, because users mostly return to what has just happened."""


def snapshots_to_delete(snapshots: Sequence[tuple[int, int]], max_bytes: int) -> list[int]:
    """Return the seqs of the snapshots to delete. The last one stays, and the older ones stay roughly evenly spaced.

    snapshots: (seq, bytes) in order.
    max_bytes: the byte limit for all but the last.
    """
    remaining, deleted = list(snapshots), []
    while len(remaining) > SNAPSHOTS_MAX or sum(size for _, size in remaining[:-1]) > max_bytes:
        seqs = [0, *(seq for seq, _ in remaining)]
        # Remove the snapshot whose removal leaves the smallest gap.
        nearest = min(range(max(1, len(remaining) - RECENT)), key=lambda n: seqs[n + 2] - seqs[n])
        deleted.append(remaining.pop(nearest)[0])
    return deleted
