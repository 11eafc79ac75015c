"""A container is OOM-killed if its command or annotation exceeds its memory limit."""

from __future__ import annotations

import pytest

from app.orchestration.protocol.events import UsageMeasured
from tests.orchestration.single_pod import SinglePod, shell


def limited(memory):
    return {"resources": {"limits": {"memory": memory}}}


@pytest.mark.parametrize(
    ("container", "last"),
    [
        ({"command": ["stress"], "args": ["--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1"]}, (1, "OOMKilled")),
        ({"image": "progrium/stress", "args": ["-m", "1"]}, (1, "OOMKilled")),
        (shell("stress --vm 1 --vm-bytes 60M"), (0, "Ready")),
        (shell("stress --vm 2 --vm-bytes 60M"), (1, "OOMKilled")),
        (shell("stress-ng --vm 2 --vm-bytes=60m --timeout 5s"), (5, "Completed")),
        (shell("sleep 10; stress --vm 1 --vm-bytes 1G"), (11, "OOMKilled")),
    ],
)  # fmt: skip
def test_stress_with_a_limit_of_100_mib(container, last):
    run = SinglePod(container | limited("100Mi"), restartPolicy="Never").run(30)
    assert (run.history[-1], run.warning) == (last, "")


def test_status_shows_the_kill_before_the_backoff():
    run = SinglePod(limited("100Mi"), annotations={"sim/usage": "1m,101Mi"}).run(10)
    assert run.history == [(0, "Ready"), (2, "OOMKilled"), (7, "CrashLoopBackOff")]
    assert run.pod.status.container_statuses[0].last_state.terminated.exit_code == 137


def test_allocated_memory_is_measured():
    run = SinglePod(shell("stress --vm 1 --vm-bytes 150M") | limited("1Gi")).run(15)
    assert run.cluster.events_of(UsageMeasured)[-1].pods[0][2] == 150 << 20


def test_limit_in_millibytes_is_too_low_for_the_runtime():
    alone = SinglePod(limited("100m")).run(30)
    assert alone.history == [(0, "ContainerCreating")]
    assert "memory limit too low?" in alone.events("FailedCreatePodSandBox")[0]
    assert SinglePod(limited("100m"), {"name": "unlimited", "image": "x"}).run(2).state == "StartError"


@pytest.mark.parametrize("container", [limited("8Mi"), limited("1Gi") | {"command": ["python", "a.py"]}])
def test_unknown_usage_gets_a_warning(container):
    assert "sim/usage" in SinglePod(container).run(1).warning
