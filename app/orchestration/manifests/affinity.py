"""Validation of affinity terms and topology spread constraints.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (validateAffinity,
validateTopologySpreadConstraints).
"""

from __future__ import annotations

from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.affinity import (
    DO_NOT_SCHEDULE,
    PodAffinityTerm,
    TopologySpreadConstraint,
)
from app.orchestration.objects.fields import bad_value, expected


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
        allowed = "nothing, as whenUnsatisfiable is not DoNotSchedule"
        raise bad_value(f"{where}.minDomains", read.min_domains, allowed)
    if read.match_label_keys and read.label_selector is None:
        raise bad_value(
            f"{where}.matchLabelKeys", list(read.match_label_keys), expected("nothing-no-labelselector")
        )
    return read


CHECKS: Checks = {PodAffinityTerm: _term, TopologySpreadConstraint: _spread}
