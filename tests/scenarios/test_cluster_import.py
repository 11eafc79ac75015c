"""Importing `kubectl get ... -A -o yaml` output creates a run with the same placement."""

from __future__ import annotations

import json
import re
from collections.abc import Callable

import pytest
import yaml

from app.orchestration.protocol.commands import Drain, Uncordon
from app.scenarios import ScenarioError, load_scenario
from app.scenarios.cluster_import.dump import DUMP_COMMAND, Dump
from app.vocabulary.ids import SECOND
from app.world.world import World
from tests.scenarios.kubectl_dump import cluster, dump_yaml, node
from tests.scenarios.small_clusters import imported, started


def running(world: World) -> dict[str, str]:
    """Map each running pod to its node."""
    pods = world.view()["Pod"].items()
    return {
        name.removeprefix("shop/"): pod["spec"]["nodeName"][-1]
        for name, pod in pods
        if pod["status"]["phase"] == "Running"
    }


def test_pods_keep_their_nodes_and_owners():
    world = started(dump_yaml())
    assert running(world) == {
        "web-5d9c7b8f6-aa1bb": "0", "web-5d9c7b8f6-cc2dd": "0", "db-0": "1", "agent-0": "0", "agent-1": "1", "agent-2": "2",
    }  # fmt: skip
    view = world.view()
    owners = {pod["metadata"]["ownerReferences"][0]["name"] for pod in view["Pod"].values()}
    assert owners == {"web-5d9c7b8f6", "db", "agent"}
    assert view["ReplicaSet"]["shop/web-5d9c7b8f6"]["metadata"]["ownerReferences"][0]["name"] == "web"
    assert view["PersistentVolumeClaim"]["shop/data-db-0"]["status"]["phase"] == "Bound"


@pytest.mark.slow
def test_imported_node_can_be_drained():
    world = started(dump_yaml())
    world.take(Uncordon("gke-shop-pool-1-2"))
    world.take(Drain("gke-shop-pool-1-0"))
    world.advance(60 * SECOND)
    pods = running(world)
    assert [name for name, where in pods.items() if where == "0"] == ["agent-0"]
    assert sorted(where for name, where in pods.items() if name.startswith("web-")) == ["2", "2"], (
        "1 is for databases"
    )


def test_nodes_keep_their_attributes():
    first = imported(dump_yaml()).machines[0]
    assert (first.node, first.zone, first.cpu_milli, first.memory_mib) == (
        "gke-shop-pool-1-0",
        "europe-west1-b",
        3920,
        13269,
    )
    assert first.labels["team"] == "shop"
    assert first.labels["node.kubernetes.io/instance-type"] == "e2-standard-4"
    nodes = started(dump_yaml()).view()["Node"]
    assert [name for name, node in nodes.items() if node["spec"].get("unschedulable")] == [
        "gke-shop-pool-1-2"
    ]
    assert nodes["gke-shop-pool-1-1"]["spec"]["taints"] == [
        {"key": "dedicated", "value": "db", "effect": "NoSchedule"}
    ]


def test_storage_nodes_use_imported_zones():
    scenario = imported(dump_yaml()).scenario(load_scenario("datacenter"))
    assert scenario.zones() == ("europe-west1-b", "europe-west1-c", "europe-west1-d")


def test_skipped_objects_are_reported():
    assert imported(dump_yaml()).left_out == (
        "Pod: it has ended", "ReplicaSet: it belongs to an older revision", "Job: it has ended",
    )  # fmt: skip


def test_secret_values_are_not_kept():
    assert "aHVudGVyMg==" in dump_yaml()
    assert "aHVudGVyMg==" not in Dump(dump_yaml()).text()
    assert "aHVudGVyMg==" not in "".join(imported(dump_yaml()).batches)


def cluster_info(encode: Callable[[object], str], separator: str) -> str:
    """Return one list for each kind, whose items have no kind, with container logs in between."""
    log = '\n==== START logs for container a ====\n{"kind": [\x1b\n==== END logs for container a ====\n'
    lists: dict[tuple[str, str], list[object]] = {}
    for one in cluster():
        lists.setdefault((one.pop("apiVersion"), one.pop("kind")), []).append(one)
    return separator.join(
        encode({"kind": f"{kind}List", "apiVersion": version, "items": items}) + log
        for (version, kind), items in lists.items()
    )


def separate_documents() -> str:
    return "\n---\n".join(yaml.safe_dump(one) for one in cluster())


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        pytest.param(json.dumps({"apiVersion": "v1", "kind": "List", "items": cluster()}), id="JSON"),
        pytest.param(cluster_info(json.dumps, "\n"), id="cluster-info dump"),
        pytest.param(cluster_info(yaml.safe_dump, "---\n"), id="cluster-info dump -o yaml"),
        pytest.param(separate_documents(), id="several documents"),
        pytest.param(dump_yaml() + "\n---\n" + separate_documents(), id="files that hold the same objects"),
        pytest.param(Dump(dump_yaml()).text(), id="as the command line sends it"),
        pytest.param("\ufeff" + dump_yaml().replace("\n", "\r\n"), id="as Windows saves it"),
    ],
)
def test_all_dump_formats_import_identically(text):
    assert imported(text).machines == imported(dump_yaml()).machines
    assert started(text).view()["Pod"].keys() == started(dump_yaml()).view()["Pod"].keys()
    assert imported(text).counts == imported(dump_yaml()).counts


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("kind: [", "Line 1: invalid YAML: did not find expected node content."),
        (
            "",
            f"This file contains no Node. To export a cluster, run: {DUMP_COMMAND}",
        ),
        (
            yaml.safe_dump(cluster()[5]),
            f"This file contains no Node. To export a cluster, run: {DUMP_COMMAND}",
        ),
        (
            dump_yaml().partition("\nkind: List")[0],
            "This file is truncated: kubectl prints `kind: List` last, and it is missing.",
        ),
        (
            yaml.safe_dump({**node(1), "metadata": {"name": "a b"}}),
            'No Node in this file can be imported. Node: metadata.name is "a b"; expected lower-case letters, digits,',
        ),
        pytest.param("[" * 100_000, "it is nested too deeply", id="deep"),
        pytest.param("&a [*a, *a]", "its aliases expand to too many values", id="recursive"),
        ("kind: Node\n\tx: 1\n", "Line 2: invalid YAML: it is indented with a tab; YAML allows only spaces."),
    ],
)
def test_invalid_dump_is_rejected(text, message):
    with pytest.raises(ScenarioError, match=re.escape(message)):
        imported(text)
