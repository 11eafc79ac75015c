"""Well-known images behave as in Kubernetes, or get a warning."""

from __future__ import annotations

import pytest

from tests.orchestration.apply import apply, cluster_of, pods
from tests.orchestration.manifest_builders import make_object
from tests.orchestration.single_pod import SinglePod, shell

WEB = {"name": "web", "image": "nginx"}


@pytest.mark.parametrize(
    ("containers", "warning"),
    [
        ([{"image": "postgres:16"}], "POSTGRES_PASSWORD"),
        ([{"image": "postgres:16", "env": [{"name": "POSTGRES_PASSWORD_FILE", "value": "/p"}]}], ""),
        ([{"image": "httpd"}, WEB], "also listens on port 80"),
        ([{"image": "redis"}, WEB], ""),
        ([{"image": "alpine", "command": ["/bin/bash", "-c", "sleep 9"]}], "has no bash"),
    ],
)
def test_mistake_that_is_not_simulated_gets_a_warning(containers, warning):
    found = SinglePod(*containers).run(1).warning
    assert warning in found
    assert bool(found) == bool(warning)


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
