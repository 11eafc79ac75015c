"""Find the gaps of an import that affect one outcome."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from app.experiments.disruption.audit import Audit
from app.experiments.disruption.doubts import doubt, name_of_field
from app.experiments.disruption.dumped import Dumped
from app.experiments.disruption.outcome import Outcome, budgets_of, owners_of, workload_of
from app.experiments.disruption.quotas import quotas_of
from app.experiments.disruption.results import DRAIN
from app.experiments.disruption.simulation import Baseline
from app.i18n import translate
from app.orchestration.objects.affinity import PodAffinityTerm
from app.orchestration.objects.node import NO_SCHEDULE
from app.orchestration.objects.pod import Pod, PodSpec
from app.orchestration.objects.requests import requests_of
from app.orchestration.objects.selector import selects
from app.orchestration.store import ObjectStore
from app.scenarios.cluster_import import ImportedCluster
from app.scenarios.cluster_import.injected import awaits_sidecar, injected_names
from app.scenarios.cluster_import.report import Gap, some_names


class Gaps:
    """The gaps of a cluster, by subject."""

    def __init__(self, cluster: ImportedCluster, dumped: Dumped, baseline: Baseline) -> None:
        self._audit = Audit(cluster, dumped, baseline.store)
        self._dumped, self._store = dumped, baseline.store
        self._by_subject: dict[str, list[Gap]] = {}
        for gap in (*self._audit.of_cluster(), *cluster.gaps, *_disagreements(cluster, baseline)):
            self._by_subject.setdefault(gap.subject, []).append(gap)
        terms = (term for pod in self._store.pods.values() for term in required_terms(pod.spec))
        self._selects_namespaces = any(t.namespace_selector and not t.namespace_selector.empty for t in terms)

    def assumed(self) -> Iterator[str]:
        """Yield what was assumed instead of raising a doubt, for all outcomes so far."""
        if names := self._audit.admission.trusted:
            yield translate("whatif-assumed-hooks", names=", ".join(names))
        if pods := self._audit.terminating.prompt:
            yield translate("whatif-assumed-terminating", names=some_names(pods))

    def general(self, outcome: Outcome) -> list[Gap]:
        """Return the gaps that concern an outcome as a whole."""
        drain = self._audit.of_drain(outcome) if outcome.prediction.action == DRAIN else ()
        return [*self._by_subject.get("", ()), *drain]

    def of_pod(self, outcome: Outcome, pod: Pod) -> list[Gap]:
        """Return the gaps that concern an affected pod."""
        gaps = [gap for subject in self._subjects(pod) for gap in self._by_subject.get(subject, ())]
        gaps += self._audit.of_pod(outcome, pod, self._subjects(pod))
        workload, new = workload_of(self._store, pod), outcome.replacements.get(pod.key)
        gaps = [self._of_field(gap, pod) if gap.name == "field" else gap for gap in gaps]
        if new is None:
            return gaps
        if outcome.storage.has_host_paths(new):
            gaps = [gap for gap in gaps if gap.name != "host-path" or not gap.about.startswith(workload)]
        failed = any(problem.pod == pod.key for problem in outcome.prediction.pending)
        gaps += _admission_gaps(workload, pod.spec, new.spec, failed)
        if self._has_unexplained_containers(pod):
            gaps.append(Gap("template", workload, optimistic=not failed))
        if self._awaits_sidecar(pod):
            gaps.append(doubt("sidecar", workload))
        if self._waits_for_itself(outcome, new):
            gaps.append(doubt("self-affinity", workload))
        if pod.metadata.uid in outcome.trial.delayed and self._has_unready_sibling(pod):
            gaps.append(doubt("unready-pods", workload))
        return gaps

    def _of_field(self, gap: Gap, pod: Pod) -> Gap:
        """Give a field's gap its own name. A field of a pod and of its owners' templates is one gap of the workload."""
        subject, _, path = gap.about.partition(": ")
        if subject in (f"{one.KIND}/{one.key}" for one in (pod, *owners_of(self._store, pod))):
            subject, path = workload_of(self._store, pod), path.removeprefix("spec.template.")
        return replace(gap, name=name_of_field(path), about=f"{subject} ({path})")

    def _has_unexplained_containers(self, pod: Pod) -> bool:
        """Check whether the import gave the pod's template containers that no webhook in the dump can have added."""
        owners = (self._dumped.get(one.KIND, one.key) for one in owners_of(self._store, pod)[:1])
        injected = any(injected_names(self._dumped.get(Pod.KIND, pod.key), owner) for owner in owners)
        return injected and not self._audit.admission.mutates(pod)

    def _awaits_sidecar(self, pod: Pod) -> bool:
        """Check whether the replacement may get a sidecar that the pod lacks, so that its size is unknown."""
        get, namespace = self._dumped.get, self._dumped.get("Namespace", pod.metadata.namespace)
        owners = (get(one.KIND, one.key) for one in owners_of(self._store, pod)[:1])
        awaits = any(awaits_sidecar(get(Pod.KIND, pod.key), owner, namespace) for owner in owners)
        return awaits and self._audit.admission.mutates(pod)

    def _subjects(self, pod: Pod) -> Iterator[str]:
        store = self._store
        yield from (f"{obj.KIND}/{obj.key}" for obj in (pod, *owners_of(store, pod), *quotas_of(store, pod)))
        yield f"Namespace/{pod.metadata.namespace}"
        if self._selects_namespaces:
            yield "Namespace/"
        for key in budgets_of(store, pod):
            yield f"PodDisruptionBudget/{key}"
        for key, volume in pod.claims.items():
            claim = store.get("PersistentVolumeClaim", key)
            if volume.ephemeral is None:
                yield f"PersistentVolumeClaim/{key}"
                if claim is not None:
                    yield f"PersistentVolume/{claim.spec.volume_name}"
            if claim is not None and (volume.ephemeral is not None or not claim.bound):
                yield f"StorageClass/{claim.spec.storage_class_name}"

    def _waits_for_itself(self, outcome: Outcome, new: Pod) -> bool:
        """Check whether a pod requires affinity to its own kind, all of which leave.

        Kubernetes does not retry it when the last of those is gone (kubernetes/kubernetes#141354), but Synod does.
        """
        affinity = new.spec.affinity.pod_affinity if new.spec.affinity else None
        terms = affinity.required if affinity else ()

        def matches(pod: Pod) -> bool:
            same_namespace = pod.metadata.namespace == new.metadata.namespace
            return same_namespace and all(selects(term.label_selector, pod.metadata.labels) for term in terms)

        if not terms or not matches(new):
            return False
        placed = (pod for pod in self._store.pods.values() if pod.spec.node_name not in ("", *outcome.nodes))
        return not any(map(matches, placed))

    def _has_unready_sibling(self, pod: Pod) -> bool:
        siblings = [one for owner in owners_of(self._store, pod)[:1] for one in self._store.pods_of(owner)]
        return any(one.spec.node_name and not one.ready and not one.terminating for one in siblings)


def required_terms(spec: PodSpec) -> list[PodAffinityTerm]:
    """Return the required terms of a pod's affinity and anti-affinity to other pods."""
    parts = (spec.affinity.pod_affinity, spec.affinity.pod_anti_affinity) if spec.affinity else ()
    return [term for part in parts if part is not None for term in part.required]


def _disagreements(cluster: ImportedCluster, baseline: Baseline) -> Iterator[Gap]:
    """Yield a gap wherever the simulation contradicts the dump before anything has happened."""
    store: ObjectStore = baseline.store
    if not baseline.settled:
        yield Gap("unsettled")
    for key in cluster.unschedulable:
        if key in store.pods and store.pods[key].spec.node_name:
            yield Gap("pending-pods", key)
    for key, allowed in cluster.disruptions_allowed.items():
        simulated = store.budgets[key].status.disruptions_allowed
        if simulated != allowed:
            about = translate("whatif-budget-differs", budget=key, allowed=allowed, simulated=simulated)
            yield Gap("budget-status", about, f"PodDisruptionBudget/{key}", optimistic=simulated > allowed)


def _admission_gaps(workload: str, old: PodSpec, new: PodSpec, pending: bool) -> list[Gap]:
    """Report a pod that differs from its replacement. A webhook or a LimitRange would change that one too."""
    before, after = requests_of(old), requests_of(new)
    larger = any(amount > after.get(name, 0) for name, amount in before.items())
    smaller = any(amount > before.get(name, 0) for name, amount in after.items())
    tolerant = any(one.effect in ("", NO_SCHEDULE) and one not in new.tolerations for one in old.tolerations)
    easier = pending and (smaller or tolerant)
    if not (larger or easier or _constraints(old) != _constraints(new)):
        return []
    return [Gap("template", workload, optimistic=not easier)]


def _constraints(spec: PodSpec) -> object:
    """Summarise the hard constraints. The API server adds to the selectors of a pod's terms, so only keys count."""
    node_affinity = spec.affinity.node_affinity if spec.affinity else None
    return (
        spec.node_selector,
        node_affinity and node_affinity.required,
        [term.topology_key for term in required_terms(spec)],
        [one.topology_key for one in spec.topology_spread_constraints],
        spec.priority,
    )
