"""Predict what draining a node or losing a zone does to an imported cluster.

Kubernetes evicts pods in no fixed order and breaks ties between nodes at random. Where that can matter, a prediction
rests on several trials, and is `unknown` unless they agree.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from msgspec import Struct

from app.experiments.disruption.autoscaling import has_autoscaler, waiting_for_a_node
from app.experiments.disruption.completeness import completeness_caveat
from app.experiments.disruption.doubts import describe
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
    Problem,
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
from app.scenarios.cluster_import.report import Gap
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
    """The action, and the node or zone to apply it to. A drain without a target tries each node separately.

    accept: the names of the doubts whose risk the user takes.
    """

    action: str
    target: str | None = None
    accept: tuple[str, ...] = ()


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
    predictor = Predictor(cluster, question, seed)
    results = [
        predictor.predict(target, nodes)
        if proceed(done, len(targets))
        else Prediction(question.action, target, unknown=[translate("whatif-skipped")])
        for done, (target, nodes) in enumerate(targets.items())
    ]
    verdict = min((one.verdict for one in results), key=(UNSAFE, UNKNOWN, SAFE).index)
    assumed = (*cluster.assumed, *predictor.gaps.assumed(), translate("whatif-assumed"))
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

    def __init__(self, cluster: ImportedCluster, question: Question, seed: int) -> None:
        self._action, self._accepted, self._seed = question.action, question.accept, seed
        self._baseline = Baseline(cluster, seed, detects_failures=self._action == LOSE_ZONE)
        self._dumped = Dumped(cluster.documents)
        self.gaps = Gaps(cluster, self._dumped, self._baseline)
        self._autoscaled = has_autoscaler(self._dumped)

    def predict(self, target: str, nodes: list[str]) -> Prediction:
        """Return the prediction. If trials disagree, it shows one that fails, unless that risk is accepted."""
        first = self._run(target, nodes, 0, ())
        outcomes = [first]
        for number, order in enumerate(self._orders(first), 1):
            outcomes.append(self._run(target, nodes, number, order))
            if outcomes[-1].failed != first.failed:
                break
        shown = next(
            (outcome for outcome in outcomes if outcome.failed != ("order" in self._accepted)), first
        )
        self._set_verdict(shown, consistent=outcomes[-1].failed == first.failed)
        return shown.prediction

    def _run(self, target: str, nodes: list[str], number: int, order: Sequence[Pod]) -> Outcome:
        store, trial = self._baseline.store, self._baseline.trial(number)
        pause_us = PAUSE_US if number % 4 else 0
        if self._action == DRAIN:
            settled = trial.drain(target, order or pods_to_evict(store, target), pause_us)
        else:
            settled = trial.lose(nodes, order, pause_us)
        return Outcome(self._dumped, store, trial, Prediction(self._action, target), nodes, settled)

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
        prediction, general = outcome.prediction, self.gaps.general(outcome)
        if self._action == LOSE_ZONE:
            prediction.risks += self._zone_risks(outcome, general)
        general += [Gap("unsettled")] * (not outcome.settled) + [Gap("order")] * (not consistent)
        gaps = {pod.key: self.gaps.of_pod(outcome, pod) for pod in outcome.affected}
        waiting = waiting_for_a_node(self._dumped, outcome)
        for problem in waiting if self._autoscaled else ():
            gaps[problem.pod].append(Gap("autoscaler", problem.workload))
        failures = [
            problem
            for problem in prediction.problems
            if self._is_certain([*general, *gaps[problem.pod]])
            and not any(_explains(gap, problem, prediction) for gap in gaps[problem.pod])
        ]
        lines = describe(gap for group in (general, *gaps.values()) for gap in group)
        prediction.doubts = [name for name in lines if name not in self._accepted]
        prediction.unknown = [lines[name] for name in prediction.doubts]
        accepted = [name for name in lines if name in self._accepted]
        prediction.accepted = [lines[name] for name in accepted]
        prediction.verdict = (
            UNSAFE if failures or prediction.risks else UNKNOWN if prediction.doubts else SAFE
        )
        caveats = [translate("whatif-caveat-accepted", names=", ".join(accepted))] if accepted else []
        if prediction.verdict == SAFE:
            caveats.append(completeness_caveat(self._dumped))
        elif failures and not prediction.risks and all(problem in waiting for problem in failures):
            caveats.append(translate("whatif-caveat-autoscaler"))
        prediction.caveat = " ".join(caveats)

    def _is_certain(self, gaps: list[Gap]) -> bool:
        """Check whether a failure holds in spite of these gaps."""
        return all(gap.optimistic or gap.name in self._accepted for gap in gaps)

    def _zone_risks(self, outcome: Outcome, general: list[Gap]) -> Iterator[str]:
        nodes = self._baseline.store.nodes.values()
        members = [one for one in nodes if any(key in one.metadata.labels for key in CONTROL_PLANE_LABELS)]
        left = sum(one.ready and one.key not in outcome.nodes for one in members)
        if any(one.key in outcome.nodes for one in members) and 2 * left <= len(members):
            yield translate("whatif-risk-control-plane", left=left, total=len(members))
        if outcome.prediction.outages and self._is_certain(general):
            yield translate("whatif-risk-outage")


def _explains(gap: Gap, problem: Problem, prediction: Prediction) -> bool:
    """Check whether a problem arises only because something that would solve it is not simulated."""
    solved = {
        "autoscaler": prediction.problems,
        "controller": prediction.lost,
        "scheduler": prediction.pending,
    }
    return problem in solved.get(gap.name, ())


def _depends_on_order(outcome: Outcome) -> bool:
    """Check whether the affected pods compete for nodes. They do not if each fits on as many nodes as they number."""
    prediction, count = outcome.prediction, len(outcome.affected)
    if count < 2 or not outcome.settled:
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
