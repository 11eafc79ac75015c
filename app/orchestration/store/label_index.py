"""An index of pods by label, for when many Services or budgets look for their pods at once, as after an import."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from app.orchestration.objects.pod import Pod

SCANS_MAX = 8
"""Building the index costs about as much as this many scans."""


class LabelIndex:
    """Built only after repeated lookups, and discarded when a pod is added, removed or relabelled."""

    def __init__(self) -> None:
        self._scans = 0
        self._keys: dict[tuple[str, str], list[str]] | None = None

    def discard(self) -> None:
        self._scans, self._keys = 0, None

    def candidates(self, pods: Mapping[str, Pod], labels: Mapping[str, str]) -> Iterable[Pod]:
        """Return a superset of the pods that have all these labels, in the order of `pods`."""
        self._scans += 1
        if not labels or self._scans <= SCANS_MAX:
            return pods.values()
        if self._keys is None:
            self._keys = {}
            for key, pod in pods.items():
                for label in pod.metadata.labels.items():
                    self._keys.setdefault(label, []).append(key)
        fewest = min([self._keys.get(label, []) for label in labels.items()], key=len)
        return [pods[key] for key in fewest]
