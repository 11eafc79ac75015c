"""A replay continues only from a position that lies on its own way."""

import pytest

from app.world.replay import Inputs, Position

KILL = {"at_us": 10, "command": {"type": "kill-node", "node": "s1"}}
RESTART = {"at_us": 20, "command": {"type": "restart-node", "node": "s1"}}
INPUTS = Inputs("setup", [KILL, RESTART])
CASES = {
    "the start": (0, 0, 0, True),
    "the target time": (15, 1, 15, True),
    "after the target time": (16, 1, 15, False),
    "before a command at the target time": (10, 0, 10, True),
    "after a command at the target time": (10, 1, 10, False),
    "after an earlier command": (10, 1, 11, True),
    "past a command that was not taken": (21, 1, 30, False),
    "after all commands": (25, 2, 30, True),
}


@pytest.mark.parametrize(("now_us", "commands", "until_us", "passes"), CASES.values(), ids=CASES)
def test_a_position_is_passed_only_on_the_way_to_the_target(now_us, commands, until_us, passes):
    assert INPUTS.passes(Position(0, now_us, commands, INPUTS.histories[commands]), until_us) is passes


@pytest.mark.parametrize(
    ("setup", "commands", "passes"),
    [
        ("setup", [KILL], True),
        ("other", [KILL], False),
        ("setup", [KILL | {"at_us": 9}], False),
        ("setup", [], False),
    ],
)
def test_runs_share_a_position_only_if_they_begin_alike(setup, commands, passes):
    assert Inputs(setup, commands).passes(Position(0, 15, 1, INPUTS.histories[1]), 30) is passes
