"""The leader's latest pod list for a node, diffed against the previous one so that only changes are processed."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from itertools import compress, filterfalse

from app.orchestration.containers.config_references import ConfigProblems
from app.orchestration.objects.pod import Pod


class AssignedPods:
    """`listed` is the latest list by key. `out_of_sync` holds the running pods whose readiness differs from it.

    Store objects are immutable, so a pod with the same object identity is unchanged and can be skipped. Terminating
    pods are processed with every list.
    """

    def __init__(self) -> None:
        self.listed: dict[str, Pod] = {}
        self.out_of_sync: dict[str, None] = {}
        self.loads: dict[str, int] = {}
        self.config: dict[str, ConfigProblems] = {}
        self._pods: tuple[Pod, ...] = ()
        self._terminating: dict[str, Pod] = {}

    def update(self, pods: tuple[Pod, ...], released: Collection[str]) -> tuple[dict[str, None], list[Pod]]:
        """Apply a new list. Return the keys that changed, and the pods to start or stop in list order.

        released: keys of pods that have stopped here and whose report is already queued.
        """
        if not pods and not self._pods:
            return {}, []
        added, removed = _without(pods, self._pods), _without(self._pods, pods)
        self._pods = pods
        for pod in removed:
            del self.listed[pod.key]
            self._terminating.pop(pod.key, None)
        for pod in added:
            self.listed[pod.key] = pod
            if pod.terminating:
                self._terminating[pod.key] = pod
        leaving = [self._terminating[key] for key in filterfalse(released.__contains__, self._terminating)]
        wanted = _identities((*added, *leaving))
        todo = compress(pods, map(wanted.__contains__, map(id, pods))) if leaving else added
        return dict.fromkeys(pod.key for pod in (*removed, *added)), list(todo)

    def compare(self, key: str, ready: bool) -> bool:
        """Check whether the pod's readiness matches the list. If not, it is rechecked with every list."""
        listed = self.listed.get(key)
        in_sync = listed is not None and listed.ready == ready
        if in_sync:
            self.out_of_sync.pop(key, None)
        else:
            self.out_of_sync[key] = None
        return in_sync

    def forget(self, key: str) -> None:
        """Forget a pod that no longer runs here."""
        self.out_of_sync.pop(key, None)


def _without(pods: tuple[Pod, ...], others: tuple[Pod, ...]) -> list[Pod]:
    """Return the pods that are not in `others`, by object identity."""
    known = _identities(others)
    return [pod for pod in pods if id(pod) not in known]


def _identities(pods: Iterable[Pod]) -> Collection[int]:
    """Return object IDs for membership tests only, so that their values and order cannot affect determinism."""
    return frozenset(map(id, pods))
