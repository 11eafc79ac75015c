"""The cluster autoscaler: adds nodes for unschedulable pods and removes underutilized nodes.

It writes NodeClaims to the log, and `control_plane/provisioning.py` adds or removes their machines.
Source: kubernetes/autoscaler, cluster-autoscaler/core/static_autoscaler.go; FAQ.md.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from app.orchestration.controllers.base import NORMAL, NOTHING, Note, Plan, ReconcileContext
from app.orchestration.controllers.cluster_autoscaler import up
from app.orchestration.controllers.cluster_autoscaler.pools import (
    Options,
    all_claims,
    claim_for,
    claims_of,
    install_pools,
    next_name,
    options_of,
    pools_of,
    template,
)
from app.orchestration.controllers.cluster_autoscaler.removal import SOURCE, ScaleDownPass, status_of
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import Node
from app.orchestration.objects.node_claim import BOOTING, READY, REMOVING, NodeClaim
from app.orchestration.objects.node_pool import ClusterAutoscaler as Flags
from app.orchestration.objects.node_pool import NodePool
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.operations import CreateObject, ForgetNode, PatchObject
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation

ALL = "cluster"


class ClusterAutoscaler:
    """Reconciles one cluster-wide key every scan interval, as long as there are pools or NodeClaims.

    Memory keys (times are monotonic): "next", the next scan; "unneeded", node -> unneeded since; "added", the last
    scale-up; "said", pod -> its last Event message; "asked", the pool and flag specs at the last scan.
    """

    name = "cluster-autoscaler"
    watches: tuple[str, ...] = (Pod.KIND, Node.KIND, NodeClaim.KIND, NodePool.KIND, Flags.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        return (ALL,)

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        store, memory = ctx.store, ctx.memory
        new = install_pools(ctx)
        if new:
            return Plan(tuple(new))
        if not store.objects[NodePool.KIND] and not store.objects[NodeClaim.KIND]:
            return NOTHING
        options = options_of(store, ctx.settings)
        specs = [obj.spec for kind in (NodePool.KIND, Flags.KIND) for obj in store.objects[kind].values()]
        due_us = memory.get("next", ctx.mono_us) if memory.get("asked") == specs else ctx.mono_us
        if ctx.mono_us < due_us:
            return Plan(wake_us=ctx.now_us + due_us - ctx.mono_us)
        memory["next"], memory["asked"] = ctx.mono_us + options.scan_us, specs
        upcoming = [
            template(claim, ctx.settings)
            for claim in all_claims(store)
            if claim.status.phase == BOOTING and claim.key not in store.nodes
        ]
        forecast = up.Forecast(store, up.unschedulable(store), upcoming)
        writes = [*self._sync_claims(ctx), *self._scale_up(ctx, options, forecast)]
        may_scale_down = not any(type(op) is CreateObject for op in writes)
        writes += ScaleDownPass(ctx, options, may_scale_down, forecast.placed).run()
        return Plan(tuple(writes), ctx.now_us + options.scan_us)

    def _sync_claims(self, ctx: ReconcileContext) -> list[Operation]:
        """Mark claims ready once their node is, and delete the nodes of claims being removed."""
        writes: list[Operation] = []
        for claim in all_claims(ctx.store):
            node = ctx.store.nodes.get(claim.key)
            if claim.status.phase == REMOVING:
                writes.append(ForgetNode(claim.key, ctx.now_us))
            elif claim.status.phase == BOOTING and node is not None and node.ready:
                writes.append(status_of(claim, READY, ctx.now_us))
        return writes

    def _scale_up(self, ctx: ReconcileContext, options: Options, forecast: up.Forecast) -> list[Operation]:
        store, settings, memory = ctx.store, ctx.settings, ctx.memory
        writes = self._enforce_minimum(ctx)
        pods = forecast.remaining
        if not pods or writes:
            return writes
        reasons: dict[str, dict[str, str]] = {}
        tried = [up.option_for(forecast, settings, pool, reasons) for pool in pools_of(store)]
        found = [option for option in tried if option is not None]
        best = up.best_of(found, options.expander)
        if best is not None:
            memory["added"] = ctx.mono_us
            writes += _create_claims(best, found, options.expander, ctx)
        helped = {} if best is None else dict.fromkeys(best.pods)
        reported: dict[str, Any] = memory.setdefault("said", {})
        for pod in pods:
            message = up.not_triggered_message(reasons.get(pod.key, {}))
            if pod.key not in helped and pod.key in reasons and reported.get(pod.metadata.uid) != message:
                reported[pod.metadata.uid] = message
                note = Note(Pod.KIND, pod.key, NORMAL, "NotTriggerScaleUp", message, SOURCE)
                writes.append(PatchObject(Pod.KIND, pod.key, ctx.now_us, notes=(note,)))
        return writes

    def _enforce_minimum(self, ctx: ReconcileContext) -> list[Operation]:
        """Scale up the pools that are below their minimum size."""
        writes: list[Operation] = []
        for pool in pools_of(ctx.store):
            before, minimum = len(claims_of(ctx.store, pool.key)), pool.spec.min
            for number in range(minimum - before):
                claim = claim_for(pool, next_name(ctx.store, pool, number))
                notes = () if number else (_scaled_up_note(pool, before, minimum, "node group min size"),)
                writes.append(CreateObject(claim, ctx.now_us, notes))
        return writes


def _create_claims(
    option: up.Option, found: list[up.Option], expander: str, ctx: ReconcileContext
) -> list[Operation]:
    """Create an option's NodeClaims, with Events on the pool and on the pods that triggered the scale-up."""
    pool, after, maximum = option.pool, option.before + len(option.claims), option.pool.spec.max
    message = f"pod triggered scale-up: [{{{pool.key} {option.before}->{after} (max: {maximum})}}]"
    why = f"unschedulable pods: {len(option.pods)}"
    if len(found) > 1:
        others = ", ".join(other.pool.key for other in found if other is not option)
        why += f"; {expander} prefers it to {others}"
    notes = (
        _scaled_up_note(pool, option.before, after, why),
        *(Note(Pod.KIND, key, NORMAL, "TriggeredScaleUp", message, SOURCE) for key in option.pods),
    )
    first, *others_too = option.claims
    return [
        CreateObject(first, ctx.now_us, notes),
        *(CreateObject(claim, ctx.now_us) for claim in others_too),
    ]


def _scaled_up_note(pool: NodePool, before: int, after: int, why: str) -> Note:
    message = (
        f"Scale-up: group {pool.key} size set to {after} instead of {before} (max: {pool.spec.max}), {why}"
    )
    return Note(NodePool.KIND, pool.key, NORMAL, "ScaledUpGroup", message, SOURCE)


__all__ = ["ClusterAutoscaler"]
