"""PodInfo and NodeInfo: the scheduler's pre-parsed view of pods and nodes, with quantities as integers."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec
from msgspec import Struct

from app.orchestration.objects.affinity import Affinity, NodeAffinity, PodAffinity
from app.orchestration.objects.gpu_cards import CARD, UNKNOWN, card_in, free_per_card, largest_request
from app.orchestration.objects.node import HOSTNAME_LABEL, Node, Taint
from app.orchestration.objects.pod import DISRUPTION_TARGET, Pod, PodSpec, Toleration
from app.orchestration.objects.quantity import GPU, parse_quantity
from app.orchestration.objects.requests import effective_requests, is_sidecar, requests_of
from app.orchestration.objects.volume import Disk, Volume
from app.orchestration.scheduler.terms import AffinityTerm, WeightedTerm, read_terms, read_weighted

ANY_IP = "0.0.0.0"

Port = tuple[str, str, int]
"""(hostIP, protocol, hostPort)."""


class Gang(Struct, frozen=True, gc=False):
    """A pod's group and the number of pods in it.

    min_count: 0 if the pods are scheduled independently, None if the PodGroup does not exist.
    """

    key: str
    min_count: int | None
    pods: int


class PodInfo(Struct, frozen=True, gc=False):
    """A pod's scheduling requirements and resource requests.

    requests: non-zero requests by resource, in integer units.
    scored: requests as used for scoring, with defaults for containers that request no CPU or memory.
    node: `spec.nodeName`, or "".
    nominated: the nominated node, or "".
    required_node_affinity: a NodeSelector or None.
    preferred_node_affinity: PreferredSchedulingTerms.
    preempted: the pod is a preemption victim.
    claims: keys of the PersistentVolumeClaims that it mounts.
    own_claims: the claims of its ephemeral volumes.
    disks: disks mounted without a claim.
    card: the GPU that holds its fractional request, or `UNKNOWN`.
    images: one per container, init containers first, duplicates included.
    shape: equivalence key. Equal shapes get equal verdicts, unless affinity or spreading matches their labels.
    """

    key: str
    uid: str
    namespace: str
    labels: dict[str, str]
    requests: dict[str, int]
    scored: dict[str, int]
    tolerations: tuple[Toleration, ...]
    node: str
    node_selector: dict[str, str]
    required_node_affinity: Any
    preferred_node_affinity: tuple[Any, ...]
    required_affinity: tuple[AffinityTerm, ...]
    required_anti_affinity: tuple[AffinityTerm, ...]
    preferred_affinity: tuple[WeightedTerm, ...]
    preferred_anti_affinity: tuple[WeightedTerm, ...]
    spread: tuple[Any, ...]
    host_ports: tuple[Port, ...]
    images: tuple[str, ...]
    gates: tuple[str, ...]
    priority: int
    preemption_policy: str
    start_us: int | None
    created_us: int | None
    terminating: bool
    preempted: bool
    nominated: str
    scheduler_name: str
    owners: tuple[Any, ...]
    shape: bytes
    claims: tuple[str, ...] = ()
    own_claims: tuple[str, ...] = ()
    disks: tuple[Disk, ...] = ()
    gang: Gang | None = None
    card: int = UNKNOWN
    devices: tuple[tuple[str, bool], ...] = ()

    @property
    def with_storage(self) -> bool:
        """Whether the pod has claims, disks or devices that can restrict its placement."""
        return bool(self.claims or self.disks or self.devices)

    @property
    def with_affinity(self) -> bool:
        """Whether the pod has inter-pod affinity or anti-affinity terms."""
        return bool(
            self.required_affinity
            or self.required_anti_affinity
            or self.preferred_affinity
            or self.preferred_anti_affinity
        )


def pod_info(pod: Pod) -> PodInfo:
    """Build the PodInfo of a pod, which was validated on creation."""
    spec, status, metadata = pod.spec, pod.status, pod.metadata
    namespace, labels = metadata.namespace or "default", metadata.labels
    affinity = spec.affinity or NO_AFFINITY
    node_affinity = affinity.node_affinity or NO_NODE_AFFINITY
    pod_affinity, pod_anti_affinity = (
        _terms(affinity.pod_affinity, pod),
        _terms(affinity.pod_anti_affinity, pod),
    )
    requests, scored = effective_requests(pod)
    spread = spec.topology_spread_constraints
    ports, images = host_ports(spec), _images(spec)
    claims, disks = _storage(pod) if spec.volumes else _NO_STORAGE
    seen = (
        (namespace, labels) if pod_affinity != _NO_TERMS or pod_anti_affinity != _NO_TERMS or spread else None
    )
    shape = _ENCODER.encode(
        (requests, scored, spec.tolerations, spec.node_name, spec.node_selector, node_affinity, pod_affinity,
         pod_anti_affinity, spread, ports, images, seen, *claims, *disks, *spec.resource_claims)
    )  # fmt: skip
    return PodInfo(
        pod.key, metadata.uid, namespace, labels, requests, scored, spec.tolerations, spec.node_name,
        spec.node_selector, node_affinity.required, node_affinity.preferred,
        pod_affinity[0], pod_anti_affinity[0], pod_affinity[1], pod_anti_affinity[1], spread, ports, images,
        tuple(gate.name for gate in spec.scheduling_gates), spec.priority, spec.preemption_policy,
        status.start_time, metadata.creation_timestamp, pod.terminating, _preempted(pod), status.nominated_node_name,
        spec.scheduler_name, metadata.owner_references, shape, tuple(claims),
        tuple(key for key, volume in claims.items() if volume.ephemeral), disks,
        card=card_in(metadata.annotations), devices=pod.devices if spec.resource_claims else (),
    )  # fmt: skip


NO_AFFINITY, NO_NODE_AFFINITY = Affinity(), NodeAffinity()
Terms = tuple[tuple[AffinityTerm, ...], tuple[WeightedTerm, ...]]
_NO_TERMS: Terms = ((), ())
_ENCODER = msgspec.msgpack.Encoder(order="sorted")


_NO_STORAGE: tuple[dict[str, Volume], tuple[Disk, ...]] = ({}, ())


def _storage(pod: Pod) -> tuple[dict[str, Volume], tuple[Disk, ...]]:
    return pod.claims, tuple(disk for volume in pod.spec.volumes if (disk := volume.disk) is not None)


def _terms(terms: PodAffinity | None, pod: Pod) -> Terms:
    if terms is None:
        return _NO_TERMS
    namespace, labels = pod.metadata.namespace or "default", pod.metadata.labels
    return read_terms(terms.required, namespace, labels), read_weighted(terms.preferred, namespace, labels)


def host_ports(spec: PodSpec) -> tuple[Port, ...]:
    """Return the host ports of containers and sidecars. Source: pkg/scheduler/util/utils.go, GetHostPorts."""
    holders = (*spec.containers, *(one for one in spec.init_containers if is_sidecar(one)))
    return tuple(
        (port.host_ip or ANY_IP, port.protocol or "TCP", port.host_port)
        for container in holders
        for port in container.ports
        if port.host_port > 0
    )


def _preempted(pod: Pod) -> bool:
    return any(
        condition.type == DISRUPTION_TARGET
        and condition.status == "True"
        and condition.reason == "PreemptionByScheduler"
        for condition in pod.status.conditions
    )


def _images(spec: PodSpec) -> tuple[str, ...]:
    return tuple(container.image for container in (*spec.init_containers, *spec.containers))


class NodeInfo:
    """A node and the aggregated requests of its pods, updated incrementally.

    pods, pods_with_affinity, pods_with_required_anti_affinity: by key.
    ports: (protocol, port) -> host address -> number of pods.
    images: normalised name -> bytes.
    generation: incremented on every change.
    tallies: the cache of `counted`.
    sharing: number of pods with a fractional GPU request.
    """

    __slots__ = (
        "allocatable",
        "generation",
        "images",
        "labels",
        "name",
        "node",
        "pods",
        "pods_with_affinity",
        "pods_with_required_anti_affinity",
        "ports",
        "requested",
        "scored",
        "sharing",
        "taints",
        "tallies",
        "unschedulable",
    )

    def __init__(self, node: Node) -> None:
        self.pods: dict[str, PodInfo] = {}
        self.pods_with_affinity: dict[str, PodInfo] = {}
        self.pods_with_required_anti_affinity: dict[str, PodInfo] = {}
        self.requested: dict[str, int] = {}
        self.scored: dict[str, int] = {}
        self.ports: dict[tuple[str, int], dict[str, int]] = {}
        self.generation = 0
        self.sharing = 0
        self.tallies: dict[object, int] = {}
        self.set_node(node)

    def __getstate__(self) -> tuple[None, dict[str, object]]:
        # Tallies are a cache, so copies of the simulation omit them.
        return None, {name: {} if name == "tallies" else getattr(self, name) for name in self.__slots__}

    def set_node(self, node: Node) -> None:
        """Update the fields derived from the Node object."""
        self.node = node
        self.name: str = node.metadata.name
        self.labels: dict[str, str] = node.metadata.labels
        self.taints: tuple[Taint, ...] = node.spec.taints
        self.unschedulable: bool = node.spec.unschedulable
        self.allocatable: dict[str, int] = {
            resource: parse_quantity(text, resource) for resource, text in node.status.allocatable.items()
        }
        self.images: dict[str, int] = {
            name: image.size_bytes for image in getattr(node.status, "images", ()) for name in image.names
        }
        self.generation += 1

    def add(self, pod: PodInfo) -> None:
        """Add a pod. Adding it again has no effect."""
        if pod.key in self.pods:
            return
        self.generation += 1
        self.tallies.clear()
        self.pods[pod.key] = pod
        if pod.with_affinity:
            self.pods_with_affinity[pod.key] = pod
            if pod.required_anti_affinity:
                self.pods_with_required_anti_affinity[pod.key] = pod
        for resource, amount in pod.requests.items():
            self.requested[resource] = self.requested.get(resource, 0) + amount
        if pod.requests.get(GPU, 0) % CARD:
            self.sharing += 1
        for resource, amount in pod.scored.items():
            self.scored[resource] = self.scored.get(resource, 0) + amount
        for ip, protocol, port in pod.host_ports:
            users = self.ports.setdefault((protocol, port), {})
            users[ip] = users.get(ip, 0) + 1

    def remove(self, key: str) -> PodInfo | None:
        """Remove a pod and return it, or None if it is not on the node."""
        pod = self.pods.pop(key, None)
        if pod is None:
            return None
        self.generation += 1
        self.tallies.clear()
        self.pods_with_affinity.pop(key, None)
        self.pods_with_required_anti_affinity.pop(key, None)
        for resource, amount in pod.requests.items():
            self.requested[resource] -= amount
        if pod.requests.get(GPU, 0) % CARD:
            self.sharing -= 1
        for resource, amount in pod.scored.items():
            self.scored[resource] -= amount
        for ip, protocol, port in pod.host_ports:
            users = self.ports[(protocol, port)]
            users[ip] -= 1
            if not users[ip]:
                del users[ip]
        return pod

    def free(self, resource: str) -> int:
        """Return the largest amount of the resource that one more pod can request."""
        left = self.allocatable.get(resource, 0) - self.requested.get(resource, 0)
        return min(left, largest_request(self.cards())) if self.sharing and resource == GPU else left

    def cards(self) -> list[int]:
        """Return the free capacity of each GPU, in thousandths."""
        claims = [(pod.card, pod.requests[GPU]) for pod in self.pods.values() if GPU in pod.requests]
        return free_per_card(self.allocatable.get(GPU, 0), claims)

    def counted(self, key: object, predicate: Callable[[PodInfo], bool]) -> int:
        """Count the pods that satisfy the predicate. The count is cached under `key`, which must identify the
        predicate.
        """
        known = self.tallies.get(key)
        if known is None:
            known = self.tallies[key] = sum(predicate(pod) for pod in self.pods.values())
        return known

    def clone(self) -> NodeInfo:
        """Return a copy in which a dry run can add and remove pods."""
        copy = object.__new__(NodeInfo)
        for name in self.__slots__:
            value = getattr(self, name)
            setattr(copy, name, dict(value) if type(value) is dict else value)
        copy.ports = {key: dict(users) for key, users in self.ports.items()}
        return copy

    def topology(self, key: str) -> str | None:
        """Return the node's value for a topology key, or None."""
        return self.labels.get(key)


__all__ = ["ANY_IP", "HOSTNAME_LABEL", "NodeInfo", "PodInfo", "Port", "host_ports", "pod_info", "requests_of"]
