"""Reconstruct a recorded run's cluster state at an entry, and the scheduler's view of it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec
from msgspec import Struct

from app.orchestration.objects import KINDS, KubeObject, Namespace, Node, Pod, PodDisruptionBudget, Service
from app.orchestration.objects.replica_set import ReplicaSet, ReplicationController
from app.orchestration.objects.stateful_set import StatefulSet
from app.orchestration.scheduler.node_info import NodeInfo, pod_info
from app.orchestration.scheduler.profile import Nominator
from app.orchestration.scheduler.snapshot import Snapshot
from app.orchestration.scheduler.storage import STORAGE_KINDS
from app.vocabulary.base import ClusterState
from app.vocabulary.cursor import StateCursor


def state_at(view: bytes, wires: Iterable[bytes]) -> ClusterState:
    """Return a keyframe's cluster state after these entries, for a process that has no database."""
    return StateCursor(view, wires).advance().state


class Cluster(Struct, frozen=True):
    """The inputs of a scheduling decision.

    Attributes:
        pods: All pods, by key.
    """

    snapshot: Snapshot
    nominator: Nominator
    pods: dict[str, Pod]


def cluster_of(state: ClusterState) -> Cluster:
    """Build the scheduler's view of a cluster state: the nodes with their bound, unfinished pods."""
    nodes = {name: NodeInfo(node) for name, node in sorted(objects_of(state, Node).items())}
    pods, nominator = objects_of(state, Pod), Nominator()
    for pod in pods.values():
        if pod.finished:
            continue
        node_info = nodes.get(pod.spec.node_name)
        if node_info is not None:
            node_info.add(pod_info(pod))
        elif pod.status.nominated_node_name:
            nominator.add(pod_info(pod), pod.status.nominated_node_name)
    namespaces = objects_of(state, Namespace)
    owners = {
        owner.metadata.uid: owner
        for kind in (ReplicaSet, ReplicationController, StatefulSet)
        for owner in objects_of(state, kind).values()
    }
    snapshot = Snapshot(
        nodes.values(),
        {name: space.metadata.labels for name, space in namespaces.items()},
        tuple(objects_of(state, PodDisruptionBudget).values()),
        tuple(objects_of(state, Service).values()),
        owners,
    )
    snapshot.storage.read({kind: objects_of(state, KINDS[kind]) for kind in STORAGE_KINDS})
    return Cluster(snapshot, nominator, pods)


def objects_of(state: ClusterState, kind: Any) -> dict[str, Any]:
    """Return all objects of a kind, by key."""
    return {key: read_object(kind.KIND, fields) for key, fields in state.get(kind.KIND, {}).items()}


def read_object(kind: str, fields: Mapping[str, Any]) -> KubeObject:
    """Convert an object from its plain form in the cluster state back to its struct."""
    return msgspec.convert(fields, KINDS[kind])
