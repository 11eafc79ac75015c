"""Nodes, and Endpoints that clients write.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (ValidateNode, ValidateEndpoints).
"""

from __future__ import annotations

from app.orchestration.manifests.validation import values
from app.orchestration.manifests.validation.errors import Check, Document, Errors, Rules, duplicates, required
from app.orchestration.objects.fields import label, one_of, qualified_name, subdomain
from app.orchestration.objects.rules import Rule

RULES: Rules = {
    "V1NodeSpec": {"podCIDR": Rule(values.cidr), "podCIDRs": Rule(values.cidr)},
    "V1EndpointAddress": {
        "ip": Rule(values.address, required=True),
        "hostname": Rule(label),
        "nodeName": Rule(subdomain, nullable=True),
    },
    "CoreV1EndpointPort": {
        "name": Rule(label),
        "port": Rule(values.port, required=True),
        "protocol": Rule(one_of("SCTP", "TCP", "UDP")),
        "appProtocol": Rule(qualified_name, nullable=True),
    },
}


def _node(spec: Document, where: str) -> Errors:
    pairs = (f"{taint.get('key')}:{taint.get('effect')}" for taint in spec.get("taints", ()))
    return duplicates(pairs, f"{where}.taints")


def _subset(subset: Document, where: str) -> Errors:
    if not subset.get("addresses") and not subset.get("notReadyAddresses"):
        yield required(where, "must specify `addresses` or `notReadyAddresses`")
    ports = subset.get("ports", ())
    for at, port in enumerate(ports):
        if len(ports) > 1 and not port.get("name"):
            yield required(f"{where}.ports[{at}].name")


CHECKS: dict[str, Check] = {"V1NodeSpec": _node, "V1EndpointSubset": _subset}
