"""Kubelet admission of pods that set nodeName and so bypass the scheduler."""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.kubelet import Capacity
from app.orchestration.protocol.operations import PatchObject
from app.vocabulary.replicated import Request
from tests.orchestration.apply import apply, cluster_of


def pod(name: str, main: dict[str, Any] | None = None, **spec: Any) -> dict[str, Any]:
    containers = [{"name": "main", "image": "nginx", **(main or {})}]
    return {
        "apiVersion": "v1", "kind": "Pod", "metadata": {"name": name},
        "spec": {"nodeName": "c1", "containers": containers, **spec},
    }  # fmt: skip


def required(key: str, value: str) -> dict[str, Any]:
    terms = [{"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}]
    return {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}}


def requesting(**requests: str) -> dict[str, Any]:
    return {"resources": {"requests": requests}}


PORT = {"ports": [{"containerPort": 80, "hostPort": 8080}]}
LABELS = "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector"
TAINT = "Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate"
INSUFFICIENT = "Node didn't have enough resource: "


@pytest.mark.parametrize(
    ("manifest", "reason", "message"),
    [
        (pod("p"), "", ""),
        (pod("p", nodeSelector={"disk": "ssd"}), "NodeAffinity", LABELS),
        (pod("p", nodeSelector={"kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}), "", ""),
        (pod("p", nodeSelector={"kubernetes.io/os": "windows"}), "NodeAffinity", LABELS),
        (pod("p", affinity=required("rack", "r2")), "NodeAffinity", LABELS),
        (pod("p", affinity=required("rack", "r1")), "", ""),
        (pod("p", requesting(cpu="9")), "OutOfcpu", f"{INSUFFICIENT}cpu, requested: 9000, used: 0, capacity: 4000"),
        (
            pod("p", requesting(memory="9G")), "OutOfmemory",
            f"{INSUFFICIENT}memory, requested: 9000000000, used: 0, capacity: 8589934592",
        ),
    ],
)  # fmt: skip
def test_admission_result(manifest, reason, message):
    cluster = cluster_of(nodes={"c1": Capacity(4000, 8192, labels={"rack": "r1"})})
    apply(cluster, manifest)
    cluster.run(5)
    status = cluster.store.pods["default/p"].status
    assert (status.phase, status.reason, status.message) == (
        "Failed" if reason else "Running",
        reason,
        message,
    )


def test_host_port_conflict_is_rejected():
    cluster = cluster_of(nodes={"c1": Capacity(4000, 8192)})
    apply(cluster, pod("web-a", PORT), pod("web-b", PORT))
    cluster.run(5)
    found = sorted((pod.status.phase, pod.status.reason) for pod in cluster.store.pods.values())
    assert found == [("Failed", "NodePorts"), ("Running", "")]


def test_only_no_execute_taints_are_enforced():
    cluster = cluster_of(nodes={"c1": Capacity(4000, 8192)})
    for effect, name in (("NoSchedule", "first"), ("NoExecute", "second")):
        taints = (("dedicated", "db", effect),)
        cluster.decide(Request("", 0, PatchObject("Node", "c1", cluster.now_us, taints=taints)))
        apply(cluster, pod(name))
        cluster.run(0.5)
        if name == "first":
            assert cluster.store.pods["default/first"].status.reason == ""
    assert cluster.store.pods["default/second"].status.message == TAINT
