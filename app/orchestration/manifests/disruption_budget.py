"""PodDisruptionBudget (policy/v1)."""

from __future__ import annotations

from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.disruption_budget import (
    BudgetSpec,
)
from app.orchestration.objects.fields import bad_value, expected


def _spec(read: BudgetSpec, where: str, written: Document) -> BudgetSpec:
    if read.min_available is not None and read.max_unavailable is not None:
        raise bad_value(
            f"{where}.maxUnavailable", read.max_unavailable, expected("nothing-minavailable-given")
        )
    for name, value in (("minAvailable", read.min_available), ("maxUnavailable", read.max_unavailable)):
        if isinstance(value, str) and int(value[:-1]) > 100:
            raise bad_value(f"{where}.{name}", value, expected("at-most-100"))
    return read


CHECKS: Checks = {BudgetSpec: _spec}
