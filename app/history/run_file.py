"""The `NAME.synod` file format: a run's inputs, digests to check a replay, and the recording, which needs no replay.

It is JSON, documented in docs/reference/files.md.
"""

from __future__ import annotations

from contextlib import suppress
from hashlib import blake2b
from itertools import chain, pairwise
from typing import Annotated, Any

import msgspec
from msgspec import Meta, Struct
from msgspec.structs import replace

from app.formats.large_json import split_array
from app.formats.note import RUN_NOTES_MAX, Note
from app.formats.talk import TalkPast
from app.formats.text import normalize_text
from app.i18n import translate
from app.i18n.validation import validation_message
from app.vocabulary.errors import SynodError

FORMAT, SLIDES_FORMAT, RECORDING_FORMAT, SEMINAR_FORMAT = 1, 2, 3, 4
"""A file has the oldest that fits. The second adds text slides and steps out of time order, and the third the recording.

The fourth adds Markdown, pictures, charts, diagrams, live slides and notes.
"""
EXTENSION = ".synod"
DIGEST_SAMPLES_MAX = 100
"""The number of digests to sample across the run. The final digest is always included."""
UNTIL_US_MAX = 3_650 * 24 * 3_600 * 1_000_000
FILE_BYTES_MAX = 200_000_000
_SORTED = msgspec.json.Encoder(order="sorted")
_Count = Annotated[int, Meta(ge=0, le=(1 << 53) - 1)]
_Base64 = Annotated[str, Meta(pattern=r"^[A-Za-z0-9+/]*={0,2}\Z")]
_Anchor = tuple[Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)], _Count, Annotated[float, Meta(ge=0.01, le=1e6)]]


class RunFileError(SynodError):
    """A file is not a valid saved run."""

    code, status = "file-malformed", 422


class RunNotSavedError(RunFileError):
    """A run exceeds a limit of the file format."""

    code, status = "run-not-saved", 409


class TimedCommand(Struct, frozen=True, omit_defaults=True):
    """A command as it appears in the log, and the time at which it was accepted.

    outcome, failed_objects: the result of a Kubernetes write; see `app.runs.outcomes`.
    secrets: the values of the command's Secret placeholders, if the user asked to include them.
    """

    at_us: Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)]
    command: dict[str, Any]
    outcome: str = "unknown"
    failed_objects: tuple[_Count, ...] = ()
    secrets: dict[str, _Base64] = {}


class PackedRecording(Struct, frozen=True):
    """See `recording.py`. data: Base64 in the file. inputs: the `inputs_checksum` of the file when it was saved."""

    checksum: str
    data: bytes
    inputs: str = ""


class _Format(Struct):
    synod: Any = None


class RunFile(Struct, frozen=True, omit_defaults=True):
    """The contents of a run file.

    synod: the format version.
    kind: "run" or "talk", or "" if the file does not state it.
    run, name: the run's ID and its scenario's name.
    until_us: the end of the run. behaviour: the simulation version (`core_version`).
    digests: the log's digest at sampled entries, always including the last.
    cursor_us: the time that the user was viewing; None, and omitted from the file, if that was the end.
    run_name: what the user called the run.
    notes: those on the run and its moments, if the user asked to include them.
    omitted_secrets: the Secrets whose values are not in the file.
    clock: the wall-clock times behind the timestamps that Kubernetes clients have read; see `clock_anchors.py`.
    talk: the `Talk` of a demo. A reader validates it separately.
    talk_past: what its slides need of the time before its recording, if that begins late.
    fingerprints: of what each step shows, by its time; see `fingerprints.py`.
    next_commands: by the index of a step within a pause, the number of the command that follows it, from 1.
    recording: the log. It counts only from `RECORDING_FORMAT` on, and a reader validates it separately.
    omitted_recording: why a file lacks the recording that was asked for; see `recording.describe_problem`.
    """

    synod: int
    run: Annotated[str, Meta(max_length=64)]
    name: Annotated[str, Meta(min_length=1)]
    seed: _Count
    until_us: Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)]
    behaviour: str
    digests: Annotated[dict[_Count, str], Meta(min_length=1, max_length=10 * DIGEST_SAMPLES_MAX)]
    commands: list[TimedCommand]
    scenario: dict[str, Any]
    kind: str = ""
    cursor_us: Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)] | None = None
    run_name: Annotated[str, Meta(max_length=100, pattern=r"^[^\x00-\x1f\x7f]*\Z")] = ""
    notes: Annotated[tuple[Note, ...], Meta(max_length=RUN_NOTES_MAX)] = ()
    omitted_secrets: tuple[str, ...] = ()
    clock: tuple[_Anchor, ...] = ()
    talk: dict[str, Any] | None = None
    talk_past: TalkPast | None = None
    fingerprints: dict[_Count, dict[str, str]] = {}
    next_commands: dict[_Count, _Count] = {}
    recording: PackedRecording | None = None
    omitted_recording: Annotated[str, Meta(max_length=64)] = ""


def inputs_checksum(file: RunFile) -> str:
    """Return a hash of what determines a file's run. It is part of the format, and shows only that a file was edited."""
    checksum = blake2b(digest_size=16)
    for part in chain(
        [(file.scenario, file.seed, file.until_us)], ((item.at_us, item.command) for item in file.commands)
    ):
        checksum.update(_SORTED.encode(part))
    return checksum.hexdigest()


def sample_digests(digests: dict[int, str]) -> dict[int, str]:
    """Choose the digests for a file from those at the ends of a run's chunks."""
    seqs = sorted(digests)
    return {seq: digests[seq] for seq in (*seqs[:: len(seqs) // DIGEST_SAMPLES_MAX + 1], *seqs[-1:])}


def encode(file: RunFile) -> str:
    """Return the text of a file. Raises RunNotSavedError if `read` would reject it."""
    pieces = _encode_by_command(file)
    if (size := sum(map(len, pieces))) > FILE_BYTES_MAX:
        sizes = translate("error-run-file-size", size=-(-size // 1000000), limit=FILE_BYTES_MAX // 1000000)
        raise RunNotSavedError(translate("error-cannot-save", run=file.run, problem=sizes))
    text = "".join([piece.decode() for piece in pieces])
    try:
        _ = _decode_by_command(text) or msgspec.json.decode(text, type=RunFile)
    except msgspec.ValidationError as error:
        raise RunNotSavedError(translate("error-cannot-save", run=file.run, problem=str(error))) from None
    return text


def _encode_by_command(file: RunFile) -> list[bytes]:
    """Return the indented JSON of a file, in pieces that are quick to encode."""

    def indented(value: Struct) -> bytes:
        return msgspec.json.format(msgspec.json.encode(value), indent=1)

    rest = indented(replace(file, commands=[])) + b"\n"
    if not file.commands:
        return [rest]
    before, after = rest.split(b'\n "commands": []')
    pieces = [b",\n  " + indented(item).replace(b"\n", b"\n  ") for item in file.commands]
    return [before, b'\n "commands": [', pieces[0][1:], *pieces[1:], b"\n ]", after]


def read(text: str) -> RunFile:
    """Parse a file, without validating its scenario or commands. Raises RunFileError."""
    if len(text) > FILE_BYTES_MAX:
        raise RunFileError(too_large_message())
    text = normalize_text(text)
    if not text or text.isspace():
        raise RunFileError(translate("error-run-file-empty"))
    try:
        file = _decode_by_command(text) or _decode(text)
    except (msgspec.DecodeError, RecursionError) as error:
        raise RunFileError(translate("error-not-a-run-file", problem=validation_message(error))) from None
    times = [item.at_us for item in file.commands]
    if times != sorted(times) or any(at_us > file.until_us for at_us in times):
        raise RunFileError(translate("error-run-file-order"))
    if any(item[0] >= other[0] for item, other in pairwise(file.clock)):
        raise RunFileError(translate("error-run-file-clock"))
    if any(len(value) % 4 for item in file.commands for value in item.secrets.values()):
        raise RunFileError(translate("error-run-file-secret"))
    if len({note.at_us for note in file.notes}) < len(file.notes):
        raise RunFileError(translate("error-run-file-notes"))
    return file


def _decode(text: str) -> RunFile:
    number = msgspec.json.decode(text, type=_Format).synod
    if isinstance(number, int) and number > SEMINAR_FORMAT:
        raise RunFileError(translate("error-run-file-newer", format=number, supported=SEMINAR_FORMAT))
    return msgspec.json.decode(text, type=RunFile)


def _decode_by_command(text: str) -> RunFile | None:
    """Decode a large, valid file in short calls. Return None for any other, so that errors have their positions."""
    if parts := split_array(text, "commands"):
        with suppress(msgspec.DecodeError):
            file = _decode(parts[0])
            return replace(
                file, commands=[msgspec.json.decode(text[at], type=TimedCommand) for at in parts[1]]
            )
    return None


def too_large_message() -> str:
    """Return the error message for a file that exceeds `FILE_BYTES_MAX`."""
    return translate("error-run-file-too-large", limit=FILE_BYTES_MAX // 1_000_000)
