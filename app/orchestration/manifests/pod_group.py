"""PodGroup and Workload (scheduling.k8s.io/v1alpha2).

Source: kubernetes/kubernetes, staging/src/k8s.io/api/scheduling/v1alpha2/types.go.
"""

from __future__ import annotations

from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.fields import bad_value, check_unique, expected
from app.orchestration.objects.pod_group import (
    GroupPolicy,
    WorkloadSpec,
)


def _policy(read: GroupPolicy, where: str, written: Document) -> GroupPolicy:
    if (read.basic is None) == (read.gang is None):
        raise bad_value(where, None if read.gang is None else ..., expected("either-basic-gang"))
    return read


def _templates(read: WorkloadSpec, where: str, written: Document) -> WorkloadSpec:
    check_unique([template.name for template in read.pod_group_templates], f"{where}.podGroupTemplates")
    return read


CHECKS: Checks = {GroupPolicy: _policy, WorkloadSpec: _templates}
