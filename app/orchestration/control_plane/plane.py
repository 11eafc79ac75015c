"""The control plane: the scheduler and the controllers, running on the leading storage node.

They read the local object store, follow the events of applied operations as informers follow a watch, and write by
proposing operations that carry the leader's ballot. In-flight writes are tracked until they are applied, so nothing
is proposed twice, and the scheduler assumes in-flight bindings. All of this state is in memory; a new leader
rebuilds it from the store.

While the API server is stopped, the control plane only follows the store. Work accumulates until the timer `RESUME`.
"""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from app.orchestration.control_plane.api_availability import ApiAvailability
from app.orchestration.control_plane.memory import LeaderState
from app.orchestration.control_plane.node_watch import DUE, SILENT, NodeWatch
from app.orchestration.control_plane.work_queue import Item
from app.orchestration.controllers import CONTROLLERS
from app.orchestration.controllers.base import Controller, ReconcileContext
from app.orchestration.objects.node import Node
from app.orchestration.objects.pod import FAILED, Pod
from app.orchestration.protocol.effects import Propose
from app.orchestration.protocol.events import (
    ClusterBegan,
    LeaseRenewed,
    ObjectDeleted,
    ObjectStored,
    entity_id,
)
from app.orchestration.protocol.messages import JobsEnded, JobsWatched, KubeletSync
from app.orchestration.protocol.operations import BindPod, ForgetNode, RenewLease, UpdateStatus
from app.orchestration.scheduler.configuration import Configuration, default_configuration
from app.orchestration.settings import KubeSettings
from app.orchestration.store import OPERATIONS, ObjectStore
from app.vocabulary.base import Message, Moment, Operation
from app.vocabulary.effects import CancelTimer, Effect, Emit, Send, SetTimer
from app.vocabulary.ids import MS, Ballot, NodeId
from app.vocabulary.replicated import ClientReply, ClientRequest, Outcome, RandomSource, Request, Value

MONITOR, SCHEDULE, WORK = "cp:monitor", "cp:schedule", "cp:work"
TIMERS = (MONITOR, SCHEDULE, WORK)
RESUME = "cp:resume"
"""The timer that the world sets on a leader when the API server returns."""

Applied = Sequence[tuple[int, Value, Sequence[Outcome]]]
_OBJECT_OPERATIONS = frozenset(OPERATIONS)


def is_renewal(message: Message) -> bool:
    """Return whether a message is a lease renewal. With `unlogged_leases`, it goes to the leader's control plane."""
    return type(message) is ClientRequest and type(message.request.op) is RenewLease


class ControlPlane:
    """Runs the scheduler and the controllers. Methods return effects; the node's replica handles `Propose`."""

    def __init__(
        self,
        node: NodeId,
        store: ObjectStore,
        settings: KubeSettings,
        configuration: Configuration | None = None,
        rng: RandomSource | None = None,
        controllers: tuple[Controller, ...] = CONTROLLERS,
        api: ApiAvailability | None = None,
    ) -> None:
        self.node = node
        self.store = store
        self.settings = settings
        self.configuration = configuration or default_configuration()
        self.rng = rng
        self.controllers = controllers
        self.memory: LeaderState | None = None
        self.last_cause = 0
        self.api = api or ApiAvailability()
        self._started_with: int | None = None  # `api.up_seq` when this leader last started or resumed.

    @property
    def _is_running(self) -> bool:
        return self.api.is_up and self._started_with == self.api.up_seq

    # Calls from the storage node

    def on_lead(self, at: Moment, ballot: Ballot) -> list[Effect]:
        """Start leading: rebuild all state from the store."""
        memory = self.memory = LeaderState(
            at, ballot, self.store, self.settings, self.configuration, self.rng, self.controllers
        )
        effects = self._start(at, memory)
        if self.api.node and self.store.jobs:
            # The last leader's watches are lost. A real client would see its connection close, and watch again.
            effects.append(Send(self.api.node, JobsEnded((), ballot)))
        return effects

    def _start(self, at: Moment, memory: LeaderState) -> list[Effect]:
        self._started_with = self.api.up_seq
        return [SetTimer(MONITOR, self.settings.monitor_us), *self._process_pending(at, memory)]

    def _resume(self, at: Moment, memory: LeaderState) -> list[Effect]:
        """Catch up after the API server's return. No kubelet could report, so grace periods start again."""
        memory.nodes = NodeWatch(self.store, self.settings, memory.ballot, at)
        memory.usage.clear()
        memory.work.enqueue_due(at.now_us, at.cause)
        return self._start(at, memory)

    def on_step_down(self, at: Moment) -> list[Effect]:
        """Stop leading: discard all state."""
        self.memory = None
        return [CancelTimer(name) for name in TIMERS]

    def on_applied(self, at: Moment, applied: Applied) -> list[Effect]:
        """Handle applied operations. Ignored unless this node leads and one of them is an object operation."""
        memory = self.memory
        self._record_cause(at)
        if memory is None:
            return []
        relevant = False
        for _, value, outcomes in applied:
            for index, request in enumerate(value):
                if type(request.op) not in _OBJECT_OPERATIONS:
                    continue
                relevant, outcome = True, outcomes[index]
                for event in outcome.events:
                    if type(event) is ObjectStored or type(event) is ObjectDeleted:
                        self._dispatch_change(memory, at, event.kind, entity_id(event.namespace, event.name))
                    elif type(event) is ClusterBegan:
                        for kind, key, _ in event.objects:
                            self._dispatch_change(memory, at, kind, key)
                self._write_applied(memory, at, request.op, outcome)
        return self._process_pending(at, memory) if relevant else []

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        """Handle one of TIMERS, or a per-node timer."""
        memory = self.memory
        if memory is None:
            return []
        if not self._is_running:
            return self._resume(at, memory) if name == RESUME and self.api.is_up else []
        effects: list[Effect] = []
        if name == MONITOR:
            effects += memory.nodes.monitor(at, memory.writes)
            for op in memory.nodes.collect_orphans(at):
                effects += self._propose(at, memory, op)
            memory.notifications.detach_volumes(at.now_us)
            effects.append(SetTimer(MONITOR, self.settings.monitor_us))
        elif name.startswith((SILENT, DUE)):
            node = name.removeprefix(SILENT).removeprefix(DUE)
            memory.nodes.tainted[node] = None
            for op in memory.nodes.writes_for(at, node):
                effects += self._propose(at, memory, op)
        elif name == WORK:
            memory.work.enqueue_due(at.now_us, at.cause)
        return effects + self._process_pending(at, memory)

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        """Handle a request from a kubelet or api1. A stopped control plane does not reply."""
        memory = self.memory
        self._record_cause(at)
        if memory is None or not self._is_running:
            return []
        if type(message) is KubeletSync:
            memory.record_usage(message)
            return [memory.notifications.assignment(message.node)]
        if type(message) is ClientRequest:
            return self._renew(at, memory, sender, message.request)
        if type(message) is JobsWatched:
            return memory.notifications.on_watch(sender, message)
        return []

    def _renew(self, at: Moment, memory: LeaderState, sender: NodeId, request: Request) -> list[Effect]:
        """Renew a lease in memory. Nothing is lost with the leader, since the next one restarts every grace period."""
        op: RenewLease = request.op
        lease = self.store.leases.get(op.node)
        if lease is None:
            return [Send(sender, ClientReply(request.client, request.number, "failed", ballot=memory.ballot))]
        memory.nodes.on_change(at, replace(lease, spec=replace(lease.spec, renew_time=op.at_us)))
        reply = Send(sender, ClientReply(request.client, request.number, "ok", ballot=memory.ballot))
        return [Emit(LeaseRenewed(op.node, self.node), (reply,)), *self._process_pending(at, memory)]

    def _record_cause(self, at: Moment) -> None:
        """Record the latest log entry that has a number. The entry of a timer that just fired has none yet."""
        if type(at.cause) is int:
            self.last_cause = at.cause

    # Store events

    def _dispatch_change(self, memory: LeaderState, at: Moment, kind: str, key: str) -> None:
        """Dispatch the old and new version of a stored or deleted object to every component."""
        known = memory.last_seen.setdefault(kind, {})
        old, new = known.get(key), self.store.get(kind, key)
        if old is new:
            return  # several writes were applied together, and the latest was already dispatched
        if new is None:
            del known[key]
        else:
            known[key] = new
        memory.nodes.on_change(at, new)
        if new is None and kind == Node.KIND:
            memory.nodes.lifecycle.forget(key)
        # A pod can be deleted and created again by writes that are applied together.
        if new is None or (type(old) is Pod and old.metadata.uid != new.metadata.uid):
            memory.driver.on_deleted(at, kind, key)
        if new is not None:
            memory.driver.on_stored(at, kind, key)
        memory.notifications.on_change(old, new)
        memory.pod_counts.on_change(old, new)
        memory.lost_pods.on_change(old, new)
        memory.provisioner.on_change(new)
        memory.work.on_change(self.store, kind, old, new, at.cause)
        if type(new) is Pod and new.status.phase == FAILED and not (type(old) is Pod and old.finished):
            memory.work.on_pod_failed(self.store, new, at.now_us)

    def _write_applied(self, memory: LeaderState, at: Moment, op: Operation, outcome: Outcome) -> None:
        """Complete an in-flight write of this leader that has been applied."""
        if getattr(op, "ballot", None) != memory.ballot:
            return
        item, ok = memory.writes.complete(op), outcome.status == "ok"
        if type(op) is BindPod:
            memory.driver.on_binding_applied(at, op, ok)
        if item is not None:
            memory.work.on_write_done(item, ok, bool(outcome.events), at.cause, at.now_us)

    # Processing

    def _process_pending(self, at: Moment, memory: LeaderState) -> list[Effect]:
        """Process all pending work that is ready, and set timers for the rest."""
        if not self._is_running:
            return []
        effects: list[Effect] = []
        for name in memory.nodes.dirty:
            for op in memory.nodes.writes_for(at, name):
                effects += self._propose(at, memory, op)
        memory.nodes.dirty.clear()
        for item, cause in memory.work.ready(at.now_us):
            effects += self._reconcile(at, memory, item, cause)
        for op, cause in memory.driver.schedule_batch(at):
            effects += self._propose(at, memory, op, cause)
        effects += memory.nodes.timers(at)
        effects += memory.notifications.take()
        effects += memory.provisioner.take()
        ready_us, wake_us = memory.driver.next_us(), memory.work.next_us()
        if ready_us is not None:
            effects.append(SetTimer(SCHEDULE, max(1, ready_us - at.now_us)))
        if wake_us is not None:
            effects.append(SetTimer(WORK, max(1, wake_us - at.now_us)))
        return effects

    def _reconcile(self, at: Moment, memory: LeaderState, item: Item, cause: int) -> list[Effect]:
        """Reconcile one work queue item and propose its writes."""
        name, key = item
        own = memory.controller_state.setdefault(name, {})
        ctx = ReconcileContext(
            self.store,
            at.wall_us,
            at.now_us,
            self.settings,
            own,
            memory.usage,
            memory.pod_counts,
            memory.lost_pods,
        )
        plan = memory.work.controllers[name].reconcile(ctx, key)
        proposals: list[Effect] = []
        written: dict[str, None] = {}
        for op in plan.writes:
            if type(op) is UpdateStatus:
                if f"{op.kind}/{op.key}" in written:
                    # An earlier write in this plan changes the object's resource version, so drop the precondition.
                    op = replace(op, resource_version="")
            elif hasattr(op, "object"):
                written[f"{op.object.KIND}/{op.object.key}"] = None
            proposals += self._propose(at, memory, op, cause, item)
        # Convert to a duration, as Kubernetes work queues do, so that a wall clock step cannot delay it.
        wake_us = None if plan.wake_us is None else at.now_us + max(MS, plan.wake_us - at.wall_us)
        memory.work.on_reconciled(item, len(proposals), wake_us, plan.visited, at.now_us)
        return proposals

    def _propose(
        self,
        at: Moment,
        memory: LeaderState,
        op: Operation,
        because: int | None = None,
        item: Item | None = None,
    ) -> list[Effect]:
        """Propose a write, unless an equivalent one is in flight."""
        op = replace(op, ballot=memory.ballot)
        if type(op) is ForgetNode:
            op = replace(op, before=self.last_cause)
        return [Propose(op, because)] if memory.writes.send(op, item) else []


__all__ = ["RESUME", "TIMERS", "Applied", "ControlPlane", "is_renewal"]
