"""Account for pods that are being deleted. The import leaves them out, but some are not about to disappear."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any

from app.experiments.disruption.doubts import doubt
from app.experiments.disruption.dumped import Dumped
from app.orchestration.objects.node import HOSTNAME_LABEL
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.quantity import PODS, parse_quantity
from app.orchestration.objects.requests import requests_of
from app.orchestration.objects.selector import selects
from app.orchestration.store import ObjectStore
from app.scenarios.cluster_import import ImportedCluster
from app.scenarios.cluster_import.dump import Document, conditions_of, count_in, mapping_at
from app.scenarios.cluster_import.report import Gap

PROMPT = timedelta(minutes=5)
"""A pod whose grace period ends within this time only delays a drain a little."""


class Terminating:
    """The skipped pods that are overdue, or that may run for long.

    prompt: the keys of the other skipped pods.
    """

    def __init__(self, cluster: ImportedCluster, dumped: Dumped) -> None:
        self._pods: tuple[Pod, ...] = cluster.terminating
        self._lingering: list[tuple[Pod, str]] = []
        self.prompt: list[str] = []
        now = max(_times(cluster.documents), default=None) if cluster.terminating else None
        for pod in cluster.terminating:
            metadata = mapping_at(dumped.get(Pod.KIND, pod.key), "metadata")
            deadline = _time(metadata.get("deletionTimestamp"))
            if now and deadline and timedelta(0) < deadline - now <= PROMPT:
                self.prompt.append(pod.key)
            elif pod.spec.node_name:
                self._lingering.append((pod, f"{pod.key} ({metadata.get('deletionTimestamp')})"))

    def has_pods_on(self, node: str) -> bool:
        return any(pod.spec.node_name == node and not pod.belongs_to_node for pod in self._pods)

    def on(self, nodes: Collection[str]) -> Iterator[Gap]:
        """Report the pods that a drain of these nodes waits for."""
        for pod, about in self._lingering:
            if pod.spec.node_name in nodes and not pod.belongs_to_node:
                yield doubt("terminating", about)

    def in_the_way(self, after: ObjectStore, new: Pod) -> Iterator[Gap]:
        """Report the pods that may still hold something that a scheduled replacement needs."""
        neighbours = [pod for pod, _ in self._lingering if pod.spec.node_name == new.spec.node_name]
        crowded = bool(neighbours) and not _fits(after, new, neighbours)
        for pod, about in self._lingering:
            if (crowded and pod in neighbours) or _may_conflict(pod, new):
                yield doubt("terminating", about)


def _fits(after: ObjectStore, new: Pod, lingering: list[Pod]) -> bool:
    used: Counter[str] = Counter()
    for pod in (*after.pods_on(new.spec.node_name), *lingering):
        used.update({} if pod.finished else {**requests_of(pod.spec), PODS: 1})
    offer = after.nodes[new.spec.node_name].status.allocatable
    needed = [PODS, *(name for name, amount in requests_of(new.spec).items() if amount)]
    return all(used[name] <= parse_quantity(offer.get(name, ""), name) for name in needed)


def _may_conflict(pod: Pod, new: Pod) -> bool:
    """Check for a shared claim, a host port or a required anti-affinity between two pods."""
    if pod.claims.keys() & new.claims.keys():
        return True
    ports = [
        {port.host_port for one in each.spec.containers for port in one.ports} - {0} for each in (pod, new)
    ]
    if pod.spec.node_name == new.spec.node_name and ports[0] & ports[1]:
        return True
    return _repels(pod, new) or _repels(new, pod)


def _repels(pod: Pod, other: Pod) -> bool:
    anti = pod.spec.affinity.pod_anti_affinity if pod.spec.affinity else None
    return any(
        selects(term.label_selector, other.metadata.labels)
        and (term.topology_key != HOSTNAME_LABEL or pod.spec.node_name == other.spec.node_name)
        for term in (anti.required if anti else ())
    )


def _times(documents: Collection[Document]) -> Iterator[datetime]:
    """Yield times that had passed when the dump was taken."""
    for document in documents:
        metadata = document["metadata"]
        conditions = conditions_of(document).values()
        texts = [
            one.get(field) for one in conditions for field in ("lastTransitionTime", "lastHeartbeatTime")
        ]
        yield from filter(None, map(_time, (metadata.get("creationTimestamp"), *texts)))
        grace_s = count_in(metadata, "deletionGracePeriodSeconds")
        if grace_s and (deadline := _time(metadata.get("deletionTimestamp"))):
            with suppress(OverflowError):
                yield deadline - timedelta(seconds=grace_s)


def _time(text: Any) -> datetime | None:
    with suppress(ValueError):
        time = datetime.fromisoformat(str(text))
        return time if time.tzinfo else None
    return None
