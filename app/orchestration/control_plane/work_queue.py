"""The controllers' work queue of (controller, key) items.

An item is not reconciled again until all writes of its previous reconcile are applied, so a controller always sees
its own writes.
Source of the backoff: kubernetes/kubernetes, client-go, util/workqueue (ItemExponentialFailureRateLimiter).
"""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from app.orchestration.backoff import backoff_us
from app.orchestration.control_plane.rate_limits import RateLimiter
from app.orchestration.controllers.base import Controller
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.pod import Pod
from app.orchestration.store import ObjectStore
from app.vocabulary.ids import MS, SECOND

Item = tuple[str, str]
"""(controller name, key)."""

MANY, GATHER_US, GATHER_MAX_US = 100, 100, 1 * SECOND
"""After a reconcile that visited more than MANY objects, changes are batched for GATHER_US per object.

The Kubernetes Job (SyncJobBatchPeriod) and EndpointSlice controllers batch in the same way.
"""
RETRY_US = 100 * MS
RETRY_MAX_US = 60 * SECOND
"""Initial and maximum retry delay after a failed write. The delay doubles with each failure."""


class ReconcileWrites(Struct):
    """The writes of one reconcile: how many are in flight, and whether any failed or changed the store."""

    left: int
    failed: bool = False
    changed: bool = False


class WorkQueue:
    """Items waiting to be reconciled. All times use the monotonic clock.

    dirty: items to reconcile, with the causing log entry.
    wake: items to requeue at a given time.
    pending: the in-flight writes of each item's last reconcile.
    failures: consecutive reconciles with a failed write.
    held_until: items that are held back until a given time, to batch changes.
    rate_limiters: each controller's rate limit on replacing failed pods.
    """

    def __init__(self, controllers: tuple[Controller, ...]) -> None:
        self.controllers: Mapping[str, Controller] = {it.name: it for it in controllers}
        self.watching: dict[str, list[Controller]] = {}
        for controller in controllers:
            for kind in controller.watches:
                self.watching.setdefault(kind, []).append(controller)
        self.dirty: dict[Item, int] = {}
        self.wake: dict[Item, int] = {}
        self.pending: dict[Item, ReconcileWrites] = {}
        self.failures: dict[Item, int] = {}
        self.held_until: dict[Item, int] = {}
        self.rate_limiters: dict[str, RateLimiter] = {it.name: RateLimiter() for it in controllers}

    def on_change(
        self, store: ObjectStore, kind: str, old: KubeObject | None, new: KubeObject | None, cause: int
    ) -> None:
        """Enqueue the keys that the old and the new version of an object affect. `new` is None for a deletion."""
        for controller in self.watching.get(kind, ()):
            for obj in (old, new):
                if obj is not None:
                    for key in controller.affected(store, kind, obj):
                        self.dirty.setdefault((controller.name, key), cause)

    def on_pod_failed(self, store: ObjectStore, pod: Pod, now_us: int) -> None:
        """Rate-limit the controllers that may replace a failed pod."""
        for controller in self.watching.get(Pod.KIND, ()):
            for key in controller.affected(store, Pod.KIND, pod):
                self._hold_until((controller.name, key), self.rate_limiters[controller.name].take(now_us))

    def _hold_until(self, item: Item, until_us: int) -> None:
        self.held_until[item] = max(until_us, self.held_until.get(item, until_us))

    def ready(self, now_us: int) -> list[tuple[Item, int]]:
        """Dequeue the items that can be reconciled now, with their causes."""
        if not self.dirty and not self.held_until:
            return []
        for item in [item for item, until_us in self.held_until.items() if until_us <= now_us]:
            del self.held_until[item]
        found = [
            (item, cause)
            for item, cause in self.dirty.items()
            if item not in self.pending and item not in self.held_until
        ]
        for item, _ in found:
            del self.dirty[item]
            self.wake.pop(item, None)
        return found

    def on_reconciled(
        self, item: Item, writes: int, wake_us: int | None, visited: int = 0, now_us: int = 0
    ) -> None:
        """Record a reconcile: its number of writes, its requeue time and the number of objects it visited."""
        if visited > MANY:
            self._hold_until(item, now_us + min(visited * GATHER_US, GATHER_MAX_US))
        if writes:
            self.pending[item] = ReconcileWrites(writes)
        else:
            self.failures.pop(item, None)
        if wake_us is not None:
            self.wake[item] = wake_us

    def on_write_done(self, item: Item, ok: bool, on_change: bool, cause: int, now_us: int) -> None:
        """Record that one of an item's writes was applied.

        After the last write, the item is requeued: with backoff if any failed, or immediately if any changed the
        store.
        """
        round_ = self.pending.get(item)
        if round_ is None:
            return
        round_.left -= 1
        round_.failed = round_.failed or not ok
        round_.changed = round_.changed or on_change
        if round_.left:
            return
        del self.pending[item]
        if round_.failed:
            failures = self.failures[item] = self.failures.get(item, 0) + 1
            retry_us = now_us + backoff_us(failures, RETRY_US, RETRY_MAX_US)
            self.wake[item] = min(self.wake.get(item, retry_us), retry_us)
            return
        self.failures.pop(item, None)
        if round_.changed:
            self.dirty.setdefault(item, cause)

    def enqueue_due(self, now_us: int, cause: int) -> None:
        """Enqueue the items whose requeue time has come."""
        for item in [item for item, wake_us in self.wake.items() if wake_us <= now_us]:
            del self.wake[item]
            self.dirty.setdefault(item, cause)

    def next_us(self) -> int | None:
        """Return the next time at which an item is requeued or released."""
        if not self.wake and not self.held_until:
            return None
        held = (until_us for item, until_us in self.held_until.items() if item in self.dirty)
        return min((*self.wake.values(), *held), default=None)
