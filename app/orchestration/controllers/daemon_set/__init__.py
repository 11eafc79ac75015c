"""The DaemonSet controller, which runs one pod on every eligible node.

Source: kubernetes/kubernetes, pkg/controller/daemon/daemon_controller.go, update.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.controllers import workload
from app.orchestration.controllers.base import WARNING, Note, Plan, ReconcileContext
from app.orchestration.controllers.daemon_set.eligible import pin_to_node, should_run, target_of
from app.orchestration.controllers.daemon_set.failures import remaining_backoff_us
from app.orchestration.controllers.daemon_set.rolling import NodePods, limits, replacements
from app.orchestration.controllers.revisions import History, OwnerState, load_owner, prune_history
from app.orchestration.objects.daemon_set import DaemonSet, DaemonSetStatus
from app.orchestration.objects.deployment import ROLLING_UPDATE
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import Node
from app.orchestration.objects.pod import FAILED, SUCCEEDED, Pod
from app.orchestration.objects.stateful_set import REVISION_HASH, ControllerRevision
from app.orchestration.protocol.operations import DeleteObject
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation

SOURCE = "daemonset-controller"
BURST = 250
"""Maximum pods created per reconcile."""


class DaemonSetController:
    """Reconciles DaemonSets."""

    name = "daemonset"
    watches: tuple[str, ...] = (DaemonSet.KIND, Pod.KIND, Node.KIND, ControllerRevision.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the DaemonSet's own key, the owner of a pod or revision, or all DaemonSets for a node."""
        table = store.objects[DaemonSet.KIND]
        if type(obj) is DaemonSet:
            return (obj.key,)
        if type(obj) is Node:
            return tuple(table)
        if obj.controller is None and type(obj) is Pod:
            return workload.adopters(table, obj)
        key = workload.owner_key(obj, DaemonSet.KIND)
        return (key,) if key else ()

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Create missing pods, delete misplaced ones and replace outdated ones."""
        found = load_owner(ctx, DaemonSet.KIND, key)
        if type(found) is Plan:
            return found
        assert type(found) is OwnerState
        owner, writes, owned, revisions = found.owner, found.writes, found.owned, found.revisions
        placement = _placement(ctx, owner, owned, revisions.current.metadata.labels.get(REVISION_HASH, ""))
        wake_us = None
        if not owner.terminating:
            changes, wake_us = _manage(ctx, owner, placement)
            writes += changes or _roll(ctx, owner, placement)
            writes += _prune_revisions(ctx, owner, revisions, owned)
        writes = workload.with_status(ctx, owner, _status(ctx, owner, placement), writes)
        soon = workload.next_available_us(owned, owner.spec.min_ready_seconds, ctx.now_us)
        seen = len(owned) + len(placement.nodes)
        return Plan(tuple(writes), workload.earliest(wake_us, soon), seen)


class Placement(Struct):
    """The DaemonSet's pods grouped by node. `digest` is the hash of the current template."""

    digest: str
    nodes: list[tuple[Node, bool, bool, list[Pod]]]
    stray: list[Pod]


def _placement(ctx: ReconcileContext, owner: DaemonSet, owned: list[Pod], digest: str) -> Placement:
    by_node: dict[str, list[Pod]] = {}
    for pod in owned:
        by_node.setdefault(target_of(pod), []).append(pod)
    nodes = []
    for name in sorted(ctx.store.nodes):
        node = ctx.store.nodes[name]
        start, stay = should_run(owner.spec.template.spec, node)
        nodes.append((node, start, stay, by_node.pop(name, [])))
    return Placement(digest, nodes, [pod for pods in by_node.values() for pod in pods])


def _manage(
    ctx: ReconcileContext, owner: DaemonSet, placement: Placement
) -> tuple[list[Operation], int | None]:
    """Return the writes that leave one pod on each eligible node (podsShouldBeOnNode)."""
    missing: list[str] = []
    writes: list[Operation] = []
    retry_us: int | None = None
    strategy = owner.spec.update_strategy
    surges = strategy.type == ROLLING_UPDATE and limits(strategy, 1)[0] > 0
    for node, start, stay, pods in placement.nodes:
        alive = [pod for pod in pods if workload.is_active(pod)]
        ended = [pod for pod in pods if pod.finished]
        if not stay:
            writes += [workload.delete_pod(ctx, owner, pod, SOURCE) for pod in alive]
            continue
        for pod in ended:
            wait_us = (
                remaining_backoff_us(ctx, owner.key, node.metadata.name) if pod.status.phase == FAILED else 0
            )
            if wait_us:
                retry_us = workload.earliest(retry_us, ctx.now_us + wait_us)
            else:
                writes.append(_delete_finished(ctx, owner, pod))
        if start and not pods:
            missing.append(node.metadata.name)
        extra = _duplicates(placement, alive) if surges else sorted(alive, key=_seniority)[1:]
        writes += [workload.delete_pod(ctx, owner, pod, SOURCE) for pod in extra]
    writes += [
        workload.delete_pod(ctx, owner, pod, SOURCE) for pod in placement.stray if workload.is_active(pod)
    ]
    count, wake_us = workload.slow_start(ctx, owner.key, min(len(missing), BURST))
    creations = _creations(ctx, owner, placement, missing[:count])
    workload.record_batch(ctx, owner.key, creations)
    return [*writes, *creations], workload.earliest(wake_us, retry_us)


def _seniority(pod: Pod) -> tuple[bool, int, str]:
    """Order scheduled pods first, and then older ones (podByCreationTimestampAndPhase)."""
    return not pod.spec.node_name, pod.metadata.creation_timestamp or 0, pod.metadata.name


def _duplicates(placement: Placement, alive: list[Pod]) -> list[Pod]:
    """Return the duplicates on a node. The oldest pod of the current and of the old template is kept."""
    kept: dict[bool, Pod] = {}
    duplicates = []
    for pod in sorted(alive, key=lambda it: (it.metadata.creation_timestamp or 0, it.metadata.name)):
        new = pod.metadata.labels.get(REVISION_HASH) == placement.digest
        if new in kept:
            duplicates.append(pod)
        kept.setdefault(new, pod)
    return duplicates


def _delete_finished(ctx: ReconcileContext, owner: DaemonSet, pod: Pod) -> DeleteObject:
    """Delete a finished pod so that it is recreated."""
    how = {FAILED: "failed", SUCCEEDED: "succeeded"}[pod.status.phase]
    verb = "kill" if how == "failed" else "delete"
    message = f"Found {how} daemon pod {pod.key} on node {pod.spec.node_name}, will try to {verb} it"
    note = Note(DaemonSet.KIND, owner.key, WARNING, f"{how.title()}DaemonPod", message, SOURCE)
    return DeleteObject(Pod.KIND, pod.key, ctx.now_us, workload.REDUNDANT, pod.metadata.uid, notes=(note,))


def _creations(
    ctx: ReconcileContext, owner: DaemonSet, placement: Placement, nodes: list[str]
) -> list[Operation]:
    prefix = f"{owner.metadata.name}-"
    names = workload.generate_names(ctx, owner.metadata.namespace, prefix, len(nodes))
    writes: list[Operation] = []
    for node, name in zip(nodes, names, strict=True):
        pod = workload.pod_from(owner, owner.spec.template, name, ctx.settings, prefix)
        labels = {**pod.metadata.labels, REVISION_HASH: placement.digest}
        pod = replace(
            pod,
            metadata=replace(pod.metadata, labels=labels),
            spec=pin_to_node(owner.spec.template.spec, node),
        )
        writes.append(workload.create_pod(ctx, owner, pod, SOURCE, node=node))
    return writes


def _roll(ctx: ReconcileContext, owner: DaemonSet, placement: Placement) -> list[Operation]:
    """Replace outdated pods, as many at a time as the RollingUpdate strategy allows."""
    strategy = owner.spec.update_strategy
    if strategy.type != ROLLING_UPDATE:
        return []
    wanted = [(node, pods) for node, start, _, pods in placement.nodes if start]
    surge, unavailable = limits(strategy, len(wanted))
    delete, add = replacements(
        [_on_node(ctx, owner, placement, node, pods) for node, pods in wanted], surge, unavailable
    )
    deletions = [workload.delete_pod(ctx, owner, ctx.store.pods[key], SOURCE) for key in delete]
    return [*deletions, *_creations(ctx, owner, placement, add)]


def _on_node(
    ctx: ReconcileContext, owner: DaemonSet, placement: Placement, node: Node, pods: list[Pod]
) -> NodePods:
    new = old = None
    for pod in pods:
        if pod.metadata.labels.get(REVISION_HASH) == placement.digest:
            new = pod
        else:
            old = pod

    def available(pod: Pod | None) -> bool:
        return pod is not None and workload.is_available(pod, owner.spec.min_ready_seconds, ctx.now_us)

    return NodePods(
        node.metadata.name,
        old.key if old else "",
        new.key if new else "",
        available(old),
        available(new),
        old is not None and old.terminating,
    )


def _prune_revisions(
    ctx: ReconcileContext, owner: DaemonSet, revisions: History, owned: list[Pod]
) -> list[Operation]:
    live = dict.fromkeys(pod.metadata.labels.get(REVISION_HASH, "") for pod in owned)
    return prune_history(owner, revisions, live, ctx.now_us)


def _status(ctx: ReconcileContext, owner: DaemonSet, placement: Placement) -> DaemonSetStatus:
    """Compute the node counts of the status (updateDaemonSetStatus)."""
    desired = current = misscheduled = ready = updated = available = 0
    for _, start, _, pods in placement.nodes:
        alive = [pod for pod in pods if not pod.finished]
        if not start:
            misscheduled += bool(alive)
            continue
        desired += 1
        if not alive:
            continue
        current += 1
        # During a surge, a node counts as its oldest scheduled pod.
        pod = min(alive, key=_seniority)
        updated += pod.metadata.labels.get(REVISION_HASH) == placement.digest
        ready += pod.ready
        available += workload.is_available(pod, owner.spec.min_ready_seconds, ctx.now_us)
    return replace(
        owner.status,
        observed_generation=owner.metadata.generation,
        desired_number_scheduled=desired,
        current_number_scheduled=current,
        number_misscheduled=misscheduled,
        number_ready=ready,
        updated_number_scheduled=updated,
        number_available=available,
        number_unavailable=desired - available,
    )
