"""Validation, generated fields and rollbacks through the API. tests/differential compares single fields with Kubernetes."""

import json

import pytest

from app.orchestration.api.admission import admit
from app.orchestration.objects.quantity import canonical_quantity
from app.orchestration.patching import STRATEGIC
from app.orchestration.protocol.commands import ApiRequest
from app.scenarios.pasted import read_manifest, read_manifest_unless_recorded
from app.scenarios.yaml_text import ManifestTextError
from app.vocabulary.commands import SubmitManifest
from tests.kubeapi.conftest import APPS, CORE, container, deployment, pod
from tests.patience import eventually

JOBS = "/apis/batch/v1/namespaces/default/jobs"


def pod_with(name, **fields):
    return {**pod(name), "spec": {"containers": [{**container(), **fields}]}}


@pytest.mark.parametrize(
    ("written", "canonical"),
    [("0.5Gi", "512Mi"), ("0.1", "100m"), ("2000m", "2"), ("1000", "1k"), ("1.5Ki", "1536"), ("0.5Ki", "512"),
     ("12e6", "12e6"), ("1500M", "1500M"), ("0Gi", "0"), ("0.0001", "1m"), ("0.1Mi", "104857600m")],
)  # fmt: skip
def test_quantities_are_canonical(written, canonical):
    assert canonical_quantity(written) == canonical


def test_a_response_lists_several_errors(api):
    response = api.send("POST", f"{CORE}/pods", pod_with("wrong", imagePullPolicy="always", livenessProbe={}))
    causes = response.get_json()["details"]["causes"]
    assert [(cause["reason"], cause["field"]) for cause in causes] == [
        ("FieldValueRequired", "spec.containers[0].livenessProbe"),
        ("FieldValueNotSupported", "spec.containers[0].imagePullPolicy"),
    ]


def test_a_null_spec_is_validated_as_an_empty_one(api):
    ingresses = "/apis/networking.k8s.io/v1/namespaces/default/ingresses"
    assert api.send("POST", ingresses, {"metadata": {"name": "null"}, "spec": None}).status_code == 422


def test_a_new_manifest_is_validated_but_a_recorded_command_is_not():
    wrong = pod_with("wrong", imagePullPolicy="always")
    with pytest.raises(ManifestTextError) as raised:
        read_manifest(json.dumps(wrong, indent=1))
    assert raised.value.refused.fields["line"] == 13
    assert admit(SubmitManifest(read_manifest_unless_recorded(json.dumps([wrong])))) is None
    assert admit(ApiRequest("create", "Pod", "wrong", "default", object=json.dumps(wrong))) is None


@pytest.mark.slow
def test_an_invalid_object_can_be_updated_but_not_made_worse(api):
    seq = api.command("submit-manifest", manifest=json.dumps(deployment("old", {"name": "main"})))["seq"]
    eventually(lambda: api.rest("GET", f"manifests/{seq}")["state"] == "done", "the manifest is applied")
    assert "no image" in api.rest("GET", f"manifests/{seq}")["objects"][0]["message"]
    path = f"{APPS}/deployments/old"
    assert api.patch(path, {"spec": {"replicas": 0}})["spec"]["replicas"] == 0
    worse = {"spec": {"template": {"spec": {"dnsPolicy": "x"}}}}
    assert api.send("PATCH", path, worse, STRATEGIC).status_code == 422


def test_a_new_image_keeps_the_pull_policy_of_a_pod(api):
    api.ok("POST", f"{CORE}/pods", pod_with("retagged"))
    for image in ("x:1", "x:latest"):
        patch = {"spec": {"containers": [{"name": "main", "image": image}]}}
        (changed,) = api.patch(f"{CORE}/pods/retagged", patch, STRATEGIC)["spec"]["containers"]
        assert (changed["image"], changed["imagePullPolicy"]) == (image, "Always")


def test_resizing_warns_unless_it_uses_the_subresource(api):
    api.ok("POST", f"{CORE}/pods", pod_with("sized", resources={"requests": {"cpu": "10m"}}))
    for subresource, cpu in (("/resize", "20m"), ("", "30m")):
        patch = {"spec": {"containers": [{"name": "main", "resources": {"requests": {"cpu": cpu}}}]}}
        response = api.send("PATCH", f"{CORE}/pods/sized{subresource}", patch, STRATEGIC)
        assert response.get_json()["spec"]["containers"][0]["resources"]["requests"] == {"cpu": cpu}
        assert ("Warning" in response.headers) == (not subresource)


@pytest.mark.slow
def test_a_priority_without_a_class_causes_a_warning(api):
    manifest = pod("urgent")
    manifest["spec"]["priority"] = 5
    assert "PriorityClass" in api.send("POST", f"{CORE}/pods", manifest).headers["Warning"]


def test_generated_names_end_in_five_characters(api):
    names = [
        api.ok("POST", f"{CORE}/configmaps", {"metadata": {"generateName": prefix}})["metadata"]["name"]
        for prefix in ("a-", "a-", "b" * 63)
    ]
    assert [len(name) for name in dict.fromkeys(names)] == [7, 7, 63]


def test_a_job_selects_its_pods_by_uid_and_stays_updatable(api):
    template = {"spec": {"restartPolicy": "Never", "containers": [container()]}}
    spec = {"template": template, "completions": 1, "completionMode": "Indexed"}
    job = api.ok("POST", JOBS, {"metadata": {"name": "indexed"}, "spec": spec})
    ((key, uid),) = job["spec"]["selector"]["matchLabels"].items()
    assert (job["spec"]["template"]["metadata"]["labels"][key], job["metadata"]["uid"]) == (uid, uid)
    assert (
        api.patch(f"{JOBS}/indexed", {"spec": {"parallelism": 2}})["spec"]["template"]
        == job["spec"]["template"]
    )
    (own,) = eventually(lambda: api.get(f"{CORE}/pods?labelSelector={key}={uid}")["items"], "the pod exists")
    assert [variable["name"] for variable in own["spec"]["containers"][0]["env"]] == ["JOB_COMPLETION_INDEX"]


@pytest.mark.parametrize("kind", ["StatefulSet", "DaemonSet"])
def test_the_data_of_a_revision_rolls_its_owner_back(api, kind):
    name, path = kind.lower(), f"{APPS}/{kind.lower()}s"
    first = api.ok("POST", path, {**deployment(name, container()), "kind": kind})["spec"]["template"]
    revisions = f"{APPS}/controllerrevisions?labelSelector=app={name}"
    (revision,) = eventually(lambda: api.get(revisions)["items"], "the revision exists")
    api.patch(f"{path}/{name}", {"spec": {"template": {"spec": {"containers": [container(A="1")]}}}})
    assert api.patch(f"{path}/{name}", revision["data"], STRATEGIC)["spec"]["template"] == first


def test_the_schema_has_required_fields_and_enums(api):
    schemas = api.get("/openapi/v3/api/v1")["components"]["schemas"]
    action, spec = schemas["io.k8s.api.v1.HTTPGetAction"], schemas["io.k8s.api.v1.PodSpec"]
    assert (action["required"], action["properties"]["scheme"]["enum"]) == (["port"], ["HTTP", "HTTPS"])
    assert spec["required"] == ["containers"]
    assert spec["properties"]["restartPolicy"]["enum"] == ["Always", "Never", "OnFailure"]
