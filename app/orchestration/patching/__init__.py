"""Patches, client-side apply and server-side apply, as pure functions on JSON documents.

The functions are deterministic, never mutate their arguments and raise only `ApiError`. A result may share unchanged
values with the arguments. Arguments must not be nested more than 100 levels deep.
"""

from __future__ import annotations

from typing import Any

from app.orchestration.objects.api_status import ApiError
from app.orchestration.patching.client_side import three_way_merge
from app.orchestration.patching.json_patch import json_patch
from app.orchestration.patching.merge import merge_patch
from app.orchestration.patching.schema import Schema, field_schema
from app.orchestration.patching.server_side import managed_fields_of, server_side_apply, track_update
from app.orchestration.patching.strategic import strategic_merge_patch

__all__ = [
    "APPLY",
    "JSON",
    "MERGE",
    "STRATEGIC",
    "Schema",
    "apply_patch",
    "field_schema",
    "managed_fields_of",
    "server_side_apply",
    "three_way_merge",
    "track_update",
]

JSON = "application/json-patch+json"
MERGE = "application/merge-patch+json"
STRATEGIC = "application/strategic-merge-patch+json"
APPLY = "application/apply-patch+yaml"


def apply_patch(content_type: str, document: dict[str, Any], patch: Any) -> Any:
    """Return `document` with a JSON patch, merge patch or strategic merge patch applied.

    The first two can replace the whole document, so the result is not always an object. For `APPLY`, call
    `server_side_apply` instead.
    """
    if content_type == JSON:
        return json_patch(document, patch)
    if content_type == MERGE:
        return merge_patch(document, patch)
    if content_type == STRATEGIC:
        return strategic_merge_patch(document, patch)
    accepted = ", ".join((JSON, MERGE, STRATEGIC, APPLY))
    raise ApiError(
        "UnsupportedMediaType",
        f"the body of the request was in an unknown format - accepted media types include: {accepted}",
    )
