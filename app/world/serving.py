"""Tracks the workloads and Services that have had a ready pod, still want one, and have none.

A pod on a crashed or paused node does not count, whatever the control plane believes. Subjects are named `Kind/key`.
"""

from __future__ import annotations

from collections.abc import Mapping

from app.orchestration.controllers.service import selects
from app.orchestration.objects.meta import key_of
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.service import Service
from app.orchestration.store import ObjectStore
from app.simulation.machine import UP, Machine
from app.vocabulary.ids import NodeId

WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController")


class Serving:
    """Counts ready pods incrementally.

    _pods: namespace -> ready pod -> the subjects that it serves.
    _counts: the ready pods of each subject that has had one.
    """

    def __init__(self) -> None:
        self._pods: dict[str, dict[str, list[str]]] = {}
        self._services: dict[str, dict[str, Service]] = {}
        self._on_node: dict[NodeId, dict[str, None]] = {}
        self._node_of: dict[str, NodeId] = {}
        self._counts: dict[str, int] = {}
        self._changed: dict[str, None] = {}

    def on_object(self, store: ObjectStore, machines: Mapping[NodeId, Machine], kind: str, key: str) -> None:
        """Handle a stored or deleted object."""
        if kind == Pod.KIND:
            self._on_pod(store, machines, key)
        elif kind == Service.KIND:
            self._on_service(store, key)
        elif kind in WORKLOADS:
            self._changed[f"{kind}/{key}"] = None

    def on_node(self, store: ObjectStore, machines: Mapping[NodeId, Machine], node: NodeId) -> None:
        """Handle a machine that has stopped or resumed. After a restart, its pods count once they are reported again."""
        for key in list(self._on_node.get(node, ())):
            self._on_pod(store, machines, key)

    def changes(self, store: ObjectStore) -> dict[str, bool]:
        """Return whether each subject that may have changed since the last call is unavailable."""
        changed, self._changed = self._changed, {}
        for subject in changed:
            if self._counts.get(subject) == 0 and not _wants_pods(store, subject):
                del self._counts[subject]
        return {subject: self._counts.get(subject) == 0 for subject in changed}

    def _count(self, subjects: list[str], by: int) -> None:
        for subject in subjects:
            self._counts[subject] = self._counts.get(subject, 0) + by
            self._changed[subject] = None

    def _on_pod(self, store: ObjectStore, machines: Mapping[NodeId, Machine], key: str) -> None:
        namespace, pod = key.partition("/")[0], store.pods.get(key)
        if key in self._node_of:
            del self._on_node[self._node_of.pop(key)][key]
            self._count(self._pods.get(namespace, {}).pop(key, []), -1)
        if pod is None or not pod.ready or pod.terminating:
            return
        node = self._node_of[key] = pod.spec.node_name
        self._on_node.setdefault(node, {})[key] = None
        if node in machines and machines[node].state == UP:
            services = self._services.get(namespace, {}).items()
            subjects = _workload_of(store, pod) + [
                name for name, one in services if selects(one, pod.metadata.labels)
            ]
            self._pods.setdefault(namespace, {})[key] = subjects
            self._count(subjects, 1)

    def _on_service(self, store: ObjectStore, key: str) -> None:
        namespace, name, service = (
            key.partition("/")[0],
            f"{Service.KIND}/{key}",
            store.get(Service.KIND, key),
        )
        self._services.setdefault(namespace, {}).pop(name, None)
        self._changed[name] = None
        if service is not None:
            self._services[namespace][name] = service
        for pod, subjects in self._pods.get(namespace, {}).items():
            if name in subjects:
                subjects.remove(name)
                self._count([name], -1)
            if (
                service is not None
                and pod in store.pods
                and selects(service, store.pods[pod].metadata.labels)
            ):
                subjects.append(name)
                self._count([name], 1)


def _workload_of(store: ObjectStore, pod: Pod) -> list[str]:
    """Return the pod's top-level workload, if it has one that runs indefinitely."""
    owner, namespace = pod.controller, pod.metadata.namespace
    if owner is None or owner.kind not in WORKLOADS:
        return []
    parent = store.get(owner.kind, key_of(namespace, owner.name))
    if parent is not None and parent.controller is not None and parent.controller.kind in WORKLOADS:
        owner = parent.controller
    return [f"{owner.kind}/{key_of(namespace, owner.name)}"]


def _wants_pods(store: ObjectStore, subject: str) -> bool:
    kind, _, key = subject.partition("/")
    obj = store.get(kind, key)
    if obj is None or obj.terminating:
        return False
    if kind == "DaemonSet":
        return bool(obj.status.desired_number_scheduled)
    return bool(obj.spec.selector if kind == Service.KIND else obj.spec.replicas)
