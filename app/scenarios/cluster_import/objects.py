"""Convert dumped objects to documents for `RestoreObjects`, dropping what Synod cannot read."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any

import msgspec
from msgspec import Struct

from app.i18n import translate, translate_code
from app.orchestration.manifests.incoming import check_bounds
from app.orchestration.manifests.last_applied import LAST_APPLIED, UNRECORDED
from app.orchestration.manifests.restored import read_restored
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.meta import IMPORTED_UID, key_of
from app.scenarios.cluster_import.dump import Document, conditions_of, count_in, mapping_at, mappings_in
from app.scenarios.cluster_import.report import Report

JOB_LABELS = (
    "batch.kubernetes.io/controller-uid",
    "batch.kubernetes.io/job-name",
    "controller-uid",
    "job-name",
)
OBJECT_BYTES_MAX = 1_500_000
"""About the limit of etcd. It leaves room for the rest of a batch."""
FIELDS_MAX = 20
"""The maximum number of unsupported fields to drop before skipping the whole object."""
_HARMLESS = re.compile(r"\.annotations\[|\b(ephemeralContainers|restartPolicyRules|jobTemplate)\b")
"""Matches the paths of the only fields that can be dropped without limiting a prediction."""
_WORKLOAD_KINDS = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Job")
_ESSENTIAL_KINDS = ("Node", "Pod", "PodDisruptionBudget", "CSINode", "ResourceQuota", "LimitRange")
"""If an object of these kinds is unreadable, no prediction is certain."""


class Item(Struct):
    """One object: as it was dumped, as it will be restored, and as it was first parsed."""

    dumped: Document
    manifest: Document
    obj: Any

    @property
    def kind(self) -> str:
        return str(self.obj.KIND)

    @property
    def subject(self) -> str:
        return f"{self.kind}/{self.obj.key}"

    @property
    def status(self) -> Document:
        """The status in the dump."""
        return mapping_at(self.dumped, "status")


class Inventory:
    """The objects that will be restored, by kind and key."""

    def __init__(self) -> None:
        self.report = Report()
        self.tables: dict[str, dict[str, Item]] = {}
        self._uids = 0

    def __iter__(self) -> Iterator[Item]:
        return (item for table in self.tables.values() for item in table.values())

    def all(self, kind: str) -> list[Item]:
        return list(self.tables.get(kind, {}).values())

    def get(self, kind: str, key: str) -> Item | None:
        return self.tables.get(kind, {}).get(key)

    def remove(self, item: Item, reason: str) -> None:
        """Leave an object out, and report why."""
        del self.tables[item.kind][item.obj.key]
        self.report.skip(item.kind.partition(".")[0], reason)

    def add(self, dumped: Document) -> Item | None:
        """Add an object, or report why it is skipped and return None."""
        kind = dumped["kind"]
        if kind == "PriorityClass" and str(dumped["metadata"].get("name")).startswith("system-"):
            return None  # Built in.
        if reason := _skip_reason(dumped):
            self.report.skip(kind, reason)
            return None
        try:
            manifest = self._manifest(dumped)
            _check_size(manifest)
            item, dropped = _parse(dumped, manifest)
        except ManifestError as error:
            self._report_unreadable(dumped, error)
            return None
        for field in dropped:
            self.report.skip(kind, translate("import-skipped-field", field=field))
            if not _HARMLESS.search(field):
                subject = "" if kind in ("Node", "CSINode", "LimitRange", "PriorityClass") else item.subject
                only_hinders = field.endswith((".readinessGates", ".finalizers"))
                self.report.lack("field", f"{item.subject}: {field}", subject, only_hinders)
        # The last duplicate wins, except that a manifest in the same directory does not replace a dumped object.
        earlier = self.get(item.kind, item.obj.key)
        if earlier is None or _is_live(item) or not _is_live(earlier):
            self.tables.setdefault(item.kind, {})[item.obj.key] = item
        return item

    def _manifest(self, dumped: Document) -> Document:
        self._uids += 1
        given = dumped["metadata"]
        metadata = {name: given[name] for name in ("name", "namespace", "labels") if given.get(name)}
        # A dump is not what its owners applied, so their next `kubectl apply` must not remove its other fields.
        metadata["annotations"] = {**mapping_at(given, "annotations"), LAST_APPLIED: UNRECORDED}
        metadata["uid"] = f"{IMPORTED_UID}{self._uids}"
        manifest = {
            name: value for name, value in dumped.items() if name != "status" or dumped["kind"] == "Service"
        }
        manifest["metadata"] = metadata
        if dumped["kind"] in _ADJUSTMENTS and isinstance(dumped.get("spec"), dict):
            manifest["spec"] = _ADJUSTMENTS[dumped["kind"]](dumped["spec"])
        return manifest

    def _report_unreadable(self, dumped: Document, error: ManifestError) -> None:
        kind, metadata, refused = dumped["kind"], dumped["metadata"], error.refused
        key = key_of(str(metadata.get("namespace") or ""), str(metadata.get("name")))
        if refused.code == "manifest-kind":
            self.report.skip(kind, translate("import-skipped-kind"))
        else:
            self.report.skip(kind, f"{translate_code('refused', refused.code, refused.fields)} ({key})")
        if kind in (*_ESSENTIAL_KINDS, *_WORKLOAD_KINDS):
            subject = "" if kind in _ESSENTIAL_KINDS else f"{kind}/{key}"
            self.report.lack("unreadable", f"{kind}/{key}", subject)


def owner_of(dumped: Document) -> Document:
    """Return the reference to an object's controller, or else to its first owner, or {}."""
    references = mappings_in(mapping_at(dumped, "metadata"), "ownerReferences")
    named = [one for one in references if {type(one.get("kind")), type(one.get("name"))} == {str}]
    return next((one for one in named if one.get("controller")), named[0] if named else {})


def _check_size(manifest: Document) -> None:
    size = len(msgspec.json.encode(manifest))
    if size > OBJECT_BYTES_MAX:
        raise ManifestError("manifest-too-large", "object", size=size, high=OBJECT_BYTES_MAX)
    check_bounds([manifest])


def _is_live(item: Item) -> bool:
    return "uid" in item.dumped["metadata"] or bool(item.status)


def _skip_reason(dumped: Document) -> str:
    kind, status = dumped["kind"], mapping_at(dumped, "status")
    if kind == "HorizontalPodAutoscaler":
        return translate("import-skipped-autoscaler")
    if kind == "CSIDriver":
        return translate("import-skipped-driver")
    if kind == "Pod" and status.get("phase") in ("Succeeded", "Failed"):
        return translate("import-skipped-finished")
    if kind == "Job":
        ends = [conditions_of(dumped).get(name, {}).get("status") for name in ("Complete", "Failed")]
        return translate("import-skipped-finished") if status.get("completionTime") or "True" in ends else ""
    if kind == "ReplicaSet" and mapping_at(dumped, "spec").get("replicas") == 0:
        return "" if count_in(status, "replicas") else translate("import-skipped-old-revision")
    return ""


def _job_spec(spec: Document) -> Document:
    """Remove the selector and labels that the API server generated."""
    template = mapping_at(spec, "template")
    labels = mapping_at(template, "metadata", "labels")
    metadata = mapping_at(template, "metadata") | {
        "labels": {name: value for name, value in labels.items() if name not in JOB_LABELS}
    }
    kept = {name: value for name, value in spec.items() if name not in ("selector", "manualSelector")}
    return kept | {"template": template | {"metadata": metadata}}


_ADJUSTMENTS: dict[str, Callable[[Document], Document]] = {
    "Job": _job_spec,
    # A node without drivers has null here, although the field is required.
    "CSINode": lambda spec: spec | {"drivers": spec.get("drivers") or []},
}


def _parse(dumped: Document, manifest: Document) -> tuple[Item, list[str]]:
    """Parse a manifest, dropping unsupported fields one at a time. Return those too. Raises ManifestError."""
    dropped: list[str] = []
    for _ in range(FIELDS_MAX):
        try:
            return Item(dumped, manifest, read_restored(manifest)), dropped
        except ManifestError as error:
            where = str(error.refused.fields.get("where", ""))
            parent, name = _locate(manifest, where)
            # The API server prints "" for some fields that are unset, and templates may have a system priority.
            harmless = parent.get(name) == "" or (name == "priority" and "priorityClassName" in parent)
            unsupported = error.refused.code in ("manifest-unsupported", "manifest-unknown-field")
            if name not in parent or not (harmless or unsupported or ".annotations[" in where):
                raise
            del parent[name]
            dropped += [] if harmless else [re.sub(r"\[\d+\]", "", where)]
    return Item(dumped, manifest, read_restored(manifest)), list(dict.fromkeys(dropped))


def _locate(manifest: Document, where: str) -> tuple[Document, str]:
    """Return the mapping that holds the field at a path, or {}, and the field's name."""
    *path, last = [key or name for key, name in re.findall(r"\[([^\]]+)\]|([^.\[\]]+)", where)] or [""]
    parent: Any = manifest
    for name in path:
        if isinstance(parent, list) and name.isdigit() and int(name) < len(parent):
            parent = parent[int(name)]
        else:
            parent = parent.get(name) if isinstance(parent, dict) else None
    return parent if isinstance(parent, dict) else {}, last
