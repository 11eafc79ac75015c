"""The election timers in the cluster state predict exactly when each replica times out."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from app.consensus.log_events import PrevoteStarted
from app.scenarios import load_scenario, to_plain
from app.vocabulary.base import ClusterState, Entry
from app.vocabulary.events import MessageDelivered
from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.wire import Digest
from app.world.world import World
from tests.support.checked_run import CheckedRun
from tests.world.runs import Follower, run_with_faults

PROTOCOLS = pytest.mark.parametrize("scenario", ["classroom", "raft"])


def timer(cluster: CheckedRun, node: str) -> tuple[int, int]:
    memory = cluster.state["memory"][node]
    return memory["timer_from_us"], memory["timer_due_us"]


def kill_leader(cluster: CheckedRun) -> None:
    """Kill the leader, let its last messages arrive, and keep the followers from resetting each other's timers."""
    cluster.do("kill-node", node=cluster.leader)
    cluster.advance(0.5)
    cluster.do("partition", groups=[[node] for node in cluster.followers])


def first_prevotes(entries: list[Entry]) -> dict[str, int]:
    return {e.event.node: e.at_us for e in reversed(entries) if type(e.event) is PrevoteStarted}


@PROTOCOLS
def test_followers_time_out_when_their_timers_are_due(scenario):
    cluster = CheckedRun(scenario).until(15)
    assert timer(cluster, cluster.leader) == (0, 0)
    kill_leader(cluster)
    due = {node: timer(cluster, node)[1] for node in cluster.followers}
    assert first_prevotes(cluster.advance(9)) == due


@pytest.mark.sweep
@PROTOCOLS
@pytest.mark.parametrize("drift_ppm", [-333_333, 477_777])
def test_timer_is_exact_under_clock_drift(scenario, drift_ppm):
    cluster = CheckedRun(scenario).until(15)
    leader, node = cluster.leader, cluster.followers[0]
    cluster.do("drift-clock", node=node, drift_ppm=-123_457)
    cluster.advance(3)
    kill_leader(cluster)
    from_us, due_us = timer(cluster, node)
    deliveries = [e for e in cluster.entries if type(e.event) is MessageDelivered]
    assert from_us in [e.at_us for e in deliveries if (e.event.src, e.event.dst) == (leader, node)]
    (fault,) = cluster.state["fault"]
    cluster.do("end-fault", fault=fault)
    cluster.do("drift-clock", node=node, drift_ppm=drift_ppm)
    new_from_us, new_due_us = timer(cluster, node)
    assert new_from_us == from_us
    assert new_due_us != due_us
    assert first_prevotes(cluster.advance(13))[node] == new_due_us


@PROTOCOLS
def test_paused_follower_keeps_its_deadline_and_times_out_when_it_resumes(scenario):
    cluster = CheckedRun(scenario).until(15)
    kill_leader(cluster)
    brief, long = cluster.followers[:2]
    before = {node: timer(cluster, node) for node in (brief, long)}
    cluster.do("pause-node", node=brief)
    cluster.do("pause-node", node=long)
    cluster.advance(0.1)
    cluster.do("resume-node", node=brief)
    assert first_prevotes(cluster.advance(9))[brief] == before[brief][1]
    assert timer(cluster, long) == before[long]
    assert first_prevotes(cluster.do("resume-node", node=long)) == {long: cluster.world.now_us}
    assert timer(cluster, long)[0] == cluster.world.now_us


def test_spares_have_no_timer():
    cluster = CheckedRun("spares").until(15)
    spares = [machine.node for machine in cluster.world.scenario.machines if machine.spare]
    assert {timer(cluster, node) for node in spares} == {(0, 0)}


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["classroom", "raft", "spares"])
def test_timers_are_exact_under_random_faults(scenario):
    state: ClusterState = {}
    timeouts = 0
    for _, entries in run_with_faults(3, steps=60, scenario=scenario):
        for entry in entries:
            if type(entry.event) is PrevoteStarted:
                due_us = state["memory"][entry.event.node]["timer_due_us"]
                resumed_us = state["node"][entry.event.node]["since_us"]
                assert entry.at_us == max(due_us, resumed_us)
                timeouts += 1
            fold(state, entry.changes())
        now_us = entries[-1].at_us if entries else 0
        for node, memory in state["memory"].items():
            if memory.get("timer_due_us") and state["node"][node]["state"] == "up":
                assert memory["timer_due_us"] >= now_us, f"{node} missed its timeout"
    assert timeouts


def test_timers_do_not_change_the_digest_and_are_off_by_default():
    shown = load_scenario("classroom")
    hidden = replace(shown, show_election_timers=False)
    assert "show_election_timers" not in to_plain(hidden)
    digests = set()
    for scenario in (shown, hidden):
        world, digest, log = World(scenario, 1), Digest(), Follower()
        entries = world.start() + world.advance(15 * SECOND)
        assert (
            any("timer_due_us" in str(entry.changes()) for entry in entries) == scenario.show_election_timers
        )
        digest.extend(entries)
        log.follow(entries)
        digests |= {digest.hex, log.digest.hex}
    assert len(digests) == 1
