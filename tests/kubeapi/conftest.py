"""Fixtures for a token-protected server and a client of its Kubernetes API."""

import json
import uuid

import pytest

from app.orchestration.patching import APPLY, MERGE
from tests.patience import eventually
from tests.web.conftest import TOKENS, browser, running, start_app

CORE = "/api/v1/namespaces/default"
APPS = "/apis/apps/v1/namespaces/default"


class Api:
    """A Kubernetes API client for one run and one token."""

    def __init__(self, app, run, token="drive-token"):
        self.app, self.run = app, run
        self.headers = {"Authorization": f"Bearer {token}"} if token else {}

    def send(self, method, path, body=None, content_type="application/json"):
        data = body if body is None or isinstance(body, str) else json.dumps(body)
        url = f"/k8s/{self.run}{path}"
        return browser(self.app).open(
            url, method=method, data=data, content_type=content_type, headers=self.headers
        )

    def ok(self, method, path, body=None, content_type="application/json"):
        response = self.send(method, path, body, content_type)
        assert response.status_code in (200, 201), response.text
        return response.get_json()

    def get(self, path):
        return self.ok("GET", path)

    def patch(self, path, patch, content_type=MERGE):
        return self.ok("PATCH", path, patch, content_type)

    def apply(self, path, document, manager="test"):
        return self.ok("PATCH", f"{path}?fieldManager={manager}", document, APPLY)

    def rest(self, method, path, body=None):
        """Call Synod's own REST API. A relative path is below this run."""
        url = f"/api/v1{path}" if path.startswith("/") else f"/api/v1/runs/{self.run}/{path}".rstrip("/")
        response = browser(self.app).open(url, method=method, json=body, headers=self.headers)
        assert response.status_code < 300, response.text
        return response.get_json(force=True)

    def command(self, type, **fields):
        return self.rest("POST", "commands", {"id": uuid.uuid4().hex, "command": {"type": type, **fields}})

    def submit(self, *documents):
        """Apply a manifest as the dashboard does, and return what happened to each object."""
        seq = self.command("submit-manifest", manifest=json.dumps(documents))["seq"]
        eventually(lambda: self.rest("GET", f"manifests/{seq}")["state"] == "done", "the manifest is applied")
        return [one["did"] for one in self.rest("GET", f"manifests/{seq}")["objects"]]

    def of(self, run):
        """Return a client of another run, once that has been executed."""
        other = Api(self.app, run)
        eventually(lambda: not other.rest("GET", "")["rebuilding"], "the run is ready")
        return other


def start(folder, **changes):
    return start_app(folder, **TOKENS, **changes)


def new_cluster(app, scenario="datacenter"):
    api = Api(app, Api(app, "").rest("POST", "/runs", {"scenario": scenario, "seed": 7})["run"])
    api.rest("POST", "pace", {"speed": 5})
    eventually(
        lambda: len(api.send("GET", "/api/v1/nodes").get_json().get("items", [])) == 6, "the nodes are there"
    )
    return api


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(tmp_path_factory.mktemp("kubeapi"), **TOKENS) as app:
        yield app


@pytest.fixture(scope="module")
def api(server):
    return new_cluster(server)


def config_map(name, **data):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def secret(name, **values):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": values}


def container(name="main", **env):
    return {"name": name, "image": "x", "env": [{"name": key, "value": value} for key, value in env.items()]}


def deployment(name, *containers):
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": list(containers)}}
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}


def pod(name, **metadata):
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, **metadata},
        "spec": {"containers": [container(A="1")]},
    }
