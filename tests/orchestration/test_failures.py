"""Under crashes, partitions and leader changes, work completes exactly once and pods are not moved needlessly."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from app.orchestration.kubelet import Capacity
from app.orchestration.protocol.api_events import ResultReturned, SubmissionFailed
from app.orchestration.protocol.commands import Cordon, DeletePod, Uncordon
from app.orchestration.protocol.events import (
    ContainerKilled,
    ContainerLost,
    ContainerStarted,
    DisruptionBegan,
    DisruptionEnded,
    JobFinished,
    NodeReachable,
    NodeUnreachable,
    PodBound,
    PodEvicted,
    PodRejected,
    PodUnschedulable,
    ReportIgnored,
)
from app.orchestration.settings import CLASSROOM
from app.vocabulary.commands import DeleteJob, SubmitComputation, SubmitTasks
from tests.orchestration.harness import Cluster


def cluster_with(**command) -> Cluster:
    """Create a cluster that is running Job "j"."""
    cluster = Cluster()
    cluster.run(1)
    cluster.submit(SubmitTasks(name="j", **command))
    cluster.run(1)
    return cluster


def job(cluster: Cluster):
    return cluster.store.jobs["default/j"]


def busy_node(cluster: Cluster) -> str:
    return cluster.events_of(ContainerStarted)[0].node


def check_invariants(cluster: Cluster) -> None:
    """Assert the invariants: folded events match the state, no Job over-completes, and the replicas agree."""
    state, view = cluster.fold(), cluster.store.view()
    assert all(state.get(kind, {}) == table for kind, table in view.items())
    for name, process in cluster.processes.items():
        assert state["memory"][name] == process.view()
    for one in cluster.store.jobs.values():
        assert one.status.succeeded <= (one.spec.completions or 0)
    assert cluster.replicas_agree()


def test_crashed_node_is_detected_and_its_pods_replaced():
    cluster = cluster_with(count=6, duration_ms=8_000)
    victim = busy_node(cluster)
    cluster.kill(victim)
    cluster.run(30)
    assert [event.node for event in cluster.events_of(NodeUnreachable)] == [victim]
    assert [event.node for event in cluster.events_of(PodEvicted)] == [victim]
    assert job(cluster).status.completed_indexes == "0-5"
    assert job(cluster).status.failed == 0
    assert [event.condition for event in cluster.events_of(JobFinished)] == ["Complete"]
    check_invariants(cluster)


def test_restarted_node_releases_evicted_pods():
    cluster = cluster_with(count=6, duration_ms=20_000)
    victim = busy_node(cluster)
    cluster.kill(victim)
    cluster.run(15)
    assert any(pod.terminating for pod in cluster.store.pods.values())
    cluster.boot(victim)
    cluster.run(5)
    assert [event.node for event in cluster.events_of(NodeReachable)] == [victim]
    assert not any(pod.terminating for pod in cluster.store.pods.values())
    cluster.run(20)
    assert job(cluster).status.succeeded == 6
    check_invariants(cluster)


def test_quickly_restarted_node_reports_lost_containers():
    cluster = cluster_with(count=6, duration_ms=8_000)
    victim = busy_node(cluster)
    cluster.kill(victim)
    cluster.boot(victim)
    cluster.run(5)
    assert [(event.node, event.restarting) for event in cluster.events_of(ContainerLost)] == [(victim, False)]
    assert not cluster.events_of(PodEvicted)
    cluster.run(12)
    assert job(cluster).status.succeeded == 6
    assert job(cluster).status.failed == 0
    check_invariants(cluster)


def test_duplicate_completion_on_partitioned_node_counts_once():
    cluster = cluster_with(count=6, duration_ms=14_000)
    victim = busy_node(cluster)
    cluster.cut.add(victim)
    cluster.run(20)
    assert [event.node for event in cluster.events_of(PodEvicted)] == [victim]
    cluster.cut.clear()
    cluster.run(25)
    assert not any(pod.terminating for pod in cluster.store.pods.values())
    assert job(cluster).status.succeeded == 6
    assert job(cluster).status.completed_indexes == "0-5"
    check_invariants(cluster)


def test_original_finishing_first_stops_the_replacement():
    cluster = cluster_with(count=6, duration_ms=14_000)
    victim = busy_node(cluster)
    cluster.cut.add(victim)
    cluster.run(17)  # By now the original has finished and the replacement has just started.
    cluster.cut.clear()
    cluster.run(4)
    assert job(cluster).status.succeeded == 6
    assert len(cluster.events_of(ContainerKilled)) == 1
    # The evicted original is removed once the Job has counted it.
    assert job(cluster).status.completed_indexes == "0-5"
    assert [one.key for one in cluster.store.pods.values() if one.index == 0] == []
    check_invariants(cluster)


def test_partitioned_node_keeps_running_its_pods():
    cluster = cluster_with(count=6, duration_ms=60_000)
    victim = busy_node(cluster)
    cluster.cut.add(victim)
    cluster.run(30)
    assert cluster.processes[victim].running


def test_quorum_loss_moves_no_pods():
    cluster = cluster_with(count=12, duration_ms=300_000)
    placement = {pod.key: pod.spec.node_name for pod in cluster.store.pods.values()}
    cluster.has_quorum = False
    cluster.perform("s1", cluster.control.on_step_down(cluster.at()))
    cluster.run(10 * CLASSROOM.grace_us // 1_000_000)
    cluster.has_quorum = True
    cluster.new_leader()
    cluster.run(30)
    assert {pod.key: pod.spec.node_name for pod in cluster.store.pods.values()} == placement
    assert not cluster.events_of(PodEvicted)
    assert not cluster.events_of(ContainerKilled)
    check_invariants(cluster)


def test_no_eviction_when_all_nodes_are_unreachable():
    cluster = cluster_with(count=12, duration_ms=300_000)
    cluster.cut |= set(cluster.capacities)
    cluster.run(60)
    assert len(cluster.events_of(DisruptionBegan)) == 1
    assert len(cluster.events_of(NodeUnreachable)) == 6
    assert not cluster.events_of(PodEvicted)
    cluster.cut.clear()
    cluster.run(20)
    assert len(cluster.events_of(DisruptionEnded)) == 1
    assert len(cluster.events_of(NodeReachable)) == 6
    assert not cluster.events_of(PodEvicted)
    check_invariants(cluster)


def test_node_still_unreachable_after_full_disruption_is_evicted():
    cluster = cluster_with(count=12, duration_ms=300_000)
    cluster.cut |= set(cluster.capacities)
    cluster.run(60)
    cluster.cut = {"c3"}
    cluster.run(60)
    assert {event.node for event in cluster.events_of(PodEvicted)} == {"c3"}
    check_invariants(cluster)


def test_new_leader_resumes_the_job():
    cluster = cluster_with(count=30, duration_ms=6_000)
    for _ in range(8):
        cluster.new_leader()
        cluster.run(0.4)
    cluster.run(40)
    assert job(cluster).status.completed_indexes == "0-29"
    started = [event.pod for event in cluster.events_of(ContainerStarted)]
    assert len(started) == len(set(started)) == 30
    check_invariants(cluster)


@pytest.mark.sweep
@pytest.mark.parametrize("when", [0.0, 0.002, 0.004, 0.006, 0.01, 1.5, 4.0])
def test_job_survives_leader_change_at_any_time(when):
    cluster = Cluster()
    cluster.run(1)
    cluster.submit(SubmitTasks(count=8, name="j", duration_ms=3_000))
    cluster.run(when)
    cluster.new_leader()
    cluster.run(20)
    assert job(cluster).status.completed_indexes == "0-7"
    assert len(cluster.events_of(PodBound)) == 8
    check_invariants(cluster)


@pytest.mark.sweep
@pytest.mark.parametrize("what", ["primes", "pi", "word-count"])
def test_computation_result_is_unaffected_by_faults(what):
    text = "the quick brown fox jumps over the lazy dog " * 60
    size = 0 if what == "word-count" else 60_000
    results = []
    for disturbed in (False, True):
        cluster = Cluster()
        cluster.run(1)
        pieces = 8 if disturbed else 1
        cluster.submit(
            SubmitComputation(what=what, size=size, text=text if not size else "", pieces=pieces, name="j")
        )
        cluster.run(3)
        if disturbed:
            cluster.kill("c1")
            cluster.cut.add("c2")
            cluster.run(2)
            cluster.new_leader()
            cluster.kill("c3")
            cluster.boot("c3")
        cluster.run(60)
        assert len(cluster.events_of(ResultReturned)) == 1
        results.append(cluster.events_of(ResultReturned)[0].answer)
        check_invariants(cluster)
    assert results[0] == results[1]


def test_result_is_delivered_after_api1_restarts():
    cluster = Cluster()
    cluster.run(1)
    cluster.submit(SubmitComputation(what="primes", size=10_000, pieces=4))
    cluster.run(2)
    cluster.kill("api1")
    cluster.run(12)
    cluster.boot("api1")
    cluster.run(8)
    assert [event.answer for event in cluster.events_of(ResultReturned)] == [
        {"primes": 1_229, "upto": 10_000}
    ]
    assert not [key for key in cluster.disks["api1"] if key.startswith("awaited/")]


def test_unschedulable_pod_reports_why_and_runs_on_a_new_node():
    cluster = cluster_with(count=1, cpu_milli=9_000)
    unschedulable = cluster.events_of(PodUnschedulable)[0]
    assert unschedulable.message == (
        "0/6 nodes are available: 6 Insufficient cpu."
        " preemption: 0/6 nodes are available: 6 No preemption victims found for incoming pod."
    )
    assert unschedulable.attempt is not None
    assert unschedulable.attempt["rows"][0] == ("c1", {"NodeResourcesFit": ("Insufficient cpu",)}, {}, 0)
    cluster.run(10)
    assert len(cluster.events_of(PodUnschedulable)) == 1, "reported once while the reason is unchanged"
    cluster.capacities["c9"] = Capacity(16_000, 8_192)
    cluster.boot("c9")
    cluster.run(3)
    assert [event.node for event in cluster.events_of(PodBound)] == ["c9"]


def test_queue_drains_in_the_order_of_priority():
    cluster = cluster_with(count=6, cpu_milli=4_000, duration_ms=4_000, priority=10)
    cluster.submit(SubmitTasks(count=6, name="low", cpu_milli=4_000, duration_ms=2_000))
    cluster.run(0.5)
    cluster.submit(SubmitTasks(count=6, name="high", cpu_milli=4_000, duration_ms=2_000, priority=10))
    cluster.run(30)
    order = [event.pod.rsplit("-", 1)[0] for event in cluster.events_of(PodBound)]
    assert order == ["default/j"] * 6 + ["default/high"] * 6 + ["default/low"] * 6


def test_cordoned_node_gets_nothing_until_uncordoned():
    cluster = Cluster()
    cluster.run(1)
    for name in list(cluster.capacities)[1:]:
        cluster.submit(Cordon(name))
    cluster.run(1)
    cluster.submit(SubmitTasks(count=4, name="j", cpu_milli=2_000, duration_ms=30_000))
    cluster.run(2)
    assert {event.node for event in cluster.events_of(PodBound)} == {"c1"}
    assert cluster.events_of(PodUnschedulable)[0].message.startswith(
        "0/6 nodes are available: 1 Insufficient cpu, 5 node(s) were unschedulable."
    )
    cluster.submit(Uncordon("c2"))
    cluster.run(4)
    assert {event.node for event in cluster.events_of(PodBound)} == {"c1", "c2"}


def test_deleted_job_stops_its_pods():
    cluster = cluster_with(count=6, duration_ms=30_000)
    cluster.submit(DeleteJob("j"))
    cluster.run(2)
    assert not cluster.store.pods
    assert not cluster.store.jobs
    assert len(cluster.events_of(ContainerKilled)) == 6
    check_invariants(cluster)


def test_deleted_pod_is_replaced_by_its_job():
    cluster = cluster_with(count=2, duration_ms=5_000)
    cluster.submit(DeletePod("j-1"))
    cluster.run(10)
    assert job(cluster).status.completed_indexes == "0,1"
    assert len(cluster.events_of(ContainerStarted)) == 3


def test_duplicate_job_name_fails_with_already_exists():
    cluster = cluster_with(count=1)
    cluster.submit(SubmitTasks(count=1, name="j"))
    cluster.run(1)
    assert [event.why for event in cluster.events_of(SubmissionFailed)] == ["AlreadyExists"]


def test_kubelet_rejects_pod_that_does_not_fit_and_job_retries():
    """Make the scheduler believe that the node is larger than it is."""
    cluster = Cluster({"c1": Capacity(4_000, 8_192)})
    cluster.run(1)
    node = cluster.store.nodes["c1"]
    status = replace(node.status, allocatable={**node.status.allocatable, "cpu": "8"})
    memory = cluster.control.memory
    assert memory is not None
    memory.driver.cache.set_node(replace(node, status=status))
    cluster.submit(SubmitTasks(count=3, name="j", cpu_milli=2_000, duration_ms=3_000))
    cluster.run(0.2)
    assert {event.reason for event in cluster.events_of(PodRejected)} == {"OutOfcpu"}
    assert cluster.events_of(PodRejected)[0].message == (
        "Node didn't have enough resource: cpu, requested: 2000, used: 4000, capacity: 4000"
    )
    rejected = cluster.store.pods[cluster.events_of(PodRejected)[0].pod].status
    assert ("Ready", "False") in [(condition.type, condition.status) for condition in rejected.conditions]
    memory.driver.cache.set_node(node)
    cluster.run(20)
    assert job(cluster).status.completed_indexes == "0-2"
    assert job(cluster).status.failed == 0


def test_report_for_garbage_collected_pod_is_ignored():
    cluster = Cluster(settings=replace(CLASSROOM, pod_gc_us=5_000_000))
    cluster.run(1)
    cluster.submit(SubmitTasks(name="j", count=6, duration_ms=12_000))
    cluster.run(1)
    victim = busy_node(cluster)
    cluster.cut.add(victim)
    cluster.run(40)
    assert job(cluster).status.succeeded == 6
    cluster.cut.clear()
    cluster.run(10)
    assert job(cluster).status.succeeded == 6
    assert {event.why for event in cluster.events_of(ReportIgnored)} <= {"gone"}
    assert cluster.events_of(ReportIgnored)
    check_invariants(cluster)
