"""Turn a scenario and a file of timed commands into a run file, for `runs new --commands`."""

from __future__ import annotations

import msgspec

from app.cli.base import CliError
from app.cli.failures import FailureError
from app.cli.output import warn
from app.cli.simulate import command_problems, read_commands, rejected_command
from app.experiments.execute import execute
from app.history.run_file import FORMAT, RunFile, TimedCommand
from app.runs.engine import core_version
from app.runs.results import ResultTracker
from app.scenarios import ScenarioError, load_scenario
from app.scenarios.design import run_label
from app.server.common.scenario_text import text_of
from app.world.registry import plain_command
from app.world.runner import CommandRejectedError, SimulationFailedError
from app.world.wire import Digest
from app.world.world import World

AFTER_LAST_US = 30_000_000
"""How long the run continues after its last command, by default."""


def scripted_run_file(
    scenario: str, settings: dict[str, str], seed: int, script: str | None, until_us: int | None
) -> tuple[str, int]:
    """Simulate the run here, so that a rejected command is reported with its line. Return the file and the exit status."""
    try:
        loaded = load_scenario(scenario, settings)
        commands = [] if script is None else read_commands(script)
    except ScenarioError as error:
        raise CliError(str(error)) from None
    if until_us is None:
        until_us = max((timed.at_us for timed in commands), default=0) + AFTER_LAST_US
    world, digest, count = World(loaded, seed), Digest(), 0
    tracker = ResultTracker(world)
    try:
        for entries in execute(world, commands, until_us):
            digest.extend(entries)
            tracker.add(entries)
            count += len(entries)
    except CommandRejectedError as error:
        raise rejected_command(error, world) from None
    except SimulationFailedError as error:
        raise FailureError(str(error)) from None
    problems, status = command_problems(tracker, world, ignore_not_found=False)
    for problem in problems:
        warn(problem)
    due = [
        TimedCommand(timed.at_us, plain_command(timed.command))
        for timed in commands
        if timed.at_us <= until_us
    ]
    name, plain = run_label(loaded.name, settings), msgspec.json.decode(text_of(loaded))
    file = RunFile(FORMAT, "", name, seed, until_us, core_version(), {count - 1: digest.hex}, due, plain)
    return msgspec.json.encode(file).decode(), status
