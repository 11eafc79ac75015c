"""Share a node's CPU among its busy pods: in proportion to their requests, up to their limits.

Source: kubernetes.io, "How Kubernetes applies resource requests and limits".
"""

from __future__ import annotations

from collections.abc import Callable, Container, Mapping
from typing import NamedTuple

from app.orchestration.containers.behaviour import annotated_usage
from app.orchestration.kubelet import Kubelet
from app.orchestration.kubelet.pod import PodRun
from app.orchestration.objects.pod import COMPUTATION
from app.orchestration.objects.quantity import CPU
from app.orchestration.objects.requests import requests_of
from app.world.host import Host

WEIGHT_MIN = 2
"""The weight of a pod without a request (the kubelet's MinShares)."""


class Claim(NamedTuple):
    """A pod's weight, and the most CPU that it can use."""

    weight: int
    limit_milli: int


def claim_of(run: PodRun, limit_milli: int) -> Claim:
    return Claim(max(WEIGHT_MIN, requests_of(run.pod.spec).get(CPU, 0)), limit_milli)


def shares_milli(left_milli: int, claims: Mapping[str, Claim]) -> dict[str, int]:
    """Divide millicores by weight. What a limit leaves over goes to the other pods, and each gets at least one."""
    weights, shares = sum(one.weight for one in claims.values()), dict[str, int]()
    contested_milli = left_milli
    for uid in sorted(claims, key=lambda uid: (claims[uid].limit_milli << 32) // claims[uid].weight):
        (weight, limit_milli), others = claims[uid], len(claims) - len(shares) - 1
        shares[uid] = max(1, min(limit_milli, contested_milli * weight // weights, left_milli - others))
        left_milli -= shares[uid]
        if shares[uid] == limit_milli:
            contested_milli, weights = contested_milli - limit_milli, weights - weight
    return shares


class Cores:
    """One node's CPU. Pods are keyed by UID.

    _claims, _set_speed: of the pods that are serving a request.
    _background: the pods that receive no requests, but compute or have an annotated CPU usage.
    """

    def __init__(self) -> None:
        self.total_milli = 0
        self._claims: dict[str, Claim] = {}
        self._set_speed: dict[str, Callable[[Host, int], None]] = {}
        self._background: dict[str, Claim] = {}

    def measure(self, host: Host, node: str, servers: Container[str]) -> None:
        """Read the node's capacity and background load."""
        if (kubelet := kubelet_of(host, node)) is None:
            return
        self.total_milli = kubelet.allocatable.get(CPU, 0)
        self._background = {
            run.uid: claim_of(run, used_milli)
            for run in kubelet.running.values()
            if run.uid not in servers and _has_known_load(run) and (used_milli := run.usage(0)[0])
        }
        self._share(host)

    def acquire(self, host: Host, uid: str, claim: Claim, set_speed: Callable[[Host, int], None]) -> None:
        """Count a pod as busy, and keep it informed of its millicores."""
        if self._claims.get(uid) != claim:
            self._claims[uid], self._set_speed[uid] = claim, set_speed
            self._share(host)

    def release(self, host: Host, uid: str) -> None:
        if self._claims.pop(uid, None):
            del self._set_speed[uid]
            self._share(host)

    def _share(self, host: Host) -> None:
        if self._claims:
            shares = shares_milli(self.total_milli, self._background | self._claims)
            for uid, set_speed in self._set_speed.items():
                set_speed(host, shares[uid])


def kubelet_of(host: Host, node: str) -> Kubelet | None:
    machine = host.machines.get(node)
    return machine.process if machine is not None and type(machine.process) is Kubelet else None


def _has_known_load(run: PodRun) -> bool:
    return bool(run.load_milli or annotated_usage(run.pod)[0] or COMPUTATION in run.pod.metadata.annotations)
