"""The steps of one task: submit, schedule, run and return the result."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from app.consensus.events import ValueChosen, VoteCast
from app.experiments.follow.pods import deletion_of, rule_behind, victims_of
from app.experiments.follow.story import Progress, RuleQuery, Sent, host_of, message_in
from app.experiments.follow.submission import RESULT, RUN, SCHEDULE, SUBMIT, SubmissionStory
from app.orchestration.kubelet.kubelet import Kubelet
from app.orchestration.protocol.events import (
    ContainerFinished,
    ContainerKilled,
    ContainerLost,
    ContainerStarted,
    ObjectDeleted,
    ObjectStored,
    PodBound,
    PodEvicted,
    PodRejected,
    PodUnschedulable,
    ReportIgnored,
)
from app.vocabulary.base import Entry
from app.vocabulary.events import NodeKilled
from app.vocabulary.replicated import ClientRequest
from app.world.world import World

INDEX = "batch.kubernetes.io/job-completion-index"
_CHANGES: dict[type, str] = {PodEvicted: "evicted", ContainerFinished: "crashed"}
_POD_LABELS = frozenset({"bind", "status", "unschedulable", "release"})


class TaskStory(SubmissionStory):
    """Follows a pod, or the first pod that a command leads to. After its end, it follows the pod that replaces it.

    uid: the pod's UID.
    _role: the pod's owner and completion index, which its replacement shares. `_replaces` is the same once it has ended.
    _containers: the pod's running containers.
    _end: "evicted" or "deleted", once the pod is.
    _is_endless: the pod runs until it is deleted, so it has no result.
    """

    def __init__(self, world: World, command: int = -1, uid: str | None = None) -> None:
        super().__init__(world, command)
        self._uid = uid
        self._role: tuple[Any, Any] | None = None
        self._replaces: tuple[Any, Any] | None = None
        self.node = self._phase = ""
        self._picked: set[int] = set()
        self._queued_us = 0
        self._containers: set[str] = set()
        self._end = ""
        self._is_endless = False
        self.handlers |= {
            VoteCast: self._on_vote,
            ValueChosen: self._on_vote,
            PodBound: self._on_bound,
            PodUnschedulable: self._on_unschedulable,
            ContainerStarted: self._on_started,
        }
        for kind in (
            ContainerFinished,
            ContainerKilled,
            ContainerLost,
            PodRejected,
            PodEvicted,
            ReportIgnored,
        ):
            self.handlers[kind] = self._on_pod_event

    def depends_on(self, node: str) -> bool:
        return node == self.node or super().depends_on(node)

    def is_idle(self) -> bool:
        """Return whether the pod is running, and every replica knows it, so that no message about it will follow."""
        if self._phase != "Running" or self.client or self._replaces or self.pod_state(self.world) is None:
            return False
        state, last_slot = self.world.view(), max(self.slots, default=0)
        replicas = [node for node, fields in state["node"].items() if fields["role"] == "storage"]
        is_known = all(state["memory"].get(node, {}).get("applied", 0) >= last_slot for node in replicas)
        return is_known and not any(message_in(self.world, message) for message in self.messages)

    def pod_state(self, world: World) -> object:
        """Return the stored pod, which has a new version after any change, or None if its kubelet has more to report."""
        machine = host_of(world).machines.get(self.node)
        kubelet = machine.process if machine else None
        if (
            isinstance(kubelet, Kubelet)
            and self.pod in kubelet.running
            and self.pod not in kubelet.outbox.waiting
        ):
            return world.objects.get("Pod", self.pod)
        return None

    def update_progress(self) -> None:
        if self.finished and self.job:
            return
        if self._phase == "Succeeded":
            self.progress[RESULT] = Progress(self.finished)
        elif self._end or self._phase == "Failed":
            self.progress[RESULT] = Progress(False, self._end or "failed")
            if self._end and self._containers:
                self.progress[RUN] = Progress(False, "not-stopped")
        else:
            self.progress[RESULT] = Progress(False, "endless" if self._is_endless else "")

    def on_killed(self, entry: Entry, event: NodeKilled) -> None:
        super().on_killed(entry, event)
        if event.node == self.node:
            self._stop()

    def _stop(self) -> None:
        if self._containers:
            self._containers.clear()
            self.progress[RUN] = Progress(False, "stopped")

    def _names_pod(self, labels: Iterable[Any]) -> bool:
        names = (self.pod, self.pod.removeprefix("default/"))
        return bool(self.pod) and any(label[0] in _POD_LABELS and label[1] in names for label in labels)

    def concerns(self, op: Any) -> bool:
        if self.pod:
            return self._names_pod([op.label()])
        owners = getattr(getattr(getattr(op, "object", None), "metadata", None), "owner_references", ())
        return super().concerns(op) or any(one.uid == self.job for one in owners)

    def on_sent(self, entry: Entry, sent: Sent) -> bool:
        message = sent.message
        if isinstance(message, ClientRequest) and self._names_pod([label := message.request.op.label()]):
            if label[0] == "status":
                phase = RESULT if label[2] == "Succeeded" else RUN
                self.describe("reporting", phase, sent.src, state=label[2], to=sent.dst)
            return True
        # The list of its pods that the leader sends to the kubelet.
        is_assignment = sent.dst == self.node and message.KIND == "kube" and self.progress[RUN] == Progress()
        return super().on_sent(entry, sent) or is_assignment

    def _on_vote(self, entry: Entry, event: VoteCast | ValueChosen) -> None:
        for label in event.value:
            if self._names_pod([label]):
                self.slots[event.slot] = None
                if label[0] == "bind" and event.mark not in self._picked:
                    self._picked.add(event.mark)
                    target, leader = str(label[2]), event.ballot.node
                    self.describe(
                        "picked", SCHEDULE, leader, self._scheduling(target), target=target, slot=event.slot
                    )

    def _scheduling(self, node: str) -> RuleQuery:
        return RuleQuery("schedule", "", self._queued_us, where={"pod": self.pod, "node": node}, last=True)

    def _rule_behind(self, change: str) -> RuleQuery | None:
        pod = self.world.objects.pods.get(self.pod)
        return rule_behind(self, change, pod) if pod else None

    def on_stored(self, entry: Entry, event: ObjectStored) -> None:
        super().on_stored(entry, event)
        if event.kind != "Pod":
            return
        metadata = event.object["metadata"]
        uid, owners = metadata.get("uid"), [one.get("uid") for one in metadata.get("ownerReferences", ())]
        role = (owners[0], metadata.get("annotations", {}).get(INDEX)) if owners else None
        is_new = not event.object["spec"].get("nodeName") and "conditions" not in event.object.get(
            "status", {}
        )
        is_first = not self.pod and (uid == self._uid or self.job in owners)
        if is_first or (is_new and role is not None and role == self._replaces and uid != self._uid):
            self._begin(entry, event, "queued" if is_first else "rerun" if role and role[1] else "replaced")
            self._role = role
        elif self.pod and uid == self._uid:
            self._on_status(event.object.get("status", {}).get("phase", ""))
            if metadata.get("deletionTimestamp") and not self._end:
                self._on_terminating()

    def _on_terminating(self) -> None:
        pod = self.world.objects.pods.get(self.pod)
        change = deletion_of(pod) if pod else "deleted"
        self._end, self._replaces = "deleted" if change == "deleted" else "evicted", self._role
        code = "terminating" if change == "deleted" else f"pods-{change}"
        self.describe(
            code, None, self.node, self._rule_behind(change), weight=3, pods=[self.pod], nodes=[self.node]
        )

    def _begin(self, entry: Entry, event: ObjectStored, code: str) -> None:
        self.pod, self._uid = f"{event.namespace}/{event.name}", event.object["metadata"].get("uid")
        self.node, self._phase = event.object["spec"].get("nodeName", ""), "Pending"
        self._replaces, self._queued_us, self.settled = None, entry.at_us, False
        self._containers, self._end = set(), ""
        if pod := self.world.objects.pods.get(self.pod):
            self.adopt_job(pod)
            self._is_endless = pod.spec.restart_policy == "Always"
        self.progress[:] = Progress(True), Progress(bool(self.node)), Progress(), Progress()
        self.describe(
            "pinned" if self.node else code, SUBMIT, self.node, self._rule_behind("created"), weight=2
        )

    def _on_status(self, phase: str) -> None:
        if phase == self._phase:
            return
        self._phase, self.settled = phase, not self.client
        self.describe("reported", RESULT if phase == "Succeeded" else RUN, self.node, state=phase)
        if phase == "Failed":
            self._replaces = self._role
            self.finished |= self._role is None
        elif phase == "Succeeded" and not (self.client or self.computes or (self._end and self._role)):
            self.progress[RESULT], self.finished = Progress(True), True

    def on_deleted(self, entry: Entry, event: ObjectDeleted) -> None:
        super().on_deleted(entry, event)
        if event.kind == "Pod" and f"{event.namespace}/{event.name}" == self.pod:
            self._replaces, self.settled = self._role, not self.client
            self.finished |= self._role is None
            self._end = self._end or "deleted"
            self.describe("deleted", None, self.node)

    def _on_bound(self, entry: Entry, event: PodBound) -> None:
        if event.pod == self.pod:
            self.node, self.slots[event.slot] = event.node, None
            self.progress[SCHEDULE] = Progress(True, "node", {"node": event.node})
            self.describe(
                "bound", SCHEDULE, event.node, self._scheduling(event.node), weight=2, slot=event.slot
            )

    def _on_unschedulable(self, entry: Entry, event: PodUnschedulable) -> None:
        if event.pod == self.pod:
            self.settled = True
            self.progress[SCHEDULE] = Progress(False, "unschedulable")
            self.describe("unschedulable", SCHEDULE, "", self._scheduling(""), message=event.message)
            if victims := victims_of(self.world, self.pod):
                node, query = victims[0].spec.node_name, rule_behind(self, "preempted", victims[0])
                self.settled, self.progress[SCHEDULE] = False, Progress(False, "preempting")
                self.describe(
                    "pods-preempted",
                    SCHEDULE,
                    node,
                    query,
                    weight=2,
                    pods=[pod.key for pod in victims],
                    nodes=[node],
                )

    def _on_started(self, entry: Entry, event: ContainerStarted) -> None:
        if event.pod == self.pod:
            self._containers.add(event.container)
            self._is_endless |= not self.job and any(
                row[0] == self.pod and row[2] is None for row in event.running
            )
            self.progress[RUN] = Progress(self._is_endless, "running")
            self.describe(
                "restarted" if event.restarts else "started",
                RUN,
                event.node,
                weight=2,
                restarts=event.restarts,
            )

    def _on_pod_event(self, entry: Entry, event: Any) -> None:
        if event.pod == self.pod:
            if type(event) is PodEvicted:
                self._end, self._replaces = "evicted", self._role
            elif type(event) is ContainerKilled:
                self._stop()
            elif type(event) is ContainerFinished:
                self._containers.discard(event.container)
                if not self._containers:
                    self.progress[RUN] = Progress(False, "stopped") if self._end else Progress(True)
            if type(event) is PodRejected or (getattr(event, "exit_code", 0) != 0 and not self._containers):
                self.progress[RUN] = Progress(False, "failed")
            query = self._rule_behind(_CHANGES.get(type(event), ""))
            self.describe_event(entry, event.node, phase=RUN, weight=2, query=query)
