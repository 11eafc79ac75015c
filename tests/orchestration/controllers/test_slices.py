"""EndpointSlice reconciliation: endpoints stay in their slices, and slices that change anyway are filled first.

Based on kubernetes/kubernetes, staging/src/k8s.io/endpointslice/reconciler_test.go.
"""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from app.orchestration.controllers.slices import Ports, plan_changes
from app.orchestration.objects.meta import ObjectMeta, ObjectReference
from app.orchestration.objects.service import Endpoint, EndpointConditions, EndpointPort, EndpointSlice
from app.orchestration.protocol.commands import DeletePod
from tests.orchestration.apply import apply, cluster_of

HTTP: Ports = (EndpointPort(80, "http"),)
HTTPS: Ports = (EndpointPort(443, "https"),)
LABELS = {"kubernetes.io/service-name": "web"}


def endpoint(name: str, ready: bool = True) -> Endpoint:
    return Endpoint((name,), EndpointConditions(ready), ObjectReference("Pod", name, "default", f"u-{name}"))


def slices(text: str, ports: Ports = HTTP) -> list[EndpointSlice]:
    """Build slices from shorthand: "ab cd" is s0 with endpoints a and b, and s1 with c and d."""
    return [
        EndpointSlice(
            ObjectMeta(f"s{number}", "default", labels=LABELS),
            "FQDN",
            () if members == "-" else tuple(map(endpoint, members)),
            ports,
        )
        for number, members in enumerate(text.split())
    ]


def letters(members: tuple[Endpoint, ...]) -> str:
    return "".join(it.addresses[0] for it in members) or "-"


@pytest.mark.parametrize(
    ("existing", "desired", "created", "updated", "deleted"),
    [
        pytest.param("", "abcde", "abcd e", "", "", id="from nothing"),
        pytest.param("abcd e", "abcde", "", "", "", id="nothing changes"),
        pytest.param("abcd efg", "acdefg", "", "s0=acd", "", id="removal moves no other endpoint"),
        pytest.param("abcd efg", "acdefgh", "", "s0=acdh", "", id="a changed slice is filled up"),
        pytest.param("abcd efg h", "abcdefghi", "", "s1=efgi", "", id="else the one that is fullest then"),
        pytest.param(
            "abc ef g", "abcefgij", "", "s1=efij", "", id="only a slice that fits all new endpoints"
        ),
        pytest.param("abc efg", "abcefgij", "ij", "", "", id="no slice fits all: a new one is created"),
        pytest.param("ab cd", "abcdefghi", "efgh", "s0=abi", "", id="a whole slice more, and the rest"),
        pytest.param(
            "ab cde fg", "acdfg" + "hi", "", "s1=cdhi s0=a", "", id="the fullest of the changed first"
        ),
        pytest.param("ab c", "ab", "", "", "s1", id="an empty slice is deleted"),
        pytest.param("ab c", "abd", "", "s0=abd", "s1", id="a slice being deleted is not filled"),
        pytest.param("abcd e", "abcdf", "", "s1=f", "", id="it becomes the new one where one is needed"),
        pytest.param("a", "", "", "s0=-", "", id="nothing is left: an empty one without ports"),
    ],
)
def test_endpoint_placement(existing: str, desired: str, created: str, updated: str, deleted: str) -> None:
    result = plan_changes(
        slices(existing), {HTTP: list(map(endpoint, desired))} if desired else {}, LABELS, 4
    )
    assert " ".join(letters(members) for members, _ in result.create) == created
    actual = sorted(f"{it.metadata.name}={letters(it.endpoints)}" for it in result.update)
    assert actual == sorted(updated.split())
    assert " ".join(it.metadata.name for it in result.delete) == deleted


def test_changed_endpoint_is_updated_in_place() -> None:
    result = plan_changes(slices("ab cd"), {HTTP: [endpoint(it, it != "c") for it in "abcd"]}, LABELS, 4)
    assert (result.create, result.delete) == ([], [])
    assert [(it.metadata.name, letters(it.endpoints)) for it in result.update] == [("s1", "cd")]
    assert [it.conditions.ready for it in result.update[0].endpoints] == [False, True]


def test_slice_is_reused_when_ports_change() -> None:
    result = plan_changes(slices("ab"), {HTTPS: [endpoint("a"), endpoint("b")]}, LABELS, 4)
    assert (result.create, result.delete) == ([], [])
    assert [(it.metadata.name, it.ports) for it in result.update] == [("s0", HTTPS)]


def test_slices_inherit_service_labels() -> None:
    labels = {**LABELS, "tier": "front"}
    result = plan_changes(slices("ab"), {HTTP: [endpoint("a"), endpoint("b")]}, labels, 4)
    assert [it.metadata.labels for it in result.update] == [labels]


def test_empty_slice_is_unchanged() -> None:
    empty = [replace(it, ports=()) for it in slices("-")]
    result = plan_changes(empty, {}, LABELS, 4)
    assert (result.create, result.update, result.delete) == ([], [], [])


@pytest.mark.slow
def test_pod_deletion_does_not_move_other_endpoints() -> None:
    """With 120 pods in two slices, deleting one pod moves no other endpoint."""
    template = {
        "metadata": {"labels": {"app": "web"}},
        "spec": {"containers": [{"name": "main", "image": "w"}]},
    }
    spec = {"replicas": 120, "selector": {"matchLabels": {"app": "web"}}, "template": template}
    service = {"selector": {"app": "web"}, "ports": [{"port": 80}]}
    cluster = cluster_of()
    apply(
        cluster,
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec},
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": service},
    )
    cluster.run(12)

    def slice_by_pod() -> dict[str, str]:
        return {
            it.target_ref.name: one.metadata.name
            for one in cluster.store.objects["EndpointSlice"].values()
            for it in one.endpoints
        }

    before = slice_by_pod()
    assert len(before) == 120
    assert len({*before.values()}) == 2
    cluster.submit(DeletePod(min(before)))
    cluster.run(12)
    after = slice_by_pod()
    assert len(after) == 120
    assert {name: slice_name for name, slice_name in before.items() if after.get(name) != slice_name} == {
        min(before): before[min(before)]
    }
