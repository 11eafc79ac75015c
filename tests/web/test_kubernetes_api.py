"""The Kubernetes API over HTTP: rejected requests, and errors while the cluster is unavailable."""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from flask.testing import FlaskClient

from tests.patience import eventually
from tests.web.conftest import TOKENS, browser, running

POD = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx", "args": ["-v"]}]}}
PODS = "/api/v1/namespaces/default/pods"


class Cluster:
    """A client for one run's Kubernetes API."""

    def __init__(self, client: FlaskClient, run: str) -> None:
        self.client, self.run = client, run

    def request(self, method: str, path: str, body: Any = None, **options: Any) -> Any:
        if body is not None and "data" not in options:
            options["json"] = body
        return self.client.open(f"/k8s/{self.run}{path}", method=method, **options)

    def set_playback(self, **params: Any) -> None:
        self.client.post(f"/api/v1/runs/{self.run}/pace", json=params)

    def submit(self, id: str, **params: Any) -> None:
        accepted = self.client.post(f"/api/v1/runs/{self.run}/commands", json={"id": id, "command": params})
        assert accepted.status_code == 201, accepted.get_json()


@pytest.fixture(scope="module")
def cluster(app: Any) -> Iterator[Cluster]:
    client = browser(app)
    run = client.post("/api/v1/runs", json={"scenario": "datacenter", "seed": 7}).get_json()["run"]
    cluster = Cluster(client, run)
    cluster.set_playback(speed=20)
    eventually(
        lambda: len(cluster.request("GET", "/api/v1/nodes").get_json().get("items", [])) == 6,
        "the nodes are registered",
    )
    yield cluster
    cluster.set_playback(playing=False)


@pytest.mark.parametrize(
    ("method", "path", "body", "reason", "expected"),
    [
        ("POST", PODS, {"data": "{"}, "BadRequest", "cannot be read as JSON"),
        ("POST", PODS, {"data": "a: [", "content_type": "application/yaml"}, "BadRequest", "Line 1"),
        ("POST", PODS, {"data": b"k8s\0xx", "content_type": "application/vnd.kubernetes.protobuf"}, "BadRequest", "no kind"),
        ("POST", PODS, {"data": "x", "content_type": "text/plain"}, "UnsupportedMediaType", "accepted media types"),
        ("POST", PODS, {"json": []}, "BadRequest", "must be an object"),
        ("POST", PODS, {}, "BadRequest", "no body"),
        ("POST", PODS, {"json": {**POD, "kind": "Job"}}, "BadRequest", "cannot be handled as a Pod"),
        ("POST", PODS, {"json": {**POD, "metadata": {"name": "a", "namespace": "b"}}}, "BadRequest", "does not match"),
        ("POST", PODS, {"json": {"metadata": {"name": "A_"}, "spec": POD["spec"]}}, "Invalid", "metadata.name"),
        ("POST", PODS, {"json": {"metadata": {"name": "a"}, "spec": {"containers": 5}}}, "Invalid", "spec.containers"),
        ("POST", f"{PODS}?fieldValidation=Strict", {"json": {**POD, "sepc": 1}}, "BadRequest", 'unknown field "sepc"'),
        ("POST", f"{PODS}?dryRun=Some", {"json": POD}, "BadRequest", 'supported values: "All"'),
        ("GET", f"{PODS}/nope", {}, "NotFound", 'pods "nope" not found'),
        ("GET", "/api/v1/unicorns", {}, "NotFound", "could not find"),
        ("GET", "/apis/nope/v1", {}, "NotFound", "could not find"),
        ("GET", f"{PODS}?labelSelector=a+in+1", {}, "BadRequest", "parse requirement"),
        ("GET", f"{PODS}?fieldSelector=spec.x=1", {}, "BadRequest", "field label not supported"),
        ("GET", f"{PODS}?limit=many", {}, "BadRequest", "limit: 'many' is not a non-negative integer"),
        ("GET", f"{PODS}?continue=x", {}, "BadRequest", "continue key is not valid"),
        ("GET", f"{PODS}?watch=1&resourceVersion=5", {}, "Expired", "too old resource version: 5"),
        ("DELETE", "/api/v1/namespaces/default", {}, "Forbidden", "this namespace may not be deleted"),
        ("PATCH", "/api/v1/nodes/c1", {"json": {}, "content_type": "a/b"}, "UnsupportedMediaType", "accepted media types"),
        ("PATCH", "/api/v1/nodes/c1/status", {"json": {}}, "Forbidden", "the status of nodes"),
        ("PUT", "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/x", {}, "MethodNotAllowed", "only the cluster"),
        ("PATCH", "/apis/apps/v1/namespaces/default/deployments/x/scale",
         {"json": {}, "content_type": "application/merge-patch+json"}, "NotFound", "not found"),
    ],
)  # fmt: skip
def test_errors_are_returned_as_status_objects(
    cluster: Cluster, method: str, path: str, body: dict[str, Any], reason: str, expected: str
) -> None:
    response = cluster.client.open(f"/k8s/{cluster.run}{path}", method=method, **body)
    status = response.get_json()
    assert (status["kind"], status["status"], status["reason"]) == ("Status", "Failure", reason), status
    assert expected in status["message"]
    assert response.status_code == status["code"]


def test_status_cause_does_not_repeat_the_field_name(cluster: Cluster) -> None:
    body = {"metadata": {"name": "a"}, "spec": {"containers": 5}}
    details = cluster.request("POST", PODS, body).get_json()["details"]
    (cause,) = details["causes"]
    assert cause["field"] == "spec.containers"
    assert cause["message"].startswith("Invalid value: 5; expected "), cause
    # `kubectl debug` reads the name of the missing object and crashes if `details` is absent.
    assert cluster.request("PATCH", f"{PODS}/x/ephemeralcontainers", {}).get_json()["details"] == {}


def test_unknown_run_returns_a_status(cluster: Cluster) -> None:
    response = cluster.client.get("/k8s/nosuchrn/api/v1/pods")
    assert (response.status_code, response.get_json()["reason"]) == (404, "NotFound")


def test_fields_without_effect_are_preserved(cluster: Cluster) -> None:
    created = cluster.request("POST", PODS, POD).get_json()
    assert created["spec"]["containers"][0]["args"] == ["-v"]
    dry_run = cluster.request("PATCH", f"{PODS}/web?dryRun=All", data='{"metadata": {"labels": {"a": "b"}}}',
                        content_type="application/merge-patch+json").get_json()  # fmt: skip
    assert dry_run["metadata"]["labels"] == {"a": "b"}
    assert "labels" not in cluster.request("GET", f"{PODS}/web").get_json()["metadata"]


def test_secret_values_are_readable_but_not_logged(cluster: Cluster) -> None:
    secret = {"metadata": {"name": "s"}, "stringData": {"password": "correct horse"}}
    start = cluster.client.get(f"/api/v1/runs/{cluster.run}").get_json()["head_seq"]
    cluster.request("POST", "/api/v1/namespaces/default/secrets", secret)
    fetched = cluster.request("GET", "/api/v1/namespaces/default/secrets/s").get_json()
    assert fetched["data"] == {"password": "Y29ycmVjdCBob3JzZQ=="}
    stored = cluster.client.application.extensions["synod"].runs
    stored.flush_run(cluster.run)
    entries = repr(list(stored.reader.wire_entries(cluster.run, start)))
    assert "synod-secret:1" in entries
    assert "correct horse" not in entries
    assert "Y29ycmVjdCBob3JzZQ" not in entries


def test_watch_reports_objects_entering_and_leaving_the_selector(cluster: Cluster) -> None:
    maps = "/api/v1/namespaces/default/configmaps"
    started = cluster.request("GET", maps).get_json()["metadata"]["resourceVersion"]
    for name, labels in (("a", {"x": "1"}), ("b", {})):
        cluster.request("POST", maps, {"metadata": {"name": name, "labels": labels}, "data": {}})
    for name, labels in (("a", {"x": "2"}), ("b", {"x": "1"})):
        cluster.request("PATCH", f"{maps}/{name}", data=json.dumps({"metadata": {"labels": labels}}),
                    content_type="application/merge-patch+json")  # fmt: skip
    cluster.request("DELETE", f"{maps}/b")
    stream = cluster.request(
        "GET", f"{maps}?watch=1&resourceVersion={started}&labelSelector=x=1&timeoutSeconds=1"
    )
    events = [json.loads(line) for line in stream.text.splitlines()]
    assert [(item["type"], item["object"]["metadata"]["name"]) for item in events] == [
        ("ADDED", "a"), ("DELETED", "a"), ("ADDED", "b"), ("DELETED", "b"),
    ]  # fmt: skip
    versions = [int(item["object"]["metadata"]["resourceVersion"]) for item in events]
    assert versions == sorted(versions)


def test_paused_run_rejects_writes_and_serves_reads(cluster: Cluster) -> None:
    cluster.set_playback(playing=False)
    try:
        rejected = cluster.request("POST", PODS, {**POD, "metadata": {"name": "late"}})
        assert (rejected.status_code, rejected.get_json()["reason"]) == (503, "ServiceUnavailable")
        assert "the run is paused at" in rejected.get_json()["message"]
        assert len(cluster.request("GET", "/api/v1/nodes").get_json()["items"]) == 6
    finally:
        cluster.set_playback(playing=True)


def test_write_times_out_without_a_majority(cluster: Cluster) -> None:
    for node in ("s1", "s2", "s3"):
        cluster.submit(f"kill-{node}", type="kill-node", node=node)
    try:
        response = cluster.request("POST", PODS, {**POD, "metadata": {"name": "lost"}})
        assert (response.status_code, response.get_json()["reason"]) == (504, "Timeout")
        assert "may have no quorum" in response.get_json()["message"]
    finally:
        for node in ("s1", "s2", "s3"):
            cluster.submit(f"restart-{node}", type="restart-node", node=node)
    eventually(
        lambda: cluster.request("GET", "/api/v1/nodes").status_code == 200, "the cluster answers again"
    )


def test_killed_api_server_returns_503(cluster: Cluster) -> None:
    cluster.submit("kill-api", type="kill-node", node="api1")
    try:
        response = cluster.request("GET", "/api/v1/nodes")
        assert (response.status_code, response.get_json()["reason"]) == (503, "ServiceUnavailable")
    finally:
        cluster.submit("restart-api", type="restart-node", node="api1")


@pytest.mark.slow
def test_kubeconfig_url_grants_the_role_of_its_creator(tmp_path: Path) -> None:
    """kubectl sends no token over plain HTTP, so the server URL contains a secret scoped to the run."""
    with running(tmp_path, **TOKENS, scenario="datacenter") as app:
        client, run = browser(app), app.extensions["synod"].runs.registry.default
        assert client.get(f"/k8s/{run}/api/v1/pods").status_code == 401

        def address(role: str) -> str:
            response = browser(app, f"{role}-token").get(f"/api/v1/runs/{run}/kubeconfig")
            # On a busy machine, the database may be unavailable while the first snapshot is written.
            return str(response.get_json().get("server", "")).partition("/k8s/")[2]

        servers = {
            role: eventually(partial(address, role), f"the address for {role}") for role in ("drive", "watch")
        }
        maps = "api/v1/namespaces/default/configmaps"
        new = {"metadata": {"name": "a"}}
        assert client.get(f"/k8s/{servers['watch']}/{maps}?resourceVersion=0").status_code == 200
        assert client.post(f"/k8s/{servers['watch']}/{maps}", json=new).status_code == 403
        assert client.post(f"/k8s/{servers['drive']}/{maps}", json=new).status_code == 201
        other = servers["drive"].replace(run, "otherrun")
        assert client.get(f"/k8s/{other}/{maps}").status_code == 401


@pytest.mark.slow
def test_revision_templates_survive_a_restart(tmp_path: Path) -> None:
    """Otherwise `kubectl rollout undo` would restore a template without its environment variables."""

    def deployment(value: str) -> dict[str, Any]:
        container = {"name": "c", "image": "x", "env": [{"name": "A", "value": value}]}
        template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container]}}
        spec = {"selector": {"matchLabels": {"app": "web"}}, "template": template}
        return {"metadata": {"name": "web"}, "spec": spec}

    def values() -> set[str]:
        fetched = client.get(f"{path}/replicasets").get_json().get("items", [])
        return {item["spec"]["template"]["spec"]["containers"][0]["env"][0]["value"] for item in fetched}

    with running(tmp_path, scenario="datacenter") as app:
        client, run = browser(app), app.extensions["synod"].runs.registry.default
        path = f"/k8s/{run}/apis/apps/v1/namespaces/default"
        eventually(lambda: client.get(f"{path}/deployments").status_code == 200, "the cluster answers")
        assert client.post(f"{path}/deployments", json=deployment("1")).status_code == 201
        eventually(lambda: values() == {"1"}, "the first revision exists")
        assert client.put(f"{path}/deployments/web", json=deployment("2")).status_code == 200
        eventually(lambda: values() == {"1", "2"}, "both revisions exist")
    with running(tmp_path, scenario="datacenter") as app:
        client = browser(app)
        eventually(lambda: values() == {"1", "2"}, "both revisions exist after the restart")
