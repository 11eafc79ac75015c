"""The `kubectl get` columns of Services and other networking kinds.

Source: kubernetes/kubernetes, pkg/printers/internalversion/printers.go.
"""

from __future__ import annotations

from typing import Any

from app.kubeapi.columns import AGE, NONE, UNSET, Column, Document, at, labels_cell, selector_cell

SHOWN_MAX = 3
"""The number of list items shown. The rest are counted."""


def truncated_list(items: list[str], separator: str = ",") -> str:
    """Format the first items of a list, followed by a count of the rest."""
    more = f" + {len(items) - SHOWN_MAX} more..." if len(items) > SHOWN_MAX else ""
    return (separator.join(items[:SHOWN_MAX]) + more) or NONE


def _port(port: Document) -> str:
    node_port = f":{port['nodePort']}" if port.get("nodePort") else ""
    return f"{port['port']}{node_port}/{port.get('protocol', 'TCP')}"


def _external_ip(service: Document) -> str:
    spec = service["spec"]
    if spec.get("type") == "ExternalName":
        return str(spec.get("externalName") or NONE)
    ingress = [
        one.get("ip") or one.get("hostname", "") for one in at("status.loadBalancer.ingress", ())(service)
    ]
    return ",".join([*sorted(ingress), *(spec.get("externalIPs") or ())]) or (
        "<pending>" if spec.get("type") == "LoadBalancer" else NONE
    )


def _subsets(endpoints: Document) -> str:
    addresses = []
    for subset in endpoints.get("subsets") or ():
        ports = [f":{item['port']}" for item in subset.get("ports") or ()] or [""]
        addresses += [f"{item['ip']}{port}" for port in ports for item in subset.get("addresses") or ()]
    return truncated_list(addresses)


def _addresses(endpoints: Document) -> str:
    return truncated_list(
        [str(address) for item in endpoints.get("endpoints") or () for address in item["addresses"]]
    ).replace(NONE, UNSET)


def _port_numbers(endpoints: Document) -> str:
    return truncated_list([str(item.get("port", "*")) for item in endpoints.get("ports") or ()]).replace(
        NONE, UNSET
    )


def _hosts(ingress: Document) -> str:
    hosts = [str(rule["host"]) for rule in ingress["spec"].get("rules") or () if rule.get("host")]
    return truncated_list(hosts) if hosts else "*"


def _parameters(item: Document) -> str:
    parameters: dict[str, Any] = at("spec.parameters", {})(item)
    kind = ".".join(part for part in (parameters.get("kind"), parameters.get("apiGroup")) if part)
    return f"{kind}/{parameters.get('name', '')}" if parameters else NONE


NETWORK: dict[str, tuple[Column, ...]] = {
    "Endpoints": (Column("Endpoints", _subsets), AGE),
    "EndpointSlice": (
        Column("AddressType", at("addressType")), Column("Ports", _port_numbers), Column("Endpoints", _addresses), AGE,
    ),
    "Ingress": (
        Column("Class", at("spec.ingressClassName")), Column("Hosts", _hosts), Column("Address", lambda item: ""),
        Column("Ports", lambda item: "80, 443" if item["spec"].get("tls") else "80"), AGE,
    ),
    "IngressClass": (Column("Controller", at("spec.controller")), Column("Parameters", _parameters), AGE),
    "NetworkPolicy": (Column("Pod-Selector", selector_cell("spec.podSelector")), AGE),
    "Service": (
        Column("Type", at("spec.type", "ClusterIP")), Column("Cluster-IP", at("spec.clusterIP")),
        Column("External-IP", _external_ip),
        Column("Port(s)", lambda item: ",".join(map(_port, item["spec"].get("ports") or ())) or NONE), AGE,
        Column("Selector", labels_cell("spec.selector"), priority=1),
    ),
}  # fmt: skip
"""The columns after the name, by kind."""
