"""Service (`v1`) and EndpointSlice (`discovery.k8s.io/v1`). Traffic is not simulated."""

from __future__ import annotations

from typing import Annotated, Any, ClassVar

from msgspec import field

from app.orchestration.objects.fields import (
    INT32_MAX,
    Reader,
    integer,
    label,
    labels,
    one_of,
    port_name,
    subdomain,
)
from app.orchestration.objects.meta import KubeObject, KubeStruct, ObjectReference
from app.orchestration.objects.rules import Rule

SERVICE_NAME = "kubernetes.io/service-name"
"""Label that names an EndpointSlice's Service."""
HEADLESS_LABEL = "service.kubernetes.io/headless"
HEADLESS = "None"
"""The cluster IP of a headless Service."""
CLUSTER_IP, NODE_PORT, LOAD_BALANCER, EXTERNAL_NAME = "ClusterIP", "NodePort", "LoadBalancer", "ExternalName"
IPV4, IPV6 = "IPv4", "IPv6"
SINGLE_STACK, REQUIRE_DUAL_STACK = "SingleStack", "RequireDualStack"
CLIENT_IP = "ClientIP"


def _optional(read: Reader, default: Any = "") -> Rule:
    """Declare a field whose empty string means the default. Helm charts often write one."""
    return Rule(lambda value, where: default if value == "" else read(value, where))


def _target_port(value: Any, where: str) -> int | str:
    if isinstance(value, str):
        return port_name(value, where)
    return 0 if type(value) is int and not value else int(integer(1, 65_535)(value, where))


def _external_name(value: Any, where: str) -> str:
    subdomain(value.removesuffix(".") if isinstance(value, str) else value, where)
    return str(value)


class ServicePort(KubeStruct, frozen=True):
    """`target_port` is a number or the name of a container port. 0 means the same as `port`."""

    port: Annotated[int, Rule(integer(1, 65_535))]
    name: Annotated[str, _optional(label)] = ""
    protocol: Annotated[str, _optional(one_of("SCTP", "TCP", "UDP"), "TCP")] = "TCP"
    target_port: Annotated[int | str, _optional(_target_port, 0)] = 0
    node_port: Annotated[int, Rule(integer(0, 65_535))] = 0


class ClientIpConfig(KubeStruct, frozen=True):
    timeout_seconds: Annotated[int, Rule(integer(-INT32_MAX, INT32_MAX))] = 10_800


class AffinityConfig(KubeStruct, frozen=True):
    client_ip: ClientIpConfig = field(default=ClientIpConfig(), name="clientIP")


class ServiceSpec(KubeStruct, frozen=True):
    """`selector` selects the Service's pods. If it is empty, no endpoints are managed.

    Most defaults depend on the type or on the previous version, so `store/services.py` fills them in.
    `manifests/validation/networking.py` and `store/service_rules.py` have most of the validation.
    """

    selector: Annotated[dict[str, str], Rule(labels)] = {}
    ports: Annotated[tuple[ServicePort, ...], Rule(items=(0, 1_000))] = ()
    type: Annotated[
        str, _optional(one_of(CLUSTER_IP, EXTERNAL_NAME, LOAD_BALANCER, NODE_PORT), CLUSTER_IP)
    ] = CLUSTER_IP
    cluster_ip: str = field(default="", name="clusterIP")
    external_name: Annotated[str, _optional(_external_name)] = ""
    publish_not_ready_addresses: bool = False
    cluster_ips: tuple[str, ...] = field(default=(), name="clusterIPs")
    ip_families: tuple[str, ...] = ()
    ip_family_policy: str = ""
    external_ips: Annotated[tuple[str, ...], Rule(items=(0, 1_000))] = field(default=(), name="externalIPs")
    session_affinity: str = ""
    session_affinity_config: AffinityConfig | None = None
    internal_traffic_policy: str = ""
    external_traffic_policy: str = ""
    health_check_node_port: Annotated[int, Rule(integer(0, 65_535))] = 0
    allocate_load_balancer_node_ports: bool | None = None
    load_balancer_class: str = ""
    load_balancer_ip: str = field(default="", name="loadBalancerIP")
    load_balancer_source_ranges: Annotated[tuple[str, ...], Rule(items=(0, 1_000))] = ()

    @property
    def has_cluster_ip(self) -> bool:
        """Whether the type has a cluster IP, which may be `HEADLESS`."""
        return self.type != EXTERNAL_NAME

    @property
    def has_node_ports(self) -> bool:
        return self.type in (NODE_PORT, LOAD_BALANCER)

    @property
    def is_load_balancer(self) -> bool:
        return self.type == LOAD_BALANCER

    @property
    def has_health_check(self) -> bool:
        return self.is_load_balancer and self.external_traffic_policy == "Local"

    @property
    def is_external(self) -> bool:
        """Whether clients outside the cluster can reach the Service."""
        return self.has_node_ports or (self.type == CLUSTER_IP and bool(self.external_ips))

    @property
    def selects_pods(self) -> bool:
        """Whether the cluster manages the Service's endpoints."""
        return bool(self.selector) and self.has_cluster_ip


class LoadBalancerIngress(KubeStruct, frozen=True):
    ip: str = ""
    hostname: str = ""
    ip_mode: str = ""


class LoadBalancerStatus(KubeStruct, frozen=True):
    ingress: tuple[LoadBalancerIngress, ...] = ()


class ServiceStatus(KubeStruct, frozen=True):
    load_balancer: LoadBalancerStatus = LoadBalancerStatus()


class Service(KubeObject, frozen=True):
    KIND: ClassVar[str] = "Service"
    API_VERSION: ClassVar[str] = "v1"

    spec: Annotated[ServiceSpec, Rule(required=True)] = ServiceSpec()
    status: ServiceStatus = ServiceStatus()


class EndpointConditions(KubeStruct, frozen=True):
    """An endpoint is `ready` if it is serving and not terminating."""

    ready: bool = False
    serving: bool = False
    terminating: bool = False


class Endpoint(KubeStruct, frozen=True):
    """A pod behind a Service."""

    addresses: tuple[str, ...] = ()
    conditions: EndpointConditions = EndpointConditions()
    target_ref: ObjectReference | None = None
    node_name: str = ""
    zone: str = ""
    hostname: str = ""


class EndpointPort(KubeStruct, frozen=True):
    port: int
    name: str = ""
    protocol: str = "TCP"


class EndpointSlice(KubeObject, frozen=True):
    KIND: ClassVar[str] = "EndpointSlice"
    API_VERSION: ClassVar[str] = "discovery.k8s.io/v1"

    address_type: str = "IPv4"
    endpoints: tuple[Endpoint, ...] = ()
    ports: tuple[EndpointPort, ...] = ()
