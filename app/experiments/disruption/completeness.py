"""Tell whether a dump has all that `DUMP_COMMAND` returns. `kubectl get` does not record what was requested."""

from __future__ import annotations

from collections.abc import Iterator

from app.experiments.disruption.doubts import doubt
from app.experiments.disruption.dumped import Dumped, may_select
from app.i18n import translate
from app.scenarios.cluster_import.dump import count_in, mapping_at
from app.scenarios.cluster_import.report import Gap, some_names

_OPTIONAL_KINDS = {
    "PodDisruptionBudgets": ("PodDisruptionBudget",),
    "ResourceQuotas": ("ResourceQuota",),
    "webhooks": ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"),
}


def omissions(dumped: Dumped) -> Iterator[Gap]:
    """Yield the objects that the cluster must have, and that the dump lacks.

    Other kinds, one namespace and a label selector all lose objects that Kubernetes creates in every cluster. Nodes
    without any field from an API server were written by hand, and so describe a cluster that has only what is listed.
    """
    nodes = [one["metadata"] for one in dumped.all("Node").values()]
    if any(one.get(field) for one in nodes for field in ("uid", "resourceVersion", "creationTimestamp")):
        yield from (doubt("partial-dump", about) for about in _absent_defaults(dumped))
    labels: dict[str, list[dict[str, str]]] = {}
    for key, pod in dumped.all("Pod").items():
        labels.setdefault(key.partition("/")[0], []).append(mapping_at(pod, "metadata", "labels"))
    for key, budget in dumped.all("PodDisruptionBudget").items():
        selector, pods = mapping_at(budget, "spec", "selector"), labels.get(key.partition("/")[0], ())
        if count_in(mapping_at(budget, "status"), "currentHealthy") and not any(
            may_select(selector, one) for one in pods
        ):
            yield doubt("partial-dump", translate("import-lacks-pods", name=f"PodDisruptionBudget/{key}"))


def completeness_caveat(dumped: Dumped) -> str:
    """Return what `safe` assumes about omissions that leave no trace."""
    absent = [name for name, kinds in _OPTIONAL_KINDS.items() if not any(map(dumped.all, kinds))]
    absent += (
        ["Namespace/kube-system"]
        if dumped.all("Namespace") and not dumped.get("Namespace", "kube-system")
        else []
    )
    return (
        translate("whatif-caveat-kinds", names=", ".join(absent))
        if absent
        else translate("whatif-caveat-complete")
    )


def _absent_defaults(dumped: Dumped) -> Iterator[str]:
    namespaces, accounts = dumped.all("Namespace"), dumped.all("ServiceAccount")
    if not namespaces:
        yield "Namespaces"
    if not accounts and _needs_accounts(dumped):
        yield "ServiceAccounts"
    if not dumped.get("PriorityClass", "system-node-critical"):
        yield "PriorityClasses"
    active = [name for name, one in namespaces.items() if not one["metadata"].get("deletionTimestamp")]
    if accounts and (empty := [name for name in active if f"{name}/default" not in accounts]):
        yield translate("whatif-lacks-namespaces", names=some_names(empty))
    used = dict.fromkeys(key.partition("/")[0] for key in dumped.all("Pod")) if namespaces else ()
    yield from (f"Namespace/{name}" for name in used if name not in namespaces)


def _needs_accounts(dumped: Dumped) -> bool:
    """Check whether ServiceAccounts would add anything: that a namespace is empty, or that a pod's account exists."""
    pods = dumped.all("Pod")
    names = (mapping_at(pod, "spec").get("serviceAccountName", "default") for pod in pods.values())
    occupied = {key.partition("/")[0] for key in pods}
    return occupied != dumped.all("Namespace").keys() or any(name != "default" for name in names)
