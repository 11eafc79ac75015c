"""Whatever the stage can break is listed with its cause and a repair that works."""

import pytest

import synod
from app.faults import DRAWABLE
from app.i18n import translate
from tests.support.careless_run import BAD_ROLLOUT, WEB, take_repairs
from tests.support.web_service import deployment, manifest, service


def problems(run):
    return list(run.picture.get("problem", {}).values())


@pytest.fixture
def run():
    run = synod.Run("explore", 1)
    run.advance(10)
    return run


@pytest.mark.parametrize(
    ("command", "fields", "kind", "repair"),
    [
        ("kill-node", {"node": "c2"}, "down", "restart"),
        ("pause-node", {"node": "c1"}, "paused", "resume"),
        ("drain-node", {"node": "c1"}, "cordoned", "uncordon"),
        ("cut-link", {"src": "s4", "dst": "s5", "both": True}, "cut", "heal"),
        ("partition", {"groups": [["c1"], ["c2"]]}, "partition", "heal"),
        ("set-network", {"loss_ppm": 1}, "fault", "heal"),
        ("fill-disk", {"node": "s5"}, "fault", "heal"),
        ("set-authentication", {"on": False}, "authentication", "turn-on"),
        ("set-nemesis", {"per_1000_s": 1}, "nemesis", "turn-off"),
        ("set-delivery", {"manual": True}, "manual", "turn-off"),
    ],
)
def test_fault_is_listed_with_its_cause(run, command, fields, kind, repair):
    run.do(command, **fields)
    run.advance(3)
    assert [(one["kind"], one["cause"]["code"]) for one in problems(run)] == [(kind, command)]
    assert take_repairs(run) == [repair]


def test_simultaneous_kills_are_one_cause(run):
    nodes = ["s1", "s2", "s3", "c6"]
    run.do("together", commands=[{"type": "kill-node", "node": node} for node in nodes])
    assert [one["cause"]["arguments"] for one in problems(run)] == [{"nodes": nodes}] * 2


def test_episode_keeps_its_own_cause_among_simultaneous_pauses(run):
    for node in ("c6", "s2", "s3", "s4"):
        run.do("pause-node", node=node)
    assert [one["cause"]["message"] for one in problems(run)] == ["episode-action-nodes-paused"] * 2
    assert run.report().episodes[0].cause.arguments["node"] == "s4"


def test_repair_of_the_api_server_is_named_as_a_first_step(run):
    run.do("submit-tasks", count=1, cpu_milli=8_000)
    run.advance(10)
    run.do("kill-node", node="api1")
    assert sorted(one["repairs"][0]["name"] for one in problems(run)) == ["api-first", "restart", "restart"]


@pytest.mark.parametrize("stop", ["kill-node", "pause-node"])
def test_no_repair_needs_a_stopped_api_server(run, stop):
    for node in range(1, 7):
        run.do("cordon-node", node=f"c{node}")
    run.do("submit-tasks", count=1)
    run.advance(8)
    run.do(stop, node="api1")
    offered = {
        part["node"] for one in problems(run) for repair in one["repairs"] for part in repair["commands"]
    }
    assert offered == {"api1"}
    assert "uncordon" in take_repairs(run)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("commands", "repair"),
    [
        ([("submit-tasks", {"count": 1, "cpu_milli": 8_000})], "cancel"),
        ([("api-request", BAD_ROLLOUT), ("restart-rollout", WEB)], "undo"),
        ([("delete-object", WEB)], "delete"),
        ([("delete-object", {"kind": "Service", "name": "web"})], "stop-requests"),
        ([("scale-object", {**WEB, "replicas": 0})], "scale"),
        ([("scale-object", {**WEB, "replicas": 30})], "scale"),
    ],
)
def test_workload_is_repaired(run, commands, repair):
    run.do("submit-manifest", manifest=manifest(service(), deployment()))
    for command, fields in [("set-requests", {"service": "web", "rate": 2}), *commands]:
        run.do(command, **fields)
        run.advance(20)
    assert set(take_repairs(run)) == {repair}


@pytest.mark.slow
def test_every_random_fault_has_a_sentence_and_a_repair(run):
    run.do("set-nemesis", per_1000_s=5_000, faults=list(DRAWABLE), only_inside=True)
    for _ in range(80):
        run.advance(0.3)
        for one in problems(run):
            if one["kind"] == "fault":
                assert "{" not in translate(f"fault-{one['details']['fault']}-sentence", **one["details"])
    take_repairs(run)
    with pytest.raises(synod.Error):
        run.do("heal-everything")
