"""Conversion between stored objects and API documents."""

import json

import pytest

import synod
from app.kubeapi.cache import ObjectCache, object_of
from app.kubeapi.clock import Clock, age
from app.orchestration.manifests import read_object
from app.orchestration.manifests.render import to_document
from app.orchestration.objects import KINDS
from app.orchestration.protocol.commands import ApiRequest
from app.orchestration.store import ObjectStore
from app.orchestration.store.objects import with_server_fields
from app.orchestration.store.references import with_stored_uids
from app.orchestration.store.service_accounts import with_stored_account

MANIFEST = """
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replicas": 2,
 "selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}},
 "spec": {"containers": [{"name": "c", "image": "nginx", "ports": [{"containerPort": 80}]}]}}}}
{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"serviceName": "db",
 "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}},
 "spec": {"containers": [{"name": "c", "image": "postgres", "volumeMounts": [{"name": "d", "mountPath": "/d"}]}]}},
 "volumeClaimTemplates": [{"metadata": {"name": "d"}, "spec": {"accessModes": ["ReadWriteOnce"],
 "resources": {"requests": {"storage": "1Gi"}}}}]}}
{"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "each"}, "spec": {
 "selector": {"matchLabels": {"app": "each"}}, "template": {"metadata": {"labels": {"app": "each"}},
 "spec": {"containers": [{"name": "c", "image": "agent"}]}}}}
{"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "once"}, "spec": {"template": {"spec": {
 "restartPolicy": "Never", "containers": [{"name": "c", "image": "x"}]}}}}
{"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "tick"}, "spec": {"schedule": "*/5 * * * *",
 "jobTemplate": {"spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "c", "image": "x"}]}}}}}}
{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "web"}, "spec": {"minAvailable": 1,
 "selector": {"matchLabels": {"app": "web"}}}}
{"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"}, "spec": {"maxReplicas": 4,
 "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "metrics": [{"type": "Resource",
 "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}}}]}}
{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"selector": {"app": "web"},
 "ports": [{"port": 80}]}}
{"apiVersion": "v1", "kind": "ReplicationController", "metadata": {"name": "old"}, "spec": {"selector": {"app": "old"},
 "template": {"metadata": {"labels": {"app": "old"}}, "spec": {"containers": [{"name": "c", "image": "x"}]}}}}
{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "data": {"a": "MQ=="}}
{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"a": "1"}}
{"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 1000}
{"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q"}, "spec": {"hard": {"pods": "50"}}}
{"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "l"}, "spec": {"limits": [{"type": "Container",
 "max": {"cpu": "4"}}]}}
"""


@pytest.fixture(scope="module")
def run():
    run = synod.Run("datacenter", 7)
    run.advance("3s")
    decode, at, found = json.JSONDecoder(), 0, []
    while MANIFEST[at:].strip():
        at += len(MANIFEST[at:]) - len(MANIFEST[at:].lstrip())
        one, at = decode.raw_decode(MANIFEST, at)
        found.append(one)
    run.do("submit-manifest", manifest=json.dumps(found))
    run.advance("20s")
    return run


@pytest.fixture(scope="module")
def cache(run):
    return ObjectCache(run.picture, Clock.ending_at(run._world.now_us, 1_800_000_000_000_000))


def writable_objects(cache):
    """Yield (resource, object) for every object that clients can write."""
    for resource in cache.resources:
        if "update" in resource.verbs and resource.kind != "Event":
            for one in cache.snapshot(resource)[1]:
                derived = one.table == "Endpoints" and cache.derived.manages_endpoints(one.key)
                if one.table != "Lease" and not derived:
                    yield resource, one


def test_writing_back_a_document_changes_nothing(run, cache):
    tried = set()
    for resource, one in writable_objects(cache):
        document = one.document(resource, cache.clock)
        metadata = document["metadata"]
        request = ApiRequest(
            "update",
            resource.table,
            metadata["name"],
            metadata.get("namespace", ""),
            "test",
            json.dumps(document),
        )
        results = run._world.dry_run(request)
        assert isinstance(results, list), (results, document)
        (result,) = results
        assert (result.response.status, result.response.message) == ("ok", ""), (one.key, document)
        assert result.response.did == "unchanged", (resource.kind, one.key, result.before, result.after)
        tried.add(resource.kind)
    assert tried >= {
        "Pod",
        "Node",
        "Deployment",
        "StatefulSet",
        "DaemonSet",
        "Job",
        "CronJob",
        "ConfigMap",
        "Service",
    }


def test_document_round_trip_preserves_the_object(cache):
    """Otherwise a patch of one field would change others, and could start a rollout."""
    for _, one in writable_objects(cache):
        if one.key.startswith("system-"):
            continue
        obj = object_of(one.table, one.fields)
        document = with_stored_account(obj, to_document(obj)) if one.table == "Pod" else to_document(obj)
        parsed = with_server_fields(obj, with_stored_uids(ObjectStore(), obj, read_object(document)))
        assert parsed == obj, (one.table, one.key)


@pytest.mark.parametrize(
    ("kind", "path", "expected"),
    [
        ("Pod", "spec.securityContext", {}),
        ("EndpointSlice", "ports.0.name", ""),
        ("EndpointSlice", "ports.0.protocol", "TCP"),
        ("ReplicationController", "spec.selector", {"app": "old"}),
        ("Secret", "type", "Opaque"),
    ],
)
def test_fields_that_clients_rely_on_are_defaulted(cache, kind, path, expected):
    """kubectl crashes or prints nothing if one of these fields is missing."""
    resource = next(one for one in cache.resources if one.kind == kind)
    for obj in (one for one in cache.snapshot(resource)[1] if one.key != "default/kubernetes"):
        found = obj.document(resource, cache.clock)
        for step in path.split("."):
            found = found[int(step) if step.isdigit() else step]
        assert found == expected, obj.key


@pytest.mark.slow
def test_creation_timestamps_and_node_heartbeats_are_set(cache):
    for resource in cache.resources:
        for obj in cache.snapshot(resource)[1]:
            assert obj.document(resource, cache.clock)["metadata"]["creationTimestamp"], obj.key
    nodes = cache.resource("", "v1", "nodes")
    for node in cache.snapshot(nodes)[1]:
        for condition in node.document(nodes, cache.clock)["status"]["conditions"]:
            assert condition["lastHeartbeatTime"] == condition["lastTransitionTime"]


def test_every_kind_is_served_under_one_name(cache):
    tables = [
        table
        for resource in cache.resources
        for table in resource.tables
        if resource.group != "events.k8s.io"
    ]
    assert set(KINDS) <= set(tables)
    assert len(tables) == len(set(tables))


@pytest.mark.parametrize(
    ("seconds", "expected"),
    [
        (0, "0s"), (119, "119s"), (120, "2m"), (125, "2m5s"), (600, "10m"), (10_800, "3h"), (11_100, "3h5m"), (28_800, "8h"),
        (172_800, "2d"), (180_000, "2d2h"), (700_000, "8d"), (70_000_000, "2y80d"), (-5, "0s"),
    ],
)  # fmt: skip
def test_age_format_matches_kubectl(seconds, expected):
    assert age(seconds) == expected


def test_speed_changes_do_not_shift_past_timestamps():
    clock = Clock.ending_at(10_000_000, 1_000_000_000, 1.0)
    before = clock.wall_us(4_000_000)
    assert before == 994_000_000
    # Pause for an hour, then run at 10x speed.
    clock.record_time(20_000_000, 1_010_000_000, 1.0)
    clock.record_time(20_000_001, 4_610_000_000, 10.0)
    assert clock.wall_us(4_000_000) == before
    assert clock.wall_us(20_000_000) == 1_010_000_000
    assert clock.wall_us(30_000_001) == 4_611_000_000


@pytest.mark.slow
def test_copy_of_a_job_is_rejected_and_its_template_is_immutable(api):
    path, spec = (
        "/apis/batch/v1/namespaces/default/jobs",
        {"restartPolicy": "Never", "containers": [{"name": "main", "image": "x", "command": ["true"]}]},
    )
    job = api.ok("POST", path, {"metadata": {"name": "original"}, "spec": {"template": {"spec": spec}}})
    copy = api.send("POST", path, {"metadata": {"name": "copy"}, "spec": job["spec"]})
    assert "`selector` not auto-generated" in copy.json["message"]
    job["spec"]["template"]["spec"]["containers"][0]["image"] = "other"
    del job["metadata"]["resourceVersion"]
    message = api.send("PUT", f"{path}/original", job).json["message"]
    assert "field is immutable" in message
    assert '"extra"' not in message
