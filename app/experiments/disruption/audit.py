"""Check a trial against the dump itself, for everything that the simulation does not model.

Each finding is a way in which the real cluster may do worse, so it turns `safe` into `unknown` and leaves `unsafe` as it is.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from app.experiments.disruption.admission import Admission
from app.experiments.disruption.dumped import Dumped, texts_in
from app.experiments.disruption.failing_pods import FailingPods
from app.experiments.disruption.outcome import Outcome
from app.experiments.disruption.quotas import possibly_exceeded
from app.experiments.disruption.references import absent_secrets, service_account
from app.experiments.disruption.results import DRAIN
from app.experiments.disruption.reviewed import is_reviewed_kind, uncertain_fields
from app.i18n import translate
from app.orchestration.objects.meta import JOB_TRACKING
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.unstructured import table_of
from app.orchestration.store import ObjectStore
from app.scenarios.cluster_import.dump import mapping_at
from app.scenarios.cluster_import.objects import owner_of
from app.scenarios.cluster_import.report import some_names

PLATFORM_LABELS = ("kubernetes.io/os", "kubernetes.io/arch")


class Audit:
    """The findings for one cluster, as messages."""

    def __init__(self, dumped: Dumped, store: ObjectStore) -> None:
        self._dumped, self._store = dumped, store
        self._admission = Admission(dumped, store)
        self._failing = FailingPods(dumped)
        self._finalizers = list(_finalizers(dumped))

    def of_cluster(self) -> Iterator[str]:
        """Report the kinds that have not been reviewed."""
        if kinds := [table_of(*kind) for kind in self._dumped.kinds if not is_reviewed_kind(*kind)]:
            yield translate("whatif-gap-kinds", names=some_names(kinds))

    def of_drain(self, nodes: Collection[str]) -> Iterator[str]:
        """Report the finalizers that a drain waits for, also those of pods that have ended."""
        return (message for node, _, message in self._finalizers if node in nodes)

    def of_pod(self, outcome: Outcome, pod: Pod, subjects: Iterable[str]) -> Iterator[str]:
        """Report on an affected pod. `subjects` has the `Kind/key` of it and of each object that it depends on."""
        for subject in subjects:
            yield from self._of_object(subject, is_pod=subject.startswith("Pod/"))
        if pod.spec.node_name not in outcome.nodes:
            # The pod that preempts this one waits until it is gone.
            yield from (message for _, key, message in self._finalizers if key == pod.key)
        yield from self._admission.doubts(pod, outcome.nodes, outcome.prediction.action == DRAIN)
        if pod.key in outcome.running:
            yield from self._of_replacement(outcome, pod, outcome.replacements[pod.key])

    def _of_object(self, subject: str, is_pod: bool = False) -> Iterator[str]:
        kind, _, key = subject.partition("/")
        document = self._dumped.get(kind, key)
        if mapping_at(document, "metadata").get("deletionTimestamp") and not is_pod:
            yield translate("whatif-gap-deleting", name=subject)
        if kind == "PersistentVolumeClaim" and mapping_at(document, "status").get("phase") == "Bound":
            return  # Its spec has been fulfilled, and only its volume matters now.
        for path in uncertain_fields(document, f"V1{kind}"):
            yield translate("import-gap-field", name=f"{subject}: {path}")

    def _of_replacement(self, outcome: Outcome, pod: Pod, new: Pod) -> Iterator[str]:
        yield from self._failing.doubts(pod)
        yield from outcome.storage.doubts(new)
        for name in absent_secrets(self._dumped, new):
            yield translate("import-gap-object", name=name)
        for quota, resource in possibly_exceeded(self._dumped, self._store, outcome.trial.store, new):
            yield translate("whatif-gap-quota", quota=quota, resource=resource)
        yield from self._of_object(f"ServiceAccount/{service_account(new)}")
        yield from self._of_object(f"Node/{new.spec.node_name}")
        old, labels = (self._store.nodes[one.spec.node_name].metadata.labels for one in (pod, new))
        for label in PLATFORM_LABELS:
            if label in old and labels.get(label, old[label]) != old[label]:
                yield translate("whatif-gap-platform", pod=pod.key, old=old[label], new=labels[label])


def _finalizers(dumped: Dumped) -> Iterator[tuple[str, str, str]]:
    """Yield (node, pod, message) for each evictable pod with a finalizer that Kubernetes does not remove itself."""
    for key, pod in dumped.all(Pod.KIND).items():
        names = [name for name in texts_in(pod["metadata"], "finalizers") if name != JOB_TRACKING]
        if names and owner_of(pod).get("kind") not in ("DaemonSet", "Node"):
            message = translate("whatif-gap-finalizer", pod=key, names=some_names(names))
            yield str(mapping_at(pod, "spec").get("nodeName")), key, message
