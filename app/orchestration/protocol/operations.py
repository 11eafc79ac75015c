"""The orchestration operations in the replicated log. The proposer supplies their timestamps.

Scheduler and controller writes carry their leader's `ballot`. If one is applied after a newer leader's first entry,
it has no effect ("superseded"). Writes from api1 and the kubelets use client sessions and have no ballot.
"""

from __future__ import annotations

from typing import Any

from app.orchestration.objects.event import Note
from app.orchestration.objects.job import JobStatus
from app.orchestration.objects.meta import Condition, KubeObject, key_of
from app.orchestration.objects.node import ContainerImage, Taint
from app.orchestration.objects.persistent_volume import PersistentVolume
from app.orchestration.objects.pod import PodStatus
from app.orchestration.protocol.attempt import Attempt as Attempt
from app.vocabulary.base import Label, Operation
from app.vocabulary.ids import Ballot, NodeId

BACKGROUND, FOREGROUND, ORPHAN = "Background", "Foreground", "Orphan"


class CreateObject(Operation, frozen=True, tag="create"):
    """Create an object. An existing name is an error, unless the UID is the same, which makes retries idempotent.

    An empty name with a `generateName` gets the next free number.
    notes: Events to record with the write.
    inputs: the input texts of a computation's pieces, stored with the Job but not in the object.
    """

    object: KubeObject
    at_us: int
    notes: tuple[Note, ...] = ()
    ballot: Ballot | None = None
    inputs: tuple[str, ...] = ()

    def label(self) -> Label:
        metadata = self.object.metadata
        return ("create", self.object.KIND, metadata.name or metadata.generate_name)


class UpdateObject(Operation, frozen=True, tag="update"):
    """Replace an object except for its status. The resource version must match the stored one or be "".

    A change outside the metadata increments the generation.
    """

    object: KubeObject
    at_us: int
    notes: tuple[Note, ...] = ()
    ballot: Ballot | None = None

    def label(self) -> Label:
        return ("update", self.object.KIND, _short(self.object.key))


class UpdateStatus(Operation, frozen=True, tag="status"):
    """Replace an object's status. The resource version must match the stored one or be ""."""

    kind: str
    key: str
    resource_version: str
    status: Any
    at_us: int
    notes: tuple[Note, ...] = ()
    ballot: Ballot | None = None

    def label(self) -> Label:
        return ("set-status", self.kind, _short(self.key))


class PatchObject(Operation, frozen=True, tag="patch"):
    """A controller's change to some fields of an object.

    annotations: values by key. None removes one.
    fields: spec fields by attribute name, e.g. {"replicas": 5} or {"paused": True}.
    taints: (key, value, effect) to add to a Node. The effect "-" removes all with that key, "NoSchedule-" only one.
    """

    kind: str
    key: str
    at_us: int
    fields: dict[str, Any] = {}
    annotations: dict[str, str | None] = {}
    taints: tuple[tuple[str, str, str], ...] = ()
    notes: tuple[Note, ...] = ()
    ballot: Ballot | None = None

    def label(self) -> Label:
        return ("patch", self.kind, _short(self.key))


class DeleteObject(Operation, frozen=True, tag="delete"):
    """Delete an object and its dependents. A pod on a node is only marked as terminating until its kubelet stops it.

    reason: "" (requested by a client), "Evicted" (node lost), "Redundant" (no longer needed), "Preempted" and so
    on.
    uid: a precondition; "" matches any.
    force: remove a pod without waiting for its kubelet.
    propagation: Background (dependents follow), Foreground (they are deleted first) or Orphan (they stay).
    grace_seconds: the pod's grace period, or None to use its spec.
    """

    kind: str
    key: str
    at_us: int
    reason: str = ""
    uid: str = ""
    force: bool = False
    ballot: Ballot | None = None
    propagation: str = BACKGROUND
    notes: tuple[Note, ...] = ()
    grace_seconds: int | None = None

    def label(self) -> Label:
        return ("evict" if self.reason else "delete", self.kind, _short(self.key))


class EvictPod(Operation, frozen=True, tag="evict-pod"):
    """The Eviction API: delete a pod, unless a PodDisruptionBudget forbids it.

    reason, uid: as in `DeleteObject`.
    """

    key: str
    at_us: int
    reason: str = ""
    uid: str = ""
    notes: tuple[Note, ...] = ()
    ballot: Ballot | None = None

    def label(self) -> Label:
        return ("evict", "Pod", _short(self.key))


class BindPod(Operation, frozen=True, tag="bind"):
    """Bind a pod to a node, unless the pod was modified in the meantime.

    ballot: None for a binding from an external scheduler, through the API.
    annotations: added to the pod's annotations.
    """

    key: str
    resource_version: str
    node: NodeId
    at_us: int
    ballot: Ballot | None
    attempt: Attempt
    notes: tuple[Note, ...] = ()
    annotations: dict[str, str] = {}

    def label(self) -> Label:
        return ("bind", _short(self.key), self.node)


class BindVolume(Operation, frozen=True, tag="bind-volume"):
    """Bind a claim and a volume to each other, unless either was modified in the meantime.

    key, resource_version: of the claim.
    volume: the stored volume or, without a resource version, a newly provisioned one.
    """

    key: str
    resource_version: str
    volume: PersistentVolume
    at_us: int
    notes: tuple[Note, ...] = ()
    ballot: Ballot | None = None

    def label(self) -> Label:
        return ("bind", _short(self.key), self.volume.metadata.name)


class MarkUnschedulable(Operation, frozen=True, tag="unschedulable"):
    """Set a pod's PodScheduled condition to false, with the scheduler's message.

    nominated: the nominated node. "" clears it and None leaves it unchanged.
    reason: "Unschedulable" or "SchedulingGated".
    """

    key: str
    resource_version: str
    message: str
    at_us: int
    ballot: Ballot
    nominated: str | None = None
    attempt: Attempt | None = None
    reason: str = "Unschedulable"
    notes: tuple[Note, ...] = ()

    def label(self) -> Label:
        return ("unschedulable", _short(self.key))


class ReportPod(Operation, frozen=True, tag="pod-status"):
    """A kubelet's pod status. It applies only if the pod is bound to this node and has not finished."""

    key: str
    uid: str
    node: NodeId
    status: PodStatus
    at_us: int
    notes: tuple[Note, ...] = ()

    def label(self) -> Label:
        return ("status", _short(self.key), self.status.phase)


class ReleasePod(Operation, frozen=True, tag="release"):
    """Remove a terminating pod that its kubelet has stopped."""

    key: str
    uid: str
    node: NodeId
    at_us: int
    notes: tuple[Note, ...] = ()

    def label(self) -> Label:
        return ("release", _short(self.key))


class RegisterNode(Operation, frozen=True, tag="register-node"):
    """Register a starting kubelet: create its Node and Lease, or update their capacity and renew time.

    taints: for a new Node (--register-with-taints).
    conditions: the pressure conditions.
    life: the machine's incarnation number, higher than that of any earlier machine with this name.
    unschedulable: create the Node as cordoned.
    """

    node: NodeId
    allocatable: dict[str, str]
    labels: dict[str, str]
    at_us: int
    taints: tuple[Taint, ...] = ()
    provider_id: str = ""
    conditions: tuple[Condition, ...] = ()
    life: int = 0
    unschedulable: bool = False

    def label(self) -> Label:
        return ("register", self.node)


class RenewLease(Operation, frozen=True, tag="renew-lease"):
    """Renew a node's lease."""

    node: NodeId
    at_us: int

    def label(self) -> Label:
        return ("lease", self.node)


class ReportNode(Operation, frozen=True, tag="report-node"):
    """A kubelet's node conditions and images. This also renews its lease."""

    node: NodeId
    conditions: tuple[Condition, ...]
    images: tuple[ContainerImage, ...]
    at_us: int
    notes: tuple[Note, ...] = ()

    def label(self) -> Label:
        return ("report-node", self.node)


class UpdateNode(Operation, frozen=True, tag="node-status"):
    """The node lifecycle controller's update of the Ready condition and the taints."""

    node: NodeId
    resource_version: str
    ready: str
    reason: str
    taints: tuple[Taint, ...]
    at_us: int
    ballot: Ballot
    notes: tuple[Note, ...] = ()

    def label(self) -> Label:
        return ("node", self.node, self.reason)


class ForgetNode(Operation, frozen=True, tag="forget-node"):
    """Delete a removed machine's Node, Lease and NodeClaim. The pod garbage collector deletes its pods.

    before: registrations from incarnations below this number are stale and rejected.
    """

    node: NodeId
    at_us: int
    before: int = 0
    notes: tuple[Note, ...] = ()
    ballot: Ballot | None = None

    def label(self) -> Label:
        return ("forget-node", self.node)


class UpdateJob(Operation, frozen=True, tag="job-status"):
    """Update a Job's status, and atomically remove the tracking finalizer from the `counted` pods."""

    key: str
    resource_version: str
    status: JobStatus
    counted: tuple[str, ...]
    at_us: int
    ballot: Ballot
    notes: tuple[Note, ...] = ()

    def label(self) -> Label:
        return ("job", _short(self.key))


def _short(key: str) -> str:
    """Drop the `default/` prefix from a key, to keep labels short."""
    return key.removeprefix(key_of("default", ""))
