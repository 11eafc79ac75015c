"""Drain random clusters on a real control plane, and predict the same drains from their dumps."""

from __future__ import annotations

import gzip
import json
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import msgspec

from app import ROOT
from app.experiments.disruption import Question, predict
from app.experiments.disruption.results import DRAIN, SAFE, UNSAFE, Prediction
from app.scenarios.cluster_import import read_cluster
from app.scenarios.cluster_import.dump import Dump
from tests.differential.clusters import SHARED, Cluster, Document
from tests.differential.control_plane import ControlPlane, control_plane, wait_until
from tests.differential.kubelets import report, start_kubelets

RECORDED = Path(__file__).with_name("recorded_drains.json.gz")
GUIDE = ROOT / "docs" / "guides" / "real-cluster.md"
KINDS = GUIDE.read_text(encoding="utf-8").partition("kubectl get ")[2].split()[0]
"""The kinds that the documentation tells users to dump."""
CLUSTERS_AT_ONCE = 40
QUIET_S = 18
"""Longer than the backoff of the scheduler and of a Job, and than the volume controller's sync period."""
DRAIN_COMMAND = ("drain", "--ignore-daemonsets", "--delete-emptydir-data", "--force", "--timeout=40s")


class RealDrain(msgspec.Struct):
    """A dump, and what `kubectl drain` did afterwards.

    finished: kubectl exited with status 0.
    missing: the number of pods that each app has lost on the other nodes.
    """

    seed: int
    version: str
    node: str
    dump: list[Document]
    finished: bool
    missing: dict[str, int]

    @property
    def verdict(self) -> str:
        return SAFE if self.finished and not self.missing else UNSAFE

    def prediction(self) -> Prediction:
        return predict(read_cluster(Dump(json.dumps(self.dump))), Question(DRAIN, self.node)).results[0]


def load(path: Path) -> list[RealDrain]:
    return msgspec.json.decode(gzip.decompress(path.read_bytes()), type=list[RealDrain])


def save(path: Path, cases: Sequence[msgspec.Struct]) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(gzip.compress(msgspec.json.encode(cases), mtime=0))


def real_drains(seeds: Sequence[int]) -> Iterator[RealDrain]:
    """Build and drain one cluster for each seed. Each batch gets a new control plane."""
    for start in range(0, len(seeds), CLUSTERS_AT_ONCE):
        with control_plane() as plane:
            start_kubelets(plane)
            drains = _drain_all(plane, [Cluster(seed) for seed in seeds[start : start + CLUSTERS_AT_ONCE]])
        yield from drains


def _drain_all(plane: ControlPlane, clusters: list[Cluster]) -> list[RealDrain]:
    dumps = build_and_dump(plane, clusters)
    nodes = [_choose_node(cluster, dump) for cluster, dump in zip(clusters, dumps, strict=True)]
    finished = _drain(plane, nodes)
    after, drains = settled_pods(plane), []
    for cluster, dump, node in zip(clusters, dumps, nodes, strict=True):
        missing = missing_pods(dump, part_of(cluster, after), [node])
        drains.append(RealDrain(cluster.seed, plane.version(), node, dump, node in finished, missing))
    return drains


def missing_pods(before: list[Document], after: list[Document], nodes: Sequence[str]) -> dict[str, int]:
    """Count the pods that each app lacks after leaving these nodes."""
    wanted = Counter(app_of(pod) for pod in placed(before) if node_of(pod) not in nodes or not stays(pod))
    return dict(wanted - Counter(app_of(pod) for pod in placed(after) if node_of(pod) not in nodes))


def _drain(plane: ControlPlane, nodes: list[str]) -> set[str]:
    """Drain the nodes and return those for which kubectl succeeded.

    kubectl also times out on a busy machine, so a drain has failed only once a further attempt evicts nothing.
    """
    finished: set[str] = set()
    remaining: dict[str, set[str]] = {}
    while nodes:
        with ThreadPoolExecutor(len(nodes)) as pool:
            results = list(pool.map(lambda node: plane.kubectl(*DRAIN_COMMAND, node, check=False), nodes))
        finished |= {node for node, result in zip(nodes, results, strict=True) if not result.returncode}
        before, pods = remaining, plane.items("/api/v1/pods")
        # Pods that replace an evicted one on the same node do not count as progress.
        remaining = {node: {pod["metadata"]["uid"] for pod in pods if node_of(pod) == node} for node in nodes}
        remaining = {node: uids & before.get(node, uids) for node, uids in remaining.items()}
        nodes = [node for node in nodes if node not in finished and remaining[node] != before.get(node)]
    return finished


def build_and_dump(plane: ControlPlane, clusters: list[Cluster]) -> list[list[Document]]:
    """Create the clusters, wait for their pods, make some of those unready, and return the dumps."""
    names = {cluster.name for cluster in clusters}
    namespaces = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in sorted(names)
    ]
    _create(plane, [*SHARED, *namespaces, *(node for cluster in clusters for node in cluster.nodes)])
    wait_until(
        lambda: names <= {one["metadata"]["namespace"] for one in plane.items("/api/v1/serviceaccounts")},
        "every namespace has its ServiceAccount",
    )
    _create(plane, [item for cluster in clusters for item in cluster.workloads])
    pods = list(placed(settled_pods(plane)))
    for cluster in clusters:
        own = part_of(cluster, pods)
        if own and cluster.chance(30):
            report(plane, cluster.rng.choice(own), "Running", ready=False)
    settled_pods(plane, QUIET_S // 3)
    items = json.loads(plane.kubectl("get", KINDS, "-A", "-o", "json").stdout)["items"]
    return [part_of(cluster, items) for cluster in clusters]


def _create(plane: ControlPlane, items: list[Document]) -> None:
    manifest = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
    plane.kubectl("create", "-f", "-", stdin=manifest)


def settled_pods(plane: ControlPlane, quiet_s: int = QUIET_S) -> list[Document]:
    pods: list[Document] = []

    def is_unchanged() -> bool:
        before = [(pod["metadata"]["uid"], node_of(pod), pod["status"]["phase"]) for pod in pods]
        time.sleep(quiet_s if pods else 0)
        pods[:] = plane.items("/api/v1/pods")
        return bool(pods) and before == [
            (pod["metadata"]["uid"], node_of(pod), pod["status"]["phase"]) for pod in pods
        ]

    wait_until(is_unchanged, "no pod changes")
    return pods


def part_of(cluster: Cluster, items: list[Document]) -> list[Document]:
    return [item for item in items if _belongs_to(cluster, item)]


def _belongs_to(cluster: Cluster, item: Document) -> bool:
    metadata = item["metadata"]
    if item.get("kind") in ("PriorityClass", "StorageClass"):
        return True
    return metadata.get("namespace", metadata["name"].partition("-")[0]) == cluster.name


def _choose_node(cluster: Cluster, dump: list[Document]) -> str:
    """Choose a node in proportion to its pods."""
    return str(cluster.rng.choice([node_of(pod) for pod in placed(dump)] or [f"{cluster.name}-0"]))


def placed(items: list[Document]) -> Iterator[Document]:
    pods = (item for item in items if item.get("kind", "Pod") == "Pod")
    return (
        pod
        for pod in pods
        if pod["status"]["phase"] == "Running" and "deletionTimestamp" not in pod["metadata"]
    )


def stays(pod: Document) -> bool:
    metadata = pod["metadata"]
    daemon = any(owner["kind"] == "DaemonSet" for owner in metadata.get("ownerReferences", ()))
    return daemon or "kubernetes.io/config.mirror" in metadata.get("annotations", {})


def node_of(pod: Document) -> Any:
    return pod["spec"].get("nodeName")


def app_of(pod: Document) -> Any:
    return pod["metadata"]["labels"]["app"]
