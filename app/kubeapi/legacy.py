"""Read runs of simulation version 5 and earlier, whose events lack the fields that the simulation did not model.

Their commands have those fields: pod templates always, and each object's last document since migration 0012.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any

import msgspec
from msgspec.structs import replace

from app.kubeapi.cache import object_of
from app.orchestration.manifests import objects_of_text, read_object
from app.orchestration.manifests.extra import with_extra
from app.orchestration.manifests.legacy import CHECKSUM, without_checksums
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.meta import entity_fields
from app.orchestration.objects.service import Service
from app.orchestration.objects.unstructured import Unstructured
from app.vocabulary.base import ClusterState

Document = dict[str, Any]
MIGRATED = "synod-migration"
"""The field manager of the commands to which migration 0012 gave their complete document."""


def restore_documents(state: ClusterState, commands: Iterable[Document]) -> None:
    """Add to the objects of an old run what its commands know about them. A newer run is left as it is."""
    latest: dict[tuple[str, str], Document] = {}
    pod_specs: dict[str, str] = {}
    for command in _flatten(commands):
        with suppress(ManifestError):
            if command["type"] == "submit-manifest" and latest:
                for obj in objects_of_text(without_checksums(command)["manifest"]):
                    latest.pop((obj.KIND, obj.metadata.name + "@" + obj.metadata.namespace), None)
            elif command["type"] == "api-request":
                _record_request(command, latest, pod_specs)
    for table, objects in state.items():
        for key, fields in objects.items():
            metadata = fields.get("metadata")
            if isinstance(metadata, dict):
                command = latest.get((table, f"{metadata.get('name')}@{metadata.get('namespace', '')}"), {})
                if command and command["uid"] == metadata.get("uid"):
                    document = msgspec.json.decode(without_checksums(command)["object"])
                    fields = objects[key] = _with_document(table, fields, document)
                _add_pod_spec(table, fields, pod_specs)
                remove_checksums(fields)


def _flatten(commands: Iterable[Document]) -> Iterator[Document]:
    for command in commands:
        yield from command["commands"] if command["type"] == "together" else [command]


def _record_request(
    command: Document, latest: dict[tuple[str, str], Document], pod_specs: dict[str, str]
) -> None:
    migrated = command.get("manager") == MIGRATED
    if migrated:
        latest[command["kind"], f"{command['name']}@{command['namespace']}"] = command
    if (migrated or "manager" not in command) and CHECKSUM in command.get("object", ""):
        if checksum := _checksum(_template("", msgspec.json.decode(command["object"]))):
            document = msgspec.json.decode(without_checksums(command)["object"])
            extra = read_object(document).spec.template.spec.extra  # type: ignore[attr-defined]
            pod_specs |= {checksum: extra} if extra else {}


def _with_document(table: str, fields: Document, document: Document) -> Document:
    obj = object_of(table, fields)
    try:
        if type(obj) is Unstructured:
            # The log has a shortened copy, with shortened annotations.
            complete = read_object(document)
            metadata = replace(
                obj.metadata, annotations=complete.metadata.annotations, extra=complete.metadata.extra
            )
            return entity_fields(replace(complete, metadata=metadata))
        if type(obj) is Service:
            obj = replace(obj, spec=read_object(document).spec)  # type: ignore[attr-defined]
        return entity_fields(with_extra(obj, document))
    except ManifestError, LookupError:
        # Later rules reject the document, or a command changed the object's containers since.
        return fields


def _add_pod_spec(table: str, fields: Document, pod_specs: dict[str, str]) -> None:
    """Templates, and the pods made from them, carry a checksum of their unmodelled fields."""
    template = _template(table, fields)
    extra = pod_specs.get(_checksum(template))
    if extra is not None and (table != "Pod" or "extra" not in template["spec"]):
        template["spec"] = {**template["spec"], "extra": extra}


def remove_checksums(fields: Any) -> None:
    """Remove the checksums of an object and of its nested templates."""
    if isinstance(fields, dict):
        if _checksum(fields):
            del fields["metadata"]["annotations"][CHECKSUM]
        for name in ("spec", "template", "jobTemplate"):
            remove_checksums(fields.get(name))


def _template(table: str, fields: Document) -> Any:
    spec = fields.get("spec")
    return fields if table == "Pod" else spec.get("template") if isinstance(spec, dict) else None


def _checksum(template: Any) -> str:
    """Return the checksum of an object or a template. A custom resource can have anything in its place."""
    for name in ("metadata", "annotations", CHECKSUM):
        template = template.get(name) if isinstance(template, dict) else None
    return str(template or "")
