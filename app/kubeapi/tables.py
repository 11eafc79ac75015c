"""Render objects as `Table` rows, for clients that print them.

Source: kubernetes.io, "Kubernetes API Concepts", receiving resources as Tables.
"""

from __future__ import annotations

import re
from typing import Any

from app.kubeapi.client import with_pauses
from app.kubeapi.columns import AGE, COLUMNS, Column, Document, age_cell, at, since
from app.kubeapi.columns_network import NETWORK
from app.kubeapi.columns_rules import RULES
from app.kubeapi.resources import Resource, built_in
from app.orchestration.manifests.shapes import NEW_EVENT_FIELDS

_NAME = Column("Name", at("metadata.name"), "string")
_COLUMNS = {**COLUMNS, **NETWORK, **RULES}
_LAST_SEEN = Column("Last Seen", age_cell("lastTimestamp"))


def columns_of(resource: Resource) -> tuple[Column, ...]:
    """Return all columns of a resource, in order."""
    if resource.table == "Event":
        return (_LAST_SEEN, *COLUMNS["Event"], _NAME._replace(priority=1))
    if resource.columns:
        return (_NAME, *map(_custom_column, resource.columns))
    return (_NAME, *(_COLUMNS.get(resource.kind, (AGE,)) if resource in built_in() else (AGE,)))


def _custom_column(column: dict[str, Any]) -> Column:
    """Create a column from an entry of a CustomResourceDefinition's `additionalPrinterColumns`."""
    path, kind = str(column.get("jsonPath", "")), str(column.get("type", "string"))

    def cell(document: Document) -> Any:
        found = find(document, path)
        return since(found) if kind == "date" and found else "" if found is None else found

    return Column(str(column.get("name", "")), cell, kind, int(column.get("priority", 0)))


_STEP = re.compile(
    r"\.?(?:([\w-]+)|\['([^']+)'\]|\[(\d+)\]|\[\?\(@\.([\w-]+)\s*==\s*[\"']([^\"']*)[\"']\)\])"
)


def find(document: Any, path: str) -> Any:
    """Return the value at a path in the JSONPath subset that definitions use, or None."""
    position = 0
    while position < len(path):
        step = _STEP.match(path, position)
        if step is None:
            return None
        position = step.end()
        name, quoted, number, key, value = step.groups()
        if name or quoted:
            document = document.get(name or quoted) if isinstance(document, dict) else None
        elif number is not None:
            document = (
                document[int(number)] if isinstance(document, list) and int(number) < len(document) else None
            )
        else:
            items = document if isinstance(document, list) else []
            document = next(
                (item for item in items if isinstance(item, dict) and str(item.get(key)) == value), None
            )
    return document


def table(
    resource: Resource,
    documents: list[Document],
    version: str,
    include: str,
    with_columns: bool = True,
    api: str = "v1",
) -> Document:
    """Build a `Table`.

    Args:
        include: What each row carries (Metadata, Object or None).
        with_columns: Add the column definitions.
    """
    columns = columns_of(resource)
    sources = map(_core_event, documents) if resource.group == "events.k8s.io" else documents
    return {
        "kind": "Table",
        "apiVersion": f"meta.k8s.io/{api}",
        "metadata": {"resourceVersion": version},
        "columnDefinitions": [
            {
                "name": column.name,
                "type": column.kind if column.kind in ("integer", "boolean") else "string",
                "format": "name" if column.name == "Name" else "",
                "description": "",
                "priority": column.priority,
            }
            for column in columns
        ]
        if with_columns
        else None,
        "rows": [
            {
                "cells": [column.cell(source) for column in columns],
                "object": _row_object(document, include, api),
            }
            for document, source in with_pauses(zip(documents, sources, strict=True))
        ],
    }


def _core_event(event: Document) -> Document:
    """Add the `v1` field names that the columns use to an `events.k8s.io` Event."""
    return event | {old: event[new] for old, new in NEW_EVENT_FIELDS.items() if new in event}


def _row_object(document: Document, include: str, api: str) -> Document | None:
    if include == "None":
        return None
    return document if include == "Object" else partial(document, api)


def partial(document: Document, api: str = "v1") -> Document:
    """Return an object's `PartialObjectMetadata`."""
    return {
        "kind": "PartialObjectMetadata", "apiVersion": f"meta.k8s.io/{api}", "metadata": document["metadata"],
    }  # fmt: skip
