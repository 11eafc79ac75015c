"""Find evidence in a dump that a new pod would not start: similar pods that crash or cannot get their image."""

from __future__ import annotations

from collections.abc import Iterator

from app.experiments.disruption.doubts import doubt
from app.experiments.disruption.dumped import Dumped
from app.orchestration.objects.pod import FAILED, SUCCEEDED, Pod
from app.scenarios.cluster_import.dump import Document, count_in, mapping_at, mappings_in
from app.scenarios.cluster_import.objects import owner_of
from app.scenarios.cluster_import.report import Gap

_STARTING = ("", "ContainerCreating", "PodInitializing")
_PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "RegistryUnavailable")


class FailingPods:
    """One failing pod for each owner, and for each image that cannot be pulled."""

    def __init__(self, dumped: Dumped) -> None:
        self._dumped = dumped
        self._by_owner: dict[tuple[object, ...], Gap] = {}
        self._by_image: dict[str, Gap] = {}
        for key, pod in dumped.all(Pod.KIND).items():
            for image, reason in _failures(pod):
                gap = doubt("failing-pod", f"{key} ({reason})")
                self._by_owner.setdefault(_owner(key, pod), gap)
                if reason in _PULL_ERRORS:
                    self._by_image.setdefault(image, gap)

    def doubts(self, pod: Pod) -> Iterator[Gap]:
        """Yield the failures that the pod's replacement may share."""
        owner = _owner(pod.key, self._dumped.get(Pod.KIND, pod.key))
        images = (one.image for one in (*pod.spec.init_containers, *pod.spec.containers))
        return filter(None, (self._by_owner.get(owner), *map(self._by_image.get, images)))


def _owner(key: str, pod: Document) -> tuple[object, ...]:
    reference = owner_of(pod)
    return key.partition("/")[0], reference.get("kind"), reference.get("name", key)


def _failures(pod: Document) -> Iterator[tuple[str, str]]:
    """Yield the image and the reason of each container that fails."""
    spec, status = mapping_at(pod, "spec"), mapping_at(pod, "status")
    if status.get("phase") in (SUCCEEDED, FAILED) or pod["metadata"].get("deletionTimestamp"):
        return
    for group in ("initContainer", "container"):
        images = {str(one.get("name")): str(one.get("image")) for one in mappings_in(spec, f"{group}s")}
        for one in mappings_in(status, f"{group}Statuses"):
            reason = str(mapping_at(one, "state", "waiting").get("reason") or "")
            if not reason and not one.get("ready") and count_in(one, "restartCount"):
                # A crashing container is not always in its back-off when the dump is taken.
                reason = str(mapping_at(one, "lastState", "terminated").get("reason") or "")
            if reason not in _STARTING:
                yield images.get(str(one.get("name")), ""), reason
