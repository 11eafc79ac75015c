"""Why Raft's harmless variants are harmless, and what its membership bug needs."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from msgspec.structs import replace

from app.consensus.commands import RemoveReplica
from app.consensus.raft.broken.control_earlier_incarnations import LenientLeader
from app.consensus.raft.leader import Leader
from app.consensus.raft.messages import AppendReply
from app.consensus.raft.server import Server
from app.experiments.search import counterexamples
from app.experiments.search.finding import plant_bug, replay_finding
from app.experiments.search.harness import Harness
from app.experiments.search.trial import trial
from app.faults.hold_message import HoldMessage, ReleaseMessage
from app.faults.wipe import WipeDisk
from app.scenarios import load_scenario
from app.vocabulary.base import Moment
from app.vocabulary.commands import KillNode, PutKey, RestartNode

MEMBERSHIP_BUG = "raft-changes-members-too-early"


def run_until(harness: Harness, condition: Callable[[], object]) -> None:
    while not condition():
        assert harness.now_us < 5_000_000
        assert not harness.stopped
        harness.run(harness.now_us + 100)


def servers(harness: Harness) -> list[Server]:
    return [harness.fault_context.machines[node].process.replica for node in ("s1", "s2", "s3")]


def test_raft_commits_nothing_with_an_earlier_incarnations_acknowledgement() -> None:
    """The acknowledgement is counted, but it only covers entries from before the rejoin."""
    harness = Harness.new(plant_bug(load_scenario("search"), "raft-counts-earlier-incarnations"), 1)
    harness.run(600_000)
    [server] = [one for one in servers(harness) if one.leading]
    wiped, other = [one.node for one in servers(harness) if one is not server]

    def acknowledgements() -> list[int]:
        flights = harness.fault_context.network.flights.values()
        return [
            flight.id for flight in flights if flight.src == wiped and type(flight.message) is AppendReply
        ]

    assert harness.submit(PutKey("w1", "k", "1"))
    run_until(harness, acknowledgements)
    [held] = acknowledgements()
    for command in (HoldMessage(held), WipeDisk(wiped), RestartNode(wiped)):
        assert harness.submit(command)
    configurations = server.learner.configurations
    run_until(harness, lambda: configurations.current.has_member(wiped, 1))
    committed = server.learner.chosen_to
    for command in (KillNode(wiped), KillNode(other), PutKey("w1", "k", "2")):
        assert harness.submit(command)
    run_until(harness, lambda: server.log.last > committed)
    assert harness.submit(ReleaseMessage(held))
    leader = server.leader
    assert isinstance(leader, LenientLeader)
    run_until(harness, lambda: leader._match(wiped, 1))
    assert server.leader is leader
    assert Leader._match(leader, wiped, 1) == 0
    assert leader._match(wiped, 1) < configurations.current.from_slot - 1
    assert server.learner.chosen_to == committed


@pytest.mark.slow
def test_raft_never_gets_an_earlier_incarnations_vote(monkeypatch: pytest.MonkeyPatch) -> None:
    has_votes = Leader.has_votes
    pairs: set[tuple[int, int]] = set()

    def record(leader: Leader) -> bool:
        members = leader.configurations.current.members
        pairs.update((leader.votes[one.node], one.incarnation) for one in members if one.node in leader.votes)
        return has_votes(leader)

    scenario = plant_bug(load_scenario("search"), "raft-counts-earlier-incarnations")
    monkeypatch.setattr(LenientLeader, "has_votes", record)
    for seed in range(40):
        trial(scenario, seed)
    assert any(member > 0 for _, member in pairs)
    assert all(voter >= member for voter, member in pairs)


def test_raft_leader_ignores_membership_changes_before_its_first_commit() -> None:
    harness = Harness.new(load_scenario("search:raft"), 1)
    run_until(harness, lambda: any(one.role == "leader" for one in servers(harness)))
    [server] = [one for one in servers(harness) if one.role == "leader"]
    change = RemoveReplica(server.leader.peers[0])
    assert server.learner.chosen_to == 0
    assert not harness.submit(change)
    assert server.on_command(Moment(harness.now_us, 0, harness.now_us), change) == []
    run_until(harness, lambda: server.learner.chosen_to)
    assert harness.submit(change)


def test_membership_bug_needs_the_missing_guard() -> None:
    """Using a configuration as soon as it is appended is safe by itself."""
    finding = counterexamples.load(MEMBERSHIP_BUG)
    scenario = counterexamples.scenario_of(finding)
    assert replay_finding(scenario, finding).violation.code == "leader-lacks-an-entry"
    assert (
        replay_finding(replace(scenario, switches=("raft-configuration-on-append",)), finding).violations
        == ()
    )
