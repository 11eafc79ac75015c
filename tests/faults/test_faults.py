"""Validation, effect and recovery of the basic faults, tested on toy nodes."""

from __future__ import annotations

import pytest

from app.faults.partition import PARTITIONS_MAX
from app.vocabulary.base import Refused
from app.vocabulary.commands import (
    CutLink,
    ForgePrepare,
    HealLink,
    HealNetwork,
    HealPartition,
    KillNode,
    Partition,
    PauseNode,
    RestartNode,
    ResumeNode,
    SetNetwork,
)
from app.vocabulary.events import (
    LinkCut,
    LinkHealed,
    MessageDropped,
    MessageRefused,
    NetworkChanged,
    NetworkPartitioned,
    NodeKilled,
    NodePaused,
    NodeRestarted,
    NodeResumed,
    PartitionHealed,
)
from tests.support.fault_commands import do, talkers
from tests.world.toys import reported, run, seen, toy_host

MANY_PARTITIONS = [Partition((("a",), ("b",)))] * PARTITIONS_MAX


@pytest.mark.parametrize(
    ("before", "command", "code"),
    [
        pytest.param([], KillNode("z9"), "unknown-node", id="kill: no such machine"),
        pytest.param([KillNode("a")], KillNode("a"), "already-down", id="kill: down already"),
        pytest.param([], RestartNode("a"), "not-down", id="restart: it runs"),
        pytest.param([PauseNode("a")], RestartNode("a"), "not-down", id="restart: it is only paused"),
        pytest.param([PauseNode("a")], PauseNode("a"), "not-up", id="pause: paused already"),
        pytest.param([KillNode("a")], PauseNode("a"), "not-up", id="pause: down"),
        pytest.param([], ResumeNode("a"), "not-paused", id="resume: it runs"),
        pytest.param([], Partition((("a",),)), "too-few-groups", id="partition: one group"),
        pytest.param([], Partition((("a",), ())), "too-few-groups", id="partition: an empty group"),
        pytest.param([], Partition((("a", "b"), ("b",))), "node-in-two-groups", id="partition: twice"),
        pytest.param([], Partition((("a", "a"), ("b",))), "node-in-two-groups", id="partition: twice in one"),
        pytest.param([], Partition((("a",), ("z",))), "unknown-node", id="partition: no such machine"),
        pytest.param(
            [], Partition((("a",), ("b",)), "x" * 41), "out-of-range", id="partition: label too long"
        ),
        pytest.param(
            MANY_PARTITIONS, Partition((("a",), ("b",))), "too-many-partitions", id="partition: too many"
        ),
        pytest.param([], HealPartition("p1"), "unknown-partition", id="heal: no such partition"),
        pytest.param([], CutLink("a", "a"), "link-to-itself", id="cut: no link to itself"),
        pytest.param([], CutLink("a", "z"), "unknown-node", id="cut: no such machine"),
        pytest.param([CutLink("a", "b")], CutLink("a", "b"), "already-cut", id="cut: cut already"),
        pytest.param(
            [CutLink("a", "b")], HealLink("b", "a"), "not-cut", id="heal: the other direction is open"
        ),
        pytest.param([], SetNetwork(loss_ppm=-1), "out-of-range", id="network: negative"),
        pytest.param([], SetNetwork(reorder_ppm=1_000_001), "out-of-range", id="network: over 100 percent"),
        pytest.param([], HealNetwork(), "nothing-to-heal", id="heal: nothing is broken"),
        pytest.param([], ForgePrepare("a", "q"), "unknown-node", id="forge: no such machine"),
        pytest.param([], ForgePrepare("a", "x"), "not-storage", id="forge: in the name of no replica"),
        pytest.param([], ForgePrepare("a", "a"), "link-to-itself", id="forge: to the one it claims to be"),
        pytest.param([KillNode("x")], ForgePrepare("a", "b"), "not-up", id="forge: the intruder is off"),
    ],
)
def test_invalid_command_is_rejected_without_side_effects(before, command, code, messages):
    host = toy_host({"x": {}})
    for earlier in before:
        assert do(host, earlier) is None
    entries, states = len(host.entries), {name: m.state for name, m in host.machines.items()}
    rejected = do(host, command)
    assert rejected is not None
    assert rejected.code == code
    assert code in messages["refused"]
    assert len(host.entries) == entries
    assert {name: machine.state for name, machine in host.machines.items()} == states


def test_partition_drops_in_flight_and_later_messages():
    host = toy_host(talkers())
    run(host, 50)
    assert do(host, Partition((("a",), ("b", "c")), "zone a")) is None
    dropped = reported(host, MessageDropped)
    assert [(drop.at_us, drop.event.reason) for drop in dropped] == [(50, "cut")] * 4
    [cut] = reported(host, NetworkPartitioned)
    assert {drop.cause for drop in dropped} == {cut.seq}
    run(host, 500)
    later = reported(host, MessageDropped)[4:]
    # A message sent across the partition is dropped halfway.
    assert later
    assert all(drop.at_us == drop.event.sent_us + 50 for drop in later)
    assert not any(text.endswith("hi") for _, text in seen(host, "b"))


def test_partitions_overlap_and_heal_independently():
    host = toy_host(talkers())
    do(host, Partition((("a",), ("b",))))
    do(host, Partition((("a", "c"), ("b",))))
    do(host, HealPartition("p1"))
    run(host, 300)
    assert not any("hi" in text for _, text in seen(host, "b"))
    do(host, HealPartition("p2"))
    run(host, 600)
    assert any("hi" in text for _, text in seen(host, "b"))
    assert [entry.event.partition for entry in reported(host, PartitionHealed)] == ["p1", "p2"]


def test_machines_in_no_group_keep_their_links():
    host = toy_host(talkers())
    do(host, Partition((("a",), ("c",))))
    run(host, 200)
    assert any("a:hi" in text for _, text in seen(host, "b"))


def test_a_one_way_cut_leaves_the_other_way_open():
    host = toy_host(talkers())
    do(host, CutLink("a", "b"))
    run(host, 300)
    assert not any("a:hi" in text for _, text in seen(host, "b"))
    assert any("b:hi" in text for _, text in seen(host, "a"))
    do(host, HealLink("a", "b"))
    run(host, 600)
    assert any("a:hi" in text for _, text in seen(host, "b"))
    assert len(reported(host, LinkCut)) == len(reported(host, LinkHealed)) == 1


def test_two_way_cut_adds_the_missing_direction():
    host = toy_host(talkers())
    do(host, CutLink("a", "b"))
    assert do(host, CutLink("a", "b", both=True)) is None
    assert [(e.event.src, e.event.dst) for e in reported(host, LinkCut)] == [("a", "b"), ("b", "a")]


def test_healing_the_network_undoes_everything_done_to_it():
    host = toy_host(talkers())
    do(host, Partition((("a",), ("b",))))
    do(host, CutLink("a", "c", both=True))
    do(host, SetNetwork(loss_ppm=1_000_000))
    assert do(host, HealNetwork()) is None
    assert not host.network.partitions
    assert not host.network.cuts
    assert reported(host, NetworkChanged)[-1].event == NetworkChanged(0, 0, 0)
    run(host, 300)
    assert any("a:hi" in text for _, text in seen(host, "b"))
    assert isinstance(do(host, HealNetwork()), Refused)


def test_kill_restart_pause_and_resume_emit_events_in_order():
    host = toy_host({})
    for command in (
        KillNode("a"),
        RestartNode("a"),
        PauseNode("a"),
        ResumeNode("a"),
        PauseNode("a"),
        KillNode("a"),
    ):
        assert do(host, command) is None
    kinds = [type(entry.event) for entry in host.entries[1:]]
    assert kinds == [NodeKilled, NodeRestarted, NodePaused, NodeResumed, NodePaused, NodeKilled]


def test_forged_prepare_is_rejected():
    host = toy_host({"x": {}})
    assert do(host, ForgePrepare("a", "b")) is None
    run(host, 200)
    [rejected] = reported(host, MessageRefused)
    assert (rejected.event.src, rejected.event.claims, rejected.event.dst) == ("x", "b", "a")
    assert rejected.event.kind == "prepare"
    assert seen(host, "a") == []


def test_forging_requires_an_intruder(messages):
    rejected = do(toy_host({}), ForgePrepare("a", "b"))
    assert rejected == Refused("no-intruder", {})
    assert rejected.code in messages["refused"]
