"""API writes are applied exactly once, and malformed ones cannot crash the store."""

import json
import random
from itertools import count

import pytest
from msgspec.structs import replace

from app.kubeapi.resources import defined_by
from app.orchestration.api.admission import admit
from app.orchestration.api.application import steps_of
from app.orchestration.api.requests import translate
from app.orchestration.api.writes import PATCH_TYPES, write_operation
from app.orchestration.manifests.last_applied import LAST_APPLIED
from app.orchestration.manifests.render import to_document
from app.orchestration.objects.hashing import public_uid, uuid_of
from app.orchestration.objects.unstructured import DEFINITION as DEFINITIONS
from app.orchestration.patching import APPLY, JSON
from app.orchestration.protocol.commands import ApiRequest, ScaleObject
from app.orchestration.settings import DATACENTER
from app.orchestration.store import ObjectStore
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.replicated import Request
from tests.orchestration.manifest_builders import TEMPLATE, autoscaler, make_object, pod, workload
from tests.support.custom_kinds import DEFINITION, ROCKET

JOB = {"template": {"spec": {**TEMPLATE["spec"], "restartPolicy": "Never"}}}
DOCUMENTS = [
    DEFINITION,
    ROCKET,
    pod(volumes=[{"name": "v", "emptyDir": {}}]),
    workload("Deployment"),
    workload("StatefulSet"),
    autoscaler(),
    make_object("batch/v1", "Job", spec=JOB),
    make_object("batch/v1", "CronJob", spec={"schedule": "@daily", "jobTemplate": {"spec": JOB}}),
    make_object("v1", "ConfigMap", data={"a": "1"}),
    make_object("v1", "Secret", data={"a": "synod-secret:1"}),
    make_object("v1", "Service", spec={"ports": [{"port": 80}]}),
    make_object("v1", "Node"),
    make_object("v1", "Namespace"),
]
JUNK = [
    None,
    True,
    -1,
    1.5,
    "",
    "x",
    "{}",
    '{"metadata":1}',
    [],
    [None],
    [{}],
    [[1]],
    {},
    {"name": 1},
    {"a": {"b": None}},
]
NAMES = [
    "metadata",
    "annotations",
    LAST_APPLIED,
    "managedFields",
    "status",
    "spec",
    "versions",
    "names",
    "labels",
]


def populated():
    store = ObjectStore()
    for step in steps_of(json.dumps(DOCUMENTS), DATACENTER, lambda: ""):
        assert store.apply(1, Request("", 0, step.op)).status == "ok"
    return store


@pytest.mark.parametrize("restored", [False, True], ids=["same replica", "from a snapshot"])
def test_a_retry_after_a_timeout_does_not_undo_a_later_write(restored):
    store = populated()
    _, first = translate(ScaleObject("Deployment", "web", 2), 0, 0, 1, DATACENTER)
    _, second = translate(ScaleObject("Deployment", "web", 3), 0, 0, 2, DATACENTER)
    result = store.apply(2, Request("session-a", 1, first)).result
    store.apply(3, Request("session-b", 1, second))
    if restored:
        snapshot, store = store.snapshot(), ObjectStore()
        store.restore(snapshot)
    assert store.apply(4, Request("session-a", 2, first)).result == result
    assert store.deployments["default/web"].spec.replicas == 3


@pytest.mark.parametrize("version", ["v1", "v1beta1"])
@pytest.mark.parametrize("spec", ["x", {"versions": [None]}, {"names": {"shortNames": 1}}])
def test_a_malformed_definition_is_rejected(version, spec):
    document = {**DEFINITION, "apiVersion": f"apiextensions.k8s.io/{version}", "spec": spec}
    assert admit(SubmitManifest(json.dumps([document]))).code == "manifest-value"


@pytest.mark.parametrize(("verb", "patch_type"), [("create", ""), ("patch", APPLY)])
def test_a_uid_precondition_keeps_a_write_from_creating_its_object(verb, patch_type):
    body = json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "new"}})
    request = ApiRequest(verb, "Namespace", "new", object=body, uid="old", patch_type=patch_type)
    outcome = populated().apply(2, Request("", 0, write_operation(request, 0, DATACENTER)))
    assert outcome.result["why"] == "Conflict"


@pytest.mark.parametrize("form", [public_uid, uuid_of])
def test_a_stored_command_may_name_an_object_by_either_of_its_uuids(form):
    store, slots = ObjectStore(), count(1)

    def write(verb, document, uid=""):
        name, slot = document["metadata"]["name"], next(slots)
        request = ApiRequest(verb, document["kind"], name, "default", object=json.dumps(document), uid=uid)
        outcome = store.apply(
            slot, Request("", 0, write_operation(request, 0, DATACENTER, uid=f"api1.1.{slot}"))
        )
        assert outcome.status == "ok", outcome.result
        return store.get(document["kind"], f"default/{name}")

    job = write("create", make_object("batch/v1", "Job", spec=JOB))
    uid = form(job.metadata.uid)
    exported = json.loads(json.dumps(to_document(job)).replace(public_uid(job.metadata.uid), uid))
    assert write("update", exported, uid).spec == job.spec
    dependent = make_object("v1", "ConfigMap")
    owner = {"apiVersion": "batch/v1", "kind": "Job", "name": job.metadata.name, "uid": uid}
    dependent["metadata"]["ownerReferences"] = [owner]
    assert write("create", dependent).metadata.owner_references[0].uid == job.metadata.uid


def mutated(value, rng):
    """Replace or add one value somewhere in a document."""
    if isinstance(value, dict) and rng.random() < 0.85:
        name = rng.choice([*value, *value, rng.choice(NAMES)])
        return {**value, name: mutated(value.get(name, {}), rng)}
    if isinstance(value, list) and value and rng.random() < 0.85:
        return [mutated(value[0], rng), *value[1:]]
    return rng.choice(JUNK)


def random_operations(store, rng):
    kind = rng.choice([kind for kind, table in store.objects.items() if table])
    target = rng.choice(list(store.objects[kind].values()))
    body = mutated(to_document(target), rng)
    if rng.random() < 0.2:
        manifest = SubmitManifest(json.dumps([body]))
        return (
            []
            if admit(manifest)
            else [step.op for step in steps_of(manifest.manifest, DATACENTER, lambda: "")]
        )
    patch_type = rng.choice(PATCH_TYPES)
    verb = rng.choice(["patch", "patch", "update", "create"])
    if (verb, patch_type) == ("patch", JSON):
        body = [{"op": "replace", "path": "", "value": body}]
    request = ApiRequest(
        verb, kind, target.metadata.name, target.metadata.namespace, object=json.dumps(body), patch_type=patch_type,
        subresource=rng.choice(["", "", "", "scale", "status"]), manager=rng.choice("ab"), force=True,
    )  # fmt: skip
    return [] if admit(request) else [write_operation(request, 0, DATACENTER)]


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(10))
def test_a_malformed_write_fails_without_stopping_the_run(seed):
    store, rng, statuses = populated(), random.Random(seed), set()
    for _ in range(300):
        for op in random_operations(store, rng):
            revision = store.revision
            outcome = store.apply(1, Request("", 0, replace(op, id="")))
            assert outcome.status == "ok" or store.revision == revision
            statuses.add(outcome.status)
            list(defined_by(one.content for one in store.objects[DEFINITIONS].values()))
    assert statuses == {"ok", "failed"}
