"""The controller work queue: one reconcile at a time per key, retries with backoff, and wake-ups."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from msgspec.structs import replace

from app.orchestration.control_plane.plane import ControlPlane
from app.orchestration.control_plane.work_queue import GATHER_MAX_US, GATHER_US, MANY, RETRY_US, WorkQueue
from app.orchestration.controllers.base import NOTHING, Plan, ReconcileContext
from app.orchestration.kubelet import Capacity
from app.orchestration.objects.meta import KubeObject, ObjectMeta
from app.orchestration.objects.pod import Container, Pod, PodSpec, Resources
from app.orchestration.objects.replica_set import ReplicaSet
from app.orchestration.protocol.effects import Propose
from app.orchestration.protocol.operations import (
    BindPod,
    CreateObject,
    DeleteObject,
    PatchObject,
    UpdateObject,
    UpdateStatus,
)
from app.orchestration.settings import CLASSROOM
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Moment, Operation
from app.vocabulary.effects import Effect, SetTimer
from app.vocabulary.ids import MS, SECOND, Ballot
from app.vocabulary.replicated import Outcome, Request
from tests.orchestration.harness import Cluster
from tests.orchestration.store_log import replica_set

LEADER = Ballot(1, "s1")


class StubController:
    """A ReplicaSet controller that delegates to a callback and records the keys it reconciled."""

    name = "asked"
    watches: tuple[str, ...] = ("ReplicaSet",)

    def __init__(self, reconcile_fn: Callable[[ReconcileContext, ReplicaSet], Plan]) -> None:
        self.reconcile_fn = reconcile_fn
        self.reconciled_keys: list[str] = []

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        return (obj.key,)

    def reconcile(self, context: ReconcileContext, key: str) -> Plan:
        self.reconciled_keys.append(key)
        obj = context.store.replica_sets.get(key)
        return NOTHING if obj is None else self.reconcile_fn(context, obj)


class Leader:
    """A leading control plane whose proposals the test commits by hand."""

    def __init__(self, reconcile_fn: Callable[[ReconcileContext, ReplicaSet], Plan]) -> None:
        self.store = ObjectStore()
        self.pending_writes = StubController(reconcile_fn)
        self.plane = ControlPlane("s1", self.store, CLASSROOM, controllers=(self.pending_writes,))
        self.slot = 0
        self.now_us = 0
        self.wall_us = 0
        self.sent: list[Operation] = []
        self.timers: dict[str, int] = {}
        self.perform(self.plane.on_lead(self.at(), LEADER))

    def at(self) -> Moment:
        return Moment(self.now_us, 0, self.now_us + self.wall_us)

    def perform(self, effects: list[Effect]) -> None:
        for effect in effects:
            if type(effect) is Propose:
                self.sent.append(effect.op)
            elif type(effect) is SetTimer:
                self.timers[effect.name] = self.now_us + effect.after_us

    def log(self, op: Any) -> Outcome:
        """Commit and apply an operation."""
        self.slot += 1
        request = Request("", 0, op)
        outcome = self.store.apply(self.slot, request)
        self.perform(self.plane.on_applied(self.at(), [(self.slot, (request,), (outcome,))]))
        return outcome

    def next(self) -> Any:
        """Commit the control plane's oldest pending write."""
        return self.log(self.sent.pop(0))

    def wait(self) -> None:
        """Advance time until the work queue's timer fires."""
        self.now_us = self.timers["cp:work"]
        self.perform(self.plane.on_timer(self.at(), "cp:work"))


def annotate(context: ReconcileContext, obj: ReplicaSet, value: str) -> PatchObject:
    return PatchObject("ReplicaSet", obj.key, context.now_us, annotations={"seen": value})


def annotate_once(context: ReconcileContext, obj: ReplicaSet) -> Plan:
    """Annotate the ReplicaSet unless it is already annotated."""
    if "seen" in obj.metadata.annotations:
        return NOTHING
    return Plan((annotate(context, obj, "yes"),))


def test_change_is_reconciled_and_the_write_carries_the_ballot():
    leader = Leader(annotate_once)
    leader.log(CreateObject(replica_set("a"), 0))
    (op,) = leader.sent
    assert op.ballot == LEADER  # type: ignore[attr-defined]
    leader.next()
    assert leader.store.replica_sets["default/a"].metadata.annotations == {"seen": "yes"}
    assert leader.sent == []
    assert leader.pending_writes.reconciled_keys == ["default/a"] * 2, (
        "its own write triggers one more reconcile"
    )


def test_no_second_reconcile_while_writes_are_pending():
    leader = Leader(annotate_once)
    leader.log(CreateObject(replica_set("a"), 0))
    for number in range(3):
        leader.log(PatchObject("ReplicaSet", "default/a", 0, annotations={"n": str(number)}))
    assert len(leader.sent) == 1
    assert leader.pending_writes.reconciled_keys == ["default/a"]
    leader.next()
    assert leader.pending_writes.reconciled_keys == ["default/a"] * 2, "intervening changes are coalesced"


def test_new_leader_reconciles_existing_objects():
    leader = Leader(annotate_once)
    leader.plane.on_step_down(leader.at())
    leader.store.apply(1, Request("", 0, CreateObject(replica_set("a"), 0)))
    leader.perform(leader.plane.on_lead(leader.at(), Ballot(2, "s1")))
    assert len(leader.sent) == 1


def test_deletion_triggers_a_reconcile():
    leader = Leader(lambda context, obj: NOTHING)
    leader.log(CreateObject(replica_set("a"), 0))
    leader.log(DeleteObject("ReplicaSet", "default/a", 1))
    assert leader.pending_writes.reconciled_keys == ["default/a"] * 2


def test_failed_write_is_retried_with_exponential_backoff():
    def failing(context: ReconcileContext, obj: ReplicaSet) -> Plan:
        return Plan((PatchObject("ReplicaSet", "default/none", context.now_us, annotations={"a": "b"}),))

    leader = Leader(failing)
    leader.log(CreateObject(replica_set("a"), 0))
    delays = []
    for _ in range(4):
        assert leader.next().status == "failed"
        assert leader.sent == [], "not at once"
        before = leader.now_us
        leader.wait()
        delays.append(leader.now_us - before)
    assert delays == [RETRY_US, 2 * RETRY_US, 4 * RETRY_US, 8 * RETRY_US]


def test_no_op_write_does_not_loop():
    def annotate_always(context: ReconcileContext, obj: ReplicaSet) -> Plan:
        return Plan((annotate(context, obj, "yes"),))

    leader = Leader(annotate_always)
    leader.log(CreateObject(replica_set("a"), 0))
    for _ in range(3):
        if leader.sent:
            leader.next()
    assert leader.sent == []


def test_slow_write_is_not_proposed_again():
    leader = Leader(annotate_once)
    leader.log(CreateObject(replica_set("a"), 0))
    leader.sent.clear()
    leader.now_us = 3_600 * SECOND
    leader.perform(leader.plane.on_timer(leader.at(), "cp:monitor"))
    assert leader.sent == []


def test_pod_replaced_within_one_batch_frees_its_room():
    cluster = Cluster({"c1": Capacity(1_000, 1_024)})
    cluster.run(1)
    spec = PodSpec((Container("main", "task", Resources({"cpu": "1"})),))
    create = CreateObject(Pod(ObjectMeta("p", "default"), spec), 0)
    cluster.decide(Request("", 0, create))
    cluster.run(1)
    assert cluster.store.pods["default/p"].spec.node_name == "c1"
    batch = (Request("", 0, DeleteObject("Pod", "default/p", 0, force=True)), Request("", 0, create))
    outcomes = [cluster.store.apply(cluster.slot + 1, request) for request in batch]
    effects = cluster.control.on_applied(cluster.at(), [(cluster.slot + 1, batch, outcomes)])
    assert [type(effect.op) for effect in effects if type(effect) is Propose] == [BindPod]


def test_wake_up_is_unaffected_by_wall_clock_jumps():
    seen: list[int] = []

    def later(context: ReconcileContext, obj: ReplicaSet) -> Plan:
        seen.append(context.mono_us)
        return Plan(wake_us=context.now_us + 5 * SECOND) if len(seen) < 3 else NOTHING

    leader = Leader(later)
    leader.log(CreateObject(replica_set("a"), 0))
    leader.wall_us = -3_600 * SECOND
    leader.wait()
    leader.wait()
    assert seen == [0, 5 * SECOND, 10 * SECOND]


def test_wake_up_in_the_past_does_not_busy_loop():
    leader = Leader(lambda context, obj: Plan(wake_us=context.now_us - 1))
    leader.log(CreateObject(replica_set("a"), 0))
    leader.wait()
    assert leader.now_us == MS


def test_status_update_after_another_write_skips_the_version_check():
    """The earlier write changes the resource version, which cannot be known in advance."""

    def both(context: ReconcileContext, obj: ReplicaSet) -> Plan:
        if obj.status.replicas:
            return NOTHING
        metadata = replace(obj.metadata, annotations={"revision": "1"})
        status = replace(obj.status, replicas=3)
        version = obj.metadata.resource_version
        writes = (
            UpdateObject(replace(obj, metadata=metadata), context.now_us),
            UpdateStatus("ReplicaSet", obj.key, version, status, context.now_us),
        )
        return Plan(writes)

    leader = Leader(both)
    leader.log(CreateObject(replica_set("a"), 0))
    assert [leader.next().status for _ in range(2)] == ["ok", "ok"]
    assert leader.store.replica_sets["default/a"].status.replicas == 3


def test_wake_up_waits_for_pending_writes():
    queue = WorkQueue((StubController(annotate_once),))
    item = ("asked", "default/a")
    queue.on_reconciled(item, 2, 10)
    queue.enqueue_due(10, 0)
    assert queue.ready(12) == []
    queue.on_write_done(item, True, False, 0, 11)
    assert queue.ready(12) == []
    queue.on_write_done(item, True, False, 0, 12)
    assert queue.ready(12) == [(item, 0)]


def test_changes_are_batched_after_a_large_reconcile():
    queue = WorkQueue((StubController(annotate_once),))
    item = ("asked", "default/a")
    for seen, delay_us in ((MANY, 0), (300, 300 * GATHER_US), (10**6, GATHER_MAX_US)):
        queue.on_reconciled(item, 0, None, seen, 1_000)
        assert queue.next_us() is None, "nothing has changed"
        queue.dirty[item] = 7
        if delay_us:
            assert queue.ready(1_000 + delay_us - 1) == []
            assert queue.next_us() == 1_000 + delay_us
        assert queue.ready(1_000 + delay_us) == [(item, 7)]
