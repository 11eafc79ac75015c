"""Pod Security admission. `audit` labels are validated but have no effect, since there is no audit log.

Source: kubernetes/pod-security-admission, admission/admission.go.
"""

from __future__ import annotations

from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.pod import Pod, PodTemplate
from app.orchestration.pod_security.checks import describe, violations
from app.orchestration.pod_security.policy import PRIVILEGED, enforced, label_errors, warned
from app.orchestration.store.responses import forbidden
from app.orchestration.store.tables import Tables
from app.vocabulary.replicated import Outcome

PODS_CHECKED_MAX = 3_000


def pod_security_error(store: Tables, old: KubeObject | None, new: KubeObject) -> Outcome | None:
    """Return an error for a pod that violates its namespace's policy, or a namespace with invalid labels."""
    if type(new) is Namespace:
        errors = label_errors(new.metadata.labels)
        unchanged = old is not None and errors == label_errors(old.metadata.labels)
        return _invalid_labels(new, errors) if errors and not unchanged else None
    if type(new) is not Pod or not _is_significant(old, new):
        return None
    found = describe(enforced(_labels(store, new)), PodTemplate(new.spec, new.metadata))
    return forbidden(new, f"violates {found}") if found else None


def _invalid_labels(namespace: Namespace, errors: list[tuple[str, str]]) -> Outcome:
    problems = ", ".join(f"{field}: {problem}" for field, problem in errors)
    message = f'Namespace "{namespace.key}" is invalid: {problems if len(errors) == 1 else f"[{problems}]"}'
    causes = [
        {"reason": "FieldValueInvalid", "message": problem, "field": field} for field, problem in errors
    ]
    return Outcome(
        "failed",
        {"why": "Invalid", "message": message, "details": {"kind": Namespace.KIND, "causes": causes}},
    )


def _labels(store: Tables, obj: KubeObject) -> dict[str, str]:
    namespace = store.namespaces.get(obj.metadata.namespace)
    return {} if namespace is None else namespace.metadata.labels


def _is_significant(old: KubeObject | None, new: KubeObject) -> bool:
    """Check whether a write is evaluated. An existing pod is only if one of its images changes."""
    if type(old) is not Pod or type(new) is not Pod:
        return True
    before, after = (
        [it.image for it in (*pod.spec.init_containers, *pod.spec.containers)] for pod in (old, new)
    )
    return before != after


def template_warnings(
    store: Tables, old: KubeObject | None, new: KubeObject, template: PodTemplate
) -> list[str]:
    """Return the warning for a pod, or for a workload's template."""
    found = describe(warned(_labels(store, new)), template) if _is_significant(old, new) else ""
    return [f"would violate {found}"] if found else []


def namespace_warnings(store: Tables, old: Namespace, new: Namespace) -> list[str]:
    """Return warnings about the existing pods that violate a stricter policy."""
    before, policy = enforced(old.metadata.labels), enforced(new.metadata.labels)
    relaxed = policy.version == before.version and policy.strictness <= before.strictness
    if relaxed or policy.level == PRIVILEGED:
        return []
    pods = [pod for pod in store.pods.values() if pod.metadata.namespace == new.key]
    names: dict[str, list[str]] = {}
    for pod in pods[:PODS_CHECKED_MAX]:
        if found := violations(policy, PodTemplate(pod.spec, pod.metadata)):
            names.setdefault(", ".join(one.reason for one in found), []).append(pod.metadata.name)
    warnings = []
    if len(pods) > PODS_CHECKED_MAX:
        checked = f"the first {PODS_CHECKED_MAX} of {len(pods)} existing pods"
        warnings.append(f"new PodSecurity enforce level only checked against {checked}")
    if names:
        warnings.append(
            f'existing pods in namespace "{new.key}" violate the new PodSecurity enforce level "{policy}"'
        )
    return warnings + sorted(
        f"{min(group)}{_others(len(group) - 1)}: {reasons}" for reasons, group in names.items()
    )


def _others(count: int) -> str:
    return f" (and {count} other pod{'s' * (count > 1)})" if count else ""
