"""Writes to a pod's `status` subresource. Clients may set only what a scheduler sets; the rest belongs to the kubelet."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.strict import check_fields
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.fields import one_of, subdomain, text
from app.orchestration.objects.meta import Condition, with_conditions
from app.orchestration.objects.pod import DISRUPTION_TARGET, POD_SCHEDULED, Pod

Document = dict[str, Any]
_NOMINATED = "nominatedNodeName"
_FORBIDDEN = (
    "the status of pods is written only by the cluster, except for the DisruptionTarget condition, and the"
    " PodScheduled condition and nominatedNodeName of a pod without a node"
)


def with_scheduler_status(pod: Pod, current: Document, document: Document, at_us: int) -> Pod:
    """Return the pod with the status of `document`. Raises ApiError or ManifestError."""
    check_fields(document)
    before, after = _by_name(current["status"]), _by_name(document.get("status") or {})
    changed = [name for name in before | after if before.get(name) != after.get(name)]
    allowed = (DISRUPTION_TARGET,) if pod.spec.node_name else (DISRUPTION_TARGET, POD_SCHEDULED, _NOMINATED)
    if any(name not in allowed for name in changed):
        raise ApiError("Forbidden", _FORBIDDEN)
    kept = tuple(one for one in pod.status.conditions if one.type in after)
    written = tuple(
        _condition(after[name], at_us) for name in changed if name != _NOMINATED and name in after
    )
    nominated = after.get(_NOMINATED, "") and subdomain(after[_NOMINATED], f"status.{_NOMINATED}")
    status = replace(pod.status, conditions=with_conditions(kept, written), nominated_node_name=nominated)
    return replace(pod, status=status)


def _by_name(status: Document) -> Document:
    """Return the fields and conditions of a status, without what changes when a client decodes and encodes it."""
    conditions = {
        str(one.get("type")): {name: one.get(name) or "" for name in ("type", "status", "reason", "message")}
        for one in status.get("conditions") or ()
        if one
    }
    ignored = ("conditions", "observedGeneration")
    return conditions | {name: value for name, value in status.items() if value and name not in ignored}


def _condition(written: Document, at_us: int) -> Condition:
    status = one_of("True", "False", "Unknown")(written["status"], "status.conditions.status")
    reason = text(written["reason"], "status.conditions.reason")
    return Condition(written["type"], status, reason, written["message"], at_us)
