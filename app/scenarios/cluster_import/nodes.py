"""Restore Nodes with their resources, conditions and taints, and describe the machines that run them."""

from __future__ import annotations

import re
from collections import Counter

import msgspec

from app.i18n import translate, translate_code
from app.orchestration.controllers.daemon_set.eligible import NETWORK_UNAVAILABLE
from app.orchestration.controllers.node_lifecycle import CONDITION_TAINTS, READY_TAINTS
from app.orchestration.manifests.node import CPU_MILLI, MEMORY_MIB
from app.orchestration.manifests.restored import read_restored
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.node import (
    DISK,
    HOSTNAME_LABEL,
    LEGACY_LABELS,
    NO_SCHEDULE,
    READY,
    UNSCHEDULABLE,
    ZONE_LABEL,
    Node,
)
from app.orchestration.objects.quantity import CPU, EPHEMERAL_STORAGE, GPU, MEMORY, PODS, parse_quantity
from app.orchestration.objects.requests import requests_of
from app.orchestration.settings import DATACENTER
from app.scenarios.cluster_import.dump import Document, conditions_of, mapping_at, mappings_in
from app.scenarios.cluster_import.objects import Inventory, Item
from app.world.scenario import MachineSetting, ScenarioError

ZONE_MAX = 16
_DEFAULTS = {CPU: f"{CPU_MILLI}m", MEMORY: f"{MEMORY_MIB}Mi"}
_UNLIMITING = {PODS: str(DATACENTER.pods_per_node), EPHEMERAL_STORAGE: DISK}
_TAINTS = {**CONDITION_TAINTS, "NetworkUnavailable": NETWORK_UNAVAILABLE}


def restore_nodes(inventory: Inventory) -> list[MachineSetting]:
    """Give each Node its status, and return its machine. Raises ScenarioError."""
    _add_missing_nodes(inventory)
    for item in inventory.all(Node.KIND):
        conditions = _conditions(inventory, item)
        allocatable = _allocatable(inventory, item)
        item.manifest["spec"] = {**mapping_at(item.manifest, "spec"), "taints": _taints(item, conditions)}
        item.manifest["status"] = {
            "allocatable": allocatable,
            "capacity": _amounts(item, "capacity") or allocatable,
            "conditions": list(conditions.values()),
            "addresses": _addresses(item),
        }
        try:
            item.obj = read_restored(item.manifest)
        except ManifestError as error:
            problem = translate_code("refused", error.refused.code, error.refused.fields)
            raise ScenarioError(translate("error-import-node", node=item.obj.key, problem=problem)) from None
    return [_machine(item.obj) for item in inventory.all(Node.KIND)]


def zone_of(labels: dict[str, str]) -> str:
    """Return a Node's zone label, under its current or its former name."""
    return labels.get(ZONE_LABEL, labels.get(LEGACY_LABELS[ZONE_LABEL], ""))


def _add_missing_nodes(inventory: Inventory) -> None:
    """Add a cordoned Node wherever pods name one that the dump lacks. Otherwise they would be deleted."""
    used: dict[str, Counter[str]] = {}
    labels: dict[str, dict[str, str]] = {}
    for pod in inventory.all("Pod"):
        name = pod.obj.spec.node_name
        if name and inventory.get(Node.KIND, name) is None:
            used.setdefault(name, Counter()).update({**requests_of(pod.obj.spec), PODS: 1})
            labels.setdefault(name, {HOSTNAME_LABEL: name[:63]}).update(pod.obj.spec.node_selector)
    for name, amounts in used.items():
        allocatable = {CPU: f"{amounts[CPU]}m", MEMORY: str(amounts[MEMORY]), PODS: str(amounts[PODS])}
        status = {"allocatable": allocatable, "conditions": [{"type": READY, "status": "True"}]}
        metadata = {"name": name, "labels": labels[name]}
        spec = {"unschedulable": True}
        inventory.add(
            {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "spec": spec, "status": status}
        )
        inventory.report.assume("missing-node", name)
        inventory.report.lack("missing-object", f"Node/{name}")


def _addresses(item: Item) -> list[Document]:
    given = [
        {name: one.get(name) for name in ("type", "address")} for one in mappings_in(item.status, "addresses")
    ]
    valid = [one for one in given if all(isinstance(value, str) for value in one.values())]
    return valid or [{"type": "Hostname", "address": item.obj.key}]


def _amounts(item: Item, field: str) -> dict[str, str]:
    return {name: str(amount) for name, amount in mapping_at(item.status, field).items()}


def _allocatable(inventory: Inventory, item: Item) -> dict[str, str]:
    given = _amounts(item, "allocatable") or _amounts(item, "capacity")
    if _DEFAULTS.keys() - given.keys():
        inventory.report.assume("node-size", item.obj.key)
        inventory.report.lack("missing-object", f"{item.subject} status.allocatable")
    if PODS not in given:
        inventory.report.assume("pod-limit", item.obj.key)
    return _DEFAULTS | _UNLIMITING | given


def _conditions(inventory: Inventory, item: Item) -> dict[str, Document]:
    """Return the conditions by type, with Ready last. A condition that the dump lacks is inferred from its taint."""
    keys = [taint.key for taint in item.obj.spec.taints]
    found = {name: {"status": "True"} for name, key in _TAINTS.items() if key in keys}
    for status, key in READY_TAINTS.items():
        found |= {READY: {"status": status}} if key in keys else {}
    found |= conditions_of(item.dumped)
    if READY not in found:
        inventory.report.assume("node-ready", item.obj.key)
    ready = found.pop(READY, {"status": "True"})
    found[READY] = ready if ready["status"] in ("True", "False") else {**ready, "status": "Unknown"}
    if found[READY]["status"] == "Unknown":
        inventory.report.assume("node-down", item.obj.key)
    return {
        name: {
            "type": name,
            **{field: str(one.get(field) or "") for field in ("status", "reason", "message")},
        }
        for name, one in found.items()
    }


def _taints(item: Item, conditions: dict[str, Document]) -> list[Document]:
    """Return the taints, adding those that the conditions imply, so that no pod is scheduled before they appear."""
    implied = [key for name, key in _TAINTS.items() if conditions.get(name, {}).get("status") == "True"]
    implied += [key for status, key in READY_TAINTS.items() if conditions[READY]["status"] == status]
    implied += [UNSCHEDULABLE] if item.obj.spec.unschedulable else []
    present = [taint.key for taint in item.obj.spec.taints if taint.effect == NO_SCHEDULE]
    added = [{"key": key, "effect": NO_SCHEDULE} for key in implied if key not in present]
    return [*mappings_in(mapping_at(item.manifest, "spec"), "taints"), *added]


def _machine(node: Node) -> MachineSetting:
    offer = node.status.allocatable
    true = [one.type for one in node.status.conditions if one.status == "True"]
    plain = {
        "node": node.key,
        "role": "compute",
        "zone": re.sub(r"[^a-z0-9]", "-", zone_of(node.metadata.labels).lower())[-ZONE_MAX:].strip("-"),
        "cpu_milli": parse_quantity(offer[CPU], CPU),
        "memory_mib": parse_quantity(offer[MEMORY], MEMORY) >> 20,
        "gpu": parse_quantity(offer.get(GPU, ""), GPU) // 1_000,
        "labels": node.metadata.labels,
        "allocatable": offer,
        "pressure": [name for name in CONDITION_TAINTS if name in true],
    }
    try:
        return msgspec.convert(plain, MachineSetting)
    except (msgspec.ValidationError, ValueError) as error:
        raise ScenarioError(translate("error-import-node", node=node.key, problem=str(error))) from None
