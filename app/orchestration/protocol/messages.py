"""Messages between the leader, the kubelets and api1 that bypass the log. All are resent until they are obsolete."""

from __future__ import annotations

from typing import Any

from app.orchestration.containers.config_references import ConfigProblems
from app.orchestration.objects.node import Taint
from app.orchestration.objects.pod import Pod
from app.vocabulary.base import Label, Message
from app.vocabulary.commands import SubmitComputation, SubmitTasks
from app.vocabulary.ids import ZERO, Ballot, NodeId

DELETED, ABSENT = "Deleted", "Absent"


class PodsAssigned(Message, frozen=True, tag="pods-assigned"):
    """Leader to kubelet: all unfinished pods bound to its node.

    revision: the store revision. A list older than one already seen is stale, regardless of its sender.
    inputs: the input texts of computation pieces, by pod key.
    loads: each pod's share of its workload's `sim/load`, in millicores.
    attempts: earlier failures of the pod's Job index, for pods with `sim/fail-times`.
    labels: the Node's labels, if a pending pod has a selector or affinity.
    taints: the Node's NoExecute taints.
    config: the missing ConfigMaps and Secrets, and other reasons not to start containers, by pod key.
    ballot: the leader's.
    """

    KIND = "kube"
    node: NodeId
    revision: int
    pods: tuple[Pod, ...]
    inputs: dict[str, str] = {}
    loads: dict[str, int] = {}
    attempts: dict[str, int] = {}
    labels: dict[str, str] = {}
    taints: tuple[Taint, ...] = ()
    config: dict[str, ConfigProblems] = {}
    ballot: Ballot = ZERO

    def label(self) -> Label:
        return ("pods", len(self.pods))


class KubeletSync(Message, frozen=True, tag="kubelet-sync"):
    """Kubelet to leader: the pods it runs, and a request for `PodsAssigned`.

    usage: each pod's current (millicores, bytes), and the other fields of `Usage` if it serves requests.
    """

    KIND = "kube"
    node: NodeId
    pods: tuple[str, ...]
    usage: dict[str, tuple[int, ...]] = {}

    def label(self) -> Label:
        return ("sync", len(self.pods))


class JobsWatched(Message, frozen=True, tag="jobs-watched"):
    """api1 to leader, or client to api1: a request for the outcomes of these stored Jobs (key, uid)."""

    KIND = "kube"
    jobs: tuple[tuple[str, str], ...]

    def label(self) -> Label:
        return ("watch", len(self.jobs))


class JobsEnded(Message, frozen=True, tag="jobs-ended"):
    """Leader to api1: finished Jobs as (key, uid, condition, result). Empty if none has finished.

    The condition is DELETED if this leader saw the deletion. It is ABSENT if the Job was not there when the watch
    arrived, and the result is then the store's revision.
    """

    KIND = "kube"
    jobs: tuple[tuple[str, str, str, Any], ...]
    ballot: Ballot = ZERO

    def label(self) -> Label:
        return ("ended", len(self.jobs))


class TaskRequest(Message, frozen=True, tag="task-request"):
    """Client to api1: create a Job with this UID, and return its result."""

    KIND = "kube"
    uid: str
    command: SubmitTasks | SubmitComputation

    def label(self) -> Label:
        return ("task",)


class TaskReply(Message, frozen=True, tag="task-reply"):
    """api1 to client: the Job is stored as `key` or, with an `outcome`, has ended. See `TaskAnswered`."""

    KIND = "kube"
    uid: str
    key: str
    outcome: str = ""
    result: Any = None

    def label(self) -> Label:
        return ("task-result" if self.outcome else "task-stored",)


MESSAGES: tuple[type[Message], ...] = (
    PodsAssigned,
    KubeletSync,
    JobsWatched,
    JobsEnded,
    TaskRequest,
    TaskReply,
)
