"""The result of a prediction, as the command line and the REST API return it. Pods are named `namespace/name`."""

from __future__ import annotations

from msgspec import Struct

SAFE, UNSAFE, UNKNOWN = "safe", "unsafe", "unknown"
DRAIN, LOSE_ZONE = "drain", "lose-zone"


class Move(Struct, frozen=True):
    """A pod that is replaced on another node.

    Attributes:
        preempted: It had to make room for a pod of higher priority.
    """

    pod: str
    workload: str
    node: str
    to: str
    preempted: bool


class Problem(Struct, frozen=True):
    """A pod that does not end up running elsewhere.

    Attributes:
        budgets: The PodDisruptionBudgets that block its eviction.
    """

    pod: str
    workload: str
    node: str
    reason: str
    budgets: tuple[str, ...] = ()


class Outage(Struct, frozen=True):
    """A workload that loses all its ready replicas.

    Attributes:
        recovers: It has ready replicas again in the end.
        empty_budgets: The PodDisruptionBudgets in its namespace that select no pod. Listed only for a drain.
    """

    workload: str
    replicas: int
    recovers: bool
    empty_budgets: tuple[str, ...] = ()


class Prediction(Struct):
    """The outcome of draining one node or losing one zone.

    pending: pods whose replacement cannot be scheduled.
    blocked: pods that a budget protects, or that cannot finish terminating.
    lost: pods that get no replacement on another node.
    risks: reasons for the verdict `unsafe` that concern no single pod.
    unknown: a line for each doubt, which starts with its name.
    doubts: the names of those doubts.
    accepted: the lines of the doubts that the question accepts.
    caveat: what the verdict assumes, although the dump cannot show it.
    local_data: pods that leave data behind. This does not affect the verdict.
    """

    action: str
    target: str
    verdict: str = UNKNOWN
    moved: list[Move] = []
    pending: list[Problem] = []
    blocked: list[Problem] = []
    lost: list[Problem] = []
    outages: list[Outage] = []
    risks: list[str] = []
    unknown: list[str] = []
    local_data: list[Problem] = []
    doubts: list[str] = []
    accepted: list[str] = []
    caveat: str = ""

    @property
    def problems(self) -> list[Problem]:
        return [*self.pending, *self.blocked, *self.lost]


class Predictions(Struct, frozen=True):
    """One prediction for each node or zone, the worst of their verdicts, and the report of the import."""

    verdict: str
    results: list[Prediction]
    assumed: tuple[str, ...]
    left_out: tuple[str, ...]
