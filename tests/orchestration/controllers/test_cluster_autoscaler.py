"""The cluster autoscaler: adding nodes for unschedulable pods and removing underutilized ones."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from app.orchestration.kubelet import Capacity
from app.orchestration.objects.daemon_set import DaemonSet
from app.orchestration.objects.disruption_budget import PodDisruptionBudget
from app.orchestration.objects.node_pool import NodePool as PoolObject
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.commands import RemoveNodePool, SetClusterAutoscaler, SetNodePool
from app.orchestration.protocol.operations import PatchObject
from app.orchestration.settings import CLASSROOM, NodePool
from app.vocabulary.ids import SECOND
from app.vocabulary.replicated import Request
from tests.orchestration.apply import event_messages
from tests.orchestration.harness import Cluster
from tests.support.cluster_autoscaler import create, deploy

SMALL = NodePool("small", 2_000, 4_096, max=3, boot_us=3 * SECOND)
LARGE = NodePool("large", 16_000, 32_768, max=2, boot_us=3 * SECOND)


def make_cluster(*pools: NodePool, **changed: Any) -> Cluster:
    cluster = Cluster({"c1": Capacity(2_000, 4_096)}, replace(CLASSROOM, node_pools=pools, **changed))
    cluster.run(2)
    return cluster


def scale(cluster: Cluster, replicas: int) -> None:
    op = PatchObject("Deployment", "default/web", cluster.now_us, fields={"replicas": replicas})
    cluster.decide(Request("", 0, op))


def running(cluster: Cluster) -> int:
    return sum(pod.status.phase == "Running" for pod in cluster.store.pods.values())


def test_unschedulable_pods_trigger_scale_up():
    cluster = make_cluster(SMALL)
    deploy(cluster, 6)
    cluster.run(3)
    claims = cluster.store.objects["NodeClaim"]
    assert len(claims) == 2, "two pods on c1, two on each new node"
    assert (
        event_messages(cluster, "TriggeredScaleUp") == ["pod triggered scale-up: [{small 0->2 (max: 3)}]"] * 4
    )
    assert len(cluster.store.nodes) == 1, "they boot"
    cluster.run(15)
    assert running(cluster) == 6
    assert {node.spec.provider_id for node in cluster.store.nodes.values()} == {"", "pool/small"}
    assert [claim.status.phase for claim in claims.values()] == ["Ready", "Ready"]


@pytest.mark.parametrize(
    ("selector", "replicas", "cpu", "nodes"),
    [
        pytest.param({}, 1, "1500m", 0, id="no capacity after the daemon"),
        pytest.param({}, 3, "900m", 3, id="one pod with each daemon"),
        pytest.param({"tier": "other"}, 3, "900m", 2, id="the daemon runs elsewhere"),
    ],
)
def test_new_nodes_have_room_for_daemon_set_pods(
    selector: dict[str, str], replicas: int, cpu: str, nodes: int
):
    cluster = make_cluster(replace(SMALL, labels={"tier": "shop"}))
    labels, container = {"app": "agent"}, {"name": "main", "resources": {"requests": {"cpu": "1"}}}
    template = {
        "metadata": {"name": "", "labels": labels},
        "spec": {"containers": [container], "nodeSelector": selector},
    }
    create(cluster, DaemonSet, "agent", {"selector": {"matchLabels": labels}, "template": template})
    deploy(cluster, replicas, cpu, nodeSelector={"tier": "shop"})
    cluster.run(3)
    assert len(cluster.store.objects["NodeClaim"]) == nodes
    cluster.run(20)
    assert len(cluster.store.objects["NodeClaim"]) == nodes
    web = [pod for pod in cluster.store.pods.values() if pod.metadata.labels["app"] == "web"]
    assert all(pod.spec.node_name for pod in web) == bool(nodes)


@pytest.mark.slow
@pytest.mark.parametrize("constraint", ["spread", "anti-affinity"])
@pytest.mark.parametrize("unneeded_us", [SECOND, 60 * SECOND])
def test_pods_that_spread_over_zones_get_one_node_in_each(constraint: str, unneeded_us: int):
    pools = [
        replace(SMALL, name=zone, zone=zone, labels={"tier": "shop"}, boot_us=15 * SECOND) for zone in "abc"
    ]
    term = {"topologyKey": "topology.kubernetes.io/zone", "labelSelector": {"matchLabels": {"app": "web"}}}
    spread = {**term, "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule"}
    fields = {
        "spread": {"topologySpreadConstraints": [spread]},
        "anti-affinity": {
            "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
        },
    }
    cluster = make_cluster(*pools, scale_down_us=unneeded_us, scale_down_delay_us=SECOND)
    deploy(cluster, 3, "500m", nodeSelector={"tier": "shop"}, **fields[constraint])
    cluster.run(45)
    assert running(cluster) == 3
    assert [pool.status.made for pool in cluster.store.objects["NodePool"].values()] == [1, 1, 1]


def test_least_wasteful_pool_is_chosen():
    cluster = make_cluster(LARGE, SMALL)
    deploy(cluster, 4)
    cluster.run(3)
    assert [claim.spec.pool for claim in cluster.store.objects["NodeClaim"].values()] == ["small"]


@pytest.mark.parametrize(
    ("pool", "pod", "reason"),
    [
        pytest.param(SMALL, {"cpu": "3"}, "1 Insufficient cpu", id="too large for the pool"),
        pytest.param(replace(SMALL, max=0), {}, "1 max node group size reached", id="a full pool"),
        pytest.param(
            SMALL,
            {"nodeSelector": {"disk": "ssd"}},
            "1 node(s) didn't match Pod's node affinity/selector",
            id="selector mismatch",
        ),
    ],
)
def test_event_explains_why_there_is_no_scale_up(pool, pod, reason):
    cluster = make_cluster(pool)
    deploy(cluster, 4, **pod)
    cluster.run(20)
    assert not cluster.store.objects["NodeClaim"]
    assert set(event_messages(cluster, "NotTriggerScaleUp")) == {f"pod didn't trigger scale-up: {reason}"}


def test_underutilized_node_is_drained_and_removed():
    cluster = make_cluster(SMALL)
    deploy(cluster, 4)
    cluster.run(20)
    assert len(cluster.store.nodes) == 2
    scale(cluster, 1)
    cluster.run(60)
    assert list(cluster.store.nodes) == ["c1"]
    assert not cluster.store.objects["NodeClaim"]
    assert list(cluster.capacities) == ["c1"], "the machine is gone, too"
    assert running(cluster) == 1


def test_disruption_budget_blocks_scale_down():
    cluster = make_cluster(SMALL)
    create(
        cluster,
        PodDisruptionBudget,
        "keep",
        {"minAvailable": "100%", "selector": {"matchLabels": {"app": "web"}}},
    )
    deploy(cluster, 4, "700m")
    cluster.run(20)
    scale(cluster, 3)
    cluster.run(120)
    busy = {pod.spec.node_name for pod in cluster.store.pods.values()}
    assert busy <= set(cluster.store.nodes)
    assert not [event for event in cluster.store.events.values() if "deleting pod for node" in event.message]


def test_pool_minimum_is_maintained():
    cluster = make_cluster(replace(SMALL, min=2))
    cluster.run(60)
    assert len(cluster.store.nodes) == 3


def test_new_leader_requests_the_machine_again():
    cluster = make_cluster(SMALL)
    deploy(cluster, 4)
    cluster.run(3)
    cluster.new_leader()
    cluster.run(20)
    assert len(cluster.store.nodes) == 2
    assert len(cluster.capacities) == 2


def test_no_scale_up_without_pools():
    cluster = make_cluster()
    deploy(cluster, 4)
    cluster.run(30)
    assert not event_messages(cluster, "NotTriggerScaleUp")
    assert isinstance(next(iter(cluster.store.pods.values())), Pod)


def pool(cluster: Cluster, name: str) -> PoolObject:
    obj: PoolObject = cluster.store.get("NodePool", name)
    return obj


def states(cluster: Cluster, name: str) -> list[tuple[str, str]]:
    return [(row.state, row.why) for row in pool(cluster, name).status.nodes]


def test_new_pool_serves_already_pending_pods():
    cluster = make_cluster()
    deploy(cluster, 4)
    cluster.run(10)
    cluster.submit(
        SetNodePool("late", 2, cpu_milli=2_000, memory_mib=4_096, boot_ms=3_000, labels={"disk": "ssd"})
    )
    cluster.run(3)
    assert event_messages(cluster, "ScaledUpGroup") == [
        "Scale-up: group late size set to 1 instead of 0 (max: 2), unschedulable pods: 2"
    ]
    assert states(cluster, "late") == [("Booting", "its machine comes up")]
    cluster.run(15)
    assert running(cluster) == 4
    ((state, reason),) = states(cluster, "late")
    assert (state, reason) == ("Needed", "utilization: cpu 90%, memory 3% (threshold 50%)")
    (new,) = [node for node in cluster.store.nodes.values() if node.spec.provider_id]
    assert new.metadata.labels["disk"] == "ssd"


def test_pool_change_affects_only_new_nodes():
    cluster = make_cluster(SMALL)
    deploy(cluster, 4)
    cluster.run(20)
    cluster.submit(SetNodePool("small", 3, cpu_milli=4_000, memory_mib=8_192, boot_ms=3_000))
    scale(cluster, 8)
    cluster.run(30)
    assert sorted(node.status.capacity["cpu"] for node in cluster.store.nodes.values()) == ["2", "2", "4"]


def test_deleted_pool_is_drained_and_not_recreated():
    cluster = make_cluster(replace(SMALL, min=1))
    deploy(cluster, 3)
    cluster.run(20)
    assert len(cluster.store.nodes) == 2
    cluster.submit(RemoveNodePool("small"))
    cluster.run(60)
    assert list(cluster.store.nodes) == ["c1"]
    (removal,) = [text for text in event_messages(cluster, "ScaleDown") if "was deleted" in text]
    assert removal.endswith("its node pool small was deleted")
    cluster.new_leader()
    cluster.run(60)
    assert list(cluster.store.nodes) == ["c1"], "the scenario's pools are created only once"


def test_empty_nodes_are_removed_together():
    cluster = make_cluster(SMALL)
    deploy(cluster, 8)
    cluster.run(20)
    assert len(cluster.store.nodes) == 4
    scale(cluster, 0)
    cluster.run(60)
    empty = event_messages(cluster, "ScaleDownEmpty")
    assert len(empty) == 3
    removal_times = {
        event.first_timestamp for event in cluster.store.events.values() if event.reason == "ScaleDownEmpty"
    }
    assert len(removal_times) == 1, empty


def test_node_names_are_not_reused():
    cluster = make_cluster(SMALL)
    deploy(cluster, 4)
    cluster.run(20)
    scale(cluster, 0)
    cluster.run(60)
    assert list(cluster.store.nodes) == ["c1"]
    scale(cluster, 8)
    cluster.run(20)
    assert list(cluster.store.nodes) == ["c1", "small-2", "small-3", "small-4"]


def test_flags_take_effect():
    cluster = make_cluster(SMALL)
    deploy(cluster, 4)
    cluster.run(20)
    cluster.submit(SetClusterAutoscaler(scale_down_disabled=True))
    scale(cluster, 0)
    cluster.run(60)
    assert len(cluster.store.nodes) == 2
    assert states(cluster, "small") == [("Unneeded", "utilization: cpu 0%, memory 0% (threshold 50%)")]
    cluster.submit(SetClusterAutoscaler(unneeded_ms=1, delay_ms=1, scan_ms=500))
    cluster.run(5)
    assert len(cluster.store.nodes) == 1


def test_pool_minimum_is_reported_as_the_reason():
    cluster = make_cluster(replace(SMALL, min=1))
    cluster.run(20)
    assert states(cluster, "small") == [("Needed", "node group min size reached (current: 1, min: 1)")]
    assert event_messages(cluster, "ScaledUpGroup") == [
        "Scale-up: group small size set to 1 instead of 0 (max: 3), node group min size"
    ]


@pytest.mark.parametrize(
    ("expander", "chosen"),
    [
        pytest.param("least-waste", "small", id="two small ones are full"),
        pytest.param("least-nodes", "large", id="one large one is enough"),
        pytest.param("most-pods", "large", id="it takes all five, two small ones four"),
        pytest.param("priority", "large", id="it has the higher priority"),
    ],
)
def test_expanders(expander, chosen):
    cluster = make_cluster(replace(SMALL, max=2), replace(LARGE, priority=5))
    cluster.submit(SetClusterAutoscaler(expander))
    deploy(cluster, 7)
    cluster.run(3)
    claims = cluster.store.objects["NodeClaim"].values()
    assert {claim.spec.pool for claim in claims} == {chosen}
    (reason,) = event_messages(cluster, "ScaledUpGroup")
    assert reason.endswith(f"{expander} prefers it to {'large' if chosen == 'small' else 'small'}")
