"""`synod runs open`: open runs that another Synod server saved."""

from __future__ import annotations

import sys
import time
from pathlib import Path
from typing import Any

import click

from app.cli.base import CliError, command, read_text
from app.cli.client import RejectedError, Server, server_options
from app.cli.failures import FailureError
from app.cli.live_runs import print_warnings
from app.cli.options import force_json_option
from app.cli.output import print_result, sentence, warn
from app.i18n import translate

POLL_S = 0.25
RESULT_FIELDS = (
    "run",
    "identical",
    "recorded",
    "not_reapplied",
    "omitted_secrets",
    "truncated_objects",
    "warnings",
)


@command("runs open", local=True)
@click.argument("file")
@force_json_option
@server_options
def open_file(server: Server, file: str) -> None:
    """Open a .synod file, or every run in a SQLite database."""
    from app.history.importer import is_database, runs_in
    from app.history.run_file import FILE_BYTES_MAX, RunFileError
    from app.server.files.run_file import save_with_secrets

    if not is_database(Path(file)):
        open_run_file(server, read_text(file, FILE_BYTES_MAX))
        return
    skipped = 0
    try:
        with runs_in(Path(file), file, save_with_secrets) as runs:
            for run, read_run in runs.items():
                try:
                    open_run_file(server, read_run())
                except (RunFileError, RejectedError) as error:
                    skipped += 1
                    warn(translate("cli-open-skipped", run=run, reason=str(error)))
    except RunFileError as error:
        raise CliError(str(error)) from None
    if skipped:
        raise CliError(translate("cli-open-incomplete", skipped=skipped, total=len(runs)))


def open_run_file(server: Server, text: str) -> None:
    result = wait_for_import(server, server.request("POST", "/openings", json={"file": text}))
    if result["state"] != "done":
        raise RejectedError(result["sentence"])
    summary = {name: result[name] for name in RESULT_FIELDS if name in result and result[name] != []}
    print_result(summary, lambda opened: translate("cli-run-started", run=opened["run"]))
    warn(translate("cli-in-run", run=result["run"], message=sentence(result["sentence"])))
    print_warnings(result)


def wait_for_import(server: Server, job: dict[str, Any]) -> dict[str, Any]:
    """Poll until an import ends, however long it takes, with a progress bar in a terminal. Ctrl-C cancels it."""
    path, label = f"/openings/{job['opening']}", translate("cli-importing")
    try:
        with click.progressbar(
            length=1_000_000, label=label, show_eta=False, file=sys.stderr, hidden=not sys.stderr.isatty()
        ) as bar:
            while job["state"] == "running":
                time.sleep(POLL_S)
                job = server.request("GET", path)
                bar.update(job["reached_ppm"] - bar.pos)
    except KeyboardInterrupt:
        server.request("DELETE", path)
        raise
    if job["state"] != "done" and not job["sentence"]:
        raise FailureError(translate("cli-open-stopped"))
    return job
