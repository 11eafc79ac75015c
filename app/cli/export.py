"""`synod runs export`: write a recorded run as files for other programs."""

from __future__ import annotations

import os
from collections.abc import Iterable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click
import msgspec

from app.cli import output
from app.cli.base import CliError, command
from app.cli.database import find_run, open_archive
from app.cli.interrupts import Interrupts
from app.cli.options import DURATION, combine, plugin_option
from app.cli.output import sentence, warn
from app.cli.served_database import DatabaseElsewhereError, database_url, source_options
from app.history.exports import EXPORTS, check_export
from app.i18n import run_label, translate, translate_code

if TYPE_CHECKING:
    from app.cli.client import Server
    from app.history.archive import Archive, StoredRun


class Request(msgspec.Struct, frozen=True):
    """run_file: the name of the `.synod` file. files, extensions: those of the other formats, by export."""

    run_file: str | None
    files: dict[str, str]
    extensions: dict[str, str]
    from_us: int
    to_us: int | None
    include_secrets: bool
    include_notes: bool

    @property
    def omits_notes(self) -> bool:
        """Whether one of its files could hold notes, which were not asked for."""
        return not self.include_notes and (self.run_file is not None or "html" in self.files)


@command("runs export", local=True)
@click.argument("run", required=False)
@combine(*(click.option(f"--{name}", metavar="FILE") for name in ("synod", *EXPORTS)))
@click.option("--from", "from_us", type=DURATION, default="0s", show_default=True)
@click.option("--to", "--until", "to_us", type=DURATION)
@click.option("--include-secrets", is_flag=True)
@click.option("--include-notes", is_flag=True)
@plugin_option
@source_options
def export(
    run: str | None,
    from_us: int,
    to_us: int | None,
    include_secrets: bool,
    include_notes: bool,
    **files: str | None,
) -> None:
    """Write one file for each format option that is given."""
    requested = _requested(files)
    if to_us is not None and to_us < from_us:
        raise CliError(translate("cli-export-reversed-range"))
    if include_secrets and "synod" not in requested:
        raise CliError(translate("cli-export-secrets-need-synod"))
    run_file = requested.pop("synod", None)
    if not requested and (from_us or to_us is not None):
        raise CliError(translate("cli-export-whole-run"))
    extensions = {name: _extension(name, file) for name, file in requested.items()}
    request = Request(run_file, requested, extensions, from_us, to_us, include_secrets, include_notes)
    with Interrupts():
        try:
            _export_stored(run, request)
        except DatabaseElsewhereError as elsewhere:
            if run == "":  # Probably an unset shell variable, which must not select the default run.
                raise CliError(sentence(translate("refused-run-unknown", run='""'))) from None
            elsewhere.server.run = run
            _export_served(elsewhere.server, request)


def _export_stored(run: str | None, request: Request) -> None:
    from app.history.reader import Reader
    from app.server.common.errors import RefusedError
    from app.server.files.exporting import export_chunks, export_warnings
    from app.server.files.private import private_content

    _check_not_database(request)
    with open_archive() as (database, archive):
        stored = _default_run(archive) if run is None else find_run(archive, run)
        reader, span = Reader(database), (request.from_us, request.to_us)
        _check_supported(request.files, msgspec.msgpack.decode(reader.keyframe(stored.run).view))
        try:
            for warning in export_warnings(reader, stored, *span):
                warn(warning)
        except RefusedError as error:
            raise CliError(sentence(str(error))) from None
        if request.run_file is not None and archive is not None:
            _save_run(request.run_file, archive, stored, request.include_secrets, request.include_notes)
        for name, file in request.files.items():
            extension, folder = request.extensions[name], None if file == "-" else Path(file).parent
            chunks = export_chunks(
                reader, stored, name, extension, *span, None, request.include_notes, folder
            )
            _write(file, chunks)
        if request.omits_notes and archive is not None:
            _warn_of_notes(msgspec.to_builtins(private_content(archive, stored.run)))


def _export_served(server: Server, request: Request) -> None:
    path, notes = server.run_path(), {"include_notes": request.include_notes}
    server.timeout_s = None  # A SQLite file is built before it is sent.
    if request.run_file is not None:
        text = b"".join(server.download(f"{path}/file", include_secrets=request.include_secrets, **notes))
        _write_run_file(request.run_file, text, request.include_secrets)
    span = {"from_us": request.from_us} | ({} if request.to_us is None else {"to_us": request.to_us})
    for name, file in request.files.items():
        served = f"{EXPORTS[name].file_label or name}{request.extensions[name]}"
        _write(file, server.download(f"{path}/exports/{served}", **span, **notes))
    if request.omits_notes:
        _warn_of_notes(server.request("GET", f"{path}/private"))


def _warn_of_notes(private: dict[str, Any]) -> None:
    if private["notes"] or private["speaker_notes"]:
        warn(translate("cli-export-notes-omitted"))


def _default_run(archive: Archive | None) -> StoredRun:
    """Return the run that the server's dashboard opens first."""
    stored = archive.default_run() if archive else None
    if stored is None:
        raise CliError(translate("cli-export-no-default-run"))
    warn(translate("cli-using-run", run=run_label(stored.name or stored.scenario, stored.run)))
    return stored


def _requested(files: dict[str, str | None]) -> dict[str, str]:
    """Return the file of each option that is given. Raises CliError if one would replace another."""
    requested = {name: file for name, file in files.items() if file is not None}
    if not requested:
        raise CliError(translate("cli-export-nothing", options=", ".join(f"--{name}" for name in files)))
    if len({os.path.realpath(file) for file in requested.values()}) < len(requested):
        raise CliError(translate("cli-export-same-file"))
    return requested


def _check_not_database(request: Request) -> None:
    from app.history.files import file_of

    database = file_of(database_url())
    for file in filter(None, (request.run_file, *request.files.values())):
        if database and database.exists() and os.path.exists(file) and database.samefile(file):
            raise CliError(translate("cli-export-over-database", file=file))


def _save_run(
    file: str, archive: Archive, stored: StoredRun, include_secrets: bool, include_notes: bool
) -> None:
    from app.history.run_file import RunFileError
    from app.server.files.run_file import save

    try:
        text = save(archive, stored, include_secrets=include_secrets, include_notes=include_notes)
    except RunFileError as error:
        raise CliError(str(error)) from None
    _write_run_file(file, text, include_secrets)


def _write_run_file(file: str, text: str | bytes, include_secrets: bool) -> None:
    """Write a `.synod` file and report what it lacks."""
    from app.history.recording import describe_problem
    from app.server.runs.replays import format_names

    _write(file, [text], 0o600 if include_secrets else 0o666)
    saved = msgspec.json.decode(text)
    if problem := saved.get("omitted_recording"):
        warn(
            sentence(translate_code("replay", "recording-not-saved", {"problem": describe_problem(problem)}))
        )
    if omitted := saved.get("omitted_secrets"):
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
        output.print_file(chunks)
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
