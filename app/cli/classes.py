"""`synod class` and `synod class-results`."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import click

from app.cli.base import CliError, command, load_settings
from app.cli.database import open_archive
from app.cli.options import combine
from app.cli.output import print_file
from app.cli.served_database import source_options
from app.cli.tree import CLASS_OPTIONS
from app.i18n import translate


@command("class")
@combine(*(click.option(f"--{name}", metavar=metavar) for name, (metavar, _) in CLASS_OPTIONS.items()))
@click.option("--open", is_flag=True)
def serve_class(**_options: Any) -> None:
    """Declare the options for help, completion and errors. `app.entry.program` starts the server without click."""
    raise CliError(translate("cli-class-needs-synod"))


@command("class-results")
@click.option("--output", type=click.Path(dir_okay=False, path_type=Path), metavar="FILE")
@click.option("--number", type=click.IntRange(1, 10**9), metavar="NUMBER")
@click.option("--questions", is_flag=True)
@source_options
def export_results(output: Path | None, number: int | None, questions: bool) -> None:
    """Write the results of a class as CSV."""
    from app.history.classes import Classes
    from app.server.classes.report import questions_csv, results_csv

    with open_archive() as (database, _):
        found = None if database is None else Classes(database).get(number)
        if found is None:
            raise CliError(translate("cli-class-not-found"))
        store, lessons = Classes(database), load_settings().lessons
        text = questions_csv(store, found.number) if questions else results_csv(store, found.number, lessons)
    data = text.encode()
    if output is None:
        print_file([data])
        return
    try:
        output.write_bytes(data)
    except OSError as error:
        raise CliError(f"{output}: {error.strerror}") from None
