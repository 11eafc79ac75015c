"""Manifests, dedicated commands and HTTP clients write the same objects by the same rules."""

import re

import pytest

from app.orchestration.manifests.last_applied import LAST_APPLIED
from app.orchestration.patching import STRATEGIC
from tests.kubeapi.conftest import APPS, CORE, config_map, container, deployment, pod, secret
from tests.patience import eventually


def pod_envs(api, app):
    pods = api.get(f"{CORE}/pods?labelSelector=app={app}")["items"]
    return [one["spec"]["containers"][0].get("env") for one in pods]


def template(api, name):
    return api.get(f"{APPS}/deployments/{name}")["spec"]["template"]


@pytest.mark.slow
def test_a_changed_env_rolls_out_and_an_undo_restores_it(api):
    one, two = ([{"name": "A", "value": value}] for value in "12")
    assert api.submit(deployment("env", container(A="1"))) == ["created"]
    eventually(lambda: pod_envs(api, "env") == [one], "the first pod runs")
    assert api.submit(deployment("env", container(A="1"))) == ["unchanged"]
    assert api.submit(deployment("env", container(A="2"))) == ["configured"]
    eventually(lambda: pod_envs(api, "env") == [two], "the pod is replaced")
    api.command("undo-rollout", kind="Deployment", name="env")
    eventually(lambda: pod_envs(api, "env") == [one], "the rollout is undone")


def test_a_manifest_identical_to_a_client_s_object_starts_no_rollout(api):
    api.ok("POST", f"{APPS}/deployments", deployment("same", container(A="1")))
    api.submit(deployment("same", container(A="1")))
    assert api.get(f"{APPS}/deployments/same")["metadata"]["generation"] == 1


def test_a_manifest_removes_what_it_dropped_and_keeps_what_others_added(api):
    api.submit(deployment("merged", container(A="1", B="2")))
    api.patch(
        f"{APPS}/deployments/merged",
        {"spec": {"template": {"spec": {"containers": [container(C="3")]}}}},
        STRATEGIC,
    )
    api.submit(deployment("merged", container(A="1")))
    assert sorted(one["name"] for one in template(api, "merged")["spec"]["containers"][0]["env"]) == [
        "A",
        "C",
    ]


def test_an_edited_copy_of_an_object_removes_deleted_fields(api):
    copy = api.ok("POST", f"{CORE}/configmaps", config_map("edited", a="1", b="2"))
    api.submit({**copy, "data": {"a": "page"}})
    assert api.get(f"{CORE}/configmaps/edited")["data"] == {"a": "page"}


def test_an_edit_does_not_change_what_the_next_apply_removes(api):
    path = f"{APPS}/deployments/scaled"
    api.submit(deployment("scaled", container()))
    copy = api.get(path)
    api.submit({**copy, "spec": {**copy["spec"], "replicas": 0}})
    assert api.submit(deployment("scaled", container())) == ["unchanged"]
    assert api.get(path)["spec"]["replicas"] == 0


@pytest.mark.slow
def test_a_manifest_records_what_kubectl_would(api):
    api.submit(config_map("noted", html="<a>"))
    assert api.get(f"{CORE}/configmaps/noted")["metadata"]["annotations"][LAST_APPLIED] == (
        '{"apiVersion":"v1","data":{"html":"\\u003ca\\u003e"},"kind":"ConfigMap",'
        '"metadata":{"annotations":{},"name":"noted","namespace":"default"}}\n'
    )


def test_a_secret_in_a_manifest_has_its_values(api):
    outcomes = [api.submit(secret("login", password=value)) for value in ("one", "one", "two")]
    assert outcomes == [["created"], ["unchanged"], ["configured"]]
    stored = api.get(f"{CORE}/secrets/login")
    assert (stored["data"], "stringData" in stored) == ({"password": "dHdv"}, False)


def test_a_pod_keeps_its_finalizer_and_stays_until_that_is_removed(api):
    path = f"{CORE}/pods/final"
    document = pod("final", finalizers=["example.com/keep"], annotations={"sim/duration": "3600s"})
    assert api.submit(document) == ["created"]
    eventually(lambda: api.get(path)["status"]["phase"] == "Running", "the pod runs")
    api.ok("DELETE", path)
    eventually(lambda: api.get(path)["status"]["phase"] != "Running", "the pod has stopped")
    assert api.get(path)["metadata"]["finalizers"] == ["example.com/keep"]
    api.patch(path, {"metadata": {"finalizers": None}})
    assert api.send("GET", path).status_code == 404


@pytest.mark.parametrize("entry_point", ["manifest", "http"])
def test_a_new_node_becomes_ready_with_all_its_fields(api, entry_point):
    metadata = {"name": entry_point, "annotations": {"a": "b"}}
    node = {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "spec": {"podCIDR": "10.0.1.0/24"}}
    api.submit(node) if entry_point == "manifest" else api.ok("POST", "/api/v1/nodes", node)

    def ready():
        found = api.get(f"/api/v1/nodes/{entry_point}")
        return ("Ready", "True") in [
            (one["type"], one["status"]) for one in found["status"]["conditions"]
        ] and found

    found = eventually(ready, "the node is ready")
    assert (found["metadata"]["annotations"]["a"], found["spec"]["podCIDR"]) == ("b", "10.0.1.0/24")


def test_dedicated_commands_keep_unmodelled_fields(api):
    api.ok("POST", f"{APPS}/deployments", deployment("kept", container(A="1")))
    api.command("scale-object", kind="Deployment", name="kept", replicas=0)
    api.command("set-image", kind="Deployment", name="kept", image="x:2")
    api.command("restart-rollout", kind="Deployment", name="kept")
    eventually(
        lambda: api.get(f"{APPS}/deployments/kept")["metadata"]["generation"] == 4, "all three are applied"
    )
    found = template(api, "kept")
    (kept,) = found["spec"]["containers"]
    assert kept.items() >= {**container(A="1"), "image": "x:2"}.items()
    assert re.fullmatch(
        r"\d{4}-\d\d-\d\dT[\d:.]+Z", found["metadata"]["annotations"]["kubectl.kubernetes.io/restartedAt"]
    )


def test_a_changed_limit_also_changes_the_request_that_defaults_to_it(api):
    for limit in ("2", "1"):
        assert api.submit(deployment("limit", {**container(), "resources": {"limits": {"cpu": limit}}})) != [
            "refused"
        ]

    def requests():
        pods = api.get(f"{CORE}/pods?labelSelector=app=limit")["items"]
        return [one["spec"]["containers"][0]["resources"]["requests"] for one in pods]

    eventually(lambda: requests() == [{"cpu": "1"}], "the pod requests its new limit")


def test_the_pods_of_a_cron_job_have_its_command_and_volumes(api):
    volumes = [
        {"name": "scratch", "emptyDir": {}},
        {"name": "settings", "configMap": {"name": "c", "defaultMode": 0o644}},
    ]
    spec = {
        "restartPolicy": "Never",
        "containers": [{**container(), "command": ["date"]}],
        "volumes": volumes,
    }
    job = {"spec": {"template": {"metadata": {"labels": {"app": "cron"}}, "spec": spec}}}
    api.submit(
        {
            "apiVersion": "batch/v1",
            "kind": "CronJob",
            "metadata": {"name": "cron"},
            "spec": {"schedule": "@every 5s", "jobTemplate": job},
        }
    )
    first, *_ = eventually(
        lambda: api.get(f"{CORE}/pods?labelSelector=app=cron")["items"], "a pod is created"
    )
    assert (first["spec"]["containers"][0]["command"], first["spec"]["volumes"]) == (["date"], volumes)
