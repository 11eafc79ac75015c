"""Scheduling, faults, checks and membership changes, tested against every log replication protocol."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from msgspec.structs import replace

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.consensus.commands import AddReplica, RemoveReplica
from app.faults.wipe import WipeDisk
from app.protocols import PROTOCOLS
from app.scenarios import Scenario, ScenarioError, load_scenario
from app.vocabulary.base import Command, Entry, Event, Refused
from app.vocabulary.commands import GetKey, KillNode, PutKey, RestartNode, SubmitTasks
from app.vocabulary.ids import SECOND
from app.world.variants import in_protocol
from app.world.wire import tag_of
from app.world.world import World
from tests.world.runs import Follower, difference, plain, run_with_faults

LOG_PROTOCOLS = tuple(name for name, spec in PROTOCOLS.items() if spec.replicates)


class Run:
    """A simulation whose entries are all checked."""

    def __init__(self, scenario: Scenario | str, seed: int = 1) -> None:
        self.world = World(load_scenario(scenario) if isinstance(scenario, str) else scenario, seed)
        self.checker = Checker(LiveHistory())
        self.entries: list[Entry] = []
        self.check_entries(self.world.start())

    def check_entries(self, entries: list[Entry]) -> None:
        assert self.world.failure is None, self.world.failure
        assert self.checker.on_entries(entries) == []
        self.entries += entries

    def advance(self, seconds: float) -> None:
        self.check_entries(self.world.advance(self.world.now_us + int(seconds * SECOND)))

    def submit(self, command: Command) -> None:
        result = self.world.take(command)
        assert not isinstance(result, Refused), result
        self.check_entries(result)

    def events(self, tag: str) -> Iterator[Event]:
        return (entry.event for entry in self.entries if tag_of(entry.event) == tag)

    @property
    def leader(self) -> str:
        return next(node for node, memory in self.world.view()["memory"].items() if memory.get("leading"))

    @property
    def members(self) -> list[str]:
        return list(self.world.view()["configuration"]["current"]["members"])


@pytest.mark.slow
@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
def test_tasks_complete_despite_repeated_leader_crashes(protocol: str) -> None:
    run = Run(f"classroom:{protocol}")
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
    assert len(list(run.events("leader-ready"))) == 4


@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
@pytest.mark.parametrize("reads", ["log", "read-index", "lease"])
def test_clients_are_served_in_every_read_mode(protocol: str, reads: str) -> None:
    scenario = load_scenario(f"search:{protocol}")
    run = Run(replace(scenario, consensus=replace(scenario.consensus, reads=reads)))
    run.advance(1)
    for number in range(10):
        run.submit(PutKey("w1", "k1", f"v{number}"))
        run.submit(GetKey("w2", "k1"))
        run.advance(0.1)
    ended = [event.status for event in run.events("operation-ended")]
    assert ended == ["ok"] * 20
    assert {event.how for event in run.events("read-served")} == ({reads} if reads != "log" else set())


@pytest.mark.slow
@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
def test_all_members_are_replaced_while_clients_write(protocol: str) -> None:
    run = Run(f"spares:{protocol}")
    run.advance(12)
    for number, (added, removed) in enumerate([("s4", "s1"), ("s5", "s2"), ("s6", "s3")]):
        run.submit(AddReplica(added))
        run.advance(12)
        run.submit(RemoveReplica(removed))
        run.advance(12)
        run.submit(PutKey("w1", "mine", f"v{number}"))
        run.advance(4)
    assert sorted(run.members) == ["s4", "s5", "s6"]
    assert run.world.view()["key"]["mine"]["value"] == "v2"


@pytest.mark.sweep
@pytest.mark.parametrize("protocol", LOG_PROTOCOLS)
def test_wiped_replica_rejoins_as_new_incarnation(protocol: str) -> None:
    run = Run(f"classroom:{protocol}")
    run.advance(12)
    victim = next(node for node in run.members if node != run.leader)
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
