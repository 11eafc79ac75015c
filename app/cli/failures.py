"""Report a command that could not finish, with an exit status that no verdict uses.

Commands do not handle a lost worker, server or database, a full disk or a bug themselves: `reporting_failures` wraps
them all.
"""

from __future__ import annotations

import errno
import os
import signal
import stat
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress

import click

from app.cli.output import sentence, warn
from app.i18n import translate

NEGATIVE_STATUS, INVALID_STATUS, UNKNOWN_STATUS, FAILURE_STATUS = 1, 2, 3, 4
SIGNAL_STATUS = 128
"""A process ended by signal n has exit status 128 + n."""
SIGPIPE = 13  # Windows has no `signal.SIGPIPE`.
RESOURCE_ERRNOS = (
    errno.ENOSPC,
    errno.EDQUOT,
    errno.EFBIG,
    errno.EIO,
    errno.EMFILE,
    errno.ENFILE,
    errno.ENOMEM,
)
"""Errors of the machine, as opposed to a wrong path or permission."""
INVALID_FILE_ERRORS = ("SQLITE_NOTADB", "SQLITE_CORRUPT")
RESUME_COMMAND = "synod.resume_command"
"""The key in `click.Context.meta` of the command line that continues the work after a failure."""


class FailureError(Exception):
    """The command could not finish, through no fault of its input. The message says why."""


@contextmanager
def reporting_failures(ctx: click.Context) -> Iterator[None]:
    """Turn a failure or an interruption into one line on stderr and its exit status."""
    try:
        try:
            yield
        finally:
            sys.stdout.flush()  # A verdict that could not be written is a failure too.
    except KeyboardInterrupt as interrupt:
        warn(translate("cli-interrupted", command=ctx.command_path))
        sys.exit(SIGNAL_STATUS + getattr(interrupt, "number", signal.SIGINT))
    except click.exceptions.Exit:
        raise
    except UnicodeEncodeError as error:
        # Python keeps the bytes of an argument that it cannot decode as lone surrogates, which cannot be encoded.
        is_argument = "\ud800" <= error.object[error.start] <= "\udfff"
        encoding = sys.getfilesystemencoding() if is_argument else error.encoding
        text = ascii(error.object[error.start : error.end][:20])
        warn(translate("cli-undecodable" if is_argument else "cli-unencodable", text=text, encoding=encoding))
        sys.exit(INVALID_STATUS if is_argument else FAILURE_STATUS)
    except Exception as error:
        if _is_closed_pipe(error):
            _discard_unwritable_output()
            sys.exit(SIGNAL_STATUS + SIGPIPE)
        if isinstance(error, click.ClickException) and not is_machine_failure(error):
            raise
        with suppress(OSError):
            warn(describe_failure(error))
            if resume := ctx.meta.get(RESUME_COMMAND):
                warn(translate("cli-resume-with", command=resume))
        _discard_unwritable_output()
        sys.exit(FAILURE_STATUS)


def _is_closed_pipe(error: Exception) -> bool:
    """Return whether the reader of the output has exited. Windows reports that as an invalid argument."""
    if sys.platform == "win32" and isinstance(error, OSError):
        if error.errno == errno.EINVAL and not (error.filename or error.winerror):
            with suppress(OSError):
                return stat.S_ISFIFO(os.fstat(sys.stdout.fileno()).st_mode)
    return isinstance(error, BrokenPipeError)


def is_machine_failure(error: BaseException | None) -> bool:
    """Return whether an error was raised for lack of a resource, such as disk space or the database."""
    while error is not None:
        if isinstance(error, OSError) and error.errno in RESOURCE_ERRNOS:
            return True
        # DatabaseUnavailableError is recognised by its code, because importing it would load SQLAlchemy.
        if getattr(error, "code", None) == "database-silent":
            return getattr(error.__cause__, "sqlite_errorname", "") not in INVALID_FILE_ERRORS
        # `raise ... from None` hides the original error from tracebacks, but keeps it as the context.
        error = error.__cause__ or error.__context__
    return False


def describe_failure(error: Exception) -> str:
    """Describe a failure in one line. For a bug, save the traceback in a file and name it."""
    if isinstance(error, MemoryError):
        return translate("cli-out-of-memory")
    if isinstance(error, OSError) and error.strerror:
        problem = f"{error.filename}: {error.strerror}" if error.filename else error.strerror
        return translate("cli-system-error", problem=problem)
    is_expected = isinstance(error, FailureError | click.ClickException) or is_machine_failure(error)
    if is_expected or getattr(error, "code", None) == "entries-lost":
        return sentence(str(error))
    import traceback

    from app.experiments.workers.interface import WorkerError
    from app.world.runner import SimulationFailedError

    details = "".join(traceback.format_exception(error))
    # These two carry the original traceback as their message.
    if isinstance(error, WorkerError | SimulationFailedError):
        summary = str(error).strip().rpartition("\n")[2]
    else:
        summary = " ".join("".join(traceback.format_exception_only(error)).split())
    if isinstance(error, WorkerError):
        file = _save_traceback(details) if "\n" in str(error) else ""
        return sentence(translate("cli-worker-failed", error=summary, file=file))
    return sentence(translate("cli-internal-error", error=summary, file=_save_traceback(details)))


def _save_traceback(text: str) -> str:
    """Write a temporary file and return its path, or "" if that fails too."""
    import tempfile

    try:
        with tempfile.NamedTemporaryFile(
            "w", -1, "utf-8", prefix="synod-", suffix=".log", delete=False
        ) as file:
            file.write(text)
    except OSError:
        return ""
    return file.name


def _discard_unwritable_output() -> None:
    """Drop output that cannot be flushed. Python would try again on exit, and then change the status to 120."""
    for stream in (sys.stdout, sys.stderr):
        try:
            stream.flush()
        except OSError:
            with suppress(OSError):
                os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())
