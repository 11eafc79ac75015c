"""Extended resources: whole units only, request equal to limit, and no sharing.

Source: kubernetes.io, "Assign Extended Resources to a Container"; pkg/apis/core/validation/validation.go.
"""

from __future__ import annotations

import json
import re
from typing import Any

import pytest

from app.i18n import translate_code
from app.orchestration.api.admission import admit
from app.orchestration.kubelet import Capacity
from app.orchestration.objects.node import Node
from app.orchestration.protocol.commands import AddNode, DeletePod, SetNodePool
from app.scenarios import load_scenario
from app.vocabulary.base import Refused
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.ids import SECOND
from app.world.scenario import ScenarioError, scenario_from, to_plain
from app.world.world import World
from tests.orchestration.apply import apply, pods
from tests.orchestration.harness import Cluster

DONGLE, GPU = "example.com/dongle", "nvidia.com/gpu"
EXTENDED = {DONGLE: 2}


def pod_requesting(name: str, count: str | int = 1, resource: str = DONGLE, **more: Any) -> dict[str, Any]:
    resources = {"limits": {resource: count}, **more}
    spec = {"containers": [{"name": "main", "image": "x", "resources": resources}]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}


def node_by_pod(cluster: Cluster) -> dict[str, str]:
    return {pod.metadata.name: pod.spec.node_name for pod in pods(cluster)}


def test_units_are_exclusive_and_reused_when_freed() -> None:
    cluster = Cluster({"c1": Capacity(4_000, 8_192), "c2": Capacity(4_000, 8_192, extended=EXTENDED)})
    cluster.run(2)
    assert cluster.store.nodes["c2"].status.allocatable[DONGLE] == "2"
    assert DONGLE not in cluster.store.nodes["c1"].status.allocatable
    apply(cluster, pod_requesting("a"), pod_requesting("b"), pod_requesting("c"))
    cluster.run(3)
    assert node_by_pod(cluster) == {"a": "c2", "b": "c2", "c": ""}
    (result,) = cluster.store.pods["default/c"].status.conditions
    assert result.message.startswith("0/2 nodes are available: 2 Insufficient example.com/dongle.")
    cluster.submit(DeletePod("a"))
    cluster.run(5)
    assert node_by_pod(cluster) == {"b": "c2", "c": "c2"}


def test_new_node_with_the_resource_unblocks_a_pending_pod() -> None:
    cluster = Cluster({"c1": Capacity(4_000, 8_192)})
    cluster.run(2)
    apply(cluster, pod_requesting("a", 2))
    cluster.run(2)
    cluster.add(Capacity(4_000, 8_192, extended=EXTENDED), "c2")
    cluster.run(3)
    assert node_by_pod(cluster) == {"a": "c2"}


def test_cluster_autoscaler_picks_the_pool_with_the_resource() -> None:
    cluster = Cluster({"c1": Capacity(4_000, 8_192)})
    cluster.run(2)
    cluster.submit(SetNodePool("plain", 2))
    cluster.submit(SetNodePool("special", 2, extended=EXTENDED))
    cluster.run(1)
    apply(cluster, pod_requesting("a"), pod_requesting("b"), pod_requesting("c"))
    cluster.run(30)
    assert sorted(node_by_pod(cluster).values()) == ["special-1", "special-1", "special-2"]


def test_scenario_and_add_node_can_declare_extended_resources() -> None:
    document = to_plain(load_scenario("classroom"))
    machine = next(it for it in document["machines"] if it["node"] == "c6")
    machine["extended"] = {DONGLE: 3}
    world = World(scenario_from(document), 7)
    world.start()
    world.advance(6 * SECOND)
    result = world.take(AddNode("c7", extended=EXTENDED))
    assert not isinstance(result, Refused)
    world.advance(10 * SECOND)
    nodes = world.view()[Node.KIND]
    allocatable = {name: node["status"]["allocatable"].get(DONGLE) for name, node in nodes.items()}
    assert allocatable == {"c1": None, "c2": None, "c3": None, "c4": None, "c5": None, "c6": "3", "c7": "2"}


@pytest.mark.parametrize("resource", [DONGLE, GPU])
@pytest.mark.parametrize(
    ("limit", "more", "message"),
    [
        pytest.param("1500m", {}, 'limits[{}] is "1500m"; expected a whole number', id="fractional"),
        pytest.param(
            2, {"requests": 1}, 'requests[{}] is "1"; expected equal to its limit, 2', id="overcommitted"
        ),
        pytest.param(
            None, {"requests": 1}, "limits[{}] is empty; expected the same as requested, 1", id="no limit"
        ),
    ],
)
def test_invalid_container_request_is_rejected(
    resource: str, limit: Any, more: dict[str, int], message: str
) -> None:
    resources: dict[str, Any] = {part: {resource: count} for part, count in more.items()}
    if limit is not None:
        resources["limits"] = {resource: limit}
    manifest = pod_requesting("a")
    manifest["spec"]["containers"][0]["resources"] = resources
    rejection = admit(SubmitManifest(json.dumps(manifest)))
    assert rejection is not None
    result = translate_code("refused", rejection.code, rejection.fields)
    assert message.format(resource) in result


def test_whole_quantity_in_milli_units_is_accepted() -> None:
    assert admit(SubmitManifest(json.dumps(pod_requesting("a", "2000m")))) is None


BAD = [
    pytest.param({"dongle": 1}, 'a name such as "example.com/dongle"', id="no domain"),
    pytest.param({"kubernetes.io/x": 1}, 'a name such as "example.com/dongle"', id="Kubernetes' own"),
    pytest.param({"requests.example.com/x": 1}, 'a name such as "example.com/dongle"', id="a quota's name"),
    pytest.param({GPU: 1}, "how many of those there are is told by gpu", id="the gpu has its own field"),
    pytest.param({f"e.com/{n}": 1 for n in range(9)}, "number of extended .*0 to 8", id="too many kinds"),
    pytest.param({DONGLE: 1_000_001}, "dongle .*0 to 1,000,000", id="too many"),
]


@pytest.mark.parametrize(("extended", "message"), BAD)
def test_invalid_node_capacity_is_rejected(extended: dict[str, int], message: str) -> None:
    for command in (AddNode("c9", extended=extended), SetNodePool("p", 1, extended=extended)):
        rejection = admit(command)
        assert rejection is not None
        assert re.search(message, translate_code("refused", rejection.code, rejection.fields))
    document = to_plain(load_scenario("classroom"))
    next(it for it in document["machines"] if it["node"] == "c6")["extended"] = extended
    with pytest.raises(ScenarioError, match=message):
        scenario_from(document)
