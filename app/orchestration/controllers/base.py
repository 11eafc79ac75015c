"""The controller interface. A controller reconciles one object and returns the writes to make.

The control plane owns the work queue, stamps the writes with its ballot, proposes them and tracks them in flight;
see `control_plane/plane.py`. To add a controller, write a class, register it in `controllers/__init__.py` and add a
test.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Protocol

from msgspec import Struct

from app.orchestration.controllers.lost_pods import LostPods
from app.orchestration.controllers.pod_counts import PodCountIndex
from app.orchestration.objects.event import NORMAL, WARNING, Note
from app.orchestration.objects.meta import KubeObject
from app.orchestration.settings import KubeSettings
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation

AnyObject = KubeObject


class Usage(Struct, frozen=True, gc=False):
    """A pod's resource usage, as last reported by its kubelet.

    served_milli, served_by: the CPU spent on requests, and the index of that container, counting init containers first.
    """

    cpu_milli: int
    memory_bytes: int
    served_milli: int = 0
    served_by: int = 0


class ReconcileContext(Struct):
    """The inputs of one reconcile.

    now_us: wall clock, which all timestamps in objects use.
    mono_us: monotonic clock, for durations.
    memory: the controller's private state, lost when the leader changes.
    usage: by pod key.
    pod_counts: pod counts of the ReplicaSets.
    lost_pods: lost pods that have not been replaced yet.
    """

    store: ObjectStore
    now_us: int
    mono_us: int
    settings: KubeSettings
    memory: dict[str, Any]
    usage: Mapping[str, Usage]
    pod_counts: PodCountIndex
    lost_pods: LostPods


class Plan(Struct, frozen=True):
    """The result of one reconcile.

    writes: operations to propose in order, without a ballot.
    wake_us: when to requeue the key (wall clock), or None.
    visited: the number of objects visited. After a large reconcile, changes are batched before the next one.
    """

    writes: tuple[Operation, ...] = ()
    wake_us: int | None = None
    visited: int = 0


NOTHING = Plan()


class Controller(Protocol):
    """A reconcile loop with a `name` such as "deployment". It `watches` the kinds whose changes can affect it."""

    name: str
    watches: tuple[str, ...]

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the keys to reconcile for a stored or deleted object. Called for both its old and new version."""
        ...

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Return the writes for the object `key`, which may have been deleted. Pure except for `ctx.memory`."""
        ...


__all__ = [
    "NORMAL",
    "NOTHING",
    "WARNING",
    "AnyObject",
    "Controller",
    "Note",
    "Plan",
    "ReconcileContext",
    "Usage",
]
