"""Convert between the two APIs for a Service's endpoints. The store holds only one form of them.

A Service with a selector has stored EndpointSlices, from which its Endpoints are derived. A Service without one may have
Endpoints that a client wrote, which are mirrored as EndpointSlices.
Source: kubernetes/kubernetes, pkg/controller/endpoint, pkg/controller/endpointslicemirroring.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from app.orchestration.controllers.service import MANAGED_BY
from app.orchestration.objects.addresses import family_of
from app.orchestration.objects.default_objects import API_SERVICE
from app.orchestration.objects.hashing import public_uid, suffix
from app.orchestration.objects.service import HEADLESS, HEADLESS_LABEL, SERVICE_NAME
from app.vocabulary.base import Fields

ENDPOINTS = "Endpoints"
_SKIP_MIRROR = "endpointslice.kubernetes.io/skip-mirror"


def endpoints_metadata(service: Fields, version: int) -> Fields:
    """Return the metadata of a Service's Endpoints. All arguments here are fields in the cluster state."""
    labels = {"endpoints.kubernetes.io/managed-by": "endpoint-controller"}
    if service["spec"].get("clusterIP") == HEADLESS:
        labels[HEADLESS_LABEL] = ""
    return _metadata(service["metadata"], "endpoints", version, labels)


def subsets_of(slices: Iterable[Fields]) -> list[Fields]:
    """Group the endpoints of a Service's slices by their ports, leaving out terminating pods."""
    subsets: dict[str, Fields] = {}
    for one in slices:
        ports = [{"protocol": "TCP", **port} for port in one["ports"]]
        for endpoint in one["endpoints"]:
            conditions = endpoint.get("conditions", {})
            if conditions.get("ready") or not conditions.get("terminating"):
                subset = subsets.setdefault(repr(ports), {"ports": ports} if ports else {})
                field = "addresses" if conditions.get("ready") else "notReadyAddresses"
                subset.setdefault(field, []).append({"ip": endpoint["addresses"][0], **_location(endpoint)})
    for subset in subsets.values():
        for field in ("addresses", "notReadyAddresses"):
            subset.get(field, []).sort(key=lambda address: address["ip"])
    return [subsets[ports] for ports in sorted(subsets)]


def mirrored_slices(endpoints: Fields, version: int) -> list[Fields]:
    """Return an EndpointSlice for each subset of a client's Endpoints."""
    source = endpoints["metadata"]
    if source.get("labels", {}).get(_SKIP_MIRROR) == "true":
        return []
    labels = {SERVICE_NAME: source["name"], MANAGED_BY: "endpointslicemirroring-controller.k8s.io"}
    slices = []
    for number, subset in enumerate(_objects(endpoints["content"], "subsets")):
        members = [
            {
                "addresses": [address["ip"]],
                "conditions": {"ready": ready},
                **_location(address, with_target=False),
            }
            for field, ready in (("addresses", True), ("notReadyAddresses", False))
            for address in _objects(subset, field)
            if isinstance(address.get("ip"), str)
        ]
        ports = [
            {name: port[name] for name in ("name", "port", "protocol") if port.get(name)}
            for port in _objects(subset, "ports")
            if port.get("port")
        ]
        metadata = _metadata(source, f"slice{number}", version, labels)
        if number or (source["namespace"], source["name"]) != ("default", API_SERVICE):
            metadata["name"] += f"-{suffix(metadata['uid'])}"
        if members:
            family = family_of(members[0]["addresses"][0])
            slices.append({"metadata": metadata, "addressType": family, "endpoints": members, "ports": ports})
    return slices


def _metadata(source: Fields, uid_prefix: str, version: int, labels: dict[str, str]) -> Fields:
    return {
        **{name: source[name] for name in ("name", "namespace", "creationTimestamp") if name in source},
        "uid": f"{uid_prefix}-{source.get('uid', '')}",
        "resourceVersion": str(version),
        "labels": {**source.get("labels", {}), **labels},
    }


def _location(endpoint: Fields, with_target: bool = True) -> Fields:
    found = {name: endpoint[name] for name in ("hostname", "nodeName") if endpoint.get(name)}
    if with_target and (target := endpoint.get("targetRef")):
        found["targetRef"] = {**target, "uid": public_uid(target.get("uid", ""))}
    return found


def _objects(parent: Fields, name: str) -> list[Any]:
    return [item for item in parent.get(name) or () if isinstance(item, dict)]
