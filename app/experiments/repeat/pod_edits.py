"""The usual corrections of a manifest. Each edits an object's `spec` in place, or raises if it has no such part."""

from __future__ import annotations

import re
from collections.abc import Callable

from app.experiments.repeat.plan import Plain
from app.experiments.repeat.workloads import at
from app.orchestration.objects.quantity import exact_quantity

MARGIN_S = 4
"""The time for a change of endpoints to reach the balancer, and for a pod to finish its queue."""
_MIB = 1 << 20


def cpu_milli(document: Plain, section: str = "limits") -> int:
    """Return the CPU limit or request of a workload's first container, or 0."""
    try:
        return int(
            1_000 * exact_quantity(str(_pod(document["spec"])["containers"][0]["resources"][section]["cpu"]))
        )
    except (AttributeError, LookupError, TypeError, ValueError):
        return 0


def scale_up(spec: Plain, count: int) -> None:
    if ("replicas" in spec or "selector" in spec) and spec.get("replicas", 1) < count:
        spec["replicas"] = count


def resize(spec: Plain, smaller: Callable[[str, int], int]) -> None:
    """smaller: maps an amount of `cpu_milli` or `memory_mib`. A limit without a request is the request."""
    for container in _pod(spec)["containers"]:
        resources = container.get("resources") or {}
        requests = resources.get("limits", {}) | resources.get("requests", {})
        for name, field, scale, unit in (
            ("cpu", "cpu_milli", 1_000, "m"),
            ("memory", "memory_mib", 1 / _MIB, "Mi"),
        ):
            amount = round(scale * exact_quantity(str(requests.get(name, 0))))
            if smaller(field, amount) < amount:
                resources.setdefault("requests", {})[name] = f"{smaller(field, amount)}{unit}"


def raise_memory_limit(spec: Plain) -> None:
    """Only a container with a known usage can run out of memory."""
    usage = str(at(spec, "template", "metadata", "annotations", "sim/usage")).partition(",")[2].strip()
    for container in _pod(spec)["containers"]:
        resources, stress = container["resources"], re.search(r"--vm-bytes\W+(\d+[MG])", str(container))
        used, limit = exact_quantity(f"{stress[1]}i" if stress else usage), str(resources["limits"]["memory"])
        if used >= exact_quantity(limit):
            resources["limits"]["memory"] = f"{round(1.5 * used / _MIB)}Mi"


def unpin(spec: Plain) -> None:
    for field in ("nodeName", "nodeSelector"):
        _pod(spec).pop(field, None)


def limit_toleration(spec: Plain, seconds: int) -> None:
    for toleration in _pod(spec)["tolerations"]:
        if toleration.get("tolerationSeconds", 0) > seconds:
            toleration["tolerationSeconds"] = seconds


def roll_gradually(spec: Plain) -> None:
    if spec["strategy"].get("type") == "Recreate" or spec["strategy"]["rollingUpdate"]["maxUnavailable"]:
        spec["strategy"] = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 0}}


def add_readiness_probe(spec: Plain) -> None:
    container = _pod(spec)["containers"][0]
    port = next((one["containerPort"] for one in container.get("ports", ())), 80)
    if "selector" in spec:  # A patch would replace the probe that it lacks.
        container.setdefault("readinessProbe", {"tcpSocket": {"port": port}, "periodSeconds": 1})


def add_pre_stop(spec: Plain, seconds: int) -> None:
    """Give a sleep to each container that has no `preStop` hook, or a shorter sleep."""
    pod = _pod(spec)
    for container in pod["containers"] if "selector" in spec else ():
        hooks = container.get("lifecycle") or {}
        if not hooks.get("preStop") or hooks["preStop"].get("sleep", {}).get("seconds", seconds) < seconds:
            container["lifecycle"] = hooks | {"preStop": {"sleep": {"seconds": seconds}}}
            if pod.get("terminationGracePeriodSeconds", 30) < seconds + MARGIN_S:
                pod["terminationGracePeriodSeconds"] = seconds + MARGIN_S


def allow_one_eviction(spec: Plain) -> None:
    spec.pop("minAvailable", None)
    spec["maxUnavailable"] = 1


def _pod(spec: Plain) -> Plain:
    pod: Plain = spec["template"]["spec"] if "template" in spec else spec
    return pod
