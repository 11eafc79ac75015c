"""Volume sources, PersistentVolumes, their claims and StorageClasses.

Source: kubernetes/kubernetes, pkg/apis/{core,storage}/validation/validation.go.
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from app.orchestration.manifests.validation import values
from app.orchestration.manifests.validation.containers import PULL_POLICY
from app.orchestration.manifests.validation.errors import (
    NOT_EMPTY,
    REQUIRED,
    Check,
    Document,
    Errors,
    Rules,
    duplicates,
    forbidden,
    invalid,
    present,
    required,
)
from app.orchestration.objects.fields import one_of, subdomain
from app.orchestration.objects.rules import Rule

_MODE = Rule(values.between(0, 0o777, "must be a number between 0 and 0777 (octal), both inclusive"))
_FILE = Rule(values.relative_path, required=True)
_DIRECTORY = Rule(values.without_backsteps, required=True)
_HOST_PATH_TYPES = (
    "",
    *"BlockDevice CharDevice Directory DirectoryOrCreate File FileOrCreate Socket".split(),
)


def _driver(value: Any, where: str) -> Any:
    return subdomain(value.lower(), where)


def _required(names: str) -> dict[str, Rule]:
    return dict.fromkeys(names.split(), REQUIRED)


RULES: Rules = {
    "V1HostPathVolumeSource": {"path": _DIRECTORY, "type": Rule(one_of(*_HOST_PATH_TYPES))},
    "V1LocalVolumeSource": {"path": _DIRECTORY},
    "V1ConfigMapVolumeSource": {"name": REQUIRED, "defaultMode": _MODE},
    "V1SecretVolumeSource": {"secretName": REQUIRED, "defaultMode": _MODE},
    "V1KeyToPath": {"key": REQUIRED, "path": _FILE, "mode": _MODE},
    "V1DownwardAPIVolumeSource": {"defaultMode": _MODE},
    "V1DownwardAPIVolumeFile": {"path": _FILE, "mode": _MODE},
    "V1ProjectedVolumeSource": {"defaultMode": _MODE},
    "V1ConfigMapProjection": {"name": REQUIRED},
    "V1SecretProjection": {"name": REQUIRED},
    "V1ServiceAccountTokenProjection": {
        "path": _FILE,
        "expirationSeconds": Rule(
            values.between(600, 1 << 32, "may not specify a duration less than 10 minutes")
        ),
    },
    "V1NFSVolumeSource": {"server": REQUIRED, "path": Rule(values.absolute_path, required=True)},
    "V1ImageVolumeSource": {"pullPolicy": PULL_POLICY},
    "V1CSIVolumeSource": {"driver": Rule(_driver, required=True)},
    "V1CSIPersistentVolumeSource": {"driver": Rule(_driver, required=True), "volumeHandle": REQUIRED},
    "V1AzureDiskVolumeSource": _required("diskName diskURI"),
    "V1AzureFileVolumeSource": _required("secretName shareName"),
    "V1AzureFilePersistentVolumeSource": _required("secretName shareName"),
    "V1GitRepoVolumeSource": _required("repository"),
    "V1ISCSIVolumeSource": _required("targetPortal iqn"),
    "V1ISCSIPersistentVolumeSource": _required("targetPortal iqn"),
    "V1PersistentVolumeSpec": {
        "volumeMode": NOT_EMPTY,
        "volumeAttributesClassName": Rule(subdomain, nullable=True),
    },
    "V1PersistentVolumeClaimSpec": {"volumeMode": NOT_EMPTY, "volumeAttributesClassName": Rule(subdomain)},
    "V1TypedObjectReference": _required("kind name"),
    "V1StorageClass": {"volumeBindingMode": NOT_EMPTY},
    "V1TopologySelectorTerm": _required("matchLabelExpressions"),
}


def _downward_file(file: Document, where: str) -> Errors:
    given = present(file, "fieldRef resourceFieldRef")
    if not given:
        yield required(where, "one of fieldRef and resourceFieldRef is required")
    elif len(given) > 1:
        yield invalid(where, "resource", "fieldRef and resourceFieldRef can not be specified simultaneously")


def _projected(volume: Document, where: str) -> Errors:
    paths = Counter(
        item.get("path")
        for source in volume.get("sources", ())
        for projection in source.values()
        for item in projection.get("items", ())
    )
    for path, count in paths.items():
        if path and count > 1:
            yield invalid(where, path, "conflicting duplicate paths")


def _projection(source: Document, where: str) -> Errors:
    if len(source) > 1:
        yield forbidden(where, "may not specify more than 1 volume type per source")


def _csi(source: Document, where: str) -> Errors:
    for name, reference in source.items():
        if name.endswith("SecretRef") and not reference.get("name"):
            yield required(f"{where}.{name}.name")


def _volume_spec(spec: Document, where: str) -> Errors:
    if len(spec.get("capacity", ())) > 1:
        yield invalid(f"{where}.capacity", spec["capacity"], 'must have only "storage"')


def _claim_spec(spec: Document, where: str) -> Errors:
    source = spec.get("dataSource", {})
    if source.get("kind") and not source.get("name"):
        yield required(f"{where}.dataSource.name")


def _topology_term(term: Document, where: str) -> Errors:
    path = f"{where}.matchLabelExpressions"
    expressions = term.get("matchLabelExpressions", ())
    yield from duplicates((one.get("key") for one in expressions), path, ".key")
    for at, expression in enumerate(expressions):
        yield from duplicates(expression.get("values", ()), f"{path}[{at}].values")


def _storage_class(storage_class: Document, where: str) -> Errors:
    return duplicates(storage_class.get("allowedTopologies", ()), "allowedTopologies")


CHECKS: dict[str, Check] = {
    "V1DownwardAPIVolumeFile": _downward_file,
    "V1ProjectedVolumeSource": _projected,
    "V1VolumeProjection": _projection,
    "V1CSIVolumeSource": _csi,
    "V1CSIPersistentVolumeSource": _csi,
    "V1PersistentVolumeSpec": _volume_spec,
    "V1PersistentVolumeClaimSpec": _claim_spec,
    "V1TopologySelectorTerm": _topology_term,
    "V1StorageClass": _storage_class,
}
