"""Node pools, their NodeClaims and their template nodes."""

from __future__ import annotations

from msgspec import Struct

from app.orchestration.controllers.base import ReconcileContext
from app.orchestration.objects.meta import Condition, ObjectMeta
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.node import (
    READY,
    Node,
    NodeSpec,
    NodeStatus,
    Taint,
    allocatable_resources,
    node_labels,
)
from app.orchestration.objects.node_claim import ClaimSpec, NodeClaim
from app.orchestration.objects.node_pool import ClusterAutoscaler, NodePool, PoolSpec
from app.orchestration.protocol.operations import CreateObject, PatchObject
from app.orchestration.settings import KubeSettings
from app.orchestration.settings import NodePool as PoolSetting
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation

NAME = "default"
"""Name of the singleton ClusterAutoscaler object."""
HOME, INSTALLED = "kube-system", "sim/node-pools"
"""The namespace and annotation that record that the scenario's pools were created, so deleted ones stay deleted."""


class Options(Struct, frozen=True):
    """The effective autoscaler flags; see `AutoscalerOptions`."""

    expander: str
    percent: int
    unneeded_us: int
    delay_us: int
    scan_us: int
    scale_down: bool


def options_of(store: ObjectStore, settings: KubeSettings) -> Options:
    """Return the configured options, with the scenario's settings as defaults."""
    obj: ClusterAutoscaler | None = store.get(ClusterAutoscaler.KIND, NAME)
    spec = (obj or ClusterAutoscaler(ObjectMeta(NAME))).spec
    return Options(
        spec.expander,
        spec.utilization_percent or settings.scale_down_percent,
        spec.unneeded_us or settings.scale_down_us,
        spec.delay_us or settings.scale_down_delay_us,
        spec.scan_us or settings.scale_scan_us,
        not spec.scale_down_disabled,
    )


def install_pools(ctx: ReconcileContext) -> list[Operation]:
    """Create NodePool objects for the scenario's pools, once."""
    namespace: Namespace | None = ctx.store.namespaces.get(HOME)
    if not ctx.settings.node_pools or (namespace is not None and INSTALLED in namespace.metadata.annotations):
        return []
    return [
        *(CreateObject(pool_from(pool), ctx.now_us) for pool in ctx.settings.node_pools),
        PatchObject(Namespace.KIND, HOME, ctx.now_us, annotations={INSTALLED: "made"}),
    ]


def pool_from(setting: PoolSetting) -> NodePool:
    """Build a NodePool from a scenario's or command's pool setting."""
    taints = tuple(Taint(key, effect, value) for key, value, effect in setting.taints)
    spec = PoolSpec(
        setting.min, setting.max, setting.cpu_milli, setting.memory_mib, setting.gpu, setting.zone, setting.labels,
        taints, setting.boot_us, setting.priority, setting.extended,
    )  # fmt: skip
    return NodePool(ObjectMeta(setting.name, uid=f"pool-{setting.name}"), spec)


def pools_of(store: ObjectStore) -> list[NodePool]:
    """Return all pools, oldest first."""
    pools: dict[str, NodePool] = store.objects[NodePool.KIND]
    return list(pools.values())


def claims_of(store: ObjectStore, pool: str) -> list[NodeClaim]:
    """Return a pool's claims, sorted by name."""
    return [claim for claim in all_claims(store) if claim.spec.pool == pool]


def all_claims(store: ObjectStore) -> list[NodeClaim]:
    """Return all claims sorted by name, including those of deleted pools."""
    claims: dict[str, NodeClaim] = store.objects[NodeClaim.KIND]
    return [claims[name] for name in sorted(claims)]


def last_number(store: ObjectStore, pool: NodePool) -> int:
    """Return the highest node number the pool has used. The status remembers removed nodes but may lag behind."""
    numbers = [claim.key.removeprefix(f"{pool.key}-") for claim in claims_of(store, pool.key)]
    return max(pool.status.made, *map(int, numbers), 0)


def next_name(store: ObjectStore, pool: NodePool, ahead: int = 0) -> str:
    """Return the name of the pool's next node, skipping `ahead` names that are about to be claimed.

    Names of manually added nodes are skipped too.
    """
    number = last_number(store, pool)
    while True:
        number += 1
        name = f"{pool.key}-{number}"
        if name in store.nodes:
            continue
        if ahead == 0:
            return name
        ahead -= 1


def claim_for(pool: NodePool, name: str) -> NodeClaim:
    """Build a claim for a new node in the pool."""
    wanted = pool.spec
    spec = ClaimSpec(
        pool.key, wanted.zone, wanted.cpu_milli, wanted.memory_mib, wanted.gpu, wanted.labels, wanted.taints,
        wanted.boot_us, wanted.extended,
    )  # fmt: skip
    return NodeClaim(ObjectMeta(name, uid=f"claim-{name}"), spec)


def template(claim: NodeClaim, settings: KubeSettings) -> Node:
    """Build the Node that a claim will produce."""
    spec, name = claim.spec, claim.key
    labels = node_labels(name, spec.zone, spec.cpu_milli, spec.memory_mib, spec.labels)
    amounts = allocatable_resources(
        spec.cpu_milli, spec.memory_mib, spec.gpu, settings.pods_per_node, spec.extended
    )
    status = NodeStatus(amounts, (Condition(READY, "True"),), amounts)
    return Node(ObjectMeta(name, uid=f"node-{name}", labels=labels), NodeSpec(taints=spec.taints), status)
