"""Explain why a pod is on its node or unscheduled: its retained scheduling attempts, and suggested changes."""

from __future__ import annotations

from collections.abc import Mapping
from difflib import get_close_matches
from typing import Any

from app.experiments.placement.balance import retained_attempts
from app.experiments.placement.recorded_state import cluster_of, objects_of, read_object
from app.experiments.placement.rollouts import advise_rollout
from app.orchestration.objects.deployment import Deployment
from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.pod import POD_SCHEDULED, Pod
from app.orchestration.objects.pod_group import PodGroup
from app.orchestration.scheduler.advice import Trial, advise
from app.orchestration.scheduler.advice_group import advise_group, with_group_placed
from app.orchestration.scheduler.configuration import read_configuration
from app.vocabulary.base import ClusterState

Plain = dict[str, Any]

FINISHED, TERMINATING, BOUND, GATED, UNCLAIMED, PENDING = (
    "finished",
    "terminating",
    "bound",
    "gated",
    "unclaimed",
    "pending",
)
"""The states of a pod as the scheduler sees it. unclaimed: no profile matches its schedulerName."""


def closest_pod(cluster_state: ClusterState, key: str) -> str:
    """Return the pod that a user probably meant by `key`, without the default namespace, or "" if none is similar.

    Prefer a pod whose name starts with the given one, which is then usually the name of its job or Deployment.
    """
    name = key.rpartition("/")[2]
    pods = {pod.rpartition("/")[2]: pod for pod in sorted(cluster_state.get(Pod.KIND, ()))}
    matches = sorted(pod for pod in pods if pod.startswith(name)) or get_close_matches(name, pods, 1)
    return pods[matches[0]].removeprefix("default/") if matches else ""


def explain(cluster_state: ClusterState, configuration: Any, key: str) -> Plain:
    """Explain a pod's placement.

    Args:
        configuration: The scenario's KubeSchedulerConfiguration document.

    Raises KeyError if the cluster state has no such pod.
    """
    pod = read_object(Pod.KIND, cluster_state[Pod.KIND][key]) if Pod.KIND in cluster_state else None
    if not isinstance(pod, Pod):
        raise KeyError(key)
    attempts = expand_attempts(cluster_state.get("placement", {}).get(key, {}))
    profiles = read_configuration(configuration).profiles
    state = state_of(pod, profiles)
    return {
        "pod": key,
        "phase": pod.status.phase,
        "node": pod.spec.node_name,
        "nominated": pod.status.nominated_node_name,
        "state": state,
        "profile": pod.spec.scheduler_name,
        "gates": [gate.name for gate in pod.spec.scheduling_gates],
        "message": attempts[-1]["message"] if attempts else _condition(pod) if state == PENDING else "",
        "stopped_by": cluster_state.get("tally", {}).get("kubernetes", {}).get("stopped_by", ""),
        "attempts": attempts,
        "events": _events(cluster_state, pod),
        "suggestions": _suggestions(cluster_state, profiles, pod) if state in (PENDING, GATED) else [],
    }


def _condition(pod: Pod) -> str:
    """Return the PodScheduled message of a pod that has no scheduling attempts yet."""
    condition = condition_of(pod.status.conditions, POD_SCHEDULED)
    return "" if condition is None else condition.message


def _events(cluster_state: ClusterState, pod: Pod) -> list[Plain]:
    """Return the pod's Kubernetes Events, oldest first."""
    name, namespace = pod.metadata.name, pod.metadata.namespace
    events = [
        event
        for event in cluster_state.get("Event", {}).values()
        if event["involvedObject"]["kind"] == Pod.KIND
        and (event["involvedObject"]["name"], event["metadata"].get("namespace", "default"))
        == (name, namespace)
    ]
    events.sort(key=lambda event: event["lastTimestamp"])
    return [
        {
            "type": event.get("type", "Normal"),
            "reason": event["reason"],
            "message": event["message"],
            "count": event.get("count", 1),
            "at_us": event["lastTimestamp"],
        }
        for event in events
    ]


def state_of(pod: Pod, profiles: Mapping[str, Any]) -> str:
    """Return a pod's state from the scheduler's point of view."""
    if pod.finished:
        return FINISHED
    if pod.terminating:
        return TERMINATING
    if pod.spec.node_name:
        return BOUND
    if pod.spec.scheduling_gates:
        return GATED
    return PENDING if pod.spec.scheduler_name in profiles else UNCLAIMED


def expand_attempts(placement: Mapping[str, Any]) -> list[Plain]:
    """Return the retained attempts, oldest first, with named fields and with deduplicated rows filled in."""
    _, attempts = retained_attempts(placement)
    known = {attempt["attempt"]: attempt for attempt in attempts}
    expanded = []
    for attempt in attempts:
        # The earlier attempt may have left the ring buffer. Its rows are then lost, and only `same_as` remains.
        source = known.get(attempt["same_as"], attempt)
        rows = [
            {"node": node, "refused": refused, "scores": scores, "total": total}
            for node, refused, scores, total in source["rows"]
        ]
        victims = [
            dict(zip(("pod", "node", "priority", "why"), victim, strict=True))
            for victim in attempt["victims"]
        ]
        expanded.append({**attempt, "rows": rows, "counts": source["counts"], "victims": victims})
    return expanded


def _suggestions(cluster_state: ClusterState, profiles: Mapping[str, Any], pod: Pod) -> list[Plain]:
    """Return the smallest changes that would make the pod schedulable, each tested on a copy of the cluster."""
    profile = profiles.get(pod.spec.scheduler_name)
    if profile is None:
        return []
    cluster = cluster_of(cluster_state)
    snapshot, nominator, group_advice = cluster.snapshot, cluster.nominator, None
    if pod.spec.scheduling_group is not None and not pod.spec.scheduling_gates:
        group_advice = advise_group(pod, cluster.pods, objects_of(cluster_state, PodGroup))
        if group_advice is None:
            snapshot = with_group_placed(pod, cluster.pods, snapshot, profile, nominator)
    suggestions = (group_advice,) if group_advice is not None else advise(pod, snapshot, profile, nominator)
    if group_advice is None and not pod.spec.scheduling_gates:
        trial = Trial(pod, snapshot, profile, nominator)
        suggestions = (*advise_rollout(trial, objects_of(cluster_state, Deployment).values()), *suggestions)
    return [{"code": suggestion.code, "fields": dict(suggestion.fields)} for suggestion in suggestions]
