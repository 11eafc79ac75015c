"""Replicas with a CPU cost per message queue what they receive."""

from __future__ import annotations

from itertools import pairwise
from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from app.orchestration.protocol.commands import RemoveNode
from app.scenarios import load_scenario
from app.simulation import pickles
from app.simulation.cpu import STREAK_MAX, Cpu
from app.vocabulary.commands import KillNode, PauseNode, RestartNode, ResumeNode, SetRate
from app.vocabulary.events import MessageDelivered, MessageDropped, MessageSent
from app.vocabulary.ids import MS, SECOND
from app.world import messaging
from app.world.scenario import CpuSetting, scenario_from, to_plain
from app.world.world import World
from tests.support.seeds import wide
from tests.world.runs import Follower, difference, plain, run_with_faults

COST_US = 500


def costly(name="datacenter", message_us=COST_US):
    return replace(load_scenario(name), cpu=CpuSetting(message_us))


def saturated(name="datacenter"):
    """Return a simulation whose leader has a queue, that leader, and the log so far."""
    scenario = costly(name)
    world = World(replace(scenario, clients=replace(scenario.clients, closed_loop=True)), 1)
    entries = world.start() + world.advance(2 * SECOND)
    leader = world.view()["tally"]["leadership"]["leader"]
    while len(queued(world, leader)) <= 2:
        assert world.now_us < 3 * SECOND, "the leader has no queue"
        entries += world.advance(world.now_us + COST_US)
    return world, leader, entries


def queued(world, node):
    return [flight.id for flight, _ in world.fault_context().machines[node].cpu.queue]


def of(kind, entries, node):
    return [entry for entry in entries if type(entry.event) is kind and entry.event.dst == node]


@pytest.mark.parametrize("name", ["datacenter", "datacenter:raft"])
def test_messages_are_handled_one_at_a_time_in_order_of_arrival(name):
    _, leader, entries = saturated(name)
    arrives_us = {entry.event.id: entry.event.arrives_us for entry in of(MessageSent, entries, leader)}
    handled = [(arrives_us[entry.event.id], entry.at_us) for entry in of(MessageDelivered, entries, leader)]
    assert handled == sorted(handled)
    assert min(at_us - arrived_us for arrived_us, at_us in handled) == COST_US
    assert min(later[1] - earlier[1] for earlier, later in pairwise(handled)) == COST_US


def test_preferred_messages_go_first_in_their_order_but_do_not_starve_the_others():
    cpu, count = Cpu(1, int), STREAK_MAX + 2
    for message in ("first", "second", *range(count)):
        cpu.add(SimpleNamespace(message=message), 0)
    taken = [cpu.take()[0].message for _ in range(count + 2)]
    assert taken == [*range(STREAK_MAX), "first", STREAK_MAX, STREAK_MAX + 1, "second"]


def test_saturated_leader_spends_all_its_time_on_sent_and_received_messages():
    world, leader, _ = saturated()
    before_us = world.busy_us(leader)
    entries = world.advance(world.now_us + SECOND)
    sent = sum(type(entry.event) is MessageSent and entry.event.src == leader for entry in entries)
    assert world.busy_us(leader) - before_us == pytest.approx(SECOND, abs=10 * COST_US)
    assert sent + len(of(MessageDelivered, entries, leader)) == pytest.approx(SECOND / COST_US, abs=10)


def test_crash_drops_the_queue():
    world, leader, _ = saturated()
    waiting = queued(world, leader)
    dropped = of(MessageDropped, world.take(KillNode(leader)), leader)
    assert [(entry.event.id, entry.event.reason) for entry in dropped] == [(id_, "crash") for id_ in waiting]
    world.take(RestartNode(leader))
    delivered = {entry.event.id for entry in of(MessageDelivered, world.advance(3 * SECOND), leader)}
    assert delivered
    assert delivered.isdisjoint(waiting)


@pytest.mark.parametrize("pause_us", [1, 300 * MS])
def test_pause_keeps_the_queue(pause_us):
    world, leader, _ = saturated()
    waiting = queued(world, leader)
    world.take(PauseNode(leader))
    assert not of(MessageDelivered, world.advance(world.now_us + pause_us), leader)
    entries = world.take(ResumeNode(leader)) + world.advance(world.now_us + SECOND)
    delivered = of(MessageDelivered, entries, leader)
    assert [entry.event.id for entry in delivered[: len(waiting)]] == waiting
    assert min(later.at_us - earlier.at_us for earlier, later in pairwise(delivered)) == COST_US


@pytest.mark.slow
def test_copy_with_a_queue_continues_like_the_original():
    world, _, _ = saturated()
    copy = pickles.loads(pickles.dumps(world))
    assert copy.advance(3 * SECOND) == world.advance(3 * SECOND)


def test_full_queue_drops_messages(monkeypatch):
    world, leader, _ = saturated()
    monkeypatch.setattr(messaging, "QUEUE_MAX", 2)
    dropped = of(MessageDropped, world.advance(3 * SECOND), leader)
    assert {entry.event.reason for entry in dropped} == {"overload"}


@pytest.mark.parametrize("message_us", [0, COST_US])
def test_message_from_a_node_removed_during_a_pause_is_dropped(message_us):
    world = World(costly(message_us=message_us), 1)
    world.start()
    for node in world.scenario.members():
        world.take(PauseNode(node))
    world.advance(3 * SECOND)
    world.take(RemoveNode("c1"))
    entries = [entry for node in world.scenario.members() for entry in world.take(ResumeNode(node))]
    dropped = {(e.event.src, e.event.reason) for e in entries if type(e.event) is MessageDropped}
    assert (world.failure, dropped) == (None, {("c1", "removed")})


def test_closed_loop_stops_at_rate_zero():
    world, _, _ = saturated()
    assert world.view()["memory"]["w1"]["busy"] == world.scenario.clients.sessions
    world.take(SetRate(0))
    world.advance(4 * SECOND)
    assert world.view()["memory"]["w1"]["busy"] == 0


def test_cost_is_stored_only_when_set():
    assert "cpu" not in to_plain(costly(message_us=0))
    assert scenario_from(to_plain(costly())) == costly()


@pytest.mark.sweep
@pytest.mark.parametrize("seed", wide(range(6), in_ci=2))
def test_folded_log_equals_the_state_under_random_faults(seed):
    follower = Follower()
    scenario = costly("classroom:raft" if seed % 2 else "classroom", 60 * MS)
    for count, (world, entries) in enumerate(run_with_faults(seed, 20 if seed else 6, scenario)):
        assert world.failure is None, world.failure
        follower.follow(entries)
        if count % 10 == 0:
            assert not difference(follower.state, plain(world.view()))


def test_time_without_work_is_no_wait_for_the_cpu():
    cpu = Cpu(COST_US)
    cpu.charge(cpu.charge(100))
    assert cpu.busy_since_us == 100
    cpu.charge(SECOND)  # After a pause, with messages still queued.
    assert cpu.busy_since_us == SECOND
