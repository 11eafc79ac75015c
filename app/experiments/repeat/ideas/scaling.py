"""Ideas for the number and size of a workload's pods, and for how many may be replaced at once."""

from __future__ import annotations

from math import ceil

import msgspec

from app.experiments.repeat import pod_edits
from app.experiments.repeat.change import Change
from app.experiments.repeat.ideas.case import Case, Found, Suggestion
from app.experiments.repeat.plan import Plain
from app.experiments.repeat.subject import group_of
from app.experiments.repeat.workloads import SCALABLE, at, holders_of, objects_of, pod_counts, with_objects
from app.orchestration.objects.quantity import exact_quantity
from app.world.report.repairs import BUSY_PERCENT

_EVICTIONS = ("drain-node", "evict-pod", "set-descheduler", "remove-node-pool")
_DEFAULT_TARGET_PERCENT = 80
_SURGE = 1.25
"""A rolling update adds up to a quarter of the pods by default."""


def pod_cpu_milli(case: Case) -> int:
    """Return the least CPU on which a version of the pods serves requests."""
    return min(filter(None, map(pod_edits.cpu_milli, case.documents())), default=1_000)


def _needed_cpu_milli(case: Case) -> int:
    return ceil(100 * case.requests.rate * case.requests.work_ms / BUSY_PERCENT)


def _needed_pods(case: Case) -> int:
    return ceil(_needed_cpu_milli(case) / pod_cpu_milli(case)) + len(case.lost_nodes("compute"))


def _autoscalers(case: Case) -> dict[str, Plain]:
    """Return the `spec` of each autoscaler of the workloads."""
    found = {}
    for name, document in case.of_kind("HorizontalPodAutoscaler").items():
        kind, target = (at(document, "spec", "scaleTargetRef", key) for key in ("kind", "name"))
        if f"{kind}/{name.split('/')[1]}/{target}" in case.workloads:
            found[name] = document["spec"]
    return found


def most_pods(case: Case) -> dict[str, int]:
    """Return the most pods that each workload may have."""
    limits = [spec["maxReplicas"] for spec in _autoscalers(case).values()]
    return {
        name: max(counts + limits if name in case.workloads else counts)
        for name, counts in pod_counts(case.steps).items()
    }


def _fewest_pods(case: Case) -> int:
    minimums: list[int] = [spec.get("minReplicas", 1) for spec in _autoscalers(case).values()]
    return min(minimums or case.pod_counts(), default=1)


def _scale(case: Case, count: int) -> Found:
    """Raise an autoscaler's minimum too, or it would remove the new pods."""
    names = [name for name in case.workloads if name.startswith(SCALABLE)] + list(_autoscalers(case))
    return case.edit("pods", lambda spec: pod_edits.scale_up(spec, count), names, count=count)


def more_pods(case: Case) -> Found:
    """Add half as many pods, and have more pods than lost nodes."""
    fewest = _fewest_pods(case)
    is_deleted = case.episode and case.episode.reason == "last-deleted"
    lost = 0 if is_deleted else len(case.lost_nodes("compute"))
    return _scale(case, max(fewest + 1, fewest * 3 // 2, lost + 1))


def enough_pods(case: Case) -> Found:
    """Run the pods that the peak load needs, or else twice as many."""
    needed, fewest = _needed_pods(case), _fewest_pods(case)
    return _scale(case, needed if needed > fewest else 2 * fewest)


def pods_for_load(case: Case) -> Found:
    """Add pods only if the load explains the problem."""
    if _needed_cpu_milli(case) > pod_cpu_milli(case) * _fewest_pods(case):
        yield from enough_pods(case)


def autoscaler_limit(case: Case) -> Found:
    """Leave room above the peak load, to work off the queues that grow while it scales."""
    count = ceil(1.5 * _needed_pods(case))

    def raise_limit(spec: Plain) -> None:
        spec["maxReplicas"] = max(count, spec["maxReplicas"])

    return case.edit("autoscaler-limit", raise_limit, list(_autoscalers(case)), total=count)


def autoscaled_replicas(case: Case) -> Found:
    """Applying a manifest with `replicas` again overrides the number that an autoscaler chose."""
    applied = [name for name, document in case.written if at(document, "spec", "selector")]
    if _autoscalers(case):
        names = [name for name in case.workloads if applied.count(name) > 1]
        yield from case.edit("omit-replicas", pod_edits.omit_replicas, names)


def more_cpu(case: Case) -> Found:
    """Raise a CPU limit of less than one core, which slows every request."""
    share_milli = ceil(_needed_cpu_milli(case) / max(1, _fewest_pods(case)) / 100) * 100
    limit_milli = max(1_000, share_milli)
    if case.requests.rate and pod_cpu_milli(case) < 1_000:
        yield from case.edit(
            "cpu-limit", lambda spec: pod_edits.raise_cpu_limit(spec, limit_milli), amount=f"{limit_milli}m"
        )


def cpu_request(case: Case) -> Found:
    """A pod with a small CPU request loses to busy neighbours, and an autoscaler cannot measure one that has none."""
    request_milli = pod_cpu_milli(case)
    return case.edit(
        "cpu-request",
        lambda spec: pod_edits.raise_cpu_request(spec, request_milli),
        amount=f"{request_milli}m",
    )


def larger_quota(case: Case) -> Found:
    """Raise a quota to what the workloads of its namespace need during a rollout."""
    namespaces = {name.split("/")[1] for name in case.workloads}
    needs = _quota_needs(case, namespaces)

    def raise_quota(spec: Plain) -> None:
        for resource, limit in spec["hard"].items():
            needed = needs.get(resource.rpartition(".")[2].removeprefix("count/"))
            if needed and exact_quantity(needed) > exact_quantity(str(limit)):
                spec["hard"][resource] = needed

    names = [name for name in case.of_kind("ResourceQuota") if name.split("/")[1] in namespaces]
    return case.edit("quota", raise_quota, names)


def required_resources(case: Case) -> Found:
    """A quota rejects a pod that does not state a resource which the quota limits."""
    limited = {name for quota in case.of_kind("ResourceQuota").values() for name in quota["spec"]["hard"]}
    return case.edit("required-resources", lambda spec: pod_edits.state_resources(spec, limited))


def no_limit_range(case: Case) -> Found:
    """Its bounds can reject the pods, and its default limit can throttle them."""

    def lift(spec: Plain) -> None:
        for rule in spec["limits"]:
            for field in ("min", "max", "maxLimitRequestRatio", "default"):
                rule.pop(field, None)

    return case.edit("limit-range", lift, list(case.of_kind("LimitRange")))


def _quota_needs(case: Case, namespaces: set[str]) -> dict[str, str]:
    counts, workloads = most_pods(case), {}
    initial = [
        (f"{item['kind']}/default/{at(item, 'metadata', 'name')}", item) for item in case.scenario.objects
    ]
    for name, document in [*initial, *case.written]:
        if name.split("/")[1] in namespaces and (amounts := pod_edits.requests_of(document, "limits")):
            count = counts.get(name) or at(document, "spec", "replicas") or 1
            workloads[name] = ceil(_SURGE * count), amounts
    return {
        "pods": str(sum(count for count, _ in workloads.values())),
        "cpu": f"{sum(count * amounts['cpu_milli'] for count, amounts in workloads.values())}m",
        "memory": f"{sum(count * amounts['memory_mib'] for count, amounts in workloads.values())}Mi",
    }


def managed_pods(case: Case) -> Found:
    """Put each bare Pod of a Service in a Deployment, because nothing else replaces it."""
    bare = {name for name in case.workloads if name.startswith("Pod/")}
    edit = {}
    for step in case.of_type("submit-manifest"):
        written = objects_of(step)
        if not bare.isdisjoint(written):
            documents = [_as_deployment(item) if name in bare else item for name, item in written.items()]
            edit[step.number] = {"manifest": msgspec.json.encode(documents).decode()}
    if edit:
        yield Suggestion("deployment", Change(edit=edit))


def _as_deployment(pod: Plain) -> Plain:
    metadata = pod["metadata"]
    template = {
        "metadata": {"labels": metadata["labels"], "annotations": metadata.get("annotations", {})},
        "spec": pod["spec"] | {"restartPolicy": "Always"},
    }
    spec = {"selector": {"matchLabels": metadata["labels"]}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec}


def rolling_update(case: Case) -> Found:
    return case.edit("rolling-update", pod_edits.roll_gradually)


def parallel_pods(case: Case) -> Found:
    """By default, a StatefulSet starts no pod while an earlier one is not ready."""
    if max(case.pod_counts(), default=0) > 1:
        names = [name for name in case.workloads if name.startswith("StatefulSet/")]
        yield from case.assign("podManagementPolicy", "Parallel", names)


def autoscaler_target(case: Case) -> Found:
    """An autoscaler with a high target reacts only once the pods are overloaded, or never."""

    def lower_target(spec: Plain) -> None:
        for target in holders_of(spec, "averageUtilization"):
            if target["averageUtilization"] > _DEFAULT_TARGET_PERCENT:
                target["averageUtilization"] = BUSY_PERCENT

    return case.edit(
        "assign", lower_target, list(_autoscalers(case)), field="averageUtilization", value=BUSY_PERCENT
    )


def evict_unhealthy(case: Case) -> Found:
    if any(group_of(episode) == "pods" for episode in case.episodes):
        yield from case.assign(
            "unhealthyPodEvictionPolicy", "AlwaysAllow", list(case.of_kind("PodDisruptionBudget"))
        )


def stricter_budget(case: Case) -> Found:
    """Correct the only budget, which selected other pods or let all of them be evicted."""

    def protect(spec: Plain) -> None:
        spec["selector"] = case.documents()[0]["spec"]["selector"]
        pod_edits.allow_one_eviction(spec)

    names = list(case.of_kind("PodDisruptionBudget"))
    if len(names) == 1 and case.of_type(*_EVICTIONS) and min(case.pod_counts(), default=0) > 1:
        yield from case.edit("stricter-budget", protect, names)


def looser_budget(case: Case) -> Found:
    """Skip a budget that would already allow an eviction if its pods were healthy."""
    allowing = range(_fewest_pods(case))
    names = [
        name
        for name, budget in case.of_kind("PodDisruptionBudget").items()
        if at(budget, "spec", "minAvailable") not in allowing
    ]
    return case.edit("budget", pod_edits.allow_one_eviction, names)


def disruption_budget(case: Case) -> Found:
    """Make a drain wait for each replacement. With a single pod, it would wait for ever."""
    is_evicted = case.of_type(*_EVICTIONS)
    if not is_evicted or case.of_kind("PodDisruptionBudget") or min(case.pod_counts(), default=0) < 2:
        return
    workload = case.documents()[0]
    budget = {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": workload["metadata"]["name"]},
        "spec": {"selector": workload["spec"]["selector"], "maxUnavailable": 1},
    }
    if edit := with_objects(case.steps, case.workloads, [budget], {}):
        yield Suggestion("new-budget", Change(edit=edit))
