"""Record the other ending of a write as a branch of its run."""

from __future__ import annotations

from app.experiments.follow.alternative import Alternative
from app.runs.info import Origin
from app.server.common.permissions import writes
from app.server.common.scripts import Script, to_plain_commands, to_stored_commands
from app.server.control import RunControl
from app.server.repeat.side_runs import SideRuns


@writes
def record_alternative(runs: RunControl, side_runs: SideRuns, run: str, alternative: Alternative) -> str:
    """Return a branch with the change and the run's later commands. It expires like any side of a comparison."""
    stored, change, until_us = runs.stored(run), alternative.change, alternative.until_us
    recorded = to_plain_commands(runs.archive.commands(run))
    commands = [one for one in recorded if one["seq"] <= alternative.shared_seq]
    later = [one for one in recorded[len(commands) :] if one["seq"] not in alternative.omitted]
    commands.append({"at_us": change.at_us, "command": change.command})
    commands += [
        {name: value for name, value in one.items() if name != "seq"}
        for one in later
        if one["at_us"] <= until_us
    ]
    origin = Origin("branch", {"run": run, "at_us": change.at_us - 1})
    source = stored.scenario, stored.scenario_text, stored.seed
    script = Script(*source, to_stored_commands(commands), until_us, origin, (run, alternative.shared_seq))
    return side_runs.create(script, run)
