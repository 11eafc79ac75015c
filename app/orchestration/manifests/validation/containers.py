"""Containers: their environment, probes, hooks, mounts and security context.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (validateContainerCommon).
"""

from __future__ import annotations

import re

from app.orchestration.manifests.validation import values
from app.orchestration.manifests.validation.errors import (
    REQUIRED,
    Check,
    Document,
    Errors,
    Rules,
    forbidden,
    invalid,
    present,
    required,
)
from app.orchestration.objects.fields import INT32_MAX, one_of, qualified_name, subdomain
from app.orchestration.objects.quantity import canonical_quantity
from app.orchestration.objects.rules import Rule

ID = Rule(values.between(0, INT32_MAX, f"must be between 0 and {INT32_MAX}, inclusive"))
PULL_POLICY = Rule(one_of("Always", "IfNotPresent", "Never"))
_NAME = Rule(subdomain, required=True)
_KEY_SELECTOR = {"name": _NAME, "key": Rule(values.config_key, required=True)}
_PROFILE = {"type": Rule(one_of("Localhost", "RuntimeDefault", "Unconfined"), required=True)}
_VARIABLE = values.matching(
    "[ -<>-~]+",
    "a valid environment variable name must consist only of printable ASCII characters other than '='",
)
_HEADER = values.matching(
    "[-A-Za-z0-9]+", "a valid HTTP header must consist of alphanumeric characters or '-'"
)
_TIMING = "initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold"
_ENV_FIELDS = (
    "metadata.name metadata.namespace metadata.uid spec.nodeName spec.serviceAccountName status.hostIP status.hostIPs"
    " status.podIP status.podIPs"
).split()
_VOLUME_FIELDS = "metadata.annotations metadata.labels metadata.name metadata.namespace metadata.uid".split()
_SUBSCRIPT = re.compile(r"metadata\.(?:labels|annotations)\['(.*)'\]")
_RESOURCES = [
    f"{part}.{name}" for part in ("limits", "requests") for name in ("cpu", "ephemeral-storage", "memory")
]
_BYTE_DIVISORS = "1 1k 1M 1G 1T 1P 1E 1Ki 1Mi 1Gi 1Ti 1Pi 1Ei".split()

RULES: Rules = {
    "V1Container": {
        "image": REQUIRED,
        "imagePullPolicy": PULL_POLICY,
        "terminationMessagePolicy": Rule(one_of("File", "FallbackToLogsOnError")),
    },
    "V1ResourceRequirements": dict.fromkeys(("limits", "requests"), Rule(values.container_resources)),
    "V1EnvVar": {"name": Rule(_VARIABLE, required=True)},
    "V1EnvFromSource": {"prefix": Rule(_VARIABLE)},
    "V1ConfigMapEnvSource": {"name": _NAME},
    "V1SecretEnvSource": {"name": _NAME},
    "V1ConfigMapKeySelector": _KEY_SELECTOR,
    "V1SecretKeySelector": _KEY_SELECTOR,
    "V1ObjectFieldSelector": {"fieldPath": REQUIRED, "apiVersion": Rule(one_of("v1"))},
    "V1ResourceFieldSelector": {"resource": REQUIRED},
    "V1Probe": {
        **dict.fromkeys(_TIMING.split(), Rule(values.non_negative)),
        "terminationGracePeriodSeconds": Rule(values.between(1, 1 << 63, "must be greater than 0")),
    },
    "V1ExecAction": {"command": REQUIRED},
    "V1HTTPGetAction": {
        "port": Rule(values.port_or_name, required=True),
        "scheme": Rule(one_of("HTTP", "HTTPS")),
    },
    "V1HTTPHeader": {"name": Rule(_HEADER, required=True)},
    "V1TCPSocketAction": {"port": Rule(values.port_or_name, required=True)},
    "V1GRPCAction": {"port": Rule(values.port, required=True)},
    "V1SleepAction": {"seconds": Rule(values.non_negative)},
    "V1VolumeMount": {
        "mountPath": REQUIRED,
        "subPath": Rule(values.relative_path),
        "subPathExpr": Rule(values.relative_path),
        "mountPropagation": Rule(one_of("Bidirectional", "HostToContainer", "None"), nullable=True),
        "recursiveReadOnly": Rule(one_of("Disabled", "Enabled", "IfPossible"), nullable=True),
    },
    "V1SecurityContext": {
        "runAsUser": ID,
        "runAsGroup": ID,
        "procMount": Rule(one_of("Default", "Unmasked"), nullable=True),
    },
    "V1SeccompProfile": {**_PROFILE, "localhostProfile": Rule(values.relative_path)},
    "V1AppArmorProfile": _PROFILE,
}


def _container(container: Document, where: str) -> Errors:
    for name in present(container, "livenessProbe startupProbe"):
        if (threshold := container[name].get("successThreshold", 1)) > 1:
            yield invalid(f"{where}.{name}.successThreshold", threshold, "must be 1")
    if "terminationGracePeriodSeconds" in container.get("readinessProbe", ()):
        seconds = container["readinessProbe"]["terminationGracePeriodSeconds"]
        path = f"{where}.readinessProbe.terminationGracePeriodSeconds"
        yield invalid(path, seconds, "must not be set for readinessProbes")
    privileged = container.get("securityContext", {}).get("privileged")
    if not privileged and any(
        mount.get("mountPropagation") == "Bidirectional" for mount in container.get("volumeMounts", ())
    ):
        detail = "Bidirectional mount propagation is available only to privileged containers"
        yield forbidden(f"{where}.volumeMounts.mountPropagation", detail)


def _variable(variable: Document, where: str) -> Errors:
    if "valueFrom" not in variable:
        return
    path = f"{where}.valueFrom"
    if not variable["valueFrom"]:
        sources = "`fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`"
        yield invalid(path, "", f"must specify one of: {sources}")
    elif variable.get("value"):
        yield invalid(path, "", "may not be specified when `value` is not empty")
    elif len(variable["valueFrom"]) > 1:
        yield invalid(path, "", "may not have more than one field specified at a time")


def _variables(source: Document, where: str) -> Errors:
    count, path = len(present(source, "configMapRef secretRef")), where.rpartition("[")[0]
    if count == 0:
        yield invalid(path, "", "must specify one of: `configMapRef` or `secretRef`")
    elif count > 1:
        yield invalid(path, "", "may not have more than one field specified at a time")


def _field_reference(reference: Document, where: str) -> Errors:
    field, path = reference.get("fieldPath"), f"{where}.fieldPath"
    if not field:
        return
    if subscript := _SUBSCRIPT.fullmatch(field):
        qualified_name(subscript[1].lower(), path)
    elif field not in (*_ENV_FIELDS, *_VOLUME_FIELDS):
        yield invalid(path, field, f"error converting fieldPath: field label not supported: {field[:60]}")
    else:
        one_of(*(_ENV_FIELDS if where.endswith(".valueFrom.fieldRef") else _VOLUME_FIELDS))(field, path)


def _resource_reference(reference: Document, where: str) -> Errors:
    resource, divisor = reference.get("resource"), canonical_quantity(reference.get("divisor", "0"))
    if not where.endswith(".valueFrom.resourceFieldRef") and not reference.get("containerName"):
        yield required(f"{where}.containerName")
    if not resource:
        return
    if not resource.startswith(("limits.hugepages-", "requests.hugepages-")):
        one_of(*_RESOURCES)(resource, f"{where}.resource")
    name = resource.partition(".")[2]
    allowed = ["1m", "1"] if name == "cpu" else _BYTE_DIVISORS
    if divisor not in ("0", *allowed):
        listed = (" and " if name == "cpu" else ", ").join(allowed)
        detail = f"only divisor's values {listed} are supported with the {name} resource"
        yield invalid(f"{where}.divisor", resource, detail)


def _handler(handler: Document, where: str) -> Errors:
    given = present(handler, "exec httpGet tcpSocket grpc sleep")
    if not given:
        yield required(where, "must specify a handler type")
    for name in given[1:]:
        yield forbidden(f"{where}.{name}", "may not specify more than 1 handler type")


def _mount(mount: Document, where: str) -> Errors:
    if mount.get("subPath") and mount.get("subPathExpr"):
        yield invalid(
            f"{where}.subPathExpr", mount["subPathExpr"], "subPathExpr and subPath are mutually exclusive"
        )
    if mount.get("recursiveReadOnly") in ("Enabled", "IfPossible") and not mount.get("readOnly"):
        yield forbidden(f"{where}.recursiveReadOnly", "may only be specified when readOnly is true")


def _security_context(context: Document, where: str) -> Errors:
    if context.get("allowPrivilegeEscalation") is not False:
        return
    start = "cannot set `allowPrivilegeEscalation` to false and"
    if context.get("privileged"):
        yield invalid(where, context, f"{start} `privileged` to true")
    if "CAP_SYS_ADMIN" in context.get("capabilities", {}).get("add", ()):
        yield invalid(where, context, f"{start} `capabilities.Add` CAP_SYS_ADMIN")


def _profile(name: str) -> Check:
    def check(profile: Document, where: str) -> Errors:
        path, file = f"{where}.localhostProfile", profile.get("localhostProfile")
        if profile.get("type") != "Localhost":
            if file is not None:
                yield invalid(path, file, f"can only be set when {name} type is Localhost")
        elif file is None or (not file and name == "AppArmor"):
            yield required(path, f"must be set when {name} type is Localhost")

    return check


CHECKS: dict[str, Check] = {
    "V1Container": _container,
    "V1EnvVar": _variable,
    "V1EnvFromSource": _variables,
    "V1ObjectFieldSelector": _field_reference,
    "V1ResourceFieldSelector": _resource_reference,
    "V1Probe": _handler,
    "V1LifecycleHandler": _handler,
    "V1VolumeMount": _mount,
    "V1SecurityContext": _security_context,
    "V1SeccompProfile": _profile("seccomp"),
    "V1AppArmorProfile": _profile("AppArmor"),
}
