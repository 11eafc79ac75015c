"""The object store as a state machine: compare-and-set, ballots, retention limits and replicas."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from app.orchestration.objects.job import COMPLETE, Job, JobSpec, JobStatus
from app.orchestration.objects.meta import JOB_TRACKING, Condition, ObjectMeta, OwnerReference
from app.orchestration.objects.pod import Container, Pod, PodSpec, PodStatus, PodTemplate
from app.orchestration.protocol.commands import Cordon
from app.orchestration.protocol.events import (
    ObjectDeleted,
    ObjectStored,
    PodBound,
    ReportIgnored,
    WriteSuperseded,
)
from app.orchestration.protocol.operations import (
    Attempt,
    BindPod,
    CreateObject,
    DeleteObject,
    ForgetNode,
    MarkUnschedulable,
    RegisterNode,
    ReleasePod,
    RenewLease,
    ReportPod,
    UpdateJob,
    UpdateNode,
)
from app.orchestration.store import OPERATIONS, ObjectStore
from app.orchestration.store.steps import Steps
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import Request
from tests.orchestration.store_log import write_of

SPEC = PodSpec((Container("main"),), restart_policy="Never")
OLD, NEW = Ballot(1, "s1"), Ballot(2, "s2")
ATTEMPT = Attempt(1, 0, (1, "s1"), "default-scheduler", "c1", "", 1, 1)


class Log:
    """Applies operations to a store, one per slot."""

    def __init__(self, **limits: Any) -> None:
        self.store = ObjectStore(**limits)
        self.slot = 0

    def apply(self, op):
        self.slot += 1
        return self.store.apply(self.slot, Request("", 0, op))

    def pod(self, name: str, **metadata) -> str:
        self.apply(CreateObject(Pod(ObjectMeta(name, "default", **metadata), SPEC), 0))
        return f"default/{name}"

    def bound(self, name: str, node: str = "c1", **metadata) -> str:
        self.apply(RegisterNode(node, {"cpu": "4"}, {}, 0))
        key = self.pod(name, **metadata)
        assert self.apply(self.bind(key, node)).status == "ok"
        return key

    def bind(self, key: str, node: str = "c1", ballot: Ballot = OLD) -> BindPod:
        return BindPod(key, self.version(key), node, 0, ballot, ATTEMPT)

    def version(self, key: str) -> str:
        return self.store.pods[key].metadata.resource_version

    def report(self, key: str, phase: str, node: str = "c1", uid: str | None = None):
        known = self.store.pods.get(key)
        uid = uid if uid is not None else known.metadata.uid if known else ""
        return self.apply(ReportPod(key, uid, node, PodStatus(phase), 0))

    def job(self, name: str, **metadata) -> Job:
        job = Job(ObjectMeta(name, "default", **metadata), JobSpec(PodTemplate(SPEC), 1, 1))
        self.apply(CreateObject(job, 0))
        return self.store.jobs[f"default/{name}"]

    def owned(self, job: Job, name: str, **metadata) -> str:
        owner = OwnerReference("Job", job.metadata.name, job.metadata.uid)
        return self.bound(name, owner_references=(owner,), finalizers=(JOB_TRACKING,), **metadata)


def test_create_with_the_same_uid_is_idempotent():
    log = Log()
    pod = Pod(ObjectMeta("a", "default", uid="u"), SPEC)
    first = log.apply(CreateObject(pod, 0))
    again = log.apply(CreateObject(pod, 5))
    assert (again.status, again.result, again.events) == ("ok", first.result, ())
    other = log.apply(CreateObject(replace(pod, metadata=ObjectMeta("a", "default", uid="v")), 0))
    message = 'pods "a" already exists'
    assert (other.status, other.result) == ("failed", {"why": "AlreadyExists", "message": message})


def test_generated_names_are_unique_and_stable_per_uid():
    log = Log()
    log.job("job-1")
    created = Job(ObjectMeta("", "default", uid="u", generate_name="job-"), JobSpec(PodTemplate(SPEC), 1, 1))
    assert log.apply(CreateObject(created, 0)).result == {
        "key": "default/job-2",
        "uid": "u",
        "did": "created",
    }
    assert log.apply(CreateObject(created, 0)).result == {
        "key": "default/job-2",
        "uid": "u",
        "did": "created",
    }
    assert list(log.store.jobs) == ["default/job-1", "default/job-2"]


def test_bind_compares_and_sets():
    log = Log()
    log.apply(RegisterNode("c1", {"cpu": "4"}, {}, 0))
    key = log.pod("a")
    stale = log.bind(key)
    log.apply(
        MarkUnschedulable(key, log.version(key), "0/1 nodes are available: 1 Insufficient cpu.", 0, OLD)
    )
    assert log.apply(stale).status == "failed", "somebody wrote the pod meanwhile"
    good = log.apply(log.bind(key))
    assert good.status == "ok"
    assert PodBound in [type(event) for event in good.events]
    assert log.apply(log.bind(key)).status == "failed", "bound already"
    assert log.apply(log.bind(log.pod("b"), "nowhere")).status == "failed"
    condition = log.store.pods[key].status.conditions[0]
    assert (condition.type, condition.status) == ("PodScheduled", "True")


@pytest.mark.parametrize(
    "write",
    [
        lambda log, key: log.bind(key, ballot=OLD),
        lambda log, key: MarkUnschedulable(key, log.version(key), "x", 0, OLD),
        lambda log, key: DeleteObject("Pod", key, 0, "Evicted", ballot=OLD),
        lambda log, key: CreateObject(Pod(ObjectMeta("b", "default"), SPEC), 0, ballot=OLD),
        lambda log, key: UpdateJob(
            "default/j", log.store.jobs["default/j"].metadata.resource_version, JobStatus(1, 0, 0), (), 0, OLD
        ),
        lambda log, key: UpdateNode(
            "c1", log.store.nodes["c1"].metadata.resource_version, "Unknown", "x", (), 0, OLD
        ),
    ],
    ids=["bind", "unschedulable", "evict", "create", "job status", "node status"],
)
def test_write_from_a_stale_leader_is_superseded(write):
    log = Log()
    log.apply(RegisterNode("c1", {"cpu": "4"}, {}, 0))
    log.job("j")
    key = log.pod("a")
    op = write(log, key)
    before = log.store.snapshot()
    log.store.on_leader_started(NEW)
    outcome = log.apply(op)
    assert outcome.status == "superseded"
    assert outcome.events == (WriteSuperseded(op.label(), "1.s1", "2.s2"),)
    assert log.store.snapshot()[2:] == before[2:]
    assert log.store.revision == before[0]


def test_write_from_the_current_leader_is_applied():
    log = Log()
    log.store.on_leader_started(OLD)
    log.store.on_leader_started(NEW)
    log.apply(RegisterNode("c1", {"cpu": "4"}, {}, 0))
    assert log.apply(log.bind(log.pod("a"), ballot=NEW)).status == "ok"


@pytest.mark.parametrize(
    ("arrange", "reason"),
    [
        pytest.param(
            lambda log, key: log.report(key, "Running", uid="other"),
            "gone",
            id="another uid: pod was recreated",
        ),
        pytest.param(lambda log, key: log.report("default/none", "Running"), "gone", id="no such pod"),
        pytest.param(
            lambda log, key: log.report(key, "Running", node="c2"), "elsewhere", id="another node's"
        ),
        pytest.param(
            lambda log, key: (log.report(key, "Succeeded"), log.report(key, "Failed"))[1],
            "finished",
            id="second end",
        ),
    ],
)
def test_ignored_status_reports_emit_an_event(arrange, reason):
    log = Log()
    outcome = arrange(log, log.bound("a"))
    assert outcome.status == "failed"
    assert [event.why for event in outcome.events if type(event) is ReportIgnored] == [reason]


def test_deleting_a_bound_pod_waits_for_the_kubelet():
    log = Log()
    key = log.bound("a")
    log.apply(DeleteObject("Pod", key, 7))
    assert log.store.pods[key].metadata.deletion_timestamp == 7
    uid = log.store.pods[key].metadata.uid
    assert log.apply(ReleasePod(key, uid, "c2", 8)).status == "failed"
    outcome = log.apply(ReleasePod(key, uid, "c1", 8))
    assert key not in log.store.pods
    assert [type(event) for event in outcome.events] == [ObjectDeleted]
    assert outcome.events[0].placed


def test_deleting_an_unbound_pod_is_immediate():
    log = Log()
    key = log.pod("a")
    log.apply(DeleteObject("Pod", key, 7))
    assert not log.store.pods


def test_forced_deletion_is_immediate():
    log = Log()
    key = log.bound("a")
    log.apply(DeleteObject("Pod", key, 7))
    log.apply(DeleteObject("Pod", key, 9, "Abandoned", force=True))
    assert key not in log.store.pods


def test_deleting_a_job_deletes_its_pods():
    log = Log()
    job = log.job("j")
    running, done = log.owned(job, "j-0"), log.owned(job, "j-1")
    log.report(done, "Succeeded")
    log.apply(DeleteObject("Job", job.key, 5))
    assert log.store.pods[running].terminating
    assert done not in log.store.pods
    assert job.key not in log.store.jobs
    assert (
        log.apply(
            CreateObject(
                Pod(
                    ObjectMeta(
                        "j-2", "default", owner_references=(OwnerReference("Job", "j", job.metadata.uid),)
                    ),
                    SPEC,
                ),
                6,
            )
        ).status
        == "failed"
    )


def test_counting_a_pod_removes_its_finalizer_once():
    log = Log()
    job = log.job("j")
    key = log.owned(job, "j-0")
    log.report(key, "Succeeded")
    version = log.store.jobs[job.key].metadata.resource_version
    count = UpdateJob(job.key, version, JobStatus(0, 1, 0), (key,), 0, OLD)
    assert log.apply(count).status == "ok"
    assert log.store.pods[key].metadata.finalizers == ()
    assert log.apply(count).status == "failed", "the job was written: what was computed before is out of date"


def test_finished_pod_limit_spares_uncounted_pods():
    log = Log(finished_pods=2)
    job = log.job("j")
    uncounted = log.owned(job, "j-0")
    log.report(uncounted, "Succeeded")
    for name in "abcd":
        log.report(log.bound(name), "Succeeded")
    assert sorted(log.store.pods) == ["default/d", uncounted]
    assert sorted(log.store.attempts) == ["default/d", uncounted]


def test_finished_jobs_are_limited():
    log = Log(finished_jobs=2)
    for name in "abc":
        job = log.job(name)
        complete = JobStatus(0, 1, 0, conditions=(Condition(COMPLETE, "True"),))
        log.apply(UpdateJob(job.key, job.metadata.resource_version, complete, (), 0, OLD))
    assert list(log.store.jobs) == ["default/b", "default/c"]


def test_pods_that_end_after_their_job_are_not_held_for_counting():
    log = Log()
    job = log.job("j")
    key = log.owned(job, "j-0")
    complete = JobStatus(0, 1, 0, conditions=(Condition(COMPLETE, "True"),))
    log.apply(UpdateJob(job.key, job.metadata.resource_version, complete, (), 0, OLD))
    log.report(key, "Succeeded")
    assert key not in log.store.pods, "it terminated, and nothing holds it any more"


def test_lease_needs_a_registered_node():
    log = Log()
    assert log.apply(RenewLease("c1", 5)).status == "failed"
    log.apply(RegisterNode("c1", {"cpu": "4"}, {}, 1))
    log.apply(RenewLease("c1", 5))
    assert log.store.leases["c1"].spec.renew_time == 5


def test_cordon_is_idempotent():
    log = Log()
    log.apply(RegisterNode("c1", {"cpu": "4"}, {}, 1))
    assert log.apply(write_of(Cordon("c1"))).events
    assert not log.apply(write_of(Cordon("c1"))).events
    assert log.apply(write_of(Cordon("c9"))).status == "failed"


def test_restored_store_behaves_like_the_original():
    log = Log()
    job = log.job("j")
    key = log.owned(job, "j-0")
    log.apply(write_of(Cordon("c1")))
    replica = ObjectStore()
    replica.restore(log.store.snapshot())
    assert replica.view() == log.store.view()
    for op in (
        ReportPod(key, log.store.pods[key].metadata.uid, "c1", PodStatus("Succeeded"), 0),
        DeleteObject("Job", job.key, 5),
        CreateObject(
            Job(ObjectMeta("", "default", generate_name="job-"), JobSpec(PodTemplate(SPEC), 1, 1)), 3
        ),
    ):
        request = Request("", 0, op)
        assert replica.apply(99, request) == log.store.apply(99, request)
    assert replica.snapshot() == log.store.snapshot()


def test_a_snapshot_does_not_change_with_the_store():
    log = Log()
    log.pod("a")
    snapshot = log.store.snapshot()
    log.apply(DeleteObject("Pod", "default/a", 5))
    replica = ObjectStore()
    replica.restore(snapshot)
    assert list(replica.pods) == ["default/a"]


def test_every_operation_has_a_unique_tag_and_a_handler():
    tags = [op.__struct_config__.tag for op in OPERATIONS]
    assert len(set(tags)) == len(tags) == len(ObjectStore._APPLY)


def test_stored_objects_are_plain_data():
    log = Log()
    log.bound("a")
    view = log.store.view()
    assert (
        msgspec.msgpack.decode(msgspec.msgpack.encode(view))["Pod"]["default/a"]["spec"]["nodeName"] == "c1"
    )


def test_pod_of_a_deleted_job_is_not_counted_for_a_new_job_of_the_same_name():
    """A partitioned node may finish the pod much later. For a computation, it would contribute a wrong result."""
    log = Log()
    key = log.owned(log.job("j"), "j-0")
    log.report(key, "Running")
    log.apply(DeleteObject(Job.KIND, "default/j", 0))
    later = log.job("j")
    assert log.store.pods[key].terminating
    assert log.store.pods_of(later) == []
    log.report(key, "Succeeded")
    assert key not in log.store.pods, "it terminated, and nothing holds it any more"
    new_key = log.owned(later, "j-0-r2")
    assert log.store.pods_of(later) == [log.store.pods[new_key]]


def test_pod_on_an_unknown_node_can_be_deleted():
    log = Log()
    log.apply(CreateObject(Pod(ObjectMeta("lost", "default"), replace(SPEC, node_name="nope")), 0))
    log.apply(DeleteObject(Pod.KIND, "default/lost", 0))
    assert log.store.pods == {}


def test_late_registration_of_a_removed_machine_fails():
    log = Log()
    first, second = (RegisterNode("n1", {"cpu": "4"}, {}, 0, life=incarnation) for incarnation in (40, 90))
    log.apply(first)
    log.apply(ForgetNode("n1", 0, before=60))
    assert log.apply(first).status == "failed"
    copy = ObjectStore()
    copy.restore(log.store.snapshot())
    log.store = copy
    assert log.apply(first).status == "failed", "a replica that joined knows it too"
    assert (log.store.nodes, log.store.leases) == ({}, {})
    assert log.apply(second).status == "ok"
    assert "n1" in log.store.nodes, "another machine of that name"


def test_only_recently_removed_machines_are_remembered():
    log = Log()
    for number in range(300):
        log.apply(ForgetNode(f"n{number}", 0, before=number))
    assert list(log.store.removed_machines) == [f"n{number}" for number in range(44, 300)]


def test_diverged_replica_does_not_reuse_shared_outcomes():
    steps, log = Steps(), Log()
    ahead, behind, diverged, late = (ObjectStore(steps=steps, observed=False) for _ in range(4))
    first, other = (Request("", 0, CreateObject(Pod(ObjectMeta(name, "default"), SPEC), 0)) for name in "ab")
    second = Request("", 0, DeleteObject("Pod", "default/a", 5))
    created = ahead.apply(1, first)
    assert behind.apply(1, first) is created
    assert diverged.apply(1, other) != created, "another request"
    assert late.apply(2, first) != created, "the uid depends on the slot"
    deleted = ahead.apply(2, second)
    assert diverged.apply(2, second) != deleted, "it never had that pod"
    restored = ObjectStore(steps=steps, observed=False)
    restored.restore(behind.snapshot())
    assert restored.apply(2, second) == deleted
    assert behind.apply(2, second) is deleted
    assert log.store.apply(1, first) == created, "and so does one that shares nothing"


def test_only_the_observed_replica_and_those_ahead_of_it_emit_object_contents():
    steps = Steps()
    observed, ahead, restored = (
        ObjectStore(steps=steps),
        *(ObjectStore(steps=steps, observed=False) for _ in "ab"),
    )
    restored.restore(observed.snapshot())
    first, second, third = (
        Request("", 0, CreateObject(Pod(ObjectMeta(name, "default"), SPEC), 0)) for name in "abc"
    )

    def emits_object(store, slot, request) -> list[bool]:
        return [
            bool(event.object) for event in store.apply(slot, request).events if type(event) is ObjectStored
        ]

    assert emits_object(restored, 1, first) == [False]
    assert emits_object(ahead, 1, first) == [True]
    assert emits_object(ahead, 2, second) == [True], "however far ahead it is"
    assert emits_object(observed, 1, first) == emits_object(observed, 2, second) == [True]
    assert observed.state == ahead.state
    assert emits_object(ahead, 3, second) == [], "the pod already exists"
    assert emits_object(observed, 3, third) == [True]
    assert emits_object(ahead, 4, third) == [False], "it diverged"
