"""`synod runs diff`: show where two recorded runs diverge, and how their metrics differ."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING, Any

import click
from msgspec import to_builtins

from app.cli.base import CliError, command
from app.cli.database import find_run, open_archive
from app.cli.options import json_option, plugin_option
from app.cli.output import counted, print_json, print_lines, print_row
from app.cli.served_database import source_options
from app.i18n import span_text, translate

if TYPE_CHECKING:
    from app.history.archive import Archive, StoredRun
    from app.server.queries.difference import RunDifference

COLUMNS = (38, 14)


@command("runs diff", local=True)
@click.argument("one", metavar="RUN1")
@click.argument("other", metavar="RUN2")
@plugin_option
@source_options
@json_option
def diff(one: str, other: str, as_json: bool) -> None:
    """Compare two recorded runs."""
    from app.history.reader import Reader
    from app.history.whole_reader import WholeReader
    from app.scenarios import ScenarioError
    from app.server.queries.difference import compare, describe_entry, recorded_protocol

    with open_archive() as (database, archive):
        runs = (_complete_run(archive, one), _complete_run(archive, other))
        reader = WholeReader(Reader(database), *runs)
        try:
            result = compare(reader, runs)
        except ScenarioError as error:
            raise CliError(str(error)) from None
        protocols = [recorded_protocol(reader, run.run) for run in runs]
    if result.same:
        _print_same(result, as_json)
        return
    if as_json:
        sides = [
            {"run": run, "first": describe_entry(side.first, protocol), "figures": side.metrics}
            for run, protocol, side in zip((one, other), protocols, result.sides, strict=True)
        ]
        summary = {"entries": result.entries, "until_us": result.until_us, "sentence": result.sentence}
        print_json({"same": False, **summary, "sides": sides, "changed": to_builtins(result.changed)})
    else:
        _print_difference((one, other), protocols, result)
    sys.exit(1)


def _print_same(result: RunDifference, as_json: bool) -> None:
    if as_json:
        print_json(
            {"same": True, "entries": result.entries, "digest": result.digest}
            | ({"goes_on": result.goes_on} if result.goes_on else {})
        )
    elif result.goes_on:
        print_lines(
            translate(
                "cli-diff-prefix",
                entries=counted("cli-count-entries", result.entries),
                run=result.goes_on,
            )
        )
    else:
        print_lines(translate("cli-diff-same", entries=counted("cli-count-entries", result.entries)))


def _complete_run(archive: Archive | None, run: str) -> StoredRun:
    stored = find_run(archive, run)
    if stored.first_seq > 0:
        raise CliError(translate("cli-diff-truncated", run=run, reason=stored.missing_reason))
    return stored


def _print_difference(runs: tuple[str, str], protocols: list[str], result: Any) -> None:
    from app.history.difference import count_moved_pods
    from app.server.queries.difference import describe_entry

    sides, until_us = result.sides, result.until_us
    print_lines(
        translate(
            "cli-diff-diverges",
            time=span_text(result.at_us),
            entries=counted("cli-count-entries", result.entries),
        )
    )
    for run, protocol, side in zip(runs, protocols, sides, strict=True):
        print_lines(f"  {run}: {describe_entry(side.first, protocol)}")
        for entry in side.landmarks:
            print_lines(f"    {span_text(entry.at_us)}: {describe_entry(entry, protocol)}")
    print_lines(result.sentence)
    print_row(translate("cli-diff-until", time=span_text(until_us)), runs, COLUMNS)
    for figure in result.changed:
        print_row(figure.label, figure.texts, COLUMNS)
    different, placed = count_moved_pods(*sides)
    if placed:
        print_lines(
            translate("cli-diff-moved", moved=f"{different:,}", placed=counted("cli-count-pods", placed))
        )
