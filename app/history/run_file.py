"""A run as a small file, `NAME.synod`: all that determines it, and digests that show another Synod whether it goes the same.

JSON; documented in docs/history.md.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Annotated, Any

import msgspec
from msgspec import Meta, Struct

from app.files.text import tidy
from app.history.archive import StoredRun
from app.vocabulary.problem import Problem

FORMAT = 1
ENDING = ".synod"
MARKS_MAX = 100
"""So many digests are kept, from all over the run; the last is always one."""
UNTIL_US_MAX = 3_650 * 24 * 3_600 * 1_000_000
FILE_BYTES_MAX = 200_000_000
TOO_LARGE = f"This file is too large: at most {FILE_BYTES_MAX // 1_000_000} MB are taken."
_Count = Annotated[int, Meta(ge=0, le=(1 << 53) - 1)]
_Base64 = Annotated[str, Meta(pattern=r"^[A-Za-z0-9+/]*={0,2}\Z")]
_Anchor = tuple[Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)], _Count, Annotated[float, Meta(ge=0.01, le=1e6)]]


class RunFileError(Problem):
    """A file that is no saved run."""

    code, status = "file-malformed", 422


class RunNotSavedError(RunFileError):
    """A run exceeds a limit of the file format."""

    code, status = "run-not-saved", 409


class TimedCommand(Struct, frozen=True, omit_defaults=True):
    """A command as the log has it, and when it was taken.

    outcome, failed_objects: the result of a Kubernetes write; see `app.runs.outcomes`.
    secrets: the values of the command's Secret placeholders, if the user asked to include them.
    """

    at_us: Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)]
    command: dict[str, Any]
    outcome: str = "unknown"
    failed_objects: tuple[_Count, ...] = ()
    secrets: dict[str, _Base64] = {}


class _Format(Struct):
    synod: Any = None


class RunFile(Struct, frozen=True, omit_defaults=True):
    """synod: number of this format.

    run, name: what the run and its scenario were called.
    until_us: how far it had come; behaviour: the number of what worlds did then (`core_version`).
    digests: entry -> digest over the log up to there; the last entry is always among them.
    cursor_us: the moment at which whoever saved it looked; None, and not in the file, where that was the end.
    run_name: what the user called the run.
    omitted_secrets: the Secrets whose values are not in the file.
    clock: the wall-clock times behind the timestamps that Kubernetes clients have read; see `clock_anchors.py`.
    """

    synod: int
    run: Annotated[str, Meta(max_length=64)]
    name: Annotated[str, Meta(min_length=1)]
    seed: _Count
    until_us: Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)]
    behaviour: str
    digests: Annotated[dict[_Count, str], Meta(min_length=1, max_length=10 * MARKS_MAX)]
    commands: list[TimedCommand]
    scenario: dict[str, Any]
    cursor_us: Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)] | None = None
    run_name: Annotated[str, Meta(max_length=100, pattern=r"^[^\x00-\x1f\x7f]*\Z")] = ""
    omitted_secrets: tuple[str, ...] = ()
    clock: tuple[_Anchor, ...] = ()


def sample_digests(stored: StoredRun, digests: dict[int, str]) -> dict[int, str]:
    """Choose the digests for a file from those at the ends of a run's chunks."""
    seqs = sorted(seq for seq in digests if seq < stored.head_seq)
    return {seq: digests[seq] for seq in seqs[:: len(seqs) // MARKS_MAX + 1]} | {
        stored.head_seq: stored.digest
    }


def encode(file: RunFile) -> str:
    """Return the text of a file. Raises RunNotSavedError if `read` would reject it."""
    data = msgspec.json.format(msgspec.json.encode(file), indent=1) + b"\n"
    if len(data) > FILE_BYTES_MAX:
        sizes = f"{-(-len(data) // 1_000_000)} MB, and the limit is {FILE_BYTES_MAX // 1_000_000} MB"
        raise RunNotSavedError(f"Run {file.run} cannot be saved: the file would have {sizes}.")
    try:
        msgspec.json.decode(data, type=RunFile)
    except msgspec.ValidationError as error:
        raise RunNotSavedError(f"Run {file.run} cannot be saved: {error}.") from None
    return data.decode()


def read(text: str) -> RunFile:
    """What a file says; whether its scenario and commands can be used is not known yet. Raises: RunFileError."""
    if len(text) > FILE_BYTES_MAX:
        raise RunFileError(TOO_LARGE)
    text = tidy(text)
    if not text.strip():
        raise RunFileError("This is no run that Synod saved: the file is empty.")
    try:
        number = msgspec.json.decode(text, type=_Format).synod
        if isinstance(number, int) and number > FORMAT:
            raise RunFileError(
                f"This file was saved by a newer Synod (format {number}; this one reads up to {FORMAT})."
            )
        file = msgspec.json.decode(text, type=RunFile)
    except (msgspec.DecodeError, RecursionError) as error:
        raise RunFileError(f"This is no run that Synod saved: {error}.") from None
    times = [one.at_us for one in file.commands]
    if times != sorted(times) or any(at_us > file.until_us for at_us in times):
        raise RunFileError(
            "This is no run that Synod saved: its commands are not in the order of their times."
        )
    if any(one[0] >= other[0] for one, other in pairwise(file.clock)):
        raise RunFileError("This is no run that Synod saved: its clock runs backwards.")
    if any(len(value) % 4 for one in file.commands for value in one.secrets.values()):
        raise RunFileError("This is no run that Synod saved: a Secret value is not Base64.")
    return file
