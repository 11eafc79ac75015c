"""Evaluate a pod against a policy."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from app.orchestration.manifests.render import template_document
from app.orchestration.objects.pod import PodTemplate
from app.orchestration.pod_security import baseline, restricted
from app.orchestration.pod_security.policy import PRIVILEGED, RESTRICTED, Policy
from app.orchestration.pod_security.subject import Subject, Violation

Check = Callable[[Subject], Violation | None]


class Restriction(NamedTuple):
    """A restricted control, the minor version that introduced it, and the baseline control that it replaces."""

    check: Check
    since: int
    replaces: Check | None = None


BASELINE_CHECKS: tuple[Check, ...] = (
    baseline.app_armor,
    baseline.capabilities,
    baseline.host_namespaces,
    baseline.host_path_volumes,
    baseline.host_ports,
    baseline.probe_hosts,
    baseline.privileged,
    baseline.proc_mount,
    baseline.se_linux,
    baseline.seccomp,
    baseline.sysctls,
    baseline.host_process,
)
RESTRICTIONS = (
    Restriction(restricted.privilege_escalation, 8),
    Restriction(restricted.capabilities, 22, baseline.capabilities),
    Restriction(baseline.any_proc_mount, 35, baseline.proc_mount),
    Restriction(restricted.volume_types, 0, baseline.host_path_volumes),
    Restriction(restricted.run_as_non_root, 0),
    Restriction(restricted.run_as_user, 23),
    Restriction(restricted.seccomp, 19, baseline.seccomp),
)


def violations(policy: Policy, pod: PodTemplate) -> list[Violation]:
    """Return what a pod violates, in the order in which Kubernetes reports it."""
    if policy.level == PRIVILEGED:
        return []
    subject = Subject(template_document(pod.spec), pod.metadata.annotations, policy.minor)
    added = [one for one in RESTRICTIONS if policy.level == RESTRICTED and one.since <= policy.minor]
    kept = [check for check in BASELINE_CHECKS if all(one.replaces is not check for one in added)]
    return [found for check in (*kept, *(one.check for one in added)) if (found := check(subject))]


def describe(policy: Policy, pod: PodTemplate) -> str:
    """Return the part of an error or warning that lists a pod's violations, or ""."""
    found = ", ".join(f"{reason} ({detail})" for reason, detail in violations(policy, pod))
    return f'PodSecurity "{policy}": {found}' if found else ""
