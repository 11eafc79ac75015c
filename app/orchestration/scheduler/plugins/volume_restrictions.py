"""Filter plugin that enforces ReadWriteOncePod and prevents disk conflicts on a node."""

from __future__ import annotations

from typing import NamedTuple

from app.orchestration.objects.persistent_volume_claim import READ_WRITE_ONCE_POD
from app.orchestration.scheduler.framework import (
    ASSIGNED_POD,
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
from app.orchestration.scheduler.plugins.pod_claims import CLAIM_CHANGED, shared_claims
from app.orchestration.scheduler.snapshot import Snapshot

REFUSAL = Status(
    Code.UNSCHEDULABLE,
    (
        "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod",
    ),
)

NO_DISK = Status(Code.UNSCHEDULABLE, ("node(s) had no available disk",))


class Users(NamedTuple):
    """The pod's ReadWriteOncePod `claims`, and the `others` that already use one of them."""

    claims: tuple[str, ...]
    others: dict[str, None]

    def clone(self) -> Users:
        return Users(self.claims, dict(self.others))


class VolumeRestrictions:
    """Source: pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go."""

    name = "VolumeRestrictions"

    def __init__(self, args: Args = NO_ARGS) -> None:
        checked_object(args, "")

    def pre_filter(
        self, state: CycleState, pod: PodInfo, snapshot: Snapshot
    ) -> tuple[frozenset[str] | None, Status | None]:
        if not pod.with_storage:
            return None, SKIP
        found, refusal = shared_claims(pod, snapshot.storage)
        if refusal is not None:
            return None, refusal
        claims = tuple(claim.key for claim in found if READ_WRITE_ONCE_POD in claim.spec.access_modes)
        if not claims and not pod.disks:
            return None, SKIP
        users = (
            key
            for node in snapshot.nodes
            for key, other in node.pods.items()
            if other.claims and _shares_claim(claims, other)
        )
        state.data[self.name] = Users(claims, dict.fromkeys(users))
        return None, None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a disk conflict on this node, and every node while another pod uses a ReadWriteOncePod claim."""
        if pod.disks and any(_has_disk_conflict(pod, other) for other in node.pods.values()):
            return NO_DISK
        return REFUSAL if state.data[self.name].others else None

    def add_pod(self, state: CycleState, pod: PodInfo, other: PodInfo, node: NodeInfo) -> None:
        users: Users = state.data[self.name]
        if _shares_claim(users.claims, other):
            users.others[other.key] = None

    def remove_pod(self, state: CycleState, pod: PodInfo, other: PodInfo, node: NodeInfo) -> None:
        state.data[self.name].others.pop(other.key, None)

    def events(self) -> tuple[HintedEvent, ...]:
        return (HintedEvent(ASSIGNED_POD, Action.DELETE, _after_deletion), CLAIM_CHANGED)


def _shares_claim(claims: tuple[str, ...], other: PodInfo) -> bool:
    return any(claim in other.claims for claim in claims)


def _has_disk_conflict(pod: PodInfo, other: PodInfo) -> bool:
    return any(disk.conflicts_with(other_disk) for other_disk in other.disks for disk in pod.disks)


def _after_deletion(pod: PodInfo, old: PodInfo, new: PodInfo | None) -> Hint:
    return Hint.QUEUE if _shares_claim(pod.claims, old) or _has_disk_conflict(pod, old) else Hint.SKIP
