"""Sequences of writes to Services, and what the API server answers to the last write of each.

`recorded_services.json` has the answers of a real control plane, whose Service network is 10.96.0.0/16.
"""

from __future__ import annotations

import argparse
import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

from tests.differential.control_plane import control_plane, wait_until

RECORDED = Path(__file__).with_name("recorded_services.json")
Send = Callable[[str, str, Any], tuple[int, Any]]
"""Sends (method, path, body), and returns the status code and the document. A PATCH is a JSON merge patch."""

_PORT = "ports: [{port: 80}]"
_NODE_PORT = "type: NodePort, ports: [{port: 80, nodePort: 30010}]"
_BALANCER = f"type: LoadBalancer, {_PORT}"
_LOCAL = f"{_BALANCER}, externalTrafficPolicy: Local"
_FIXED = f"clusterIP: 10.96.0.20, {_PORT}"
_HEADLESS = f"clusterIP: None, {_PORT}"
_EXTERNAL = "type: ExternalName, externalName: db.example.com"
_EMPTY = (
    "type: '', clusterIP: '', sessionAffinity: '', externalName: '', externalTrafficPolicy: '', loadBalancerIP: '',"
    " ports: [{port: 80, name: '', protocol: '', targetPort: 0, nodePort: 0}]"
)
_DNS = "{name: a, port: 53, %s}, {name: b, port: 53, protocol: UDP, %s}"

CASES: dict[str, tuple[str, ...]] = {
    "cluster IP": (_PORT,),
    "empty values": (_EMPTY,),
    "empty target port": ("ports: [{port: 80, targetPort: ''}]",),
    "node port": (f"type: NodePort, {_PORT}",),
    "load balancer": (_BALANCER,),
    "local load balancer": (_LOCAL,),
    "load balancer without node ports": (f"{_BALANCER}, allocateLoadBalancerNodePorts: false",),
    "headless": (f"{_HEADLESS}, selector: {{a: b}}",),
    "headless without selector": ("clusterIP: None",),
    "external name": (_EXTERNAL,),
    "absolute external name": (f"{_EXTERNAL}.",),
    "external IPs": (f"externalIPs: [192.0.2.1], {_PORT}",),
    "client affinity": (f"sessionAffinity: ClientIP, {_PORT}",),
    "affinity timeout without affinity": (f"sessionAffinityConfig: {{clientIP: {{timeoutSeconds: 5}}}}, {_PORT}",),
    "preferred dual stack": (f"ipFamilyPolicy: PreferDualStack, {_PORT}",),
    "requested IP": (_FIXED,),
    "requested node port": (_NODE_PORT,),
    "one node port for two protocols": (f"type: NodePort, ports: [{_DNS % ('nodePort: 30010', 'nodePort: 30010')}]",),
    "node port shared by port number": (f"type: NodePort, ports: [{_DNS % ('', 'nodePort: 30010')}]",),
    "no ports": ("selector: {a: b}",),
    "unnamed ports": ("ports: [{port: 80}, {port: 81}]",),
    "duplicate port name": ("ports: [{name: a, port: 80}, {name: a, port: 81}]",),
    "duplicate port": ("ports: [{name: a, port: 80}, {name: b, port: 80}]",),
    "duplicate node port": (
        "type: NodePort, ports: [{name: a, port: 80, nodePort: 30010}, {name: b, port: 81, nodePort: 30010}]",
    ),
    "port 0": ("ports: [{port: 0}]",),
    "target port too large": ("ports: [{port: 80, targetPort: 70000}]",),
    "quoted target port": ("ports: [{port: 80, targetPort: '80'}]",),
    "unknown protocol": ("ports: [{port: 80, protocol: HTTP}]",),
    "invalid application protocol": ("ports: [{port: 80, appProtocol: 'a b'}]",),
    "unknown type": (f"type: Headless, {_PORT}",),
    "node port out of range": ("type: NodePort, ports: [{port: 80, nodePort: 32768}]",),
    "node port of a cluster IP": ("ports: [{port: 80, nodePort: 30010}]",),
    "IP out of range": (f"clusterIP: 192.0.2.1, {_PORT}",),
    "IP of the API server": (f"clusterIP: 10.96.0.1, {_PORT}",),
    "network address": (f"clusterIP: 10.96.0.0, {_PORT}",),
    "malformed IP": (f"clusterIP: none, {_PORT}",),
    "IPv6 address": (f"clusterIP: 'fd00::1', {_PORT}",),
    "only clusterIPs": (f"clusterIPs: [10.96.0.20], {_PORT}",),
    "other clusterIPs": (f"clusterIPs: [10.96.0.21], {_FIXED}",),
    "two IPv4 addresses": (f"clusterIPs: [10.96.0.20, 10.96.0.21], {_FIXED}",),
    "IPv6 family": (f"ipFamilies: [IPv6], {_PORT}",),
    "two families": (f"ipFamilies: [IPv4, IPv6], {_PORT}",),
    "preferred two families": (f"ipFamilies: [IPv4, IPv6], ipFamilyPolicy: PreferDualStack, {_PORT}",),
    "unknown family": (f"ipFamilies: [ipv4], {_PORT}",),
    "required dual stack": (f"ipFamilyPolicy: RequireDualStack, {_PORT}",),
    "unknown family policy": (f"ipFamilyPolicy: Dual, {_PORT}",),
    "headless node port": (f"type: NodePort, {_HEADLESS}",),
    "headless load balancer": (f"type: LoadBalancer, {_HEADLESS}",),
    "no external name": ("type: ExternalName",),
    "external name with IP": (f"{_EXTERNAL}, clusterIP: 10.96.0.20",),
    "external name with family": (f"{_EXTERNAL}, ipFamilies: [IPv4]",),
    "external name with family policy": (f"{_EXTERNAL}, ipFamilyPolicy: SingleStack",),
    "malformed external IP": (f"externalIPs: [host], {_PORT}",),
    "loopback external IP": (f"externalIPs: [127.0.0.1], {_PORT}",),
    "unknown affinity": (f"sessionAffinity: Cookie, {_PORT}",),
    "affinity timeout too long": (
        f"sessionAffinity: ClientIP, sessionAffinityConfig: {{clientIP: {{timeoutSeconds: 86401}}}}, {_PORT}",
    ),
    "traffic policy of a cluster IP": (f"externalTrafficPolicy: Local, {_PORT}",),
    "unknown external policy": (f"{_BALANCER}, externalTrafficPolicy: local",),
    "unknown internal policy": (f"internalTrafficPolicy: local, {_PORT}",),
    "unknown distribution": (f"trafficDistribution: Near, {_PORT}",),
    "needless health check": (f"{_BALANCER}, healthCheckNodePort: 30011",),
    "health check out of range": (f"{_LOCAL}, healthCheckNodePort: 80",),
    "class of a cluster IP": (f"loadBalancerClass: example.com/lb, {_PORT}",),
    "allocation of a cluster IP": (f"allocateLoadBalancerNodePorts: true, {_PORT}",),
    "source ranges of a cluster IP": (f"loadBalancerSourceRanges: [10.0.0.0/8], {_PORT}",),
    "malformed source range": (f"{_BALANCER}, loadBalancerSourceRanges: [10.0.0.1]",),
    "IP in use": (_FIXED, f"other {_FIXED}"),
    "node port in use": (_NODE_PORT, f"other {_NODE_PORT}"),
    "health check port in use": (_NODE_PORT, f"other {_LOCAL}, healthCheckNodePort: 30010"),
    "released by deletion": (f"clusterIP: 10.96.0.20, {_NODE_PORT}", "delete", f"other clusterIP: 10.96.0.20, {_NODE_PORT}"),
    "released by type change": (_NODE_PORT, "patch type: ClusterIP", f"other {_NODE_PORT}"),
    "replace keeps IP": (_FIXED, "replace ports: [{port: 81}]"),
    "replace keeps node port": (_NODE_PORT, "replace type: NodePort, ports: [{port: 81}]"),
    "replace keeps health check": (f"{_LOCAL}, healthCheckNodePort: 30011", f"replace {_LOCAL}"),
    "replace renames port": (_NODE_PORT, "replace type: NodePort, ports: [{name: a, port: 80}]"),
    "replace moves node port": (
        "type: NodePort, ports: [{name: a, port: 80, nodePort: 30010}]",
        "replace type: NodePort, ports: [{name: a, port: 80}, {name: b, port: 81, nodePort: 30010}]",
    ),
    "replace keeps headless": (f"{_HEADLESS}, selector: {{a: b}}", f"replace {_PORT}, selector: {{a: b}}"),
    "patch clears IP": (_FIXED, "patch clusterIP: ''"),
    "change IP": (_FIXED, "patch clusterIP: 10.96.0.21"),
    "change to headless": (_PORT, "patch clusterIP: None"),
    "change node port": (_NODE_PORT, "patch ports: [{port: 80, nodePort: 30011}]"),
    "change node port out of range": (_NODE_PORT, "patch ports: [{port: 80, nodePort: 80}]"),
    "change health check": (f"{_LOCAL}, healthCheckNodePort: 30011", "patch healthCheckNodePort: 30012"),
    "change class": (f"{_BALANCER}, loadBalancerClass: example.com/a", "patch loadBalancerClass: example.com/b"),
    "end affinity": (f"sessionAffinity: ClientIP, {_PORT}", "patch sessionAffinity: None"),
    "end local policy": (_LOCAL, "patch externalTrafficPolicy: Cluster"),
    "to node port": (_FIXED, "patch type: NodePort"),
    "to load balancer": (_NODE_PORT, "patch type: LoadBalancer"),
    "load balancer to node port": (_LOCAL, "patch type: NodePort"),
    "load balancer to cluster IP": (f"{_LOCAL}, loadBalancerClass: example.com/a", "patch type: ClusterIP"),
    "to cluster IP with new node port": (_NODE_PORT, "patch type: ClusterIP, ports: [{port: 80, nodePort: 30011}]"),
    "headless to node port": (_HEADLESS, "patch type: NodePort"),
    "to external name": (_NODE_PORT, f"patch {_EXTERNAL}"),
    "from external name": (_EXTERNAL, f"patch type: ClusterIP, {_PORT}"),
}  # fmt: skip
"""Each step is the fields of a spec. A first word selects another action than creating the Service `s`."""

_COLLECTION = "/api/v1/namespaces/default/services"
_ACTIONS = {
    "": ("POST", "", "s"), "other": ("POST", "", "other"), "replace": ("PUT", "/s", "s"), "patch": ("PATCH", "/s", "s"),
    "delete": ("DELETE", "/s", "s"),
}  # fmt: skip
_ALLOCATED = re.compile(r"\b10\.(9[6-9]|1[01]\d)\.\d+\.\d+\b|\b3[0-2]\d\d\d\b")


def answer(send: Send, steps: tuple[str, ...]) -> dict[str, Any]:
    """Send the steps and clean up. Return the last spec, without values chosen by the server, or the errors by field."""
    for step in steps:
        action, _, fields = step.partition(" ")
        method, path, name = _ACTIONS.get(action, _ACTIONS[""])
        spec = yaml.safe_load(f"{{{fields if action in _ACTIONS else step}}}")
        body = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}
        code, document = send(method, _COLLECTION + path, None if method == "DELETE" else body)
    for name in ("s", "other"):
        send("DELETE", f"{_COLLECTION}/{name}", None)
    if code >= 400:
        causes = document.get("details", {}).get("causes", ())
        return {
            "code": code,
            "errors": {cause.get("field", ""): cause["message"] for cause in reversed(causes)},
        }
    written = " ".join(steps)
    text = _ALLOCATED.sub(lambda it: it[0] if it[0] in written else "0", json.dumps(document["spec"]))
    return {"spec": json.loads(text)}


def compare_services(options: argparse.Namespace) -> bool:
    """Check that a real control plane gives the recorded answers, with which the test suite compares Synod."""
    with control_plane() as plane:

        def send(method: str, path: str, body: Any) -> tuple[int, Any]:
            headers = {"Content-Type": "application/merge-patch+json"} if method == "PATCH" else None
            response = plane.request(method, path, body, headers)
            return response.status, response.json()

        wait_until(
            lambda: send("GET", f"{_COLLECTION}/kubernetes", None)[0] == 200, "Services can be created"
        )
        real = {name: answer(send, steps) for name, steps in CASES.items()}
    if options.record:
        lines = (f"{json.dumps(name)}: {json.dumps(found)}" for name, found in real.items())
        RECORDED.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")
    recorded = json.loads(RECORDED.read_text("utf-8"))
    differing = [name for name in CASES if recorded.get(name) != real[name]]
    print(
        f"{len(CASES) - len(differing)} of {len(CASES)} Service cases are as recorded", *differing, sep="\n  "
    )
    return not differing
