"""Predict what draining a node or losing a zone does to an imported cluster.

Kubernetes evicts pods in no fixed order and breaks ties between nodes at random. Where that can matter, a prediction
rests on several trials, and is `unknown` unless they agree.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from msgspec import Struct

from app.experiments.disruption.dumped import Dumped
from app.experiments.disruption.gaps import Gaps, required_terms
from app.experiments.disruption.outcome import Outcome
from app.experiments.disruption.results import (
    DRAIN,
    LOSE_ZONE,
    SAFE,
    UNKNOWN,
    UNSAFE,
    Prediction,
    Predictions,
)
from app.experiments.disruption.simulation import Baseline
from app.i18n import format_rejection, translate, with_full_stop
from app.orchestration.controllers.drain import pods_to_evict
from app.orchestration.objects.affinity import DO_NOT_SCHEDULE
from app.orchestration.objects.node import HOSTNAME_LABEL
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.quantity import CPU, MEMORY
from app.orchestration.objects.requests import requests_of
from app.scenarios.cluster_import import ImportedCluster
from app.scenarios.cluster_import.nodes import zone_of
from app.simulation.randomness import stream
from app.vocabulary.ids import MS
from app.world.scenario import ScenarioError
from app.world.targets import summarize_names

TRIALS_MAX, TRIALS_MIN = 24, 5
EVICTIONS_MAX = 600
"""The trials of one prediction together evict about this many pods at most."""
PAUSE_US = 200 * MS
"""Long enough for a replacement to be scheduled before the next eviction."""
CONTROL_PLANE_LABELS = ("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master")


class Question(Struct, frozen=True):
    """The action, and the node or zone to apply it to. A drain without a target tries each node separately."""

    action: str
    target: str | None = None


def zones_of(cluster: ImportedCluster) -> dict[str, list[str]]:
    """Return the nodes of each zone."""
    zones: dict[str, list[str]] = {}
    for machine in cluster.machines:
        if zone := zone_of(machine.labels):
            zones.setdefault(zone, []).append(machine.node)
    return zones


def predict(
    cluster: ImportedCluster,
    question: Question,
    seed: int = 42,
    proceed: Callable[[int, int], bool] = lambda done, total: True,
) -> Predictions:
    """Answer a question. Raises ScenarioError if the cluster has no such node or zone.

    proceed: called before each prediction. If it returns False, that one is skipped and counts as unknown.
    """
    targets = _targets(cluster, question)
    predictor = Predictor(cluster, question.action, seed)
    results = [
        predictor.predict(target, nodes)
        if proceed(done, len(targets))
        else Prediction(question.action, target, unknown=[translate("whatif-gap-skipped")])
        for done, (target, nodes) in enumerate(targets.items())
    ]
    verdict = min((one.verdict for one in results), key=(UNSAFE, UNKNOWN, SAFE).index)
    assumed = (*cluster.assumed, translate("whatif-assumed"))
    # A run has no CSIDrivers, but a prediction reads them from the dump.
    left_out = tuple(line for line in cluster.left_out if not line.startswith("CSIDriver: "))
    return Predictions(verdict, results, assumed, left_out)


def _targets(cluster: ImportedCluster, question: Question) -> dict[str, list[str]]:
    """Return the nodes of each target."""
    nodes = {machine.node: [machine.node] for machine in cluster.machines}
    known, what = (nodes, "node") if question.action == DRAIN else (zones_of(cluster), "zone")
    if question.target is None:
        return known
    if question.target not in known:
        fields = {what: question.target[:100], "allowed": summarize_names(known)}
        raise ScenarioError(with_full_stop(format_rejection(f"unknown-{what}", fields)))
    return {question.target: known[question.target]}


class Predictor:
    """Makes predictions for one action on one cluster."""

    def __init__(self, cluster: ImportedCluster, action: str, seed: int) -> None:
        self._action, self._seed = action, seed
        self._baseline = Baseline(cluster, seed, detects_failures=action == LOSE_ZONE)
        self._dumped = Dumped(cluster.documents)
        self._gaps = Gaps(cluster, self._dumped, self._baseline)

    def predict(self, target: str, nodes: list[str]) -> Prediction:
        """Return the prediction. If trials disagree, it shows one that fails."""
        first = self._run(target, nodes, 0, ())
        outcomes = [first]
        for number, order in enumerate(self._orders(first), 1):
            outcomes.append(self._run(target, nodes, number, order))
            if outcomes[-1].failed != first.failed:
                break
        shown = next((outcome for outcome in outcomes if outcome.failed), first)
        self._set_verdict(shown, consistent=outcomes[-1].failed == first.failed)
        return shown.prediction

    def _run(self, target: str, nodes: list[str], number: int, order: Sequence[Pod]) -> Outcome:
        store, trial = self._baseline.store, self._baseline.trial(number)
        pause_us = PAUSE_US if number % 4 else 0
        if self._action == DRAIN:
            settled = trial.drain(target, order or pods_to_evict(store, target), pause_us)
        else:
            settled = trial.lose(nodes, order, pause_us)
        prediction = Prediction(self._action, target)
        if not settled:
            prediction.unknown.append(translate("whatif-gap-unsettled"))
        return Outcome(self._dumped, store, trial, prediction, nodes)

    def _orders(self, first: Outcome) -> Iterator[list[Pod]]:
        """Yield other orders of eviction, starting with those that pack worst and best."""
        if not _depends_on_order(first):
            return
        pods = [pod for pod in first.affected if pod.spec.node_name in first.nodes]
        if self._action == LOSE_ZONE:
            pods = [pod for pod in pods if not first.trial.is_untouched(pod)]
        by_size = sorted(pods, key=lambda pod: [requests_of(pod.spec).get(name, 0) for name in (CPU, MEMORY)])
        yield from (by_size, by_size[::-1])
        rng = stream(self._seed, f"what-if:{first.prediction.target}")
        for _ in range(max(TRIALS_MIN, min(TRIALS_MAX, EVICTIONS_MAX // len(first.affected))) - 3):
            yield rng.shuffle(pods)

    def _set_verdict(self, outcome: Outcome, consistent: bool) -> None:
        """Set the verdict. A failure is certain unless a gap may have caused it."""
        prediction, general = outcome.prediction, self._gaps.general(outcome)
        gaps = {pod.key: self._gaps.of_pod(outcome, pod) for pod in outcome.affected}
        certain = consistent and not prediction.unknown and any(
            all(gap.optimistic for gap in (*general, *gaps[problem.pod])) for problem in prediction.problems
        )  # fmt: skip
        if self._action == LOSE_ZONE:
            prediction.risks += self._zone_risks(outcome)
        found = [gap.sentence for group in (general, *gaps.values()) for gap in group]
        found += [] if consistent else [translate("whatif-gap-order")]
        prediction.unknown = list(dict.fromkeys([*prediction.unknown, *found]))
        prediction.verdict = (
            UNSAFE if certain or prediction.risks else UNKNOWN if prediction.unknown else SAFE
        )

    def _zone_risks(self, outcome: Outcome) -> Iterator[str]:
        nodes = self._baseline.store.nodes.values()
        members = [one for one in nodes if any(key in one.metadata.labels for key in CONTROL_PLANE_LABELS)]
        left = sum(one.ready and one.key not in outcome.nodes for one in members)
        if any(one.key in outcome.nodes for one in members) and 2 * left <= len(members):
            yield translate("whatif-risk-control-plane", left=left, total=len(members))
        if outcome.prediction.outages and all(gap.optimistic for gap in self._gaps.general(outcome)):
            yield translate("whatif-risk-outage")


def _depends_on_order(outcome: Outcome) -> bool:
    """Check whether the affected pods compete for nodes. They do not if each fits on as many nodes as they number."""
    prediction, count = outcome.prediction, len(outcome.affected)
    if count < 2 or prediction.unknown:
        return False
    if prediction.pending or any(move.preempted for move in prediction.moved):
        return True
    for pod in outcome.replacements.values():
        attempts = outcome.trial.store.attempts.get(pod.key, ())
        if not attempts or attempts[-1].feasible < count or _is_tied_to_other_pods(pod):
            return True
    return False


def _is_tied_to_other_pods(pod: Pod) -> bool:
    """Check whether placing another pod can rule out more than one node for this one."""
    spec = pod.spec
    spreads = any(one.when_unsatisfiable == DO_NOT_SCHEDULE for one in spec.topology_spread_constraints)
    attracted = spec.affinity is not None and spec.affinity.pod_affinity is not None
    return spreads or attracted or any(term.topology_key != HOSTNAME_LABEL for term in required_terms(spec))
