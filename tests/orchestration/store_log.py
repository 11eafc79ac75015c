"""A harness that applies operations to an object store, and builders for small objects."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.api.requests import translate
from app.orchestration.objects.deployment import Deployment, DeploymentSpec
from app.orchestration.objects.disruption_budget import BudgetSpec, BudgetStatus, PodDisruptionBudget
from app.orchestration.objects.meta import Condition, KubeObject, ObjectMeta, owner_of
from app.orchestration.objects.pod import Container, Pod, PodSpec, PodStatus, PodTemplate
from app.orchestration.objects.replica_set import ReplicaSet, ReplicaSetSpec
from app.orchestration.objects.selector import LabelSelector
from app.orchestration.protocol.operations import Attempt, BindPod, CreateObject, RegisterNode, ReportPod
from app.orchestration.settings import DATACENTER
from app.orchestration.store import ObjectStore
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import Outcome, Request
from app.vocabulary.state import fold

LEADER = Ballot(1, "s1")
WEB = LabelSelector({"app": "web"})
SPEC = PodSpec((Container("main", "web:1"),))
TEMPLATE = PodTemplate(SPEC, ObjectMeta("", labels={"app": "web"}))


def write_of(command: Any, at_us: int = 0) -> Any:
    """Return the operation for a dedicated command, such as `Cordon`."""
    return replace(translate(command, at_us, 0, 0, DATACENTER)[1], id="")


class StoreLog:
    """Applies one operation per slot to two stores, and checks that they agree with each other and with their events."""

    def __init__(self) -> None:
        self.store = ObjectStore()
        self.replica = ObjectStore()
        self.slot = 0
        self.state: dict[str, dict[str, Any]] = {}

    def apply(self, op: Any) -> Outcome:
        self.slot += 1
        outcome = self.store.apply(self.slot, Request("", 0, op))
        assert self.replica.apply(self.slot, Request("", 0, op)) == outcome, "two replicas gave two outcomes"
        for event in outcome.events:
            fold(self.state, event.changes())
        folded = {kind: entities for kind, entities in self.state.items() if entities}
        stored = {kind: entities for kind, entities in self.store.view().items() if entities}
        assert plain(folded) == plain(stored), "the events do not match the store"
        return outcome

    def create(self, obj: KubeObject) -> Any:
        assert self.apply(CreateObject(obj, 0)).status == "ok"
        return self.store.get(obj.KIND, obj.key)

    def pod(self, name: str, owner: KubeObject | None = None, **spec: Any) -> Pod:
        """Create a pod of the `web` workload."""
        references = () if owner is None else (owner_of(owner),)
        metadata = ObjectMeta(name, "default", labels={"app": "web"}, owner_references=references)
        created: Pod = self.create(Pod(metadata, PodSpec(SPEC.containers, **spec)))
        return created

    def running(self, name: str, ready: bool = True, **more: Any) -> Pod:
        """Create a pod that is running on c1."""
        self.apply(RegisterNode("c1", {"cpu": "4"}, {}, 0))
        pod = self.pod(name, **more)
        attempt = Attempt(1, 0, (1, "s1"), "default-scheduler", "c1", "", 1, 1)
        self.apply(BindPod(pod.key, pod.metadata.resource_version, "c1", 0, LEADER, attempt))
        conditions = (Condition("Ready", "True" if ready else "False"),)
        self.apply(ReportPod(pod.key, pod.metadata.uid, "c1", PodStatus("Running", conditions=conditions), 0))
        return self.store.pods[pod.key]

    def reasons(self) -> list[str]:
        """Return the reasons of the stored Events, oldest first."""
        return [event.reason for event in self.store.events.values()]


def plain(value: Any) -> Any:
    """Convert tuples to lists, as JSON does."""
    if isinstance(value, dict):
        return {key: plain(item) for key, item in value.items()}
    return [plain(item) for item in value] if isinstance(value, list | tuple) else value


def deployment(name: str = "web", **spec: Any) -> Deployment:
    fields = {"template": TEMPLATE, "selector": WEB, **spec}
    return Deployment(ObjectMeta(name, "default"), DeploymentSpec(**fields))


def replica_set(name: str, owner: KubeObject | None = None, **metadata: Any) -> ReplicaSet:
    references = () if owner is None else (owner_of(owner),)
    metadata.setdefault("owner_references", references)
    return ReplicaSet(ObjectMeta(name, "default", **metadata), ReplicaSetSpec(TEMPLATE, WEB))


def budget(allowed: int, **spec: Any) -> PodDisruptionBudget:
    status = BudgetStatus(1, allowed, 2, 2, 2)
    return PodDisruptionBudget(ObjectMeta("pdb", "default"), BudgetSpec(WEB, **spec), status)
