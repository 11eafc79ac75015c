"""The API server's defaults for fields that the simulation does not use.

Source: kubernetes/kubernetes, pkg/apis/{core,networking,rbac,admissionregistration}/v1/defaults.go.
"""

from __future__ import annotations

from typing import Any

from app.orchestration.objects.rules import Rule

RBAC_GROUP = "rbac.authorization.k8s.io"


def _defaults(**values: Any) -> dict[str, Rule]:
    return {name: Rule(default=value) for name, value in values.items()}


def _explicit(**values: Any) -> dict[str, Rule]:
    """Declare defaults that do not replace a zero or an empty string."""
    return {name: Rule(default=value, nullable=True) for name, value in values.items()}


def _inside(**fields: dict[str, Rule]) -> dict[str, Rule]:
    return {name: Rule(fields=rules) for name, rules in fields.items()}


def pull_policy(container: Any) -> str:
    """Return the default `imagePullPolicy` of a container."""
    name, _, digest = container.image.partition("@")
    tag = name.rpartition("/")[2].partition(":")[2]
    return "Always" if tag == "latest" or (name and not tag and not digest) else "IfNotPresent"


HANDLER = _inside(httpGet=_defaults(path="/", scheme="HTTP"), grpc=_defaults(service=""))
_PROBE = HANDLER | _defaults(timeoutSeconds=1, periodSeconds=10, successThreshold=1, failureThreshold=3)
_REFERENCES = _inside(fieldRef=_defaults(apiVersion="v1"), resourceFieldRef=_defaults(divisor="0"))
CONTAINER = _defaults(
    imagePullPolicy=pull_policy,
    terminationMessagePath="/dev/termination-log",
    terminationMessagePolicy="File",
) | _inside(
    env=_inside(valueFrom=_REFERENCES),
    livenessProbe=_PROBE,
    startupProbe=_PROBE,
    lifecycle=_inside(postStart=HANDLER, preStop=HANDLER),
)
POD_SPEC = _defaults(dnsPolicy="ClusterFirst")

_MODE = _explicit(defaultMode=0o644)
_DOWNWARD = _inside(items=_REFERENCES)
HOST_PATH = _inside(hostPath=_defaults(type=""))
VOLUME = HOST_PATH | _inside(
    configMap=_MODE,
    secret=_MODE,
    downwardAPI=_MODE | _DOWNWARD,
    projected=_MODE
    | _inside(sources=_inside(downwardAPI=_DOWNWARD, serviceAccountToken=_explicit(expirationSeconds=3_600))),
)


def _policy_types(spec: dict[str, Any]) -> list[str]:
    return ["Ingress", "Egress"] if spec.get("egress") else ["Ingress"]


def _subject_group(subject: dict[str, Any]) -> str | None:
    return RBAC_GROUP if subject.get("kind") in ("User", "Group") else None


_TRAFFIC = _inside(ports=_defaults(protocol="TCP"))
_POLICY = _defaults(podSelector={}, policyTypes=_policy_types) | _inside(ingress=_TRAFFIC, egress=_TRAFFIC)
_BINDING = _inside(roleRef=_defaults(apiGroup=RBAC_GROUP), subjects=_defaults(apiGroup=_subject_group))
_WEBHOOK = _defaults(
    failurePolicy="Fail", matchPolicy="Equivalent", timeoutSeconds=10, namespaceSelector={}, objectSelector={}
) | _inside(clientConfig=_inside(service=_defaults(port=443)), rules=_defaults(scope="*"))

STORED_KINDS: dict[str, dict[str, Rule]] = {
    "Endpoints": _inside(subsets=_TRAFFIC),
    "NetworkPolicy.networking.k8s.io": {"spec": Rule(default={}, fields=_POLICY)},
    "IngressClass.networking.k8s.io": _inside(spec=_inside(parameters=_defaults(scope="Cluster"))),
    f"RoleBinding.{RBAC_GROUP}": _BINDING,
    f"ClusterRoleBinding.{RBAC_GROUP}": _BINDING,
    "ValidatingWebhookConfiguration.admissionregistration.k8s.io": _inside(webhooks=_WEBHOOK),
    "MutatingWebhookConfiguration.admissionregistration.k8s.io": _inside(
        webhooks=_WEBHOOK | _defaults(reinvocationPolicy="Never")
    ),
}
"""The defaults of the kinds without a struct, by table."""
