"""Select the endpoints that receive a Service's traffic, from its committed EndpointSlices.

Source: kubernetes/kubernetes, pkg/proxy/topology.go (CategorizeEndpoints).
"""

from __future__ import annotations

from typing import NamedTuple

from app.orchestration.controllers.service import selects
from app.orchestration.objects.meta import key_of
from app.orchestration.objects.pod import PENDING
from app.orchestration.objects.service import EndpointSlice, Service
from app.orchestration.store import ObjectStore

_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")


class Endpoint(NamedTuple):
    pod: str
    uid: str
    node: str
    port: int


class Listing(NamedTuple):
    """A Service's endpoints, or the reason why it has none."""

    endpoints: tuple[Endpoint, ...] = ()
    problem: str = ""


def list_endpoints(store: ObjectStore, key: str) -> Listing:
    """List the ready endpoints of the Service's first port or, if there are none, those that still serve."""
    service: Service | None = store.get(Service.KIND, key)
    if service is None:
        return Listing(problem="no-service")
    slices = [one for one in store.dependents(service) if type(one) is EndpointSlice]
    name = service.spec.ports[0].name if service.spec.ports else None
    namespace = service.metadata.namespace
    found = [
        (Endpoint(key_of(namespace, pod.name), pod.uid, one.node_name, port.port), one.conditions)
        for part in slices
        for port in part.ports
        if port.name == name
        for one in part.endpoints
        if (pod := one.target_ref) is not None
    ]
    usable = [one for one, state in found if state.ready] or [one for one, state in found if state.serving]
    if usable:
        return Listing(tuple(sorted(set(usable))))
    if not found and any(part.endpoints for part in slices):
        return Listing(problem="no-port")
    return Listing(problem="no-ready" if found or _matches_anything(store, service) else "no-match")


def has_starting_pods(store: ObjectStore, key: str) -> bool:
    """Return whether one of the Service's pods has a node, but is not running yet."""
    service: Service | None = store.get(Service.KIND, key)
    return service is not None and any(
        pod.spec.node_name and pod.status.phase == PENDING
        for pod in store.pods_that_may_have(service.spec.selector)
        if pod.metadata.namespace == service.metadata.namespace and selects(service, pod.metadata.labels)
    )


def _matches_anything(store: ObjectStore, service: Service) -> bool:
    """Return whether the selector matches a pod, or the template of a workload."""
    namespace = service.metadata.namespace
    candidates = [(pod, pod.metadata) for pod in store.pods_that_may_have(service.spec.selector)]
    candidates += [
        (one, one.spec.template.metadata) for kind in _WORKLOADS for one in store.objects[kind].values()
    ]
    return any(
        one.metadata.namespace == namespace and selects(service, metadata.labels)
        for one, metadata in candidates
    )
