"""The drain controller, which evicts a cordoned node's pods as fast as their PodDisruptionBudgets allow.

It does what `kubectl drain --ignore-daemonsets` does, but in the control plane, so it survives a leader change. The
node's `sim/drain` annotation shows the progress.
Source: kubernetes/kubernetes, staging/src/k8s.io/kubectl/pkg/drain/drain.go, filters.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from app.orchestration.controllers.base import NORMAL, NOTHING, Note, Plan, ReconcileContext
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import DRAIN, UNSCHEDULABLE, Node, Taint
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.operations import EvictPod, PatchObject
from app.orchestration.scheduler.plugins.taint_toleration import tolerates
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation
from app.vocabulary.ids import SECOND

DRAINED = "drained"
RETRY_US = 5 * SECOND
"""Retry interval for an eviction that a budget blocks, as in kubectl."""
SOURCE = "drain"


class DrainController:
    """Reconciles nodes that have the drain annotation."""

    name = "drain"
    watches: tuple[str, ...] = (Node.KIND, Pod.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        if type(obj) is Node:
            return (obj.key,) if DRAIN in obj.metadata.annotations else ()
        assert type(obj) is Pod, "no other kind is watched"
        node = store.nodes.get(obj.spec.node_name)
        return (node.key,) if node is not None and DRAIN in node.metadata.annotations else ()

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        node = ctx.store.nodes.get(key)
        if node is None or node.metadata.annotations.get(DRAIN, DRAINED) == DRAINED:
            return NOTHING
        pods = pods_to_evict(ctx.store, key)
        leaving = sum(pod.terminating for pod in pods)
        progress = f"{len(pods)} left, {leaving} of them stopping" if pods else DRAINED
        writes: list[Operation] = []
        if progress != node.metadata.annotations[DRAIN]:
            message = f"node/{key} {progress}" if pods else f"node/{key} drained"
            note = Note(Node.KIND, key, NORMAL, "Draining" if pods else "Drained", message, SOURCE)
            writes.append(
                PatchObject(Node.KIND, key, ctx.now_us, annotations={DRAIN: progress}, notes=(note,))
            )
        for pod in pods:
            if not pod.terminating:
                note = Note(
                    Pod.KIND, pod.key, NORMAL, "Evicted", f"evicting pod {pod.key}: {key} is drained", SOURCE
                )
                writes.append(EvictPod(pod.key, ctx.now_us, "", pod.metadata.uid, (note,)))
        return Plan(tuple(writes), ctx.now_us + RETRY_US if pods else None)


def pods_to_evict(store: ObjectStore, node: str) -> list[Pod]:
    """Return the node's unfinished pods, except DaemonSet pods and static pods, which would be recreated."""
    pods = [pod for pod in store.pods_on(node) if not pod.finished and not pod.belongs_to_node]
    cordon = next((taint for taint in store.nodes[node].spec.taints if taint.key == UNSCHEDULABLE), None)
    return pods if cordon is None else [pod for pod in pods if not _has_returned(store, pod, cordon)]


def _has_returned(store: ObjectStore, pod: Pod, cordon: Taint) -> bool:
    """Check for a replacement that ignores the cordon. kubectl lists the pods only once, so it leaves those alone."""
    created_us = pod.metadata.creation_timestamp or 0
    if pod.imported or pod.controller is None or created_us <= (cordon.time_added or 0):
        return False
    bypassed_scheduler = pod.key not in store.attempts
    return bypassed_scheduler or any(tolerates(toleration, cordon) for toleration in pod.spec.tolerations)
