"""The scheduling queue.

Active pods are tried in QueueSort order. Backoff pods become active after a delay. Unschedulable pods wait up to
five minutes for an event that matches a queueing hint of a plugin that rejected them. Gated pods are held back by
PreEnqueue.
Source: pkg/scheduler/backend/queue/scheduling_queue.go (v1.36).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from heapq import heappop, heappush
from typing import Any

from app.orchestration.backoff import backoff_us
from app.orchestration.scheduler.framework import Action, Hint, HintedEvent, PreEnqueue
from app.orchestration.scheduler.node_info import PodInfo
from app.orchestration.settings import KubeSettings

ACTIVE, BACKOFF, UNSCHEDULABLE, GATED = "active", "backoff", "unschedulable", "gated"

PROFILES_HINTS = Mapping[str, Mapping[str, "tuple[HintedEvent, ...] | None"]]


class QueuedPod:
    """A queued pod.

    since_us, timestamp, arrived: the time it was added, the time it was added or last tried, and its arrival
    number.
    attempts, last_attempt_us: the number of failed cycles, and the time of the last.
    cause: the log entry that queued it, which the decision cites as its cause.
    queue: ACTIVE, BACKOFF, UNSCHEDULABLE or GATED; "" while it is being scheduled.
    ready_us: the end of its backoff.
    refused_by: the plugins that last rejected it.
    woke: the event that moved it out of the unschedulable pool.
    gated: the reasons why it is gated.
    """

    __slots__ = (
        "arrived",
        "attempts",
        "cause",
        "gated",
        "key",
        "last_attempt_us",
        "pod",
        "queue",
        "ready_us",
        "refused_by",
        "since_us",
        "timestamp",
        "woke",
    )  # fmt: skip

    def __init__(self, pod: PodInfo, now_us: int, arrived: int, cause: int) -> None:
        self.key = pod.key
        self.pod = pod
        self.since_us = self.timestamp = now_us
        self.arrived = arrived
        self.cause = cause
        self.attempts = 0
        self.last_attempt_us = 0
        self.ready_us = 0
        self.queue = ""
        self.refused_by: tuple[str, ...] = ()
        self.woke: tuple[str, ...] = ()
        self.gated: tuple[str, ...] = ()

    @property
    def priority(self) -> int:
        return self.pod.priority


class SchedulingQueue:
    """The current leader's unscheduled pods. `pod.scheduler_name` selects the profile.

    `_active` and `_backoff` are heaps with lazy deletion: entries that no longer match the pod's state are skipped.
    hints, gates: by profile name.
    sort: the QueueSort plugin, whose `key` orders the active heap.
    """

    def __init__(
        self,
        settings: KubeSettings,
        sort: Any,
        hints: PROFILES_HINTS,
        gates: Mapping[str, Sequence[PreEnqueue]],
    ) -> None:
        self.settings = settings
        self.sort = sort
        self.hints = hints
        self.gates = gates
        self.waiting: dict[str, QueuedPod] = {}
        self._active: list[tuple[Any, int, str]] = []
        self._backoff: list[tuple[int, int, str]] = []
        self._unschedulable: dict[str, None] = {}
        self._arrivals = 0

    def add(self, pod: PodInfo, now_us: int, cause: int) -> None:
        """Add a pod. One that is already queued keeps its position."""
        if pod.key in self.waiting:
            return
        self._arrivals += 1
        waiting = self.waiting[pod.key] = QueuedPod(pod, now_us, self._arrivals, cause)
        self._enqueue(waiting)

    def update(self, pod: PodInfo, actions: Action, now_us: int) -> None:
        """Update a queued pod, and requeue it if the change may make it schedulable."""
        waiting = self.waiting[pod.key]
        old, waiting.pod = waiting.pod, pod
        if waiting.queue == GATED:
            self._enqueue(waiting)
        elif waiting.queue == UNSCHEDULABLE and actions:
            self._consider(waiting, "TargetPod", actions, old, pod, now_us, "PodUpdate")
        elif waiting.queue == ACTIVE and old.priority != pod.priority:
            self._activate(waiting)

    def remove(self, key: str) -> None:
        """Remove a pod from the queue."""
        self.waiting.pop(key, None)
        self._unschedulable.pop(key, None)

    def pop(self, now_us: int) -> QueuedPod | None:
        """Pop the next ready pod, if any. It stays in `waiting` until it is removed."""
        self._flush(now_us)
        while self._active:
            _, arrived, key = heappop(self._active)
            waiting = self.waiting.get(key)
            if waiting is not None and waiting.arrived == arrived and waiting.queue == ACTIVE:
                waiting.queue = ""
                return waiting
        return None

    def take(self, key: str) -> QueuedPod | None:
        """Pop a specific pod from whichever queue holds it, unless it is gated."""
        waiting = self.waiting.get(key)
        if waiting is None or waiting.queue == GATED:
            return None
        self._unschedulable.pop(key, None)
        waiting.queue = ""
        return waiting

    def unschedulable(self, waiting: QueuedPod, now_us: int, refused_by: Sequence[str]) -> None:
        """Put a pod that fits no node in the unschedulable pool."""
        waiting.attempts += 1
        waiting.last_attempt_us = waiting.timestamp = now_us
        waiting.refused_by = tuple(refused_by)
        waiting.woke = ()
        waiting.queue = UNSCHEDULABLE
        self._unschedulable[waiting.key] = None

    def failed(self, waiting: QueuedPod, now_us: int) -> None:
        """Requeue a pod after a plugin error. It is retried after its backoff without waiting for an event."""
        self.unschedulable(waiting, now_us, ())
        self._move(waiting, now_us, "Error")

    def retry(self, waiting: QueuedPod) -> None:
        """Requeue a pod immediately after its binding failed."""
        self.waiting[waiting.key] = waiting
        self._activate(waiting)

    def on_cluster_event(
        self, kind: str, action: Action, old: Any, new: Any, now_us: int, label: str
    ) -> None:
        """Handle a cluster event: requeue the unschedulable pods whose rejecting plugins' hints match."""
        for key in list(self._unschedulable):
            self._consider(self.waiting[key], kind, action, old, new, now_us, label)

    def next_us(self) -> int | None:
        """Return when the next pod becomes ready without a cluster event, if ever."""
        if self._active:
            return 0
        times = [self._backoff[0][0]] if self._backoff else []
        if self._unschedulable:
            first = self.waiting[next(iter(self._unschedulable))]
            times.append(first.last_attempt_us + self.settings.unschedulable_flush_us)
        return min(times, default=None)

    def lengths(self) -> dict[str, int]:
        """Count the pods in each queue."""
        places = dict.fromkeys((ACTIVE, BACKOFF, UNSCHEDULABLE, GATED), 0)
        for waiting in self.waiting.values():
            if waiting.queue:
                places[waiting.queue] += 1
        return places

    def _enqueue(self, waiting: QueuedPod) -> None:
        """Run PreEnqueue. A gated pod is not tried until it is updated."""
        waiting.gated = ()
        for plugin in self.gates.get(waiting.pod.scheduler_name, ()):
            status = plugin.pre_enqueue(waiting.pod)
            if status is not None:
                waiting.queue, waiting.gated, waiting.refused_by = GATED, status.reasons, (plugin.name,)
                return
        self._activate(waiting)

    def _consider(
        self, waiting: QueuedPod, kind: str, action: Action, old: Any, new: Any, now_us: int, label: str
    ) -> None:
        hints = self.hints.get(waiting.pod.scheduler_name, {})
        for plugin in waiting.refused_by or ("",):
            events = hints.get(plugin)
            if events is None or any(_helps(event, waiting.pod, kind, action, old, new) for event in events):
                self._move(waiting, now_us, f"{label}: {plugin}" if plugin else label)
                return

    def _flush(self, now_us: int) -> None:
        while self._backoff and self._backoff[0][0] <= now_us:
            ready_us, arrived, key = heappop(self._backoff)
            waiting = self.waiting.get(key)
            if (
                waiting is not None
                and (waiting.arrived, waiting.ready_us) == (arrived, ready_us)
                and waiting.queue == BACKOFF
            ):
                self._activate(waiting)
        for key in list(self._unschedulable):
            waiting = self.waiting[key]
            if waiting.last_attempt_us + self.settings.unschedulable_flush_us > now_us:
                break
            self._move(waiting, now_us, "UnschedulableTimeout")

    def _move(self, waiting: QueuedPod, now_us: int, why: str) -> None:
        """Move an unschedulable pod to the backoff queue, or to the active queue if its backoff has expired."""
        del self._unschedulable[waiting.key]
        waiting.woke = (why,)
        settings = self.settings
        ready_us = waiting.last_attempt_us + backoff_us(
            waiting.attempts, settings.queue_backoff_us, settings.queue_backoff_max_us
        )
        if ready_us <= now_us:
            self._enqueue(waiting)
        else:
            waiting.ready_us, waiting.queue = ready_us, BACKOFF
            heappush(self._backoff, (ready_us, waiting.arrived, waiting.key))

    def _activate(self, waiting: QueuedPod) -> None:
        waiting.queue = ACTIVE
        heappush(self._active, (self.sort.key(waiting), waiting.arrived, waiting.key))


def _helps(event: HintedEvent, pod: PodInfo, kind: str, action: Action, old: Any, new: Any) -> bool:
    """Check whether the event matches the plugin's registration and its hint says to requeue."""
    if event.kind not in (kind, "*") or not event.action & action:
        return False
    return event.hint is None or event.hint(pod, old, new) is Hint.QUEUE
