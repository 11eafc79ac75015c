"""Advice for a rolling update whose new pod waits for the place of the old pod that it should replace."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from app.orchestration.objects.deployment import Deployment
from app.orchestration.objects.replica_set import POD_TEMPLATE_HASH
from app.orchestration.objects.stateful_set import REVISION_HASH
from app.orchestration.scheduler.advice import NODES_EXAMINED_MAX, Suggestion
from app.orchestration.scheduler.advice_trial import Trial
from app.orchestration.scheduler.remedies_capacity import Step, format_pods
from app.orchestration.scheduler.siblings import siblings_of, workload_of


def advise_rollout(trial: Trial, deployments: Iterable[Deployment]) -> list[Suggestion]:
    """Suggest an update without a surge, if the pod fits once a pod of another revision is gone."""
    siblings = siblings_of(trial.info, trial.snapshot)
    placed = [
        (node.name, other)
        for node in trial.snapshot.nodes
        for key, other in node.pods.items()
        if key in siblings and not other.terminating
    ]
    kind = _surging_kind(trial, deployments, len(placed))
    if not kind or trial.fits():
        return []
    old = [
        (node, other.key)
        for node, other in placed
        if _revision(other.labels) != _revision(trial.info.labels)
        and (trial.left is None or node in trial.left)
    ]
    for node, key in old[:NODES_EXAMINED_MAX]:
        step = Step("no-surge", {"kind": kind, "node": node, "pods": [key], "who": format_pods([key])}, 0)
        if trial.with_steps(step).status(node) is None:
            return [Suggestion(step.code, step.fields, (step,), step.cost)]
    return []


def _surging_kind(trial: Trial, deployments: Iterable[Deployment], placed: int) -> str:
    """Return the kind of the pod's workload, or "" unless the pod can be in addition to the desired number."""
    if trial.pod.controller and trial.pod.controller.kind == "DaemonSet":
        return "DaemonSet"
    uid = workload_of(trial.info, trial.snapshot)
    is_surge = any(one.metadata.uid == uid and placed >= one.spec.replicas for one in deployments)
    return "Deployment" if is_surge else ""


def _revision(labels: Mapping[str, str]) -> str | None:
    return labels.get(POD_TEMPLATE_HASH) or labels.get(REVISION_HASH)
