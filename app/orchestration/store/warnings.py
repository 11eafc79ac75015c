"""Warnings in the response to a successful write."""

from __future__ import annotations

from typing import Any

from app.orchestration.containers import command_warnings
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.pod import Pod, PodTemplate


def template_of(obj: Any) -> PodTemplate | None:
    """Return the pod template of a workload, or the metadata and spec of a pod."""
    if type(obj) is Pod:
        return PodTemplate(obj.spec, obj.metadata)
    spec = getattr(obj, "spec", None)
    spec = spec.job_template.spec if spec is not None and hasattr(spec, "job_template") else spec
    template = getattr(spec, "template", None)
    return template if type(template) is PodTemplate else None


def write_warnings(old: KubeObject | None, new: KubeObject) -> list[str]:
    """Return what Synod assumes about the commands that this write adds."""
    template, before = template_of(new), template_of(old)
    if template is None or (before is not None and before.spec is template.spec):
        return []
    in_job = new.KIND in ("Job", "CronJob")
    known = [] if before is None else command_warnings(before, in_job)
    return [warning for warning in command_warnings(template, in_job) if warning not in known]
