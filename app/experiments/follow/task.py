"""The steps of one task: submit, schedule, run and report."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from app.consensus.events import ValueChosen, VoteCast
from app.consensus.log_events import LeaderReady, LeaderSteppedDown
from app.experiments.follow.election import describe_step_down
from app.experiments.follow.entry import proposals_in
from app.experiments.follow.story import Progress, RuleQuery, Sent, Story, host_of, message_in
from app.orchestration.kubelet.kubelet import Kubelet
from app.orchestration.protocol.api_events import SubmissionFailed
from app.orchestration.protocol.events import (
    ContainerFinished,
    ContainerKilled,
    ContainerLost,
    ContainerStarted,
    NodeUnreachable,
    ObjectDeleted,
    ObjectStored,
    PodBound,
    PodEvicted,
    PodRejected,
    PodUnschedulable,
    ReportIgnored,
)
from app.vocabulary.base import Entry
from app.vocabulary.events import CommandTaken, MessageDropped, NodeKilled
from app.vocabulary.replicated import ClientReply, ClientRequest
from app.world.dispatch import api_process
from app.world.world import World

SUBMIT, SCHEDULE, RUN, REPORT = range(4)
INDEX = "batch.kubernetes.io/job-completion-index"
_POD_LABELS = frozenset({"bind", "status", "unschedulable", "release"})


class TaskStory(Story):
    """Follows a pod, or the first pod that a command leads to. After its end, it follows the pod that replaces it.

    command: the position of the command.
    uid: the pod's UID.
    _role: the pod's owner and completion index, which its replacement shares. `_replaces` is the same once it has ended.
    _containers: the pod's running containers.
    _end: "evicted" or "deleted", once the pod is.
    _api: the API server, until the submission is committed. `_is_orphaned`: it crashed before then.
    _futile: the IDs of the messages that were lost or turned away.
    """

    PHASES = 4

    def __init__(self, world: World, command: int = -1, uid: str | None = None) -> None:
        super().__init__(world)
        self.subject = {"kind": "task"}
        self._command, self._uid = command, uid
        self._owners: set[str | None] = set()
        self._role: tuple[Any, Any] | None = None
        self._replaces: tuple[Any, Any] | None = None
        self.node = self._phase = ""
        self._picked: set[int] = set()
        self._queued_us = 0
        self._containers: set[str] = set()
        self._end = self._api = ""
        self._is_orphaned = False
        self._futile: set[int] = set()
        self.handlers |= {
            CommandTaken: self._on_command,
            NodeKilled: self._on_killed,
            MessageDropped: self._on_dropped,
            SubmissionFailed: self._on_failed,
            ObjectStored: self._on_stored,
            ObjectDeleted: self._on_deleted,
            VoteCast: self._on_vote,
            ValueChosen: self._on_vote,
            PodBound: self._on_bound,
            PodUnschedulable: self._on_unschedulable,
            ContainerStarted: self._on_started,
            NodeUnreachable: self._on_cluster_event,
            LeaderReady: self._on_cluster_event,
            LeaderSteppedDown: self._on_cluster_event,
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
        return node == self.node or (not self.settled and node not in self.world.scenario.of_role("compute"))

    def is_idle(self) -> bool:
        """Return whether the pod is running, and every replica knows it, so that no message about it will follow."""
        if self._phase != "Running" or self._replaces or self.pod_state(self.world) is None:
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

    def _on_command(self, entry: Entry, event: CommandTaken) -> None:
        api = api_process(host_of(self.world))
        if entry.seq == self._command and api is not None:
            self._owners = {_uid_in(op) for op, seq in api.open_operations() if seq == entry.seq} - {None}
            self._api = api.node
            if client := event.command.get("client"):
                process: Any = host_of(self.world).machines[client].process
                self._owners, self._api = {next(reversed(process.tasks.open))}, ""
            self.describe("submitted", SUBMIT, api.node)

    def update_progress(self) -> None:
        if self._end:
            self.progress[REPORT] = Progress(False, self._end)
        elif self._phase == "Running" and not self._containers and self.progress[RUN] != Progress():
            self.progress[REPORT] = Progress(False, "outdated")
        elif self._phase not in ("", "Pending"):
            self.progress[REPORT] = Progress(True, "state", {"state": self._phase})

    def _on_killed(self, entry: Entry, event: NodeKilled) -> None:
        if event.node == self.node:
            self._stop()
        elif event.node == self._api and not self._is_orphaned:
            self._is_orphaned = self.settled = True
            self.progress[SUBMIT] = Progress(False, "unknown")
            self.describe("submission-unknown", SUBMIT, event.node, weight=2)
            self._check_submission()

    def _stop(self) -> None:
        if self._containers:
            self._containers.clear()
            self.progress[RUN] = Progress(False, "stopped")

    def _on_dropped(self, entry: Entry, event: MessageDropped) -> None:
        if event.id in self.messages:
            self._futile.add(event.id)
            self._check_submission()

    def _check_submission(self) -> None:
        """End the story if the API server has crashed, and none of its requests can still be committed."""
        if self._api and self._is_orphaned and self._futile.issuperset(self.messages):
            self.progress[SUBMIT], self.finished = Progress(False, "lost"), True
            self.describe("submission-lost", SUBMIT, self._api, weight=3)

    def _on_failed(self, entry: Entry, event: SubmissionFailed) -> None:
        if event.command == self._command:
            self.progress[SUBMIT] = Progress(False, "failed")
            self.settled = self.finished = True
            self.describe_event(entry, event.node, phase=SUBMIT)

    def _names_pod(self, labels: Iterable[Any]) -> bool:
        names = (self.pod, self.pod.removeprefix("default/"))
        return bool(self.pod) and any(label[0] in _POD_LABELS and label[1] in names for label in labels)

    def _concerns(self, op: Any) -> bool:
        owners = getattr(getattr(getattr(op, "object", None), "metadata", None), "owner_references", ())
        creates_it = not self.pod and not self._owners.isdisjoint([_uid_in(op), *[one.uid for one in owners]])
        return creates_it or self._names_pod([op.label()])

    def on_sent(self, entry: Entry, sent: Sent) -> bool:
        message = sent.message
        if isinstance(message, ClientRequest):
            if not self._concerns(message.request.op):
                return False
            label = message.request.op.label()
            if label[0] == "status":
                self.describe("reporting", REPORT, sent.src, state=label[2], to=sent.dst)
            elif not self.has_description:
                self.describe("submission-retried", SUBMIT, sent.src, to=sent.dst)
            return True
        if isinstance(message, ClientReply):
            self._on_reply_sent(entry, message)
        for slot, value, _ in proposals_in(message):
            if any(self._concerns(request.op) for request in value):
                self.slots[slot] = None
                return True
        request = self.request_before(entry)
        is_vote = (
            request is not None
            and any(proposals_in(request.message))
            and message.KIND in ("accepted", "appended")
        )
        # The list of its pods that the leader sends to the kubelet.
        return is_vote or (
            sent.dst == self.node and message.KIND == "kube" and self.progress[RUN] == Progress()
        )

    def _on_reply_sent(self, entry: Entry, reply: ClientReply) -> None:
        delivery = self.delivery_before(entry)
        if delivery and reply.status in ("redirect", "busy") and self.request_before(entry):
            self._futile.add(getattr(delivery.event, "id", -1))
            self._check_submission()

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

    def _on_stored(self, entry: Entry, event: ObjectStored) -> None:
        metadata = event.object["metadata"]
        uid, owners = metadata.get("uid"), [one.get("uid") for one in metadata.get("ownerReferences", ())]
        if event.kind != "Pod":
            if not self.pod and uid in self._owners:
                self._api, self.settled, self.progress[SUBMIT] = "", False, Progress()
                self.describe("object-stored", SUBMIT, "", kind=event.kind)
            elif not self.pod and not self._owners.isdisjoint(owners):
                self._owners.add(uid)
            return
        role = (owners[0], metadata.get("annotations", {}).get(INDEX)) if owners else None
        is_new = not event.object["spec"].get("nodeName") and "conditions" not in event.object.get(
            "status", {}
        )
        is_first = not self.pod and (uid == self._uid or not self._owners.isdisjoint([uid, *owners]))
        if is_first or (is_new and role is not None and role == self._replaces and uid != self._uid):
            self._begin(entry, event, "queued" if is_first else "replaced")
            self._role = role
        elif self.pod and uid == self._uid:
            self._on_status(event.object.get("status", {}).get("phase", ""))
            if metadata.get("deletionTimestamp") and not self._end:
                self._end, self._replaces = "deleted", self._role
                self.describe("terminating", None, self.node)

    def _begin(self, entry: Entry, event: ObjectStored, code: str) -> None:
        self.pod, self._uid = f"{event.namespace}/{event.name}", event.object["metadata"].get("uid")
        self.node, self._phase = event.object["spec"].get("nodeName", ""), "Pending"
        self._replaces, self._queued_us, self.settled = None, entry.at_us, False
        self._containers, self._end, self._api = set(), "", ""
        self.progress[:] = Progress(True), Progress(bool(self.node)), Progress(), Progress()
        self.describe("pinned" if self.node else code, SUBMIT, self.node, weight=2)

    def _on_status(self, phase: str) -> None:
        if phase == self._phase:
            return
        self._phase, self.settled = phase, True
        self.describe("reported", REPORT, self.node, state=phase)
        if phase == "Failed":
            self._replaces = self._role
        self.finished = phase == "Succeeded" or (phase == "Failed" and self._role is None)

    def _on_deleted(self, entry: Entry, event: ObjectDeleted) -> None:
        if event.kind == "Pod" and f"{event.namespace}/{event.name}" == self.pod:
            self._replaces, self.settled, self.finished = self._role, True, self._role is None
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

    def _on_started(self, entry: Entry, event: ContainerStarted) -> None:
        if event.pod == self.pod:
            self._containers.add(event.container)
            self.progress[RUN] = Progress(True)
            self.describe("restarted" if event.restarts else "started", RUN, event.node, weight=2)

    def _on_pod_event(self, entry: Entry, event: Any) -> None:
        if event.pod == self.pod:
            if type(event) is PodEvicted:
                self._end, self._replaces = "evicted", self._role
            elif type(event) is ContainerKilled:
                self._stop()
            elif type(event) is ContainerFinished:
                self._containers.discard(event.container)
            if type(event) is PodRejected or (getattr(event, "exit_code", 0) != 0 and not self._containers):
                self.progress[RUN] = Progress(False, "failed")
            self.describe_event(entry, event.node, phase=RUN, weight=2)

    def _on_cluster_event(
        self, entry: Entry, event: NodeUnreachable | LeaderReady | LeaderSteppedDown
    ) -> None:
        if not (self.steps and self.depends_on(event.node)):
            return
        if isinstance(event, LeaderSteppedDown):
            describe_step_down(self, entry, event)
        else:
            self.describe_event(entry, event.node)


def _uid_in(op: Any) -> str | None:
    """Return the UID of the object that an operation writes."""
    return getattr(getattr(getattr(op, "object", None), "metadata", None), "uid", None) or None
