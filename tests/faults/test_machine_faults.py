"""Disk faults, clock faults, message editing and the intruder."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from app.consensus.keys import Put
from app.consensus.multipaxos.messages import Accept, Promise, Vote
from app.consensus.values import mark_of
from app.faults.authentication import SetAuthentication
from app.faults.bit_rot import RotDisk
from app.faults.clock_drift import DriftClock
from app.faults.clock_skew import SkewClock
from app.faults.clock_step import StepClock
from app.faults.editing import edit_field, fields
from app.faults.events import DiskChanged, FaultBegan, FaultEnded
from app.faults.failing_disk import FailDisk
from app.faults.forge_message import KINDS, ForgeMessage
from app.faults.full_disk import FillDisk
from app.faults.heal import EndFault, HealEverything
from app.faults.lost_fsync import LoseFsync
from app.faults.slow_disk import SlowDisk
from app.faults.torn_write import TearWrite
from app.faults.wipe import WipeDisk
from app.scenarios import load_scenario
from app.simulation.machine import DOWN
from app.vocabulary.base import Refused
from app.vocabulary.commands import ForgePrepare, KillNode, RestartNode
from app.vocabulary.effects import Emit, Persist, SetTimer
from app.vocabulary.events import MessageRefused, NodeKilled
from app.vocabulary.ids import SECOND, Ballot
from app.vocabulary.replicated import Request
from app.world.world import World
from tests.faults.harness import Run
from tests.support.fault_commands import do, rejection_code
from tests.world.toys import ToyEvent, reported, run, seen, toy_host

# Disks


def writer(*keys: str) -> dict:
    """Make a write the keys in turn every 100 us and emit an event when each is durable. An fsync takes 10 us."""

    def write(toy, at, *_):
        key = keys[int(at.now_us // 100) % len(keys)]
        emitted = Emit(ToyEvent("a", f"{key}@{at.now_us}"))
        return [Persist(((key, f"v{at.now_us}"),), (emitted,)), SetTimer("write", 100)]

    return {"a": {"start": write, "timer": write}, "x": {}}


def emitted(host) -> list[tuple[int, str]]:
    return [(entry.at_us, entry.event.what) for entry in reported(host, ToyEvent)]


def test_slow_disk_delays_writes():
    host = toy_host(writer("k"))
    run(host, 50)
    assert do(host, SlowDisk("a", 5)) is None
    run(host, 199)
    assert do(host, EndFault("slow-disk:a")) is None
    run(host, 300)
    assert emitted(host) == [(10, "k@0"), (150, "k@100"), (210, "k@200")]


def test_full_disk_blocks_writes_until_space_is_freed():
    host = toy_host(writer("k", "l"))
    run(host, 105)
    assert do(host, FillDisk("a")) is None
    run(host, 450)
    # The fsync in progress completed. All later writes wait.
    assert emitted(host) == [(10, "k@0"), (110, "l@100")]
    assert host.machines["a"].disk.content == {"k": "v0", "l": "v100"}
    assert do(host, EndFault("full-disk:a")) is None
    run(host, 480)
    assert emitted(host)[2:] == [(460, "k@200"), (460, "l@300"), (460, "k@400")]


def test_crash_with_full_disk_loses_pending_writes():
    host = toy_host(writer("k"))
    run(host, 50)
    do(host, FillDisk("a"))
    run(host, 250)
    do(host, KillNode("a"))
    assert reported(host, NodeKilled)[-1].event.unsynced_writes == 2
    assert host.machines["a"].disk.content == {"k": "v0"}


def test_failing_disk_crashes_node_at_every_fsync():
    host = toy_host(writer("k"))
    run(host, 50)
    assert do(host, FailDisk("a")) is None
    [began] = reported(host, FaultBegan)
    run(host, 200)
    [killed] = reported(host, NodeKilled)
    assert (killed.at_us, killed.cause) == (110, began.seq)
    assert emitted(host) == [(10, "k@0")]
    assert host.machines["a"].disk.content == {"k": "v0"}
    do(host, RestartNode("a"))
    run(host, 300)
    assert host.machines["a"].state == DOWN
    do(host, EndFault("failing-disk:a"))
    do(host, RestartNode("a"))
    run(host, 400)
    assert len(emitted(host)) > 1


def test_lost_fsync_discards_acknowledged_writes_on_crash():
    host = toy_host(writer("k", "l"))
    run(host, 50)
    assert do(host, LoseFsync("a")) is None
    assert not reported(host, FaultBegan)[0].event.inside
    run(host, 250)
    assert emitted(host) == [(10, "k@0"), (110, "l@100"), (210, "k@200")]
    do(host, KillNode("a"))
    assert host.machines["a"].disk.content == {"k": "v0"}
    [changed] = reported(host, DiskChanged)
    assert (changed.event.reason, changed.event.keys) == ("lost", ("l", "k"))


def test_ending_lost_fsync_makes_writes_durable():
    host = toy_host(writer("k", "l"))
    do(host, LoseFsync("a"))
    run(host, 150)
    do(host, EndFault("lost-fsync:a"))
    do(host, KillNode("a"))
    assert host.machines["a"].disk.content == {"k": "v0", "l": "v100"}
    assert reported(host, DiskChanged) == []


@pytest.mark.parametrize("seed", range(6))
def test_a_torn_write_leaves_a_prefix(seed):
    batch = {
        "start": lambda *_: [Persist(tuple((f"k{n}", n) for n in range(4)), (Emit(ToyEvent("a", "all")),))]
    }
    host = toy_host({"a": batch}, seed=seed)
    assert do(host, TearWrite("a")) is None
    run(host, 100)
    content = host.machines["a"].disk.content
    assert list(content.items()) == [(f"k{n}", n) for n in range(len(content))]
    assert len(content) < 4
    assert emitted(host) == []
    assert host.machines["a"].state == DOWN
    assert not host.active_faults
    assert len(reported(host, FaultEnded)) == 1
    # The fault has ended, so writes after the restart are durable.
    do(host, RestartNode("a"))
    run(host, 200)
    assert emitted(host) == [(110, "all")]


def test_torn_value_is_undetected_without_checksums():
    batch = {"start": lambda *_: [Persist((("k", 64),), (Emit(ToyEvent("a", "all")),))]}
    host = toy_host({"a": batch})
    host.rules = replace(host.rules, checksums=False)
    assert do(host, TearWrite("a")) is None
    assert not reported(host, FaultBegan)[0].event.inside
    run(host, 100)
    assert host.machines["a"].disk.content["k"] not in (64, None)


def test_bit_rot_is_detected_on_restart():
    host = toy_host(writer("k", "l"))
    run(host, 150)
    assert do(host, RotDisk("a", "k")) is None
    assert host.machines["a"].disk.content == {"k": "v0", "l": "v100"}
    do(host, KillNode("a"))
    do(host, RestartNode("a"))
    toy: Any = host.machines["a"].process
    assert toy.disk["damaged"] == ("k",)
    assert "k" not in toy.disk
    assert not host.active_faults


def test_overwriting_repairs_bit_rot():
    host = toy_host(writer("k"))
    run(host, 50)
    do(host, RotDisk("a", "k"))
    run(host, 150)
    assert not host.active_faults
    assert not host.machines["a"].disk.damaged


def test_ending_bit_rot_restores_value():
    host = toy_host(writer("k"))
    host.rules = replace(host.rules, checksums=False)
    run(host, 50)
    do(host, RotDisk("a", "k"))
    assert host.machines["a"].disk.content["k"] != "v0"
    do(host, EndFault("bit-rot:a"))
    assert host.machines["a"].disk.content["k"] == "v0"


def test_a_wiped_disk_is_empty_and_its_machine_is_down():
    host = toy_host(writer("k"))
    run(host, 50)
    assert do(host, WipeDisk("a")) is None
    assert host.machines["a"].disk.content == {}
    assert host.machines["a"].state == DOWN
    assert rejection_code(do(host, WipeDisk("a"))) == "disk-empty"


@pytest.mark.parametrize(
    ("wiped", "inside"),
    [
        pytest.param(["s1"], [True], id="one of five"),
        pytest.param(["s1", "s2"], [True, True], id="two of five: three are intact"),
        pytest.param(["s1", "s2", "s3"], [True, True, False], id="three of five: two do not suffice"),
    ],
)
def test_wipe_is_inside_model_while_majority_is_intact(wiped, inside):
    run_ = Run()
    for node in wiped:
        assert run_.submit(WipeDisk(node)) is None
    assert [event.inside for event in run_.events_of(FaultBegan)] == inside


# Clocks


def ticker() -> dict:
    tick = lambda *_: [SetTimer("tick", 100)]  # noqa: E731
    return {"a": {"start": tick, "timer": tick}, "x": {}}


def test_drift_affects_timers_until_it_ends():
    host = toy_host(ticker())
    assert do(host, DriftClock("a", 250_000)) is None
    run(host, 401)
    assert [at_us for at_us, _ in seen(host, "a")] == [100, 200, 300, 400, 500]  # In local time.
    assert do(host, EndFault("clock-drift:a")) is None
    assert host.machines["a"].clock.drift_ppm == 0


@pytest.mark.parametrize(
    ("ppm", "inside"),
    [(10_000, True), (-10_000, True), (10_001, False), (-10_001, False)],
)
def test_drift_within_bound_is_inside_model(ppm, inside):
    run_ = Run()
    assert run_.submit(DriftClock("s1", ppm)) is None
    assert run_.events_of(FaultBegan)[-1].inside is inside


def test_clock_steps_and_skews_add_up_without_moving_timers():
    host = toy_host(ticker())
    do(host, SkewClock("a", 1_000))
    do(host, StepClock("a", -300))
    clock = host.machines["a"].clock
    assert (clock.offset_us, clock.drift_ppm) == (700, 0)
    run(host, 250)
    assert [at_us for at_us, _ in seen(host, "a")] == [100, 200]
    do(host, EndFault("clock-skew:a"))
    assert clock.offset_us == -300
    assert do(host, HealEverything()) is None
    assert clock.offset_us == 0


# Editing


def an_accept() -> Accept:
    value = (Request("w1.0", 3, Put("k1", "old")),)
    return Accept(Ballot(2, "s1"), 7, value, mark_of(value), 6)


def test_editable_fields_of_accept():
    editable = fields(an_accept())
    assert editable["ballot"] == "2.s1"
    assert editable["slot"] == "7"
    assert editable["value.0.op.value"] == "old"
    assert "mark" not in editable


@pytest.mark.parametrize(
    ("field", "text", "get", "expected"),
    [
        pytest.param("ballot", "9.s3", lambda m: m.ballot, Ballot(9, "s3"), id="ballot"),
        pytest.param("slot", "8", lambda m: m.slot, 8, id="slot"),
        pytest.param("value.0.op.value", "new", lambda m: m.value[0].op.value, "new", id="value"),
        pytest.param(
            "value.0.op.value", "new", lambda m: m.mark == mark_of(m.value), True, id="its checksum"
        ),
    ],
)
def test_a_field_is_edited(field, text, get, expected):
    assert get(edit_field(an_accept(), field, text, ["s1", "s3"])) == expected


def test_nested_vote_can_be_edited():
    value = (Request("", 0, Put("k", "v")),)
    promise = Promise(Ballot(2, "s1"), (Vote(3, Ballot(1, "s2"), value, mark_of(value)),), 2)
    changed = edit_field(promise, "votes.0.ballot", "4.s3", ["s3"])
    assert isinstance(changed, Promise)
    assert changed.votes[0].ballot == Ballot(4, "s3")


@pytest.mark.parametrize(
    ("field", "text", "code"),
    [
        pytest.param("nonsense", "1", "unknown-field", id="no such field"),
        pytest.param("mark", "1", "unknown-field", id="a checksum follows its value"),
        pytest.param("slot", "x", "bad-value", id="slot: no number"),
        pytest.param("slot", "", "bad-value", id="slot: nothing"),
        pytest.param("slot", "-1", "bad-value", id="slot: negative"),
        pytest.param("slot", "1e9", "bad-value", id="slot: no integer"),
        pytest.param("slot", "9999999", "bad-value", id="slot: far away"),
        pytest.param("slot", "9" * 10_000, "bad-value", id="slot: endless"),
        pytest.param("ballot", "9", "bad-value", id="ballot: no node"),
        pytest.param("ballot", "9.z9", "bad-value", id="ballot: no such node"),
        pytest.param("ballot", "0.s1", "bad-value", id="ballot: round 0"),
        pytest.param("ballot", "99999999999.s1", "bad-value", id="ballot: round too high"),
        pytest.param("value.0.op.value", "x" * 257, "bad-value", id="value: too long"),
    ],
)
def test_invalid_edit_is_rejected(field, text, code, messages):
    rejected = edit_field(an_accept(), field, text, ["s1", "s3"])
    assert isinstance(rejected, Refused)
    assert rejected.code == code
    assert code in messages["refused"]


# The intruder


@pytest.mark.parametrize("kind", KINDS)
def test_forged_messages_are_rejected_unless_authentication_is_off(kind):
    target = "w1" if kind == "client-reply" else "s2"
    run_ = Run()
    before = len(run_.events_of(MessageRefused))
    assert run_.submit(ForgeMessage(kind, target, "s1")) is None
    run_.advance(2 * SECOND)
    [rejected] = run_.events_of(MessageRefused)[before:]
    assert (rejected.dst, rejected.claims, rejected.reason) == (target, "s1", "forged")
    assert run_.world.view()["node"][target]["refused"] == 1
    run_.submit(SetAuthentication(False))
    run_.submit(ForgeMessage(kind, target, "s1"))
    assert not run_.events_of(FaultBegan)[-1].inside
    run_.advance(2 * SECOND)
    assert len(run_.events_of(MessageRefused)) == before + 1
    run_.assert_state_matches()


def test_without_authentication_a_forged_prepare_deposes_the_leader():
    run_ = Run()
    view = run_.world.view()["memory"]
    leader = next(node for node, fields_ in view.items() if fields_.get("leading"))
    others = [node for node in ("s1", "s2", "s3", "s4", "s5") if node != leader]
    run_.submit(SetAuthentication(False))
    for node in others[:3]:
        run_.submit(ForgePrepare(node, leader))
    run_.advance(3 * SECOND)
    promised = [run_.world.view()["node"][node]["promised"][0] for node in others[:3]]
    assert promised == [1_000_000] * 3


def test_disabling_authentication_with_forgery_in_flight_is_outside_model():
    run_ = Run()
    run_.submit(ForgeMessage("accept", "s2", "s1"))
    run_.submit(SetAuthentication(False))
    assert not run_.events_of(FaultBegan)[-1].inside


def test_healing_restores_scenario_authentication_setting():
    scenario = load_scenario("classroom")
    bare = replace(scenario, network=replace(scenario.network, authentication=False))
    world = World(bare, 1)
    world.start()
    assert not isinstance(world.take(SetAuthentication(True)), Refused)
    assert not isinstance(world.take(HealEverything()), Refused)
    assert not world.fault_context().network.authentication
