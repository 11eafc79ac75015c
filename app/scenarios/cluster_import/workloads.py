"""Link objects to their owners, and keep workloads from changing anything by themselves."""

from __future__ import annotations

from contextlib import suppress

from app.i18n import translate
from app.orchestration.controllers.deployment.revisions import find_new
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.hashing import template_hash
from app.orchestration.objects.job import read_indexes
from app.orchestration.objects.meta import IMPORTED_UID, JOB_TRACKING, key_of
from app.orchestration.objects.replica_set import POD_TEMPLATE_HASH
from app.orchestration.objects.stateful_set import REVISION_HASH
from app.orchestration.objects.unstructured import table_of
from app.scenarios.cluster_import.dump import Document, count_in, mapping_at
from app.scenarios.cluster_import.injected import add_injected_containers
from app.scenarios.cluster_import.objects import Inventory, Item, owner_of

REPLICATED_KINDS = ("ReplicaSet", "ReplicationController", "StatefulSet")
POD_OWNERS = (*REPLICATED_KINDS, "DaemonSet", "Job")
"""The kinds whose pods Synod replaces."""


def restore_workloads(inventory: Inventory) -> None:
    """Restore the owner references, and the state of the workloads."""
    _add_missing_replica_sets(inventory)
    dependents = _link_owners(inventory)
    add_injected_containers(inventory, dependents)
    for item in inventory:
        owned = dependents.get(item.subject, [])
        if item.kind in (*POD_OWNERS, "Deployment"):
            _check_pod_count(inventory, item, owned)
        if item.kind in ("StatefulSet", "DaemonSet"):
            _set_revision(inventory, item, owned)
        elif item.kind == "Deployment":
            _check_rollout(inventory, item, [one for one in owned if one.kind == "ReplicaSet"])
        elif item.kind == "Job":
            _restore_job(inventory, item, owned)
        elif item.kind == "CronJob" and not item.obj.spec.suspend:
            item.manifest["spec"] = {**item.manifest["spec"], "suspend": True}
            inventory.report.assume("suspended", item.obj.key)
        if item.kind in ("Job", "Pod") and item.manifest["spec"].pop("activeDeadlineSeconds", None):
            inventory.report.assume("no-deadline", item.subject)


def _add_missing_replica_sets(inventory: Inventory) -> None:
    """Rebuild the ReplicaSets that pods name. Without them, a Deployment would start all its pods a second time."""
    missing: dict[str, list[Item]] = {}
    for pod in inventory.all("Pod"):
        reference = owner_of(pod.dumped)
        key = key_of(pod.obj.metadata.namespace, reference.get("name", ""))
        if reference.get("kind") == "ReplicaSet" and inventory.get("ReplicaSet", key) is None:
            missing.setdefault(key, []).append(pod)
    for key, pods in missing.items():
        labels, (namespace, _, name) = pods[0].obj.metadata.labels, key.partition("/")
        digest = {label: value for label, value in labels.items() if label == POD_TEMPLATE_HASH}
        deployment = inventory.get("Deployment", key.rpartition("-")[0])
        metadata: Document = {"name": name, "namespace": namespace}
        if deployment is None:
            shared = {k: v for k, v in labels.items() if all(p.obj.metadata.labels.get(k) == v for p in pods)}
            spec = {name: value for name, value in pods[0].manifest["spec"].items() if name != "nodeName"}
            template = {"metadata": {"labels": shared}, "spec": spec}
            inventory.report.lack("missing-object", f"ReplicaSet/{key}", f"ReplicaSet/{key}")
        else:
            template = deployment.manifest["spec"]["template"]
            shared = deployment.obj.spec.template.metadata.labels | digest
            template = template | {"metadata": mapping_at(template, "metadata") | {"labels": shared}}
            owner = {"apiVersion": "apps/v1", "kind": "Deployment", "name": deployment.obj.metadata.name}
            metadata["ownerReferences"] = [owner]
            shared = deployment.obj.spec.selector.match_labels | digest
        metadata["labels"] = template["metadata"]["labels"]
        spec = {"replicas": len(pods), "selector": {"matchLabels": shared}, "template": template}
        inventory.add({"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": metadata, "spec": spec})
        inventory.report.assume("replica-set", key)


def _link_owners(inventory: Inventory) -> dict[str, list[Item]]:
    """Point each owner reference at the owner's new UID. Return the dependents of each `Kind/key`."""
    dependents: dict[str, list[Item]] = {}
    for item in inventory:
        reference = owner_of(item.dumped)
        if not reference:
            continue
        kind, name, version = (
            reference["kind"][:63],
            reference["name"][:253],
            str(reference.get("apiVersion", "")),
        )
        key = key_of(item.obj.metadata.namespace, name)
        # A custom resource may share its kind with a built-in workload.
        custom = "." in version.partition("/")[0]
        table = table_of(version, kind) if custom else kind
        owner = inventory.get(table, key) or inventory.get(table, name)
        uid = f"{IMPORTED_UID}missing" if owner is None else owner.obj.metadata.uid
        controls = bool(reference.get("controller", kind in (*POD_OWNERS, "Deployment", "CronJob")))
        link = {"apiVersion": version[:253], "kind": kind, "name": name, "uid": uid}
        item.manifest["metadata"]["ownerReferences"] = [
            link | {"controller": controls, "blockOwnerDeletion": True}
        ]
        if owner is not None:
            dependents.setdefault(owner.subject, []).append(item)
        if item.kind == "Pod" and kind != "Node" and (owner is None or table not in POD_OWNERS):
            inventory.report.assume("not-replaced", f"{kind}/{key}")
            code = "missing-object" if table in POD_OWNERS else "controller"
            inventory.report.lack(code, f"{kind}/{key}", item.subject)
        elif item.kind == "ReplicaSet" and (owner is None or custom):
            inventory.report.assume("standalone", item.obj.key)
    return dependents


def _check_pod_count(inventory: Inventory, item: Item, owned: list[Item]) -> None:
    """Report a workload that has fewer pods in the dump than it wants. Its controller will create them."""
    pods = sum(one.kind == "Pod" for one in owned)
    if item.kind == "Deployment":
        if owned:
            return
        wanted, reported = item.obj.spec.replicas, count_in(item.status, "replicas")
    elif item.kind in REPLICATED_KINDS:
        wanted, reported = item.obj.spec.replicas, count_in(item.status, "replicas")
        reported = count_in(item.status, "readyReplicas") if item.kind == "StatefulSet" else reported
    else:
        reported = count_in(item.status, "active" if item.kind == "Job" else "numberReady")
        wanted = count_in(item.status, "desiredNumberScheduled") or reported if item.status else 1
    if pods < wanted:
        inventory.report.assume("creates-pods", item.subject)
    if pods < reported:
        inventory.report.lack("partial-dump", translate("import-lacks-pods", name=item.subject))


def _set_revision(inventory: Inventory, item: Item, owned: list[Item]) -> None:
    """Label the pods with Synod's hash of the current template, so that they are not replaced as outdated."""
    pods = [one for one in owned if one.kind == "Pod"]
    revisions = {pod.obj.metadata.labels.get(REVISION_HASH) for pod in pods}
    if len(revisions) > 1 or item.status.get("currentRevision") != item.status.get("updateRevision"):
        inventory.report.assume("revision", item.subject)
        inventory.report.lack("rollout", item.subject, item.subject)
    digest = template_hash(item.obj.spec.template)
    revision = f"{item.obj.metadata.name}-{digest}" if item.kind == "StatefulSet" else digest
    for pod in pods:
        pod.manifest["metadata"]["labels"] = {**pod.obj.metadata.labels, REVISION_HASH: revision}


def _check_rollout(inventory: Inventory, item: Item, owned: list[Item]) -> None:
    new = find_new(item.obj, [one.obj for one in owned])
    if any(one.obj is not new and one.obj.spec.replicas for one in owned):
        inventory.report.assume("rollout", item.obj.key)
        if not item.obj.spec.paused:
            inventory.report.lack("rollout", item.subject, item.subject)


def _restore_job(inventory: Inventory, item: Item, owned: list[Item]) -> None:
    """Keep the Job's counters, so that it neither repeats finished work nor forgets its failures."""
    pods = [one for one in owned if one.kind == "Pod"]
    status: Document = {name: count_in(item.status, name) for name in ("succeeded", "failed")}
    for name in ("completedIndexes", "failedIndexes"):
        with suppress(ManifestError):
            status[name] = read_indexes(item.status.get(name), name)
    item.manifest["status"] = {**status, "active": len(pods)}
    for pod in pods:
        pod.manifest["metadata"]["finalizers"] = [JOB_TRACKING]
    inventory.report.assume("job", item.obj.key)
