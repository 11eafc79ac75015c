"""InterPodAffinity: worked examples and comparison with a reference that checks every pair of pods."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from app.orchestration.scheduler.framework import Code, CycleState, Hint
from app.orchestration.scheduler.node_info import NodeInfo, PodInfo
from app.orchestration.scheduler.plugins.arguments import ArgumentError
from app.orchestration.scheduler.plugins.inter_pod_affinity import (
    AFFINITY_MISMATCH,
    ANTI_AFFINITY_MISMATCH,
    EXISTING_ANTI_AFFINITY_MISMATCH,
    InterPodAffinity,
    percent_of,
)
from app.orchestration.scheduler.snapshot import Snapshot
from tests.orchestration.scheduler.manifests import filtered, node, pod, scored, selector, snapshot

PLUGIN = InterPodAffinity()
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def term(app: str = "a", key: str = "zone", **fields: Any) -> dict[str, Any]:
    return {"labelSelector": selector(app=app), "topologyKey": key, **fields}


def affinity(together: Any = (), apart: Any = (), prefer: Any = (), avoid: Any = ()) -> dict[str, Any]:
    """Build `spec.affinity` from required terms and weighted preferred terms."""
    weighted = [
        [{"weight": weight, "podAffinityTerm": one} for weight, one in terms] for terms in (prefer, avoid)
    ]
    return {
        "podAffinity": {REQUIRED: list(together), PREFERRED: weighted[0]},
        "podAntiAffinity": {REQUIRED: list(apart), PREFERRED: weighted[1]},
    }


def affinity_pod(app: str = "z", name: str = "p", namespace: str = "default", **terms: Any) -> PodInfo:
    return pod(name, {"app": app}, namespace=namespace, affinity=affinity(**terms))


def two_zones(*on_a: PodInfo, **rest: Any) -> Snapshot:
    """Build a snapshot: na1 (with these pods) and na2 in zone a, nb in zone b, and nx with no zone."""
    nodes = [node("na1", {"zone": "a"}), node("na2", {"zone": "a"}), node("nb", {"zone": "b"}), node("nx")]
    return snapshot(nodes, {"na1": on_a}, **rest)


def feasible_nodes(incoming: PodInfo, snap: Snapshot) -> str:
    return " ".join(name for name, status in filtered(PLUGIN, incoming, snap).items() if status is None)


A = pod("a1", {"app": "a"})
TEAMS = {"default": {"team": "x"}, "other": {"team": "y"}}


@pytest.mark.parametrize(
    ("incoming", "existing", "fits"),
    [
        pytest.param(affinity_pod(together=[term()]), [A], "na1 na2", id="with a, by zone"),
        pytest.param(affinity_pod(together=[term()]), [], "", id="with a, and there is none"),
        pytest.param(
            affinity_pod("a", together=[term()]),
            [],
            "na1 na2 nb",
            id="the first of its group, where a zone is named",
        ),
        pytest.param(affinity_pod("a", together=[term()]), [A], "na1 na2", id="the second of its group"),
        pytest.param(
            affinity_pod("a", together=[term(), term("b")]),
            [],
            "",
            id="no first: it does not match all its own terms",
        ),
        pytest.param(
            affinity_pod(together=[term(), term("b")]), [A], "", id="all terms must match the same pod"
        ),
        pytest.param(affinity_pod(apart=[term()]), [A], "nb nx", id="apart from a, by zone"),
        pytest.param(affinity_pod(apart=[term()]), [], "na1 na2 nb nx", id="anti-affinity without a match"),
        pytest.param(
            pod("p", {"app": "a"}),
            [affinity_pod("b", "e", apart=[term()])],
            "nb nx",
            id="an existing pod stays alone",
        ),
        pytest.param(
            pod("p", {"app": "c"}),
            [affinity_pod("b", "e", apart=[term()])],
            "na1 na2 nb nx",
            id="existing term matches other pods",
        ),
        pytest.param(
            affinity_pod("a", namespace="other", together=[term()]), [A], "na1 na2 nb", id="another namespace"
        ),
        pytest.param(
            affinity_pod(namespace="other", together=[term(namespaces=["default"])]),
            [A],
            "na1 na2",
            id="named",
        ),
        pytest.param(
            affinity_pod(namespace="other", together=[term(namespaceSelector=selector(team="x"))]),
            [A],
            "na1 na2",
            id="selected by label",
        ),
        pytest.param(
            affinity_pod(namespace="other", apart=[term(namespaceSelector={})]),
            [A],
            "nb nx",
            id="all namespaces",
        ),
        pytest.param(
            pod("p", {"app": "a"}, namespace="other"),
            [affinity_pod("b", "e", apart=[term(namespaceSelector=selector(team="y"))])],
            "nb nx",
            id="an existing pod selects the namespace of the incoming one",
        ),
        pytest.param(
            affinity_pod(together=[term(labelSelector=None)]), [A], "", id="missing selector matches nothing"
        ),
        pytest.param(
            affinity_pod(
                "a", apart=[{"topologyKey": "zone", "labelSelector": {}, "matchLabelKeys": ["app"]}]
            ),
            [A, pod("c1", {"app": "c"})],
            "nb nx",
            id="matchLabelKeys: those of the same app",
        ),
        pytest.param(
            affinity_pod(
                "c", apart=[{"topologyKey": "zone", "labelSelector": {}, "matchLabelKeys": ["app"]}]
            ),
            [A],
            "na1 na2 nb nx",
            id="matchLabelKeys: there is none of the same app",
        ),
        pytest.param(
            affinity_pod(
                "c", apart=[{"topologyKey": "zone", "labelSelector": {}, "mismatchLabelKeys": ["app"]}]
            ),
            [A],
            "nb nx",
            id="mismatchLabelKeys: those of other apps",
        ),
    ],
)
def test_required_terms(incoming: PodInfo, existing: list[PodInfo], fits: str) -> None:
    assert feasible_nodes(incoming, two_zones(*existing, namespaces=TEAMS)) == fits


def test_reasons_and_codes() -> None:
    snap = two_zones(A, affinity_pod("b", "e", apart=[term("q")]))
    for incoming, code, reason in (
        (affinity_pod(together=[term("nobody")]), Code.UNRESOLVABLE, AFFINITY_MISMATCH),
        (affinity_pod(apart=[term()]), Code.UNSCHEDULABLE, ANTI_AFFINITY_MISMATCH),
        (pod("p", {"app": "q"}), Code.UNSCHEDULABLE, EXISTING_ANTI_AFFINITY_MISMATCH),
    ):
        status = filtered(PLUGIN, incoming, snap)["na2"]
        assert status is not None
        assert (status.code, status.reasons) == (code, (reason,))


@pytest.mark.parametrize(
    ("incoming", "existing", "args", "scores"),
    [
        pytest.param(affinity_pod(prefer=[(5, term())]), [A], {}, (100, 100, 0, 0), id="preferred affinity"),
        pytest.param(
            affinity_pod(avoid=[(5, term())]), [A], {}, (0, 0, 100, 100), id="preferred anti-affinity"
        ),
        pytest.param(affinity_pod(prefer=[(5, term("q"))]), [A], {}, None, id="no matching pod: skipped"),
        pytest.param(
            pod("p", {"app": "a"}),
            [affinity_pod("b", "e", prefer=[(2, term())])],
            {},
            (100, 100, 0, 0),
            id="existing pod's preferred affinity",
        ),
        pytest.param(
            pod("p", {"app": "a"}),
            [affinity_pod("b", "e", avoid=[(2, term())])],
            {},
            (0, 0, 100, 100),
            id="existing pod's preferred anti-affinity",
        ),
        pytest.param(
            pod("p", {"app": "a"}),
            [affinity_pod("b", "e", together=[term()])],
            {},
            (100, 100, 0, 0),
            id="required",
        ),
        pytest.param(
            pod("p", {"app": "a"}),
            [affinity_pod("b", "e", together=[term()])],
            {"hardPodAffinityWeight": 0},
            None,
            id="required, weight 0",
        ),
        pytest.param(
            pod("p", {"app": "a"}),
            [affinity_pod("b", "e", prefer=[(2, term())])],
            {"ignorePreferredTermsOfExistingPods": True},
            None,
            id="existing pods' preferences ignored",
        ),
        pytest.param(
            affinity_pod("a", prefer=[(2, term("b"))]),
            [affinity_pod("b", "e", avoid=[(3, term())])],
            {"ignorePreferredTermsOfExistingPods": True},
            (0, 0, 100, 100),
            id="not ignored if the pod has preferences: 2 - 3",
        ),
    ],
)
def test_preferred_terms(
    incoming: PodInfo, existing: list[PodInfo], args: dict[str, Any], scores: Any
) -> None:
    found = scored(InterPodAffinity(args), incoming, two_zones(*existing), ["na1", "na2", "nb", "nx"])
    assert (found and tuple(found.values())) == scores


@pytest.mark.parametrize(
    ("args", "field"),
    [
        ({"hardPodAffinityWeight": -1}, "hardPodAffinityWeight"),
        ({"hardPodAffinityWeight": 101}, "hardPodAffinityWeight"),
        ({"hardPodAffinityWeight": True}, "hardPodAffinityWeight"),
        ({"ignorePreferredTermsOfExistingPods": 1}, "ignorePreferredTermsOfExistingPods"),
        ({"weight": 1}, "weight"),
    ],
)
def test_invalid_arguments_are_rejected(args: dict[str, Any], field: str) -> None:
    with pytest.raises(ArgumentError) as problem:
        InterPodAffinity(args)
    assert problem.value.field == field


def test_small_percentages_match_double_precision() -> None:
    for whole in range(1, 700):
        for part in range(whole + 1):
            assert percent_of(part, whole) == int(100.0 * (part / whole)), f"{part} of {whole}"


@pytest.mark.slow
@given(st.integers(1, 10**12), st.data())
def test_random_percentages_match_double_precision(whole: int, data: st.DataObject) -> None:
    part = data.draw(st.integers(0, whole))
    assert percent_of(part, whole) == int(100.0 * (part / whole))


# --- Pairwise reference ---


def same_domain(one: NodeInfo, other: NodeInfo, key: str) -> bool:
    return key in one.labels and one.labels[key] == other.labels.get(key)


def matches(one: Any, other: PodInfo) -> bool:
    return other.namespace in one.namespaces and one.selector.matches(other.labels)


def reference(incoming: PodInfo, snap: Snapshot, existing: NodeInfo) -> str:
    """Return the reason for the first rule that the node violates, or ""."""
    running = [(other, host) for host in snap.nodes for other in host.pods.values()]
    terms = incoming.required_affinity
    matching_nodes = [host for other, host in running if all(matches(one, other) for one in terms)]
    if any(one.topology_key not in existing.labels for one in terms):
        return AFFINITY_MISMATCH
    if not all(
        any(same_domain(existing, host, one.topology_key) for host in matching_nodes) for one in terms
    ):
        nowhere = not any(one.topology_key in host.labels for one in terms for host in matching_nodes)
        if not (nowhere and all(matches(one, incoming) for one in terms)):
            return AFFINITY_MISMATCH
    if any(
        matches(one, other) and same_domain(existing, host, one.topology_key)
        for one in incoming.required_anti_affinity
        for other, host in running
    ):
        return ANTI_AFFINITY_MISMATCH
    if any(
        matches(one, incoming) and same_domain(existing, host, one.topology_key)
        for other, host in running
        for one in other.required_anti_affinity
    ):
        return EXISTING_ANTI_AFFINITY_MISMATCH
    return ""


def reference_raw(incoming: PodInfo, snap: Snapshot, existing: NodeInfo) -> int:
    total = 0
    for host in snap.nodes:
        for other in host.pods.values():
            pairs = [(1, incoming.preferred_affinity, other), (-1, incoming.preferred_anti_affinity, other)]
            pairs += [(1, other.preferred_affinity, incoming), (-1, other.preferred_anti_affinity, incoming)]
            for sign, terms, target in pairs:
                for one in terms:
                    if matches(one.term, target) and same_domain(existing, host, one.term.topology_key):
                        total += sign * one.weight
            for required in other.required_affinity:
                if matches(required, incoming) and same_domain(existing, host, required.topology_key):
                    total += 1
    return total


labels = st.fixed_dictionaries({}, optional={"zone": st.sampled_from("ab"), "host": st.sampled_from("xyz")})
apps, keys = st.sampled_from("abc"), st.sampled_from(["zone", "host"])
terms = st.lists(st.builds(term, apps, keys), max_size=2)
weighted = st.lists(st.tuples(st.integers(1, 100), st.builds(term, apps, keys)), max_size=2)
affinities = st.fixed_dictionaries(
    {}, optional={"together": terms, "apart": terms, "prefer": weighted, "avoid": weighted}
)
running_pods = st.lists(st.tuples(st.integers(0, 4), apps, affinities), max_size=6)


def populated(node_labels: list[dict[str, str]], running: list[tuple[int, str, dict[str, Any]]]) -> Snapshot:
    nodes = [node(f"n{i}", given_labels) for i, given_labels in enumerate(node_labels)]
    for number, (host, app, requests) in enumerate(running):
        nodes[host % len(nodes)].add(affinity_pod(app, f"r{number}", **requests))
    return Snapshot(nodes)


@pytest.mark.slow
@given(st.lists(labels, min_size=1, max_size=4), running_pods, apps, affinities)
def test_filter_and_score_match_the_reference(node_labels, running, app, requests) -> None:
    snap, incoming = populated(node_labels, running), affinity_pod(app, **requests)
    for name, status in filtered(PLUGIN, incoming, snap).items():
        assert (status.reasons[0] if status else "") == reference(incoming, snap, snap.by_name[name])
    raws = {one.name: reference_raw(incoming, snap, one) for one in snap.nodes}
    low, high = min(raws.values()), max(raws.values())
    found = scored(PLUGIN, incoming, snap) or dict.fromkeys(raws, 0)
    for name, raw in raws.items():
        assert found[name] == (int(100.0 * ((raw - low) / (high - low))) if high > low else 0)


@pytest.mark.slow
@given(st.lists(labels, min_size=1, max_size=4), running_pods, apps, affinities)
def test_remove_pod_matches_a_snapshot_without_the_pod(node_labels, running, app, requests) -> None:
    snap, incoming = populated(node_labels, running), affinity_pod(app, **requests)
    state = CycleState()
    _, pre_status = PLUGIN.pre_filter(state, incoming, snap)
    if pre_status is not None:
        return  # The plugin skipped: no pod has terms that a removal could affect.
    for one in snap.nodes:
        copy, dry = state.clone(), one.clone()
        for other in list(one.pods.values()):
            dry.remove(other.key)
            PLUGIN.remove_pod(copy, incoming, other, dry)
        bare = Snapshot(dry if other is one else other for other in snap.nodes)
        for existing in bare.nodes:
            status = PLUGIN.filter(copy, incoming, existing)
            assert (status.reasons[0] if status else "") == reference(incoming, bare, existing)


def test_removing_last_matching_pod_allows_self_affinity_anywhere() -> None:
    snap, incoming = two_zones(A), affinity_pod("a", together=[term()])
    state = CycleState()
    PLUGIN.pre_filter(state, incoming, snap)
    elsewhere = snap.by_name["nb"]
    assert PLUGIN.filter(state, incoming, elsewhere) is not None
    existing = snap.by_name["na1"].clone()
    existing.remove(A.key)
    PLUGIN.remove_pod(state, incoming, A, existing)
    assert PLUGIN.filter(state, incoming, elsewhere) is None
    existing.add(A)
    PLUGIN.add_pod(state, incoming, A, existing)
    assert PLUGIN.filter(state, incoming, elsewhere) is not None


# --- Queueing hints ---


def hint_of(kind: str) -> Any:
    return next(event.hint for event in PLUGIN.events() if event.kind == kind and event.hint)


@pytest.mark.parametrize(
    ("incoming", "old", "new", "hint"),
    [
        pytest.param(affinity_pod(together=[term()]), None, A, Hint.QUEUE, id="affinity match added"),
        pytest.param(
            affinity_pod(together=[term()]), None, pod("b", {"app": "b"}), Hint.SKIP, id="unrelated pod added"
        ),
        pytest.param(
            affinity_pod("a", together=[term()]),
            A,
            None,
            Hint.QUEUE,
            id="last self-affinity match deleted",
        ),
        pytest.param(affinity_pod(together=[term()]), A, None, Hint.SKIP, id="affinity match deleted"),
        pytest.param(affinity_pod(apart=[term()]), A, None, Hint.QUEUE, id="anti-affinity match deleted"),
        pytest.param(
            affinity_pod(apart=[term()]),
            A,
            pod("a1", {"app": "b"}),
            Hint.QUEUE,
            id="anti-affinity match relabelled",
        ),
        pytest.param(affinity_pod(apart=[term()]), None, A, Hint.SKIP, id="anti-affinity match added"),
        pytest.param(
            pod("p", {"app": "a"}),
            affinity_pod("b", "e", apart=[term()]),
            None,
            Hint.QUEUE,
            id="pod with matching anti-affinity deleted",
        ),
        pytest.param(
            pod("p", {"app": "c"}),
            affinity_pod("b", "e", apart=[term()]),
            None,
            Hint.SKIP,
            id="pod with unrelated anti-affinity deleted",
        ),
    ],
)
def test_pod_event_hints(incoming: PodInfo, old: PodInfo | None, new: PodInfo | None, hint: Hint) -> None:
    assert hint_of("AssignedPod")(incoming, old, new) is hint


@pytest.mark.parametrize(
    ("incoming", "old", "new", "hint"),
    [
        pytest.param(
            affinity_pod(together=[term()]),
            None,
            node("n", {"zone": "a"}),
            Hint.QUEUE,
            id="a node with the key",
        ),
        pytest.param(affinity_pod(together=[term()]), None, node("n"), Hint.SKIP, id="one without"),
        pytest.param(
            affinity_pod(apart=[term()]), None, node("n"), Hint.QUEUE, id="anti-affinity needs no key"
        ),
        pytest.param(
            affinity_pod(apart=[term()]),
            node("n", {"zone": "a"}),
            node("n", {"zone": "b"}),
            Hint.QUEUE,
            id="it moved",
        ),
        pytest.param(
            affinity_pod(apart=[term()]),
            node("n", {"zone": "a"}),
            node("n", {"zone": "a", "x": "y"}),
            Hint.SKIP,
            id="another label",
        ),
        pytest.param(
            affinity_pod(apart=[term()]),
            node("n", {"x": "y"}),
            node("n", {"zone": "a"}),
            Hint.SKIP,
            id="anti-affinity, zone label added",
        ),
        pytest.param(
            affinity_pod(apart=[term()]),
            node("n", {"zone": "a"}),
            node("n", {"x": "y"}),
            Hint.QUEUE,
            id="anti-affinity, it left its zone",
        ),
        pytest.param(
            affinity_pod(together=[term()]),
            node("n", {"x": "y"}),
            node("n", {"zone": "a"}),
            Hint.QUEUE,
            id="affinity, zone label added",
        ),
        pytest.param(
            affinity_pod(together=[term()], apart=[term()]),
            node("n", {"zone": "a"}),
            node("n"),
            Hint.QUEUE,
            id="both, zone label removed",
        ),
        pytest.param(
            affinity_pod(together=[term()]),
            node("n", {"x": "a"}),
            node("n", {"x": "b"}),
            Hint.SKIP,
            id="affinity, unrelated label",
        ),
    ],
)
def test_node_event_hints(incoming: PodInfo, old: NodeInfo | None, new: NodeInfo, hint: Hint) -> None:
    assert hint_of("Node")(incoming, old, new) is hint
