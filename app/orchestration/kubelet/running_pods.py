"""The pods that a kubelet runs, with cached rows and request totals."""

from __future__ import annotations

from app.orchestration.kubelet.pod import PodRun
from app.orchestration.objects.gpu_cards import card_in, free_per_card, largest_request
from app.orchestration.objects.quantity import GPU
from app.orchestration.objects.requests import requests_of
from app.orchestration.protocol.events import Row, Running


class RunningPods:
    """`runs` holds the pods by key in admission order, and `used` their total requests by resource.

    Rows and totals are updated incrementally, so the cost of a change does not depend on the number of pods.
    """

    def __init__(self) -> None:
        self.runs: dict[str, PodRun] = {}
        self.used: dict[str, int] = {}
        self._rows: dict[str, Row] = {}
        self._requests: dict[str, dict[str, int]] = {}

    def add(self, run: PodRun) -> None:
        """Add an admitted pod."""
        self.runs[run.key] = run
        self.update_requests(run)

    def refresh_row(self, run: PodRun) -> None:
        """Refresh the pod's row. It has none until a container starts, because no event has announced it yet."""
        if run.key in self._rows or any(one.created for one in run.runs):
            self._rows[run.key] = run.row()

    def drop(self, run: PodRun) -> None:
        """Remove a pod."""
        del self.runs[run.key]
        self._rows.pop(run.key, None)
        self._count(self._requests.pop(run.key), -1)

    def update_requests(self, run: PodRun) -> None:
        """Update the totals with the pod's current requests."""
        self._count(self._requests.get(run.key, {}), -1)
        claims = self._requests[run.key] = requests_of(run.pod.spec)
        self._count(claims, 1)

    def taken(self, resource: str, offered: int) -> int:
        """Return the amount of a resource that is unavailable to a new pod."""
        used = self.used.get(resource, 0)
        if resource != GPU or not used:
            return used
        claims = [
            (card_in(self.runs[key].pod.metadata.annotations), amounts[GPU])
            for key, amounts in self._requests.items()
            if GPU in amounts
        ]
        return max(used, offered - largest_request(free_per_card(offered, claims)))

    def rows(self) -> Running:
        rows = self._rows
        return tuple(map(rows.__getitem__, filter(rows.__contains__, self.runs)))

    def _count(self, claims: dict[str, int], times: int) -> None:
        for resource, amount in claims.items():
            self.used[resource] = self.used.get(resource, 0) + times * amount
