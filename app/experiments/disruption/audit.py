"""Check a trial against the dump itself, for everything that the simulation does not model.

Each finding is a way in which the real cluster may do worse, so it turns `safe` into `unknown` and leaves `unsafe` as it is.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from app.experiments.disruption.admission import Admission
from app.experiments.disruption.completeness import omissions
from app.experiments.disruption.doubts import doubt
from app.experiments.disruption.dumped import Dumped, texts_in
from app.experiments.disruption.failing_pods import FailingPods
from app.experiments.disruption.outcome import Outcome
from app.experiments.disruption.quotas import possibly_exceeded
from app.experiments.disruption.references import absent_secrets, service_account
from app.experiments.disruption.results import DRAIN
from app.experiments.disruption.reviewed import is_reviewed_kind, uncertain_fields
from app.experiments.disruption.terminating import Terminating
from app.orchestration.controllers.node_lifecycle import status_of
from app.orchestration.objects.meta import JOB_TRACKING
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.unstructured import table_of
from app.orchestration.store import ObjectStore
from app.scenarios.cluster_import import ImportedCluster
from app.scenarios.cluster_import.dump import conditions_of, mapping_at
from app.scenarios.cluster_import.objects import owner_of
from app.scenarios.cluster_import.report import Gap, some_names

PLATFORM_LABELS = ("kubernetes.io/os", "kubernetes.io/arch")


class Audit:
    """The findings for one cluster."""

    def __init__(self, cluster: ImportedCluster, dumped: Dumped, store: ObjectStore) -> None:
        self._dumped, self._store = dumped, store
        self.admission = Admission(dumped, store)
        self.terminating = Terminating(cluster, dumped)
        self._failing = FailingPods(dumped)
        self._finalizers = list(_finalizers(dumped))

    def of_cluster(self) -> Iterator[Gap]:
        """Report what the dump omits, and the kinds that have not been reviewed."""
        yield from omissions(self._dumped)
        yield from (
            doubt("unknown-kind", table_of(*one)) for one in self._dumped.kinds if not is_reviewed_kind(*one)
        )

    def of_drain(self, outcome: Outcome) -> Iterator[Gap]:
        """Report what may keep pods from disappearing, which a drain waits for. Pods that have ended count too."""
        yield from (gap for node, _, gap in self._finalizers if node in outcome.nodes)
        yield from self.terminating.on(outcome.nodes)
        for node in outcome.nodes:
            ready = conditions_of(self._dumped.get("Node", node)).get("Ready", {})
            waits = outcome.affected or self.terminating.has_pods_on(node)
            if waits and status_of(self._store.nodes[node]) == "False":
                details = [str(ready["reason"])] if ready.get("reason") else []
                yield doubt("not-ready", f"{node} ({': '.join(['Ready=False', *details])[:300]})")

    def of_pod(self, outcome: Outcome, pod: Pod, subjects: Iterable[str]) -> Iterator[Gap]:
        """Report on an affected pod. `subjects` has the `Kind/key` of it and of each object that it depends on."""
        for subject in subjects:
            yield from self._of_object(subject, is_pod=subject.startswith("Pod/"))
        if pod.spec.node_name not in outcome.nodes:
            # The pod that preempts this one waits until it is gone.
            yield from (gap for _, key, gap in self._finalizers if key == pod.key)
        yield from self.admission.doubts(pod, outcome.nodes, outcome.prediction.action == DRAIN)
        if (new := outcome.replacements.get(pod.key)) is not None:
            yield from self._failing.doubts(pod)
            yield from (doubt("missing-secret", name) for name in absent_secrets(self._dumped, new))
            if pod.key in outcome.running:
                yield from self._of_replacement(outcome, pod, new)

    def _of_object(self, subject: str, is_pod: bool = False) -> Iterator[Gap]:
        kind, _, key = subject.partition("/")
        document = self._dumped.get(kind, key)
        if mapping_at(document, "metadata").get("deletionTimestamp") and not is_pod:
            yield doubt("deleting", subject)
        if kind == "PersistentVolumeClaim" and mapping_at(document, "status").get("phase") == "Bound":
            return  # Its spec has been fulfilled, and only its volume matters now.
        for path in uncertain_fields(document, f"V1{kind}"):
            yield doubt("field", f"{subject}: {path}")

    def _of_replacement(self, outcome: Outcome, pod: Pod, new: Pod) -> Iterator[Gap]:
        yield from outcome.storage.doubts(new)
        yield from self.terminating.in_the_way(outcome.trial.store, new)
        for quota, resource in possibly_exceeded(self._dumped, self._store, outcome.trial.store, new):
            yield doubt("quota", f"{quota} ({resource})")
        yield from self._of_object(f"ServiceAccount/{service_account(new)}")
        yield from self._of_object(f"Node/{new.spec.node_name}")
        old, labels = (self._store.nodes[one.spec.node_name].metadata.labels for one in (pod, new))
        for label in PLATFORM_LABELS:
            if label in old and labels.get(label, old[label]) != old[label]:
                yield doubt("platform", f"{pod.key} ({old[label]} → {labels[label]})")


def _finalizers(dumped: Dumped) -> Iterator[tuple[str, str, Gap]]:
    """Yield (node, pod, gap) for each evictable pod with a finalizer that Kubernetes does not remove itself."""
    for key, pod in dumped.all(Pod.KIND).items():
        names = [name for name in texts_in(pod["metadata"], "finalizers") if name != JOB_TRACKING]
        if names and owner_of(pod).get("kind") not in ("DaemonSet", "Node"):
            gap = doubt("finalizer", f"{key} ({some_names(names)})")
            yield str(mapping_at(pod, "spec").get("nodeName")), key, gap
