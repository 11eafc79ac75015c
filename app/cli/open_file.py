"""`synod runs open`: open runs that another Synod server saved."""

from __future__ import annotations

import sys
import time
from pathlib import Path
from typing import Any

import click

from app.cli.base import CliError, command, read_text
from app.cli.client import RejectedError, Server, server_options
from app.cli.failures import NEGATIVE_STATUS, FailureError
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
    """Open a .synod file, or import a SQLite database."""
    from app.history.importer import is_database
    from app.history.run_file import FILE_BYTES_MAX

    if is_database(Path(file)):
        import_database(server, Path(file))
    else:
        sys.exit(open_run_file(server, read_text(file, FILE_BYTES_MAX)))


def import_database(server: Server, file: Path) -> None:
    from app.history.importer import committed_state
    from app.history.run_file import RunFileError

    server.timeout_s = None  # The server migrates the database before it responds.
    try:
        with committed_state(file) as copy, copy.open("rb") as body:
            headers = {"Content-Length": str(copy.stat().st_size)}
            started = server.request("POST", "/openings/database", body=body, headers=headers)
    except RunFileError as error:
        raise CliError(str(error)) from None
    result = wait_for_import(server, started)
    for run, report in result["reports"].items():
        print_result(
            _summary({"run": run} | report), lambda opened: translate("cli-run-imported", run=opened["run"])
        )
    for part, reason in result["left_out"].items():
        warn(translate("ui-file-left-out", run=part, why=reason))
    if result["opened"]:
        warn(sentence(translate("ui-file-opened", sentence=result["sentence"])))
    if result["state"] != "done" and not result["left_out"]:
        raise FailureError(translate("cli-open-stopped"))
    if result["left_out"]:
        raise CliError(translate("cli-open-incomplete"))


def _summary(result: dict[str, Any]) -> dict[str, Any]:
    return {name: result[name] for name in RESULT_FIELDS if name in result and result[name] != []}


def open_run_file(server: Server, text: str) -> int:
    """Open a run file, and return the exit status: negative if the new run is not the one that was saved."""
    result = wait_for_import(server, server.request("POST", "/openings", json={"file": text}))
    if result["state"] != "done":
        raise RejectedError(result["sentence"])
    print_result(_summary(result), lambda opened: translate("cli-run-started", run=opened["run"]))
    warn(translate("cli-in-run", run=result["run"], message=sentence(result["sentence"])))
    print_warnings(result)
    return NEGATIVE_STATUS if result.get("identical") is False or result.get("not_reapplied") else 0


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
