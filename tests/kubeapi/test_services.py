"""Services, addresses and Endpoints through the Kubernetes API."""

import json

import pytest

from app.orchestration.patching import MERGE
from tests.differential.services import CASES, RECORDED, answer
from tests.kubeapi.conftest import APPS, CORE, container, deployment
from tests.patience import eventually

SERVICES = f"{CORE}/services"
SLICES = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices"
REAL = json.loads(RECORDED.read_text("utf-8"))
REWORDED = {"duplicate port", "duplicate port name", "invalid application protocol", "quoted target port"}
"""Cases in which Synod names the same field, but may use other words."""


def service(name, **spec):
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": name},
        "spec": {"ports": [{"port": 80}], **spec},
    }


@pytest.mark.sweep
@pytest.mark.parametrize("name", CASES)
def test_writes_are_answered_as_by_a_real_api_server(api, name):
    def send(method, path, body):
        response = api.send(method, path, body, MERGE if method == "PATCH" else "application/json")
        return response.status_code, response.get_json()

    real, found = REAL[name], answer(send, CASES[name])
    if real.get("code") == 500:
        # Kubernetes reports an unavailable health check port as an internal error.
        assert found["errors"]["spec.healthCheckNodePort"].endswith(real["errors"][""].partition(": ")[2])
    elif "errors" in real:
        assert found["code"] == real["code"]
        assert found["errors"]
        assert found["errors"].keys() <= real["errors"].keys()
        assert name in REWORDED or found["errors"].items() <= real["errors"].items()
    else:
        assert found == real


@pytest.mark.slow
def test_allocations_are_unique_and_survive_every_kind_of_apply(api):
    manifests = [service(f"lb{n}", type="LoadBalancer", externalTrafficPolicy="Local") for n in range(3)]
    assert api.submit(*manifests) == ["created"] * 3

    def allocated():
        found = [api.get(f"{SERVICES}/lb{n}") for n in range(3)]
        return [
            value
            for one in found
            for value in (
                one["spec"]["clusterIP"], one["spec"]["ports"][0]["nodePort"], one["spec"]["healthCheckNodePort"],
                one["status"]["loadBalancer"]["ingress"][0]["ip"],
            )
        ]  # fmt: skip

    before = allocated()
    assert len(set(before)) == 12
    assert api.submit(*manifests) == ["unchanged"] * 3
    api.apply(f"{SERVICES}/lb0", manifests[0])
    api.apply(f"{SERVICES}/lb0", {**manifests[0], "spec": {**manifests[0]["spec"], "clusterIP": ""}})
    api.ok("PUT", f"{SERVICES}/lb1", manifests[1])
    api.patch(f"{SERVICES}/lb2", {"metadata": {"labels": {"a": "b"}}})
    assert allocated() == before


@pytest.mark.parametrize(
    ("name", "spec", "address", "warning"),
    [
        ("assigned", {}, "203.0.113.", "no traffic flows"),
        ("requested", {"loadBalancerIP": "192.0.2.7"}, "192.0.2.7", "no traffic flows"),
        ("foreign", {"loadBalancerClass": "example.com/lb"}, "", "stays pending"),
    ],
)
def test_load_balancer_address(api, name, spec, address, warning):
    response = api.send("POST", SERVICES, service(name, type="LoadBalancer", **spec))
    ingress = response.get_json()["status"]["loadBalancer"].get("ingress", [])
    assert [one["ip"].startswith(address) for one in ingress] == ([True] if address else [])
    assert warning in response.headers["Warning"]
    assert api.patch(f"{SERVICES}/{name}", {"spec": {"type": "NodePort"}})["status"] == {"loadBalancer": {}}


def test_type_change_is_charged_to_the_quota(api):
    api.ok("POST", "/api/v1/namespaces", {"metadata": {"name": "limited"}})
    base = "/api/v1/namespaces/limited"
    api.ok(
        "POST",
        f"{base}/resourcequotas",
        {"metadata": {"name": "q"}, "spec": {"hard": {"services.nodeports": "0"}}},
    )
    api.ok("POST", f"{base}/services", service("s"))
    response = api.send("PATCH", f"{base}/services/s", {"spec": {"type": "NodePort"}}, MERGE)
    assert "exceeded quota" in response.get_json()["message"]


@pytest.mark.slow
def test_endpoints_list_the_addresses_of_the_pods(api):
    web = deployment("web", {**container(), "ports": [{"name": "http", "containerPort": 8080}]})
    web["spec"]["replicas"] = 2
    api.ok("POST", f"{APPS}/deployments", web)
    api.ok(
        "POST", SERVICES, service("web", selector={"app": "web"}, ports=[{"port": 80, "targetPort": "http"}])
    )

    def subset():
        return api.get(f"{CORE}/endpoints/web").get("subsets", [{}])[0]

    eventually(lambda: len(subset().get("addresses", ())) == 2, "both pods are ready")
    pods = api.get(f"{CORE}/pods?labelSelector=app=web")["items"]
    addresses = {pod["status"]["podIP"]: pod["metadata"]["name"] for pod in pods}
    assert {one["ip"]: one["targetRef"]["name"] for one in subset()["addresses"]} == addresses
    assert subset()["ports"] == [{"port": 8080, "protocol": "TCP"}]
    (found,) = api.get(f"{SLICES}?labelSelector=kubernetes.io/service-name=web")["items"]
    assert (found["addressType"], {one["addresses"][0] for one in found["endpoints"]}) == (
        "IPv4",
        {*addresses},
    )
    for pod in pods:
        node = api.get(f"/api/v1/nodes/{pod['spec']['nodeName']}")
        assert {"type": "InternalIP", "address": pod["status"]["hostIP"]} in node["status"]["addresses"]
    assert api.send("DELETE", f"{CORE}/endpoints/web").status_code == 403

    version = api.get(f"{CORE}/endpoints")["metadata"]["resourceVersion"]
    api.ok("DELETE", f"{SERVICES}/web")
    watch = api.send("GET", f"{CORE}/endpoints?watch=1&timeoutSeconds=1&resourceVersion={version}")
    assert [json.loads(line)["type"] for line in watch.text.splitlines()] == ["DELETED"]


def test_endpoints_of_a_service_without_selector_are_mirrored(api):
    subset = {
        "addresses": [{"ip": "192.0.2.1"}],
        "notReadyAddresses": [{"ip": "192.0.2.2"}],
        "ports": [{"port": 5432}],
    }
    api.ok("POST", f"{CORE}/endpoints", {"metadata": {"name": "db"}, "subsets": [subset]})
    api.ok("POST", SERVICES, service("db"))
    query = f"{SLICES}?labelSelector=kubernetes.io/service-name=db"
    (found,) = api.get(query)["items"]
    assert [(one["addresses"], one["conditions"]["ready"]) for one in found["endpoints"]] == [
        (["192.0.2.1"], True),
        (["192.0.2.2"], False),
    ]
    api.ok("DELETE", f"{CORE}/endpoints/db")
    assert api.get(query)["items"] == []


def test_webhook_configuration_is_stored_with_a_warning(api):
    path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"
    assert "no effect" in api.send("POST", path, {"metadata": {"name": "checks"}}).headers["Warning"]
    assert "Warning" not in api.send("GET", f"{path}/checks").headers


@pytest.mark.parametrize(("name", "code"), [("a.b", 422), ("a" * 64, 422), ("3rd", 201)])
def test_service_name_is_a_dns_label(api, name, code):
    assert api.send("POST", SERVICES, service(name)).status_code == code
