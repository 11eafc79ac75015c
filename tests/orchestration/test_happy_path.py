"""Submitted work is bound, run, reported and counted."""

from __future__ import annotations

import json
from typing import Any

from msgspec.structs import replace

from app.orchestration.kubelet import Capacity
from app.orchestration.protocol.events import ContainerStarted, JobFinished, PodBound
from app.orchestration.protocol.operations import UpdateObject
from app.vocabulary.commands import SubmitManifest, SubmitTasks
from app.vocabulary.replicated import Request
from tests.orchestration.harness import Cluster


def test_tasks_are_bound_run_and_counted():
    cluster = Cluster()
    cluster.run(1)
    cluster.submit(SubmitTasks(count=8, name="words", duration_ms=5_000))
    cluster.run(8)
    job = cluster.store.jobs["default/words"]
    assert job.status.succeeded == 8
    assert job.status.completed_indexes == "0-7"
    assert [event.condition for event in cluster.events_of(JobFinished)] == ["Complete"]
    assert len(cluster.events_of(PodBound)) == 8
    assert {event.node for event in cluster.events_of(ContainerStarted)} == set(cluster.capacities)


def test_folded_events_equal_the_state():
    cluster = Cluster()
    cluster.run(1)
    cluster.submit(SubmitTasks(count=5, name="a", duration_ms=2_000))
    cluster.submit(SubmitTasks(count=5, duration_ms=2_000, cpu_milli=6_000))
    for _ in range(20):
        cluster.run(0.25)
        state = cluster.fold()
        for kind, table in cluster.store.view().items():
            assert state.get(kind, {}) == table, kind
        for name, process in cluster.processes.items():
            assert state["memory"][name] == process.view()


def test_first_leader_knows_the_built_in_objects():
    cluster = Cluster()
    cluster.run(2)
    assert cluster.control.memory is not None
    known = cluster.control.memory.driver.cache.snapshot().namespaces
    assert set(known) == set(cluster.store.namespaces)
    assert set(cluster.control.memory.last_seen["Namespace"]) == set(cluster.store.namespaces)
    assert set(cluster.control.memory.last_seen["PriorityClass"]) == set(cluster.store.priority_classes)


def test_namespace_selector_applies_right_after_an_election():
    """A pod has anti-affinity to a namespace selected by label. Both the first and the next leader must honour it."""
    term = {
        "topologyKey": "kubernetes.io/hostname", "labelSelector": {},
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default", "team": "a"}},
    }  # fmt: skip
    anti_affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}

    def pod(name: str, namespace: str, **spec: Any) -> dict[str, Any]:
        metadata = {"name": name, "namespace": namespace, "labels": {"app": name}}
        containers = [{"name": "main", "image": "x"}]
        return {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": metadata,
            "spec": {"containers": containers, **spec},
        }

    cluster = Cluster({"c1": Capacity(4000, 8192)})
    cluster.run(2)
    space = cluster.store.namespaces["default"]
    labels = {**space.metadata.labels, "team": "a"}
    relabelled = replace(space, metadata=replace(space.metadata, labels=labels))
    cluster.decide(Request("", 0, UpdateObject(relabelled, 0)))
    submit = [pod("there", "default"), pod("shy", "kube-public", affinity=anti_affinity)]
    cluster.submit(SubmitManifest(json.dumps(submit)))
    cluster.run(3)
    pending = cluster.store.pods["kube-public/shy"]
    assert not pending.spec.node_name
    cluster.new_leader()
    cluster.run(3)
    pending = cluster.store.pods["kube-public/shy"]
    assert not pending.spec.node_name, "the next leader's snapshot has the labels at its first try"
