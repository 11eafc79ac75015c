"""CSINode (`storage.k8s.io/v1`): how many volumes of each storage driver a node can take."""

from __future__ import annotations

from typing import Annotated, ClassVar

from app.orchestration.fields import INT32_MAX, integer
from app.orchestration.objects.meta import KubeObject, KubeStruct
from app.orchestration.objects.rules import Rule


class DriverResources(KubeStruct, frozen=True):
    count: Annotated[int | None, Rule(integer(0, INT32_MAX))] = None


class CsiDriver(KubeStruct, frozen=True):
    """allocatable: None means any number of volumes."""

    name: str
    allocatable: DriverResources | None = None


class CsiNodeSpec(KubeStruct, frozen=True):
    drivers: Annotated[tuple[CsiDriver, ...], Rule(required=True)] = ()


class CSINode(KubeObject, frozen=True):
    """Named as the node."""

    KIND: ClassVar[str] = "CSINode"
    API_VERSION: ClassVar[str] = "storage.k8s.io/v1"
    NAMESPACED: ClassVar[bool] = False

    spec: CsiNodeSpec

    @property
    def limits(self) -> dict[str, int]:
        """Volumes that the node can take, by driver; a driver without a limit is left out."""
        found = [(one.name, one.allocatable) for one in self.spec.drivers]
        return {name: it.count for name, it in found if it is not None and it.count is not None}
