"""Image pulls follow the pull policy, and fail with a backoff if the registry is down or lacks the image."""

from __future__ import annotations

import json

import pytest

from app.faults.heal import EndFault
from app.faults.missing_image import RemoveImage
from app.faults.registry_down import StopRegistry
from app.orchestration.containers.registry import Registry
from app.orchestration.protocol.events import ContainerStarted
from app.scenarios import ScenarioError, load_scenario
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.ids import SECOND
from app.world.runner import Runner
from app.world.world import World
from tests.orchestration.manifest_builders import pod
from tests.orchestration.single_pod import SinglePod


@pytest.mark.parametrize(
    ("listed", "image", "exists"),
    [
        ("nginx", "docker.io/library/nginx:latest", True),
        ("docker.io/nginx:1", "nginx:1", True),
        ("nginx", "nginx:1", False),
        ("nginx:*", "nginx", True),
        ("nginx:*", "ngnix:1", False),
        ("nginx:*", "ghcr.io/nginx:1", False),
        ("ghcr.io/*", "ghcr.io/a/b:1", True),
        ("docker.io/*", "bitnami/redis", True),
        ("localhost:5000/a", "localhost:5000/a:latest", True),
        ("*:1", "quay.io/a:1", True),
    ],
)
def test_listed_images_exist(listed, image, exists):
    assert (Registry((listed,)).pull_error(image) == "") == exists


@pytest.mark.parametrize("images", [(), ("nginx:1",)])
def test_pull_event_says_whether_the_image_is_assumed_to_exist(images):
    (pulled,) = SinglePod({}, images=images).run(1).events("Pulled")
    assert pulled.endswith("Synod assumes that this image exists.") == (not images)


def test_missing_image_backs_off_until_the_pod_is_corrected():
    run = SinglePod({"image": "nginx:l"}, images=("nginx:1",)).run(950)
    assert [at for at, state in run.history if state == "ErrImagePull"] == [0, 10, 30, 70, 150, 310, 610, 910]
    assert (run.pod.status.phase, run.state) == ("Pending", "ImagePullBackOff")
    cause, *others = run.events("Failed")
    assert cause.endswith("docker.io/library/nginx:l: not found")
    assert others == ["Error: ErrImagePull", "Error: ImagePullBackOff"]
    assert (run.set_image("nginx:1").state, run.pod.status.restart_count) == ("Ready", 0)


def test_new_image_restarts_a_running_container():
    run = SinglePod({}, images=("nginx:1", "nginx:2")).run(1)
    assert run.set_image("nginx:3").state == "ErrImagePull"
    assert run.events("Killing") == ["Container main definition changed, will be restarted"]
    assert (run.set_image("nginx:2").state, run.pod.status.restart_count) == ("Ready", 1)


@pytest.mark.parametrize(
    ("container", "state"),
    [
        ({"image": "nginx:1"}, "Ready"),
        ({"image": "nginx:1", "imagePullPolicy": "Always"}, "ErrImagePull"),
        ({"image": "nginx"}, "ErrImagePull"),
        ({"image": "nginx", "imagePullPolicy": "IfNotPresent"}, "Ready"),
    ],
)
def test_restart_while_the_registry_is_down(container, state):
    run = SinglePod({**container, "command": ["sleep", "30"]}).run(1)
    run.cluster.registry.down = True
    assert run.run(31).state == state
    run.cluster.registry.down = False
    assert run.run(10).state == "Ready"


def test_policy_never_needs_the_image_on_the_node():
    never = {"imagePullPolicy": "Never"}
    assert SinglePod(never).run(60).history == [(0, "ErrImageNeverPull")]
    assert SinglePod(never, {"name": "other", "image": "nginx:1"}).run(60).state == "Ready"


@pytest.mark.parametrize("image", ["", "Nginx:1", "nginx: 1", "https://ghcr.io/*"])
def test_scenario_rejects_an_invalid_image(image, tmp_path):
    path = tmp_path / "own.yaml"
    path.write_text(f'extends: classroom\nname: own\nkube: {{images: ["{image}"]}}\n')
    with pytest.raises(ScenarioError, match="an image name such as"):
        load_scenario(str(path))


def test_faults_reach_the_kubelets_and_end():
    runner = Runner(World(load_scenario("datacenter"), 1))
    runner.start()
    runner.submit(RemoveImage("x"))
    runner.submit(SubmitManifest(json.dumps([pod()])))
    assert runner.run_until(ContainerStarted, 8 * SECOND) is None
    runner.submit(StopRegistry())
    runner.submit(EndFault("missing-image:x"))
    assert runner.run_until(ContainerStarted, 20 * SECOND) is None
    runner.submit(EndFault("registry-down"))
    assert runner.run_until(ContainerStarted, 45 * SECOND) is not None
