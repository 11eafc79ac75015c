"""Service (v1)."""

from __future__ import annotations

from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.fields import (
    ManifestError,
    bad_value,
    expected,
)
from app.orchestration.objects.service import ServiceSpec


def _spec(read: ServiceSpec, where: str, written: Document) -> ServiceSpec:
    if read.type == "ExternalName" and not read.external_name:
        raise ManifestError("manifest-missing", f"{where}.externalName")
    if read.type != "ExternalName" and not read.ports and read.cluster_ip != "None":
        raise ManifestError("manifest-missing", f"{where}.ports")
    for at, port in enumerate(read.ports):
        if len(read.ports) > 1 and not port.name:
            raise ManifestError("manifest-missing", f"{where}.ports[{at}].name")
        if any(port.name and port.name == other.name for other in read.ports[:at]):
            raise bad_value(f"{where}.ports[{at}].name", port.name, expected("names-that-differ-from"))
    return read


CHECKS: Checks = {ServiceSpec: _spec}
