"""`synod export`: a recorded run as files for other programs."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click
import msgspec
from flask.cli import with_appcontext

from app.cli.base import DURATION, Sentence, command, tell
from app.cli.help import translated
from app.cli.records import existing, stored_run

if TYPE_CHECKING:
    from app.history.archive import Archive, StoredRun


class _File(click.Option):
    """What a run can be saved as. The text of the page's button is that of the option, too."""

    def get_help_record(self, ctx: click.Context) -> tuple[str, str] | None:
        from app.exports import EXPORTS
        from app.words import fill, word

        one = EXPORTS.get(str(self.name))
        about = word("export", str(self.name)) if one else word("ui", "save-synod")
        endings = f" {translated('or')} ".join(one.endings if one else [".synod"])
        self.help = fill(translated("{about} ({endings})."), {"about": about, "endings": endings})
        return super().get_help_record(ctx)


def _files(function: Callable[..., Any]) -> Callable[..., Any]:
    """An option for each thing that a run can be saved as."""
    from app.exports import EXPORTS

    for name in reversed(["synod", *EXPORTS]):
        function = click.option(f"--{name}", metavar="FILE", cls=_File)(function)
    return function


@command("export")
@click.argument("run")
@_files
@click.option(
    "--from", "from_us", type=DURATION, default="0s", show_default=True, help="Virtual time to begin at."
)
@click.option("--to", "to_us", type=DURATION, help="Virtual time to end at.  [default: the end of the run]")
@click.option(
    "--include-secrets",
    is_flag=True,
    help="Include Secret values in the .synod file. Only you can read the file.",
)
@with_appcontext
def export(run: str, from_us: int, to_us: int | None, include_secrets: bool, **files: str | None) -> None:
    """Save a recorded run, or a stretch of it, as files that other programs open.

    The ending of a FILE says how it is written; - writes to stdout.
    """
    from app.history.archive import Archive
    from app.history.reader import Reader
    from app.server.saving import saved

    wanted = {name: file for name, file in files.items() if file is not None}
    if not wanted:
        raise Sentence(f"Say what to save: {', '.join(f'--{name}' for name in files)}.")
    if len({*wanted.values()}) < len(wanted):
        raise Sentence("Two things cannot be saved as one file; give each a name of its own.")
    if to_us is not None and to_us < from_us:
        raise Sentence("--to is before --from; allowed is a later time, or the same.")
    whole = wanted.pop("synod", None)
    if include_secrets and whole is None:
        raise Sentence("--include-secrets requires --synod.")
    endings = {name: _ending(name, file) for name, file in wanted.items()}
    with existing() as opened:
        archive = Archive(opened, 1 << 62) if opened else None
        stored = stored_run(archive, run)
        reader = Reader(opened)
        _check(wanted, msgspec.msgpack.decode(reader.keyframe(run).view))
        if stored.first_seq > 0:
            begins = f"begins at entry {stored.first_seq:,}"
            tell(f"The oldest entries of run {run} were dropped: what is saved {begins}.", err=True)
        if whole is not None and archive is not None:
            _save_run(whole, archive, stored, include_secrets)
        for name, file in wanted.items():
            _write(file, saved(reader, stored, name, endings[name], from_us, to_us))


def _save_run(file: str, archive: Archive, stored: StoredRun, include_secrets: bool) -> None:
    """Write a `.synod` file and report the Secrets whose values it lacks. Raises Sentence."""
    from app.history.run_file import RunFileError
    from app.server.replays import format_names
    from app.server.run_file import save
    from app.words import word

    try:
        text, omitted = save(archive, stored, include_secrets=include_secrets)
    except RunFileError as error:
        raise Sentence(error.sentence) from None
    _write(file, [text], 0o600 if include_secrets else 0o666)
    if omitted:
        code = "secrets" if include_secrets else "secrets-not-saved"
        tell(f"{word('replay', code, {'names': format_names(omitted)})}.", err=True)


def _ending(name: str, file: str) -> str:
    """The ending that says how the file is written. Raises: Sentence."""
    from app.exports import EXPORTS

    endings = EXPORTS[name].endings
    found = next(iter(endings)) if file == "-" else Path(file).suffix.lower()
    if found not in endings:
        raise Sentence(f"--{name} is {file!r}; allowed is a name that ends in {' or '.join(endings)}.")
    return found


def _check(wanted: Iterable[str], picture: dict[str, Any]) -> None:
    """Raises: Sentence, where a run is too much for a program."""
    from app.exports import why_not
    from app.words import word

    for name in wanted:
        refused = why_not(name, picture)
        if refused is not None:
            raise Sentence(f"{word('refused', refused.code, refused.fields)}.")


def _write(file: str, text: Iterable[str], mode: int = 0o666) -> None:
    """Into a file that stands only when it is whole. Raises: Sentence."""
    if file == "-":
        for piece in text:
            sys.stdout.write(piece)
        return
    half = Path(f"{file}.part")
    try:
        half.unlink(missing_ok=True)
        with open(half, "x", encoding="utf-8", newline="", opener=partial(os.open, mode=mode)) as out:
            out.writelines(text)
        half.replace(file)
    except OSError as error:
        raise Sentence(f"{file} cannot be written: {error.strerror}.") from None
    finally:
        half.unlink(missing_ok=True)
