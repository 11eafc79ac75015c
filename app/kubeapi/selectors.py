"""Label and field selectors of lists and watches.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/labels/selector.go, pkg/fields/selector.go.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from app.orchestration.status import ApiError

Test = Callable[[dict[str, Any]], bool]
"""Whether an object is chosen."""

_REQUIREMENT = re.compile(
    r"\s*(?:(?P<absent>!)\s*(?P<no>[\w./-]+)"
    r"|(?P<set>[\w./-]+)\s+(?P<how>in|notin)\s*\((?P<values>[\w.,\s-]*)\)"
    r"|(?P<key>[\w./-]+)\s*(?P<op>==|=|!=)\s*(?P<value>[\w.-]*)"
    r"|(?P<there>[\w./-]+))\s*(?:,|$)",
    re.ASCII,
)
_ANYWHERE = ("metadata.name", "metadata.namespace")
_FIELDS = {
    "pods": "spec.nodeName spec.restartPolicy spec.schedulerName spec.serviceAccountName spec.hostNetwork status.phase"
    " status.podIP status.nominatedNodeName",
    "events": "involvedObject.kind involvedObject.namespace involvedObject.name involvedObject.uid"
    " involvedObject.apiVersion involvedObject.resourceVersion involvedObject.fieldPath reason reportingComponent source"
    " type",
    "nodes": "spec.unschedulable",
    "jobs": "status.successful",
    "namespaces": "status.phase",
    "secrets": "type",
    "replicasets": "status.replicas",
    "replicationcontrollers": "status.replicas",
}
"""Source: kubernetes/kubernetes, pkg/apis/*/v1/conversion.go (AddFieldLabelConversionFunc)."""


def chosen_by(labels: str, fields: str, resource: str) -> Test:
    """What both selectors choose. Raises: ApiError."""
    tests = [*_labels(labels), *_by_fields(fields, resource)]
    return lambda thing: all(test(thing) for test in tests)


def _labels(text: str) -> list[Test]:
    tests: list[Test] = []
    at = 0
    while text[at:].strip():
        found = _REQUIREMENT.match(text, at)
        if found is None or found.end() == at:
            raise ApiError(
                "BadRequest",
                f"unable to parse requirement: found '{text[at:].strip()[:80]}' in the label selector",
            )
        tests.append(_requirement(found))
        at = found.end()
    return tests


def _requirement(found: re.Match[str]) -> Test:
    part = found.groupdict()
    if part["absent"]:
        return lambda thing: part["no"] not in _of(thing)
    if part["how"]:
        values = {value.strip() for value in part["values"].split(",")}
        if part["how"] == "in":
            return lambda thing: _of(thing).get(part["set"]) in values
        return lambda thing: _of(thing).get(part["set"]) not in values
    if part["op"]:
        if part["op"] == "!=":
            return lambda thing: _of(thing).get(part["key"]) != part["value"]
        return lambda thing: _of(thing).get(part["key"]) == part["value"]
    return lambda thing: part["there"] in _of(thing)


def _of(thing: dict[str, Any]) -> dict[str, str]:
    return thing["metadata"].get("labels") or {}


def _by_fields(text: str, resource: str) -> list[Test]:
    tests: list[Test] = []
    for part in filter(None, text.split(",")):
        found = re.fullmatch(r"\s*([\w./-]+)\s*(==|=|!=)\s*(.*?)\s*", part)
        if found is None:
            raise ApiError("BadRequest", f"invalid field selector: {part[:80]!r}; can't understand it")
        path, how, value = found.groups()
        allowed = (*_ANYWHERE, *_FIELDS.get(resource, "").split())
        if path not in allowed:
            raise ApiError(
                "BadRequest",
                f'field label not supported: "{path[:80]}"; {resource} are chosen by {", ".join(allowed)}',
            )
        tests.append(_field(path.split("."), value, how != "!="))
    return tests


def _field(path: list[str], wanted: str, equal: bool) -> Test:
    def test(thing: dict[str, Any]) -> bool:
        value: Any = thing
        for name in path:
            value = value.get(name) if isinstance(value, dict) else None
        if isinstance(value, dict):
            value = value.get("component")
        if path[-1] in ("unschedulable", "hostNetwork"):
            value = bool(value)
        text = str(value).lower() if isinstance(value, bool) else "" if value is None else str(value)
        return (text == wanted) is equal

    return test
