"""Read why a container ended from its pod's status and from the kubelet's Events."""

from __future__ import annotations

import re

from app.orchestration.kubelet.container import COMPLETED, FAILED, OOM_KILLED
from app.vocabulary.base import Fields
from app.world.report.inventory import Crash, Pod

PROBE_REASONS = ("liveness-probe", "startup-probe")
CRASH_REASONS = ("out-of-memory", "exiting", *PROBE_REASONS)
_FAILED_PROBE = re.compile(r"ontainer (\S+) failed (liveness|startup) probe")
_PLANNED_RESTART = re.compile("definition changed|resize requires restart")


def read_killing(pod: Pod, message: str, now_us: int) -> None:
    """Note why the kubelet stops a container. Only its `Killing` Event tells that, and not the exit code."""
    if probe := _FAILED_PROBE.search(message):
        code = pod.crash.code if pod.crash and pod.crash.reason in PROBE_REASONS else None
        pod.crash = Crash(f"{probe[2]}-probe", probe[1], code, now_us)
    elif _PLANNED_RESTART.search(message):
        pod.expects_exit = True


def read_exits(pod: Pod, status: Fields, now_us: int) -> None:
    """Note the containers that have ended since the last status."""
    for field in ("initContainerStatuses", "containerStatuses"):
        for container in status.get(field, ()):
            states = container.get("state") or {}, container.get("lastState") or {}
            ended = states[0].get("terminated") or states[1].get("terminated")
            if not ended or pod.exits_us.get(container["name"]) == ended.get("finishedAt"):
                continue
            pod.exits_us[container["name"]] = ended.get("finishedAt")
            may_complete = field == "initContainerStatuses" or pod.is_task
            if pod.expects_exit:
                pod.expects_exit = False
            elif ended.get("reason") in (OOM_KILLED, FAILED) or (
                ended.get("reason") == COMPLETED and not may_complete
            ):
                pod.crash = _crash(pod, container["name"], ended, now_us)


def _crash(pod: Pod, container: str, ended: Fields, now_us: int) -> Crash:
    """A probe also explains later exits with the same code, because Kubernetes drops frequent Events."""
    code, before = ended.get("exitCode", 0), pod.crash
    if ended["reason"] == OOM_KILLED:
        return Crash("out-of-memory", container, code, now_us)
    if (
        before
        and before.reason in PROBE_REASONS
        and before.container == container
        and before.code in (None, code)
    ):
        return Crash(before.reason, container, code, now_us)
    return Crash("exiting", container, code, now_us)


def explain(pod: Pod) -> tuple[str, Fields]:
    """Return the reason and the details of an episode about a pod's problem."""
    if pod.problem == "crashing" and pod.crash:
        return pod.crash.reason, pod.crash.details
    return pod.problem, {}
