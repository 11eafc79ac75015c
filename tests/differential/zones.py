"""Stop the kubelets of one zone of random clusters on a real control plane, and predict the same from their dumps."""

from __future__ import annotations

import argparse
import gzip
import json
import time
from collections import Counter
from collections.abc import Iterator
from itertools import count, islice
from pathlib import Path

import msgspec

from app.experiments.disruption import Question, predict
from app.experiments.disruption.results import LOSE_ZONE, SAFE, UNSAFE, Prediction
from app.scenarios.cluster_import import read_cluster
from app.scenarios.cluster_import.dump import Dump
from tests.differential import drains
from tests.differential.clusters import ZONE, Cluster, Document
from tests.differential.control_plane import ControlPlane, control_plane, wait_until
from tests.differential.kubelets import start_heartbeats, start_kubelets

RECORDED = Path(__file__).with_name("recorded_zones.json.gz")
RECORDED_PER_VERDICT = 5
CLUSTERS_AT_ONCE = 80
TOLERATION_S = 300


class RealLoss(msgspec.Struct):
    """A dump, and what the loss of a zone did afterwards.

    Attributes:
        outages: The replicated apps that had no ready pod until the evictions began.
        missing: The number of pods that each app lacks in the end.
    """

    seed: int
    zone: str
    dump: list[Document]
    outages: list[str]
    missing: dict[str, int]

    @property
    def verdict(self) -> str:
        return UNSAFE if self.outages or self.missing else SAFE

    def prediction(self) -> Prediction:
        return predict(read_cluster(Dump(json.dumps(self.dump))), Question(LOSE_ZONE, self.zone)).results[0]


def load(path: Path) -> list[RealLoss]:
    return msgspec.json.decode(gzip.decompress(path.read_bytes()), type=list[RealLoss])


def compare_zones(options: argparse.Namespace) -> bool:
    """Print how often each prediction meets each real outcome. Return False if any prediction is falsely safe."""
    real = list(real_losses(options.seed, options.zones))
    if options.record:
        record(real)
    counts = Counter((loss.verdict, loss.prediction().verdict) for loss in real)
    print(f"{len(real)} zone failures")
    for (actual, predicted), number in sorted(counts.items()):
        print(f"  real {actual:<7} predicted {predicted:<8} {number:>4}")
    return not counts[UNSAFE, SAFE]


def record(real: list[RealLoss]) -> None:
    groups = ([loss for loss in real if loss.verdict == verdict] for verdict in (SAFE, UNSAFE))
    drains.save(RECORDED, [loss for group in groups for loss in group[:RECORDED_PER_VERDICT]])


def real_losses(first_seed: int, total: int) -> Iterator[RealLoss]:
    """Fail a zone in each of `total` clusters that have several. Each batch gets a new control plane."""
    clusters = islice((one for one in map(Cluster, count(first_seed)) if len(one.zones) > 1), total)
    while batch := list(islice(clusters, CLUSTERS_AT_ONCE)):
        with control_plane(node_grace="90s") as plane:
            yield from _lose_zones(plane, batch)


def _lose_zones(plane: ControlPlane, clusters: list[Cluster]) -> Iterator[RealLoss]:
    down: list[str] = []
    start_kubelets(plane, down)
    start_heartbeats(plane, [node["metadata"]["name"] for one in clusters for node in one.nodes], down)
    dumps = drains.build_and_dump(plane, clusters)
    zones = [cluster.rng.choice(cluster.zones) for cluster in clusters]
    for cluster, zone in zip(clusters, zones, strict=True):
        down += [one["metadata"]["name"] for one in cluster.nodes if one["metadata"]["labels"][ZONE] == zone]
    wait_until(lambda: _unreachable(plane) == set(down), "the nodes are unreachable", poll_s=10)
    time.sleep(TOLERATION_S / 2)
    during = plane.items("/api/v1/pods")
    time.sleep(TOLERATION_S / 2 + drains.QUIET_S)
    after = drains.settled_pods(plane)
    for cluster, zone, dump in zip(clusters, zones, dumps, strict=True):
        outages = sorted(_serving(dump) - _serving(drains.part_of(cluster, during)))
        missing = drains.missing_pods(dump, drains.part_of(cluster, after), down)
        yield RealLoss(cluster.seed, zone, dump, outages, missing)


def _unreachable(plane: ControlPlane) -> set[str]:
    return {
        node["metadata"]["name"]
        for node in plane.items("/api/v1/nodes")
        for taint in node["spec"].get("taints", ())
        if (taint["key"], taint["effect"]) == ("node.kubernetes.io/unreachable", "NoExecute")
    }


def _serving(items: list[Document]) -> set[str]:
    """Return the replicated apps that have a ready pod."""
    return {
        drains.app_of(pod)
        for pod in drains.placed(items)
        for owner in pod["metadata"].get("ownerReferences", ())
        if owner["kind"] in ("ReplicaSet", "StatefulSet")
        and any((one["type"], one["status"]) == ("Ready", "True") for one in pod["status"]["conditions"])
    }
