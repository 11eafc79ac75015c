"""Commands on objects: each is logged and applied by the store, or rejected with a message."""

from __future__ import annotations

import json
from typing import Any

import pytest

from app.i18n import translate_code
from app.orchestration.api.admission import admit
from app.orchestration.objects.pod import LOAD
from app.orchestration.protocol import commands as asked
from app.orchestration.protocol.api_events import ChangeRequested, DeletionRequested, SubmissionFailed
from app.vocabulary.base import Command
from app.vocabulary.commands import DeleteJob, SubmitManifest
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import make_object, pod, workload


def apply(*documents: dict[str, Any]) -> SubmitManifest:
    return SubmitManifest(json.dumps(list(documents)))


def send(cluster: Cluster, command: Command) -> None:
    assert admit(command) is None
    cluster.submit(command)
    cluster.run(0.1)


def cluster_with(*documents: dict[str, Any]) -> Cluster:
    cluster = Cluster()
    cluster.run(1)
    send(cluster, apply(*documents))
    return cluster


def failures(cluster: Cluster) -> list[str]:
    return [event.message or event.why for event in cluster.events_of(SubmissionFailed)]


def test_reapplying_updates_the_existing_object():
    cluster = cluster_with(workload("Deployment"))
    send(cluster, asked.ScaleObject("Deployment", "web", 4))
    send(cluster, apply(workload("Deployment", minReadySeconds=7)))
    spec = cluster.store.deployments["default/web"].spec
    assert (spec.replicas, spec.min_ready_seconds) == (4, 7), "the manifest does not set replicas"
    send(cluster, apply(workload("Deployment", replicas=1)))
    assert cluster.store.deployments["default/web"].spec.replicas == 1
    assert failures(cluster) == []
    assert cluster.fold()["Deployment"].keys() == cluster.store.deployments.keys()


def test_applying_the_same_manifest_twice_succeeds():
    job = make_object(
        "batch/v1",
        "Job",
        spec={"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main"}]}}},
    )
    cluster = cluster_with(pod(), job)
    cluster.run(1)
    send(cluster, apply(pod(), job))
    assert failures(cluster) == []
    changed = {**job, "spec": {**job["spec"], "completionMode": "Indexed", "completions": 1}}
    send(cluster, apply(changed))
    (message,) = failures(cluster)
    assert message.startswith('Job "it" is invalid: spec.completionMode: Invalid value: "Indexed"')


@pytest.mark.parametrize(
    ("command", "verb", "detail"),
    [
        (asked.ScaleObject("Deployment", "web", 3), "scale", "3"),
        (asked.PauseRollout("web"), "pause", ""),
        (asked.ResumeRollout("web"), "resume", ""),
        (asked.RestartRollout("Deployment", "web"), "restart", ""),
        (asked.SetImage("Deployment", "web", "web:2"), "image", "web:2"),
        (asked.TaintNode("c1", "zone", "NoSchedule", "b"), "taint", "zone=b:NoSchedule"),
        (asked.LabelNode("c1", "disk", "ssd"), "label", "disk=ssd"),
        (asked.LabelNode("c1", "disk"), "label", "disk-"),
        (asked.EvictPod("it"), "evict", ""),
    ],
)
def test_each_command_is_logged_and_applied(command, verb, detail):
    cluster = cluster_with(workload("Deployment", replicas=1), pod())
    before = cluster.store.revision
    send(cluster, command)
    (result,) = cluster.events_of(ChangeRequested)
    assert (result.verb, result.detail) == (verb, detail)
    assert failures(cluster) == []
    noop = command in (asked.ResumeRollout("web"), asked.LabelNode("c1", "disk"))
    assert noop or cluster.store.revision > before


def test_deletions():
    cluster = cluster_with(workload("Deployment", replicas=0), make_object("v1", "Namespace"))
    send(cluster, asked.RemoveObject("Deployment", "web", propagation="Foreground"))
    send(cluster, asked.RemoveObject("Namespace", "it"))
    assert "default/web" not in cluster.store.deployments
    assert "it" not in cluster.store.namespaces
    assert [event.key for event in cluster.events_of(DeletionRequested)] == ["default/web", "it"]


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (asked.ScaleObject("Deployment", "none", 3), 'deployments.apps "none" not found'),
        (asked.UndoRollout("Deployment", "web"), 'no rollout history found for deployment "web"'),
        (asked.UntaintNode("c1", "zone"), 'taint "zone" not found'),
        (asked.RemoveObject("Service", "x"), 'services "x" not found'),
        (asked.EvictPod("none"), 'pods "none" not found'),
        (DeleteJob("none"), 'jobs.batch "none" not found'),
    ],
)
def test_store_errors_are_reported(command, expected):
    cluster = cluster_with(workload("Deployment", replicas=0))
    send(cluster, command)
    assert failures(cluster) == [expected]


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (
            asked.ScaleObject("DaemonSet", "web", 3),
            'kind is "DaemonSet"; expected Deployment or ReplicaSet or',
        ),
        (asked.ScaleObject("Deployment", "web", -1), "replicas must be between 0 and 10,000 (got -1)"),
        (asked.UndoRollout("Deployment", "web", -1), "revision must be between 0"),
        (asked.RemoveObject("Lease", "c1"), 'kind is "Lease"; expected'),
        (
            asked.RemoveObject("Pod", "p", propagation="Later"),
            'propagation is "Later"; expected Background or',
        ),
        (asked.SetImage("Deployment", "web", ""), "length of image must be between 1"),
        (asked.TaintNode("c1", "zone", "Never"), 'effect is "Never"; expected NoSchedule or'),
        (asked.UntaintNode("c1", "a b"), 'key is "a b"; expected a qualified name'),
        (asked.LabelNode("c1", "disk", "a b"), 'value is "a b"; expected at most 63'),
        (asked.PauseRollout("Web"), 'name is "Web"'),
    ],
)
def test_invalid_command_is_rejected_at_admission(command, expected):
    rejection = admit(command)
    assert rejection is not None
    assert translate_code("refused", rejection.code, rejection.fields).startswith(expected)


def test_zero_load_keeps_the_annotation():
    """Removing the annotation would restore the pods' default usage, so an autoscaler would never scale down."""
    cluster = cluster_with(workload("Deployment", replicas=0))
    send(cluster, asked.SetLoad("Deployment", "web", 0))
    assert cluster.store.deployments["default/web"].metadata.annotations[LOAD] == "0"
