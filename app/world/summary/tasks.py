"""Detect finished and rerun tasks from the stored pods."""

from __future__ import annotations

from typing import Any

from msgspec import Struct

_DISRUPTIONS = {"PreemptionByScheduler": "pods-preempted", "EvictionByEvictionAPI": "pods-evicted"}


class Tasks(Struct):
    """pods: each task's Job and state (waiting, placed, succeeded or ended). lost: attempts to replace, by Job."""

    pods: dict[str, tuple[str, str]] = {}
    lost: dict[str, int] = {}

    def on_pod(self, key: str, pod: dict[str, Any] | None) -> str:
        """Read a stored or deleted (None) pod, and return the total that it increases, or ""."""
        job, before = self.pods.pop(key, ("", ""))
        if pod is None:
            self._lose(job, before)
            return ""
        metadata, phase = pod["metadata"], (pod.get("status") or {}).get("phase")
        owners = metadata.get("ownerReferences") or ()
        job = next((owner.get("uid", "") for owner in owners if owner.get("kind") == "Job"), "")
        if phase == "Succeeded":
            self.pods[key] = job, "succeeded"
            return "" if before == "succeeded" else "tasks-finished"
        if phase == "Failed" or metadata.get("deletionTimestamp"):
            self._lose(job, before)
            self.pods[key] = job, "ended"
            reasons = [
                condition.get("reason") for condition in (pod.get("status") or {}).get("conditions") or ()
            ]
            return next(
                (_DISRUPTIONS[why] for why in reasons if why in _DISRUPTIONS and before != "ended"), ""
            )
        if job:
            self.pods[key] = job, "placed" if pod["spec"].get("nodeName") else "waiting"
            if not before and (lost := self.lost.pop(job, 0)):
                if lost > 1:
                    self.lost[job] = lost - 1
                return "tasks-rerun"
        return ""

    def _lose(self, job: str, before: str) -> None:
        if before == "placed":
            self.lost[job] = self.lost.get(job, 0) + 1
