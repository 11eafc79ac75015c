"""CSINode (`storage.k8s.io/v1`): a node's volume limits by CSI driver."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.objects.fields import INT32_MAX, integer
from app.orchestration.objects.meta import KubeObject, KubeStruct
from app.orchestration.objects.rules import Rule


class DriverResources(KubeStruct, frozen=True):
    count: Annotated[int | None, Rule(integer(0, INT32_MAX))] = None


class CsiDriver(KubeStruct, frozen=True):
    """A driver on a node. If `allocatable` is None, the number of volumes is unlimited."""

    name: str
    allocatable: DriverResources | None = None


class CsiNodeSpec(KubeStruct, frozen=True):
    drivers: Annotated[tuple[CsiDriver, ...], Rule(required=True)] = ()


class CSINode(KubeObject, frozen=True):
    """Has the same name as its node."""

    KIND: ClassVar[str] = "CSINode"
    API_VERSION: ClassVar[str] = "storage.k8s.io/v1"

    spec: CsiNodeSpec

    @property
    def limits(self) -> dict[str, int]:
        """The volume limit of each driver that has one."""
        found = [(one.name, one.allocatable) for one in self.spec.drivers]
        return {name: it.count for name, it in found if it is not None and it.count is not None}
