"""The controls that the restricted level adds. Each returns a violation, or None."""

from __future__ import annotations

from app.orchestration.pod_security import baseline
from app.orchestration.pod_security.subject import Subject, Violation, inflect, named, quoted

VOLUME_TYPES = (
    "configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret".split()
)


def privilege_escalation(pod: Subject) -> Violation | None:
    names = pod.where("allowPrivilegeEscalation", lambda value: value is not False)
    detail = f"{named(names)} must set securityContext.allowPrivilegeEscalation=false"
    return Violation("allowPrivilegeEscalation != false", detail) if names and not pod.is_windows else None


def capabilities(pod: Subject) -> Violation | None:
    keeping = pod.where("capabilities.drop", lambda names: "ALL" not in (names or ()))
    dropping = f'{named(keeping)} must set securityContext.capabilities.drop=["ALL"]' if keeping else ""
    detail = "; ".join(filter(None, (dropping, baseline.added_capabilities(pod, ["NET_BIND_SERVICE"]))))
    return Violation("unrestricted capabilities", detail) if detail and not pod.is_windows else None


def volume_types(pod: Subject) -> Violation | None:
    types = {
        volume["name"]: field
        for volume in pod.spec.get("volumes", ())
        for field in volume
        if field not in ("name", *VOLUME_TYPES)
    }
    found = sorted(set(types.values()))
    uses = f"{inflect(types, 'uses', 'use')} {inflect(found, 'restricted volume type')} {quoted(found)}"
    return Violation("restricted volume types", f"{named(types, 'volume')} {uses}") if types else None


def run_as_non_root(pod: Subject) -> Violation | None:
    (setters, _), unset = pod.setters("runAsNonRoot", lambda value: not value), pod.unset("runAsNonRoot")
    if pod.has_user_namespace or not (setters or unset):
        return None
    if setters:
        detail = f"{' and '.join(setters)} must not set securityContext.runAsNonRoot=false"
    else:
        detail = f"pod or {named(unset)} must set securityContext.runAsNonRoot=true"
    return Violation("runAsNonRoot != true", detail)


def run_as_user(pod: Subject) -> Violation | None:
    setters, _ = pod.setters("runAsUser", lambda value: value == 0)
    detail = f"{' and '.join(setters)} must not set runAsUser=0"
    return Violation("runAsUser=0", detail) if setters and not pod.has_user_namespace else None


def seccomp(pod: Subject) -> Violation | None:
    if pod.is_windows:
        return None
    unset = pod.unset("seccompProfile.type")
    detail = f'pod or {named(unset)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"'
    return baseline.seccomp_type(pod) or (Violation("seccompProfile", detail) if unset else None)
