"""Label selectors and node selectors.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/helpers.go
(LabelSelectorAsSelector), pkg/labels/selector.go (Requirement.Matches),
staging/src/k8s.io/component-helpers/scheduling/corev1/nodeaffinity.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import TYPE_CHECKING, Annotated

from app.orchestration.objects.fields import label_value, labels, list_of, one_of, qualified_name, text
from app.orchestration.objects.meta import KubeStruct
from app.orchestration.objects.rules import Rule

if TYPE_CHECKING:
    from app.orchestration.objects.node import Node

IN, NOT_IN, EXISTS, DOES_NOT_EXIST, GREATER, LESS = "In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"
NAME_FIELD = "metadata.name"
"""The only field that `matchFields` supports."""

LABEL_VALUE = re.compile(r"|[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")
"""Valid label values."""

_NUMBER = re.compile(r"[+-]?[0-9]+", re.ASCII)
_NUMBER_MAX = (1 << 63) - 1
MATCH_FIELDS = Rule(
    fields={
        "key": Rule(one_of(NAME_FIELD)),
        "operator": Rule(one_of(IN, NOT_IN)),
        "values": Rule(list_of(text, 0, 256)),
    }
)


class Requirement(KubeStruct, frozen=True):
    """A label requirement. The operators Gt and Lt are valid only for nodes."""

    key: Annotated[str, Rule(qualified_name)]
    operator: Annotated[str, Rule(one_of(IN, NOT_IN, EXISTS, DOES_NOT_EXIST))]
    values: Annotated[tuple[str, ...], Rule(list_of(label_value, 0, 256))] = ()

    def matches(self, labels: Mapping[str, str]) -> bool:
        """Check the labels. NotIn and DoesNotExist match a missing label; an unknown operator matches nothing."""
        value, operator = labels.get(self.key), self.operator
        if operator == IN:
            return value is not None and value in self.values
        if operator == NOT_IN:
            return value is None or value not in self.values
        if operator == EXISTS:
            return value is not None
        if operator == DOES_NOT_EXIST:
            return value is None
        if operator not in (GREATER, LESS) or len(self.values) != 1:
            return False
        left, right = parse_int64(value), parse_int64(self.values[0])
        if left is None or right is None:
            return False
        return left > right if operator == GREATER else left < right


class LabelSelector(KubeStruct, frozen=True):
    """All parts must match, so an empty selector matches everything. A nil selector matches nothing; see `selects`."""

    match_labels: Annotated[dict[str, str], Rule(labels)] = {}
    match_expressions: tuple[Requirement, ...] = ()

    def matches(self, labels: Mapping[str, str]) -> bool:
        for key, value in self.match_labels.items():
            if labels.get(key) != value:
                return False
        return all(requirement.matches(labels) for requirement in self.match_expressions)

    @property
    def empty(self) -> bool:
        return not self.match_labels and not self.match_expressions


class NodeSelectorTerm(KubeStruct, frozen=True):
    """All requirements must match. An empty or invalid term matches no node."""

    match_expressions: Annotated[
        tuple[Requirement, ...],
        Rule(fields={"operator": Rule(one_of(IN, NOT_IN, EXISTS, DOES_NOT_EXIST, GREATER, LESS))}),
    ] = ()
    match_fields: Annotated[tuple[Requirement, ...], MATCH_FIELDS] = ()

    def matches(self, name: str, labels: Mapping[str, str]) -> bool:
        """Check whether the term matches a node with this name and these labels."""
        if not self.match_expressions and not self.match_fields:
            return False
        fields = {NAME_FIELD: name}
        return (
            all(requirement.matches(labels) for requirement in self.match_expressions)
            and all(requirement.matches(fields) for requirement in self.match_fields)
            and all(_has_valid_values(one.operator, one.values) for one in self.match_expressions)
            and all(len(one.values) == 1 and one.operator in (IN, NOT_IN) for one in self.match_fields)
        )


class NodeSelector(KubeStruct, frozen=True):
    """At least one term must match."""

    node_selector_terms: Annotated[tuple[NodeSelectorTerm, ...], Rule(items=(1, 64), required=True)] = ()

    def matches(self, node: Node) -> bool:
        """Check whether the node matches."""
        name, labels = node.metadata.name, node.metadata.labels
        return any(term.matches(name, labels) for term in self.node_selector_terms)


def selects(selector: LabelSelector | None, labels: Mapping[str, str]) -> bool:
    """Check whether the selector matches. A nil selector matches nothing."""
    return selector is not None and selector.matches(labels)


@lru_cache(maxsize=4096)
def _has_valid_values(operator: str, values: tuple[str, ...]) -> bool:
    """Check that the values are valid label values, and that their number suits the operator.

    Source: pkg/labels/selector.go, NewRequirement.
    """
    if operator in (EXISTS, DOES_NOT_EXIST):
        return not values
    return bool(values) and all(LABEL_VALUE.fullmatch(value) for value in values)


def parse_int64(text: str | None) -> int | None:
    """Parse an integer as Go's ParseInt(text, 10, 64) does, or return None."""
    if text is None or len(text) > 20 or not _NUMBER.fullmatch(text):
        return None
    number = int(text)
    return number if -_NUMBER_MAX - 1 <= number <= _NUMBER_MAX else None
