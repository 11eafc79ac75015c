"""The scheduling framework: extension points and the types that plugins receive and return.

A plugin is a class with a `name`, a constructor that takes its arguments, and the methods of the extension points
it implements. The profile (`profile.py`) runs plugins in the Kubernetes order, on one snapshot per cycle.
Source: kubernetes/kubernetes, staging/src/k8s.io/kube-scheduler/framework/interface.go (v1.36).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from enum import Enum, IntFlag
from typing import Any, Protocol, runtime_checkable

from msgspec import Struct

from app.orchestration.scheduler.node_info import NodeInfo, PodInfo
from app.orchestration.scheduler.snapshot import Snapshot
from app.vocabulary.base import Operation

SCORE_MAX = 100
"""MaxNodeScore: normalised scores range from 0 to 100."""


class Code(Enum):
    """Status codes. Preemption may resolve UNSCHEDULABLE, but never UNRESOLVABLE.

    SKIP: the plugin does not apply to this pod in this cycle. WAIT: valid only in Permit and PreBind.
    """

    SUCCESS = "Success"
    ERROR = "Error"
    UNSCHEDULABLE = "Unschedulable"
    UNRESOLVABLE = "UnschedulableAndUnresolvable"
    WAIT = "Wait"
    SKIP = "Skip"
    PENDING = "Pending"


class Status(Struct, frozen=True):
    """A plugin result other than plain success, which is None. Reasons use the Kubernetes wording.

    plugin: the plugin that returned it, filled in by the profile.
    timeout_us: with WAIT, the maximum wait.
    writes: with WAIT from PreBind, the operations to commit first. The driver sets their timestamps.
    """

    code: Code
    reasons: tuple[str, ...] = ()
    plugin: str = ""
    timeout_us: int = 0
    writes: tuple[Operation, ...] = ()

    @property
    def rejected(self) -> bool:
        """Whether the pod was rejected, as opposed to a plugin error."""
        return self.code in (Code.UNSCHEDULABLE, Code.UNRESOLVABLE, Code.PENDING)


SKIP = Status(Code.SKIP)


class CycleState:
    """Per-cycle plugin data.

    data: by plugin name. A plugin's second entry has a key such as "Name.score".
    skip_filters, skip_scores: plugins whose PreFilter or PreScore returned Skip.
    """

    __slots__ = ("data", "skip_filters", "skip_scores")

    def __init__(self) -> None:
        self.data: dict[str, Any] = {}
        self.skip_filters: dict[str, None] = {}
        self.skip_scores: dict[str, None] = {}

    def clone(self) -> CycleState:
        """Copy the state for a dry run. Values with a `clone()` method are cloned; the rest are shared."""
        copy = CycleState()
        copy.data = {
            name: datum.clone() if hasattr(datum, "clone") else datum for name, datum in self.data.items()
        }
        copy.skip_filters, copy.skip_scores = dict(self.skip_filters), dict(self.skip_scores)
        return copy


class Victim(Struct, frozen=True):
    """A preemption victim. `why` is a reason such as "priority 0 is below 10"."""

    pod: str
    node: str
    priority: int
    why: str


class Nomination(Struct, frozen=True):
    """The nominated node, where the pod will fit once the victims are gone. "" clears an earlier nomination.

    violations: the number of PodDisruptionBudget violations.
    """

    node: str
    victims: tuple[Victim, ...] = ()
    violations: int = 0


class Action(IntFlag):
    """The type of change in a cluster event. Source: staging/src/k8s.io/kube-scheduler/framework/types.go, ActionType."""

    ADD = 1
    DELETE = 2
    UPDATE_NODE_ALLOCATABLE = 4
    UPDATE_NODE_LABEL = 8
    UPDATE_NODE_TAINT = 16
    UPDATE_NODE_CONDITION = 32
    UPDATE_NODE_ANNOTATION = 64
    UPDATE_POD_LABEL = 128
    UPDATE_POD_SCALE_DOWN = 256
    UPDATE_POD_TOLERATION = 512
    UPDATE_POD_GATES_ELIMINATED = 1024
    UPDATE_OTHER = 2048
    UPDATE = 4 | 8 | 16 | 32 | 64 | 128 | 256 | 512 | 1024 | 2048
    ALL = 1 | 2 | UPDATE


NODE, ASSIGNED_POD, UNSCHEDULED_POD, TARGET_POD, ANY = (
    "Node",
    "AssignedPod",
    "UnscheduledPod",
    "TargetPod",
    "*",
)
"""Cluster event kinds. TargetPod is an update to the queued pod itself. Storage objects use their own kinds."""


class Hint(Enum):
    """Whether an event may make a waiting pod schedulable."""

    QUEUE = "Queue"
    SKIP = "QueueSkip"


class HintedEvent(Struct, frozen=True):
    """A cluster event that may make a pod rejected by this plugin schedulable. Without a hint, it always requeues.

    hint(pod, old, new): `old` and `new` are NodeInfo for nodes, PodInfo for pods, otherwise the objects, or None.
    """

    kind: str
    action: Action
    hint: Callable[[PodInfo, Any, Any], Hint] | None = None


class Plugin(Protocol):
    """A plugin in the registry."""

    name: str


@runtime_checkable
class PreEnqueue(Protocol):
    """May keep a pod out of the active queue."""

    name: str

    def pre_enqueue(self, pod: PodInfo) -> Status | None: ...


class Queued(Protocol):
    """The fields of a queued pod that QueueSort compares."""

    @property
    def priority(self) -> int: ...
    @property
    def timestamp(self) -> int: ...


@runtime_checkable
class QueueSort(Protocol):
    """Orders the pods in the queue. A configuration has exactly one."""

    name: str

    def less(self, one: Queued, other: Queued) -> bool: ...


@runtime_checkable
class PreFilter(Protocol):
    """Runs once per cycle. May narrow the nodes by name, reject the pod, or skip the plugin's own Filter."""

    name: str

    def pre_filter(
        self, state: CycleState, pod: PodInfo, snapshot: Snapshot
    ) -> tuple[frozenset[str] | None, Status | None]: ...


@runtime_checkable
class PreFilterExtensions(Protocol):
    """Updates PreFilter state that depends on other pods, when a dry run adds or removes them."""

    name: str

    def add_pod(self, state: CycleState, pod: PodInfo, other: PodInfo, node: NodeInfo) -> None: ...

    def remove_pod(self, state: CycleState, pod: PodInfo, other: PodInfo, node: NodeInfo) -> None: ...


@runtime_checkable
class Filter(Protocol):
    """Decides whether a pod can run on a node. None means that it can."""

    name: str

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None: ...


@runtime_checkable
class PostFilter(Protocol):
    """Runs when no node is feasible. Returns a nomination, or Unschedulable with a message."""

    name: str

    def post_filter(
        self,
        state: CycleState,
        pod: PodInfo,
        snapshot: Snapshot,
        statuses: Mapping[str, Status],
        handle: Handle,
    ) -> tuple[Nomination | None, Status | None]: ...


@runtime_checkable
class PreScore(Protocol):
    """Receives all feasible nodes before scoring. May skip the plugin's own Score."""

    name: str

    def pre_score(
        self, state: CycleState, pod: PodInfo, snapshot: Snapshot, nodes: Sequence[NodeInfo]
    ) -> Status | None: ...


@runtime_checkable
class Score(Protocol):
    """Scores a node that passed all filters."""

    name: str

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int: ...


@runtime_checkable
class ScoreExtensions(Protocol):
    """Normalises the raw scores of all nodes to 0..100, keeping their order in the list."""

    name: str

    def normalise(self, state: CycleState, pod: PodInfo, scores: list[int]) -> list[int]: ...


@runtime_checkable
class Reserve(Protocol):
    """Reserves resources for the pod on the node. `unreserve` undoes this, in reverse plugin order."""

    name: str

    def reserve(self, state: CycleState, pod: PodInfo, node: str) -> Status | None: ...

    def unreserve(self, state: CycleState, pod: PodInfo, node: str) -> None: ...


@runtime_checkable
class Permit(Protocol):
    """Approves, rejects or delays (WAIT with `timeout_us`) the binding."""

    name: str

    def permit(self, state: CycleState, pod: PodInfo, node: str) -> Status | None: ...


@runtime_checkable
class PreBind(Protocol):
    """Prepares the binding. After WAIT (with `timeout_us`), it runs again whenever a volume or claim changes."""

    name: str

    def pre_bind(self, state: CycleState, pod: PodInfo, node: str) -> Status | None: ...


@runtime_checkable
class Bind(Protocol):
    """Binds the pod. None lets the binding be written; SKIP defers to the next plugin."""

    name: str

    def bind(self, state: CycleState, pod: PodInfo, node: str) -> Status | None: ...


@runtime_checkable
class PostBind(Protocol):
    """Runs after the binding is committed."""

    name: str

    def post_bind(self, state: CycleState, pod: PodInfo, node: str) -> None: ...


@runtime_checkable
class EnqueueExtensions(Protocol):
    """Lists the events that may resolve this plugin's rejections. Without it, every event requeues the pod."""

    name: str

    def events(self) -> tuple[HintedEvent, ...]: ...


class Handle(Protocol):
    """The part of the running profile that PostFilter plugins can use."""

    snapshot: Snapshot

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Run the filters in order until one rejects the node (RunFilterPlugins)."""
        ...

    def filter_with_nominated(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Run the filters, counting the pods of equal or higher priority that are nominated to the node."""
        ...

    def add_pod(self, state: CycleState, pod: PodInfo, other: PodInfo, node: NodeInfo) -> None:
        """Notify the PreFilter plugins that the caller added `other` to `node`."""
        ...

    def remove_pod(self, state: CycleState, pod: PodInfo, other: PodInfo, node: NodeInfo) -> None:
        """Notify the PreFilter plugins that the caller removed `other` from `node`."""
        ...

    def nominated(self, node: str) -> Sequence[PodInfo]:
        """Return the pods nominated to a node."""
        ...


def default_normalise(scores: Sequence[int], reverse: bool = False) -> list[int]:
    """Scale the scores so that the largest is 100, or 0 if `reverse` is set.

    Source: pkg/scheduler/framework/plugins/helper/normalize_score.go.
    """
    top = max(scores, default=0)
    if top == 0:
        return [SCORE_MAX] * len(scores) if reverse else list(scores)
    scaled = [SCORE_MAX * score // top for score in scores]
    return [SCORE_MAX - score for score in scaled] if reverse else scaled
