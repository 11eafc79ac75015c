"""ReplicaSet sizes for one step of a rolling update or scaling event. Pure functions.

Source: kubernetes/kubernetes, pkg/controller/deployment/rolling.go, sync.go (scale) and util/deployment_util.go
(GetProportion, getReplicaSetFraction, IsSaturated, FindActiveOrLatest).
"""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.controllers.deployment.bounds import max_surge, max_unavailable, new_replicas
from app.orchestration.objects.deployment import ROLLING_UPDATE, Deployment
from app.vocabulary.rules import rule


class ReplicaSetSummary(Struct, frozen=True):
    """The fields of a ReplicaSet that the calculations need.

    replicas: spec.replicas.
    available: the number of available pods.
    created: sort key for creation order.
    annotated_desired, annotated_max: the Deployment's desired and maximum size at the last scaling, or None.
    """

    name: str
    replicas: int
    available: int = 0
    created: tuple[int, str] = (0, "")
    annotated_desired: int | None = None
    annotated_max: int | None = None


Sizes = dict[str, int]
"""New sizes by ReplicaSet name. Unlisted ReplicaSets are unchanged."""


def reconcile_new(deployment: Deployment, new: ReplicaSetSummary, old: list[ReplicaSetSummary]) -> Sizes:
    """Scale the new ReplicaSet up within maxSurge, or down to the desired count."""
    desired = deployment.spec.replicas
    if new.replicas > desired:
        return {new.name: desired}
    size = new_replicas(deployment, new.replicas, new.replicas + sum(summary.replicas for summary in old))
    return {} if size == new.replicas else {new.name: size}


@rule(
    "rolling-down",
    1,
    "deployment, reconcileOldReplicaSets",
    holds="max_removals > 0",
    deployment="deployment.key",
    total="total",
    unready="unavailable",
    wanted="deployment.spec.replicas",
    unavailable="max_unavailable(deployment)",
)
def reconcile_old(
    deployment: Deployment, new: ReplicaSetSummary | None, old: list[ReplicaSetSummary]
) -> Sizes:
    """Scale the old ReplicaSets down within maxUnavailable. Unhealthy pods go first, as they cost no availability."""
    if not sum(summary.replicas for summary in old):
        return {}
    min_available = deployment.spec.replicas - max_unavailable(deployment)
    total = sum(summary.replicas for summary in old) + (new.replicas if new else 0)
    unavailable = new.replicas - new.available if new else 0
    max_removals = total - min_available - unavailable
    if max_removals <= 0:
        return {}
    sizes = cleanup_unhealthy(old, max_removals)
    left = [replace(summary, replicas=sizes.get(summary.name, summary.replicas)) for summary in old]
    available = sum(summary.available for summary in old) + (new.available if new else 0)
    return {**sizes, **scale_down_old(deployment, left, available)}


def cleanup_unhealthy(old: list[ReplicaSetSummary], max_removals: int) -> Sizes:
    """Remove up to `max_removals` unhealthy pods from the old ReplicaSets, oldest first."""
    sizes: Sizes = {}
    for summary in _oldest_first(old):
        if max_removals <= 0:
            break
        fewer = min(max_removals, summary.replicas - summary.available)
        if summary.replicas and fewer > 0:
            sizes[summary.name] = summary.replicas - fewer
            max_removals -= fewer
    return sizes


def scale_down_old(deployment: Deployment, old: list[ReplicaSetSummary], available: int) -> Sizes:
    """Remove the available pods above the minimum from the old ReplicaSets, oldest first."""
    sizes: Sizes = {}
    spare = available - (deployment.spec.replicas - max_unavailable(deployment))
    for summary in _oldest_first(old):
        if spare <= 0:
            break
        fewer = min(summary.replicas, spare)
        if fewer:
            sizes[summary.name] = summary.replicas - fewer
            spare -= fewer
    return sizes


def _oldest_first(summaries: list[ReplicaSetSummary]) -> list[ReplicaSetSummary]:
    return sorted(summaries, key=lambda summary: summary.created)


def is_saturated(deployment: Deployment, new: ReplicaSetSummary | None) -> bool:
    """Check whether the new ReplicaSet has all desired replicas and they are available."""
    desired = deployment.spec.replicas
    return new is not None and new.annotated_desired == new.replicas == new.available == desired


def active_or_latest(new: ReplicaSetSummary | None, old: list[ReplicaSetSummary]) -> ReplicaSetSummary | None:
    """Return the only active ReplicaSet, the newest if none is active, or None if several are."""
    active = [summary for summary in (*old, *([new] if new else [])) if summary.replicas]
    if len(active) > 1:
        return None
    if active:
        return active[0]
    return new if new is not None else max(old, key=lambda summary: summary.created, default=None)


def scale(deployment: Deployment, new: ReplicaSetSummary | None, old: list[ReplicaSetSummary]) -> Sizes:
    """Return the sizes after a scaling event. Several active ReplicaSets are scaled proportionally."""
    desired = deployment.spec.replicas
    only = active_or_latest(new, old)
    if only is not None:
        return {} if only.replicas == desired else {only.name: desired}
    if is_saturated(deployment, new):
        return {summary.name: 0 for summary in old if summary.replicas}
    if deployment.spec.strategy.type != ROLLING_UPDATE:
        return {}
    return proportional(deployment, [*old, *([new] if new else [])])


def proportional(deployment: Deployment, summaries: list[ReplicaSetSummary]) -> Sizes:
    """Distribute the change among the active ReplicaSets in proportion to size. The largest gets the remainder."""
    active = [summary for summary in summaries if summary.replicas]
    desired = deployment.spec.replicas
    allowed = desired + max_surge(deployment) if desired > 0 else 0
    to_add = allowed - sum(summary.replicas for summary in active)
    # Largest first. Ties go to the newer one when scaling up and to the older one when scaling down.
    active.sort(key=lambda summary: summary.created, reverse=to_add > 0)
    active.sort(key=lambda summary: summary.replicas, reverse=True)
    sizes = {summary.name: summary.replicas for summary in active}
    if not to_add or not active:
        return {}
    added = 0
    for summary in active:
        part = _proportion(deployment, summary, to_add, added)
        sizes[summary.name] += part
        added += part
    largest = active[0].name
    sizes[largest] = max(0, sizes[largest] + to_add - added)
    return {
        summary.name: sizes[summary.name] for summary in active if sizes[summary.name] != summary.replicas
    }


def _proportion(deployment: Deployment, summary: ReplicaSetSummary, to_add: int, added: int) -> int:
    if to_add == added:
        return 0
    part = _fraction(deployment, summary)
    return min(part, to_add - added) if to_add > 0 else max(part, to_add - added)


def _fraction(deployment: Deployment, summary: ReplicaSetSummary) -> int:
    """Return the change that keeps the ReplicaSet's share of the total, rounded half away from zero."""
    desired = deployment.spec.replicas
    if desired == 0:
        return -summary.replicas
    before = summary.annotated_max or deployment.status.replicas
    if before == 0:
        return 0
    size = (2 * summary.replicas * (desired + max_surge(deployment)) + before) // (2 * before)
    return size - summary.replicas
