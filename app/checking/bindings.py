"""Checks pod bindings: a pod is bound once, and the scheduler overcommits no node.

A user's binding or a change of the node can be committed between the scheduler's decision and its binding, as in
Kubernetes. So these count only if they were committed before the pod was created. Amounts are in thousandths of a unit.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any

from msgspec import Struct

from app.checking.verdict import INVALID, Verdict

RESOURCES = ("cpu", "memory", "pods")
_FACTORS = {
    "m": 1,
    **{suffix: 1_000 ** (power + 1) for power, suffix in enumerate(("", "k", "M", "G", "T"))},
    **{suffix: 1_000 * 1_024**power for power, suffix in enumerate(("Ki", "Mi", "Gi", "Ti"), 1)},
}
_QUANTITY = re.compile(r"(\d+)([a-zA-Z]*)")


@lru_cache(maxsize=256)
def amount_of(quantity: str) -> int:
    """Parse a whole quantity such as `250m` or `8Gi`. Return 0 for any other form."""
    match = _QUANTITY.fullmatch(quantity)
    return 0 if match is None else int(match[1]) * _FACTORS.get(match[2], 0)


class _Pod(Struct):
    """An unfinished pod.

    requests: the lowest that its containers have requested, since a resize can overtake a binding.
    created_seq, placed_seq: the entries in which it was first stored, and first stored with a node (or 0).
    bound_seq: its `pod-bound` entry, or 0.
    is_scheduled: the built-in scheduler bound it.
    """

    uid: str
    node: str
    requests: dict[str, int]
    created_seq: int
    placed_seq: int = 0
    bound_seq: int = 0
    is_scheduled: bool = False


class Bindings:
    """Follows the stored pods and nodes.

    checks_capacity: false if the scheduler's configuration may let it ignore requests.
    _allocatable: node -> the entry and the amounts of each change in what it offers.
    """

    def __init__(self, checks_capacity: bool = True) -> None:
        self._checks_capacity = checks_capacity
        self._pods: dict[str, _Pod] = {}
        self._allocatable: dict[str, list[tuple[int, dict[str, int]]]] = {}
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "object-stored": self._on_stored,
            "object-deleted": self._on_deleted,
            "pod-bound": self._on_bound,
        }

    def _on_stored(self, seq: int, event: Any) -> list[Verdict]:
        if event.kind == "Pod":
            return self._on_pod(seq, f"{event.namespace}/{event.name}", event.object)
        if event.kind == "Node":
            offered = event.object["status"].get("allocatable", {})
            amounts = {resource: amount_of(offered.get(resource, "")) for resource in RESOURCES}
            changes = self._allocatable.setdefault(event.name, [])
            if not changes or changes[-1][1] != amounts:
                changes.append((seq, amounts))
        return []

    def _on_pod(self, seq: int, key: str, fields: Any) -> list[Verdict]:
        uid, node = fields["metadata"].get("uid", ""), fields["spec"].get("nodeName", "")
        requests = _requests_of(fields["spec"])
        pod = self._pods.get(key)
        if pod is None or pod.uid != uid:
            pod = self._pods[key] = _Pod(uid, node, requests, seq)
        before, pod.node = pod.node, node
        pod.placed_seq = pod.placed_seq or (seq if node else 0)
        pod.requests = {name: min(amount, pod.requests[name]) for name, amount in requests.items()}
        if fields["status"].get("phase") in ("Succeeded", "Failed"):
            del self._pods[key]
        return [_bound_twice(seq, key, pod, before)] if before not in ("", node) else []

    def _on_deleted(self, seq: int, event: Any) -> list[Verdict]:
        if event.kind == "Pod":
            self._pods.pop(f"{event.namespace}/{event.name}", None)
        return []

    def _on_bound(self, seq: int, event: Any) -> list[Verdict]:
        pod = self._pods.get(event.pod)
        if pod is None:
            return []
        if pod.bound_seq:
            return [_bound_twice(seq, event.pod, pod, pod.node)]
        # An external scheduler's binding has round 0.
        pod.bound_seq, pod.is_scheduled = seq, event.attempt["ballot"][0] > 0
        return self._check_capacity(seq, event, pod) if pod.is_scheduled and self._checks_capacity else []

    def _check_capacity(self, seq: int, event: Any, pod: _Pod) -> list[Verdict]:
        placed = [
            other
            for other in self._pods.values()
            if other.node == event.node and (other.is_scheduled or other.placed_seq < pod.created_seq)
        ]
        changes = self._allocatable.get(event.node, [])
        first = max(0, sum(since < pod.created_seq for since, _ in changes) - 1)
        for resource in RESOURCES:
            offered = max([amounts[resource] for _, amounts in changes[first:]], default=0)
            if pod.requests[resource] and 0 < offered < sum(other.requests[resource] for other in placed):
                proof = tuple(sorted(other.bound_seq or other.placed_seq for other in placed))
                fields = {"pod": event.pod, "node": event.node, "resource": resource}
                return [Verdict("capacity", INVALID, seq, proof, "node-overcommitted", fields)]
        return []


def _requests_of(spec: Any) -> dict[str, int]:
    """Return a lower bound on a pod's requests: those of its main containers."""
    wanted = [container.get("resources", {}).get("requests", {}) for container in spec["containers"]]
    total = {name: sum(amount_of(one.get(name, "")) for one in wanted) for name in RESOURCES}
    return {**total, "pods": amount_of("1")}


def _bound_twice(seq: int, key: str, pod: _Pod, before: str) -> Verdict:
    proof = (pod.bound_seq, seq) if pod.bound_seq else (seq,)
    return Verdict("bound-once", INVALID, seq, proof, "pod-bound-twice", {"pod": key, "node": before})
