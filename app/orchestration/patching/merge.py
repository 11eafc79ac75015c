"""JSON merge patch (RFC 7386)."""

from __future__ import annotations

from typing import Any

from app.orchestration.patching.values import as_dict


def merge_patch(target: Any, patch: Any) -> Any:
    """Merge objects recursively, delete the fields that `patch` sets to null, and replace everything else."""
    if not isinstance(patch, dict):
        return patch
    result = dict(as_dict(target))
    for name, value in patch.items():
        if value is None:
            result.pop(name, None)
        else:
            result[name] = merge_patch(result.get(name), value)
    return result
