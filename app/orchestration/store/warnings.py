"""Warnings in the response to a successful write."""

from __future__ import annotations

from app.orchestration.containers import command_warnings
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.pod import template_of
from app.orchestration.store.pod_security import namespace_warnings, template_warnings
from app.orchestration.store.tables import Tables


def write_warnings(store: Tables, old: KubeObject | None, new: KubeObject) -> list[str]:
    """Return the warnings of Pod Security, and what Synod assumes about the commands that this write adds."""
    if type(new) is Namespace and type(old) is Namespace:
        return namespace_warnings(store, old, new)
    template, before = template_of(new), template_of(old)
    if template is None:
        return []
    warnings = template_warnings(store, old, new, template)
    if before == template:
        return warnings
    in_job = new.KIND in ("Job", "CronJob")
    known = [] if before is None else command_warnings(before, in_job)
    return warnings + [warning for warning in command_warnings(template, in_job) if warning not in known]
