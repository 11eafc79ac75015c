"""Commands that read the database directly: `db-upgrade`, `runs list` and `runs verify`."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import islice
from typing import TYPE_CHECKING, Any

import click

from app.cli import output
from app.cli.base import CliError, command, load_settings, naming_database_option
from app.cli.failures import FailureError
from app.cli.options import DURATION, SEQ, database_option, json_option, plugin_option
from app.cli.output import counted, echo, print_json, print_lines, seconds
from app.cli.served_database import DatabaseElsewhereError, database_url, source_options
from app.i18n import translate, translate_code
from app.i18n.columns import pad_left, pad_right, table_lines

if TYPE_CHECKING:
    from app.cli.client import Server
    from app.history.archive import Archive, StoredRun
    from app.history.database import Database
    from app.history.verification import Verification

Row = dict[str, Any]
"""A listed run: `RUN_FIELDS` and its title."""

NO_LIMIT = 1 << 62
COLUMNS = ("run", "scenario", "seed", "state", "entries", "time", "created", "title")
RUN_FIELDS = (
    "run",
    "scenario",
    "seed",
    "state",
    "head_seq",
    "head_us",
    "digest",
    "core_version",
    "created_at",
)


@contextmanager
def open_database(url: str) -> Iterator[Database]:
    """Open a database, creating or upgrading it if necessary."""
    from app.history.database import Database, DatabaseError, limited_retries
    from app.history.lock import upgrade_unless_served

    try:
        database = Database(url)
        upgrade_unless_served(database)
    except DatabaseError as error:
        raise CliError(naming_database_option(str(error))) from None
    try:
        with limited_retries():
            yield database
    finally:
        database.dispose()


@contextmanager
def open_archive() -> Iterator[tuple[Any, Archive | None]]:
    """Open the database and its archive for reading, or yield (None, None) if the SQLite file does not exist.

    The file may have been moved away for a moment, and a new empty one would prevent moving it back.
    """
    from app.history.archive import Archive
    from app.history.files import file_of

    file = file_of(database_url())
    if file is not None and not file.exists():
        yield None, None
        return
    with open_database(database_url()) as database:
        yield database, Archive(database, NO_LIMIT)


def find_run(archive: Archive | None, run: str) -> StoredRun:
    """Return a recorded run, or raise CliError with the IDs of the newest runs."""
    stored = archive.get(run) if archive else None
    if stored is not None:
        return stored
    if newest := ", ".join(item.run for item in archive.runs(5)) if archive else "":
        raise CliError(translate("cli-run-not-found", run=repr(run), newest=newest))
    raise CliError(translate("cli-run-not-found-no-runs", run=repr(run)))


@command("db-upgrade")
@database_option
def db_upgrade() -> None:
    """Apply pending migrations."""
    with open_database(load_settings().database) as database:
        echo(translate("cli-db-up-to-date", url=database.durable.url.render_as_string(hide_password=True)))


@command("runs list")
@click.option("--search", default="")
@click.option("--protocol")
@click.option("--replicas", type=SEQ)
@click.option("--action")
@click.option("--episode")
@click.option("--min-downtime", "min_downtime_us", type=DURATION)
@click.option("--max-downtime", "max_downtime_us", type=DURATION)
@source_options
@json_option
def list_runs(search: str, as_json: bool, **options: Any) -> None:
    """Print the recorded runs, newest first."""
    given = {name: value for name, value in options.items() if value is not None}
    try:
        runs = _stored_runs(search, given)
    except DatabaseElsewhereError as elsewhere:
        runs = _served_runs(elsewhere.server, search, given)
    if as_json:
        print_json(runs)
    elif not runs:
        echo(translate("ui-runs-no-match" if search or given else "cli-no-runs"))
    elif output.is_terminal():
        _print_table(runs)
    else:
        _print_lines(runs)


def _stored_runs(search: str, options: dict[str, Any]) -> list[Row]:
    from app.server.common.run_names import default_names

    with open_archive() as (_, archive):
        if archive is None:
            return []
        runs = _search(archive, search, options) if search.strip() or options else archive.runs(NO_LIMIT)
        return [
            {name: getattr(run, name) for name in RUN_FIELDS} | {"title": run.name or title}
            for run, title in zip(runs, default_names(archive, runs), strict=True)
        ]


def _served_runs(server: Server, search: str, options: dict[str, Any]) -> list[Row]:
    """Return the runs that a server lists for this token. The time of each is how far it has played."""
    while (listing := server.request("GET", "/runs", fields={"search": search, **options})).get("unread"):
        pass  # Each request reads more of the runs that have no summary yet.
    _explain_search(() if listing["runs"] else listing.get("conditions", ()), listing.get("notes", ()))
    served = {"head_us": "now_us", "core_version": "current_version"}
    return [
        {name: run[served.get(name, name)] for name in RUN_FIELDS}
        | {"title": run["name"] or run["default_name"]}
        for run in listing["runs"]
    ]


def _explain_search(conditions: Sequence[Any], notes: Sequence[str]) -> None:
    """Print on stderr how a search was understood."""
    if conditions:
        output.warn(" ".join([translate("ui-runs-understood"), *(f"[{one['text']}]" for one in conditions)]))
    for note in notes:
        output.warn(note)


def _search(archive: Archive, query: str, options: dict[str, Any]) -> list[StoredRun]:
    from app.history.batching import QueryThrottle
    from app.history.reader import Reader
    from app.history.run_filters import RunFilters
    from app.history.run_search import search_runs
    from app.history.summaries import Summaries
    from app.server.common.run_names import search_labels

    budget = QueryThrottle(sleep=lambda _seconds: None).begin(float("inf"))
    filters, summaries = RunFilters(**options), Summaries(archive, Reader(archive.database))
    if refused := filters.refusal(archive.database):
        raise CliError(output.sentence(translate_code("refused", refused.code, refused.fields)))
    summaries.update_all(budget)
    labels = search_labels(archive)
    found = search_runs(archive.database, query, labels, budget, filters, summaries.unreadable, labels)
    _explain_search(() if found.runs else found.conditions, found.notes)
    return archive.get_many(found.runs)


def _print_table(runs: Sequence[Row]) -> None:
    """Print runs in aligned columns, with a header."""
    rows = [[translate(f"cli-column-{name}") for name in COLUMNS]]
    for run in runs:
        progress = [
            translate(f"cli-state-{run['state']}"),
            f"{run['head_seq'] + 1:,}",
            seconds(run["head_us"]),
        ]
        rows.append(
            [run["run"], run["scenario"], str(run["seed"]), *progress, run["created_at"], run["title"]]
        )
    print_lines(*table_lines(rows))


def _print_lines(runs: Sequence[Row]) -> None:
    """Print one line for each run, in the layout that scripts parse."""
    for run in runs:
        seed = pad_right(translate("cli-seed", seed=str(run["seed"])), 13)
        state = pad_right(translate(f"cli-state-{run['state']}"), 7)
        entries = pad_left(counted("cli-count-entries", run["head_seq"] + 1), 18)
        print_lines(
            f"{run['run']:<10} {run['scenario']:<16} {seed} {state} {entries} "
            f"{run['head_us'] / 1_000_000:>12,.3f} s  {run['created_at']}"
        )


@command("runs verify", local=True)
@click.argument("run")
@plugin_option
@source_options
@json_option
def verify(run: str, as_json: bool) -> None:
    """Replay a recorded run and compare the logs."""
    from msgspec.structs import replace

    from app.experiments.replay_jobs import replay_wire_entries
    from app.history.reader import Reader
    from app.history.verification import compare
    from app.history.whole_reader import WholeReader
    from app.runs.engine import core_version
    from app.server.queries.verification import is_from_recording
    from app.world.scenario import unknown_protocol

    with open_archive() as (database, archive):
        stored = find_run(archive, run)
        assert archive is not None
        if problem := unknown_protocol(json.loads(stored.scenario_text)):
            raise CliError(
                output.sentence(translate("refused-run-protocol-unknown", run=run, problem=problem))
            )
        commands = [
            {"at_us": item.at_us, "command": item.command}
            for item in archive.commands(run)
            if item.seq <= stored.head_seq
        ]
        replayed = replay_wire_entries(stored.scenario_text, stored.seed, commands, stored.head_us + 1)
        first_seq = stored.first_seq
        # A live run may record more entries while this command runs.
        reader = Reader(database)
        recorded = islice(reader.wire_entries(run, first_seq), stored.head_seq + 1 - first_seq)
        result = compare(recorded, islice(replayed, first_seq, stored.head_seq + 1), first_seq)
        if not result.identical:  # Entries that were deleted meanwhile are no difference.
            WholeReader(reader, stored).require(run, first_seq)
        result = replace(result, elsewhere=stored.core_version != core_version())
        is_partial = result.identical and is_from_recording(archive, stored)
    _print_verification(result, is_partial, as_json)
    if not result.identical:
        sys.exit(1)


def _print_verification(result: Verification, is_partial: bool, as_json: bool) -> None:
    """Print the verdict. Raises FailureError if the replay differs only because it hit an internal error."""
    replayed = result.first_difference.executed if result.first_difference else None
    if replayed is not None and replayed[3][0] == "handler-failed":
        raise FailureError(translate("cli-internal-error", error=replayed[3][2], file=""))
    if as_json:
        difference = None if result.first_difference is None else {"seq": result.first_difference.seq}
        print_json({"identical": result.identical, "entries": result.entries, "first_difference": difference})
    else:
        echo(result.sentence + (translate("error-only-entries") if is_partial else ""))
