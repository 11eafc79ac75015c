"""The objects that every cluster has, and the ServiceAccounts of pods."""

import pytest

from app.orchestration.patching import MERGE, STRATEGIC
from tests.kubeapi.conftest import APPS, CORE, container, deployment, pod
from tests.patience import eventually

RBAC = "/apis/rbac.authorization.k8s.io/v1"
DEFAULTS = [
    (f"{CORE}/serviceaccounts", "default"),
    (f"{CORE}/configmaps", "kube-root-ca.crt"),
    (f"{CORE}/services", "kubernetes"),
    (f"{CORE}/endpoints", "kubernetes"),
    (f"{RBAC}/clusterroles", "view"),
    (f"{RBAC}/clusterrolebindings", "system:discovery"),
]


def names(api, path):
    return [item["metadata"]["name"] for item in api.get(path)["items"]]


@pytest.mark.sweep
@pytest.mark.parametrize(("collection", "name"), DEFAULTS)
def test_default_object_can_be_changed_and_returns_after_deletion(api, collection, name):
    path = f"{collection}/{name}"
    original = api.get(path)
    assert name in names(api, collection)
    copy = {**original, "metadata": {"name": original["metadata"]["name"]}}
    assert api.send("POST", collection, copy).status_code == 409
    assert api.ok("PUT", f"{path}?dryRun=All", original) == api.ok("PUT", path, original) == original
    labelled = api.ok("PUT", path, {**original, "metadata": {**original["metadata"], "labels": {"a": "b"}}})
    assert api.get(path) == labelled != original
    assert api.send("PUT", path, original).status_code == 409
    api.ok("DELETE", path)
    recreated = api.get(path)
    assert recreated["metadata"]["uid"] != original["metadata"]["uid"]
    assert {**recreated, "metadata": {}} == {**original, "metadata": {}}


def test_default_objects_come_and_go_with_their_namespace(api):
    base = "/api/v1/namespaces/team"
    api.ok("POST", "/api/v1/namespaces", {"metadata": {"name": "team"}})
    assert names(api, f"{base}/serviceaccounts") + names(api, f"{base}/configmaps") == [
        "default",
        "kube-root-ca.crt",
    ]
    api.ok(
        "POST", f"{base}/resourcequotas", {"metadata": {"name": "q"}, "spec": {"hard": {"configmaps": "5"}}}
    )
    eventually(
        lambda: api.get(f"{base}/resourcequotas/q").get("status", {}).get("used") == {"configmaps": "1"},
        "it counts",
    )
    api.ok("DELETE", f"{base}/serviceaccounts/default")
    api.patch(f"{base}/serviceaccounts/default", {"imagePullSecrets": [{"name": "registry"}]})
    api.patch(base, {"metadata": {"labels": {"a": "b"}}})
    assert api.get(f"{base}/serviceaccounts/default")["imagePullSecrets"] == [{"name": "registry"}]
    api.ok("DELETE", base)
    assert api.send("GET", base).status_code == 404
    assert names(api, f"{base}/serviceaccounts") + names(api, f"{base}/configmaps") == []


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("name", "spec", "account"),
    [
        ("omitted", {}, "default"),
        ("explicit", {"serviceAccountName": "default"}, "default"),
        ("named", {"serviceAccountName": "robot"}, "robot"),
        ("alias", {"serviceAccount": "robot"}, "robot"),
    ],
)
def test_pod_names_its_account_and_can_still_be_updated(api, name, spec, account):
    manifest = pod(name)
    manifest["spec"] |= spec
    assert (
        api.submit({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "robot"}}, manifest)[1]
        == "created"
    )
    assert api.submit(manifest) == ["unchanged"]
    patched = api.patch(
        f"{CORE}/pods/{name}", {"spec": {"containers": [{"name": "main", "image": "y"}]}}, STRATEGIC
    )
    assert patched["spec"]["serviceAccountName"] == patched["spec"]["serviceAccount"] == account
    assert (
        api.send("PATCH", f"{CORE}/pods/{name}", {"spec": {"serviceAccountName": "x"}}, MERGE).status_code
        == 422
    )


def test_pods_are_rejected_until_their_account_exists(api):
    lone, workload = pod("lone"), deployment("web", container())
    lone["spec"]["serviceAccountName"] = workload["spec"]["template"]["spec"]["serviceAccountName"] = "late"
    refused = api.send("POST", f"{CORE}/pods", lone)
    assert refused.status_code == 403
    assert 'serviceaccount \\"late\\" not found' in refused.text
    assert api.send("POST", f"{APPS}/deployments", workload).status_code == 201
    eventually(lambda: names(api, f"{CORE}/events?fieldSelector=reason=FailedCreate"), "the pod is rejected")
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "late"}}
    assert api.send("POST", f"{CORE}/serviceaccounts", account).status_code == 201
    eventually(lambda: names(api, f"{CORE}/pods?labelSelector=app=web"), "the pod is created")
