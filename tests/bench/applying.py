"""Server CPU time for applying 100 objects."""

from __future__ import annotations

import base64
import json
import statistics
import time
from collections.abc import Callable, Iterator
from typing import Any

from app.orchestration.manifests.last_applied import LAST_APPLIED
from app.orchestration.patching import STRATEGIC
from tests.bench.measure import ROUNDS, Row
from tests.bench.servers import idle_server
from tests.soak.kube.transport import Endpoint
from tests.support.server import ServerProcess

APPLICATIONS = 25
"""Each has a Deployment, a Service, a ConfigMap and a Secret."""
Document = dict[str, Any]
Apply = Callable[[Endpoint, int], None]


def application(name: str, version: int) -> Iterator[tuple[Document, Document]]:
    """Yield each object of an application, with the part of it that depends on the version."""
    value, labels = f"{name}-{version}", {"app": name}
    env = [{"name": "VERSION", "value": value}, *({"name": f"OPTION_{n}", "value": "on"} for n in range(4))]
    resources = {"requests": {"cpu": "100m", "memory": "64Mi"}}
    container = {"name": "main", "image": f"shop:{version}", "env": env, "resources": resources}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    change = {"name": "main", "image": container["image"], "env": env[:1]}
    spec = {"replicas": 1, "selector": {"matchLabels": labels}, "template": template}
    yield (
        _object("apps/v1", "Deployment", name, spec=spec),
        {"spec": {"template": {"spec": {"containers": [change]}}}},
    )
    ports = [{"name": "http", "port": 80, "targetPort": 8080 + version}]
    yield (
        _object("v1", "Service", name, spec={"selector": labels, "ports": ports}),
        {"spec": {"ports": ports}},
    )
    settings = {"version": value, "settings.ini": "option = on\n" * 20}
    yield _object("v1", "ConfigMap", name, data=settings), {"data": {"version": value}}
    data = {"password": base64.b64encode(value.encode()).decode()}
    yield _object("v1", "Secret", name, data=data), {"data": data}


def _object(api_version: str, kind: str, name: str, **body: Any) -> Document:
    return {
        "apiVersion": api_version,
        "kind": kind,
        "metadata": {"name": name, "namespace": "default"},
        **body,
    }


def objects(version: int) -> list[tuple[Document, Document]]:
    return [one for number in range(APPLICATIONS) for one in application(f"app-{number}", version)]


def submit_manifest(endpoint: Endpoint, version: int) -> None:
    """Apply all objects with one command."""
    manifest = json.dumps([document for document, _ in objects(version)])
    assert endpoint.command({"type": "submit-manifest", "manifest": manifest}).ok


def kubectl_apply(endpoint: Endpoint, version: int) -> None:
    """Send the requests of `kubectl apply`: for each object a GET, then a POST or a strategic merge patch."""
    for document, change in objects(version):
        group = "/apis/apps/v1" if document["kind"] == "Deployment" else "/api/v1"
        collection = f"{group}/namespaces/default/{document['kind'].lower()}s"
        path = f"{collection}/{document['metadata']['name']}"
        annotations = {"annotations": {LAST_APPLIED: json.dumps(document)}}
        query = "?fieldManager=kubectl-client-side-apply&fieldValidation=Strict"
        if endpoint.kubernetes("GET", path).ok:
            response = endpoint.kubernetes(
                "PATCH", path + query, {"metadata": annotations, **change}, STRATEGIC
            )
        else:
            body = {**document, "metadata": {**document["metadata"], **annotations}}
            response = endpoint.kubernetes("POST", collection + query, body)
        assert response.ok, response


METHODS: dict[str, Apply] = {"submit-manifest": submit_manifest, "kubectl apply": kubectl_apply}


def cpu_ms(server: ServerProcess) -> float:
    """Return the CPU time of all threads of the server so far (Linux only)."""
    assert server.process is not None
    # The clock of another process, as clock_getcpuclockid(3) computes it.
    return time.clock_gettime((~server.process.pid << 3) | 2) * 1_000


def measure(server: ServerProcess, apply: Apply) -> list[float]:
    """Return the CPU time of the first and the second apply in a new run, each until the rollouts are over."""
    run = server.request("POST", "/api/v1/runs", {"scenario": "datacenter"})["run"]
    endpoint, times_ms = Endpoint(server.url, run), []
    _play_for(server, run, 15)
    for version in (1, 2):
        before = cpu_ms(server)
        server.set_playback(run, playing=True, speed=1)
        apply(endpoint, version)
        _play_for(server, run, 10)
        times_ms.append(cpu_ms(server) - before)
        deployments = endpoint.kubernetes("GET", "/apis/apps/v1/deployments").body["items"]
        assert [one["status"].get("observedGeneration") for one in deployments] == [version] * APPLICATIONS
    return times_ms


def _play_for(server: ServerProcess, run: str, seconds: int) -> None:
    path = f"/api/v1/runs/{run}"
    until_s = server.request("GET", path)["now_us"] / 1e6 + seconds
    server.set_playback(run, speed=100, until=f"{until_s:.3f}s")
    while server.request("GET", path)["playing"]:
        time.sleep(0.5)  # Polling costs the server CPU time too.


def run() -> list[Row]:
    """Return the medians of several rounds, after one to warm up."""
    rows = []
    with idle_server() as server:
        for name, apply in METHODS.items():
            rounds = [measure(server, apply) for _ in range(1 + ROUNDS)][1:]
            for step, what in enumerate(("new", "changed")):
                median_ms = statistics.median(times_ms[step] for times_ms in rounds)
                rows.append(Row("applying", f"{name}, 100 {what}", median_ms, "ms of CPU"))
    return rows
