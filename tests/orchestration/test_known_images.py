"""Well-known images behave as in Kubernetes, or get a warning."""

from __future__ import annotations

import pytest

from app.orchestration.protocol.api_events import ObjectApplied
from tests.orchestration.apply import apply, cluster_of, pods
from tests.orchestration.manifest_builders import make_object
from tests.orchestration.single_pod import SinglePod, shell

WEB = {"name": "web", "image": "nginx"}
PASSWORD = {"env": [{"name": "POSTGRES_PASSWORD_FILE", "value": "/p"}]}


@pytest.mark.parametrize(
    ("containers", "code"),
    [
        ([{"image": "busybox"}], 0),
        ([{"image": "ubuntu:24.04"}], 0),
        ([{"image": "busybox", "stdin": True}], None),
        ([{"image": "example.com/busybox"}], None),
        ([{"image": "python:3.12-slim"}], 0),
        ([{"image": "mariadb:11"}], 1),
        ([{"image": "postgres:16"}], 1),
        ([{"image": "mysql", "args": ["--port=3307"]}], 1),
        ([{"image": "postgres:16", **PASSWORD}], None),
        ([{"image": "postgres:16", "args": ["psql", "-h", "db"]}], None),
        ([{"image": "httpd"}, WEB], 1),
        ([{"image": "redis"}, WEB], None),
        ([{"image": "alpine", "command": ["/bin/bash", "-c", "sleep 1d"]}], 128),
        ([{"image": "busybox", "args": ["bash"], "stdin": True}], 128),
        ([{"image": "debian", "command": ["/bin/bash", "-c", "sleep 1d"]}], None),
    ],
)
def test_container_that_would_fail_in_kubernetes_crashes(containers, code):
    found = SinglePod(*containers).run(5)
    *others, last = found.pod.status.container_statuses
    ended = last.state.terminated or last.last_state.terminated
    assert (ended and ended.exit_code, last.ready, found.warning) == (code, code is None, "")
    assert all(one.ready for one in others)


def test_annotation_overrides_a_known_failure():
    assert SinglePod({"image": "mysql"}, annotations={"sim/duration": "1h"}).run(5).state == "Ready"


@pytest.mark.parametrize(
    ("container", "code", "seconds"), [({}, 0, 1), (shell("sleep 600"), 137, 31), ({"image": "mine"}, 143, 1)]
)
def test_exit_after_a_failed_probe_depends_on_the_program(container, code, seconds):
    probe = {"exec": {"command": ["false"]}, "periodSeconds": 1, "failureThreshold": 1}
    (status,) = SinglePod(container | {"livenessProbe": probe}).run(32).pod.status.container_statuses
    ended = status.last_state.terminated
    assert (ended.exit_code, round((ended.finished_at - ended.started_at) / 1e6)) == (code, seconds)


def test_fields_without_effect_share_one_warning():
    container = {
        "lifecycle": {"preStop": {"httpGet": {"port": 80}}},
        "securityContext": {"readOnlyRootFilesystem": True, "privileged": False},
    }
    volumes = [{"name": "a", "hostPath": {"path": "/a"}}, {"name": "b", "emptyDir": {}}]
    assert (
        SinglePod(container, volumes=volumes, securityContext={"runAsUser": 1000})
        .run(1)
        .warning.endswith(
            "these fields are stored but not simulated: securityContext.readOnlyRootFilesystem,"
            " securityContext.runAsUser, volumes.hostPath"
        )
    )


def test_changed_image_gets_a_warning_that_names_the_fault():
    found = SinglePod({}).run(1).set_image("nginx:1.161")
    created, changed = (one.message for one in found.cluster.events_of(ObjectApplied))
    assert created == ""
    assert "synod fault remove-image nginx:1.161" in changed


@pytest.mark.parametrize(
    ("others", "sidecars", "phase"),
    [([WEB], [], "Running"), ([], [WEB | {"restartPolicy": "Always"}], "Succeeded")],
)
def test_job_with_a_server_completes_only_if_it_is_a_sidecar(others, sidecars, phase):
    spec = {
        "restartPolicy": "Never",
        "containers": [{"name": "main", **shell("true")}, *others],
        "initContainers": sidecars,
    }
    cluster = cluster_of()
    apply(cluster, make_object("batch/v1", "Job", spec={"template": {"spec": spec}}))
    cluster.run(30)
    assert pods(cluster)[0].status.phase == phase


@pytest.mark.parametrize(
    ("image", "intended"),
    [
        ("ngnix", "nginx"),
        ("reddis:7", "redis"),
        ("docker.io/library/busybx", "busybox"),
        ("mongodb", "mongo"),
    ],
)
def test_misspelt_image_of_a_new_pod_gets_a_warning(image, intended):
    assert f'"{image}" (did you mean "{intended}"?)' in SinglePod({"image": image}).run(1).warning
