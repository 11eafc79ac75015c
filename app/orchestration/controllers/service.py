"""The EndpointSlice controller, which lists the pods behind a Service.

Source: kubernetes/kubernetes, pkg/controller/endpointslice; staging/src/k8s.io/endpointslice/reconciler.go,
utils.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from app.orchestration.controllers.base import NOTHING, Plan, ReconcileContext
from app.orchestration.controllers.slices import Changes, Ports, plan_changes
from app.orchestration.objects.hashing import suffix
from app.orchestration.objects.meta import KubeObject, ObjectMeta, owner_of, reference_to
from app.orchestration.objects.node import ZONE_LABEL
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.requests import is_sidecar
from app.orchestration.objects.service import (
    HEADLESS,
    HEADLESS_LABEL,
    IPV4,
    SERVICE_NAME,
    Endpoint,
    EndpointConditions,
    EndpointPort,
    EndpointSlice,
    Service,
    ServicePort,
)
from app.orchestration.protocol.operations import CreateObject, DeleteObject, UpdateObject
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation

MANAGED_BY = "endpointslice.kubernetes.io/managed-by"
MANAGER = "endpointslice-controller.k8s.io"


class EndpointSliceController:
    """Reconciles the EndpointSlices of Services."""

    name = "endpointslice"
    watches: tuple[str, ...] = (Service.KIND, Pod.KIND, EndpointSlice.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the Service's own key, a slice's Service, or the Services that select a pod."""
        if type(obj) is Service:
            return (obj.key,)
        services: dict[str, Service] = store.objects[Service.KIND]
        namespace, labels = obj.metadata.namespace, obj.metadata.labels
        if type(obj) is EndpointSlice:
            return (f"{namespace}/{labels.get(SERVICE_NAME, '')}",)
        return [
            key
            for key, service in services.items()
            if service.metadata.namespace == namespace and selects(service, labels)
        ]

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Update the slices to match the pods."""
        service: Service | None = ctx.store.get(Service.KIND, key)
        if service is None or service.terminating or not service.spec.selects_pods:
            return NOTHING
        selector = service.spec.selector.items()
        pods = [
            pod
            for pod in ctx.store.pods_that_may_have(service.spec.selector)
            if selector <= pod.metadata.labels.items()
            and pod.metadata.namespace == service.metadata.namespace
            and _is_eligible(pod)
        ]
        desired: dict[Ports, list[Endpoint]] = {}
        for pod in pods:
            desired.setdefault(_ports(service, pod), []).append(endpoint(ctx.store, service, pod))
        for endpoints in desired.values():
            endpoints.sort(key=lambda it: it.addresses)
        owned = [
            it for it in ctx.store.dependents(service) if type(it) is EndpointSlice and not it.terminating
        ]
        found = plan_changes(owned, desired, _labels(service))
        return Plan(tuple(_writes(ctx, service, found)), visited=len(pods))


def selects(service: Service, labels: dict[str, str]) -> bool:
    """Check whether the Service's selector matches the labels. An empty selector matches nothing."""
    desired = service.spec.selector
    return bool(desired) and desired.items() <= labels.items()


def _is_eligible(pod: Pod) -> bool:
    """Check whether the pod has an address and is unfinished."""
    return bool(pod.status.pod_ip) and not pod.finished


def endpoint(store: ObjectStore, service: Service, pod: Pod) -> Endpoint:
    """Build a pod's endpoint. It is ready if the pod is ready and not terminating."""
    serving = pod.ready
    always = service.spec.publish_not_ready_addresses
    node = store.nodes.get(pod.spec.node_name)
    spec = pod.spec
    return Endpoint(
        addresses=(pod.status.pod_ip,),
        conditions=EndpointConditions(always or (serving and not pod.terminating), serving, pod.terminating),
        target_ref=reference_to(pod),
        node_name=spec.node_name,
        zone=node.metadata.labels.get(ZONE_LABEL, "") if node else "",
        hostname=spec.hostname if spec.hostname and spec.subdomain == service.metadata.name else "",
    )


def _ports(service: Service, pod: Pod) -> Ports:
    """Resolve the Service's ports for a pod, omitting named ports that no container has."""
    found: list[EndpointPort] = []
    for port in service.spec.ports:
        number = _number_of(port, pod)
        if number is not None:
            found.append(EndpointPort(number, port.name, port.protocol))
    return tuple(found)


def _number_of(port: ServicePort, pod: Pod) -> int | None:
    target = port.target_port or port.port
    if not isinstance(target, str):
        return target
    numbers = (
        it.container_port
        for container in (*pod.spec.containers, *filter(is_sidecar, pod.spec.init_containers))
        for it in container.ports
        if it.name == target and it.protocol == port.protocol
    )
    return next(numbers, None)


def _writes(ctx: ReconcileContext, service: Service, found: Changes) -> Iterable[Operation]:
    for number, (endpoints, ports) in enumerate(found.create):
        yield CreateObject(_slice(ctx, service, number, endpoints, ports), ctx.now_us)
    for it in found.update:
        yield UpdateObject(it, ctx.now_us)
    for it in found.delete:
        yield DeleteObject(EndpointSlice.KIND, it.key, ctx.now_us, uid=it.metadata.uid)


def _labels(service: Service) -> dict[str, str]:
    labels = {**service.metadata.labels, SERVICE_NAME: service.metadata.name, MANAGED_BY: MANAGER}
    if service.spec.cluster_ip == HEADLESS:
        labels[HEADLESS_LABEL] = ""
    return labels


def _slice(
    ctx: ReconcileContext, service: Service, number: int, endpoints: tuple[Endpoint, ...], ports: Ports
) -> EndpointSlice:
    name = service.metadata.name
    metadata = ObjectMeta(
        f"{name}-{suffix(f'{service.metadata.uid}/{ctx.store.revision}/{number}')}",
        service.metadata.namespace,
        generate_name=f"{name}-",
        labels=_labels(service),
        owner_references=(owner_of(service),),
    )
    return EndpointSlice(metadata, next(iter(service.spec.ip_families), IPV4), endpoints, ports)
