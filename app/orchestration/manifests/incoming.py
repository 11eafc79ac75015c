"""Prepare a document from a client for reading: drop what only the server writes, and bound its size."""

from __future__ import annotations

from typing import Any

import msgspec

from app.orchestration.manifests.job_fields import (
    pod_labels,
    without_generated_selector,
    without_index_variable,
)
from app.orchestration.manifests.last_applied import LAST_APPLIED
from app.orchestration.objects.fields import ManifestError, expected
from app.orchestration.objects.pod import COMPLETION_INDEX

Document = dict[str, Any]
DOCUMENT_BYTES_MAX = 3 << 20
"""kube-apiserver's limit for a request. Here it also limits what patches can add up to."""
DEPTH_MAX = 100
SERVER_METADATA = frozenset(
    "resourceVersion uid creationTimestamp generation selfLink deletionTimestamp deletionGracePeriodSeconds".split()
)


def check_bounds(document: Any, where: str = "object") -> None:
    """Raise ManifestError if a JSON value is too deep, too large, or has a number that the log cannot hold."""
    level: list[Any] = [[document]]
    for _ in range(DEPTH_MAX + 1):
        items = (item for one in level for item in (one.values() if isinstance(one, dict) else one))
        level = [item for item in items if isinstance(item, dict | list)]
        if not level:
            break
    else:
        raise ManifestError(
            "manifest-value", where, value="nested too deeply", allowed=expected("levels", count=DEPTH_MAX)
        )
    try:
        size = len(msgspec.msgpack.encode(document))
    except OverflowError:
        raise ManifestError(
            "manifest-value", where, value="a huge number", allowed=expected("64-bits")
        ) from None
    if size > DOCUMENT_BYTES_MAX:
        raise ManifestError("manifest-too-large", where, size=size, high=DOCUMENT_BYTES_MAX)


def as_plain_list(document: Any) -> Any:
    """Convert a list such as a PodList, which names the kind of its items only once, to a List."""
    match document:
        case {"metadata": {"name": _}} | {"kind": "List"}:
            pass
        case {"kind": str(kind), "items": [*items]} if kind.endswith("List"):
            implied = {"apiVersion": document.get("apiVersion"), "kind": kind.removesuffix("List")}
            items = [implied | item if isinstance(item, dict) else item for item in items]
            return {"apiVersion": "v1", "kind": "List", "items": items}
    return document


def client_fields(document: Document) -> Document:
    """Return the document without the fields that the server adds when it renders an object."""
    metadata = document.get("metadata")
    if not isinstance(metadata, dict):
        return document
    metadata = {name: value for name, value in metadata.items() if name not in SERVER_METADATA}
    metadata = _without_annotations(metadata, LAST_APPLIED)
    if document.get("kind") == "Pod" and (generated := pod_labels(metadata)):
        metadata["labels"] = dict(
            item for item in metadata["labels"].items() if item not in generated.items()
        )
    found = {**document, "metadata": metadata}
    spec = document.get("spec")
    if (document.get("apiVersion"), document.get("kind")) == ("v1", "Pod") and isinstance(spec, dict):
        found["spec"] = _written_pod_spec(spec, metadata.get("labels"))
    if (document.get("apiVersion"), document.get("kind")) == ("batch/v1", "Job") and isinstance(spec, dict):
        return without_generated_selector(found)
    return found


def _written_pod_spec(spec: Document, labels: Any) -> Document:
    found = {name: value for name, value in spec.items() if name != "enableServiceLinks" or value is not True}
    if isinstance(labels, dict) and COMPLETION_INDEX in labels:
        groups = [name for name in ("initContainers", "containers") if name in spec]
        found |= {name: without_index_variable(spec[name]) for name in groups}
    return found


def _without_annotations(metadata: Document, *names: str) -> Document:
    annotations = metadata.get("annotations")
    if not isinstance(annotations, dict):
        return metadata
    # A value that is not text stays, so that validation reports it.
    kept = {
        name: text for name, text in annotations.items() if name not in names or not isinstance(text, str)
    }
    return {**metadata, "annotations": kept}
