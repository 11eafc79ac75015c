"""Generated values, and the re-creation of exported objects, as on Kubernetes v1.34.3."""

import re
from uuid import UUID

import pytest

from app.orchestration.patching import APPLY, MERGE
from tests.kubeapi.conftest import CORE, config_map, pod
from tests.patience import eventually

pytestmark = pytest.mark.slow
MAPS, PODS = f"{CORE}/configmaps", f"{CORE}/pods"


def test_generated_values_have_the_real_format(api):
    uid = api.ok("POST", PODS, pod("ids"))["metadata"]["uid"]
    eventually(lambda: api.get(f"{PODS}/ids")["status"]["phase"] == "Running", "the pod runs")
    event = api.get(f"{CORE}/events?fieldSelector=involvedObject.uid={uid}")["items"][0]
    assert UUID(uid).version == UUID(event["metadata"]["uid"]).version == 8
    (status,) = api.get(f"{PODS}/ids")["status"]["containerStatuses"]
    assert re.fullmatch("containerd://[0-9a-f]{64}", status["containerID"])


def test_dependent_is_collected_with_its_owner_and_when_created_again(api):
    uid = api.ok("POST", MAPS, config_map("owner"))["metadata"]["uid"]
    owners = [{"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": uid}]
    dependent = {"metadata": {"name": "dependent", "ownerReferences": owners}}
    api.ok("POST", MAPS, dependent)
    assert api.get(f"{MAPS}/dependent")["metadata"]["ownerReferences"] == owners
    api.ok("DELETE", f"{MAPS}/owner", {"preconditions": {"uid": uid}})
    api.ok("POST", f"{MAPS}?dryRun=All", dependent)
    assert "garbage-collected" in api.send("POST", MAPS, dependent).headers["Warning"]
    assert api.send("GET", f"{MAPS}/dependent").status_code == 404


def test_export_of_a_deleted_object(api):
    export, path = api.ok("POST", MAPS, config_map("old")), f"{MAPS}/old"
    api.ok("DELETE", path)
    assert "resourceVersion should not be set" in api.send("POST", MAPS, export).text
    assert "uid mismatch" in api.send("PATCH", f"{path}?fieldManager=a", export, APPLY).text
    api.ok("POST", MAPS, {**export, "metadata": {**export["metadata"], "resourceVersion": ""}})
    assert "has been modified" in api.send("PATCH", path, export, MERGE).text


@pytest.mark.parametrize(("own", "expected"), [([], "shared"), ([{"name": "own"}], "own")])
def test_pod_gets_the_pull_secrets_of_its_account(api, own, expected):
    api.patch(f"{CORE}/serviceaccounts/default", {"imagePullSecrets": [{"name": "shared"}]})
    document = pod(expected)
    document["spec"]["imagePullSecrets"] = own
    assert api.ok("POST", PODS, document)["spec"]["imagePullSecrets"] == [{"name": expected}]
