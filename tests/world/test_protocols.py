"""Scheduling, faults, checks and membership changes, tested against every log replication protocol."""

from __future__ import annotations

import pytest

from app.checking.linearizability.live import LiveHistory
from app.consensus.client import OperationEnded
from app.consensus.commands import AddReplica, RemoveReplica
from app.consensus.log_events import LeaderReady, ReadServed
from app.faults.wipe import WipeDisk
from app.protocols import PROTOCOLS
from app.scenarios import ScenarioError, load_scenario
from app.vocabulary.commands import GetKey, KillNode, PutKey, RestartNode, SubmitTasks
from app.world.variants import in_protocol
from tests.support.checked_run import CheckedRun
from tests.world.runs import Follower, difference, plain, run_with_faults

LOG_PROTOCOLS = tuple(name for name, spec in PROTOCOLS.items() if spec.replicates)


def started(scenario: str, settings: dict[str, str] | None = None) -> CheckedRun:
    return CheckedRun(scenario, settings, 1, LiveHistory())


@pytest.mark.slow
@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
def test_tasks_complete_despite_repeated_leader_crashes(protocol: str) -> None:
    run = started(f"classroom:{protocol}")
    run.advance(10)
    run.submit(SubmitTasks(12, duration_ms=3_000))
    for _ in range(3):
        run.advance(4)
        victim = run.leader
        run.submit(KillNode(victim))
        run.advance(12)
        run.submit(RestartNode(victim))
    run.advance(20)
    pods = [pod["status"]["phase"] for pod in run.world.view()["Pod"].values()]
    assert pods == ["Succeeded"] * 12
    assert len(run.events(LeaderReady)) == 4


@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
@pytest.mark.parametrize("reads", ["log", "read-index", "lease"])
def test_clients_are_served_in_every_read_mode(protocol: str, reads: str) -> None:
    run = started(f"search:{protocol}", {"reads": reads})
    run.advance(1)
    for number in range(10):
        run.submit(PutKey("w1", "k1", f"v{number}"))
        run.submit(GetKey("w2", "k1"))
        run.advance(0.1)
    ended = [event.status for event in run.events(OperationEnded)]
    assert ended == ["ok"] * 20
    assert {event.how for event in run.events(ReadServed)} == ({reads} if reads != "log" else set())


@pytest.mark.slow
@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
def test_all_members_are_replaced_while_clients_write(protocol: str) -> None:
    run = started(f"spares:{protocol}")
    run.advance(12)
    for number, (added, removed) in enumerate([("s4", "s1"), ("s5", "s2"), ("s6", "s3")]):
        run.submit(AddReplica(added))
        run.advance(12)
        run.submit(RemoveReplica(removed))
        run.advance(12)
        run.submit(PutKey("w1", "mine", f"v{number}"))
        run.advance(4)
    assert sorted(run.state["configuration"]["current"]["members"]) == ["s4", "s5", "s6"]
    assert run.world.view()["key"]["mine"]["value"] == "v2"


@pytest.mark.sweep
@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
def test_wiped_replica_rejoins_as_new_incarnation(protocol: str) -> None:
    run = started(f"classroom:{protocol}")
    run.advance(12)
    victim = run.followers[0]
    run.submit(WipeDisk(victim))
    run.advance(2)
    run.submit(RestartNode(victim))
    run.advance(20)
    current = run.world.view()["configuration"]["current"]
    assert dict(zip(current["members"], current["incarnations"], strict=True))[victim] == 1
    assert run.world.view()["memory"][victim]["role"] == "follower"


@pytest.mark.slow
@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
@pytest.mark.parametrize("seed", [1, 2, 3])
def test_folded_log_matches_node_state(protocol: str, seed: int) -> None:
    follower = Follower()
    for count, (world, entries) in enumerate(run_with_faults(seed, 9, f"classroom:{protocol}")):
        assert world.failure is None, world.failure
        follower.follow(entries)
        if count % 20 == 0 or len(entries) > 20:
            assert difference(follower.state, plain(world.view())) == ""


def test_changing_protocol_preserves_timings_and_sizes() -> None:
    before = load_scenario("search")
    converted = in_protocol(before, "raft")
    assert converted.machines == before.machines
    assert converted.consensus.election_us_max == before.consensus.election_us_max
    assert converted.consensus.ahead_max == before.consensus.window
    back = in_protocol(converted, "multipaxos")
    assert back.consensus.window == before.consensus.window
    assert back.consensus.keep_slots == before.consensus.keep_slots


@pytest.mark.parametrize(
    ("name", "message"),
    [
        (
            "classroom:zab",
            "Invalid scenario: protocol must be one of: multipaxos, singledecree, raft.* \\(got 'zab'\\).",
        ),
        ("classroom:singledecree", "cannot replace singledecree"),
        ("single-decree:raft", "cannot replace singledecree"),
        (
            "nowhere:raft",
            "Scenario 'nowhere' not found. Use the path of a .yaml file or a built-in scenario: autoscaling,",
        ),
    ],
)
def test_unsuitable_protocol_is_rejected(name: str, message: str) -> None:
    with pytest.raises(ScenarioError, match=message):
        load_scenario(name)
