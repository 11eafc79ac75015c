"""Convert a dump of a real cluster to machines, and to commands that restore its objects as they were.

Objects are restored in batches, between which the controllers run. The order leaves them nothing to change: a claim
comes with its volume, running pods before pending ones, and pods before their owners.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.i18n import translate, translate_code, with_full_stop
from app.orchestration.controllers.node_lifecycle import status_of
from app.orchestration.manifests.restored import read_restored
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.namespace import INITIAL_NAMESPACES
from app.orchestration.objects.redacted import is_placeholder
from app.orchestration.objects.unstructured import DEFINITION, KNOWN, Unstructured
from app.orchestration.protocol.commands import RestoreObjects
from app.orchestration.store.objects import PODS_MAX
from app.scenarios.cluster_import.dump import (
    DUMP_COMMAND,
    Document,
    Dump,
    conditions_of,
    count_in,
    mapping_at,
)
from app.scenarios.cluster_import.nodes import restore_nodes
from app.scenarios.cluster_import.objects import Inventory, Item
from app.scenarios.cluster_import.pods import drop_terminating_pods, restore_pods, restore_priorities
from app.scenarios.cluster_import.report import Gap
from app.scenarios.cluster_import.volumes import CLAIM, VOLUME, restore_volumes
from app.scenarios.cluster_import.workloads import POD_OWNERS, restore_workloads
from app.scenarios.redaction.fields import Redactor
from app.scenarios.redaction.placeholders import Numbered, keyed
from app.vocabulary.base import Command
from app.vocabulary.commands import KillNode
from app.vocabulary.ids import MS, SECOND
from app.world.scenario import MACHINES_MAX, MachineSetting, Scenario, ScenarioError
from app.world.variants import with_compute

RESTORE_ORDER = (
    "Namespace", DEFINITION, "PriorityClass", "StorageClass", "Node", "CSINode", CLAIM, VOLUME, "Pod", "ResourceQuota",
    "LimitRange", *POD_OWNERS, "Deployment",
)  # fmt: skip
"""The kinds that are restored first, in this order."""
OBJECTS_MAX = 50_000
NODES_MAX = MACHINES_MAX - 20
"""Leaves room for the scenario's other machines."""
BATCH_BYTES = 100_000
"""A server restores one batch at a time, and serves other users in between."""
BATCH_US = 20 * MS
READY_DELAY_US = 2 * SECOND
"""By this time a leader is elected and the last node has registered."""


class ImportedCluster(Struct, frozen=True):
    """A cluster that is ready to be simulated.

    machines: the compute nodes. down: those that were unreachable.
    batches: the JSON text of each `RestoreObjects` command.
    counts: the objects of the dump that are imported, by kind.
    left_out, assumed: what was dropped and what was assumed, for users.
    gaps: what limits a prediction.
    unschedulable: the pods that the real scheduler could not place.
    disruptions_allowed: what the real status of each PodDisruptionBudget allowed.
    documents, terminating: the objects of the dump, and its skipped terminating pods. Only predictions read them.
    replaced: which values were replaced by placeholders, for users.
    """

    machines: tuple[MachineSetting, ...]
    down: tuple[str, ...]
    batches: tuple[str, ...]
    counts: dict[str, int]
    left_out: tuple[str, ...]
    assumed: tuple[str, ...]
    gaps: tuple[Gap, ...]
    unschedulable: tuple[str, ...]
    disruptions_allowed: dict[str, int]
    documents: tuple[Document, ...] = ()
    terminating: tuple[Any, ...] = ()
    replaced: tuple[str, ...] = ()

    def scenario(self, base: Scenario) -> Scenario:
        """Return the scenario `base` with these compute nodes, and with its other machines moved into their zones."""
        imported = {machine.node: machine for machine in self.machines}
        resized = with_compute(base, [(name, 0, 0, 0) for name in imported])
        zones = list(dict.fromkeys(machine.zone for machine in self.machines if machine.zone)) or [""]
        zone_map = {zone: zones[index % len(zones)] for index, zone in enumerate(base.zones())}
        machines = tuple(
            imported[machine.node]
            if machine.role == "compute"
            else replace(
                machine, node=_free_name(machine.node, imported), zone=zone_map.get(machine.zone, "")
            )
            for machine in resized.machines
        )
        # Allocatable memory already excludes the kubelet's eviction threshold.
        kube = replace(resized.kube, eviction_memory_mib=0)
        return replace(resized, machines=machines, network=replace(resized.network, pairs=()), kube=kube)

    def commands(self, scenario: Scenario) -> list[tuple[int, Command]]:
        """Return the commands that restore the cluster in this scenario, each with its time."""
        start_us = scenario.kube.register_spread_us + READY_DELAY_US
        return [
            *((0, KillNode(node)) for node in self.down),
            *((start_us + n * BATCH_US, RestoreObjects(text)) for n, text in enumerate(self.batches)),
        ]


def redact(dump: Dump, key: bytes = b"") -> tuple[str, ...]:
    """Remove the credentials from a dump. Return a line for users about each group of fields that had values.

    key: that of the user's later commands. Without one, placeholders are numbered.
    """
    redactor = Redactor(keyed(key) if key else Numbered())
    dump.documents = [
        one if is_placeholder(str(one["metadata"].get("uid"))) else redactor.document(one)
        for one in dump.documents
    ]
    return redactor.report()


def read_for_run(dump: Dump, key: bytes = b"") -> ImportedCluster:
    """Like `read_cluster`, without the parts that only predictions read."""
    return replace(read_cluster(dump, key), documents=(), terminating=())


def read_cluster(dump: Dump, key: bytes = b"") -> ImportedCluster:
    """Convert a dump to a cluster without credentials; see `redact`. The dump is modified. Raises ScenarioError."""
    _check_size(dump)
    replaced = redact(dump, key)
    inventory = Inventory()
    for document in dump.documents:
        inventory.add(document)
    _require_nodes(inventory, dump)
    _drop_undefined_resources(inventory)
    terminating = drop_terminating_pods(inventory)
    counts = dict(Counter(item.kind for item in inventory))
    _check_coverage(inventory, dump)
    machines = restore_nodes(inventory)
    restore_priorities(inventory)
    restore_workloads(inventory)
    restore_pods(inventory)
    volumes = restore_volumes(inventory)
    _add_missing_namespaces(inventory)
    report = inventory.report
    return ImportedCluster(
        tuple(machines),
        tuple(node.obj.key for node in inventory.all("Node") if status_of(node.obj) == "Unknown"),
        tuple(_batches(inventory, volumes)),
        counts,
        report.left_out(),
        report.assumed(),
        tuple(dict.fromkeys(report.gaps)),
        tuple(pod.obj.key for pod in inventory.all("Pod") if _was_unschedulable(pod)),
        {
            budget.obj.key: count_in(budget.status, "disruptionsAllowed")
            for budget in inventory.all("PodDisruptionBudget")
            if budget.status.get("expectedPods")
        },
        tuple(dump.documents),
        terminating,
        replaced,
    )


def _free_name(name: str, taken: dict[str, MachineSetting]) -> str:
    while name in taken:
        name = f"sim-{name}"
    return name


def _check_size(dump: Dump) -> None:
    kinds = Counter(document["kind"] for document in dump.documents)
    for count, limit, kind in (
        (kinds["Node"], NODES_MAX, "Node"),
        (kinds["Pod"], PODS_MAX, "Pod"),
        (kinds.total(), OBJECTS_MAX, ""),
    ):
        if count > limit:
            raise ScenarioError(
                translate("error-import-too-many", count=f"{count:,}", limit=f"{limit:,}", kind=kind)
            )


def _require_nodes(inventory: Inventory, dump: Dump) -> None:
    if inventory.all("Node"):
        return
    refused = [line for line in inventory.report.left_out() if line.startswith("Node: ")]
    if refused:
        raise ScenarioError(translate("error-import-no-usable-node", problem=refused[0]))
    raise ScenarioError(
        translate(
            "error-import-old-dump" if dump.has_untyped_list else "error-import-no-node", command=DUMP_COMMAND
        )
    )


def _drop_undefined_resources(inventory: Inventory) -> None:
    specs = [mapping_at(item.manifest, "spec") for item in inventory.all(DEFINITION)]
    defined = {f"{mapping_at(spec, 'names').get('kind')}.{spec.get('group')}" for spec in specs}
    for item in list(inventory):
        if type(item.obj) is Unstructured and item.kind not in KNOWN and item.kind not in defined:
            inventory.remove(item, translate("import-skipped-kind"))


def _check_coverage(inventory: Inventory, dump: Dump) -> None:
    """Report whole kinds that are absent. Output of `kubectl get` does not say which kinds were requested."""
    if not inventory.all("Pod"):
        inventory.report.lack("partial-dump", translate("import-lacks-any-pod"))
    if inventory.all("PodDisruptionBudget") or "PodDisruptionBudgetList" in dump.lists:
        return
    inventory.report.assume("no-budgets")
    if "NodeList" in dump.lists and "List" not in dump.lists:
        inventory.report.lack("partial-dump", "PodDisruptionBudgets", optimistic=True)


def _add_missing_namespaces(inventory: Inventory) -> None:
    for name in dict.fromkeys(item.obj.metadata.namespace for item in inventory):
        if name and name not in INITIAL_NAMESPACES and inventory.get("Namespace", name) is None:
            inventory.add({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
            inventory.report.assume("namespace", name)
            inventory.report.lack("missing-object", f"Namespace/{name}", "Namespace/")


def _was_unschedulable(pod: Item) -> bool:
    return conditions_of(pod.dumped).get("PodScheduled", {}).get("reason") == "Unschedulable"


def _rank(item: Item) -> tuple[int, bool, str]:
    order = RESTORE_ORDER.index(item.kind) if item.kind in RESTORE_ORDER else len(RESTORE_ORDER)
    node = item.obj.spec.node_name if item.kind == "Pod" else ""
    return order, not node, node


def _encode(item: Item) -> bytes:
    """Encode an object. Those that the import has changed are read again, since one error would reject their batch."""
    encoded = msgspec.json.encode(item.manifest)
    if item.kind in ("Pod", "Job", CLAIM, VOLUME):
        try:
            read_restored(msgspec.json.decode(encoded))
        except ManifestError as error:
            problem = with_full_stop(translate_code("refused", error.refused.code, error.refused.fields))
            raise ScenarioError(translate("import-in-file", path=item.subject, problem=problem)) from None
    return encoded


def _batches(inventory: Inventory, volumes: dict[str, str]) -> Iterator[str]:
    """Yield the objects in batches. `volumes` names the volume of each bound claim."""
    paired = set(volumes.values())
    batch: list[bytes] = []
    size = 0
    for item in sorted(inventory, key=_rank):
        if item.kind == VOLUME and item.obj.key in paired:
            continue
        volume = inventory.get(VOLUME, volumes.get(item.obj.key, "")) if item.kind == CLAIM else None
        encoded = [_encode(one) for one in (volume, item) if one is not None]
        if size > BATCH_BYTES:
            yield f"[{b','.join(batch).decode()}]"
            batch, size = [], 0
        batch += encoded
        size += sum(map(len, encoded))
    yield f"[{b','.join(batch).decode()}]"
