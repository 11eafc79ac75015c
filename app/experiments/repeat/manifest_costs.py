"""Read the settings that have a price from a plan's Kubernetes objects, which may be invalid or mere patches."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from math import ceil
from typing import Any

from app.experiments.repeat.ideas.defaults import OPTIONAL_FIELDS
from app.experiments.repeat.plan import Plain, Plan
from app.experiments.repeat.workloads import MALFORMED, at, holders_of, objects_of
from app.orchestration.objects.quantity import exact_quantity
from app.vocabulary.ids import SECOND

Amounts = dict[str, int]
"""What costs something when it grows. The first word of a key selects the message `repeat-price-WORD`."""
_Items = Iterator[tuple[str, int]]

_LOST_NODE_TAINTS = ("", "node.kubernetes.io/unreachable", "node.kubernetes.io/not-ready")
_MIB = 1 << 20
_UNLIMITED = 1 << 40


def manifest_amounts(plan: Plan) -> dict[str, Amounts]:
    """Return the amounts of each object, as its last write leaves them."""
    found: dict[str, Amounts] = {}
    specs: dict[str, Any] = {}
    for step in plan.actions:
        for name, document in objects_of(step).items():
            is_whole = "kind" in document and document["kind"] != "Scale"
            spec = document if name.startswith("StorageClass/") else document.get("spec", {})
            specs[name] = spec if is_whole else _patched(specs.get(name), spec)
    toleration_s = plan.scenario().kube.toleration_us // SECOND  # Unless a pod has its own.
    for name, spec in specs.items():
        amounts = found[name] = {"eviction": -toleration_s, "late-eviction": toleration_s}
        with suppress(ArithmeticError, *MALFORMED):
            for key, amount in _object_amounts(name.partition("/")[0], spec, specs):
                amounts[key] = int(amount)
    return found


def _patched(old: Any, patch: Any) -> Any:
    """Approximate a strategic merge patch, which merges lists by name."""
    if isinstance(old, dict) and isinstance(patch, dict):
        merged = old | {key: _patched(old.get(key), value) for key, value in patch.items()}
        return {key: value for key, value in merged.items() if value is not None}
    if isinstance(old, list) and isinstance(patch, list) and all(at(item, "name") for item in old + patch):
        old_items, new_items = ({str(item["name"]): item for item in items} for items in (old, patch))
        return list(_patched(old_items, new_items).values())
    return patch


def _object_amounts(kind: str, spec: Plain, specs: Plain) -> _Items:
    """specs: those of all objects, by name."""
    for field in OPTIONAL_FIELDS:
        yield f"unset {field}", not any(holders_of(spec, field))
    if kind == "PersistentVolumeClaim":
        yield "shared-volume", "ReadWriteMany" in spec["accessModes"]
    elif kind == "StorageClass":
        yield "late-binding", spec.get("volumeBindingMode") == "WaitForFirstConsumer"
    elif kind == "HorizontalPodAutoscaler":
        yield from _autoscaler_amounts(spec)
    elif kind == "CronJob":
        yield "skipped-runs", spec.get("concurrencyPolicy", "Allow") != "Allow"
        yield from _object_amounts("Job", spec["jobTemplate"]["spec"], specs)
    elif kind == "PodDisruptionBudget":
        yield from _budget_amounts(spec, specs)
    elif kind == "LimitRange":
        yield (
            "quota",
            -sum(
                field in rule
                for rule in spec["limits"]
                for field in ("min", "max", "maxLimitRequestRatio", "default")
            ),
        )
    elif kind == "ResourceQuota":
        for resource, quantity in spec["hard"].items():
            yield f"quota {resource}", _milli(quantity)
    elif kind == "Pod":
        yield from _pod_amounts(spec)
    elif "template" in spec:
        yield from _workload_amounts(spec)
        yield from _pod_amounts(spec["template"]["spec"])


def _autoscaler_amounts(spec: Plain) -> _Items:
    yield "idle-pods", spec.get("minReplicas", 1)
    yield "peak-pods", spec["maxReplicas"]
    for index, target in enumerate(holders_of(spec, "averageUtilization")):
        yield f"headroom {index}", -target["averageUtilization"]


def _budget_amounts(budget: Plain, specs: Plain) -> _Items:
    """The keys include the number of pods, because a budget is no looser for having more of them."""
    labels = at(budget, "selector", "matchLabels") or {}
    pods = sum(
        spec.get("replicas", 1)
        for spec in specs.values()
        if (own := at(spec, "template", "metadata", "labels")) and labels.items() <= own.items()
    )
    if "maxUnavailable" in budget:
        evictions = _pod_count(budget["maxUnavailable"], pods)
    else:
        evictions = pods - _pod_count(budget.get("minAvailable", 0), pods)
    yield f"disruption of {pods}", evictions
    yield f"budget of {pods}", -evictions
    yield "budget", pods > 0
    yield "disruption unhealthy", budget.get("unhealthyPodEvictionPolicy") == "AlwaysAllow"


def _workload_amounts(spec: Plain) -> _Items:
    pods = spec.get("replicas", 1)
    yield "attempts", spec.get("backoffLimit", 6)
    yield "deadline", spec.get("activeDeadlineSeconds", _UNLIMITED)
    yield "one-pod", "replicas" not in spec
    yield "unordered", spec.get("podManagementPolicy") == "Parallel"
    if spec.get("volumeClaimTemplates") or any(holders_of(spec, "claimName")):
        yield "replication", pods > 1
    strategy = spec.get("strategy") or spec.get("updateStrategy")
    is_rolling = at(strategy, "type") != "Recreate"
    yield "two-versions", is_rolling
    yield "recreate", not is_rolling
    yield "readiness", spec.get("minReadySeconds", 0)
    if is_rolling:
        unavailable = _pod_count(at(strategy, "rollingUpdate", "maxUnavailable") or 0, pods)
        yield f"disruption of {pods}", unavailable
        yield f"gradual of {pods}", -unavailable
        yield "disruption without surge", at(strategy, "rollingUpdate", "maxSurge") == 0


def _pod_amounts(pod: Plain) -> _Items:
    containers = [*pod["containers"], *pod.get("initContainers", ())]
    yield from _resource_amounts(pod)
    for index, container in enumerate(containers):
        for code, amount in _container_amounts(container):
            yield f"{code} {index}", amount
    yield "priority", bool(pod.get("priorityClassName"))
    is_strict = at(
        pod, "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"
    ) or any(
        rule["whenUnsatisfiable"] == "DoNotSchedule" for rule in pod.get("topologySpreadConstraints", ())
    )
    yield "spread", bool(is_strict)
    yield "shared-nodes", not is_strict
    has_affinity = at(pod, "affinity", "nodeAffinity") or at(pod, "affinity", "podAffinity")
    yield "any-node", not (pod.get("nodeName") or pod.get("nodeSelector") or has_affinity)
    yield "deadline of a pod", pod.get("activeDeadlineSeconds", _UNLIMITED)
    yield "sidecars", len(list(holders_of(pod.get("initContainers"), "restartPolicy")))
    yield (
        "any-node taints",
        sum(rule.get("key", "") not in _LOST_NODE_TAINTS for rule in pod.get("tolerations", ())),
    )
    yield "short-grace", -pod.get("terminationGracePeriodSeconds", 30)
    yield "grace", pod.get("terminationGracePeriodSeconds", 30)
    seconds = [
        toleration.get("tolerationSeconds", _UNLIMITED)
        for toleration in pod.get("tolerations", ())
        if toleration.get("key", "") in _LOST_NODE_TAINTS
    ]
    if seconds:
        yield "eviction", -min(seconds)
        yield "late-eviction", min(seconds)


def _effective_milli(pod: Plain, section: str, resource: str) -> int:
    """Return a pod's request or limit. An init container runs alone, except for the sidecars before it."""

    def amount(container: Plain) -> int:
        limit = at(container, "resources", "limits", resource)  # It is also the default request.
        return _milli(at(container, "resources", section, resource) or limit or 0)

    sidecars = peak = 0
    for container in pod.get("initContainers", ()):
        peak = max(peak, sidecars + amount(container))
        if container.get("restartPolicy") == "Always":
            sidecars += amount(container)
    return max(peak, sidecars + sum(map(amount, pod["containers"])))


def _resource_amounts(pod: Plain) -> _Items:
    for resource, milli_per_unit, risk in (("cpu", 1, "requests"), ("memory", 1_000 * _MIB, "less-memory")):
        requested = _effective_milli(pod, "requests", resource) // milli_per_unit
        allowed = _effective_milli(pod, "limits", resource) // milli_per_unit
        yield resource, requested
        yield risk, -requested
        yield f"limit {resource}", bool(allowed)
        if allowed:
            yield f"{resource}-limit", allowed


def _container_amounts(container: Plain) -> _Items:
    hook = at(container, "lifecycle", "preStop")
    sleep_s = at(hook, "sleep", "seconds")
    if sleep_s or not hook:
        yield "pre-stop-sleep", sleep_s or 0
    yield "pre-stop", bool(hook) and not sleep_s
    yield "registry", container.get("imagePullPolicy") != "Never"
    yield "cached-image", _uses_cached_image(container)
    yield "readiness", bool(container.get("readinessProbe"))
    if readiness := container.get("readinessProbe"):
        yield "late-readiness", _patience_s(readiness)
        yield "early-readiness", -readiness.get("initialDelaySeconds", 0) - readiness.get("periodSeconds", 10)
    startup, liveness = container.get("startupProbe"), container.get("livenessProbe")
    yield "startup", _patience_s(startup) if startup else 0
    yield "no-liveness", not liveness
    if liveness:
        yield "liveness", _patience_s(liveness)


def _uses_cached_image(container: Plain) -> bool:
    if policy := container.get("imagePullPolicy"):
        return bool(policy != "Always")
    tag = container.get("image", "").rpartition("/")[2].partition(":")[2]
    return tag not in ("", "latest")


def _patience_s(probe: Plain) -> int:
    """Return how long a probe takes to give up on a container that never responds."""
    attempts_s = int(probe.get("failureThreshold", 3)) * int(probe.get("periodSeconds", 10))
    return int(probe.get("initialDelaySeconds", 0) + attempts_s + probe.get("timeoutSeconds", 1))


def _milli(quantity: object) -> int:
    return int(1_000 * exact_quantity(str(quantity)))


def _pod_count(count_or_percentage: object, pods: int) -> int:
    text = str(count_or_percentage)
    return ceil(int(text[:-1]) * pods / 100) if text.endswith("%") else int(text)
