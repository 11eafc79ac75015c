"""The IP addresses of nodes and pods."""

from ipaddress import IPv4Network

import pytest

from app.orchestration.objects.addresses import address_pool
from app.orchestration.objects.pod import ContainerState, ContainerStatus, PodStatus, Running, Waiting
from app.orchestration.protocol.operations import DeleteObject, RegisterNode, ReportPod
from app.orchestration.store import ObjectStore
from tests.orchestration.store_log import StoreLog

RUNNING = ContainerState(running=Running(0))


def report(log, pod, state):
    status = PodStatus("Pending", container_statuses=(ContainerStatus("main", state=state),))
    log.apply(ReportPod(pod.key, pod.metadata.uid, "c1", status, 0))
    return log.store.pods[pod.key].status


def test_pool_skips_taken_addresses_and_wraps_around():
    pool = address_pool(IPv4Network("192.0.2.0/24"))
    assert pool.first_free(253, {"192.0.2.254"}, {"192.0.2.1"}) == "192.0.2.2"
    assert pool.first_free(0, {pool.value(at) for at in range(pool.size)}) == ""


@pytest.mark.parametrize(
    ("reason", "has_address"),
    [("ContainerCreating", False), ("PodInitializing", False), ("ImagePullBackOff", True)],
)
def test_pod_gets_its_address_with_its_sandbox(reason, has_address):
    log = StoreLog()
    status = report(log, log.running("p"), ContainerState(waiting=Waiting(reason)))
    assert (bool(status.pod_ip), status.host_ip) == (has_address, log.store.nodes["c1"].internal_ip)


def test_addresses_are_unique_stable_and_released():
    log = StoreLog()
    pods = [log.running("a"), log.running("b"), log.running("host", host_network=True)]
    log.apply(RegisterNode("c2", {"cpu": "4"}, {}, 0))
    a, b, host = (report(log, pod, RUNNING).pod_ip for pod in pods)
    nodes = [node.internal_ip for node in log.store.nodes.values()]
    assert (len({a, b, *nodes}), host) == (4, nodes[0])
    assert report(log, pods[0], ContainerState(waiting=Waiting("ContainerCreating"))).pod_ip == a
    for pod in pods[1:]:
        log.apply(DeleteObject("Pod", pod.key, 0, force=True))
    restored = ObjectStore()
    restored.restore(log.store.snapshot())
    assert log.store.allocated == restored.allocated == dict.fromkeys((a, *nodes), 1)
