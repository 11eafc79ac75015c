"""Conditions and symbols on small hand-built cluster states."""

from __future__ import annotations

from typing import Any

import pytest

from app.checking.verdict import INVALID, Verdict
from app.teaching.script.conditions import check_names, compile_conditions, first_mismatch
from app.teaching.script.errors import ScriptError
from app.teaching.script.queries import JOB_LABEL
from app.teaching.script.scene import Scene
from app.teaching.script.symbols import resolve

ZONES = {"s1": "a", "s2": "a", "s3": "b", "s4": "c", "s5": "c", "c1": "a", "c2": "b", "c5": "c"}
VOTERS = ["s1", "s2", "s3", "s4", "s5"]
PROGRESSING = {"type": "Progressing", "status": "False", "reason": "ProgressDeadlineExceeded"}
SHOP = {"of": "Deployment/default/shop"}


def pod(job: str, node: str, **metadata: Any) -> dict[str, Any]:
    labels = {JOB_LABEL: job}
    return {
        "metadata": {"labels": labels, **metadata},
        "spec": {"nodeName": node},
        "status": {"phase": "Running"},
    }


@pytest.fixture
def scene() -> Scene:
    container = ["default/hello-0", 0, 1, "hello", 0]
    memory: dict[str, Any] = {node: {"role": "follower", "leader": "s4", "applied": 9} for node in VOTERS}
    memory["s4"] = {"role": "leader", "leader": "s4", "applied": 10}
    memory |= {"c1": {"running": [container]}, "c2": {"running": []}, "c5": {"running": [container] * 2}}
    messages = {"Scale-down: removing n1": 5, "node removed": 9, "Scale-down: removing n2": 7}
    return Scene({
        "node": {node: {"zone": zone, "state": "up"} for node, zone in ZONES.items()},
        "configuration": {"current": {"q1": 3, "q2": 3, "members": VOTERS}, "next": {"members": VOTERS[:3]}},
        "tally": {"leadership": {"leader": "s4"}},
        "memory": memory,
        "Job": {"default/hello": {}},
        "Pod": {"default/p": pod("hello", "c1"), "q": pod("hello", "c5", deletionTimestamp=5), "r": pod("other", "c5")},
        "Deployment": {"default/shop": {"status": {"availableReplicas": 3, "conditions": [PROGRESSING]}}},
        "Event": {text: {"reason": "ScaleDown", "message": text, "lastTimestamp": at} for text, at in messages.items()},
    })  # fmt: skip


def holds(conditions: dict[str, Any], scene: Scene) -> bool:
    check_names(conditions)
    return first_mismatch(compile_conditions(conditions, scene), scene) is None


@pytest.mark.parametrize(
    ("conditions", "expected"),
    [
        ({"leader": True}, True),
        ({"leader": False}, False),
        ({"leader": "s4"}, True),
        ({"leader_other_than": "s4"}, False),
        ({"leader_other_than": "s2"}, True),
        ({"nobody_leads": True}, False),
        ({"no_longer_leads": "s4"}, False),
        ({"no_longer_leads": "s1"}, True),
        ({"no_longer_leads": "s1,s4"}, False),
        ({"all_up": True, "whole_network": True, "same_ballot": True}, True),
        ({"leader": True, "down": "s4"}, False),
        ({"voters": 5}, True),
        ({"voters": 3}, False),
        ({"empty": "c2"}, True),
        ({"empty": "c1,c2"}, False),
        ({"empty": "c2, c5"}, False),
        ({"empty": ["c2", "c1"]}, False),
        ({"running_at_least": 3, "job": "hello"}, True),
        ({"running_at_most": 2, "job": "hello"}, False),
        ({"running_at_most": 0, "job": "other"}, True),
        ({"pods_running_at_least": 3}, True),
        ({"on_each_node": 1}, False),
        ({"job_exists": "hello"}, True),
        ({"job_exists": "other"}, False),
        ({"no_pods_on": "c1", "job": "hello"}, False),
        ({"no_pods_on": "c5", "job": "hello"}, True),
        ({**SHOP, "status": "availableReplicas >= 3"}, True),
        ({**SHOP, "status": "availableReplicas >= 4"}, False),
        ({**SHOP, "status": "availableReplicas <= 2"}, False),
        ({**SHOP, "status": "updatedReplicas <= 0"}, True),
        ({"of": "Deployment/default/other", "status": "updatedReplicas <= 0"}, False),
        ({"of": "Pod/default/p", "status": "phase = Running"}, True),
        ({"of": "Pod/default/p", "status": "phase >= 1"}, False),
        ({**SHOP, "condition": "Progressing=False"}, True),
        ({**SHOP, "condition": "Progressing=ProgressDeadlineExceeded"}, True),
        ({**SHOP, "condition": "Available=True"}, False),
        ({**SHOP, "unless": {"status": "availableReplicas >= 4"}}, True),
        ({"event": "ScaleDown/Scale-down"}, True),
        ({"event": "Preempted"}, False),
    ],
    ids=str,
)
def test_condition(scene: Scene, conditions: dict[str, Any], expected: bool) -> None:
    assert holds(conditions, scene) == expected


@pytest.fixture
def election(scene: Scene) -> Scene:
    """s2 campaigns with ballot 3.s2, which s3 has promised. s1 is an earlier candidate."""
    for node, ballot in {"s1": [2, "s1"], "s2": [3, "s2"], "s3": [3, "s2"]}.items():
        scene.state["node"][node]["promised"] = ballot
    scene.state["memory"]["s1"] = {"role": "candidate", "ballot": [2, "s1"]}
    scene.state["memory"]["s2"] = {"role": "candidate", "ballot": [3, "s2"]}
    scene.state["vote"] = {
        f"{slot}/{node}": {"slot": slot, "node": node, "ballot": ballot, "value": [["put", "x", value]]}
        for slot, node, ballot, value in [
            (9, "s1", [1, "s4"], "a"),
            (10, "s1", [2, "s1"], "b"),
            (9, "s3", [1, "s4"], "a"),
        ]
    }
    scene.state["message"] = {"7": {"kind": "promise", "src": "s3", "dst": "s2"}}
    report = {"reported": [{"slot": 9, "value": [["put", "x", "a"]]}]}
    scene.state["reply"] = {"6": report, "7": report}
    return scene


@pytest.mark.parametrize(
    ("conditions", "expected"),
    [
        ({"role": "candidate", "of": "s1"}, True),
        ({"role": "candidate", "of": "s3"}, False),
        ({"term": 3, "of": "s3"}, True),
        ({"term": 3, "of": "s1"}, False),
        ({"term": 0, "of": "s5"}, True),
        ({"ballot": "3.s2", "proposer": "s2"}, True),
        ({"ballot": "3.s2", "proposer": "s1"}, False),
        ({"promised_at_least": 2, "proposer": "s2"}, True),
        ({"promised_at_least": 1, "proposer": "s5"}, False),
        ({"reported_by": ["s3"], "value": "a"}, True),
        ({"reported_by": ["s3"], "value": "b"}, False),
        ({"reported_by": ["s1", "s3"], "value": "a"}, False),
        ({"voted_in": "2.s1", "of": "s1"}, True),
        ({"voted_in": "1.s4", "of": "s1"}, False),
        ({"voted_in": "1.s4", "of": "s5"}, False),
    ],
    ids=str,
)
def test_condition_on_ballots(election: Scene, conditions: dict[str, Any], expected: bool) -> None:
    assert holds(conditions, election) == expected


@pytest.mark.parametrize(
    ("symbol", "expected"),
    [
        ("$candidate", "s2"),
        ("$ballot($candidate)", "3.s2"),
        ("$term(s1)", 2),
        ("$promisers(s2)", ["s2", "s3"]),
        ("$holders(a)", ["s1", "s3"]),
        ("$last_follower", "s5"),
    ],
)
def test_symbol_on_ballots(election: Scene, symbol: str, expected: Any) -> None:
    assert resolve(symbol, {}, election) == expected


@pytest.mark.parametrize(("fault", "whole"), [("isolate", False), ("ring", False), ("clock-skew", True)])
def test_whole_network_counts_faults_that_cut_links(scene: Scene, fault: str, whole: bool) -> None:
    scene.state["fault"] = {"f": {"fault": fault}}
    assert holds({"whole_network": whole}, scene)


def test_violated_names_the_invariant(scene: Scene) -> None:
    scene.add_verdicts([Verdict("agreement", INVALID, 1, (1,), "two-values", {})])
    assert holds({"violated": "agreement", "unless": {"violated": "reads"}}, scene)


def test_slots_are_counted_from_the_start_of_the_step(scene: Scene) -> None:
    scene.state["memory"]["s4"]["applied"] += 2
    assert holds({"slots_decided": 2, "unless": {"slots_decided": 3}}, scene)


@pytest.mark.parametrize(("state", "level"), [("up", False), ("down", True), ("paused", True)])
def test_replicas_level_compares_the_running_voters(scene: Scene, state: str, level: bool) -> None:
    scene.state["partition"] = {"p": {"groups": [["s1"], VOTERS[1:]]}}
    scene.state["node"]["s1"]["state"], scene.state["memory"]["s1"]["applied"] = state, 0
    assert holds({"replicas_level": True}, scene) == level


@pytest.mark.parametrize(
    "conditions",
    [
        *({name: "x99"} for name in ("empty", "no_pods_on", "down", "paused", "decides", "leader")),
        *({name: "x99"} for name in ("no_longer_leads", "holds_itself_leader", "leader_other_than")),
        {"empty": "c2,x99"},
        {"leader": False, "empty": "x99"},
        {"unless": {"down": "x99"}},
        {"flying": "prepare", "proposer": "x99"},
        {"applied_at_least": 0, "of": "x99"},
        {"condition": "Ready=True", "of": "Node/x99"},
    ],
    ids=str,
)
def test_unknown_node_is_an_error(scene: Scene, conditions: dict[str, Any]) -> None:
    with pytest.raises(ScriptError, match='Node "x99" not found'):
        holds(conditions, scene)


def test_node_removed_during_the_script_is_still_a_valid_name(scene: Scene) -> None:
    del scene.state["node"]["c1"], scene.state["memory"]["c1"]
    assert holds({"empty": "c1"}, scene)


@pytest.mark.parametrize(
    ("conditions", "message"),
    [
        ({"ledaer": True}, 'Did you mean "leader"'),
        ({"unless": {"zzz": True}}, "Available conditions"),
        ({"unless": 3}, "unless: Expected a mapping"),
        ({"slots_decided": "many"}, "slots_decided: Expected a number"),
        ({"all_up": "s1"}, "all_up: Expected true or false"),
        ({"key": ["a"], "value": "b"}, "key: Expected a single value"),
        ({"reached": "done"}, 'reached: The field "proposer" is required'),
        ({"reached": "done", "proposer": "s1,s2"}, "Expected one node"),
        ({**SHOP, "status": "replicas > 1"}, "status: Expected"),
    ],
)
def test_malformed_condition_is_an_error(scene: Scene, conditions: dict[str, Any], message: str) -> None:
    with pytest.raises(ScriptError, match=message):
        holds(conditions, scene)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("$leader", "s4"),
        ("$followers", ["s1", "s2", "s3", "s5"]),
        ("$zone($leader)", "c"),
        ("$leader_zone", "zone c"),
        ("$zone_of_leader", ["c5", "s4", "s5"]),
        ("$outside_zone_of_leader", ["c1", "c2", "s1", "s2", "s3"]),
        ("$majority_to_lose", ["s4", "s1", "s2"]),
        ("$paused", []),
        ("$node_of_job($job)", "c5"),
        ("$free_job_name(new)", "new"),
        ("$free_job_name(hello)", "hello-2"),
        ("$said(ScaleDown)", "node removed"),
        ("$said(ScaleDown/Scale-down: removing)", "Scale-down: removing n2"),
        ("$max_mean", "2.00"),
        ("$jain", "0.60"),
        ("$job", "hello"),
        ("plain $leader", "plain $leader"),
        ({"groups": ["$smaller_side", [3]]}, {"groups": [["s4", "s1"], [3]]}),
    ],
    ids=str,
)
def test_symbol(scene: Scene, value: Any, expected: Any) -> None:
    assert resolve(value, {"job": "hello"}, scene) == expected


@pytest.mark.parametrize(
    ("symbol", "message"),
    [
        ("$ledaer", r"Available symbols: \$leader"),
        ("$said(Other)", "No Event"),
        ("$node_of_job(x)", "No node"),
        ("$zone(x99)", "not found"),
    ],
)
def test_symbol_without_a_value_is_an_error(scene: Scene, symbol: str, message: str) -> None:
    with pytest.raises(ScriptError, match=message):
        resolve(symbol, {}, scene)
