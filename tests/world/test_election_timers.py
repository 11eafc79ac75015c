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
from tests.support.folded_run import Cluster
from tests.world.runs import Follower, run_with_faults

PROTOCOLS = pytest.mark.parametrize("scenario", ["classroom", "raft"])


def first_prevotes(entries: list[Entry]) -> dict[str, int]:
    return {e.event.node: e.at_us for e in reversed(entries) if type(e.event) is PrevoteStarted}


@PROTOCOLS
def test_followers_time_out_when_their_timers_are_due(scenario):
    cluster = Cluster(scenario)
    assert cluster.timer(cluster.leader) == (0, 0)
    cluster.kill_leader()
    due = {node: cluster.timer(node)[1] for node in cluster.followers}
    assert first_prevotes(cluster.run(9 * SECOND)) == due


@pytest.mark.sweep
@PROTOCOLS
@pytest.mark.parametrize("drift_ppm", [-333_333, 477_777])
def test_timer_is_exact_under_clock_drift(scenario, drift_ppm):
    cluster = Cluster(scenario)
    node = cluster.followers[0]
    cluster.take("drift-clock", node=node, drift_ppm=-123_457)
    cluster.run(3 * SECOND)
    cluster.kill_leader()
    from_us, due_us = cluster.timer(node)
    deliveries = [e for e in cluster.log.entries if type(e.event) is MessageDelivered]
    assert from_us in [e.at_us for e in deliveries if (e.event.src, e.event.dst) == (cluster.leader, node)]
    (fault,) = cluster.log.state["fault"]
    cluster.take("end-fault", fault=fault)
    cluster.take("drift-clock", node=node, drift_ppm=drift_ppm)
    new_from_us, new_due_us = cluster.timer(node)
    assert new_from_us == from_us
    assert new_due_us != due_us
    assert first_prevotes(cluster.run(13 * SECOND))[node] == new_due_us


@PROTOCOLS
def test_paused_follower_keeps_its_deadline_and_times_out_when_it_resumes(scenario):
    cluster = Cluster(scenario)
    cluster.kill_leader()
    brief, long = cluster.followers[:2]
    before = {node: cluster.timer(node) for node in (brief, long)}
    cluster.take("pause-node", node=brief)
    cluster.take("pause-node", node=long)
    cluster.run(SECOND // 10)
    cluster.take("resume-node", node=brief)
    assert first_prevotes(cluster.run(9 * SECOND))[brief] == before[brief][1]
    assert cluster.timer(long) == before[long]
    assert first_prevotes(cluster.take("resume-node", node=long)) == {long: cluster.world.now_us}
    assert cluster.timer(long)[0] == cluster.world.now_us


def test_spares_have_no_timer():
    cluster = Cluster("spares")
    spares = [machine.node for machine in cluster.world.scenario.machines if machine.spare]
    assert {cluster.timer(node) for node in spares} == {(0, 0)}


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
