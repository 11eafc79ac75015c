"""Volume sources.

Source: kubernetes/kubernetes, pkg/apis/core (validation and defaults).
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.containers import PULL_POLICY
from app.orchestration.manifests.rules.errors import (
    REQUIRED,
    Document,
    Errors,
    InputRule,
    Rules,
    forbidden,
    invalid,
    present,
    required,
    required_fields,
)
from app.orchestration.objects.fields import one_of, subdomain
from app.orchestration.objects.rules import TypeRules

_MODE = InputRule(values.between(0, 0o777, "must be a number between 0 and 0777 (octal), both inclusive"))
_DEFAULT_MODE = InputRule(_MODE.read, default=0o644, nullable=True)
_FILE = InputRule(values.relative_path, required=True)
_DIRECTORY = InputRule(values.without_backsteps, required=True)
_HOST_PATH_TYPES = (
    "",
    *"BlockDevice CharDevice Directory DirectoryOrCreate File FileOrCreate Socket".split(),
)


def _driver(value: Any, where: str) -> Any:
    return subdomain(value.lower(), where)


def _downward_file_input(file: Document, where: str) -> Errors:
    given = present(file, "fieldRef resourceFieldRef")
    if not given:
        yield required(where, "one of fieldRef and resourceFieldRef is required")
    elif len(given) > 1:
        yield invalid(where, "resource", "fieldRef and resourceFieldRef can not be specified simultaneously")


def _projected_input(volume: Document, where: str) -> Errors:
    paths = Counter(
        item.get("path")
        for source in volume.get("sources", ())
        for projection in source.values()
        for item in projection.get("items", ())
    )
    for path, count in paths.items():
        if path and count > 1:
            yield invalid(where, path, "conflicting duplicate paths")


def _projection_input(source: Document, where: str) -> Errors:
    if len(source) > 1:
        yield forbidden(where, "may not specify more than 1 volume type per source")


def _csi_input(source: Document, where: str) -> Errors:
    for name, reference in source.items():
        if name.endswith("SecretRef") and not reference.get("name"):
            yield required(f"{where}.{name}.name")


RULES: Rules = {
    "V1HostPathVolumeSource": TypeRules(
        {"path": _DIRECTORY, "type": InputRule(one_of(*_HOST_PATH_TYPES), default="")}
    ),
    "V1LocalVolumeSource": TypeRules({"path": _DIRECTORY}),
    "V1ConfigMapVolumeSource": TypeRules({"name": REQUIRED, "defaultMode": _DEFAULT_MODE}),
    "V1SecretVolumeSource": TypeRules({"secretName": REQUIRED, "defaultMode": _DEFAULT_MODE}),
    "V1KeyToPath": TypeRules({"key": REQUIRED, "path": _FILE, "mode": _MODE}),
    "V1DownwardAPIVolumeSource": TypeRules({"defaultMode": _DEFAULT_MODE}),
    "V1DownwardAPIVolumeFile": TypeRules({"path": _FILE, "mode": _MODE}, input_check=_downward_file_input),
    "V1ProjectedVolumeSource": TypeRules({"defaultMode": _DEFAULT_MODE}, input_check=_projected_input),
    "V1ConfigMapProjection": TypeRules({"name": REQUIRED}),
    "V1SecretProjection": TypeRules({"name": REQUIRED}),
    "V1ServiceAccountTokenProjection": TypeRules(
        {
            "path": _FILE,
            "expirationSeconds": InputRule(
                values.between(600, 1 << 32, "may not specify a duration less than 10 minutes"),
                default=3_600,
                nullable=True,
            ),
        }
    ),
    "V1NFSVolumeSource": TypeRules(
        {"server": REQUIRED, "path": InputRule(values.absolute_path, required=True)}
    ),
    "V1ImageVolumeSource": TypeRules({"pullPolicy": PULL_POLICY}),
    "V1CSIVolumeSource": TypeRules({"driver": InputRule(_driver, required=True)}, input_check=_csi_input),
    "V1CSIPersistentVolumeSource": TypeRules(
        {"driver": InputRule(_driver, required=True), "volumeHandle": REQUIRED}, input_check=_csi_input
    ),
    "V1AzureDiskVolumeSource": TypeRules(required_fields("diskName diskURI")),
    "V1AzureFileVolumeSource": TypeRules(required_fields("secretName shareName")),
    "V1AzureFilePersistentVolumeSource": TypeRules(required_fields("secretName shareName")),
    "V1GitRepoVolumeSource": TypeRules(required_fields("repository")),
    "V1ISCSIVolumeSource": TypeRules(required_fields("targetPortal iqn")),
    "V1ISCSIPersistentVolumeSource": TypeRules(required_fields("targetPortal iqn")),
    "V1VolumeProjection": TypeRules(input_check=_projection_input),
}
