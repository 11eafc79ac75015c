"""The leader's scheduler: watches the store, schedules pods in queue order and returns the writes to propose.

The control plane calls `start`, then reports every stored or deleted object and the outcome of each binding.
`schedule_batch`
schedules the pods that are ready. All state is in memory; a new leader rebuilds it from the store.
Source: pkg/scheduler/scheduler.go, eventhandlers.go, schedule_one.go (v1.36).
"""

from __future__ import annotations

from collections.abc import Iterator
from importlib.util import find_spec
from typing import Any

from msgspec.structs import replace

from app.orchestration.objects.disruption_budget import PodDisruptionBudget
from app.orchestration.objects.event import NORMAL, Note
from app.orchestration.objects.hashing import uuid_of
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.node import Node
from app.orchestration.objects.pod import PREEMPTED, Pod
from app.orchestration.objects.pod_group import PodGroup
from app.orchestration.objects.service import Service
from app.orchestration.protocol.operations import (
    Attempt,
    BindPod,
    DeleteObject,
    MarkUnschedulable,
    UpdateStatus,
)
from app.orchestration.scheduler.attempts import attempt_of
from app.orchestration.scheduler.binding import Bindings
from app.orchestration.scheduler.cache import SchedulerCache
from app.orchestration.scheduler.changes import label_of, node_actions, object_action, pod_actions
from app.orchestration.scheduler.configuration import Configuration
from app.orchestration.scheduler.cycle import Decision, Scheduler
from app.orchestration.scheduler.framework import (
    ASSIGNED_POD,
    NODE,
    UNSCHEDULED_POD,
    Action,
    Nomination,
)
from app.orchestration.scheduler.gangs import Gangs
from app.orchestration.scheduler.gating import Gating
from app.orchestration.scheduler.node_info import NodeInfo, PodInfo
from app.orchestration.scheduler.plugins.spread_constraints import OWNERS
from app.orchestration.scheduler.profile import Nominator
from app.orchestration.scheduler.queue import QueuedPod, SchedulingQueue
from app.orchestration.scheduler.scoring_switch import chosen_scoring, with_scoring
from app.orchestration.scheduler.storage import STORAGE_KINDS
from app.orchestration.settings import KubeSettings
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Moment, Operation
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import RandomSource

HAS_NUMPY = find_spec("numpy") is not None

GANG_KINDS = (Pod.KIND, PodGroup.KIND)
SNAPSHOT_KINDS = (Namespace.KIND, PodDisruptionBudget.KIND, Service.KIND, *OWNERS)
"""Kinds in a snapshot besides nodes and pods."""

Write = tuple[Operation, int]
"""An operation to propose, and the log entry that caused it."""


class SchedulerDriver:
    """Connects the scheduling queue, the cache and the profiles to the store.

    attempt_numbers: each pod's latest attempt number, continued across leaders.
    gating: pods that PreEnqueue holds back.
    gangs: pods that are scheduled as a group.
    recheck_bindings: a storage object changed, so waiting PreBind plugins must run again.
    bindings: pods whose binding is in flight or delayed by Permit.
    """

    def __init__(
        self,
        store: ObjectStore,
        settings: KubeSettings,
        configuration: Configuration,
        ballot: Ballot,
        rng: RandomSource | None = None,
    ) -> None:
        self.store = store
        self.settings = settings = configuration.apply_to(settings)
        self.configuration = configuration
        self.ballot = ballot
        self.cache = SchedulerCache()
        self.nominator = Nominator()
        profiles = configuration.profiles
        self._ties = rng if settings.ties_by_chance else None
        self._use_scoring("")
        self.queue = SchedulingQueue(
            settings,
            configuration.queue_sort,
            {name: profile.hints for name, profile in profiles.items()},
            {name: profile.pre_enqueue for name, profile in profiles.items()},
        )
        self.bindings = Bindings()
        self.attempt_numbers: dict[str, int] = {}
        self.gating = Gating(ballot)
        self.gangs = Gangs(self)
        self._stale = True
        self.recheck_bindings = False

    def _use_scoring(self, scoring: str) -> None:
        self._scoring, rows = scoring, self.settings.verdict_rows
        self.schedulers = {
            name: Scheduler(self.cache, with_scoring(profile, scoring), rows, self.nominator, self._ties)
            for name, profile in self.configuration.profiles.items()
        }

    # Store events

    def start(self, at: Moment) -> None:
        """Rebuild the cache and the queue from the store."""
        store = self.store
        for name in sorted(store.nodes):
            self.cache.set_node(store.nodes[name])
        self.cache.storage.read(store.objects)
        for pod in store.pods.values():
            self._on_pod_change(at, pod)

    def on_stored(self, at: Moment, kind: str, key: str) -> None:
        """Handle a created or updated object."""
        if kind in GANG_KINDS:
            self.gangs.on_change(at, kind, key)
        if kind == Pod.KIND and key in self.store.pods:
            self._on_pod_change(at, self.store.pods[key])
        elif kind == Node.KIND and key in self.store.nodes:
            self._on_node_change(at, self.store.nodes[key])
        elif kind in SNAPSHOT_KINDS:
            self._stale = True
        elif kind in STORAGE_KINDS:
            self._on_storage_change(at, kind, key)

    def on_deleted(self, at: Moment, kind: str, key: str) -> None:
        """Handle a deleted object."""
        if kind in GANG_KINDS:
            self.gangs.on_change(at, kind, key)
        if kind == Pod.KIND:
            self._forget(at, key)
            self.attempt_numbers.pop(key, None)
        elif kind == Node.KIND:
            old = self.cache.nodes.get(key)
            self.cache.remove_node(key)
            if old is not None:
                # Removing a topology domain can make a pod with spread constraints schedulable.
                self.queue.on_cluster_event(NODE, Action.DELETE, old, None, at.now_us, "NodeDelete")
        elif kind in SNAPSHOT_KINDS:
            self._stale = True
        elif kind in STORAGE_KINDS:
            self._on_storage_change(at, kind, key)

    def _on_storage_change(self, at: Moment, kind: str, key: str) -> None:
        """Handle a change to a storage object, which can unblock both queued pods and pods waiting in PreBind."""
        new = self.store.get(kind, key)
        old = self.cache.storage.update(kind, key, new)
        self.recheck_bindings = True
        action = object_action(old, new)
        self.queue.on_cluster_event(kind, action, old, new, at.now_us, label_of(kind, action))

    def _on_node_change(self, at: Moment, node: Node) -> None:
        info = self.cache.nodes.get(node.key)
        old = None if info is None else info.node
        self.cache.set_node(node)
        if old is None:
            self._add_pods_of(at, node.key)
            self.queue.on_cluster_event(
                NODE, Action.ADD, None, self.cache.nodes[node.key], at.now_us, "NodeAdd"
            )
            return
        actions = node_actions(old, node)
        if actions:
            before, after = NodeInfo(old), self.cache.nodes[node.key]
            self.queue.on_cluster_event(NODE, actions, before, after, at.now_us, label_of("Node", actions))

    def _add_pods_of(self, at: Moment, node: str) -> None:
        """Count the pods that a new Node already has. They outlive a deleted Node, and a manifest may name any."""
        for pod in self.store.pods_on(node):
            if not pod.finished:
                self.cache.confirm(self.gangs.info(pod), node)
        for key, binding in self.bindings.pods.items():
            if binding.decision.node == node and key not in self.cache.node_of:
                self.cache.assume(binding.waiting.pod, node, at.now_us)

    def _on_pod_change(self, at: Moment, pod: Pod) -> None:
        key = pod.key
        if pod.finished:
            self._forget(at, key)
        elif pod.spec.node_name:
            self._on_assigned(at, pod)
        elif pod.terminating:
            self.queue.remove(key)
            self.nominator.remove(key)
        elif key not in self.bindings.pods and pod.spec.scheduler_name in self.schedulers:
            self._on_unassigned(at, pod)

    def _on_assigned(self, at: Moment, pod: Pod) -> None:
        key, info = pod.key, self.gangs.info(pod)
        self.queue.remove(key)
        self.nominator.remove(key)
        name = self.cache.node_of.get(key)
        before = None if name is None else self.cache.nodes[name].pods[key]
        fresh = before is None or key in self.cache.assumed
        self.cache.confirm(info, pod.spec.node_name)
        if fresh:
            self.queue.on_cluster_event(ASSIGNED_POD, Action.ADD, None, info, at.now_us, "AssignedPodAdd")
        elif before is not None:
            actions = pod_actions(before, info)
            if actions:
                label = label_of("AssignedPod", actions)
                self.queue.on_cluster_event(ASSIGNED_POD, actions, before, info, at.now_us, label)

    def _on_unassigned(self, at: Moment, pod: Pod) -> None:
        info = self.gangs.info(pod)
        if info.nominated:
            self.nominator.add(info, info.nominated)
        else:
            self.nominator.remove(pod.key)
        waiting = self.queue.waiting.get(pod.key)
        if waiting is None:
            self.queue.add(info, at.now_us, at.cause)
            self.queue.on_cluster_event(
                UNSCHEDULED_POD, Action.ADD, None, info, at.now_us, "UnscheduledPodAdd"
            )
        else:
            self.queue.update(info, pod_actions(waiting.pod, info), at.now_us)
        self.gating.observe(at, pod, self.queue.waiting[pod.key])

    def _forget(self, at: Moment, key: str) -> None:
        """Remove a finished or deleted pod from the queue, the nominator and the cache."""
        waiting = self.queue.waiting.get(key)
        self.queue.remove(key)
        self.nominator.remove(key)
        self.bindings.finish(key, False)
        name = self.cache.node_of.get(key)
        old = waiting.pod if waiting is not None else None
        if name is not None:
            old = self.cache.nodes[name].pods[key]
            self.cache.remove(key)
        if old is not None:
            kind = ASSIGNED_POD if name is not None else UNSCHEDULED_POD
            self.queue.on_cluster_event(kind, Action.DELETE, old, None, at.now_us, f"{kind}Delete")

    # Binding outcomes

    def on_binding_applied(self, at: Moment, op: BindPod, ok: bool) -> None:
        """Handle a committed binding. `ok` is false if the store rejected it."""
        binding = self.bindings.finish(op.key, ok)
        if binding is not None and not ok:
            self._release(at, binding.waiting)

    def _release(self, at: Moment, waiting: QueuedPod) -> None:
        """Forget an assumed pod, and requeue it if it still needs a node."""
        self.cache.forget(waiting.key)
        pod = self.store.pods.get(waiting.key)
        if pod is not None and not (pod.spec.node_name or pod.finished or pod.terminating):
            waiting.pod = self.gangs.info(pod)
            self.queue.retry(waiting)

    # Scheduling

    def schedule_batch(self, at: Moment) -> list[Write]:
        """Schedule up to `binds_per_turn` ready pods."""
        if self._stale:
            self._refresh_objects()
        writes = [
            write
            for binding in self.bindings.expire(at.now_us)
            for write in self._reject_assumed(at, binding)
        ]
        if self.recheck_bindings:
            self.recheck_bindings = False
            prepared = [
                binding for binding in self.bindings.pods.values() if binding.pending_writes is not None
            ]
            writes += [write for binding in prepared for write in self._write(at, binding)]
        writes += self.gating.due_writes(at, self.store)
        for _ in range(self.settings.binds_per_turn):
            waiting = self.queue.pop(at.now_us)
            if waiting is None:
                break
            writes += self._schedule_one(at, waiting)
        return writes

    def next_us(self) -> int | None:
        """Return the next time at which a backoff or timeout expires, if any."""
        times = (self.queue.next_us(), self.bindings.next_us(), self.gating.next_us())
        return min((time for time in times if time is not None), default=None)

    def _refresh_objects(self) -> None:
        if (scoring := chosen_scoring(self.store)) != self._scoring:
            self._use_scoring(scoring)
        objects = self.store.objects
        owners = {obj.metadata.uid: obj for kind in OWNERS for obj in objects[kind].values()}
        namespaces = {name: namespace.metadata.labels for name, namespace in objects[Namespace.KIND].items()}
        budgets = tuple(objects[PodDisruptionBudget.KIND].values())
        self.cache.set_objects(namespaces, budgets, tuple(objects[Service.KIND].values()), owners)
        self._stale = False

    def _schedule_one(self, at: Moment, waiting: QueuedPod) -> list[Write]:
        pod = self.store.pods.get(waiting.key)
        if pod is None or pod.spec.node_name or pod.finished or pod.terminating:
            self.queue.remove(waiting.key)
            return []
        if waiting.pod.gang is not None and waiting.pod.gang.min_count:
            return self.gangs.attempt(at, waiting)
        decision = self.scheduler(waiting.pod.scheduler_name).choose(waiting.pod)
        if not decision.node:
            return self.unschedulable(at, waiting, pod, decision)
        return self.bind(at, waiting, pod, decision)

    def scheduler(self, profile: str) -> Scheduler:
        """Return the profile's scheduler. Only large clusters use the vectorised one, so small ones avoid numpy.

        Both decide alike, so a browser, which has no numpy, keeps the plain one.
        """
        scheduler = self.schedulers[profile]
        if type(scheduler) is Scheduler and len(self.cache.nodes) > self.settings.verdict_rows and HAS_NUMPY:
            from app.orchestration.scheduler.vectorised import VectorScheduler

            self.schedulers[profile] = scheduler = VectorScheduler(
                self.cache, scheduler.profile, scheduler.verdict_rows, self.nominator, scheduler.rng
            )
        return scheduler

    def _attempt(self, at: Moment, waiting: QueuedPod, decision: Decision) -> Attempt:
        known = self.store.attempts.get(waiting.key, ())
        number = 1 + self.attempt_numbers.get(waiting.key, known[-1].attempt if known else 0)
        self.attempt_numbers[waiting.key] = number
        return attempt_of(decision, waiting, number, self.ballot, at, known)

    def unschedulable(self, at: Moment, waiting: QueuedPod, pod: Pod, decision: Decision) -> list[Write]:
        attempt = self._attempt(at, waiting, decision)
        if decision.error:
            self.queue.failed(waiting, at.now_us)
        else:
            self.queue.unschedulable(waiting, at.now_us, decision.refused_by)
        nomination, nominated = decision.nomination, None
        writes: list[Write] = []
        if nomination is not None:
            nominated = nomination.node
            writes = [(op, waiting.cause) for op in self._preempt(at, waiting.pod, nomination)]
        version = pod.metadata.resource_version
        mark = MarkUnschedulable(
            pod.key, version, decision.message, at.wall_us, self.ballot, nominated, attempt=attempt
        )
        return [*writes, (mark, waiting.cause)]

    def _preempt(self, at: Moment, pod: PodInfo, nomination: Nomination) -> Iterator[Operation]:
        """Delete the victims, and clear the nominations of lower-priority pods on that node."""
        node = nomination.node
        if not node:
            self.nominator.remove(pod.key)
            return
        for victim in nomination.victims:
            on_stored = self.store.pods[victim.pod]
            if on_stored.terminating:
                continue  # already terminating: don't delete it again
            uid = on_stored.metadata.uid
            message = f"Preempted by pod {uuid_of(pod.uid)} on node {node}"
            note = Note(Pod.KIND, victim.pod, NORMAL, "Preempted", message, pod.scheduler_name)
            yield DeleteObject(
                Pod.KIND, victim.pod, at.wall_us, PREEMPTED, uid, ballot=self.ballot, notes=(note,)
            )
        for other in self.nominator.pods(node):
            nominated = self.store.pods.get(other.key)
            if other.priority < pod.priority and nominated is not None:
                self.nominator.remove(other.key)
                status = replace(nominated.status, nominated_node_name="")
                version = nominated.metadata.resource_version
                yield UpdateStatus(Pod.KIND, other.key, version, status, at.wall_us, ballot=self.ballot)
        self.nominator.add(pod, node)

    def bind(self, at: Moment, waiting: QueuedPod, pod: Pod, decision: Decision) -> list[Write]:
        """Run Reserve and Permit for the selected node, then bind the pod unless Permit delays it."""
        attempt = self._attempt(at, waiting, decision)
        self.queue.remove(pod.key)
        self.cache.assume(waiting.pod, decision.node, at.now_us)
        profile = self.schedulers[waiting.pod.scheduler_name].profile
        binding = self.bindings.begin(profile, waiting, decision, attempt, at.now_us)
        if binding.refusal is not None:
            return self._reject_assumed(at, binding)
        return [] if binding.until_us else self._write(at, binding)

    def _write(self, at: Moment, binding: Any) -> list[Write]:
        if not self.bindings.ready(binding, at.now_us):
            if binding.refusal is None:
                return [
                    (replace(op, at_us=at.wall_us), binding.waiting.cause) for op in binding.pending_writes
                ]
            return self._reject_assumed(at, binding)
        pod = self.store.pods[binding.waiting.key]
        version = pod.metadata.resource_version
        annotations = self.cache.annotations(pod.key)
        node = binding.decision.node
        bind = BindPod(
            pod.key, version, node, at.wall_us, self.ballot, binding.attempt, annotations=annotations
        )
        return [(bind, binding.waiting.cause)]

    def allow(self, at: Moment, key: str, plugin: str) -> list[Write]:
        """Let a Permit plugin release a waiting pod."""
        binding = self.bindings.allow(key, plugin)
        return [] if binding is None else self._write(at, binding)

    def _reject_assumed(self, at: Moment, binding: Any) -> list[Write]:
        """Undo the reservation and requeue a pod that Reserve, Permit or PreBind rejected."""
        waiting, status = binding.waiting, binding.refusal
        self.bindings.finish(waiting.key, False)
        self.cache.forget(waiting.key)
        pod = self.store.pods.get(waiting.key)
        if pod is None or pod.spec.node_name or pod.finished or pod.terminating:
            return []
        self.queue.waiting[waiting.key] = waiting
        self.queue.unschedulable(waiting, at.now_us, (status.plugin,))
        message = ", ".join(status.reasons)
        attempt = replace(binding.attempt, node="", message=message)
        mark = MarkUnschedulable(
            pod.key, pod.metadata.resource_version, message, at.wall_us, self.ballot, attempt=attempt
        )
        return [(mark, waiting.cause)]
