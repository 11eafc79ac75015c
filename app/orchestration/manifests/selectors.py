"""Validation of label selectors and node selectors.

Source: kubernetes/kubernetes, apimachinery, apis/meta/v1/validation; pkg/apis/core/validation
(ValidateNodeSelectorTerm).
"""

from __future__ import annotations

from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.fields import bad_value, expected
from app.orchestration.objects.selector import (
    DOES_NOT_EXIST,
    EXISTS,
    GREATER,
    IN,
    LESS,
    MATCH_FIELDS,
    NOT_IN,
    Requirement,
    parse_int64,
)


def _requirement(read: Requirement, where: str, written: Document) -> Requirement:
    if read.operator in (IN, NOT_IN) and not read.values:
        raise bad_value(f"{where}.values", None, expected("one-more-values-operator", operator=read.operator))
    if read.operator in (EXISTS, DOES_NOT_EXIST) and read.values:
        raise bad_value(
            f"{where}.values", list(read.values), expected("nothing-operator", operator=read.operator)
        )
    if read.operator in (GREATER, LESS) and (len(read.values) != 1 or parse_int64(read.values[0]) is None):
        allowed = f"one whole number in quotes, as the operator is {read.operator}"
        raise bad_value(f"{where}.values", list(read.values), allowed)
    return read


def _field(read: Requirement, where: str, written: Document) -> Requirement:
    if len(read.values) != 1:
        raise bad_value(f"{where}.values", list(read.values), expected("exactly-one-value"))
    return read


CHECKS: Checks = {Requirement: _requirement, MATCH_FIELDS: _field}
