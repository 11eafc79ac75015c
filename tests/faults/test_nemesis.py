"""The nemesis is deterministic, configurable and part of the simulation, and its faults can be healed."""

from __future__ import annotations

import hashlib
import pickle
import subprocess
import sys

import pytest

from app.faults import DRAWABLE, FAULTS
from app.faults.events import NemesisActed, NemesisSet
from app.faults.heal import HealEverything
from app.faults.nemesis import DEFAULT, IF_EMPTY, Nemesis
from app.faults.set_nemesis import SetNemesis
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import SECOND
from tests.faults.harness import Run, assert_healthy
from tests.support.seeds import wide


def run_with_nemesis(
    seed: int, steps: int, faults: tuple[str, ...] = (), per_1000_s: int = 3_000
) -> tuple[Run, list[Command]]:
    """Run a nemesis from outside the simulation, as a search does."""
    run, nemesis, commands = Run(), Nemesis(seed, faults, per_1000_s), []
    for _ in range(steps):
        run.advance(nemesis.wait_us())
        command = nemesis.draw(run.fault_context)
        if command is not None:
            assert run.submit(command) is None, f"{command} was drawn, but was rejected"
            commands.append(command)
    return run, commands


def test_fault_schedule_is_determined_by_seed():
    first, again, other = run_with_nemesis(1, 25)[1], run_with_nemesis(1, 25)[1], run_with_nemesis(2, 25)[1]
    assert first == again
    assert first != other
    assert len(first) > 15


def test_nemesis_injects_only_selected_faults():
    _, commands = run_with_nemesis(5, 40, ("slow-disk", "ring"))
    assert {str(command.__struct_config__.tag) for command in commands} <= {
        "slow-disk",
        "make-ring",
        "end-fault",
        "heal-everything",
    }


@pytest.mark.slow
def test_default_faults_stay_inside_the_model():
    outside = {fault.name for fault in FAULTS if fault.model == "outside"}
    assert outside == {"lost-fsync"}
    assert set(DEFAULT) == set(DRAWABLE) - outside
    for seed in range(3):
        run, _ = run_with_nemesis(seed, 60)
        began = [entry.event for entry in run.log.entries if getattr(entry.event, "inside", True) is False]
        assert not began, f"seed {seed}: {began[0]} is outside"


def test_empty_list_keeps_its_released_meaning():
    assert hashlib.sha256(" ".join(IF_EMPTY).encode()).hexdigest()[:16] == "c8bcca7d195eb2ef"


DIGEST_SCRIPT = """
import dataclasses, hashlib, sys
import app.faults as faults
if sys.argv[1:]:
    faults.FAULTS = (dataclasses.replace(faults.slow_disk.FAULT, name="extra"), *faults.FAULTS)
    faults.DRAWABLE = ("extra", *faults.DRAWABLE)
from app.faults.nemesis import DEFAULT
from app.faults.set_nemesis import SetNemesis
from app.scenarios.loader import load_scenario
from app.world.world import World
assert ("extra" in DEFAULT) == bool(sys.argv[1:])
world = World(load_scenario("raft"), 1)
entries = world.start() + world.take(SetNemesis(1_000)) + world.advance(10_000_000)
print(hashlib.sha256(repr(entries).encode()).hexdigest())
"""


@pytest.mark.slow
def test_an_extra_fault_does_not_change_a_stored_run():
    before, after = (
        subprocess.check_output([sys.executable, "-c", DIGEST_SCRIPT, *extra]) for extra in ([], ["extra"])
    )
    assert before == after


def test_naming_the_faults_gives_the_same_schedule_as_an_empty_list():
    runs = Run(), Run()
    for run, command in zip(runs, (SetNemesis(3_000), SetNemesis(3_000, IF_EMPTY, 0, True)), strict=True):
        run.submit(command)
        run.advance(8 * SECOND)
    assert runs[0].events_of(NemesisActed) == runs[1].events_of(NemesisActed)


@pytest.mark.parametrize(
    ("faults", "rate", "message"),
    [
        pytest.param(
            ("nonsense",),
            1,
            "faults has the unknown name 'nonsense'. Available: kill, pause, partition, cut-link, majority, isolate,",
            id="no such fault",
        ),
        pytest.param((), 0, "per_1000_s must be at least 1 \\(got 0\\)", id="never"),
    ],
)
def test_invalid_settings_are_rejected(faults, rate, message):
    with pytest.raises(ValueError, match=message):
        Nemesis(1, faults, rate)


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(10), in_ci=3))
def test_heal_everything_always_works(seed):
    """From any state, healing removes every fault, restarts every node and restores progress."""
    run, _ = run_with_nemesis(seed, 15 + 3 * seed)
    rejected = run.submit(HealEverything())
    assert rejected is None or rejected.code == "all-healthy"
    assert_healthy(run.fault_context)
    run.assert_state_matches()
    before = run.applied()
    run.advance(40 * SECOND)
    assert run.applied() > before, "nothing was decided in 40 s without faults"
    assert_healthy(run.fault_context)
    run.assert_state_matches()


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_heal_everything_works_outside_the_model_too(seed):
    run, _ = run_with_nemesis(seed, 40, DRAWABLE)
    run.submit(HealEverything())
    assert_healthy(run.fault_context)
    run.assert_state_matches()


def test_nemesis_behaves_identically_in_a_copy():
    run = Run()
    assert run.submit(SetNemesis(2_000)) is None
    run.assert_state_matches()
    assert run.log.state["nemesis"]["nemesis"]["per_1000_s"] == 2_000
    run.advance(5 * SECOND)
    copy = pickle.loads(pickle.dumps(run.world))
    copy_entries, original_entries = (
        copy.advance(copy.now_us + 10 * SECOND),
        run.world.advance(run.world.now_us + 10 * SECOND),
    )
    assert copy_entries == original_entries
    run.follow(original_entries)
    run.assert_state_matches()
    acted = [entry for entry in run.log.entries if type(entry.event) is NemesisActed]
    assert len(acted) > 10
    [enabled] = [entry for entry in run.log.entries if type(entry.event) is NemesisSet]
    assert {entry.cause for entry in acted} == {enabled.seq}


def test_heal_everything_stops_nemesis():
    run = Run()
    run.submit(SetNemesis(2_000))
    run.advance(8 * SECOND)
    assert run.submit(HealEverything()) is None
    assert_healthy(run.fault_context)
    assert "nemesis" not in run.world.view()
    seen = len(run.events_of(NemesisActed))
    run.advance(8 * SECOND)
    assert len(run.events_of(NemesisActed)) == seen
    run.assert_state_matches()


def test_stopping_nemesis_leaves_its_faults_active():
    run = Run()
    run.submit(SetNemesis(5_000, ("slow-disk",)))
    while not run.fault_context.active_faults:
        run.advance(SECOND)
    assert run.submit(SetNemesis(0)) is None
    assert run.fault_context.active_faults
    assert isinstance(run.submit(SetNemesis(0)), Refused)


@pytest.mark.parametrize(
    "command",
    [
        pytest.param(SetNemesis(-1), id="negative rate"),
        pytest.param(SetNemesis(1_000_001), id="too often"),
        pytest.param(SetNemesis(1, ("nonsense",)), id="no such fault"),
        pytest.param(SetNemesis(1, (), -1), id="negative seed"),
        pytest.param(SetNemesis(0), id="already stopped"),
    ],
)
def test_invalid_set_nemesis_is_rejected(command, messages):
    rejected = Run().submit(command)
    assert rejected is not None
    assert rejected.code in messages["refused"]


def test_nemesis_faults_have_a_causal_chain():
    run = Run()
    run.submit(SetNemesis(5_000, ("kill",)))
    run.advance(3 * SECOND)
    killed = next(entry for entry in run.log.entries if type(entry.event).__name__ == "NodeKilled")
    base = run.log.entries[0].seq
    chain, entry = [], killed
    while entry.cause is not None and entry.cause >= base:
        entry = run.log.entries[entry.cause - base]
        chain.append(type(entry.event).__name__)
    assert chain == ["NemesisActed", "NemesisSet", "CommandTaken"]
