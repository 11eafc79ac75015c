"""PersistentVolumes, their claims and StorageClasses.

Source: kubernetes/kubernetes, pkg/apis/{core,storage} (validation and defaults).
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.annotations import check_annotations
from app.orchestration.manifests.metadata import object_meta
from app.orchestration.manifests.rules.errors import (
    NOT_EMPTY,
    Document,
    Errors,
    InputRule,
    Render,
    Rules,
    changed,
    duplicates,
    forbidden,
    invalid,
    required,
    required_fields,
)
from app.orchestration.objects.fields import ManifestError, bad_value, expected, subdomain
from app.orchestration.objects.persistent_volume import PersistentVolume, VolumeSpec
from app.orchestration.objects.persistent_volume_claim import (
    NAMED_CLAIMS,
    PersistentVolumeClaim,
    VolumeClaimSpec,
    VolumeClaimTemplate,
)
from app.orchestration.objects.quantity import STORAGE
from app.orchestration.objects.rules import TypeRules
from app.orchestration.objects.storage_class import StorageClass

_SOURCES = (
    "hostPath local nfs iscsi fc rbd cephfs glusterfs awsElasticBlockStore azureDisk azureFile gcePersistentDisk cinder"
    " flocker flexVolume portworxVolume quobyte scaleIO storageos vsphereVolume photonPersistentDisk"
)
OLD_CLASS = "volume.beta.kubernetes.io/storage-class"
"""The legacy storage class annotation, which still takes precedence over the field."""
_CLAIM = (
    "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound"
    " claims"
)


def _volume_spec(read: VolumeSpec, where: str, written: Document) -> VolumeSpec:
    """Validate a volume spec, which must have exactly one source."""
    if STORAGE not in read.capacity:
        raise ManifestError("manifest-missing", f"{where}.capacity.{STORAGE}")
    sources = [source for source in ("csi", *_SOURCES.split()) if written.get(source) is not None]
    if len(sources) != 1:
        raise bad_value(where, ", ".join(sources) or None, expected("one-type-volume-csi"))
    if sources == ["local"] and read.node_affinity is None:
        raise ManifestError("manifest-missing", f"{where}.nodeAffinity")
    return read


def _volume_claim_spec(read: VolumeClaimSpec, where: str, written: Document) -> VolumeClaimSpec:
    if not read.size:
        raise ManifestError("manifest-missing", f"{where}.resources.requests.{STORAGE}")
    return read


def _with_old_class(read: Any, where: str, written: Document) -> Any:
    """Apply the storage class annotation of a claim, a claim template or a volume."""
    old = read.metadata.annotations.get(OLD_CLASS)
    return read if old is None else replace(read, spec=replace(read.spec, storage_class_name=old))


def _named_template(read: VolumeClaimTemplate, where: str, written: Document) -> Any:
    """Check a StatefulSet's claim template, which is named after the volume that containers mount."""
    metadata = object_meta(read.metadata, False, f"{where}.metadata")
    check_annotations(metadata.annotations, f"{where}.metadata.annotations")
    return _with_old_class(replace(read, metadata=metadata), where, written)


def _volume_spec_input(spec: Document, where: str) -> Errors:
    if len(spec.get("capacity", ())) > 1:
        yield invalid(f"{where}.capacity", spec["capacity"], 'must have only "storage"')


def _claim_spec_input(spec: Document, where: str) -> Errors:
    source = spec.get("dataSource", {})
    if source.get("kind") and not source.get("name"):
        yield required(f"{where}.dataSource.name")


def _topology_term_input(term: Document, where: str) -> Errors:
    path = f"{where}.matchLabelExpressions"
    expressions = term.get("matchLabelExpressions", ())
    yield from duplicates((one.get("key") for one in expressions), path, ".key")
    for at, expression in enumerate(expressions):
        yield from duplicates(expression.get("values", ()), f"{path}[{at}].values")


def _storage_class_input(storage_class: Document, where: str) -> Errors:
    return duplicates(storage_class.get("allowedTopologies", ()), "allowedTopologies")


def _changed_fields(old: Document, new: Document) -> set[str]:
    return {name for name in old | new if old.get(name) != new.get(name)}


def _claim_update(old: PersistentVolumeClaim, new: PersistentVolumeClaim, render: Render) -> Errors:
    mutable = {"volumeAttributesClassName"}
    if old.spec.storage_class_name is None:
        mutable.add("storageClassName")  # The controller may assign a default class retroactively.
    if old.bound:
        mutable.add("resources")
        if new.spec.size < old.spec.size:
            yield forbidden("spec.resources.requests.storage", "field can not be less than status.capacity")
    if _changed_fields(render(old)["spec"], render(new)["spec"]) - mutable:
        yield forbidden("spec", _CLAIM)


def _volume_update(old: PersistentVolume, new: PersistentVolume, render: Render) -> Errors:
    spec = render(new)["spec"]
    if _changed_fields(render(old)["spec"], spec) & {"csi", *_SOURCES.split()}:
        yield forbidden(
            "spec.persistentvolumesource", "spec.persistentvolumesource is immutable after creation"
        )
    if old.spec.node_affinity not in (None, new.spec.node_affinity):
        yield changed("spec.nodeAffinity", spec.get("nodeAffinity"))


def _storage_class_update(old: StorageClass, new: StorageClass, render: Render) -> Errors:
    before, after = render(old), render(new)
    for field in ("parameters", "provisioner", "reclaimPolicy"):
        if (before.get(field) or None) != (after.get(field) or None):
            yield forbidden(field, f"updates to {field} are forbidden.")


RULES: Rules = {
    "V1PersistentVolumeSpec": TypeRules(
        {"volumeMode": NOT_EMPTY, "volumeAttributesClassName": InputRule(subdomain, nullable=True)},
        check=_volume_spec,
        input_check=_volume_spec_input,
    ),
    "V1PersistentVolume": TypeRules(check=_with_old_class, update_check=_volume_update),
    "V1PersistentVolumeClaimSpec": TypeRules(
        {"volumeMode": NOT_EMPTY, "volumeAttributesClassName": InputRule(subdomain)},
        check=_volume_claim_spec,
        input_check=_claim_spec_input,
    ),
    "V1PersistentVolumeClaimTemplate": TypeRules(check=_with_old_class),
    NAMED_CLAIMS: TypeRules(check=_named_template),
    "V1PersistentVolumeClaim": TypeRules(check=_with_old_class, update_check=_claim_update),
    "V1TypedObjectReference": TypeRules(required_fields("kind name")),
    "V1StorageClass": TypeRules(
        {"volumeBindingMode": NOT_EMPTY}, input_check=_storage_class_input, update_check=_storage_class_update
    ),
    "V1TopologySelectorTerm": TypeRules(
        required_fields("matchLabelExpressions"), input_check=_topology_term_input
    ),
}
