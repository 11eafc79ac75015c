"""Properties common to all faults: they can be started, logged, generated and undone, and reject invalid input."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import msgspec
import pytest

from app.faults import ACTIONS, FAULTS
from app.faults.base import Fault, FormField
from app.faults.events import FaultBegan, FaultEnded
from app.faults.heal import EndFault, HealEverything
from app.simulation.randomness import stream
from app.vocabulary.base import Command, Refused
from app.world.registry import COMMANDS, decode_command
from tests.faults.harness import Run, assert_healthy, default_command

TOKENS = Path(__file__).parents[2] / "static" / "src" / "tokens.css"
UNDOABLE = [fault for fault in FAULTS if fault.undo is not None]


def any_command(fault: Fault, run: Run, seed: int = 0) -> Command:
    """Return a command that can start the fault now."""
    if fault.draw is None:
        return default_command(fault)
    for attempt in range(200):
        command = fault.draw(run.fault_context, stream(seed, f"test:{attempt}"))
        if command is not None and fault.begin.check(run.fault_context, command) is None:
            return command
    raise AssertionError(f"{fault.name} never finds anything to do")


by_name = pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.name)
undoable = pytest.mark.parametrize("fault", UNDOABLE, ids=lambda fault: fault.name)


@pytest.mark.sweep
@by_name
def test_fault_starts_and_folded_state_matches(fault):
    run = Run()
    seen = len(run.log.entries)
    command = any_command(fault, run)
    assert run.submit(command) is None
    tags = [tag for tag in run.log.tags()[seen:] if tag != "command-taken"]
    assert tags, "no event was emitted"
    run.assert_state_matches()
    run.advance(3_000_000)
    run.assert_state_matches()


@undoable
def test_fault_lasts_until_ended_by_id(fault):
    run = Run()
    assert run.submit(any_command(fault, run)) is None
    [id_] = run.fault_context.active_faults
    began = run.events_of(FaultBegan)[-1]
    assert (began.id, began.fault, began.at_us) == (id_, fault.name, run.world.now_us)
    assert run.log.state["fault"][id_]["detail"] == began.detail
    assert run.submit(EndFault(id_)) is None
    assert run.events_of(FaultEnded)[-1].id == id_
    if not any(machine.state == "down" for machine in run.fault_context.machines.values()):
        assert_healthy(run.fault_context)
    run.assert_state_matches()


@undoable
def test_ended_fault_can_be_restarted_from_its_detail(fault):
    """The dashboard relies on this to undo the end of a fault."""
    run = Run()
    assert run.submit(any_command(fault, run)) is None
    [id_] = run.fault_context.active_faults
    detail = run.log.state["fault"][id_]["detail"]
    assert run.submit(EndFault(id_)) is None
    again = decode_command({"type": str(fault.begin.command.__struct_config__.tag), **detail})
    assert run.submit(again) is None
    assert list(run.fault_context.active_faults) == [id_]


@undoable
def test_active_fault_cannot_be_started_twice(fault):
    run = Run()
    command = any_command(fault, run)
    assert run.submit(command) is None
    if fault.name == "bit-rot":
        [active] = run.fault_context.active_faults.values()
        command = decode_command({"type": "rot-disk", **active.detail})
    rejected = run.submit(command)
    assert rejected is not None
    assert rejected.code in ("fault-in-force", "authentication-is")


@pytest.mark.sweep
@by_name
def test_heal_everything_removes_fault(fault):
    run = Run()
    assert run.submit(any_command(fault, run)) is None
    run.advance(200_000)
    rejected = run.submit(HealEverything())
    assert rejected is None or rejected.code == "all-healthy"
    assert_healthy(run.fault_context)
    run.assert_state_matches()


def invalid_values(field: FormField) -> list[Any]:
    """Return well-typed values that every fault must reject."""
    if field.kind in ("node", "storage", "client", "any-node"):
        return ["z9", "x" * 10_000, "s1\n"] + ([] if field.kind == "any-node" else [""])
    if field.kind in ("int", "ppm", "us"):
        return [field.low - 1, field.high + 1, 1 << 62, -(1 << 62)]
    if field.kind == "choice":
        return ["nonsense", "", "x" * 10_000]
    if field.kind == "message":
        return [0, -1, 1 << 60]
    if field.kind == "field":
        return ["nonsense", "", "ballot.round.x", "__class__", "0", "." * 100]
    if field.kind == "disk-key":
        return ["nonsense", "x" * 10_000]
    if field.kind == "groups":
        return [(), (("s1",),), (("s1",), ("z9",)), (("s1",), ("s1",)), ((), ("s1",))]
    return []


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("fault", "field"),
    [
        pytest.param(fault, field, id=f"{fault.name}: {field.name}")
        for fault in FAULTS
        for field in fault.form
        if invalid_values(field)
    ],
)
def test_invalid_field_is_rejected_without_side_effects(fault, field, messages):
    run = Run()
    good = any_command(fault, run)
    before = run.fault_context.seq, dict(run.fault_context.active_faults)
    for value in invalid_values(field):
        bad = msgspec.structs.replace(good, **{field.name: value})
        rejected = run.submit(bad)
        assert isinstance(rejected, Refused), f"{bad} was accepted"
        assert rejected.code in messages["refused"], f"[refused] {rejected.code} is missing"
        assert all(len(str(text)) < 2_000 for text in rejected.fields.values())
    assert (run.fault_context.seq, run.fault_context.active_faults) == before
    run.assert_state_matches()


@by_name
def test_fault_is_fully_registered(fault, messages):
    tag = str(fault.begin.command.__struct_config__.tag)
    assert fault.begin.command.__doc__
    assert tag in messages["command"], f"[command] {tag} is missing"
    assert fault.sentence in messages["event"]
    assert fault.name in messages["fault"]
    assert f"{fault.name}-sentence" in messages["fault"]
    assert f"--{fault.band}:" in TOKENS.read_text("utf-8")
    assert tuple(field.name for field in fault.form) == fault.begin.command.__struct_fields__
    assert fault.end_tag is None or fault.end_tag in COMMANDS
    assert fault.group in (
        "machines",
        "network",
        "links",
        "messages",
        "clocks",
        "disks",
        "images",
        "intruder",
    )


@pytest.mark.parametrize("action", ACTIONS, ids=lambda action: str(action.command.__struct_config__.tag))
def test_every_fault_command_is_registered_and_named(action, messages):
    tag = str(action.command.__struct_config__.tag)
    assert COMMANDS[tag] is action.command
    assert tag in messages["command"]
