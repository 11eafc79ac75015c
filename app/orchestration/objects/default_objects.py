"""The objects that Kubernetes creates in every cluster and namespace, and that do not affect scheduling.

They are stored only once a client changes them. Until then, readers derive them from the Namespaces.
"""

from __future__ import annotations

from functools import cache
from typing import Any

from app.orchestration.objects.addresses import API_SERVER_IP, API_SERVICE_IP
from app.orchestration.objects.default_roles import BOUND_GROUPS, CLUSTER_ROLES, GROUP
from app.orchestration.objects.meta import KubeObject, ObjectMeta
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.service import IPV4, SINGLE_STACK, Service, ServicePort, ServiceSpec
from app.orchestration.objects.unstructured import Unstructured

DEFAULT_ACCOUNT = "default"
ROOT_CA = "kube-root-ca.crt"
API_SERVICE = "kubernetes"
_API_PORT = 6443
_NO_CERTIFICATE = "Synod does not simulate TLS, so this cluster has no certificate authority.\n"
_API_SPEC = ServiceSpec(
    ports=(ServicePort(443, "https", target_port=_API_PORT),),
    cluster_ip=API_SERVICE_IP,
    cluster_ips=(API_SERVICE_IP,),
    ip_families=(IPV4,),
    ip_family_policy=SINGLE_STACK,
    session_affinity="None",
    internal_traffic_policy="Cluster",
)


def namespace_defaults(namespace: Namespace | None) -> list[KubeObject]:
    """Return the default objects of a namespace, which have its version and creation time."""
    if namespace is None or namespace.terminating:
        return []
    own = namespace.metadata

    def metadata(kind: str, name: str, **labels: str) -> ObjectMeta:
        uid = f"{kind}-{name}-{own.uid}"
        return ObjectMeta(
            name,
            own.name,
            uid,
            own.resource_version,
            labels=labels,
            creation_timestamp=own.creation_timestamp,
        )

    found: list[KubeObject] = [
        Unstructured(metadata("serviceaccount", DEFAULT_ACCOUNT), "ServiceAccount", "v1"),
        Unstructured(
            metadata("configmap", ROOT_CA), "ConfigMap", "v1", {"data": {"ca.crt": _NO_CERTIFICATE}}
        ),
    ]
    if own.name == "default":
        subset = {
            "addresses": [{"ip": API_SERVER_IP}],
            "ports": [{"name": "https", "port": _API_PORT, "protocol": "TCP"}],
        }
        found += [
            Service(
                metadata("service", API_SERVICE, component="apiserver", provider="kubernetes"), _API_SPEC
            ),
            Unstructured(metadata("endpoints", API_SERVICE), "Endpoints", "v1", {"subsets": [subset]}),
        ]
    return found


@cache
def cluster_defaults() -> tuple[KubeObject, ...]:
    """Return the default ClusterRoles and their bindings."""
    roles = (_rbac_object("ClusterRole", name, **role) for name, role in CLUSTER_ROLES.items())
    bindings = (
        _rbac_object(
            "ClusterRoleBinding",
            name,
            {},
            roleRef={"apiGroup": GROUP, "kind": "ClusterRole", "name": name},
            subjects=[{"apiGroup": GROUP, "kind": "Group", "name": group} for group in groups],
        )
        for name, groups in BOUND_GROUPS.items()
    )
    return (*roles, *bindings)


def _rbac_object(kind: str, name: str, metadata: dict[str, Any], **content: Any) -> Unstructured:
    labels = {"kubernetes.io/bootstrapping": "rbac-defaults", **metadata.get("labels", {})}
    own = ObjectMeta(name, uid=f"{kind.lower()}-{name}", resource_version="0", labels=labels)
    return Unstructured(own, kind, f"{GROUP}/v1", content)
