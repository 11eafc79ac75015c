"""Seeded random clusters. Each has its own namespace and node pool, so that many can share one control plane."""

from __future__ import annotations

import random
from typing import Any

Document = dict[str, Any]
ZONE, HOST = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
SHARED: list[Document] = [
    *(
        {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}, **fields}
        for name, fields in {
            "low": {"value": -10},
            "high": {"value": 1_000},
            "patient": {"value": 1_000, "preemptionPolicy": "Never"},
        }.items()
    ),
    {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": "static"},
        "provisioner": "kubernetes.io/no-provisioner",
    },
]
"""The cluster-scoped objects that all clusters use."""


class Cluster:
    """nodes and workloads: its manifests. `name` is its namespace, and the prefix of its cluster-scoped objects."""

    def __init__(self, seed: int) -> None:
        self.seed, self.name = seed, f"c{seed}"
        self.rng = rng = random.Random(seed)
        self.zones = ["a", "b", "c"][: rng.randint(1, 3)]
        self.nodes = [self._node(number) for number in range(rng.randint(3, 6))]
        self.workloads: list[Document] = []
        kinds = [self._deployment] * 6 + [self._stateful_set] * 2 + [self._job, self._daemon_set, self._pod]
        for number in range(rng.randint(2, 6)):
            rng.choice(kinds)(f"app{number}")

    def chance(self, percent: int) -> bool:
        return self.rng.randrange(100) < percent

    def _node(self, number: int) -> Document:
        name, special = f"{self.name}-{number}", number > 1
        host = f"host-{name}" if self.chance(20) else name
        labels = {"pool": self.name, HOST: host, ZONE: self.zones[number % len(self.zones)]}
        # The node controller limits evictions per region and zone.
        labels["topology.kubernetes.io/region"] = self.name
        labels |= {"disk": "ssd"} if self.chance(60) else {}
        offer = {
            "cpu": self.rng.choice(["2", "3920m", "4", "8"]),
            "memory": self.rng.choice(["4Gi", "7901232Ki", "16Gi"]),
            "pods": self.rng.choice(["4", "8", "110", "110"]),
            "ephemeral-storage": self.rng.choice(["20Gi", "200Gi"]),
            **({"example.com/dongle": "2", "hugepages-2Mi": "1Gi"} if self.chance(50) else {}),
        }
        conditions = [{"type": "Ready", "status": str(not (special and self.chance(10)))}]
        if special and self.chance(10):
            conditions.append({"type": self.rng.choice(["DiskPressure", "MemoryPressure"]), "status": "True"})
        spec: Document = {"unschedulable": special and self.chance(7)}
        if special and self.chance(15):
            spec["taints"] = [{"key": "dedicated", "effect": "NoSchedule"}]
        status = {"allocatable": offer, "capacity": offer, "conditions": conditions}
        metadata = {"name": name, "labels": labels}
        return {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "spec": spec, "status": status}

    def _container(self) -> Document:
        requests = {
            "cpu": self.rng.choice(["100m", "250m", "500m", "1", "1500m"]),
            "memory": self.rng.choice(["128Mi", "512Mi", "1Gi", "3Gi"]),
        }
        limits: dict[str, str] = {}
        if self.chance(15):
            scarce = [("example.com/dongle", "1"), ("hugepages-2Mi", "512Mi"), ("ephemeral-storage", "15Gi")]
            limits.update([self.rng.choice(scarce)])
        ports = [{"containerPort": 80, "hostPort": 8080}] if self.chance(7) else []
        resources = {"requests": requests | limits, "limits": limits}
        return {"name": "main", "image": "app:1", "resources": resources, "ports": ports}

    def _template(self, app: str) -> Document:
        spec: Document = {"containers": [self._container()], "nodeSelector": {"pool": self.name}}
        own, key = {"matchLabels": {"app": app}}, self.rng.choice([HOST, HOST, ZONE])
        if self.chance(12):
            spec["nodeSelector"]["disk"] = "ssd"
        if self.chance(25):
            spec["tolerations"] = [{"key": "dedicated", "operator": "Exists"}]
        if self.chance(30):
            spec["priorityClassName"] = self.rng.choice(["low", "high", "patient", "system-cluster-critical"])
        if self.chance(15):
            spec["affinity"] = {"podAntiAffinity": {REQUIRED: [{"labelSelector": own, "topologyKey": key}]}}
        elif self.chance(7):
            first = {"matchLabels": {"app": "app0"}}
            spec["affinity"] = {"podAffinity": {REQUIRED: [{"labelSelector": first, "topologyKey": key}]}}
        elif self.chance(15):
            spread = {"maxSkew": self.rng.randint(1, 2), "whenUnsatisfiable": "DoNotSchedule"}
            spec["topologySpreadConstraints"] = [{**spread, "labelSelector": own, "topologyKey": key}]
        return {"metadata": {"labels": {"app": app}}, "spec": spec}

    def _add(self, version: str, kind: str, name: str, spec: Document, **metadata: Any) -> None:
        metadata |= {"name": name, "namespace": self.name}
        self.workloads.append({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec})

    def _replicated(self, kind: str, app: str, replicas: int, **spec: Any) -> None:
        selector = {"matchLabels": {"app": app}}
        self._add(
            "apps/v1",
            kind,
            app,
            {"replicas": replicas, "selector": selector, "template": self._template(app), **spec},
        )
        if self.chance(40):
            limit = self.rng.choice(
                [{"minAvailable": count} for count in (1, replicas - 1, "50%")]
                + [{"maxUnavailable": count} for count in (0, 1, 1, "34%")]
            )
            policy = self.rng.choice(["IfHealthyBudget", "IfHealthyBudget", "AlwaysAllow"])
            budget = {"selector": selector, "unhealthyPodEvictionPolicy": policy, **limit}
            self._add("policy/v1", "PodDisruptionBudget", app, budget)

    def _deployment(self, app: str) -> None:
        self._replicated("Deployment", app, self.rng.randint(1, 5))

    def _stateful_set(self, app: str) -> None:
        replicas, size = self.rng.randint(1, 3), {"storage": "1Gi"}
        common = {"accessModes": ["ReadWriteOnce"], "storageClassName": "static"}
        key = self.rng.choice([ZONE, ZONE, ZONE, HOST])
        for ordinal in range(replicas):
            place = self.rng.choice(self.nodes)["metadata"]["labels"][key]
            term = {"matchExpressions": [{"key": key, "operator": "In", "values": [place]}]}
            name = f"{self.name}-{app}-{ordinal}"
            volume = {
                "capacity": size,
                "csi": {"driver": "disk.example.com", "volumeHandle": name},
                "claimRef": {"namespace": self.name, "name": f"data-{app}-{ordinal}"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}},
            }
            self._add("v1", "PersistentVolume", name, common | volume)
        claim = {"metadata": {"name": "data"}, "spec": common | {"resources": {"requests": size}}}
        policy = self.rng.choice(["OrderedReady", "Parallel"])
        self._replicated(
            "StatefulSet", app, replicas, volumeClaimTemplates=[claim], podManagementPolicy=policy
        )

    def _job(self, app: str) -> None:
        template = self._template(app)
        template["spec"]["restartPolicy"] = "Never"
        self._add("batch/v1", "Job", app, {"template": template, "backoffLimit": self.rng.choice([0, 6, 6])})

    def _daemon_set(self, app: str) -> None:
        container = {"name": "main", "image": "agent:1", "resources": {"requests": {"cpu": "200m"}}}
        spec: Document = {"containers": [container], "nodeSelector": {"pool": self.name}}
        spec |= {"priorityClassName": "system-node-critical"} if self.chance(70) else {}
        template = {"metadata": {"labels": {"app": app}}, "spec": spec}
        self._add(
            "apps/v1", "DaemonSet", app, {"selector": {"matchLabels": {"app": app}}, "template": template}
        )

    def _pod(self, app: str) -> None:
        """Add a pod without a controller, or a static pod."""
        if self.chance(50):
            self._add("v1", "Pod", app, self._template(app)["spec"], labels={"app": app})
            return
        container = {"name": "main", "image": "etcd:1", "resources": {"requests": {"cpu": "100m"}}}
        spec = {
            "containers": [container],
            "nodeName": f"{self.name}-0",
            "priorityClassName": "system-node-critical",
        }
        self._add(
            "v1", "Pod", app, spec, labels={"app": app}, annotations={"kubernetes.io/config.mirror": app}
        )
