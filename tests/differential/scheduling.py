"""Let the real scheduler place pods one at a time on more than 50 nodes, and check each choice with Synod's.

Above 50 nodes Synod uses its vectorised cycle. From 100 nodes the real scheduler scores only a sample of them, so
larger clusters cannot be compared choice by choice.
"""

from __future__ import annotations

import argparse
import gzip
import json
import random
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from app.cli.conformance.cluster import node_of
from app.orchestration.manifests import read_object
from app.orchestration.scheduler.cache import SchedulerCache
from app.orchestration.scheduler.configuration import default_profile
from app.orchestration.scheduler.node_info import pod_info
from app.orchestration.scheduler.vectorised import VectorScheduler
from tests.differential.clusters import HOST, REQUIRED, ZONE, Document
from tests.differential.control_plane import PATIENCE_S, ControlPlane, control_plane, wait_until

RECORDED = Path(__file__).with_name("recorded_scheduling.json.gz")
CLUSTERS, PODS = 3, 300
PODS_PATH = "/api/v1/namespaces/default/pods"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def _node(rng: random.Random, number: int) -> Document:
    name = f"n{number:02}"
    labels = {HOST: name, ZONE: rng.choice("abcd"), "disk": rng.choice(["ssd", "hdd"])}
    offer = {
        "cpu": rng.choice(["2", "3920m", "8"]),
        "memory": rng.choice(["4Gi", "7901232Ki", "16Gi"]),
        "pods": "8",
    }
    offer |= {"example.com/dongle": "1"} if rng.random() < 0.1 else {}
    effect = rng.choice(["NoSchedule", "PreferNoSchedule", *[None] * 6])
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels},
        "spec": {"taints": [{"key": "dedicated", "effect": effect}] if effect else []},
        "status": {
            "allocatable": offer,
            "capacity": offer,
            "conditions": [{"type": "Ready", "status": "True"}],
        },
    }


def _pod(rng: random.Random, number: int) -> Document:
    requests = {
        "cpu": rng.choice(["100m", "500m", "1500m", "6"]),
        "memory": rng.choice(["128Mi", "1Gi", "3Gi"]),
    }
    limits = {"example.com/dongle": "1"} if rng.random() < 0.05 else {}
    container = {
        "name": "main",
        "image": "app:1",
        "resources": {"requests": requests | limits, "limits": limits},
    }
    container["ports"] = [{"containerPort": 80, "hostPort": 80}] if rng.random() < 0.1 else []
    term = {
        "labelSelector": {"matchLabels": {"app": rng.choice("abcdef")}},
        "topologyKey": rng.choice([HOST, ZONE]),
    }
    ssd = {"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}
    side, weight = rng.choice(["podAffinity", "podAntiAffinity"]), rng.randint(1, 100)
    spread = {
        **term,
        "maxSkew": rng.randint(1, 2),
        "whenUnsatisfiable": rng.choice(["DoNotSchedule", "ScheduleAnyway"]),
    }
    constraints = [
        {},
        {"nodeSelector": {"disk": "ssd"}},
        {"tolerations": [{"key": "dedicated", "operator": "Exists"}]},
        {"affinity": {"nodeAffinity": {PREFERRED: [{"weight": weight, "preference": ssd}]}}},
        {"affinity": {side: {PREFERRED: [{"weight": weight, "podAffinityTerm": term}]}}},
        {
            "affinity": {
                side: {REQUIRED: [term | ({"topologyKey": HOST} if side == "podAntiAffinity" else {})]}
            }
        },
        {"topologySpreadConstraints": [spread]},
    ]
    spec = {"containers": [container], **rng.choice(constraints), **rng.choice(constraints)}
    metadata = {"name": f"p{number}", "labels": {"app": rng.choice("abcdef")}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def cluster(seed: int) -> tuple[list[Document], list[Document]]:
    """Return the nodes and the pods for a seed."""
    rng = random.Random(seed)
    return [_node(rng, n) for n in range(rng.randint(51, 99))], [_pod(rng, n) for n in range(PODS)]


def _place(plane: ControlPlane, pod: Document) -> str:
    """Create a pod and return its node. An unschedulable pod is deleted, and the scheduler's message returned."""
    assert plane.request("POST", PODS_PATH, pod).status == 201
    path, deadline_s = f"{PODS_PATH}/{pod['metadata']['name']}", time.monotonic() + PATIENCE_S
    while time.monotonic() < deadline_s:
        current = plane.request("GET", path).json()
        if node := current["spec"].get("nodeName"):
            return str(node)
        if conditions := current["status"].get("conditions"):
            plane.request("DELETE", path)
            return str(conditions[0]["message"])
        time.sleep(0.01)
    raise TimeoutError(f"{path} was not scheduled.")


def real_choices(seed: int) -> list[str]:
    nodes, pods = cluster(seed)
    with control_plane() as plane:
        for node in nodes:
            assert plane.request("POST", "/api/v1/nodes", node).status == 201
        wait_until(lambda: plane.items("/api/v1/namespaces/default/serviceaccounts"), "pods can be created")
        wait_until(lambda: "not-ready" not in json.dumps(plane.items("/api/v1/nodes")), "the nodes are ready")
        return [_place(plane, pod) for pod in pods]


class _Choice:
    """Breaks a tie with the node at one index, so that every node with the best score can be listed."""

    index = 0

    def uniform_int(self, low: int, high: int) -> int:
        return low + self.index


def _rejections(message: str) -> Counter[str]:
    """Count the nodes for each reason in a scheduler's message. Only Synod names the taint."""
    counts: Counter[str] = Counter()
    for part in message.partition(": ")[2].partition(". ")[0].removesuffix(".").split(", "):
        count, _, reason = part.partition(" ")
        counts[reason.partition(" taint")[0]] += int(count)
    return counts


def disagreements(seed: int, choices: list[str]) -> Iterator[str]:
    """Follow the real choices, and yield each that is not among Synod's best, or that fails for other reasons."""
    nodes, pods = cluster(seed)
    cache, tie = SchedulerCache(), _Choice()
    for node in nodes:
        cache.set_node(node_of({**node, "status": {"allocatable": node["status"]["allocatable"]}}))
    rng: Any = tie
    scheduler = VectorScheduler(cache, default_profile(), 50, rng=rng)
    for document, real in zip(pods, choices, strict=True):
        pod, tie.index = pod_info(read_object(document)), 0
        decision = scheduler.choose(pod)
        if real not in cache.nodes:
            if decision.node or _rejections(decision.message) != _rejections(real):
                yield f"seed {seed}, {pod.key}: real {real}; Synod {decision.node or decision.message}"
            continue
        while decision.node != real and tie.index + 1 < decision.tied:
            tie.index += 1
            decision = scheduler.choose(pod)
        if decision.node != real:
            yield f"seed {seed}, {pod.key}: real {real}; Synod {decision.node or decision.message}"
        cache.assume(pod, real, 0)


def load() -> dict[int, list[str]]:
    return {
        int(seed): choices for seed, choices in json.loads(gzip.decompress(RECORDED.read_bytes())).items()
    }


def compare_scheduling(options: argparse.Namespace) -> bool:
    """Print how many decisions agree. Return False if any differs."""
    real = {seed: real_choices(seed) for seed in range(options.seed, options.seed + CLUSTERS)}
    if options.record:
        RECORDED.write_bytes(gzip.compress(json.dumps(real).encode(), mtime=0))
    found = [line for seed, choices in real.items() for line in disagreements(seed, choices)]
    unplaced = sum(" " in choice for choices in real.values() for choice in choices)
    total = CLUSTERS * PODS
    print(
        *found,
        f"{total - len(found)} of {total} scheduling decisions agree; {unplaced} pods fit nowhere",
        sep="\n",
    )
    return not found
