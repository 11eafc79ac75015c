"""Opening a run that another Synod saved."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

import msgspec

from app.history.archive import StoredRun
from app.history.run_file import RunFile, RunFileError, TimedCommand, judged, read, written
from app.runs.about import Origin
from app.scenarios import scenario_from
from app.server.beside import beside
from app.server.errors import RefusedError
from app.server.scenario_text import text_of
from app.server.service import Synod
from app.world.registry import decode_command

Plain = dict[str, Any]
REBUILT_S = 0.05
"""So often a new run is asked whether its record is whole."""


class Wanted(msgspec.Struct, frozen=True):
    """A saved run that can be executed here. scenario, commands: as worker processes take them."""

    file: RunFile
    scenario: str
    commands: list[Plain]


def saved(synod: Synod, run: str, cursor_us: int | None = None) -> str:
    """A run as a file, up to now. Raises: RefusedError."""
    stored = _whole(synod, run)
    return written(stored, synod.archive.commands(run), synod.archive.digests(run), cursor_us)


def _whole(synod: Synod, run: str) -> StoredRun:
    """The run as it is recorded; one whose commands are being executed for the first time is waited for."""
    until_s = time.monotonic() + synod.settings.api_timeout_s
    while synod.ask(lambda: _is_coming(synod, run)):
        if time.monotonic() > until_s:
            raise RefusedError("run-not-ready", 409, run=run)
        time.sleep(REBUILT_S)
    return synod.settle(run)


def _is_coming(synod: Synod, run: str) -> bool:
    """One that is only brought back has its whole record already; a new branch has none of its own."""
    live, stored = synod.registry.live.get(run), synod.archive.get(run)
    if live is None or stored is None or not live.rebuilding:
        return False
    return live.body.tail.head_seq >= stored.head_seq or stored.head_seq == stored.forked_at_seq


def wanted(text: str) -> Wanted:
    """What a file asks for. Raises: RunFileError, ScenarioError."""
    file = beside(lambda: read(text), len(text))
    scenario = text_of(scenario_from(file.scenario))
    return Wanted(file, scenario, [_taken(number, one) for number, one in enumerate(file.commands, 1)])


def open_file(synod: Synod, text: str) -> Plain:
    """A new run that is paused where the file ends, and whether it went the same. Raises: RunFileError, ScenarioError."""
    return executed(synod, wanted(text))


def executed(synod: Synod, one: Wanted, heard: Callable[[int], bool] | None = None) -> Plain:
    """The new run, `identical` and `sentence`.

    heard: is told the virtual time that was reached, and says whether to go on.
    Raises: TooManyRuns, WorkerFailed; WorkStopped when it shall not go on.
    """
    file = one.file
    job = {"scenario": one.scenario, "seed": file.seed, "commands": one.commands, "until_us": file.until_us}
    crew = synod.processes.opening()
    found = crew.submit("replayed", heard=heard, **job, seqs=sorted(file.digests)).result()
    identical, sentence = judged(file, found["digests"], synod.engine.core_version)
    origin = Origin("file", {"run": file.run, "behaviour": file.behaviour})
    same = (file.name, one.scenario, file.seed)
    meta = synod.open_scripted(*same, found["taken"], file.until_us, origin)
    return {**meta, "identical": identical, "sentence": sentence, "cursor_us": file.cursor_us}


def _taken(number: int, one: TimedCommand) -> Plain:
    """As worker processes take it. Raises: RunFileError for one that this Synod does not know."""
    try:
        decode_command(one.command)
    except msgspec.ValidationError as error:
        raise RunFileError(f"Command {number} of this file cannot be given here: {error}.") from None
    return {"at_us": one.at_us, "command": one.command}
