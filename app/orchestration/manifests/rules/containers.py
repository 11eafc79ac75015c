"""Containers: their resources, environment, probes, hooks, mounts and security context.

Source: kubernetes/kubernetes, pkg/apis/core (validation and defaults).
"""

from __future__ import annotations

import re

from msgspec.structs import replace

from app.orchestration.manifests.rules import values
from app.orchestration.manifests.rules.errors import (
    REQUIRED,
    Document,
    Errors,
    InputCheck,
    InputRule,
    Rules,
    forbidden,
    invalid,
    present,
    required,
)
from app.orchestration.objects.fields import (
    INT32_MAX,
    bad_value,
    check_unique,
    expected,
    one_of,
    qualified_name,
    subdomain,
    text,
)
from app.orchestration.objects.pod import Container, Resources, pull_policy
from app.orchestration.objects.quantity import (
    CPU,
    QuantityError,
    canonical_quantity,
    is_extended,
    parse_quantity,
)
from app.orchestration.objects.rules import Rule, TypeRules, unsupported

ID = InputRule(values.between(0, INT32_MAX, f"must be between 0 and {INT32_MAX}, inclusive"))
PULL_POLICY = InputRule(one_of("Always", "IfNotPresent", "Never"))
_NAME = InputRule(subdomain, required=True)
_KEY_SELECTOR = {"name": _NAME, "key": InputRule(values.config_key, required=True)}
_PROFILE = {"type": InputRule(one_of("Localhost", "RuntimeDefault", "Unconfined"), required=True)}
_VARIABLE = values.matching(
    "[ -<>-~]+",
    "a valid environment variable name must consist only of printable ASCII characters other than '='",
)
_HEADER = values.matching(
    "[-A-Za-z0-9]+", "a valid HTTP header must consist of alphanumeric characters or '-'"
)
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
_REQUIRED_TEXT = Rule(text, required=True)


def _resources(read: Resources, where: str, written: Document) -> Resources:
    requests, limits = read.requests, read.limits
    for part, amounts in (("requests", requests), ("limits", limits)):
        for resource, amount in amounts.items():
            if is_extended(resource) and not _is_whole(amount):
                raise bad_value(f"{where}.{part}[{resource}]", amount, expected("whole-number"))
    for resource, limit in limits.items():
        request = requests.get(resource)
        if request is None:
            continue
        if parse_quantity(request, resource) > parse_quantity(limit, resource):
            raise bad_value(
                f"{where}.requests[{resource}]", request, expected("at-most-its-limit", limit=limit)
            )
        if is_extended(resource) and parse_quantity(request, resource) != parse_quantity(limit, resource):
            raise bad_value(
                f"{where}.requests[{resource}]", request, expected("equal-its-limit", limit=limit)
            )
    for resource, request in requests.items():
        if is_extended(resource) and resource not in limits:
            raise bad_value(f"{where}.limits[{resource}]", None, expected("same-requested", request=request))
    # As in Kubernetes, a missing request defaults to the limit.
    return replace(read, requests={**limits, **requests})


def _is_whole(amount: str) -> bool:
    try:
        return parse_quantity(amount, CPU) % 1_000 == 0
    except QuantityError:  # Too large to count in thousandths.
        return False


def _container(read: Container, where: str, written: Document) -> Container:
    check_unique([port.name for port in read.ports], f"{where}.ports")
    resized = [policy.resource_name for policy in read.resize_policy]
    for at, name in enumerate(resized):
        if name in resized[:at]:
            raise bad_value(f"{where}.resizePolicy[{at}].resourceName", name, expected("each-resource-once"))
    return read


def _container_input(container: Document, where: str) -> Errors:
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


def _variable_input(variable: Document, where: str) -> Errors:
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


def _variables_input(source: Document, where: str) -> Errors:
    count, path = len(present(source, "configMapRef secretRef")), where.rpartition("[")[0]
    if count == 0:
        yield invalid(path, "", "must specify one of: `configMapRef` or `secretRef`")
    elif count > 1:
        yield invalid(path, "", "may not have more than one field specified at a time")


def _field_reference_input(reference: Document, where: str) -> Errors:
    field, path = reference.get("fieldPath"), f"{where}.fieldPath"
    if not field:
        return
    if subscript := _SUBSCRIPT.fullmatch(field):
        qualified_name(subscript[1].lower(), path)
    elif field not in (*_ENV_FIELDS, *_VOLUME_FIELDS):
        yield invalid(path, field, f"error converting fieldPath: field label not supported: {field[:60]}")
    else:
        one_of(*(_ENV_FIELDS if where.endswith(".valueFrom.fieldRef") else _VOLUME_FIELDS))(field, path)


def _resource_reference_input(reference: Document, where: str) -> Errors:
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


def _handler_input(handler: Document, where: str) -> Errors:
    given = present(handler, "exec httpGet tcpSocket grpc sleep")
    if not given:
        yield required(where, "must specify a handler type")
    for name in given[1:]:
        yield forbidden(f"{where}.{name}", "may not specify more than 1 handler type")


def _mount_input(mount: Document, where: str) -> Errors:
    if mount.get("subPath") and mount.get("subPathExpr"):
        yield invalid(
            f"{where}.subPathExpr", mount["subPathExpr"], "subPathExpr and subPath are mutually exclusive"
        )
    if mount.get("recursiveReadOnly") in ("Enabled", "IfPossible") and not mount.get("readOnly"):
        yield forbidden(f"{where}.recursiveReadOnly", "may only be specified when readOnly is true")


def _security_context_input(context: Document, where: str) -> Errors:
    if context.get("allowPrivilegeEscalation") is not False:
        return
    start = "cannot set `allowPrivilegeEscalation` to false and"
    if context.get("privileged"):
        yield invalid(where, context, f"{start} `privileged` to true")
    if "CAP_SYS_ADMIN" in context.get("capabilities", {}).get("add", ()):
        yield invalid(where, context, f"{start} `capabilities.Add` CAP_SYS_ADMIN")


def _profile(name: str) -> InputCheck:
    def check(profile: Document, where: str) -> Errors:
        path, file = f"{where}.localhostProfile", profile.get("localhostProfile")
        if profile.get("type") != "Localhost":
            if file is not None:
                yield invalid(path, file, f"can only be set when {name} type is Localhost")
        elif file is None or (not file and name == "AppArmor"):
            yield required(path, f"must be set when {name} type is Localhost")

    return check


RULES: Rules = {
    "V1ResourceRequirements": TypeRules(
        dict.fromkeys(("limits", "requests"), InputRule(values.container_resources)), check=_resources
    ),
    "V1Container": TypeRules(
        {
            "image": REQUIRED,
            "imagePullPolicy": InputRule(PULL_POLICY.read, default=pull_policy),
            "terminationMessagePolicy": InputRule(one_of("File", "FallbackToLogsOnError"), default="File"),
            **unsupported("restartPolicyRules"),
            "volumeMounts": Rule(fields={"name": _REQUIRED_TEXT, "mountPath": _REQUIRED_TEXT}),
            "volumeDevices": Rule(fields={"name": _REQUIRED_TEXT, "devicePath": _REQUIRED_TEXT}),
            "terminationMessagePath": Rule(default="/dev/termination-log"),
        },
        check=_container,
        input_check=_container_input,
    ),
    "V1EnvVar": TypeRules({"name": InputRule(_VARIABLE, required=True)}, input_check=_variable_input),
    "V1EnvFromSource": TypeRules({"prefix": InputRule(_VARIABLE)}, input_check=_variables_input),
    "V1ConfigMapEnvSource": TypeRules({"name": _NAME}),
    "V1SecretEnvSource": TypeRules({"name": _NAME}),
    "V1ConfigMapKeySelector": TypeRules(_KEY_SELECTOR),
    "V1SecretKeySelector": TypeRules(_KEY_SELECTOR),
    "V1ObjectFieldSelector": TypeRules(
        {"fieldPath": REQUIRED, "apiVersion": InputRule(one_of("v1"), default="v1")},
        input_check=_field_reference_input,
    ),
    "V1ResourceFieldSelector": TypeRules(
        {"resource": REQUIRED, "divisor": Rule(default="0")}, input_check=_resource_reference_input
    ),
    "V1Probe": TypeRules(
        {
            "initialDelaySeconds": InputRule(values.non_negative),
            "timeoutSeconds": InputRule(values.non_negative, default=1),
            "periodSeconds": InputRule(values.non_negative, default=10),
            "successThreshold": InputRule(values.non_negative, default=1),
            "failureThreshold": InputRule(values.non_negative, default=3),
            "terminationGracePeriodSeconds": InputRule(values.between(1, 1 << 63, "must be greater than 0")),
        },
        input_check=_handler_input,
    ),
    "V1ExecAction": TypeRules({"command": REQUIRED}),
    "V1HTTPGetAction": TypeRules(
        {
            "port": InputRule(values.port_or_name, required=True),
            "scheme": InputRule(one_of("HTTP", "HTTPS"), default="HTTP"),
            "path": Rule(default="/"),
        }
    ),
    "V1HTTPHeader": TypeRules({"name": InputRule(_HEADER, required=True)}),
    "V1TCPSocketAction": TypeRules({"port": InputRule(values.port_or_name, required=True)}),
    "V1GRPCAction": TypeRules({"port": InputRule(values.port, required=True), "service": Rule(default="")}),
    "V1SleepAction": TypeRules({"seconds": InputRule(values.non_negative)}),
    "V1VolumeMount": TypeRules(
        {
            "mountPath": REQUIRED,
            "subPath": InputRule(values.relative_path),
            "subPathExpr": InputRule(values.relative_path),
            "mountPropagation": InputRule(one_of("Bidirectional", "HostToContainer", "None"), nullable=True),
            "recursiveReadOnly": InputRule(one_of("Disabled", "Enabled", "IfPossible"), nullable=True),
        },
        input_check=_mount_input,
    ),
    "V1SecurityContext": TypeRules(
        {
            "runAsUser": ID,
            "runAsGroup": ID,
            "procMount": InputRule(one_of("Default", "Unmasked"), nullable=True),
        },
        input_check=_security_context_input,
    ),
    "V1SeccompProfile": TypeRules(
        {**_PROFILE, "localhostProfile": InputRule(values.relative_path)}, input_check=_profile("seccomp")
    ),
    "V1AppArmorProfile": TypeRules(_PROFILE, input_check=_profile("AppArmor")),
    "V1LifecycleHandler": TypeRules(input_check=_handler_input),
}
