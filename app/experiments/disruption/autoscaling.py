"""Find the problems that a node autoscaler may solve by adding a node. The autoscaler is not simulated."""

from __future__ import annotations

import re

import msgspec

from app.experiments.disruption.dumped import Dumped
from app.experiments.disruption.outcome import Outcome, budgets_of
from app.experiments.disruption.references import deleted_references
from app.experiments.disruption.results import Problem
from app.orchestration.objects.node import HOSTNAME_LABEL
from app.orchestration.objects.pod import DEFAULT_SCHEDULER, Pod
from app.scenarios.cluster_import.dump import mapping_at, mappings_in

_NODE_KEYS = re.compile(
    r"karpenter\.sh/(nodepool|provisioner-name)|cluster-autoscaler\.kubernetes\.io/.*|.*ClusterAutoscaler"
    r"|cluster\.x-k8s\.io/cluster-api-autoscaler.*"
)
_PROGRAMS = re.compile(r"(^|[/-])(karpenter|cluster-autoscaler)($|[/:@-])")


def has_autoscaler(dumped: Dumped) -> bool:
    """Check for a trace of Karpenter or Cluster Autoscaler. One that a provider runs may leave none."""
    for node in dumped.all("Node").values():
        taints = [str(one.get("key")) for one in mappings_in(mapping_at(node, "spec"), "taints")]
        keys = (
            *mapping_at(node, "metadata", "labels"),
            *mapping_at(node, "metadata", "annotations"),
            *taints,
        )
        if any(map(_NODE_KEYS.fullmatch, keys)):
            return True
    return bool(dumped.get("ConfigMap", "kube-system/cluster-autoscaler-status")) or any(
        _PROGRAMS.search(text)
        for key, pod in dumped.all(Pod.KIND).items()
        if mapping_at(pod, "status").get("phase") == "Running"
        for one in mappings_in(mapping_at(pod, "spec"), "containers")
        for text in (key.partition("/")[2], str(one.get("image")))
    )


def waiting_for_a_node(dumped: Dumped, outcome: Outcome) -> list[Problem]:
    """Return the Pending replacements that a new node may take, and the problems that only wait for those."""
    prediction, store = outcome.prediction, outcome.trial.store
    pending = [one for one in prediction.pending if _may_use_new_node(dumped, outcome, one)]
    budgets = [key for one in pending for key in budgets_of(store, outcome.replacements[one.pod])]
    found = list(pending)
    for problem in prediction.blocked:
        if len(problem.budgets) == 1 and (count := budgets.count(problem.budgets[0])):
            status = store.budgets[problem.budgets[0]].status
            found += [problem] if status.current_healthy + count > status.desired_healthy else []
    ordered = {one.workload for one in pending if one.workload.startswith("StatefulSet/")}
    return found + [
        one
        for one in prediction.lost
        if one.workload in ordered and one.pod not in outcome.replacements and one.pod not in store.pods
        and _may_move(outcome, outcome.before.pods[one.pod], one.node)
    ]  # fmt: skip


def _may_use_new_node(dumped: Dumped, outcome: Outcome, problem: Problem) -> bool:
    new = outcome.replacements[problem.pod]
    if new.spec.scheduler_name != DEFAULT_SCHEDULER or new.spec.scheduling_gates:
        return False
    if any(deleted_references(dumped, new)) or outcome.storage.obstacle(new):
        return False
    return "persistentvolumeclaim" not in problem.reason.lower() and _may_move(outcome, new, problem.node)


def _may_move(outcome: Outcome, pod: Pod, node: str) -> bool:
    """Check that neither a pod nor one of its volumes names the node that it leaves."""
    affinity = pod.spec.affinity.node_affinity if pod.spec.affinity else None
    volumes = [outcome.storage.volume_spec(key).get("nodeAffinity") for key in pod.claims]
    text = msgspec.json.encode([pod.spec.node_selector, affinity and affinity.required, volumes]).decode()
    names = (node, outcome.before.nodes[node].metadata.labels.get(HOSTNAME_LABEL, node))
    return not any(f'"{name}"' in text for name in names)
