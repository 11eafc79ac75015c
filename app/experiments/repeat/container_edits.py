"""The usual corrections of containers. Each edits a workload's `spec` in place, or raises if it has no such part."""

from __future__ import annotations

import re
from difflib import get_close_matches
from math import ceil

from app.experiments.repeat.plan import Plain
from app.experiments.repeat.pod_edits import MIB, pod_of
from app.experiments.repeat.workloads import at
from app.orchestration.containers.registry import Registry
from app.orchestration.containers.servers import known_exit, server_of
from app.orchestration.objects.quantity import exact_quantity

MARGIN_S = 4
"""The time for a change of endpoints to reach the balancer, and for a pod to finish its queue."""
_HANDLERS = ("httpGet", "tcpSocket", "grpc", "exec")
_PROBES = ("startupProbe", "livenessProbe", "readinessProbe")


def _containers(spec: Plain) -> list[Plain]:
    return [*pod_of(spec)["containers"], *pod_of(spec).get("initContainers", ())]


def ports_of(container: Plain) -> list[int]:
    """Return the ports that a container is known to listen on, or else those that it declares."""
    server = server_of(container) if "image" in container else None
    return list(server.ports) if server else [port["containerPort"] for port in container.get("ports", ())]


def _memory_users(spec: Plain) -> list[Plain]:
    """Return the containers whose commands allocate memory, or else all."""
    return [container for container in _containers(spec) if "--vm-bytes" in str(container)] or _containers(
        spec
    )


def raise_memory_limit(spec: Plain, used: float, has_default: bool) -> None:
    """has_default: a LimitRange may limit a container that has no limit of its own."""
    for container in _memory_users(spec):
        limit = at(container, "resources", "limits", "memory")
        is_too_low = used >= exact_quantity(str(limit)) if limit else has_default
        if is_too_low:
            limits = container.setdefault("resources", {}).setdefault("limits", {})
            limits["memory"] = f"{round(1.5 * used / MIB)}Mi"


def raise_memory_request(spec: Plain, used: float) -> None:
    container = _memory_users(spec)[0]
    request, limit = (at(container, "resources", section, "memory") for section in ("requests", "limits"))
    is_within_limit = not limit or used < exact_quantity(str(limit))
    if is_within_limit and used > exact_quantity(str(request or limit or 0)):
        container.setdefault("resources", {}).setdefault("requests", {})["memory"] = f"{ceil(used / MIB)}Mi"


def add_readiness_probe(spec: Plain) -> None:
    container = _containers(spec)[0]
    port = next(iter(ports_of(container)), 80)
    if "selector" in spec:  # A patch would replace the probe that it lacks.
        container.setdefault("readinessProbe", {"tcpSocket": {"port": port}, "periodSeconds": 1})


def allow_start(spec: Plain, start_s: int) -> None:
    """Give a container that a probe would kill while it starts a startup probe, for twice that time."""
    for container in _containers(spec):
        probe = container.get("startupProbe") or container.get("livenessProbe")
        if not probe:
            continue
        retries_s = probe.get("periodSeconds", 10) * (probe.get("failureThreshold", 3) - 1)
        if probe.get("initialDelaySeconds", 0) + retries_s <= start_s:
            handler = {name: probe[name] for name in _HANDLERS if name in probe}
            container["startupProbe"] = handler | {"periodSeconds": 1, "failureThreshold": 2 * start_s}


def correct_probes(spec: Plain) -> None:
    """Point each probe at a port and a page that its container serves."""
    for container in _containers(spec):
        ports, server = ports_of(container), server_of(container)
        named = {port.get("name"): port["containerPort"] for port in container.get("ports", ())}
        handlers = [at(container, probe, kind) for probe in _PROBES for kind in ("httpGet", "tcpSocket")]
        for handler in filter(None, handlers):
            if ports and named.get(handler["port"], handler["port"]) not in ports:
                handler["port"] = ports[0]
            if server and server.pages and handler.get("path", "/") not in server.pages:
                handler["path"] = server.pages[0]


def raise_probe_timeouts(spec: Plain, seconds: int) -> None:
    for container in _containers(spec):
        for name in ("livenessProbe", "readinessProbe"):
            probe = container.get(name)
            if probe and "tcpSocket" not in probe and probe.get("timeoutSeconds", 1) < seconds:
                probe["timeoutSeconds"] = seconds


def hasten_readiness(spec: Plain) -> None:
    """Replace a delay or period that is longer than the default period."""
    for container in _containers(spec):
        probe = container.get("readinessProbe", {})
        if max(probe.get("initialDelaySeconds", 0), probe.get("periodSeconds", 0)) > 10:
            probe |= {"initialDelaySeconds": 0, "periodSeconds": 2}


def shorten_grace_period(spec: Plain, seconds: int) -> None:
    if pod_of(spec).get("terminationGracePeriodSeconds", 30) > seconds:
        pod_of(spec)["terminationGracePeriodSeconds"] = seconds
        for container in _containers(spec):  # A sleep may not exceed the grace period.
            if sleep := at(container, "lifecycle", "preStop", "sleep"):
                sleep["seconds"] = min(sleep["seconds"], seconds - MARGIN_S)


def make_native_sidecars(spec: Plain) -> None:
    """Make each server after the first container a sidecar, which stops once the others have ended."""
    pod = pod_of(spec)
    for container in pod["containers"][1:]:
        if server_of(container):
            pod["containers"].remove(container)
            pod.setdefault("initContainers", []).append(container | {"restartPolicy": "Always"})


def remove_liveness_probes(spec: Plain) -> None:
    for container in _containers(spec):
        container.pop("livenessProbe", None)


def _pre_stop_s(container: Plain) -> int | None:
    """Return how long a `preStop` hook sleeps: 0 without one, and None for one that does something else."""
    hook = at(container, "lifecycle", "preStop")
    if not hook:
        return 0
    sleep = re.search(r"sleep\W+(?:seconds\W+)?(\d+)", str(hook))
    return int(sleep[1]) if sleep else None


def add_pre_stop(spec: Plain, seconds: int) -> None:
    """Give a sleep to each container that has no `preStop` hook, or a shorter sleep."""
    if "selector" not in spec:
        return
    for container in pod_of(spec)["containers"]:
        sleep_s = _pre_stop_s(container)
        if sleep_s is not None and sleep_s < seconds:
            hooks = container.get("lifecycle") or {}
            container["lifecycle"] = hooks | {"preStop": {"sleep": {"seconds": seconds}}}
            outlast_pre_stop(spec)


def outlast_pre_stop(spec: Plain, drain_s: int = 0) -> None:
    """Lengthen a grace period that would cut a `preStop` sleep short, or the requests that finish after it."""
    sleep_s = drain_s + max(_pre_stop_s(container) or 0 for container in _containers(spec))
    if sleep_s and pod_of(spec).get("terminationGracePeriodSeconds", 30) < sleep_s + MARGIN_S:
        pod_of(spec)["terminationGracePeriodSeconds"] = sleep_s + MARGIN_S


def add_database_password(spec: Plain) -> None:
    """Set the variable without which an official database image exits."""
    for container in _containers(spec):
        ending = known_exit(container, (), restarts=True)
        if ending and (variable := re.search(r"set the variable (\w+)", ending.reason)):
            container.setdefault("env", []).append({"name": variable[1], "value": "example"})


def replace_pull_policy(spec: Plain, old: str) -> None:
    """Replace a policy with `IfNotPresent`. An image with no tag, or `latest`, has `Always` by default."""
    for container in _containers(spec):
        tag = container["image"].rpartition("/")[2].partition(":")[2]
        if container.get("imagePullPolicy", "Always" if tag in ("", "latest") else "") == old:
            container["imagePullPolicy"] = "IfNotPresent"


def correct_images(spec: Plain, listed: tuple[str, ...]) -> None:
    """Replace an image that the registry lacks with the most similar one, and put a repository in lower case."""
    names = [name for name in listed if "*" not in name]
    for container in _containers(spec):
        repository, colon, tag = container["image"].partition(":")
        image = repository.lower() + colon + tag
        if Registry(listed).pull_error(image):
            image = next(iter(get_close_matches(image, names)), image)
        container["image"] = image
