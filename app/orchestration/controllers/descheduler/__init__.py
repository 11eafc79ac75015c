"""The descheduler, which evicts badly placed pods and records why. It is off by default.

Its policy is the DeschedulerPolicy named `default`, or the scenario's settings if there is none.
Source: kubernetes-sigs/descheduler, README.md.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from app.orchestration.controllers.base import NORMAL, NOTHING, Note, Plan, ReconcileContext
from app.orchestration.controllers.cluster_autoscaler.down import budget_forbids
from app.orchestration.controllers.cluster_simulation import ClusterSimulation, as_new
from app.orchestration.controllers.descheduler.evictable import Eviction
from app.orchestration.controllers.descheduler.policy import NAME, RESOURCES, Policy, policy_of
from app.orchestration.controllers.descheduler.strategies import STRATEGIES
from app.orchestration.objects.descheduler_policy import DeschedulerPolicy, PolicyStatus
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.pod import RUNNING, Pod
from app.orchestration.protocol.operations import EvictPod, UpdateStatus
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation
from app.vocabulary.load_balance import imbalance_milli, jain_milli

SOURCE = "descheduler"
LIMIT = "maximum number of evicted pods per a descheduling cycle reached"


class Descheduler:
    """Reconciles one cluster-wide key every interval while a strategy is enabled. Memory key: "next"."""

    name = "descheduler"
    watches: tuple[str, ...] = (DeschedulerPolicy.KIND,)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        return (NAME,)

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        store, memory = ctx.store, ctx.memory
        policy = policy_of(store, ctx.settings)
        stored: DeschedulerPolicy | None = store.get(DeschedulerPolicy.KIND, NAME)
        requested = stored is not None and stored.status.asked_us != stored.spec.asked_us
        if not requested and (not policy.names or (stored is not None and stored.spec.once)):
            return NOTHING
        if stored is not None and not policy.names:
            # Disabled: keep the results of the last cycle in the status.
            status = replace(stored.status, asked_us=stored.spec.asked_us)
            return Plan((UpdateStatus(DeschedulerPolicy.KIND, NAME, "", status, ctx.now_us),))
        due_us = memory.get("next", ctx.mono_us)
        if ctx.mono_us < due_us and not requested:
            return Plan(wake_us=ctx.now_us + due_us - ctx.mono_us)
        memory["next"] = ctx.mono_us + policy.interval_us
        cycle = Cycle(ctx, policy)
        cycle.run()
        writes: list[Operation] = list(cycle.evictions.values())
        summaries = tuple(cycle.summaries)
        if stored is not None and (requested or writes or summaries != stored.status.said):
            running = running_pods(store)
            status = PolicyStatus(
                stored.spec.asked_us,
                ctx.now_us,
                len(writes),
                summaries,
                imbalance_milli=imbalance_milli(running),
                jain_milli=jain_milli(running),
            )
            writes.append(UpdateStatus(DeschedulerPolicy.KIND, NAME, "", status, ctx.now_us))
        return Plan(tuple(writes), ctx.now_us + policy.interval_us)


class Cycle:
    """One descheduling cycle. `said` holds a summary of each strategy."""

    def __init__(self, ctx: ReconcileContext, policy: Policy) -> None:
        self.ctx, self.policy = ctx, policy
        self.evictions: dict[str, Operation] = {}
        self.summaries: list[str] = []

    def run(self) -> None:
        """Run every enabled strategy."""
        for name in self.policy.names:
            self.summaries.append(f"{name}: {self._strategy(name)}")

    def _strategy(self, name: str) -> str:
        """Collect one strategy's evictions and return its summary."""
        store = self.ctx.store
        evicted, summaries, stuck, blocked = 0, "", 0, 0
        for found in STRATEGIES[name](store, self.policy):
            if type(found) is not Eviction:
                summaries = found.why
                continue
            if len(self.evictions) >= self.policy.evictions_max:
                summaries = LIMIT
                break
            pod = found.pod
            if pod.key in self.evictions:
                continue
            if budget_forbids(store, pod):
                blocked += 1
            elif not fits_elsewhere(store, pod):
                stuck += 1
            else:
                self.evictions[pod.key] = _evict(name, found, self.ctx.now_us)
                evicted += 1
        counts = ((evicted, "evicted"), (stuck, "would fit on no other node"), (blocked, "kept by a budget"))
        parts = [f"{count} {'pod' if count == 1 else 'pods'} {what}" for count, what in counts if count]
        return "; ".join([*parts, *([summaries] if summaries else [])]) or "no pod is where it should not be"


def fits_elsewhere(store: ObjectStore, pod: Pod) -> bool:
    """Check whether the pod currently fits another node (nodeFit)."""
    cluster = ClusterSimulation(store, without=[pod.spec.node_name], moved=[pod.key])
    return cluster.first_fit(as_new(pod), cluster.nodes) is not None


def running_pods(store: ObjectStore) -> list[int]:
    """Count the running pods on each ready node."""
    return [
        sum(pod.status.phase == RUNNING for pod in store.pods_on(name))
        for name, node in store.nodes.items()
        if node.ready
    ]


def _evict(strategy: str, eviction: Eviction, now_us: int) -> Operation:
    pod = eviction.pod
    message = f"pod evicted from {pod.spec.node_name} node by the descheduler: {eviction.why}"
    note = Note(Pod.KIND, pod.key, NORMAL, strategy, message, SOURCE)
    return EvictPod(pod.key, now_us, "", pod.metadata.uid, (note,))


__all__ = ["NAME", "RESOURCES", "STRATEGIES", "Descheduler", "policy_of"]
