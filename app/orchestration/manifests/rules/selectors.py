"""Label and node selectors, affinity terms and topology spread constraints.

Source: kubernetes/kubernetes, pkg/apis/core (validation and defaults).
"""

from __future__ import annotations

from app.orchestration.manifests.rules.errors import (
    NOT_EMPTY,
    Document,
    Errors,
    InputRule,
    Rules,
    forbidden,
    required,
)
from app.orchestration.objects.affinity import DO_NOT_SCHEDULE, PodAffinityTerm, TopologySpreadConstraint
from app.orchestration.objects.fields import bad_value, expected, label_value, labels, one_of, qualified_name
from app.orchestration.objects.rules import TypeRules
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


def _term(read: PodAffinityTerm, where: str, written: Document) -> PodAffinityTerm:
    for name, keys in (
        ("matchLabelKeys", read.match_label_keys),
        ("mismatchLabelKeys", read.mismatch_label_keys),
    ):
        if keys and read.label_selector is None:
            raise bad_value(f"{where}.{name}", list(keys), expected("nothing-no-labelselector"))
    for key in read.match_label_keys:
        if key in read.mismatch_label_keys:
            raise bad_value(f"{where}.matchLabelKeys", key, expected("keys-that-are-not"))
    return read


def _spread(read: TopologySpreadConstraint, where: str, written: Document) -> TopologySpreadConstraint:
    if read.min_domains is not None and read.when_unsatisfiable != DO_NOT_SCHEDULE:
        allowed = expected("no-min-domains", is_logged=False)
        raise bad_value(f"{where}.minDomains", read.min_domains, allowed)
    if read.match_label_keys and read.label_selector is None:
        raise bad_value(
            f"{where}.matchLabelKeys", list(read.match_label_keys), expected("nothing-no-labelselector")
        )
    return read


def _requirement(read: Requirement, where: str, written: Document) -> Requirement:
    if read.operator in (IN, NOT_IN) and not read.values:
        raise bad_value(f"{where}.values", None, expected("one-more-values-operator", operator=read.operator))
    if read.operator in (EXISTS, DOES_NOT_EXIST) and read.values:
        raise bad_value(
            f"{where}.values", list(read.values), expected("nothing-operator", operator=read.operator)
        )
    if read.operator in (GREATER, LESS) and (len(read.values) != 1 or parse_int64(read.values[0]) is None):
        allowed = expected("one-quoted-number", is_logged=False, given=read.operator)
        raise bad_value(f"{where}.values", list(read.values), allowed)
    return read


def _field(read: Requirement, where: str, written: Document) -> Requirement:
    if len(read.values) != 1:
        raise bad_value(f"{where}.values", list(read.values), expected("exactly-one-value"))
    return read


def _requirement_input(requirement: Document, where: str) -> Errors:
    operator, given = requirement.get("operator"), requirement.get("values")
    if operator in ("In", "NotIn") and not given:
        yield required(f"{where}.values", "must be specified when `operator` is 'In' or 'NotIn'")
    elif operator in ("Exists", "DoesNotExist") and given:
        yield forbidden(
            f"{where}.values", "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
        )


RULES: Rules = {
    "V1PodAffinityTerm": TypeRules(check=_term),
    "V1TopologySpreadConstraint": TypeRules(
        {"nodeAffinityPolicy": NOT_EMPTY, "nodeTaintsPolicy": NOT_EMPTY}, check=_spread
    ),
    "V1NodeSelectorRequirement": TypeRules(check=_requirement),
    "V1LabelSelectorRequirement": TypeRules(
        {
            "key": InputRule(qualified_name, required=True),
            "operator": InputRule(one_of("In", "NotIn", "Exists", "DoesNotExist"), required=True),
            "values": InputRule(label_value),
        },
        check=_requirement,
        input_check=_requirement_input,
    ),
    MATCH_FIELDS: TypeRules(check=_field),
    "V1LabelSelector": TypeRules({"matchLabels": InputRule(labels)}),
}
