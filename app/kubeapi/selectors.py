"""Label and field selectors of lists and watches.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/labels/selector.go, pkg/fields/selector.go.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from app.orchestration.objects.api_status import ApiError

Predicate = Callable[[dict[str, Any]], bool]
"""A predicate that selects objects."""

_REQUIREMENT = re.compile(
    r"\s*(?:(?P<absent>!)\s*(?P<no>[\w./-]+)"
    r"|(?P<set>[\w./-]+)\s+(?P<how>in|notin)\s*\((?P<values>[\w.,\s-]*)\)"
    r"|(?P<key>[\w./-]+)\s*(?P<op>==|=|!=)\s*(?P<value>[\w.-]*)"
    r"|(?P<there>[\w./-]+))\s*(?:,|$)",
    re.ASCII,
)
_COMMON_FIELDS = ("metadata.name", "metadata.namespace")
_FIELDS = {
    "pods": "spec.nodeName spec.restartPolicy spec.schedulerName spec.serviceAccountName spec.hostNetwork status.phase"
    " status.podIP status.nominatedNodeName",
    "events": "involvedObject.kind involvedObject.namespace involvedObject.name involvedObject.uid"
    " involvedObject.apiVersion involvedObject.resourceVersion involvedObject.fieldPath reason reportingComponent source"
    " type",
    "events.events.k8s.io": "regarding.kind regarding.namespace regarding.name regarding.uid regarding.apiVersion"
    " regarding.resourceVersion regarding.fieldPath reason reportingController type",
    "nodes": "spec.unschedulable",
    "jobs.batch": "status.successful",
    "namespaces": "status.phase",
    "secrets": "type",
    "services": "spec.clusterIP spec.type",
    "replicasets.apps": "status.replicas",
    "replicationcontrollers": "status.replicas",
}
"""Source: kubernetes/kubernetes, pkg/apis/*/v1/conversion.go (AddFieldLabelConversionFunc)."""


def parse_selectors(labels: str, fields: str, resource: str) -> Predicate:
    """Parse a label selector and a field selector into one predicate.

    Args:
        resource: Its qualified name.

    Raises ApiError.
    """
    predicates = [*_label_predicates(labels), *_field_predicates(fields, resource)]
    return lambda document: all(predicate(document) for predicate in predicates)


def _label_predicates(text: str) -> list[Predicate]:
    predicates: list[Predicate] = []
    at = 0
    while text[at:].strip():
        match = _REQUIREMENT.match(text, at)
        if match is None or match.end() == at:
            raise ApiError(
                "BadRequest",
                f"unable to parse requirement: found '{text[at:].strip()[:80]}' in the label selector",
            )
        predicates.append(_requirement(match))
        at = match.end()
    return predicates


def _requirement(match: re.Match[str]) -> Predicate:
    part = match.groupdict()
    if part["absent"]:
        return lambda document: part["no"] not in _labels_of(document)
    if part["how"]:
        values = {value.strip() for value in part["values"].split(",")}
        if part["how"] == "in":
            return lambda document: _labels_of(document).get(part["set"]) in values
        return lambda document: _labels_of(document).get(part["set"]) not in values
    if part["op"]:
        if part["op"] == "!=":
            return lambda document: _labels_of(document).get(part["key"]) != part["value"]
        return lambda document: _labels_of(document).get(part["key"]) == part["value"]
    return lambda document: part["there"] in _labels_of(document)


def _labels_of(document: dict[str, Any]) -> dict[str, str]:
    return document["metadata"].get("labels") or {}


def _field_predicates(text: str, resource: str) -> list[Predicate]:
    predicates: list[Predicate] = []
    for part in filter(None, text.split(",")):
        match = re.fullmatch(r"\s*([\w./-]+)\s*(==|=|!=)\s*(.*?)\s*", part)
        if match is None:
            raise ApiError("BadRequest", f"invalid field selector: {part[:80]!r}; can't understand it")
        path, operator, value = match.groups()
        allowed = (*_COMMON_FIELDS, *_FIELDS.get(resource, "").split())
        if path not in allowed:
            raise ApiError(
                "BadRequest",
                f'field label not supported: "{path[:80]}"; {resource} support {", ".join(allowed)}',
            )
        predicates.append(_field(path.split("."), value, operator != "!="))
    return predicates


def _field(path: list[str], wanted: str, equal: bool) -> Predicate:
    def predicate(document: dict[str, Any]) -> bool:
        value: Any = document
        for name in path:
            value = value.get(name) if isinstance(value, dict) else None
        if isinstance(value, dict):
            value = value.get("component")
        if path[-1] in ("unschedulable", "hostNetwork"):
            value = bool(value)
        text = str(value).lower() if isinstance(value, bool) else "" if value is None else str(value)
        return (text == wanted) is equal

    return predicate
