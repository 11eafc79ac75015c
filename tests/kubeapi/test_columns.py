"""The columns that `kubectl get -o wide` prints for each kind."""

import pytest

from app.kubeapi.resources import built_in
from app.kubeapi.tables import table

CREATED = "2026-01-01T00:00:00Z"
SUBJECTS = [
    {"kind": "User", "name": "ann"}, {"kind": "Group", "name": "g"}, {"kind": "Group", "name": "h"},
    {"kind": "ServiceAccount", "name": "bot", "namespace": "ci"},
]  # fmt: skip


def pod_with_init(container, **status):
    """Build a pod whose init container has restarted twice, and its main container once."""
    return {
        "spec": {"initContainers": [{"name": "init", **container}], "containers": [{"name": "main"}]},
        "status": {
            "initContainerStatuses": [{"name": "init", "restartCount": 2, **status}],
            "containerStatuses": [{"name": "main", "restartCount": 1}],
        },
    }


@pytest.mark.parametrize(
    ("kind", "obj", "expected"),
    [
        ("Service", {"spec": {"type": "ExternalName", "externalName": "a.example"}},
         {"External-IP": "a.example", "Port(s)": "<none>"}),
        ("Service", {"spec": {"type": "LoadBalancer", "ports": [{"port": 80, "nodePort": 30080}]}},
         {"External-IP": "<pending>", "Port(s)": "80:30080/TCP"}),
        ("Service", {"spec": {"selector": {"a": "b"}}}, {"Type": "ClusterIP", "External-IP": "<none>", "Selector": "a=b"}),
        ("Endpoints", {"subsets": [{"addresses": [{"ip": "a"}, {"ip": "b"}], "ports": [{"port": 1}, {"port": 2}]}]},
         {"Endpoints": "a:1,b:1,a:2 + 1 more..."}),
        ("EndpointSlice", {"addressType": "FQDN", "endpoints": [{"addresses": ["x"]}], "ports": [{"port": 80}]},
         {"AddressType": "FQDN", "Ports": "80", "Endpoints": "x"}),
        ("EndpointSlice", {"addressType": "FQDN", "endpoints": [], "ports": []},
         {"Ports": "<unset>", "Endpoints": "<unset>"}),
        ("Ingress", {"spec": {"rules": [{"host": "a.example"}, {}], "tls": [{}]}},
         {"Class": "<none>", "Hosts": "a.example", "Ports": "80, 443"}),
        ("Ingress", {"spec": {}}, {"Hosts": "*", "Ports": "80"}),
        ("IngressClass", {"spec": {"controller": "c", "parameters": {"kind": "K", "apiGroup": "g", "name": "n"}}},
         {"Controller": "c", "Parameters": "K.g/n"}),
        ("NetworkPolicy", {"spec": {"podSelector": {"matchLabels": {"a": "b"}}}}, {"Pod-Selector": "a=b"}),
        ("NetworkPolicy", {"spec": {"podSelector": {}}}, {"Pod-Selector": "<none>"}),
        ("NetworkPolicy", {"spec": {"podSelector": {"matchLabels": None, "matchExpressions": [
            {"key": "b", "operator": "In", "values": ["y", "x"]}, {"key": "a", "operator": "DoesNotExist"},
        ]}}}, {"Pod-Selector": "!a,b in (x,y)"}),
        ("NetworkPolicy", {"spec": {"podSelector": {"matchExpressions": [{"key": "a"}]}}}, {"Pod-Selector": "<error>"}),
        ("RoleBinding", {"roleRef": {"kind": "Role", "name": "r"}, "subjects": SUBJECTS},
         {"Role": "Role/r", "Users": "ann", "Groups": "g, h", "ServiceAccounts": "ci/bot"}),
        ("ResourceQuota", {"spec": {"hard": {"pods": "5", "limits.cpu": "2"}}, "status": {"used": {"pods": "1"}}},
         {"Request": "pods: 1/5", "Limit": "limits.cpu: 0/2"}),
        ("CertificateSigningRequest", {"spec": {"signerName": "s"}, "status": {"conditions": [{"type": "Approved"}]}},
         {"SignerName": "s", "Condition": "Approved"}),
        ("CertificateSigningRequest", {"spec": {"signerName": "s"}}, {"Condition": "Pending"}),
        ("CertificateSigningRequest", {"spec": {}}, {"RequestedDuration": "<none>"}),
        ("CertificateSigningRequest", {"spec": {"expirationSeconds": 86_400}}, {"RequestedDuration": "24h"}),
        ("Job",
         {"spec": {}, "status": {"conditions": [{"type": it, "status": "True"} for it in ("FailureTarget", "Failed")]}},
         {"Status": "Failed"}),
        ("Pod", pod_with_init({}, state={"waiting": {"reason": "CrashLoopBackOff"}}),
         {"Ready": "0/1", "Status": "Init:CrashLoopBackOff", "Restarts": "2"}),
        ("Pod", pod_with_init({}, state={"terminated": {"exitCode": 0}}), {"Ready": "0/1", "Restarts": "1"}),
        ("Pod", pod_with_init({"restartPolicy": "Always"}, started=True, ready=True), {"Ready": "1/2", "Restarts": "3"}),
        ("Pod", {"spec": {}, "status": {
            "conditions": [{"type": "Initialized", "status": "True"}],
            "initContainerStatuses": [{"name": "sidecar", "state": {"terminated": {"exitCode": 143}}}],
            "containerStatuses": [{"name": "main", "state": {"terminated": {"reason": "Completed"}}}],
        }}, {"Status": "Completed"}),
        ("Role", {}, {"Created At": CREATED}),
        ("ResourceClaim", {"status": {"allocation": {"x": 1}, "reservedFor": [{}]}}, {"State": "allocated,reserved"}),
        ("ResourceClaim", {}, {"State": "pending"}),
    ],
)  # fmt: skip
def test_columns(kind, obj, expected):
    resource = next(one for one in built_in() if one.kind == kind)
    result = table(resource, [{"metadata": {"name": "x", "creationTimestamp": CREATED}, **obj}], "1", "None")
    names = [column["name"] for column in result["columnDefinitions"]]
    cells = dict(zip(names, result["rows"][0]["cells"], strict=True))
    assert {name: cells[name] for name in expected} == expected
