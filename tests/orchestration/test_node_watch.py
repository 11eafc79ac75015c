"""Unreachable and deleted nodes in a cluster: the Events reported and the effect on pods."""

from __future__ import annotations

from app.orchestration.control_plane.node_watch import has_no_execute
from app.orchestration.protocol.operations import DeleteObject
from app.vocabulary.base import Moment, Operation
from app.vocabulary.commands import SubmitTasks
from app.vocabulary.ids import SECOND
from app.vocabulary.replicated import Request
from tests.orchestration.apply import event_messages
from tests.orchestration.harness import Cluster


def busy_cluster() -> tuple[Cluster, str]:
    """Return a cluster that runs a Job, and a node with one of its pods."""
    cluster = Cluster()
    cluster.run(1)
    cluster.submit(SubmitTasks(6, name="j", duration_ms=60_000))
    cluster.run(2)
    pods = cluster.store.pods.values()
    return cluster, next(pod.spec.node_name for pod in pods if pod.status.phase == "Running")


def test_unreachable_node_events_match_kubernetes():
    cluster, name = busy_cluster()
    cluster.kill(name)
    cluster.run(8)
    (ready,) = [it for it in cluster.store.nodes[name].status.conditions if it.type == "Ready"]
    assert (ready.status, ready.message) == ("Unknown", "Kubelet stopped posting node status.")
    assert f"Node {name} status is now: NodeNotReady" in event_messages(cluster, "NodeNotReady")
    pod = cluster.store.pods_on(name)[0]
    assert not pod.ready
    cluster.run(8)
    assert f"Marking for deletion Pod {pod.key}" in event_messages(cluster, "TaintManagerEviction")


def test_pods_become_ready_when_their_node_reconnects():
    cluster, name = busy_cluster()
    (pod, *_) = cluster.store.pods_on(name)
    cluster.cut.add(name)
    cluster.run(9)
    assert not cluster.store.pods[pod.key].ready
    cluster.cut.clear()
    cluster.run(6)
    assert cluster.store.pods[pod.key].ready
    assert f"Cancelling deletion of Pod {pod.key}" in event_messages(cluster, "TaintManagerEviction")


def test_pods_of_a_deleted_node_are_garbage_collected():
    cluster, name = busy_cluster()
    uids = {pod.metadata.uid for pod in cluster.store.pods_on(name)}

    def remaining() -> set[str]:
        return uids & {pod.metadata.uid for pod in cluster.store.pods.values()}

    cluster.kill(name)
    for kind in ("Lease", "Node"):
        cluster.decide(Request("", 0, DeleteObject(kind, name, cluster.now_us)))
    cluster.run(3)
    assert remaining() == uids, "they wait: the Node may come back"
    cluster.run(5)
    assert not remaining()


def test_full_disruption_cancels_a_due_eviction():
    cluster, name = busy_cluster()
    assert cluster.control.memory is not None
    watch = cluster.control.memory.nodes
    cluster.kill(name)
    cluster.run(9)
    node = cluster.store.nodes[name]
    assert has_no_execute(node.spec.taints)
    due_us = cluster.now_us + 10 * SECOND
    assert kinds(watch.evaluate(Moment(due_us, 0, due_us), node)) == ["DeleteObject"], (
        "the toleration has expired"
    )
    watch.lifecycle.full_disruption = True
    (update,) = watch.evaluate(Moment(due_us, 0, due_us), node)
    assert [note.message for note in update.notes] == [  # type: ignore[attr-defined]
        f"Cancelling deletion of Pod {pod.key}" for pod in cluster.store.pods_on(name)
    ]


def kinds(operations: list[Operation]) -> list[str]:
    return [type(op).__name__ for op in operations]
