"""The Kubernetes API at its edge: what it refuses, and what it says when the cluster is not there for it."""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from flask.testing import FlaskClient

from app import create_app
from tests.patience import eventually
from tests.web.conftest import browser, settings

POD = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx", "args": ["-v"]}]}}
PODS = "/api/v1/namespaces/default/pods"


class Cluster:
    """A run's Kubernetes API, as a client sees it."""

    def __init__(self, client: FlaskClient, run: str) -> None:
        self.client, self.run = client, run

    def ask(self, method: str, path: str, body: Any = None, **options: Any) -> Any:
        if body is not None and "data" not in options:
            options["json"] = body
        return self.client.open(f"/k8s/{self.run}{path}", method=method, **options)

    def pace(self, **wish: Any) -> None:
        self.client.post(f"/api/v1/runs/{self.run}/pace", json=wish)

    def do(self, id: str, **wish: Any) -> None:
        taken = self.client.post(f"/api/v1/runs/{self.run}/commands", json={"id": id, "command": wish})
        assert taken.status_code == 201, taken.get_json()


@pytest.fixture(scope="module")
def cluster(app: Any) -> Iterator[Cluster]:
    client = browser(app)
    run = client.post("/api/v1/runs", json={"scenario": "datacenter", "seed": 7}).get_json()["run"]
    cluster = Cluster(client, run)
    cluster.pace(speed=20)
    eventually(
        lambda: len(cluster.ask("GET", "/api/v1/nodes").get_json().get("items", [])) == 6,
        "the nodes are there",
    )
    yield cluster
    cluster.pace(playing=False)


@pytest.mark.parametrize(
    ("method", "path", "body", "reason", "says"),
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
        ("GET", f"{PODS}?limit=many", {}, "BadRequest", "limit: 'many' is not a whole number"),
        ("GET", f"{PODS}?continue=x", {}, "BadRequest", "continue key is not valid"),
        ("GET", f"{PODS}?watch=1&resourceVersion=5", {}, "Expired", "too old resource version: 5"),
        ("DELETE", "/api/v1/namespaces/default", {}, "Forbidden", "this namespace may not be deleted"),
        ("PATCH", "/api/v1/nodes/c1", {"json": {}, "content_type": "a/b"}, "UnsupportedMediaType", "accepted media types"),
        ("PATCH", "/api/v1/nodes/c1/status", {"json": {}}, "Forbidden", "the status of nodes"),
        ("PUT", "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/x", {}, "MethodNotAllowed", "itself"),
        ("PATCH", "/apis/apps/v1/namespaces/default/deployments/x/scale",
         {"json": {}, "content_type": "application/merge-patch+json"}, "NotFound", "not found"),
    ],
)  # fmt: skip
def test_what_cannot_be_served_is_told_as_a_status(
    cluster: Cluster, method: str, path: str, body: dict[str, Any], reason: str, says: str
) -> None:
    answer = cluster.client.open(f"/k8s/{cluster.run}{path}", method=method, **body)
    status = answer.get_json()
    assert (status["kind"], status["status"], status["reason"]) == ("Status", "Failure", reason), status
    assert says in status["message"]
    assert answer.status_code == status["code"]


def test_a_refused_field_is_named_once_by_clients_that_put_its_name_before(cluster: Cluster) -> None:
    body = {"metadata": {"name": "a"}, "spec": {"containers": 5}}
    details = cluster.ask("POST", PODS, body).get_json()["details"]
    (cause,) = details["causes"]
    assert cause["field"] == "spec.containers"
    assert cause["message"].startswith("Invalid value: 5; allowed is "), cause
    # `kubectl debug` looks for the name of what was not found, and crashes without details.
    assert cluster.ask("PATCH", f"{PODS}/x/ephemeralcontainers", {}).get_json()["details"] == {}


def test_an_unknown_run_is_a_status_too(cluster: Cluster) -> None:
    answer = cluster.client.get("/k8s/nosuchrn/api/v1/pods")
    assert (answer.status_code, answer.get_json()["reason"]) == (404, "NotFound")


def test_what_has_no_effect_here_comes_back_all_the_same(cluster: Cluster) -> None:
    made = cluster.ask("POST", PODS, POD).get_json()
    assert made["spec"]["containers"][0]["args"] == ["-v"]
    tried = cluster.ask("PATCH", f"{PODS}/web?dryRun=All", data='{"metadata": {"labels": {"a": "b"}}}',
                        content_type="application/merge-patch+json").get_json()  # fmt: skip
    assert tried["metadata"]["labels"] == {"a": "b"}
    assert "labels" not in cluster.ask("GET", f"{PODS}/web").get_json()["metadata"]


def test_values_of_secrets_come_back_and_are_in_no_entry(cluster: Cluster) -> None:
    secret = {"metadata": {"name": "s"}, "stringData": {"password": "correct horse"}}
    start = cluster.client.get(f"/api/v1/runs/{cluster.run}").get_json()["head_seq"]
    cluster.ask("POST", "/api/v1/namespaces/default/secrets", secret)
    found = cluster.ask("GET", "/api/v1/namespaces/default/secrets/s").get_json()
    assert found["data"] == {"password": "Y29ycmVjdCBob3JzZQ=="}
    stored = cluster.client.application.extensions["synod"]
    stored.settle(cluster.run)
    entries = repr(list(stored.reader.wires(cluster.run, start)))
    assert "synod-secret:1" in entries
    assert "correct horse" not in entries
    assert "Y29ycmVjdCBob3JzZQ" not in entries


def test_a_watch_tells_what_enters_and_leaves_its_selection(cluster: Cluster) -> None:
    maps = "/api/v1/namespaces/default/configmaps"
    begun = cluster.ask("GET", maps).get_json()["metadata"]["resourceVersion"]
    for name, labels in (("a", {"x": "1"}), ("b", {})):
        cluster.ask("POST", maps, {"metadata": {"name": name, "labels": labels}, "data": {}})
    for name, labels in (("a", {"x": "2"}), ("b", {"x": "1"})):
        cluster.ask("PATCH", f"{maps}/{name}", data=json.dumps({"metadata": {"labels": labels}}),
                    content_type="application/merge-patch+json")  # fmt: skip
    cluster.ask("DELETE", f"{maps}/b")
    stream = cluster.ask("GET", f"{maps}?watch=1&resourceVersion={begun}&labelSelector=x=1&timeoutSeconds=1")
    events = [json.loads(line) for line in stream.text.splitlines()]
    assert [(one["type"], one["object"]["metadata"]["name"]) for one in events] == [
        ("ADDED", "a"), ("DELETED", "a"), ("ADDED", "b"), ("DELETED", "b"),
    ]  # fmt: skip
    versions = [int(one["object"]["metadata"]["resourceVersion"]) for one in events]
    assert versions == sorted(versions)


def test_a_paused_run_says_so_at_once_and_can_be_read(cluster: Cluster) -> None:
    cluster.pace(playing=False)
    try:
        refused = cluster.ask("POST", PODS, {**POD, "metadata": {"name": "late"}})
        assert (refused.status_code, refused.get_json()["reason"]) == (503, "ServiceUnavailable")
        assert "the run is paused at" in refused.get_json()["message"]
        assert len(cluster.ask("GET", "/api/v1/nodes").get_json()["items"]) == 6
    finally:
        cluster.pace(playing=True)


def test_without_a_majority_a_write_times_out_and_says_why(cluster: Cluster) -> None:
    for node in ("s1", "s2", "s3"):
        cluster.do(f"kill-{node}", type="kill-node", node=node)
    try:
        answer = cluster.ask("POST", PODS, {**POD, "metadata": {"name": "lost"}})
        assert (answer.status_code, answer.get_json()["reason"]) == (504, "Timeout")
        assert "may have no majority" in answer.get_json()["message"]
    finally:
        for node in ("s1", "s2", "s3"):
            cluster.do(f"restart-{node}", type="restart-node", node=node)
    eventually(lambda: cluster.ask("GET", "/api/v1/nodes").status_code == 200, "the cluster answers again")


def test_a_killed_api_server_answers_nobody(cluster: Cluster) -> None:
    cluster.do("kill-api", type="kill-node", node="api1")
    try:
        answer = cluster.ask("GET", "/api/v1/nodes")
        assert (answer.status_code, answer.get_json()["reason"]) == (503, "ServiceUnavailable")
    finally:
        cluster.do("restart-api", type="restart-node", node="api1")


def test_the_address_opens_what_its_bearer_may_do(tmp_path: Path) -> None:
    """kubectl sends no token over plain HTTP: the address carries a secret for this run alone."""
    app = create_app(
        settings(tmp_path, token_drive="drive-token", token_watch="watch-token", scenario="datacenter")
    )
    synod = app.extensions["synod"]
    synod.start()
    try:
        client, run = browser(app), synod.registry.default
        assert client.get(f"/k8s/{run}/api/v1/pods").status_code == 401

        def address(role: str) -> str:
            answer = client.get(
                f"/api/v1/runs/{run}/kubeconfig", headers={"Authorization": f"Bearer {role}-token"}
            )
            # While a busy machine writes the first snapshot, the database may not answer at once.
            return str(answer.get_json().get("server", "")).partition("/k8s/")[2]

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
    finally:
        synod.stop()


def test_what_clients_wrote_is_there_after_a_restart(tmp_path: Path) -> None:
    run = ""
    for life in (1, 2):
        app = create_app(settings(tmp_path, scenario="datacenter"))
        synod = app.extensions["synod"]
        synod.start()
        try:
            client, run = browser(app), synod.registry.default
            path = f"/k8s/{run}/api/v1/namespaces/default/secrets"
            eventually(lambda c=client, p=path: c.get(p).status_code == 200, "the cluster answers")  # type: ignore[misc]
            if life == 1:
                assert (
                    client.post(path, json={"metadata": {"name": "s"}, "data": {"a": "Yg=="}}).status_code
                    == 201
                )
            assert client.get(f"{path}/s").get_json()["data"] == {"a": "Yg=="}
        finally:
            synod.stop()


def test_each_revision_keeps_what_its_template_said_also_after_a_restart(tmp_path: Path) -> None:
    """Otherwise `kubectl rollout undo` would go back to a template without its environment."""

    def template(value: str) -> dict[str, Any]:
        container = {"name": "c", "image": "x", "env": [{"name": "A", "value": value}]}
        return {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container]}}

    def values(client: FlaskClient, path: str) -> set[str]:
        found = client.get(f"{path}/replicasets").get_json().get("items", [])
        return {one["spec"]["template"]["spec"]["containers"][0]["env"][0]["value"] for one in found}

    for life in (1, 2):
        app = create_app(settings(tmp_path, scenario="datacenter"))
        synod = app.extensions["synod"]
        synod.start()
        try:
            client, run = browser(app), synod.registry.default
            path = f"/k8s/{run}/apis/apps/v1/namespaces/default"
            eventually(
                lambda c=client, p=path: c.get(f"{p}/deployments").status_code == 200, "the cluster answers"
            )  # type: ignore[misc]
            if life == 1:
                spec = {"selector": {"matchLabels": {"app": "web"}}, "template": template("1")}
                made = client.post(f"{path}/deployments", json={"metadata": {"name": "web"}, "spec": spec})
                assert made.status_code == 201
                eventually(lambda c=client, p=path: values(c, p) == {"1"}, "the first revision is there")  # type: ignore[misc]
                new = {**made.get_json(), "spec": {**spec, "template": template("2")}}
                new["metadata"].pop("resourceVersion")
                assert client.put(f"{path}/deployments/web", json=new).status_code == 200
            eventually(lambda c=client, p=path: values(c, p) == {"1", "2"}, "both revisions are there")  # type: ignore[misc]
        finally:
            synod.stop()
