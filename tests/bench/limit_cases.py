"""The inputs of the `limits` benchmark, at the sizes of `docs/reference/limits.md` unless a case says otherwise."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from itertools import count
from typing import Any

import urllib3

from app.web.application import BODY_BYTES_MAX, JSON_BYTES_MAX
from tests.bench.frames import RawViewer
from tests.bench.importing import dump
from tests.docs.limits import LIMITS
from tests.support.server import ServerProcess

MARGIN_BYTES = 10_000
MACHINES_BESIDE_NODES = 9
PLAY_S = 10
CONFIG_MAPS = "api/v1/namespaces/default/configmaps"
CASES: dict[str, Callable[[Client], None]] = {}


class Client:
    """Sends requests, and fails if a status is not the expected one, since a rejected input would measure nothing."""

    def __init__(self, server: ServerProcess) -> None:
        self.server, self.run, self._ids = server, "", count()
        self._http = urllib3.PoolManager(retries=False, headers={"Accept-Encoding": "gzip"})

    def send(self, method: str, path: str, status: int, **options: Any) -> Any:
        response = self._http.request(method, self.server.url + path.format(run=self.run), **options)
        assert response.status == status, f"{method} {path}: {response.status} {response.data[:500]!r}"
        return response.json() if "json" in response.headers["Content-Type"] else response.data

    def get(self, path: str) -> Any:
        return self.send("GET", path, 200)

    def post(self, path: str, body: Any, status: int = 201) -> Any:
        return self.send("POST", path, status, json=body)

    def start(self, **scenario: str) -> None:
        """Create a run, and wait until it has a leader."""
        self.run = self.post("/api/v1/runs", scenario or {"scenario": "datacenter"})["run"]
        self.play_until(2)

    def play_until(self, virtual_s: float) -> None:
        while self.get("/api/v1/runs/{run}")["now_us"] < virtual_s * 1e6:
            time.sleep(0.2)

    def command(self, tag: str, **fields: Any) -> None:
        self.post(
            "/api/v1/runs/{run}/commands", {"id": str(next(self._ids)), "command": {"type": tag, **fields}}
        )

    def view(self) -> None:
        """Open the run as the dashboard does."""
        viewer = RawViewer(self.server.port, self.run)
        while b"reset" not in viewer.socket.recv_data()[1][:100]:  # Keep-alive packets are text.
            pass
        viewer.socket.close()


def case(function: Callable[[Client], None]) -> Callable[[Client], None]:
    CASES[function.__name__.replace("_", "-")] = function
    return function


def config_map(name: str, data: dict[str, str]) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def define_forms(client: Client, spec: dict[str, Any]) -> str:
    """Create a CustomResourceDefinition with this schema for `spec`, and return the path of its objects."""
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
    definition = {
        "group": "x.io", "scope": "Cluster", "names": {"plural": "forms", "kind": "Form"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
    }  # fmt: skip
    client.start()
    path = "/k8s/{run}/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
    client.post(path, {"metadata": {"name": "forms.x.io"}, "spec": definition})
    return "/k8s/{run}/apis/x.io/v1/forms"


@case
def schema_patterns(client: Client) -> None:
    fields = {
        f"f{n}": {"type": "string", "pattern": rf"^[\p{{L}}\p{{N}} ]{{1,{150 + n}}}$"} for n in range(200)
    }
    path = define_forms(client, {"type": "object", "properties": fields})
    client.post(path, {"metadata": {"name": "a"}, "spec": dict.fromkeys(fields, "text")})


@case
def schema_errors(client: Client) -> None:
    path = define_forms(client, {"type": "array", "items": {"type": "string"}})
    client.post(path, {"metadata": {"name": "a"}, "spec": [1] * 90_000}, 422)


@case
def large_object(client: Client) -> None:
    path = define_forms(client, {"type": "array", "items": {"type": "string"}})
    client.post(path, {"metadata": {"name": "a"}, "spec": ["x" * 29] * 90_000})
    client.get(path)


@case
def config_map_data(client: Client) -> None:
    client.start()
    data = {f"k{n:05}": "x" * 40 for n in range(LIMITS["ConfigMap or Secret data, bytes"] // 47)}
    client.post(f"/k8s/{{run}}/{CONFIG_MAPS}", config_map("a", data))


@case
def manifest_documents(client: Client) -> None:
    client.start()
    documents = (config_map(f"m{n}", {"k": "x" * 400}) for n in range(LIMITS["Documents in a manifest"]))
    manifest = "\n---\n".join(map(json.dumps, documents))
    client.post("/api/v1/runs/{run}/preview", {"manifest": manifest}, 200)
    client.command("submit-manifest", manifest=manifest)
    time.sleep(PLAY_S)
    client.get(f"/k8s/{{run}}/{CONFIG_MAPS}")


@case
def manifest_values(client: Client) -> None:
    client.start()
    keys = "".join(f"  k{n}: v\n" for n in range(LIMITS["YAML values in a manifest"] // 2 - 10))
    client.command(
        "submit-manifest", manifest=f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata:\n{keys}"
    )


@case
def tasks_and_together(client: Client) -> None:
    client.start()
    client.command("submit-tasks", count=LIMITS["Tasks per submission"])
    client.command(
        "submit-computation", what="primes", size=10_000_000, pieces=LIMITS["Pieces of a computation"]
    )
    time.sleep(PLAY_S / 2)
    put = {
        "type": "put-key",
        "client": "w1",
        "key": "k" * LIMITS["Key length"],
        "value": "v" * LIMITS["Value length"],
    }
    client.command("together", commands=[put] * LIMITS["Commands in `together`"])


@case
def machines(client: Client) -> None:
    nodes = LIMITS["Machines in a cluster"] - MACHINES_BESIDE_NODES
    rows = "".join(f"n{n},64000,262144,0,\n" for n in range(nodes))
    pods = "".join(
        f"p{n},100,128,0,0,,LS,Running,{n // 100},86400,{n // 100}\n"
        for n in range(LIMITS["Pods in a trace"])
    )
    header = "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,pod_phase,creation_time,deletion_time,scheduled_time"
    files = {
        "nodes": ("nodes.csv", f"sn,cpu_milli,memory_mib,gpu,model\n{rows}"),
        "pods": ("pods.csv", f"{header}\n{pods}"),
    }
    client.run = client.send("POST", "/api/v1/trace", 201, fields=files)["run"]
    client.play_until(4)
    client.view()
    client.get("/k8s/{run}/api/v1/nodes")
    client.get("/api/v1/runs/{run}/keyframe")
    client.command("together", commands=[{"type": "kill-node", "node": "s1"}])
    client.post("/api/v1/runs/{run}/futures", {"count": 1, "horizon_s": 0.1}, 202)


@case
def cluster_dump(client: Client) -> None:
    """500 nodes and 5,000 pods, which is below the limit."""
    client.run = client.post("/api/v1/clusters", {"objects": dump(500, 5_000)})["run"]
    client.view()
    client.get("/k8s/{run}/api/v1/pods")
    client.get("/api/v1/runs/{run}/file")
    client.get("/api/v1/runs/{run}/entries")


@case
def json_request(client: Client) -> None:
    client.start()
    command = {"type": "partition", "groups": [[]] * ((JSON_BYTES_MAX - MARGIN_BYTES) // 3)}
    client.post("/api/v1/runs/{run}/commands", {"id": "a", "command": command}, 409)


@case
def text_upload(client: Client) -> None:
    client.send(
        "POST", "/api/v1/texts", 200, body=("é" * (BODY_BYTES_MAX // 2 - MARGIN_BYTES)).encode("utf-16")
    )


@case
def run_file(client: Client) -> None:
    """A tenth of the limit, because the run has to execute every write."""
    client.start()
    for number in range(20):
        client.post(f"/k8s/{{run}}/{CONFIG_MAPS}", config_map(f"m{number}", {"k": "x" * 1_000_000}))
    saved = client.get("/api/v1/runs/{run}/file")
    text = saved.decode() if isinstance(saved, bytes) else json.dumps(saved)
    client.post("/api/v1/files", {"file": text})
