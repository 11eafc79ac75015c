"""`synod site`: write the course as a static website."""

from __future__ import annotations

import shlex
import sys
from pathlib import Path

import click

from app.cli.base import CliError, command, load_settings
from app.i18n import translate


@command("site", local=True)
@click.argument("directory", metavar="DIR", type=click.Path(file_okay=False, path_type=Path))
@click.option("--lessons", metavar="DIR")
def site(directory: Path, lessons: str | None) -> None:
    """Write every lesson and demo as a static website."""
    from app.server.site.build import write_site
    from app.server.site.files import SiteError
    from app.teaching.demos.library import known_demos
    from app.teaching.lessons import known_lessons
    from app.teaching.script.errors import ScriptError

    if lessons and not Path(lessons).is_dir():
        raise CliError(translate("cli-site-no-lessons", directory=lessons))
    files, errors = known_lessons(lessons or load_settings().lessons)
    if errors:
        raise CliError("\n".join(errors))
    demos, label = list(known_demos().values()), translate("cli-site-recording")
    try:
        with click.progressbar(length=len(files) + len(demos), label=label, file=sys.stderr) as bar:
            size = write_site(directory, list(files.values()), demos, lambda: bar.update(1))
    except (SiteError, ScriptError) as error:
        raise CliError(error.sentence) from None
    except OSError as error:
        problem = {"file": str(error.filename or directory), "reason": error.strerror or str(error)}
        raise CliError(translate("cli-site-unwritable", **problem)) from None
    counts = {"lessons": len(files), "demos": len(demos), "megabytes": f"{size / 1e6:.1f}"}
    click.echo(translate("cli-site-written", directory=str(directory), **counts))
    click.echo(f"  python3 -m http.server --bind 127.0.0.1 --directory {shlex.quote(str(directory))}")
