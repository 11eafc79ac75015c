"""Send both systems the same generated pods, workloads and namespace labels, and compare the Pod Security verdicts."""

from __future__ import annotations

import argparse
import random
import re
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.differential.control_plane import control_plane
from tests.kubeapi.conftest import new_cluster, start

Document = dict[str, Any]
Request = tuple[str, str, Document]
PODS = 600
PREFIX = "pod-security.kubernetes.io/"
VERSIONS = ("v1.34", "v1.34", "v1.34", "v1.31", "v1.28", "v1.24", "v1.21", "v1.18", "v1.7")
"""Versions that every recent server evaluates alike, unlike `latest`."""
PROFILES = [
    {"type": "RuntimeDefault"},
    {"type": "Unconfined"},
    {"type": "Localhost", "localhostProfile": "p"},
]
SHARED_CONTEXT = {
    "runAsNonRoot": [True, False],
    "runAsUser": [0, 1000],
    "seccompProfile": PROFILES,
    "appArmorProfile": PROFILES,
    "seLinuxOptions": [
        {"type": "container_engine_t"},
        {"type": "spc_t", "user": "u"},
        {"role": "r"},
        {"level": "s0"},
    ],
}
SYSCTLS = ("kernel.msgmax", "net.ipv4.tcp_rmem", "net.ipv4.tcp_fin_timeout", "net.ipv4.tcp_syncookies")
POD_CONTEXT = {**SHARED_CONTEXT, "sysctls": [[{"name": name, "value": "1"}] for name in SYSCTLS]}
CONTAINER_CONTEXT = {
    **SHARED_CONTEXT,
    "allowPrivilegeEscalation": [True],
    "privileged": [True, False],
    "capabilities": [
        {"add": ["NET_ADMIN", "CHOWN", "BPF"]},
        {"add": ["NET_BIND_SERVICE"], "drop": ["ALL"]},
        {"add": ["KILL"], "drop": ["all"]},
    ],
}
CONTAINER = {
    "livenessProbe": [{"httpGet": {"port": 80, "host": "a.test"}}, {"tcpSocket": {"port": 80}}],
    "readinessProbe": [{"tcpSocket": {"port": 80, "host": "b.test"}}],
    "lifecycle": [{"preStop": {"httpGet": {"port": 80, "host": "c.test"}}}],
}
VOLUMES = [
    {"hostPath": {"path": "/"}},
    {"emptyDir": {}},
    {},
    {"nfs": {"server": "s", "path": "/"}},
    {"configMap": {"name": "c"}},
    {"persistentVolumeClaim": {"claimName": "c"}},
    {"gcePersistentDisk": {"pdName": "d", "readOnly": True}},
]


def _some(rng: random.Random, options: dict[str, list[Any]], share: float) -> Document:
    return {name: rng.choice(values) for name, values in options.items() if rng.random() < share}


def _container(rng: random.Random, number: int, share: float, is_init: bool) -> Document:
    context = _some(rng, CONTAINER_CONTEXT, share)
    if not context.get("privileged") and rng.random() > share:
        context = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}, **context}
    port = (9, 80, 443)[number]
    ports = {"ports": [[{"containerPort": port}], [{"containerPort": port, "hostPort": port}]]}
    fields = _some(rng, ports if is_init else CONTAINER | ports, share)
    return {"name": "zba"[number], "image": "x", "securityContext": context, **fields}


def pod_spec(rng: random.Random) -> Document:
    """Generate a valid pod spec with no, few or many violations."""
    share = rng.choice([0, 0.05, 0.15, 0.4])
    compliant = {"runAsNonRoot": True, "seccompProfile": PROFILES[0]} if rng.random() < 0.7 else {}
    spec = {
        "securityContext": compliant | _some(rng, POD_CONTEXT, share),
        "initContainers": [_container(rng, 0, share, True)] * rng.randrange(2),
        "containers": [_container(rng, number, share, False) for number in range(1, rng.randint(2, 3))],
        "volumes": [{"name": name, **rng.choice(VOLUMES)} for name in "wv" if rng.random() < share],
        **_some(rng, {"hostPID": [True], "hostIPC": [True], "hostNetwork": [True]}, share),
    }
    if spec.get("hostNetwork") or spec.get("hostIPC"):
        spec["securityContext"].pop("sysctls", None)
    return spec


def _labels(rng: random.Random, invalid: bool = False) -> dict[str, str]:
    levels = ["privileged", "baseline", "baseline", "restricted", "restricted", *["strict"] * 4 * invalid]
    labels = {}
    for mode in rng.choice([["enforce"], ["enforce"], ["warn"], ["enforce", "warn"]]):
        version = rng.choice([*VERSIONS, *["1.30"] * 4 * invalid])
        labels |= {PREFIX + mode: rng.choice(levels), f"{PREFIX}{mode}-version": version}
    return labels


def requests(rng: random.Random) -> Iterator[Request]:
    """Yield requests for namespaces, the pods and Deployments in them, and changes of their labels."""
    for number in range(PODS // 15):
        name, core = f"n{number}", f"/api/v1/namespaces/n{number}"
        namespace = {
            "apiVersion": "v1",
            "kind": "Namespace",
            "metadata": {"name": name, "labels": _labels(rng)},
        }
        yield "POST", "/api/v1/namespaces", namespace
        account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "own"}}
        yield "POST", f"{core}/serviceaccounts", account
        for index in range(15):
            spec = pod_spec(rng) | {"serviceAccountName": "own", "schedulerName": "none"}
            pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"p{index}"}, "spec": spec}
            yield "POST", f"{core}/pods" + "?dryRun=All" * (index > 3), pod
        for _ in range(3):
            template = {"metadata": {"labels": {"a": "b"}}, "spec": pod_spec(rng) | {"hostNetwork": False}}
            spec = {"selector": {"matchLabels": {"a": "b"}}, "template": template}
            deployment = {
                "apiVersion": "apps/v1",
                "kind": "Deployment",
                "metadata": {"name": "d"},
                "spec": spec,
            }
            yield "POST", f"/apis/apps/v1/namespaces/{name}/deployments?dryRun=All", deployment
            yield "PATCH", f"{core}?dryRun=All", {"metadata": {"labels": _labels(rng, rng.random() < 0.3)}}


def _verdict(status: int, body: Document, warnings: list[str]) -> tuple[int, str, list[str]]:
    """Keep the status, the error, and the warnings of Pod Security."""
    return status, body.get("message", ""), [it for it in warnings if re.search(r'PodSecurity|- "p[0-9]', it)]


def compare_pod_security(options: argparse.Namespace) -> bool:
    """Print how often the two systems give the same verdict in the same words. Return False if they ever differ."""
    counts = Counter[str]()
    with tempfile.TemporaryDirectory() as folder, control_plane() as plane:
        app = start(Path(folder))
        try:
            api = new_cluster(app)
            for method, path, body in requests(random.Random(options.seed)):
                theirs = plane.request(method, path, body)
                form = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
                ours = api.send(method, path, body, form)
                real = _verdict(theirs.status, theirs.json(), theirs.headers.getlist("Warning"))
                simulated = _verdict(ours.status_code, ours.get_json(), ours.headers.getlist("Warning"))
                outcome = "rejected" if real[1] else "warned" if real[2] else "accepted"
                counts[outcome if real == simulated else "different"] += 1
                if real != simulated:
                    print(f"{method} {path} {body}\n  real  {real}\n  Synod {simulated}")
        finally:
            app.extensions["synod"].stop()
    print(f"Pod Security, {counts.total()} requests: {dict(counts)}")
    return not counts["different"]
