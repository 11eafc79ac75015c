"""In-place pod resize (KEP-1287).

Cases are from kubernetes.io, "Resize CPU and Memory Resources assigned to Containers".
"""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.kubelet import Capacity
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.api_events import ObjectApplied
from app.orchestration.protocol.operations import DeleteObject
from app.vocabulary.replicated import Request
from tests.orchestration.apply import apply, cluster_of, event_messages
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import make_object

Amounts = dict[str, str]


def pod(name: str = "web", cpu: str = "1", memory: str = "1Gi", **more: Any) -> dict[str, Any]:
    """Build a Guaranteed pod. `more` accepts container fields and `annotations`."""
    size = {"cpu": cpu, "memory": memory}
    annotations = more.pop("annotations", {})
    container = {"name": "main", "image": "x", "resources": {"requests": size, "limits": size}, **more}
    return make_object(
        "v1", "Pod", metadata={"name": name, "annotations": annotations}, spec={"containers": [container]}
    )


def running(*pods: dict[str, Any], cpu_milli: int = 4000) -> Cluster:
    """Create a one-node cluster that is running these pods."""
    cluster = cluster_of(nodes={"c1": Capacity(cpu_milli, 8192)})
    apply(cluster, *pods)
    cluster.run(5)
    assert {it.status.phase for it in cluster.store.pods.values()} == {"Running"}
    return cluster


def resize(cluster: Cluster, manifest: dict[str, Any], seconds: float = 3) -> Pod:
    """Reapply a pod's manifest, run the cluster, and return the pod."""
    apply(cluster, manifest)
    cluster.run(seconds)
    return cluster.store.pods[f"default/{manifest['metadata']['name']}"]


def actual_requests(pod: Pod) -> Amounts:
    """Return the container's actual requests from its status."""
    resources = pod.status.container_statuses[0].resources
    return {} if resources is None else resources.requests


def conditions(pod: Pod) -> list[tuple[str, str, str]]:
    return [
        (it.type, it.reason, it.message) for it in pod.status.conditions if it.type.startswith("PodResize")
    ]


def test_a_pod_is_resized_without_a_restart():
    cluster = running(pod())
    assert actual_requests(cluster.store.pods["default/web"]) == {}
    in_progress = resize(cluster, pod(cpu="2"), 0.5)
    assert (actual_requests(in_progress)["cpu"], conditions(in_progress)) == (
        "1",
        [("PodResizeInProgress", "", "")],
    )
    done = resize(cluster, pod(cpu="2"))
    assert (actual_requests(done)["cpu"], conditions(done), done.status.restart_count) == ("2", [], 0)
    assert cluster.processes["c1"].admitted.used["cpu"] == 2000
    size = '{"cpu":"2","memory":"1Gi"}'
    summary = f'{{"containers":[{{"name":"main","resources":{{"limits":{size},"requests":{size}}}}}]}}'
    assert event_messages(cluster, "ResizeStarted") == [f"Pod resize started: {summary}"]
    assert len(event_messages(cluster, "ResizeCompleted")) == 1


def test_resize_policy_can_restart_the_container():
    policy = [{"resourceName": "memory", "restartPolicy": "RestartContainer"}]
    cluster = running(pod(resizePolicy=policy))
    assert resize(cluster, pod(cpu="2", resizePolicy=policy)).status.restart_count == 0
    after = resize(cluster, pod(cpu="2", memory="2Gi", resizePolicy=policy))
    assert (after.status.restart_count, after.status.phase, actual_requests(after)["memory"]) == (
        1,
        "Running",
        "2Gi",
    )
    assert event_messages(cluster, "Killing") == ["Container main resize requires restart"]


CAPACITY = "Node didn't have enough capacity: cpu, requested: 5000, capacity: 4000"
INSUFFICIENT = "Node didn't have enough resource: cpu, requested: 3000, used: 2000, capacity: 4000"


def test_resize_beyond_node_capacity_is_infeasible():
    cluster = running(pod())
    after = resize(cluster, pod(cpu="5"))
    assert (actual_requests(after)["cpu"], conditions(after)) == (
        "1",
        [("PodResizePending", "Infeasible", CAPACITY)],
    )
    assert requested_cpu(cluster) == 1000  # An infeasible request is not counted.
    assert conditions(resize(cluster, pod())) == []


def test_resize_beyond_free_capacity_is_deferred():
    cluster = running(pod(), pod("other", "2"))
    after = resize(cluster, pod(cpu="3"))
    assert (actual_requests(after)["cpu"], conditions(after)) == (
        "1",
        [("PodResizePending", "Deferred", INSUFFICIENT)],
    )
    assert requested_cpu(cluster) == 5000  # The larger of the desired and the actual request is counted.
    cluster.decide(Request("", 0, DeleteObject("Pod", "default/other", cluster.now_us)))
    cluster.run(40)
    after = cluster.store.pods["default/web"]
    assert (actual_requests(after)["cpu"], conditions(after), requested_cpu(cluster)) == ("3", [], 3000)


def requested_cpu(cluster: Cluster) -> int:
    """Return the millicores that the scheduler counts as requested on c1."""
    return int(cluster.control.memory.driver.cache.nodes["c1"].requested["cpu"])


def test_shrinking_a_pod_frees_capacity():
    cluster = running(pod(cpu="3"))
    apply(cluster, pod("next", "2"))
    cluster.run(2)
    assert cluster.store.pods["default/next"].status.phase == "Pending"
    resize(cluster, pod(cpu="2"), 15)
    assert cluster.store.pods["default/next"].status.phase == "Running"


def test_raising_the_memory_limit_stops_oom_kills():
    usage = {"annotations": {"sim/usage": "10m,1500Mi"}}
    cluster = cluster_of(nodes={"c1": Capacity(4000, 8192)})
    apply(cluster, pod(**usage))
    cluster.run(30)
    assert cluster.store.pods["default/web"].status.restart_count > 1
    count = resize(cluster, pod(memory="2Gi", **usage), 400).status.restart_count
    cluster.run(600)
    after = cluster.store.pods["default/web"]
    assert (after.status.restart_count, after.ready) == (count, True)


def test_memory_limit_below_usage_is_not_applied():
    usage = {"annotations": {"sim/usage": "10m,900Mi"}}
    cluster = running(pod(**usage))
    after = resize(cluster, pod(memory="512Mi", **usage))
    message = 'attempting to set container "main" memory limit (536870912) below current usage (943718400)'
    assert (actual_requests(after)["memory"], conditions(after)) == (
        "1Gi",
        [("PodResizeInProgress", "Error", message)],
    )
    assert conditions(resize(cluster, pod(**usage))) == []


def test_restarted_kubelet_keeps_allocated_resources():
    cluster = running(pod(), pod("other", "2"))
    resize(cluster, pod(cpu="3"))
    cluster.kill("c1")
    cluster.boot("c1")
    cluster.run(10)
    after = cluster.store.pods["default/web"]
    assert (actual_requests(after)["cpu"], [reason for _, reason, _ in conditions(after)]) == (
        "1",
        ["Deferred"],
    )
    assert cluster.processes["c1"].admitted.used["cpu"] == 3000


def burstable(**resources: Any) -> dict[str, Any]:
    return pod(resources=resources)


@pytest.mark.parametrize(
    ("before", "after", "message"),
    [
        (pod(), pod(cpu="2"), ""),
        (
            pod(), burstable(requests={"cpu": "1"}, limits={"cpu": "2"}),
            'spec: Invalid value: "Guaranteed": Pod QOS Class may not change as a result of resizing',
        ),
        (
            burstable(requests={"cpu": "1", "memory": "1Gi"}), burstable(requests={"cpu": "1"}),
            "spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed",
        ),
        (
            burstable(requests={"cpu": "1"}), burstable(requests={"cpu": "1", "ephemeral-storage": "1Gi"}),
            "spec: Forbidden: only cpu and memory resources are mutable",
        ),
        (burstable(requests={"cpu": "1"}), burstable(requests={"cpu": "1", "memory": "1Gi"}), ""),
    ],
)  # fmt: skip
def test_resize_validation(before, after, message):
    cluster = running(before)
    apply(cluster, after)
    cluster.run(1)
    result = cluster.events_of(ObjectApplied)[-1]
    assert result.message == (f'Pod "web" is invalid: {message}' if message else "")


def test_quota_is_charged_for_the_increase():
    cluster = running(pod())
    apply(cluster, make_object("v1", "ResourceQuota", spec={"hard": {"requests.cpu": "2500m"}}))
    cluster.run(5)
    apply(cluster, pod(cpu="3"))
    cluster.run(1)
    assert cluster.events_of(ObjectApplied)[-1].message == (
        'pods "web" is forbidden: exceeded quota: it, requested: requests.cpu=2, used: requests.cpu=1,'
        " limited: requests.cpu=2500m"
    )
    resize(cluster, pod(cpu="2"))
    assert cluster.store.objects["ResourceQuota"]["default/it"].status.used == {"requests.cpu": "2"}


def test_pod_level_resources_can_be_resized():
    def pod_level(cpu: str) -> dict[str, Any]:
        containers = [{"name": "main", "image": "x"}]
        return make_object(
            "v1", "Pod", spec={"containers": containers, "resources": {"requests": {"cpu": cpu}}}
        )

    cluster = running(pod_level("1"))
    apply(cluster, pod_level("2"))
    cluster.run(3)
    after = cluster.store.pods["default/it"]
    assert after.status.resources is not None
    assert (after.status.resources.requests, requested_cpu(cluster)) == ({"cpu": "2"}, 2000)
