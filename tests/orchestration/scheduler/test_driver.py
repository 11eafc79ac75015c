"""The scheduler driver: store writes, Reserve and Permit, queueing hints and attempt records."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.pod import Pod, SchedulingGate
from app.orchestration.protocol.commands import Cordon, Uncordon
from app.orchestration.protocol.events import ObjectDeleted, ObjectStored, entity_id
from app.orchestration.protocol.operations import (
    Attempt,
    BindPod,
    CreateObject,
    MarkUnschedulable,
    RegisterNode,
    UpdateObject,
)
from app.orchestration.scheduler.configuration import Configuration, default_profile
from app.orchestration.scheduler.driver import SchedulerDriver
from app.orchestration.scheduler.framework import Code, CycleState, Status
from app.orchestration.scheduler.node_info import PodInfo
from app.orchestration.scheduler.profile import Profile
from app.orchestration.settings import DATACENTER
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Moment, Operation
from app.vocabulary.ids import SECOND, Ballot
from app.vocabulary.replicated import Outcome, Request
from tests.orchestration.scheduler.builders import pod_object
from tests.orchestration.store_log import write_of

BALLOT = Ballot(1, "s1")


class RecordingPlugin:
    """A Reserve, Permit and PostBind plugin that records its calls."""

    name = "Guard"

    def __init__(self, answer: Status | None = None, reserve: Status | None = None) -> None:
        self.answer = answer
        self.reserve_answer = reserve
        self.calls: list[str] = []

    def reserve(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        self.calls.append(f"reserve {node}")
        return self.reserve_answer

    def unreserve(self, state: CycleState, pod: PodInfo, node: str) -> None:
        self.calls.append(f"unreserve {node}")

    def permit(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        self.calls.append(f"permit {node}")
        return self.answer

    def post_bind(self, state: CycleState, pod: PodInfo, node: str) -> None:
        self.calls.append(f"post-bind {node}")


class DriverHarness:
    """An object store and a scheduler driver that watches it."""

    def __init__(self, guard: RecordingPlugin | None = None) -> None:
        self.store = ObjectStore()
        self.store.on_leader_started(BALLOT)
        self.now_us, self.slot = 0, 0
        plain = default_profile()
        points: dict[str, Any] = dict(plain.points)
        if guard is not None:
            points |= dict.fromkeys(("reserve", "permit", "postBind"), (guard,))
        profile = Profile(plain.name, points, plain.weights)
        self.driver = SchedulerDriver(self.store, DATACENTER, Configuration({profile.name: profile}), BALLOT)
        self.driver.start(self.at())

    def at(self) -> Moment:
        return Moment(self.now_us, 7, self.now_us)

    def apply(self, op: Operation) -> Outcome:
        self.slot += 1
        outcome = self.store.apply(self.slot, Request("", 0, op))
        for event in outcome.events:
            if isinstance(event, ObjectStored | ObjectDeleted):
                kind, key = event.kind, entity_id(event.namespace, event.name)
                deleted = type(event) is ObjectDeleted
                (self.driver.on_deleted if deleted else self.driver.on_stored)(self.at(), kind, key)
        if type(op) is BindPod:
            self.driver.on_binding_applied(self.at(), op, outcome.status == "ok")
        return outcome

    def schedule_batch(self) -> list[Operation]:
        writes = [op for op, _ in self.driver.schedule_batch(self.at())]
        for op in writes:
            self.apply(op)
        return writes

    def node(self, name: str = "c1", cpu: str = "4") -> None:
        self.apply(RegisterNode(name, {"cpu": cpu, "memory": "8Gi", "pods": "110"}, {}, self.now_us))

    def pod(self, name: str = "p", cpu: int = 1_000, **more: Any) -> None:
        created = pod_object(cpu, 0, name, **more)
        self.apply(CreateObject(replace(created, metadata=replace(created.metadata, uid="")), self.now_us))

    def attempts(self, name: str = "p") -> tuple[Attempt, ...]:
        return self.store.attempts[f"default/{name}"]

    def stored(self, name: str = "p") -> Pod:
        return self.store.pods[f"default/{name}"]


def test_pod_is_bound_and_attempt_is_recorded():
    harness = DriverHarness()
    harness.node()
    harness.pod()
    (bind,) = harness.schedule_batch()
    assert isinstance(bind, BindPod)
    assert harness.stored().spec.node_name == "c1"
    (attempt,) = harness.attempts()
    assert (attempt.attempt, attempt.node, attempt.feasible, attempt.profile) == (
        1,
        "c1",
        1,
        "default-scheduler",
    )
    assert attempt.rows[0][0] == "c1"


def test_repeated_attempts_are_recorded_without_duplicate_rows():
    harness = DriverHarness()
    harness.node(cpu="1")
    harness.pod(cpu=2_000)
    (mark,) = harness.schedule_batch()
    assert isinstance(mark, MarkUnschedulable)
    for _ in range(12):
        harness.now_us += 400 * SECOND
        harness.schedule_batch()
    attempts = harness.attempts()
    assert [one.attempt for one in attempts] == list(range(4, 14)), "the newest ten"
    assert {one.message for one in attempts} == {mark.message}
    assert [bool(one.rows) for one in attempts].count(True) <= 2, (
        "written again only when the first had left the ring"
    )
    assert all(one.same_as for one in attempts if not one.rows)
    assert attempts[-1].woke == ("UnschedulableTimeout",)
    assert attempts[-1].waited_us == 12 * 400 * SECOND


def test_uncordon_requeues_the_pod():
    harness = DriverHarness()
    harness.node()
    harness.apply(write_of(Cordon("c1")))
    harness.pod()
    assert isinstance(harness.schedule_batch()[0], MarkUnschedulable)
    harness.now_us = 5 * SECOND
    assert harness.schedule_batch() == []
    harness.apply(write_of(Uncordon("c1")))
    assert isinstance(harness.schedule_batch()[0], BindPod)
    assert harness.attempts()[-1].woke == ("NodeTaintChange: NodeUnschedulable",)


def test_permit_holds_a_pod_until_allowed():
    guard = RecordingPlugin(Status(Code.WAIT, timeout_us=60 * SECOND))
    harness = DriverHarness(guard)
    harness.node()
    harness.pod()
    assert harness.schedule_batch() == []
    assert harness.driver.cache.node_of == {"default/p": "c1"}, "the pod is assumed on the node"
    assert harness.driver.next_us() == 60 * SECOND
    ((bind, cause),) = harness.driver.allow(harness.at(), "default/p", "Guard")
    assert cause == 7
    harness.apply(bind)
    assert guard.calls == ["reserve c1", "permit c1", "post-bind c1"]
    assert harness.stored().spec.node_name == "c1"


def test_permit_timeout_rolls_back_the_reservation():
    guard = RecordingPlugin(Status(Code.WAIT, timeout_us=60 * SECOND))
    harness = DriverHarness(guard)
    harness.node()
    harness.pod()
    harness.schedule_batch()
    harness.now_us = 60 * SECOND
    mark = harness.schedule_batch()[0]
    assert isinstance(mark, MarkUnschedulable)
    assert mark.message == "rejected due to timeout after waiting at plugin Guard"
    assert guard.calls[:3] == ["reserve c1", "permit c1", "unreserve c1"]
    assert harness.driver.cache.node_of == {}


def test_failed_reserve_is_rolled_back():
    guard = RecordingPlugin(reserve=Status(Code.UNSCHEDULABLE, ("no license left",)))
    harness = DriverHarness(guard)
    harness.node()
    harness.pod()
    (mark,) = harness.schedule_batch()
    assert isinstance(mark, MarkUnschedulable)
    assert mark.message == "no license left"
    assert guard.calls == ["reserve c1", "unreserve c1"]
    assert harness.attempts()[-1].node == ""


def test_failed_binding_requeues_the_pod():
    guard = RecordingPlugin()
    harness = DriverHarness(guard)
    harness.node()
    harness.pod()
    ((bind, _),) = harness.driver.schedule_batch(harness.at())
    assert isinstance(bind, BindPod)
    harness.driver.on_binding_applied(harness.at(), bind, False)
    assert guard.calls[-1] == "unreserve c1"
    assert isinstance(harness.schedule_batch()[0], BindPod)
    assert harness.stored().spec.node_name == "c1"


def test_pod_of_an_unknown_scheduler_is_ignored():
    harness = DriverHarness()
    harness.node()
    harness.pod(spec={"scheduler_name": "someone-else"})
    assert harness.schedule_batch() == []


def test_new_driver_continues_attempt_numbers():
    harness = DriverHarness()
    harness.node(cpu="1")
    harness.pod(cpu=2_000)
    harness.schedule_batch()
    harness.driver = SchedulerDriver(harness.store, DATACENTER, harness.driver.configuration, BALLOT)
    harness.driver.start(harness.at())
    harness.schedule_batch()
    assert [one.attempt for one in harness.attempts()] == [1, 2]


def test_gated_pod_is_marked_once_and_bound_when_ungated():
    harness = DriverHarness()
    harness.node()
    harness.pod(spec={"scheduling_gates": (SchedulingGate("x"),)})
    (mark,) = harness.schedule_batch()
    assert isinstance(mark, MarkUnschedulable)
    assert (mark.reason, mark.attempt) == ("SchedulingGated", None)
    condition = condition_of(harness.stored().status.conditions, "PodScheduled")
    assert condition is not None
    assert condition.reason == "SchedulingGated"
    assert harness.schedule_batch() == []
    stored = harness.stored()
    harness.apply(UpdateObject(replace(stored, spec=replace(stored.spec, scheduling_gates=())), 5))
    assert isinstance(harness.schedule_batch()[0], BindPod)
