"""Account for quota usage that the simulation lacks, such as that of finished pods."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from app.experiments.disruption.dumped import Dumped
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.quantity import exact_quantity, is_quantity
from app.orchestration.objects.resource_quota import ResourceQuota
from app.orchestration.store import ObjectStore
from app.orchestration.store.quota import usage
from app.scenarios.cluster_import.dump import mapping_at

POD_COUNT = "count/pods"


def quotas_of(store: ObjectStore, pod: Pod) -> list[ResourceQuota]:
    """Return the quotas of a pod's namespace."""
    quotas = store.objects[ResourceQuota.KIND].values()
    return [quota for quota in quotas if quota.metadata.namespace == pod.metadata.namespace]


def full_of_finished_pods(
    dumped: Dumped, after: ObjectStore, new: Pod, nodes: Collection[str]
) -> Iterator[str]:
    """Yield the quotas whose `count/pods` is exceeded once the finished pods on other nodes are counted."""
    for quota in quotas_of(after, new):
        if POD_COUNT not in quota.spec.hard or quota.spec.scopes or quota.spec.scope_selector:
            continue
        finished = sum(
            mapping_at(pod, "status").get("phase") in ("Succeeded", "Failed")
            and str(mapping_at(pod, "spec").get("nodeName")) not in nodes
            for key, pod in dumped.all(Pod.KIND).items()
            if key.startswith(f"{new.metadata.namespace}/")
        )
        used = exact_quantity(quota.status.used.get(POD_COUNT, "0"))
        if finished and used + finished > exact_quantity(quota.spec.hard[POD_COUNT]):
            yield quota.key


def possibly_exceeded(
    dumped: Dumped, before: ObjectStore, after: ObjectStore, new: Pod
) -> Iterator[tuple[str, str]]:
    """Yield (quota, resource) where the usage in the dump, changed as in the trial, is above the limit."""
    for quota in quotas_of(after, new):
        real = mapping_at(dumped.get(quota.KIND, quota.key), "status", "used")
        old = before.objects[quota.KIND][quota.key].status.used
        for name in usage(new, quota):
            if name in quota.spec.hard and is_quantity(str(real.get(name))):
                change = exact_quantity(quota.status.used.get(name, "0")) - exact_quantity(old.get(name, "0"))
                if exact_quantity(str(real[name])) + change > exact_quantity(quota.spec.hard[name]):
                    yield quota.key, name
