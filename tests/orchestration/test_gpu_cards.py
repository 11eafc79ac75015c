"""GPU allocation: a fractional request uses one card, and whole requests need empty cards."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from app.orchestration.kubelet.capacity import Capacity
from app.orchestration.objects.gpu_cards import (
    CARD,
    GPU_INDEX,
    UNKNOWN,
    best_card,
    card_in,
    free_per_card,
    largest_request,
)
from app.orchestration.objects.quantity import GPU
from app.orchestration.scheduler.node_info import NodeInfo, pod_info
from app.vocabulary.commands import ReplayTrace
from tests.orchestration.apply import apply, pods
from tests.orchestration.harness import Cluster

NONE = UNKNOWN


@pytest.mark.parametrize(
    ("claims", "free", "max_usable"),
    [
        pytest.param([], [1000, 1000, 1000], 3000, id="no claims"),
        pytest.param([(0, 300), (1, 600)], [700, 400, 1000], 1700, id="two shares on different cards"),
        pytest.param([(0, 600), (0, 400)], [0, 1000, 1000], 2000, id="two shares that fill a card"),
        pytest.param([(NONE, 2000)], [1000, 0, 0], 1000, id="whole ones take the last cards"),
        pytest.param([(NONE, 1000), (2, 100)], [1000, 0, 900], 1900, id="whole ones take empty cards"),
        pytest.param([(0, 500), (1, 500), (2, 500)], [500, 500, 500], 500, id="half of everything: a half at most"),
        pytest.param([(1, 300), (NONE, 500)], [1000, 200, 1000], 2200, id="a share without a card goes where it fits"),
        pytest.param([(9, 500)], [500, 1000, 1000], 2500, id="a card that the node does not have"),
        pytest.param([(0, 1500)], [500, 1000, 0], 1500, id="a whole one and a half"),
    ],
)  # fmt: skip
def test_free_capacity_per_card(claims: list[tuple[int, int]], free: list[int], max_usable: int) -> None:
    assert (free_per_card(3000, claims), largest_request(free)) == (free, max_usable)


@given(st.lists(st.integers(0, CARD), max_size=4), st.integers(1, 4 * CARD))
def test_request_fits_exactly_when_within_usable_capacity(free: list[int], requested: int) -> None:
    """Compare with trying every card for the fractional part."""
    whole, share = divmod(requested, CARD)
    left = [[*free]] if not share else []
    for card, rest in enumerate(free):
        if share and rest >= share:
            left.append([*free[:card], rest - share, *free[card + 1 :]])
    assert (requested <= largest_request(free)) == any(cards.count(CARD) >= whole for cards in left)


@pytest.mark.parametrize(
    ("free", "share", "card"),
    [
        pytest.param([1000, 700, 500], 400, 2, id="the fullest card that fits"),
        pytest.param([1000, 700, 300], 400, 1, id="not a fuller one without"),
        pytest.param([200, 1000, 1000], 400, 1, id="the first of equal ones"),
        pytest.param([200, 300], 400, NONE, id="no card fits"),
    ],
)
def test_best_fit_card(free: list[int], share: int, card: int) -> None:
    assert best_card(free, share) == card


@pytest.mark.parametrize(
    ("text", "card"), [("0", 0), ("12", 12), ("", NONE), ("2-3", NONE), ("-1", NONE), ("²", NONE)]
)
def test_a_card_is_read_from_the_annotation(text: str, card: int) -> None:
    assert card_in({GPU_INDEX: text}) == card


def cluster_with(*shares: int) -> Cluster:
    """Create a cluster with one two-GPU node and submit pods in order, requesting these amounts of milli-GPU."""
    cluster = Cluster({"g1": Capacity(64_000, 65_536, 2), "c1": Capacity(64_000, 65_536)})
    cluster.run(2)
    arrivals = tuple((f"p{n}", n * 100_000, 100, 128, share, 60_000_000) for n, share in enumerate(shares))
    cluster.submit(ReplayTrace(arrivals, 1_000_000, 1))
    cluster.run(5)
    return cluster


def cards(cluster: Cluster) -> dict[str, str]:
    return {
        pod.metadata.name: pod.metadata.annotations.get(GPU_INDEX, "") if pod.spec.node_name else "waits"
        for pod in pods(cluster)
    }


@pytest.mark.parametrize(
    ("shares", "expected"),
    [
        pytest.param((600, 600, 600), ["0", "1", "waits"], id="three times 600 are not two cards, though 1,800 are less"),
        pytest.param((300, 1000, 700, 100), ["0", "", "0", "waits"], id="a share joins a share, a whole one stays alone"),
        pytest.param((500, 500, 2000), ["0", "0", "waits"], id="two whole ones need two empty cards"),
        pytest.param((600, 500, 1000), ["0", "1", "waits"], id="no card is empty"),
        pytest.param((0, 2000), ["", ""], id="as Kubernetes counts them"),
    ],
)  # fmt: skip
def test_trace_pods_are_assigned_to_cards(shares: tuple[int, ...], expected: list[str]) -> None:
    cluster = cluster_with(*shares)
    assert list(cards(cluster).values()) == expected
    for pod in pods(cluster):
        if not pod.spec.node_name:
            assert (
                "0/2 nodes are available: 2 Insufficient nvidia.com/gpu." in pod.status.conditions[0].message
            )


def test_kubelet_rejects_whole_gpu_without_an_empty_card() -> None:
    """The two cards have about half free each, but neither is empty."""
    cluster = cluster_with(600, 500)
    resources = {"limits": {GPU: 1}}
    spec = {"nodeName": "g1", "containers": [{"name": "main", "image": "x", "resources": resources}]}
    apply(cluster, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "forced"}, "spec": spec})
    cluster.run(3)
    status = cluster.store.pods["default/forced"].status
    assert (status.phase, status.reason) == ("Failed", "OutOfnvidia.com/gpu")


def test_card_assignment_survives_leader_change() -> None:
    """Without the first pod, recomputing would choose a different card than the recorded one."""
    cluster = cluster_with(900, 300)
    assert cards(cluster) == {"p0": "0", "p1": "1"}
    node = NodeInfo(cluster.store.nodes["g1"])
    node.add(pod_info(cluster.store.pods["default/p1"]))
    assert node.cards() == [1000, 700]
