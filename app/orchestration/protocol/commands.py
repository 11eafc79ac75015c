"""The orchestration commands that are not in `vocabulary.commands`, and the list of all that api1 accepts."""

from __future__ import annotations

from msgspec import UNSET, UnsetType

from app.vocabulary import commands as shared
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class DeletePod(Command, frozen=True, tag="delete-pod"):
    """Delete a Pod through the API server. A Job that still needs it creates a replacement."""

    name: str
    namespace: str = "default"


class Cordon(Command, frozen=True, tag="cordon-node"):
    """Mark a compute node as unschedulable (`kubectl cordon`). Its pods keep running."""

    node: NodeId


class Uncordon(Command, frozen=True, tag="uncordon-node"):
    """Mark a cordoned node as schedulable again."""

    node: NodeId


class RemoveObject(Command, frozen=True, tag="delete-object"):
    """Delete an object of any kind (`kubectl delete`). `propagation` is Background, Foreground or Orphan."""

    kind: str
    name: str
    namespace: str = "default"
    propagation: str = "Background"


class EvictPod(Command, frozen=True, tag="evict-pod"):
    """Evict a Pod through the Eviction API, unless a PodDisruptionBudget forbids it."""

    name: str
    namespace: str = "default"


class ScaleObject(Command, frozen=True, tag="scale-object"):
    """Set the number of replicas of a Deployment, ReplicaSet or StatefulSet (`kubectl scale`)."""

    kind: str
    name: str
    replicas: int
    namespace: str = "default"


class UndoRollout(Command, frozen=True, tag="undo-rollout"):
    """Roll back to an earlier revision (`kubectl rollout undo`). Revision 0 means the previous one."""

    kind: str
    name: str
    revision: int = 0
    namespace: str = "default"


class PauseRollout(Command, frozen=True, tag="pause-rollout"):
    """Pause a Deployment's rollout (`kubectl rollout pause`)."""

    name: str
    namespace: str = "default"


class ResumeRollout(Command, frozen=True, tag="resume-rollout"):
    """Resume a paused Deployment."""

    name: str
    namespace: str = "default"


class RestartRollout(Command, frozen=True, tag="restart-rollout"):
    """Replace all pods of a Deployment, StatefulSet or DaemonSet by its update strategy (`kubectl rollout restart`)."""

    kind: str
    name: str
    namespace: str = "default"


class SetImage(Command, frozen=True, tag="set-image"):
    """Set a container's image in a workload (`kubectl set image`), creating a revision. Container "*" means all."""

    kind: str
    name: str
    image: str
    container: str = "*"
    namespace: str = "default"


class TaintNode(Command, frozen=True, tag="taint-node"):
    """Add a taint to a node, or change its value. `effect` is NoSchedule, PreferNoSchedule or NoExecute."""

    node: NodeId
    key: str
    effect: str
    value: str = ""


class UntaintNode(Command, frozen=True, tag="untaint-node"):
    """Remove a taint from a node. Without an effect, remove all taints with that key."""

    node: NodeId
    key: str
    effect: str = ""


class LabelNode(Command, frozen=True, tag="label-node"):
    """Set a node label. A null value removes it."""

    node: NodeId
    key: str
    value: str | None = None


class SetLoad(Command, frozen=True, tag="set-load"):
    """Set the total CPU load shared by a workload's ready pods (the `sim/load` annotation). 0 means no load."""

    kind: str
    name: str
    cpu_milli: int
    namespace: str = "default"


class Drain(Command, frozen=True, tag="drain-node"):
    """Drain a node (`kubectl drain`): cordon it and evict its pods as fast as PodDisruptionBudgets allow."""

    node: NodeId


class SetDescheduler(Command, frozen=True, tag="set-descheduler"):
    """Enable exactly these descheduler strategies and run a cycle immediately. An empty list disables it.

    thresholds, target_thresholds: percentages for cpu, memory and pods. Empty uses the scenario's values.
    once: run a single cycle.
    interval_ms, evictions_max: the time between cycles and the evictions per cycle. 0 uses the scenario's value.
    """

    strategies: tuple[str, ...] = ()
    thresholds: dict[str, int] = {}
    target_thresholds: dict[str, int] = {}
    interval_ms: int = 0
    evictions_max: int = 0
    once: bool = False


class SetNodePool(Command, frozen=True, tag="set-node-pool"):
    """Create or update a node pool that the cluster autoscaler can scale. Existing nodes are not changed.

    taints: each as `key=value:effect`.
    boot_ms: a machine's boot time.
    extended: the count of each extended resource other than GPUs, by name.
    """

    pool: str
    max: int
    min: int = 0
    cpu_milli: int = 4_000
    memory_mib: int = 8_192
    gpu: int = 0
    zone: str = ""
    labels: dict[str, str] = {}
    taints: tuple[str, ...] = ()
    boot_ms: int = 5_000
    priority: int = 0
    extended: dict[str, int] = {}


class RemoveNodePool(Command, frozen=True, tag="remove-node-pool"):
    """Delete a node pool. Its nodes are drained and removed."""

    pool: str


class SetClusterAutoscaler(Command, frozen=True, tag="set-cluster-autoscaler"):
    """Set the cluster autoscaler's flags. 0 uses the scenario's value.

    expander: least-waste, most-pods, least-nodes or priority.
    utilization_percent: --scale-down-utilization-threshold.
    unneeded_ms: --scale-down-unneeded-time.
    delay_ms: --scale-down-delay-after-add.
    scan_ms: --scan-interval.
    scale_down_disabled: never remove nodes.
    """

    expander: str = "least-waste"
    utilization_percent: int = 0
    unneeded_ms: int = 0
    delay_ms: int = 0
    scan_ms: int = 0
    scale_down_disabled: bool = False


READ, CREATE, UPDATE, PATCH, DELETE, EVICT, BIND = (
    "read",
    "create",
    "update",
    "patch",
    "delete",
    "evict",
    "bind",
)
APPLY, EDIT, PUT = "apply", "edit", "put"
"""Verbs that only the API server uses: for an object of a manifest, for `store/edits.py`, and for Synod's own kinds."""
MANAGER = "synod"
"""The field manager of manifests and dedicated commands."""


class ApiRequest(Command, frozen=True, tag="api-request"):
    """Send a request to the API server, as a Kubernetes client such as kubectl does over HTTP.

    verb: read, create, update, patch, delete, evict or bind.
    kind: as the store names it: `Pod`, `Ingress.networking.k8s.io`.
    client: the client's name.
    object: the complete object or the patch, as JSON.
    resource_version, uid: preconditions on the stored object; "" matches any.
    grace_seconds: for a deletion or an eviction, how long a pod may take to stop; None uses the pod's own setting.
    force: delete a pod without waiting for its kubelet, or take over conflicting fields in a server-side apply.
    node: the node to bind a pod to.
    patch_type: the content type of a patch.
    subresource: "", resize, scale or status.
    manager: the field manager.
    field_validation: what unknown fields cause: Strict (an error), Warn or Ignore.
    full_validation: also validate the fields that the simulation does not use. The Kubernetes endpoint sets it;
        requests in older runs lack it, so they replay as recorded.
    accepted: set only by replays.
    retry: repeat a write until it is committed, as other commands do, instead of responding "unknown" after a timeout.
    """

    verb: str
    kind: str
    name: str = ""
    namespace: str = ""
    client: str = ""
    object: str = ""
    resource_version: str = ""
    uid: str = ""
    propagation: str = "Background"
    grace_seconds: int | None = None
    force: bool = False
    node: NodeId = ""
    patch_type: str = ""
    subresource: str = ""
    manager: str = ""
    field_validation: str = "Warn"
    full_validation: bool | UnsetType = UNSET
    accepted: shared.Acceptance | UnsetType = UNSET
    retry: bool | UnsetType = UNSET


class RestoreObjects(Command, frozen=True, tag="restore-objects"):
    """Store objects of an imported cluster with their UIDs and status, in one write and without admission.

    objects: a list of documents as JSON text; see `manifests/restored.py`.
    """

    objects: str


class AddNode(Command, frozen=True, tag="add-node"):
    """Add a compute machine to the running simulation. Its kubelet registers the Node.

    extended: the count of each extended resource other than GPUs, by name.
    """

    node: NodeId
    zone: str = ""
    cpu_milli: int = 4_000
    memory_mib: int = 8_192
    gpu: int = 0
    labels: dict[str, str] = {}
    extended: dict[str, int] = {}


class RemoveNode(Command, frozen=True, tag="remove-node"):
    """Remove a compute machine permanently and delete its Node. Its pods are lost, so drain it first."""

    node: NodeId


MACHINE_COMMANDS: tuple[type[Command], ...] = (AddNode, RemoveNode)
"""Commands that the simulation itself handles."""

COMMANDS: tuple[type[Command], ...] = (
    shared.SubmitTasks,
    shared.SubmitManifest,
    shared.SubmitComputation,
    shared.ReplayTrace,
    shared.DeleteJob,
    DeletePod,
    Cordon,
    Uncordon,
    RemoveObject,
    EvictPod,
    ScaleObject,
    UndoRollout,
    PauseRollout,
    ResumeRollout,
    RestartRollout,
    SetImage,
    TaintNode,
    UntaintNode,
    LabelNode,
    SetLoad,
    Drain,
    SetDescheduler,
    SetNodePool,
    RemoveNodePool,
    SetClusterAutoscaler,
    ApiRequest,
    RestoreObjects,
)
"""All commands that the API server accepts."""
