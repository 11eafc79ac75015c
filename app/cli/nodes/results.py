"""Writes the files of a test: its report, history, schedule, the nodes' logs and the run."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Iterable
from itertools import count
from pathlib import Path
from typing import Any

from app.checking.linearizability.jsonl import events
from app.cli.base import CliError
from app.cli.nodes import charts
from app.cli.output import seconds
from app.history.run_file import FORMAT, RunFile, TimedCommand, encode
from app.i18n import translate
from app.nodes.harness.coverage import Coverage
from app.nodes.harness.local import LocalRun
from app.nodes.harness.observer import Observer
from app.runs.engine import core_version
from app.runs.registry import new_run_id
from app.world.registry import plain_command
from app.world.scenario import to_plain

DEFAULT_FOLDER = "synod-results"
RUN_FILE, SCHEDULE_FILE, CHARTS_FILE = "run.synod", "schedule.jsonl", "charts.svg"


def create_folder(given: str | None, workload: str) -> Path:
    """Create the folder for a test's files: the given one, or a new one below `DEFAULT_FOLDER`. Raises CliError."""
    name = f"{workload}-{time.strftime('%Y%m%d-%H%M%S')}"
    for attempt in count(1):
        folder = Path(given) if given else Path(DEFAULT_FOLDER, name if attempt == 1 else f"{name}-{attempt}")
        try:
            folder.mkdir(parents=True, exist_ok=bool(given))
            break
        except OSError as error:
            if given or not folder.is_dir():
                raise CliError(
                    translate("test-cannot-write", path=str(folder), problem=str(error.strerror))
                ) from None
    return folder


def find_run_file(given: str | None) -> Path:
    """Return the given file, the run in the given folder, or the newest run one level below it. Raises CliError."""
    path = Path(given or DEFAULT_FOLDER)
    for candidate in (path, path / RUN_FILE):
        if os.path.isfile(candidate):
            return candidate
    if os.path.isdir(path) and (found := list(filter(os.path.isfile, path.glob(f"*/{RUN_FILE}")))):
        return max(found, key=os.path.getmtime)
    raise CliError(translate("test-no-result", path=str(path)))


def write_lines(path: Path, lines: Iterable[str]) -> None:
    """Write a text file. Raises CliError."""
    try:
        with path.open("w", encoding="utf-8", newline="\n") as file:
            file.writelines(f"{line}\n" for line in lines)
    except OSError as error:
        raise CliError(translate("test-cannot-write", path=str(path), problem=str(error.strerror))) from None


def write_results(
    folder: Path, nodes: Iterable[str], observer: Observer, coverage: Coverage, report: dict[str, Any]
) -> None:
    """Write the report, the client history and each node's stderr. Add the file of the charts to the report."""
    if observer.completions:
        write_lines(folder / CHARTS_FILE, [charts.draw(observer.completions, coverage.periods)])
        report["charts"] = str(folder / CHARTS_FILE)
    write_lines(folder / "report.json", [json.dumps(report, indent=1)])
    write_lines(
        folder / "history.jsonl",
        map(json.dumps, events(observer.check.operations.values(), observer.times_us)),
    )
    for node in nodes:
        blocks = observer.logs.get(node, ())
        lines = (f"{seconds(at_us):>10}  {line}" for at_us, text in blocks for line in text.split("\n"))
        write_lines(folder / f"{node}.log", lines)


def run_file_text(run: LocalRun) -> str:
    """Return the `.synod` file of a finished test, which opens at its violation. Raises RunNotSavedError."""
    verdict, world = run.observer.verdict, run.world
    return encode(
        RunFile(
            synod=FORMAT,
            run=new_run_id(),
            name=world.scenario.name,
            seed=run.seed,
            until_us=world.now_us,
            behaviour=core_version(),
            digests={run.entries - 1: run.digest.hex},
            commands=[TimedCommand(item.at_us, plain_command(item.command)) for item in run.commands],
            scenario=to_plain(world.scenario),
            cursor_us=run.observer.times_us[verdict.entries[-1]] if verdict else None,
        )
    )
