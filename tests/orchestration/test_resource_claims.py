"""Dynamic resource allocation: DeviceClass, ResourceSlice, ResourceClaim and ResourceClaimTemplate.

Manifests follow kubernetes.io, "Allocate Devices to Workloads with DRA".
"""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.kubelet import Capacity
from app.orchestration.manifests import objects_of
from app.orchestration.objects.device import Device, DeviceAttribute, DeviceCapacity
from app.orchestration.objects.device_selector import device_matches
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.pod import POD_SCHEDULED
from app.orchestration.protocol.operations import DeleteObject
from app.vocabulary.replicated import Request
from tests.orchestration.apply import apply, cluster_of
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import make_object

V, DRIVER = "resource.k8s.io/v1", "gpu.example.com"
CLASS = make_object(
    V,
    "DeviceClass",
    metadata={"name": DRIVER},
    spec={"selectors": [{"cel": {"expression": f"device.driver == '{DRIVER}'"}}]},
)


def devices(node: str, *memory: str) -> dict[str, Any]:
    """Build a node's ResourceSlice with one device per memory size."""
    built = [
        {
            "name": f"gpu-{at}",
            "attributes": {"model": {"string": "a100"}},
            "capacity": {"memory": {"value": size}},
        }
        for at, size in enumerate(memory)
    ]
    spec = {"driver": DRIVER, "nodeName": node, "pool": {"name": node}, "devices": built}
    return make_object(V, "ResourceSlice", metadata={"name": f"{node}-gpus"}, spec=spec)


def claim_spec(count: int = 1, expression: str = "", **more: Any) -> dict[str, Any]:
    selectors = [{"cel": {"expression": expression}}] if expression else []
    exactly = {"deviceClassName": DRIVER, "count": count, "selectors": selectors, **more}
    return {"devices": {"requests": [{"name": "gpu", "exactly": exactly}]}}


def template(**request: Any) -> dict[str, Any]:
    return make_object(
        V, "ResourceClaimTemplate", metadata={"name": "gpus"}, spec={"spec": claim_spec(**request)}
    )


def pod(name: str, claim: str = "", **spec: Any) -> dict[str, Any]:
    """Build a pod that uses the named claim, or by default the claim template."""
    source = {"resourceClaimName": claim} if claim else {"resourceClaimTemplateName": "gpus"}
    container = {"name": "main", "image": "x", "resources": {"claims": [{"name": "gpu"}]}}
    claims = [{"name": "gpu", **source}]
    return make_object(
        "v1",
        "Pod",
        metadata={"name": name},
        spec={"containers": [container], "resourceClaims": claims, **spec},
    )


def cluster_with_devices(*objects: dict[str, Any]) -> Cluster:
    """Create two nodes; only the second has devices (two)."""
    cluster = cluster_of(nodes={name: Capacity(4000, 8192) for name in ("c1", "c2")})
    apply(cluster, CLASS, devices("c2", "10Gi", "40Gi"), *objects)
    cluster.run(3)
    return cluster


def node_by_pod(cluster: Cluster) -> dict[str, str]:
    return {it.metadata.name: it.spec.node_name for it in cluster.store.pods.values()}


def scheduling_message(cluster: Cluster, name: str) -> str:
    condition = condition_of(cluster.store.pods[f"default/{name}"].status.conditions, POD_SCHEDULED)
    return "" if condition is None else condition.message


def allocated(cluster: Cluster, claim: str) -> list[str]:
    status = cluster.store.objects["ResourceClaim"][f"default/{claim}"].status
    return [] if status.allocation is None else [one.device for one in status.allocation.devices.results]


def delete(cluster: Cluster, kind: str, name: str) -> None:
    cluster.decide(Request("", 0, DeleteObject(kind, f"default/{name}", cluster.now_us)))


def test_pod_is_scheduled_to_a_node_with_a_free_device():
    cluster = cluster_with_devices(template(), pod("a"), pod("b"), pod("c"))
    cluster.run(5)
    assert node_by_pod(cluster) == {"a": "c2", "b": "c2", "c": ""}
    assert sorted(allocated(cluster, "a-gpu") + allocated(cluster, "b-gpu")) == ["gpu-0", "gpu-1"]
    assert scheduling_message(cluster, "c").startswith(
        "0/2 nodes are available: 2 cannot allocate all claims."
    )
    delete(cluster, "Pod", "a")
    cluster.run(60)
    assert node_by_pod(cluster) == {"b": "c2", "c": "c2"}


def test_pods_can_share_a_claim():
    claim = make_object(V, "ResourceClaim", metadata={"name": "both"}, spec=claim_spec(2))
    cluster = cluster_with_devices(claim, pod("a", "both"), pod("b", "both"))
    cluster.run(5)
    assert (node_by_pod(cluster), allocated(cluster, "both")) == ({"a": "c2", "b": "c2"}, ["gpu-0", "gpu-1"])
    delete(cluster, "Pod", "a")
    cluster.run(40)
    assert allocated(cluster, "both") == ["gpu-0", "gpu-1"]
    delete(cluster, "Pod", "b")
    cluster.run(40)
    assert allocated(cluster, "both") == []


def test_allocation_leaves_the_large_device_for_the_request_that_needs_it():
    large = f'device.capacity["{DRIVER}"].memory.compareTo(quantity("20Gi")) >= 0'
    claims = [
        {"name": "any", "exactly": {"deviceClassName": DRIVER}},
        {
            "name": "large",
            "exactly": {"deviceClassName": DRIVER, "selectors": [{"cel": {"expression": large}}]},
        },
    ]
    claim = make_object(V, "ResourceClaim", metadata={"name": "two"}, spec={"devices": {"requests": claims}})
    cluster = cluster_with_devices(claim, pod("a", "two"))
    cluster.run(5)
    assert allocated(cluster, "two") == ["gpu-0", "gpu-1"]


@pytest.mark.parametrize(
    ("objects", "reason"),
    [
        ([pod("a")], 'waiting for dynamic resource controller to create the resourceclaim for pod "default/a"'),
        ([pod("a", "mine")], 'resourceclaim "mine" not found'),
        (
            [template(deviceClassName="tpu"), pod("a")],
            "request gpu: device class tpu does not exist",
        ),
        ([template(count=3), pod("a")], "2 cannot allocate all claims"),
        ([template(allocationMode="All"), pod("a")], ""),
    ],
)  # fmt: skip
def test_pending_reasons(objects, reason):
    cluster = cluster_with_devices(*objects)
    cluster.run(5)
    if not reason:
        assert allocated(cluster, "a-gpu") == ["gpu-0", "gpu-1"]
    assert reason in scheduling_message(cluster, "a")


def test_new_resource_slice_unblocks_a_pod():
    cluster = cluster_with_devices(template(count=3), pod("a"))
    apply(cluster, devices("c1", "1Gi", "1Gi", "1Gi"))
    cluster.run(20)
    assert node_by_pod(cluster) == {"a": "c1"}


REQUEST = "spec.spec.devices.requests[0].exactly"
GPU = Device(
    "gpu-0",
    {
        "model": DeviceAttribute(string="a100"),
        "index": DeviceAttribute(number=3),
        "shared": DeviceAttribute(truth=True),
        "driverVersion": DeviceAttribute(version="1.10.0"),
        "other.example.com/rack": DeviceAttribute(string="r1"),
    },
    {"memory": DeviceCapacity("40Gi")},
)


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        (f'device.driver == "{DRIVER}"', True),
        ('device.driver == "other"', False),
        (f'device.attributes["{DRIVER}"].model == "a100" && device.driver != "x && y"', True),
        (f"device.attributes['{DRIVER}'].index > 3", False),
        (f'device.attributes["{DRIVER}"].shared', True),
        (f'!device.attributes["{DRIVER}"].shared', False),
        (f'device.attributes["{DRIVER}"].driverVersion.compareTo(semver("1.9.0")) > 0', True),
        (f'device.capacity["{DRIVER}"].memory.compareTo(quantity("41Gi")) >= 0', False),
        ('device.attributes["other.example.com"].rack == "r1"', True),
        (f'device.attributes["{DRIVER}"].rack == "r1"', False),
        (f'device.attributes["{DRIVER}"].nothing == "x"', False),
        (f'device.attributes["{DRIVER}"].model == 3', False),
    ],
)
def test_cel_device_selectors(expression, expected):
    assert device_matches(expression, DRIVER, GPU) == expected


@pytest.mark.parametrize(
    ("manifest", "path"),
    [
        (template(expression="device.driver.startsWith('gpu')"), f"{REQUEST}.selectors[0].cel.expression"),
        (template(count=33), f"{REQUEST}.count"),
        (pod("a", resourceClaims=[{"name": "gpu"}]), "spec.resourceClaims[0]"),
        (pod("a", resourceClaims=[]), "spec.containers[0].resources.claims[0].name"),
        (make_object(V, "ResourceSlice", spec={"driver": "x", "pool": {"name": "x"}}), "spec"),
    ],
)  # fmt: skip
def test_validation_error_names_the_field(manifest, path):
    with pytest.raises(ManifestError) as error:
        objects_of(manifest)
    assert error.value.refused.fields["where"] == path


@pytest.mark.parametrize("version", ["v1beta1", "v1beta2"])
def test_legacy_versions_are_converted(version):
    old, new = [f"resource.k8s.io/{version}", V], [devices("c1", "1Gi"), template(count=2)]
    slice_, built = (dict(one, apiVersion=old[0]) for one in new)
    if version == "v1beta1":
        (request,) = built["spec"]["spec"]["devices"]["requests"]
        flat = {"devices": {"requests": [{"name": "gpu", **request["exactly"]}]}}
        built = {**built, "spec": {"spec": flat}}
        basic = [
            {"name": one["name"], "basic": {name: it for name, it in one.items() if name != "name"}}
            for one in slice_["spec"]["devices"]
        ]
        slice_ = {**slice_, "spec": {**slice_["spec"], "devices": basic}}
    assert objects_of([slice_, built]) == objects_of(new)
