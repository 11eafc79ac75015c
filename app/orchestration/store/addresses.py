"""Assign IP addresses to nodes and pods. In Kubernetes, the machine's network and the CNI plugin do this."""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.objects.addresses import NODE_IPS, POD_IPS
from app.orchestration.objects.node import INTERNAL_IP, Node, NodeAddress
from app.orchestration.objects.pod import Pod, PodStatus
from app.orchestration.store.tables import Tables

_NO_SANDBOX = ("ContainerCreating", "PodInitializing", "")
"""The reasons for which a container waits before its pod has a network."""


def with_internal_ip(store: Tables, node: Node) -> Node:
    """Return the Node with an internal IP address."""
    if node.internal_ip:
        return node
    address = NodeAddress(INTERNAL_IP, NODE_IPS.first_free(len(store.nodes), store.allocated))
    return replace(node, status=replace(node.status, addresses=(address, *node.status.addresses)))


def with_pod_ips(store: Tables, pod: Pod, status: PodStatus) -> PodStatus:
    """Return a bound pod's new status with its addresses, which never change once they are set."""
    pod_ip, host_ip = pod.status.pod_ip, pod.status.host_ip
    if not host_ip and pod.spec.node_name in store.nodes:
        host_ip = store.nodes[pod.spec.node_name].internal_ip
    if not pod_ip and pod.spec.host_network:
        pod_ip = host_ip
    elif not pod_ip and _has_sandbox(status):
        # A pod gets another address than the pod that it replaces. The gaps keep later searches short.
        pod_ip = POD_IPS.first_free(3 * store.revision, store.allocated)
    return replace(status, pod_ip=pod_ip, host_ip=host_ip)


def _has_sandbox(status: PodStatus) -> bool:
    states = (one.state for one in (*status.init_container_statuses, *status.container_statuses))
    return any(
        state.running or state.terminated or (state.waiting and state.waiting.reason not in _NO_SANDBOX)
        for state in states
    )
