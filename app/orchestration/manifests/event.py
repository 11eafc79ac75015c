"""Event (v1 and events.k8s.io/v1), as a client such as an operator records it."""

from __future__ import annotations

from typing import Any

import msgspec

from app.orchestration.manifests.shapes import NODE_LEASES
from app.orchestration.objects import KINDS, object_key
from app.orchestration.objects.event import NORMAL, WARNING, Note
from app.orchestration.objects.fields import bad_value, expected, one_of, text
from app.orchestration.objects.unstructured import table_of


def read_note(body: str, client: str) -> Note:
    """Read an Event from JSON text. Raises ManifestError."""
    event = msgspec.json.decode(body)
    about = _part(event, "involvedObject") or _part(event, "regarding")
    kind, name = (
        text(about.get("kind"), "involvedObject.kind"),
        text(about.get("name"), "involvedObject.name"),
    )
    # Only the Leases of nodes are modelled. Those of leader elections are in another table.
    modelled = kind in KINDS and (kind != "Lease" or about.get("namespace") == NODE_LEASES)
    table = kind if modelled else table_of(str(about.get("apiVersion", "")), kind)
    source = (
        event.get("reportingComponent")
        or event.get("reportingController")
        or _part(event, "source").get("component")
    )
    message = event.get("message") or event.get("note") or ""
    return Note(
        table, object_key(table, str(about.get("namespace", "")), name),
        one_of(NORMAL, WARNING)(event.get("type") or NORMAL, "type"),
        text(event.get("reason") or "", "reason"), text(message[:1_000] if isinstance(message, str) else message, "message"),
        text(source or client, "source.component"),
    )  # fmt: skip


def _part(event: dict[str, Any], name: str) -> dict[str, Any]:
    found = event.get(name) or {}
    if not isinstance(found, dict):
        raise bad_value(name, found, expected("object"))
    return found
