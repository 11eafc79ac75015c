"""`synod site`: write Synod as a static website."""

from __future__ import annotations

import shlex
import sys
from pathlib import Path
from typing import TYPE_CHECKING

import click

from app.cli.base import CliError, command, load_settings
from app.cli.output import echo, warn
from app.environment import manual
from app.i18n import translate

if TYPE_CHECKING:
    from app.environment.config import Settings
    from app.site.cache import Cache
    from app.site.engine import Engine
    from app.teaching.lessons import LessonFile


@command("site", local=True)
@click.argument("directory", metavar="DIR", type=click.Path(file_okay=False, path_type=Path))
@click.option("--lessons", metavar="DIR")
@click.option("--recordings-only", is_flag=True)
@click.option("--require-simulator", is_flag=True)
def site(directory: Path, lessons: str | None, recordings_only: bool, require_simulator: bool) -> None:
    """Write Synod as a static website."""
    from app.site.files import SiteError
    from app.teaching.lessons import known_lessons
    from app.teaching.script.errors import ScriptError

    if recordings_only and require_simulator:
        raise click.UsageError(translate("cli-site-conflict"))
    if lessons and not Path(lessons).is_dir():
        raise CliError(translate("cli-site-no-lessons", directory=lessons))
    settings = load_settings()
    files, errors = known_lessons(lessons or settings.lessons)
    if errors:
        raise CliError("\n".join(errors))
    try:
        _write(directory, list(files.values()), settings, recordings_only)
    except (SiteError, ScriptError) as error:
        raise CliError(error.sentence) from None
    except OSError as error:
        problem = {"file": str(error.filename or directory), "reason": error.strerror or str(error)}
        raise CliError(translate("cli-site-unwritable", **problem)) from None
    echo(f"  python3 -m http.server --bind 127.0.0.1 --directory {shlex.quote(str(directory))}")


def _write(
    directory: Path,
    lessons: list[LessonFile],
    settings: Settings,
    recordings_only: bool,
) -> None:
    from app.site.build import FirstRun, check_front_end, write_site
    from app.site.cache import Cache
    from app.site.files import SiteFiles
    from app.teaching.demos.library import all_demos

    # Report these mistakes before the download.
    check_front_end()
    if not manual.is_built():
        raise CliError(translate("error-manual-unbuilt"))
    SiteFiles(directory)
    known, errors = all_demos(settings.demos)
    if errors:
        raise CliError("\n".join(errors))
    cache, first_run = Cache(), FirstRun(settings.scenario, settings.seed)
    engine = None if recordings_only else _engine(settings, cache)
    demos, label = list(known.values()), translate("cli-site-recording")
    with click.progressbar(length=len(lessons) + len(demos), label=label, file=sys.stderr) as bar:
        size = write_site(
            directory, lessons, demos, lambda: bar.update(1), engine=engine, first_run=first_run, cache=cache
        )
    cache.prune()
    if cache.problem:
        warn(translate("cli-site-uncached", directory=str(cache.directory), reason=cache.problem))
    counts = {"lessons": len(lessons), "demos": len(demos), "megabytes": f"{size / 1e6:.1f}"}
    message = "cli-site-written-live" if engine else "cli-site-written"
    echo(translate(message, directory=str(directory), **counts))


def _engine(settings: Settings, cache: Cache) -> Engine:
    from app.scenarios import ScenarioError, load_scenario
    from app.site.clients import EngineError
    from app.site.engine import build_engine

    try:
        load_scenario(settings.scenario)
        if settings.plugins:
            warn(translate("cli-site-no-plugins"))
        return build_engine(
            cache,
            lambda count: warn(translate("cli-site-downloading", count=count)),
            lambda count: warn(translate("cli-site-compiling", count=count)),
        )
    except ScenarioError as error:
        raise CliError(f"SYNOD_SCENARIO: {error}") from None
    except EngineError as error:
        raise CliError(translate("cli-site-no-engine", reason=error.sentence)) from None
