"""`synod open`: runs that another Synod saved."""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any

import click

from app.cli.acts import Declined, Server, acting
from app.cli.base import Sentence, command, read_text, tell

POLL_S = 0.25


@command("open")
@click.argument("file", metavar="FILE")
@acting
def open_file(file: str, server: str, token: str | None, run: str | None) -> None:
    """Execute a saved run (.synod) as a new one, and say whether it went the same.

    FILE may be a database of another Synod (SQLite), too: then all its runs, the oldest first.
    """
    from app.history.other import is_database, runs_in
    from app.history.run_file import FILE_BYTES_MAX, RunFileError
    from app.server.run_file import save_with_secrets

    line = Server(server, token)
    if not is_database(Path(file)):
        _open(line, read_text(file, "saved run", FILE_BYTES_MAX))
        return
    left_out = 0
    try:
        with runs_in(Path(file), file, save_with_secrets) as runs:
            for run, text in runs.items():
                try:
                    _open(line, text())
                except (RunFileError, Declined) as error:
                    left_out += 1
                    tell(f"Run {run} is left out: {error}", err=True)
    except RunFileError as error:
        raise Sentence(error.sentence) from None
    if left_out:
        raise Sentence(f"{left_out} of {len(runs)} runs could not be opened.")


def _open(line: Server, text: str) -> None:
    """Raises: Sentence."""
    found = _wait(
        line, line.ask("POST", "/openings", json.dumps({"file": text}, ensure_ascii=False).encode())
    )
    if found["state"] != "done":
        raise Declined(found["sentence"] or "Opening the run was stopped.")
    fields = ("run", "identical", "not_reapplied", "omitted_secrets", "truncated_objects")
    click.echo(json.dumps({name: found[name] for name in fields if name in found and found[name] != []}))
    tell(f"Run {found['run']}: {found['sentence']}.", err=True)
    print_warnings(found)


def _wait(line: Server, opening: dict[str, Any]) -> dict[str, Any]:
    """Poll until the replay ends, however long it takes. Ctrl-C stops it."""
    path = f"/openings/{opening['opening']}"
    try:
        while opening["state"] == "running":
            time.sleep(POLL_S)
            opening = line.ask("GET", path)
    except KeyboardInterrupt:
        line.ask("DELETE", path)
        raise
    return opening


def print_warnings(report: dict[str, Any]) -> None:
    """Print what did not carry over into a replayed run."""
    for warning in report.get("warnings", ()):
        tell(f"{warning}.", err=True)
