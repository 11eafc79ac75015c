"""Remedies: steps that may resolve a plugin's rejection of one node. `advice_trial` tests them on a copy.

Each code has a message in the "advice" catalogue. `format_pods` is `pods`, shortened for use in a message.

| code | fields | meaning |
|---|---|---|
| retry | node | no change: the pod already fits |
| preempting | node, pods, who, budgets | no change: the next attempt preempts these pods |
| wait | node, pods, who | wait for these terminating pods |
| uncordon | node | uncordon the node |
| recover | node, taints | the node must recover from the conditions behind these taints |
| free | node, texts, amounts, pods, who | free these amounts, for example by removing these pods |
| free-slot | node, pods, who | run one pod fewer on the node |
| free-port | node, port, protocol, pods, who | remove the pods that use the port |
| other-port | port, protocol | use another host port |
| grow | node, texts, amounts | add these amounts to the node's capacity |
| toleration | key, value, effect | add this toleration |
| untaint | node, key, value, effect | remove the taint |
| label | node, labels, texts | set these labels ("": any value; None: remove); texts: "disk=ssd", "disk-" |
| no-selector | keys, texts | remove these keys from the node selector |
| no-node-affinity | | remove the required node affinity |
| max-skew | topology_key, max_skew | raise maxSkew |
| spread-anyway | topology_key | change the constraint to ScheduleAnyway |
| no-affinity, no-anti-affinity | topology_key | remove the terms |
| evict | pods, who | evict these conflicting pods |
| request | container, texts, amounts | lower the container's requests; container "": the only one |
| preempt | node, pods, who, budgets | allow preemption (preemptionPolicy), with these victims |
| priority | above, node, pods, who, budgets | raise the priority above this value, with these victims |
| add-node | like, texts, amounts | add an empty node like this one ("": any), with these amounts |
| ungate | gates | remove the scheduling gates |
| make-claim, make-class | claim or storage_class, claims | create the missing object so that these claims bind |
| make-volume | claim, size, storage_class, claims | create a volume for the claim |
| free-claim | pods, who | remove the pods that hold a ReadWriteOncePod claim |
| make-group | group | create the pod's PodGroup |
| more-pods | group, missing | add this many pods to reach minCount |
| others-first | group, pods, who | the pod fits, but these pods of its group must fit too |
| no-surge | kind, node, pods, who | update the workload without a surge, so that this old pod is deleted first |
| together | node, steps | several steps, because one is not enough |

No step evicts a pod that a PodDisruptionBudget protects. Preemption may, and `budgets` then names the violated
budgets.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from app.orchestration.objects.affinity import DO_NOT_SCHEDULE
from app.orchestration.objects.node import HOSTNAME_LABEL, LEGACY_LABELS, UNSCHEDULABLE
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.selector import (
    EXISTS,
    GREATER,
    IN,
    LESS,
    NodeSelectorTerm,
    Requirement,
)
from app.orchestration.scheduler.framework import CycleState, Status
from app.orchestration.scheduler.node_info import ANY_IP, NodeInfo, PodInfo
from app.orchestration.scheduler.plugins.inter_pod_affinity import InterPodAffinity, Matches
from app.orchestration.scheduler.plugins.node_affinity import required_match
from app.orchestration.scheduler.plugins.pod_claims import CLAIM_PLUGINS
from app.orchestration.scheduler.plugins.pod_topology_spread import Counts, PodTopologySpread
from app.orchestration.scheduler.plugins.taint_toleration import untolerated
from app.orchestration.scheduler.remedies_capacity import Step, capacity_steps, format_pods
from app.orchestration.scheduler.remedies_storage import storage_steps
from app.orchestration.scheduler.siblings import budgets_violated_by
from app.orchestration.scheduler.snapshot import Snapshot

EVICTED_MAX = 8
"""Maximum number of pods that a step may evict."""

LIFECYCLE = "node.kubernetes.io/"
"""Prefix of the taints that the node lifecycle controller manages."""

IDENTITY_LABELS = frozenset((*LEGACY_LABELS, *LEGACY_LABELS.values()))
"""Labels that identify a node. Changing one is a last resort."""


class Rejection(NamedTuple):
    """The context of a filter rejection: the pod, the node with its nominated pods, and the cycle state.

    protected: pods that must not be evicted; see `Trial.protected`.
    """

    pod: Pod
    info: PodInfo
    node: NodeInfo
    snapshot: Snapshot
    state: CycleState
    protected: frozenset[str]


Remedy = Callable[[Rejection], list[Step]]


def remedies(status: Status, at: Rejection) -> list[Step]:
    """Return the steps that may resolve this rejection, cheapest first."""
    known = REMEDIES.get(status.plugin)
    steps = sorted(known(at), key=lambda step: step.cost) if known else []
    return [step for step in steps if _can_evict(step.fields.get("pods", ()), at) and not _renames(step)]


def _renames(step: Step) -> bool:
    """Check whether a step changes a node's host name label, which must stay unique."""
    return HOSTNAME_LABEL in step.fields.get("labels", ())


def _can_evict(keys: Iterable[str], at: Rejection) -> bool:
    """Check that none of the pods must be kept and that evicting all of them violates no PodDisruptionBudget."""
    return at.protected.isdisjoint(keys) and not budgets_violated_by(keys, at.snapshot)


def _cordoned(at: Rejection) -> list[Step]:
    return [Step("uncordon", {"node": at.node.name}, 100)]


def _tainted(at: Rejection) -> list[Step]:
    taint = untolerated(at.node.taints, at.info.tolerations)
    if taint is None:
        return []
    if taint.key == UNSCHEDULABLE:
        return _cordoned(at)
    if taint.key.startswith(LIFECYCLE):
        # Don't suggest a toleration, which would put the pod on a node that cannot run it.
        keys = tuple(
            dict.fromkeys(one.key for one in at.node.taints if one.key.startswith(LIFECYCLE) and one.key != UNSCHEDULABLE)
        )  # fmt: skip
        return [Step("recover", {"node": at.node.name, "taints": keys}, 150)]
    fields = {"key": taint.key, "value": taint.value, "effect": taint.effect}
    return [Step("toleration", fields, 300), Step("untaint", {"node": at.node.name, **fields}, 350)]


def _ports(at: Rejection) -> list[Step]:
    for ip, protocol, port in at.info.host_ports:
        holders = [key for key, other in at.node.pods.items() if _holds(other, ip, protocol, port)]
        if holders:
            fields = {"port": port, "protocol": protocol}
            freed = {"node": at.node.name, **fields, "pods": holders, "who": format_pods(holders)}
            return [Step("free-port", freed, 450), Step("other-port", fields, 600)]
    return []


def _holds(other: PodInfo, ip: str, protocol: str, port: int) -> bool:
    return any(
        (other_protocol, taken) == (protocol, port) and (ip == address or ANY_IP in (ip, address))
        for address, other_protocol, taken in other.host_ports
    )


def _affinity(at: Rejection) -> list[Step]:
    pod, node = at.info, at.node
    if required_match(pod, node):
        return []  # rejected by the profile's addedAffinity, which the pod cannot change
    if at.pod.controller and at.pod.controller.kind == "DaemonSet":
        return []  # the controller generates the affinity that ties the pod to its node
    wanted: dict[str, str | None] = {
        key: value for key, value in pod.node_selector.items() if node.labels.get(key) != value
    }
    steps: list[Step] = []
    if wanted:
        texts = [f"{key}={value}" for key, value in wanted.items()]
        steps.append(Step("no-selector", {"keys": list(wanted), "texts": texts}, 480 + 20 * len(wanted)))
    required = pod.required_node_affinity
    if required is not None and not required.matches(node.node):
        steps.append(Step("no-node-affinity", {}, 550))
        labelled = [_labels_for(term, node) for term in required.node_selector_terms]
        possible = sorted((one for one in labelled if one), key=len)
        if not possible or any(wanted.get(key, value) != value for key, value in possible[0].items()):
            return steps
        wanted |= possible[0]
    return [*steps, label_step(node, wanted)]


def label_step(node: NodeInfo, labels: dict[str, str | None]) -> Step:
    """Build the step that sets these labels. A value of None removes the label."""
    texts = [f"{key}-" if value is None else f"{key}={value}" for key, value in labels.items()]
    cost = sum(2_000 if key in IDENTITY_LABELS else 200 for key in labels)
    return Step("label", {"node": node.name, "labels": labels, "texts": texts}, cost)


def _labels_for(term: NodeSelectorTerm, node: NodeInfo) -> dict[str, str | None] | None:
    """Return label changes that make the node match the term, or None if labels alone cannot."""
    changed: dict[str, str | None] = {}
    labels = dict(node.labels)
    for one in term.match_expressions:
        if not one.matches(labels):
            labels.pop(one.key, None)
            value = changed[one.key] = _value_for(one)
            if value is not None:
                labels[one.key] = value
    return changed if term.matches(node.name, labels) else None


def _value_for(one: Requirement) -> str | None:
    """Return a label value that satisfies the requirement, or None if the label must be absent."""
    if one.operator == IN:
        return one.values[0] if one.values else None
    if one.operator == EXISTS:
        return ""
    if one.operator in (GREATER, LESS):
        return str(int(one.values[0]) + (1 if one.operator == GREATER else -1))
    return None


def _spread(at: Rejection) -> list[Step]:
    found: Counts | None = at.state.data.get(PodTopologySpread.name)
    hard = [
        one for one in at.pod.spec.topology_spread_constraints if one.when_unsatisfiable == DO_NOT_SCHEDULE
    ]
    if found is None or not hard:
        return []  # rejected by the profile's default constraints, which the pod cannot change
    steps: list[Step] = []
    for number, constraint in enumerate(found.constraints):
        key, counts = constraint.topology_key, found.by_value[number]
        value = at.node.labels.get(key)
        if value is None:
            steps.append(label_step(at.node, {key: min(counts, key=counts.__getitem__, default="other")}))
            steps.append(Step("spread-anyway", {"topology_key": key}, 700))
            continue
        itself = 1 if constraint.selects(at.info.labels) else 0
        skew = counts.get(value, 0) + itself - found.minimum(number)
        if skew > constraint.max_skew:
            cost = 500 + 10 * (skew - constraint.max_skew)
            steps.append(Step("max-skew", {"topology_key": key, "max_skew": skew}, cost))
            steps.append(Step("spread-anyway", {"topology_key": key}, 700))
    return steps


def _pod_affinity(at: Rejection) -> list[Step]:
    found: Matches | None = at.state.data.get(InterPodAffinity.name)
    if found is None:
        return []
    labels = at.node.labels
    anti_affinity = [
        term for term in at.info.required_anti_affinity if _meets(found, term.topology_key, labels)
    ]
    # Affinity terms are evaluated together, so any of them may be the cause.
    keys = dict.fromkeys(term.topology_key for term in at.info.required_affinity)
    steps = [Step("no-affinity", {"topology_key": key}, 800) for key in keys]
    keys = dict.fromkeys(term.topology_key for term in anti_affinity)
    steps += [Step("no-anti-affinity", {"topology_key": key}, 800) for key in keys]
    conflicting = _conflicting_pods(at, anti_affinity)
    if conflicting:
        steps.append(
            Step("evict", {"pods": conflicting, "who": format_pods(conflicting)}, 600 + 50 * len(conflicting))
        )
    return steps


def _meets(found: Matches, key: str, labels: Any) -> bool:
    return key in labels and found.anti_affinity.get((key, labels[key]), 0) > 0


def _conflicting_pods(at: Rejection, anti_affinity: Iterable[Any]) -> list[str]:
    """Return the pods that conflict with this one through either side's anti-affinity, unless there are too many."""
    own, node_labels = at.snapshot.namespace_labels(at.info.namespace), at.node.labels
    conflicting = [
        key
        for node in at.snapshot.with_required_anti_affinity
        for key, other in node.pods_with_required_anti_affinity.items()
        for term in other.required_anti_affinity
        if _same(node, node_labels, term.topology_key)
        and term.matches(at.info.namespace, at.info.labels, own)
    ]
    for term in anti_affinity:
        for node in at.snapshot.nodes:
            if _same(node, node_labels, term.topology_key):
                conflicting += [
                    key
                    for key, other in node.pods.items()
                    if term.matches(
                        other.namespace, other.labels, at.snapshot.namespace_labels(other.namespace)
                    )
                ]
    conflicting = list(dict.fromkeys(conflicting))
    return conflicting if len(conflicting) <= EVICTED_MAX else []


def _same(node: NodeInfo, labels: Any, key: str) -> bool:
    value = node.labels.get(key)
    return value is not None and value == labels.get(key)


REMEDIES: dict[str, Remedy] = {
    "NodeUnschedulable": _cordoned,
    "TaintToleration": _tainted,
    "NodeAffinity": _affinity,
    "NodePorts": _ports,
    "NodeResourcesFit": lambda at: capacity_steps(at.pod, at.info, at.node, at.protected),
    **dict.fromkeys(CLAIM_PLUGINS, lambda at: storage_steps(at.info, at.snapshot.storage, at.state)),
    "PodTopologySpread": _spread,
    "InterPodAffinity": _pod_affinity,
}
"""Remedies by the name of the rejecting plugin."""

__all__ = ["REMEDIES", "Rejection", "Step", "label_step", "remedies"]
