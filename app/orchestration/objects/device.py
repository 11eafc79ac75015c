"""Dynamic resource allocation (`resource.k8s.io/v1`): DeviceClass, ResourceSlice, ResourceClaim and its template."""

from __future__ import annotations

from typing import Annotated, ClassVar

from msgspec import field

from app.orchestration.objects.fields import integer, label, one_of, subdomain
from app.orchestration.objects.meta import TEMPLATE_METADATA, KubeObject, KubeStruct, ObjectMeta
from app.orchestration.objects.quantity import quantity
from app.orchestration.objects.rules import Rule
from app.orchestration.objects.selector import NodeSelector

API = "resource.k8s.io/v1"
EXACT_COUNT, ALL = "ExactCount", "All"
DEVICES_MAX = 128
COUNT_MAX = 32
"""Maximum number of devices per claim."""


class CelSelector(KubeStruct, frozen=True):
    expression: str


class DeviceSelector(KubeStruct, frozen=True):
    cel: CelSelector


class DeviceClassSpec(KubeStruct, frozen=True):
    selectors: Annotated[tuple[DeviceSelector, ...], Rule(items=(0, 32))] = ()


class DeviceClass(KubeObject, frozen=True):
    KIND: ClassVar[str] = "DeviceClass"
    API_VERSION: ClassVar[str] = API

    spec: DeviceClassSpec


class DeviceAttribute(KubeStruct, frozen=True):
    """A value of exactly one of these types."""

    string: str | None = None
    number: Annotated[int | None, Rule(integer(-(1 << 63), (1 << 63) - 1))] = field(default=None, name="int")
    truth: bool | None = field(default=None, name="bool")
    version: str | None = None


class DeviceCapacity(KubeStruct, frozen=True):
    value: Annotated[str, Rule(quantity())]


class Device(KubeStruct, frozen=True):
    """A device. Unqualified attribute and capacity names belong to the driver's domain."""

    name: Annotated[str, Rule(label)]
    attributes: Annotated[dict[str, DeviceAttribute], Rule(items=(0, COUNT_MAX))] = {}
    capacity: Annotated[dict[str, DeviceCapacity], Rule(items=(0, COUNT_MAX))] = {}


class ResourcePool(KubeStruct, frozen=True):
    name: str
    generation: Annotated[int, Rule(integer(0, 1 << 62))] = 0
    resource_slice_count: Annotated[int, Rule(integer(1, 1 << 30))] = 1


class ResourceSliceSpec(KubeStruct, frozen=True):
    """Devices that are accessible from one node, selected nodes or all nodes."""

    driver: Annotated[str, Rule(subdomain)]
    pool: ResourcePool
    devices: Annotated[tuple[Device, ...], Rule(items=(0, DEVICES_MAX))] = ()
    node_name: Annotated[str, Rule(subdomain)] = ""
    node_selector: NodeSelector | None = None
    all_nodes: bool = False


class ResourceSlice(KubeObject, frozen=True):
    KIND: ClassVar[str] = "ResourceSlice"
    API_VERSION: ClassVar[str] = API

    spec: ResourceSliceSpec


class ExactRequest(KubeStruct, frozen=True):
    """A request for `count` devices (ExactCount), or for all matching devices on the node (All)."""

    device_class_name: Annotated[str, Rule(subdomain)]
    selectors: Annotated[tuple[DeviceSelector, ...], Rule(items=(0, 32))] = ()
    allocation_mode: Annotated[str, Rule(one_of(EXACT_COUNT, ALL))] = EXACT_COUNT
    count: Annotated[int, Rule(integer(1, COUNT_MAX))] = 1


class DeviceRequest(KubeStruct, frozen=True):
    name: Annotated[str, Rule(label)]
    exactly: ExactRequest


class DeviceClaim(KubeStruct, frozen=True):
    requests: Annotated[tuple[DeviceRequest, ...], Rule(items=(0, 32))] = ()


class ResourceClaimSpec(KubeStruct, frozen=True):
    devices: DeviceClaim = DeviceClaim()


class Allocated(KubeStruct, frozen=True):
    """An allocated device and the request that it satisfies."""

    request: str
    driver: str
    pool: str
    device: str

    @property
    def id(self) -> tuple[str, str, str]:
        return (self.driver, self.pool, self.device)


class AllocatedDevices(KubeStruct, frozen=True):
    results: tuple[Allocated, ...] = ()


class Allocation(KubeStruct, frozen=True):
    """The allocated devices. `node_selector` selects the nodes that can access them."""

    devices: AllocatedDevices
    node_selector: NodeSelector | None = None


class Consumer(KubeStruct, frozen=True):
    """A pod for which the claim is reserved."""

    name: str
    uid: str
    resource: str = "pods"


class ResourceClaimStatus(KubeStruct, frozen=True):
    allocation: Allocation | None = None
    reserved_for: tuple[Consumer, ...] = ()


class ResourceClaim(KubeObject, frozen=True):
    KIND: ClassVar[str] = "ResourceClaim"
    API_VERSION: ClassVar[str] = API

    spec: ResourceClaimSpec
    status: ResourceClaimStatus = ResourceClaimStatus()


class ClaimTemplateSpec(KubeStruct, frozen=True):
    spec: ResourceClaimSpec
    metadata: Annotated[ObjectMeta, TEMPLATE_METADATA] = ObjectMeta(name="")


class ResourceClaimTemplate(KubeObject, frozen=True):
    KIND: ClassVar[str] = "ResourceClaimTemplate"
    API_VERSION: ClassVar[str] = API

    spec: ClaimTemplateSpec
