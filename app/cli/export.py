"""`synod runs export`: write a recorded run as files for other programs."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click
import msgspec

from app.cli import output
from app.cli.base import CliError, command, load_settings
from app.cli.database import find_run, open_archive
from app.cli.failures import FailureError
from app.cli.options import DURATION, combine, database_option, plugin_option
from app.cli.output import seconds, sentence, warn
from app.history.exports import EXPORTS, check_export
from app.i18n import run_label, translate, translate_code

if TYPE_CHECKING:
    from app.history.archive import Archive, StoredRun


@command("runs export", local=True)
@click.argument("run", required=False)
@combine(*(click.option(f"--{name}", metavar="FILE") for name in ("synod", *EXPORTS)))
@click.option("--from", "from_us", type=DURATION, default="0s", show_default=True)
@click.option("--to", "--until", "to_us", type=DURATION)
@click.option("--include-secrets", is_flag=True)
@click.option("--include-notes", is_flag=True)
@plugin_option
@database_option
def export(
    run: str | None,
    from_us: int,
    to_us: int | None,
    include_secrets: bool,
    include_notes: bool,
    **files: str | None,
) -> None:
    """Write one file for each format option that is given."""
    from app.history.reader import Reader
    from app.server.files.exporting import ExportInterruptedError, export_chunks

    requested = _requested(files)
    if to_us is not None and to_us < from_us:
        raise CliError(translate("cli-export-reversed-range"))
    run_file = requested.pop("synod", None)
    if include_secrets and run_file is None:
        raise CliError(translate("cli-export-secrets-need-synod"))
    extensions = {name: _extension(name, file) for name, file in requested.items()}
    with open_archive() as (database, archive):
        stored = _default_run(archive) if run is None else find_run(archive, run)
        run, reader = stored.run, Reader(database)
        _check_supported(requested, msgspec.msgpack.decode(reader.keyframe(run).view))
        if stored.first_seq > 0:
            first = f"{stored.first_seq:,}"
            warn(translate("cli-export-truncated", run=run, seq=first, reason=stored.missing_reason))
        if requested and from_us > stored.head_us:
            warn(translate("cli-export-empty-range", run=run, end=seconds(stored.head_us)))
        if run_file is not None and archive is not None:
            _save_run(run_file, archive, stored, include_secrets, include_notes)
        for name, file in requested.items():
            chunks = export_chunks(
                reader, stored, name, extensions[name], from_us, to_us, None, include_notes
            )
            try:
                _write(file, chunks)
            except ExportInterruptedError as error:
                raise FailureError(str(error)) from None


def _default_run(archive: Archive | None) -> StoredRun:
    """Return the run that the server's dashboard opens first."""
    stored = archive.default_run() if archive else None
    if stored is None:
        raise CliError(translate("cli-export-no-default-run"))
    warn(translate("cli-using-run", run=run_label(stored.name or stored.scenario, stored.run)))
    return stored


def _requested(files: dict[str, str | None]) -> dict[str, str]:
    """Return the file of each option that is given. Raises CliError if one would replace another, or the database."""
    from app.history.files import file_of

    requested = {name: file for name, file in files.items() if file is not None}
    if not requested:
        raise CliError(translate("cli-export-nothing", options=", ".join(f"--{name}" for name in files)))
    if len({*requested.values()}) < len(requested):
        raise CliError(translate("cli-export-same-file"))
    database = file_of(load_settings().database)
    for file in requested.values():
        if database and database.exists() and os.path.exists(file) and database.samefile(file):
            raise CliError(translate("cli-export-over-database", file=file))
    return requested


def _save_run(
    file: str, archive: Archive, stored: StoredRun, include_secrets: bool, include_notes: bool
) -> None:
    """Write a `.synod` file and report the Secrets whose values it lacks."""
    from app.history.run_file import RunFileError
    from app.server.files.run_file import save
    from app.server.runs.replays import format_names

    try:
        text, omitted = save(archive, stored, include_secrets=include_secrets, include_notes=include_notes)
    except RunFileError as error:
        raise CliError(str(error)) from None
    _write(file, [text], 0o600 if include_secrets else 0o666)
    if omitted:
        code = "secrets" if include_secrets else "secrets-not-saved"
        warn(sentence(translate_code("replay", code, {"names": format_names(omitted)})))


def _extension(name: str, file: str) -> str:
    """Return the file extension that selects the format of an export."""
    supported = EXPORTS[name].writers
    extension = next(iter(supported)) if file == "-" else Path(file).suffix.lower()
    if extension not in supported:
        raise CliError(
            translate(
                "cli-export-extension", option=f"--{name}", file=repr(file), extensions=", ".join(supported)
            )
        )
    return extension


def _check_supported(names: Iterable[str], state: dict[str, Any]) -> None:
    """Raise CliError if an export is unavailable, or the cluster is too large for its target program."""
    for name in names:
        rejection = check_export(name, state)
        if rejection is not None:
            raise CliError(sentence(translate_code("refused", rejection.code, rejection.fields)))


def _write(file: str, chunks: Iterable[str | bytes], mode: int = 0o666) -> None:
    """Write a file atomically, or to stdout for `-`."""
    if file == "-":
        for chunk in chunks:
            if isinstance(chunk, str):
                sys.stdout.write(chunk)
            else:
                sys.stdout.buffer.write(chunk)
        return
    temporary = Path(f"{file}.part")
    try:
        temporary.unlink(missing_ok=True)
        with open(temporary, "xb", opener=partial(os.open, mode=mode)) as out:
            out.writelines(chunk.encode() if isinstance(chunk, str) else chunk for chunk in chunks)
        size = temporary.stat().st_size
        temporary.replace(file)
    except OSError as error:
        raise CliError(
            translate("cli-cannot-write", file=file, reason=error.strerror or str(error))
        ) from None
    finally:
        temporary.unlink(missing_ok=True)
    if output.is_terminal():
        warn(translate("cli-export-wrote", file=file, size=f"{size:,}"))
