"""An imported cluster keeps the addresses and ports in its dump."""

import json

from app.orchestration.manifests.render import to_document
from app.orchestration.patching import MERGE
from app.orchestration.protocol.commands import ApiRequest
from tests.scenarios.small_clusters import item, node, pod, started

DUAL_STACK = {
    "type": "LoadBalancer", "selector": {"app": "web"}, "ports": [{"port": 80, "nodePort": 8080}],
    "clusterIP": "172.20.0.9", "clusterIPs": ["172.20.0.9", "fd00::9"], "ipFamilies": ["IPv4", "IPv6"],
    "ipFamilyPolicy": "RequireDualStack",
}  # fmt: skip
STATUS = {"loadBalancer": {"ingress": [{"hostname": "lb.example.com"}]}}


def test_dumped_addresses_are_kept_and_missing_ones_assigned():
    machine, known = node("n1"), pod("web-1", "n1")
    machine["status"]["addresses"] = [{"type": "InternalIP", "address": "192.168.1.5"}]
    known["status"] |= {"podIP": "100.64.0.7", "hostIP": "192.168.1.5"}
    service = item("Service", "web", spec=DUAL_STACK, status=STATUS)
    world = started([machine, known, pod("web-2", "n1"), service])
    store = world.objects
    first, second = (store.pods[f"default/web-{n}"].status for n in (1, 2))
    assert (first.pod_ip, first.host_ip, second.host_ip) == ("100.64.0.7", "192.168.1.5", "192.168.1.5")
    (found,) = store.objects["EndpointSlice"].values()
    assert {one.addresses[0] for one in found.endpoints} == {first.pod_ip, second.pod_ip}
    document = to_document(store.get("Service", "default/web"))
    assert (document["spec"]["clusterIPs"], document["status"]) == (DUAL_STACK["clusterIPs"], STATUS)

    def write(verb, name, spec):
        body = json.dumps(item("Service", name, spec=spec))
        (result,) = world.dry_run(
            ApiRequest(verb, "Service", name, "default", object=body, patch_type=MERGE, full_validation=True)
        )
        return result.response.message

    assert write("patch", "web", {"sessionAffinity": "ClientIP"}) == ""
    assert write("create", "new", {"clusterIP": "172.20.0.10", "ports": [{"port": 80}]}) == ""
    assert "already allocated" in write("create", "new", {"clusterIP": "172.20.0.9", "ports": [{"port": 80}]})
