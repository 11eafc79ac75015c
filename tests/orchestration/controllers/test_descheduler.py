"""The descheduler: which pods each strategy evicts, and the reasons it reports."""

from __future__ import annotations

from collections import Counter
from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from app.orchestration.controllers.descheduler import LIMIT, policy_of
from app.orchestration.controllers.descheduler.evictable import Eviction, SkipReason, is_evictable
from app.orchestration.controllers.descheduler.policy import Policy, default_policy
from app.orchestration.controllers.descheduler.strategies import STRATEGIES
from app.orchestration.kubelet import Capacity
from app.orchestration.objects.descheduler_policy import DeschedulerPolicy
from app.orchestration.objects.disruption_budget import PodDisruptionBudget
from app.orchestration.objects.node import Node
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.commands import SetDescheduler
from app.orchestration.settings import CLASSROOM
from app.orchestration.store import ObjectStore
from tests.orchestration.harness import Cluster
from tests.support.cluster_autoscaler import create, deploy

OWNER = [{"kind": "ReplicaSet", "name": "r", "uid": "r", "controller": True}]


def node(store: ObjectStore, name: str, **spec: Any) -> None:
    raw = {
        "metadata": {"name": name, "labels": {"zone": name[0]}},
        "spec": spec,
        "status": {
            "allocatable": {"cpu": "10", "memory": "10Gi", "pods": "100"},
            "conditions": [{"type": "Ready", "status": "True"}],
        },
    }
    store.put(msgspec.convert(raw, Node))


def pod(store: ObjectStore, name: str, on: str, cpu: str = "100m", owner: Any = OWNER, **spec: Any) -> Pod:
    container = {"name": "main", "resources": {"requests": {"cpu": cpu, "memory": "64Mi"}}}
    raw = {
        "metadata": {
            "name": name, "namespace": "default", "uid": name, "labels": {"app": "web"}, "ownerReferences": owner,
        },
        "spec": {"containers": [container], "nodeName": on, **spec},
        "status": {"phase": "Running"},
    }  # fmt: skip
    created = msgspec.convert(raw, Pod)
    store.put(created)
    return created


def evictions(strategy: str, store: ObjectStore) -> dict[str, str]:
    """Return the eviction reason for each pod that the strategy selects."""
    result = STRATEGIES[strategy](store, default_policy(CLASSROOM))
    return {it.pod.metadata.name: it.why for it in result if type(it) is Eviction}


def remarks(strategy: str, store: ObjectStore, policy: Policy) -> list[str]:
    return [it.why for it in STRATEGIES[strategy](store, policy) if type(it) is SkipReason]


def test_low_utilization_evicts_until_node_is_below_target():
    store = ObjectStore()
    node(store, "a1")
    node(store, "b1")
    for number in range(7):
        pod(store, f"p{number}", "a1", "1")
    result = evictions("LowNodeUtilization", store)
    assert list(result) == ["p0", "p1"]
    assert result["p0"] == (
        "a1 is overutilized: cpu 70% (targets cpu 50%, memory 50%, pods 50%);"
        " underutilized nodes: 1 (thresholds cpu 20%, memory 20%, pods 20%)"
    )


def test_no_eviction_without_an_underutilized_node():
    store = ObjectStore()
    node(store, "a1")
    node(store, "b1")
    pod(store, "x", "b1", "3")
    for number in range(7):
        pod(store, f"p{number}", "a1", "1")
    assert evictions("LowNodeUtilization", store) == {}


@pytest.mark.parametrize(
    ("strategy", "on_a1", "on_b1", "expected"),
    [
        pytest.param(
            "LowNodeUtilization", 7, 3,
            "No node is underutilized, nothing to do here, you might tune your thresholds further",
            id="none underutilized",
        ),
        pytest.param("LowNodeUtilization", 1, 1, "All nodes are underutilized, nothing to do here", id="all are idle"),
        pytest.param(
            "LowNodeUtilization", 5, 1, "All nodes are under target utilization, nothing to do here", id="none overutilized"
        ),
        pytest.param("HighNodeUtilization", 1, 1, "All nodes are underutilized, nothing to do here", id="none to spare"),
    ],
)  # fmt: skip
def test_reason_for_no_evictions(strategy, on_a1, on_b1, expected):
    store = ObjectStore()
    for name, count in (("a1", on_a1), ("b1", on_b1)):
        node(store, name)
        for number in range(count):
            pod(store, f"{name}-{number}", name, "1")
    assert remarks(strategy, store, default_policy(CLASSROOM)) == [expected]


def test_resources_without_thresholds_are_ignored():
    store = ObjectStore()
    node(store, "a1")
    node(store, "b1")
    for number in range(7):
        pod(store, f"p{number}", "a1", "1")
    policy = replace(default_policy(CLASSROOM), low={"memory": 20}, high={"memory": 50})
    assert remarks("LowNodeUtilization", store, policy) == ["All nodes are underutilized, nothing to do here"]


def test_high_utilization_empties_underutilized_nodes():
    store = ObjectStore()
    node(store, "a1")
    node(store, "b1")
    for number in range(6):
        pod(store, f"p{number}", "a1", "1")
    pod(store, "q", "b1", "1")
    assert evictions("HighNodeUtilization", store) == {
        "q": "b1 is underutilized: cpu 10%, memory 0%, pods 1% (thresholds cpu 20%, memory 20%, pods 20%)"
    }


def test_node_affinity_violation_evicts_only_if_another_node_matches():
    store = ObjectStore()
    node(store, "a1")
    pod(store, "p", "a1", nodeSelector={"zone": "b"})
    assert evictions("RemovePodsViolatingNodeAffinity", store) == {}, "no node has the label"
    node(store, "b1")
    assert evictions("RemovePodsViolatingNodeAffinity", store) == {
        "p": "a1 no longer matches its node affinity or selector"
    }


def test_duplicates_above_average_are_evicted():
    store = ObjectStore()
    node(store, "a1")
    node(store, "b1")
    for number in range(3):
        pod(store, f"p{number}", "a1")
    assert evictions("RemoveDuplicates", store) == {
        "p2": "3 of 3 pods of its owner are on a1; 2 a node would do"
    }


def test_pods_not_tolerating_a_taint_are_evicted():
    store = ObjectStore()
    node(store, "a1", taints=[{"key": "zone", "value": "b", "effect": "NoSchedule"}])
    pod(store, "p", "a1")
    pod(store, "q", "a1", tolerations=[{"key": "zone", "operator": "Exists"}])
    assert evictions("RemovePodsViolatingNodeTaints", store) == {
        "p": "it does not tolerate the taint zone=b:NoSchedule of a1"
    }


def test_topology_spread_violation_is_evicted():
    store = ObjectStore()
    node(store, "a1")
    node(store, "b1")
    constraint = {
        "maxSkew": 1,
        "topologyKey": "zone",
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "web"}},
    }
    for number in range(4):
        pod(store, f"p{number}", "a1", topologySpreadConstraints=[constraint])
    result = evictions("RemovePodsViolatingTopologySpreadConstraint", store)
    assert list(result) == ["p0", "p1"]
    assert result["p0"] == "4 pods in zone=a, 0 in b, skew above 1"


def test_anti_affinity_violation_is_evicted():
    store = ObjectStore()
    node(store, "a1")
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}
    anti_affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    pod(store, "q", "a1", affinity=anti_affinity, priority=5)
    pod(store, "p", "a1")
    assert evictions("RemovePodsViolatingInterPodAntiAffinity", store) == {
        "p": "default/q on a1 has a required anti-affinity to it"
    }


@pytest.mark.parametrize(
    ("owner", "spec", "expected"),
    [
        pytest.param(OWNER, {}, True, id="of a ReplicaSet"),
        pytest.param([], {}, False, id="no owner"),
        pytest.param([{**OWNER[0], "kind": "DaemonSet"}], {}, False, id="of a DaemonSet"),
        pytest.param(OWNER, {"priority": 2_000_000_000}, False, id="system-critical"),
    ],
)
def test_evictable_pods(owner, spec, expected):
    store = ObjectStore()
    node(store, "a1")
    assert is_evictable(pod(store, "p", "a1", owner=owner, **spec)) is expected


def crowded() -> Cluster:
    """Create a cluster with six pods on c1 and an empty node c2."""
    cluster = Cluster({"c1": Capacity(4_000, 8_192)})
    cluster.run(2)
    deploy(cluster, 6, "500m")
    cluster.run(3)
    cluster.capacities["c2"] = Capacity(4_000, 8_192)
    cluster.boot("c2")
    cluster.run(20)
    assert pods_per_node(cluster) == {"c1": 6}, "pods do not move without the descheduler"
    return cluster


def pods_per_node(cluster: Cluster) -> dict[str, int]:
    return dict(Counter(pod.spec.node_name for pod in cluster.store.pods.values()))


def policy(cluster: Cluster) -> DeschedulerPolicy:
    result: DeschedulerPolicy = cluster.store.get("DeschedulerPolicy", "default")
    return result


def test_command_enables_rebalancing_and_reports_reasons():
    cluster = crowded()
    cluster.submit(SetDescheduler(("LowNodeUtilization",)))
    cluster.run(2)
    status = policy(cluster).status
    assert (status.evicted, status.imbalance_milli, status.jain_milli) == (2, 2_000, 500), "before it"
    assert status.said == ("LowNodeUtilization: 2 pods evicted",)
    cluster.run(40)
    assert pods_per_node(cluster)["c2"] >= 2
    assert policy(cluster).status.said == (
        "LowNodeUtilization: No node is underutilized, nothing to do here, you might tune your thresholds further",
    )
    (first, *_) = [event for event in cluster.store.events.values() if event.source == "descheduler"]
    assert first.reason == "LowNodeUtilization"
    assert first.message.startswith(
        "pod evicted from c1 node by the descheduler: c1 is overutilized: cpu 75%"
    )


def test_one_shot_mode_runs_once_per_command():
    cluster = crowded()
    command = SetDescheduler(("LowNodeUtilization",), {"cpu": 30}, {"cpu": 40}, evictions_max=1, once=True)
    cluster.submit(command)
    cluster.run(60)
    assert pods_per_node(cluster) == {"c1": 5, "c2": 1}
    assert policy(cluster).status.said == (f"LowNodeUtilization: 1 pod evicted; {LIMIT}",)
    cluster.submit(command)
    cluster.run(60)
    assert pods_per_node(cluster) == {"c1": 4, "c2": 2}
    before = policy(cluster).status
    cluster.submit(SetDescheduler(()))
    cluster.run(5)
    assert policy(cluster).status.said == before.said, "disabling keeps the last status"


def test_disruption_budget_blocks_eviction_and_is_reported():
    cluster = crowded()
    budget = {"minAvailable": 6, "selector": {"matchLabels": {"app": "web"}}}
    create(cluster, PodDisruptionBudget, "keep", budget)
    cluster.run(2)
    cluster.submit(SetDescheduler(("LowNodeUtilization",)))
    cluster.run(5)
    assert pods_per_node(cluster) == {"c1": 6}
    assert policy(cluster).status.said == ("LowNodeUtilization: 2 pods kept by a budget",)


def test_scenario_strategies_apply_until_overridden():
    cluster = Cluster({"c1": Capacity(4_000, 8_192)}, replace(CLASSROOM, descheduler=("RemoveDuplicates",)))
    cluster.run(2)
    assert policy_of(cluster.store, cluster.settings).names == ("RemoveDuplicates",)
    cluster.submit(SetDescheduler(()))
    cluster.run(2)
    assert policy_of(cluster.store, cluster.settings).names == ()
