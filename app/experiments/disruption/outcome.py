"""Compare a cluster before and after a trial: which pods moved, and what became of the others."""

from __future__ import annotations

from collections.abc import Collection
from itertools import zip_longest

from app.experiments.disruption.dumped import Dumped
from app.experiments.disruption.quotas import full_of_finished_pods
from app.experiments.disruption.references import deleted_references
from app.experiments.disruption.results import DRAIN, Move, Outage, Prediction, Problem
from app.experiments.disruption.simulation import Trial
from app.experiments.disruption.storage import Storage
from app.i18n import translate
from app.orchestration.controllers.replica_set import last_create_error
from app.orchestration.objects.job import FAILED_CONDITION, Job
from app.orchestration.objects.meta import KubeObject, condition_of, key_of
from app.orchestration.objects.pod import POD_SCHEDULED, Pod
from app.orchestration.objects.selector import selects
from app.orchestration.store import ObjectStore


def owners_of(store: ObjectStore, pod: Pod) -> list[KubeObject]:
    """Return a pod's controller, that one's controller and so on, as far as they exist."""
    chain: list[KubeObject] = [pod]
    while (reference := chain[-1].controller) and (owner := store.owner(chain[-1], reference)):
        if owner in chain:
            break
        chain.append(owner)
    return chain[1:]


def workload_of(store: ObjectStore, pod: Pod) -> str:
    """Return the `Kind/namespace/name` of a pod's topmost controller, or of the pod itself."""
    top = [pod, *owners_of(store, pod)][-1]
    if top is pod and (reference := pod.controller):
        return f"{reference.kind}/{key_of(pod.metadata.namespace, reference.name)}"
    return f"{top.KIND}/{top.key}"


def budgets_of(store: ObjectStore, pod: Pod) -> list[str]:
    """Return the keys of the budgets that select a pod."""
    return [
        key
        for key, budget in store.budgets.items()
        if budget.metadata.namespace == pod.metadata.namespace
        and selects(budget.spec.selector, pod.metadata.labels)
    ]


class Outcome:
    """The result of one trial.

    affected: the pods, as they were before, that had to leave or were preempted.
    replacements: the new pod for each of their keys, if there is one.
    running: the keys of those whose replacement runs.
    settled: the trial came to an end.
    """

    def __init__(
        self,
        dumped: Dumped,
        before: ObjectStore,
        trial: Trial,
        prediction: Prediction,
        nodes: Collection[str],
        settled: bool,
    ) -> None:
        self.settled = settled
        self.before, self.trial, self.prediction, self.nodes = before, trial, prediction, nodes
        self._dumped, self.storage = dumped, Storage(dumped, before, trial.store)
        self.running: set[str] = set()
        self._never_ready: set[str] = set()
        self.replacements: dict[str, Pod] = {}
        self.affected = [pod for pod in before.pods.values() if self._is_affected(pod)]
        departed: dict[str, list[Pod]] = {}
        for pod in self.affected:
            if self._has_left(pod):
                departed.setdefault(workload_of(before, pod), []).append(pod)
                prediction.local_data += [self._problem(pod, data) for data in self.storage.local_data(pod)]
        for workload, pods in departed.items():
            self._match(workload, pods)
            self._check_outage(workload, pods)

    @property
    def failed(self) -> bool:
        return bool(self.prediction.problems)

    def _is_affected(self, pod: Pod) -> bool:
        if pod.finished or not pod.spec.node_name:
            return False
        if pod.spec.node_name in self.nodes:
            return not pod.belongs_to_node and (self.prediction.action == DRAIN or not pod.terminating)
        changed = self.trial.store.pods.get(pod.key) is not pod
        return changed and not pod.terminating and not self.trial.is_untouched(pod)

    def _has_left(self, pod: Pod) -> bool:
        """Check whether a pod needs a replacement. Record it if it stays, or keeps a drain from finishing."""
        prediction, current = self.prediction, self.trial.current(pod)
        if not self.trial.is_untouched(pod):
            if prediction.action == DRAIN and current is not None and not current.finished:
                prediction.blocked.append(self._problem(pod, translate("whatif-reason-terminating")))
            return not pod.terminating
        if prediction.action != DRAIN:
            prediction.lost.append(self._problem(pod, translate("whatif-reason-not-evicted")))
            return True
        budgets = budgets_of(self.trial.store, pod)
        prediction.blocked.append(self._problem(pod, self._budget_reason(budgets), tuple(budgets)))
        return False

    def _budget_reason(self, budgets: list[str]) -> str:
        if len(budgets) != 1:
            return translate("whatif-reason-budgets", budgets=", ".join(budgets))
        status = self.trial.store.budgets[budgets[0]].status
        failure = next((one.message for one in status.conditions if one.reason == "SyncFailed"), "")
        if failure:
            return translate("whatif-reason-budget-failed", budget=budgets[0], problem=failure)
        counts = {"desired": status.desired_healthy, "healthy": status.current_healthy}
        return translate("whatif-reason-budget", budget=budgets[0], **counts)

    def _match(self, workload: str, pods: list[Pod]) -> None:
        """Pair the pods that left with new pods: by name if possible, and otherwise with scheduled ones first."""
        pods = [pod for pod in pods if not self.trial.is_untouched(pod)]
        new = {pod.key: pod for pod in self._siblings(pods) if self._is_new(pod)}
        pairs: list[tuple[Pod, Pod | None]] = [(pod, new.pop(pod.key)) for pod in pods if pod.key in new]
        named = {pod.key for pod, _ in pairs}
        rest = [pod for pod in pods if pod.key not in named]
        others = sorted(new.values(), key=lambda pod: not pod.spec.node_name)
        pairs += zip_longest(rest, [] if workload.startswith("StatefulSet/") else others[: len(rest)])
        for pod, replacement in pairs:
            self._record(workload, pod, replacement)

    def _siblings(self, pods: list[Pod]) -> list[Pod]:
        """Return the present pods of these pods' controllers."""
        store = self.trial.store
        owners = {owner.metadata.uid: owner for pod in pods for owner in owners_of(store, pod)[:1]}
        return [pod for owner in owners.values() for pod in store.pods_of(owner)]

    def _is_new(self, pod: Pod) -> bool:
        """Check whether a pod is active, and had no node before."""
        old = self.before.pods.get(pod.key)
        was_placed = old is not None and old.metadata.uid == pod.metadata.uid and bool(old.spec.node_name)
        return not (was_placed or pod.finished or pod.terminating)

    def _record(self, workload: str, pod: Pod, new: Pod | None) -> None:
        prediction = self.prediction
        if new is None:
            prediction.lost.append(self._problem(pod, self._why_not_replaced(pod)))
            return
        self.replacements[pod.key] = new
        node = new.spec.node_name
        if not node:
            condition = condition_of(new.status.conditions, POD_SCHEDULED)
            reason = condition.message if condition else translate("whatif-reason-not-scheduled")
            prediction.pending.append(self._problem(pod, reason))
        elif node in self.nodes:
            prediction.lost.append(self._problem(pod, translate("whatif-reason-returns", node=node)))
        elif obstacle := self._obstacle(new):
            self._never_ready.add(new.key)
            prediction.lost.append(self._problem(pod, obstacle))
        elif not new.ready:
            prediction.lost.append(self._problem(pod, translate("whatif-reason-unready", node=node)))
        else:
            self.running.add(pod.key)
            preempted = pod.spec.node_name not in self.nodes
            prediction.moved.append(Move(pod.key, workload, pod.spec.node_name, node, preempted))

    def _obstacle(self, new: Pod) -> str:
        """Return why a replacement that the simulation placed would not start in the real cluster, or ""."""
        if name := next(deleted_references(self._dumped, new), ""):
            return translate("whatif-reason-deleted", name=name)
        if quota := next(full_of_finished_pods(self._dumped, self.trial.store, new, self.nodes), ""):
            return translate("whatif-reason-quota", quota=quota)
        return self.storage.obstacle(new)

    def _why_not_replaced(self, pod: Pod) -> str:
        store = self.trial.store
        owner = next(iter(owners_of(store, pod)), None)
        if owner is None:
            return translate("whatif-reason-unknown-owner" if pod.controller else "whatif-reason-no-owner")
        if type(owner) is Job and (failure := condition_of(owner.status.conditions, FAILED_CONDITION)):
            return translate("whatif-reason-job-failed", problem=failure.message)
        if owner.KIND == "StatefulSet" and self.trial.current(pod) is not None:
            return translate("whatif-reason-not-deleted")
        if problem := last_create_error(store, owner):
            return translate("whatif-reason-rejected", problem=problem)
        return translate("whatif-reason-not-created")

    def _check_outage(self, workload: str, departed: list[Pod]) -> None:
        """Record a replicated workload whose ready pods all leave without a budget pacing them."""
        owners = owners_of(self.before, departed[0])
        if not owners or type(owners[0]) is Job:
            return
        ready = {pod.metadata.uid for pod in _pods_under(self.before, owners[-1]) if _is_serving(pod)}
        if ready and ready <= {pod.metadata.uid for pod in departed} - self.trial.delayed:
            serving = filter(_is_serving, _pods_under(self.trial.store, owners[-1]))
            recovers = any(pod.key not in self._never_ready for pod in serving)
            is_drain = self.prediction.action == DRAIN
            budgets = _empty_budgets(self.before, departed[0].metadata.namespace) if is_drain else ()
            self.prediction.outages.append(Outage(workload, len(ready), recovers, budgets))

    def _problem(self, pod: Pod, reason: str, budgets: tuple[str, ...] = ()) -> Problem:
        return Problem(pod.key, workload_of(self.before, pod), pod.spec.node_name, reason, budgets)


def _empty_budgets(store: ObjectStore, namespace: str) -> tuple[str, ...]:
    """Return the keys of a namespace's budgets that select no pod."""
    return tuple(
        key
        for key, budget in store.budgets.items()
        if budget.metadata.namespace == namespace
        and not budget.status.current_healthy
        and not any(
            pod.metadata.namespace == namespace and selects(budget.spec.selector, pod.metadata.labels)
            for pod in store.pods.values()
        )
    )


def _pods_under(store: ObjectStore, top: KubeObject) -> list[Pod]:
    return [pod for owner in (top, *store.dependents(top)) for pod in store.pods_of(owner)]


def _is_serving(pod: Pod) -> bool:
    return pod.ready and not pod.terminating
