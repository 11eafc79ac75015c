"""The scheduler cache: an incrementally updated view of the nodes, including assumed pods.

Source: pkg/scheduler/backend/cache/cache.go (AssumePod, ForgetPod, UpdateSnapshot by generation).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from msgspec.structs import replace

from app.orchestration.objects.gpu_cards import CARD, GPU_INDEX, UNKNOWN, best_card
from app.orchestration.objects.node import Node
from app.orchestration.objects.quantity import GPU
from app.orchestration.scheduler.node_info import NodeInfo, PodInfo
from app.orchestration.scheduler.snapshot import Snapshot
from app.orchestration.scheduler.storage import Storage

JOURNAL_MAX = 10_000

Change = tuple[str, PodInfo | None, int]
"""(node, pod, 1 if added or -1 if removed). The pod is None if the Node object changed."""


class SchedulerCache:
    """Nodes and the resource requests of their pods.

    nodes: by name. Snapshots sort them by name, so every leader sees the same order.
    journal: changes in order, for incremental recomputation. Entry p is journal[p - dropped].
    layout: incremented when nodes are added or removed, or their labels or images change.
    terms: number of pods with affinity terms. While it is 0, pod labels are irrelevant to a pod without terms.
    priorities: number of pods at each priority.
    storage: volumes and claims, kept up to date by the driver.
    """

    def __init__(self) -> None:
        self.nodes: dict[str, NodeInfo] = {}
        self.node_of: dict[str, str] = {}
        self.assumed: dict[str, int] = {}
        self.journal: list[Change] = []
        self.dropped = 0
        self.layout = 0
        self.terms = 0
        self.priorities: dict[int, int] = {}
        self.storage = Storage()
        self._snapshot: Snapshot | None = None
        self._objects: tuple[Any, ...] = ({}, (), (), {})

    def __getstate__(self) -> dict[str, Any]:
        # The journal is only an optimisation: a copy rebuilds its verdict tables (see `vectorised`).
        return {**self.__dict__, "journal": [], "dropped": 0, "_snapshot": None}

    def set_objects(
        self,
        namespaces: Mapping[str, Mapping[str, str]],
        budgets: tuple[Any, ...] = (),
        services: tuple[Any, ...] = (),
        owners: Mapping[str, Any] | None = None,
    ) -> None:
        """Set the objects other than nodes that a `Snapshot` contains."""
        self._objects = (namespaces, budgets, services, owners or {})
        if self._snapshot is not None:
            self._snapshot.set_objects(*self._objects)

    def snapshot(self) -> Snapshot:
        """Return the snapshot for the next cycle. The cache does not change while a cycle runs."""
        if self._snapshot is None:
            self._snapshot = Snapshot([self.nodes[name] for name in sorted(self.nodes)], *self._objects)
            self._snapshot.storage = self.storage
        return self._snapshot

    def set_node(self, node: Node) -> None:
        """Add or update a node."""
        info = self.nodes.get(node.metadata.name)
        if info is None:
            self.nodes[node.metadata.name] = NodeInfo(node)
            self._invalidate_layout()
            return
        moved = info.labels != node.metadata.labels or info.node.status.images != node.status.images
        info.set_node(node)
        if moved:
            self._invalidate_layout()
        else:
            self._touch(info.name, None, 0)

    def remove_node(self, name: str) -> None:
        """Remove a node and its pods. The driver adds those that still exist if the node returns."""
        info = self.nodes.pop(name, None)
        if info is not None:
            for key in list(info.pods):
                self._count(info.pods[key], -1)
                del self.node_of[key]
                self.assumed.pop(key, None)
            self._invalidate_layout()

    def assume(self, pod: PodInfo, node: str, now_us: int) -> None:
        """Add a pod whose binding is proposed but not yet committed. A fractional GPU request is assigned a card here."""
        self.assumed[pod.key] = now_us
        share = pod.requests.get(GPU, 0) % CARD
        if share and pod.card == UNKNOWN and node in self.nodes:
            pod = replace(pod, card=best_card(self.nodes[node].cards(), share))
        self._add(pod, node)

    def annotations(self, key: str) -> dict[str, str]:
        """Return the annotations to write with an assumed pod's binding."""
        node = self.nodes.get(self.node_of.get(key, ""))
        card = UNKNOWN if node is None else node.pods[key].card
        return {} if card == UNKNOWN else {GPU_INDEX: str(card)}

    def confirm(self, pod: PodInfo, node: str) -> None:
        """Record that the store has the pod bound to the node, and pick up other changes such as its labels."""
        self.assumed.pop(pod.key, None)
        at = self.node_of.get(pod.key)
        if at is not None and (at != node or _differs(self.nodes[at].pods[pod.key], pod)):
            self.remove(pod.key)
        self._add(pod, node)

    def forget(self, key: str) -> None:
        """Remove a pod whose binding failed, unless somebody else's binding has confirmed it."""
        if key in self.assumed:
            self.remove(key)

    def remove(self, key: str) -> str | None:
        """Remove a finished, deleted or unbound pod. Return the node it was on, if any."""
        self.assumed.pop(key, None)
        name = self.node_of.pop(key, None)
        if name is not None and name in self.nodes:
            pod = self.nodes[name].remove(key)
            if pod is not None:
                self._count(pod, -1)
                self._touch(name, pod, -1)
        return name

    def _add(self, pod: PodInfo, node: str) -> None:
        if self.node_of.get(pod.key) == node or node not in self.nodes:
            return
        self.node_of[pod.key] = node
        self.nodes[node].add(pod)
        self._count(pod, 1)
        self._touch(node, pod, 1)

    def _count(self, pod: PodInfo, delta: int) -> None:
        number = self.priorities.get(pod.priority, 0) + delta
        if number:
            self.priorities[pod.priority] = number
        else:
            del self.priorities[pod.priority]
        if pod.with_affinity:
            self.terms += delta
            if self._snapshot is not None:
                self._snapshot.invalidate_affinity()

    def _invalidate_layout(self) -> None:
        self.layout += 1
        self.dropped += len(self.journal)
        self.journal.clear()
        self._snapshot = None

    def _touch(self, name: str, pod: PodInfo | None, delta: int) -> None:
        self.journal.append((name, pod, delta))
        if len(self.journal) > JOURNAL_MAX:
            # Keep the newer half for infrequent readers.
            half = len(self.journal) // 2
            del self.journal[:half]
            self.dropped += half


def _differs(old: PodInfo, new: PodInfo) -> bool:
    """Check whether a field changed that can affect the scheduling of other pods."""
    return (
        old.labels != new.labels
        or old.requests != new.requests
        or old.priority != new.priority
        or old.start_us != new.start_us
        or old.terminating != new.terminating
    )
