"""The recording in a `.synod` file: a run's stored log, which any later release can show without simulating.

A file is untrusted. `unpack` bounds the size before it decodes anything, and checks every entry, state, key event and
verdict. It returns rows that this code has encoded itself. A recording has no snapshots, because those are pickles.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from hashlib import blake2b
from itertools import accumulate, pairwise
from typing import Annotated, Any, Literal

import msgspec
from msgspec import Meta, Struct
from msgspec.structs import asdict
from sqlalchemy import select

from app.formats import chunks, zstd
from app.history import models
from app.history.archive import StoredRun
from app.history.lineage import segments
from app.history.reader import Reader
from app.history.run_file import UNTIL_US_MAX, PackedRecording, RunFileError
from app.history.talks import Talks
from app.i18n import translate
from app.world.wire import Digest

UNPACKED_BYTES_MAX, ENTRIES_MAX = 100_000_000, 1_000_000
PART_BYTES_MAX, PARTS_MAX = 8_000_000, 20_000
"""The limits for chunks and keyframes, which are decoded one at a time."""
SMALL_BYTES, SMALL_LEVEL, LEVEL = 3_000_000, 16, 9
"""Zstandard's levels. The higher one saves 6% in three times as long, which only a small recording can afford."""

_Seq = Annotated[int, Meta(ge=0, le=(1 << 53) - 1)]
_Time = Annotated[int, Meta(ge=0, le=UNTIL_US_MAX)]
_Name = Annotated[str, Meta(max_length=64)]
_Digest = Annotated[str, Meta(pattern=r"^[0-9a-f]{0,64}\Z")]
_Part = Annotated[bytes, Meta(max_length=PART_BYTES_MAX)]
_Json = Annotated[str, Meta(max_length=PART_BYTES_MAX)]
_Fields = dict[str, Any]
_Event = Annotated[list[Any], Meta(min_length=1)]
_ENTRY = msgspec.msgpack.Decoder(
    tuple[_Seq, _Time, _Seq | None, _Event, list[tuple[str, str, _Fields | None]]]
)
_STATE = msgspec.msgpack.Decoder(dict[str, dict[str, _Fields]])


class Chunk(Struct, frozen=True, array_like=True):
    """data: the columns of `app.formats.chunks`, not compressed. digest: of the log after them, or "" if unknown."""

    digest: _Digest
    data: _Part


class Keyframe(Struct, frozen=True, array_like=True):
    """See `models.Keyframe`. data: not compressed."""

    seq: _Seq
    at_us: _Time
    digest: _Digest
    data: _Part


class KeyEvent(Struct, frozen=True, array_like=True):
    """See `models.Landmark`."""

    seq: _Seq
    at_us: _Time
    kind: _Name
    node: _Name
    fields: _Json


class Verdict(Struct, frozen=True, array_like=True):
    """See `models.Verdict`."""

    seq: _Seq
    check: _Name
    verdict: Literal["valid", "invalid", "stalled", "unknown"]
    budget: _Seq
    code: _Name
    fields: _Json
    proof: _Json
    assumption: Annotated[str, Meta(max_length=200)]


class Recording(Struct, frozen=True):
    """A log from `first_seq` on; see `models.Run`. command_seqs: the entry of each of the file's commands.

    This is a file format. Its rows are arrays, so a new field of a row must come last and have a default.
    """

    first_seq: _Seq
    start_seq: _Seq
    early_roles: _Json
    command_seqs: Annotated[list[_Seq], Meta(max_length=ENTRIES_MAX)]
    chunks: Annotated[list[Chunk], Meta(min_length=1, max_length=PARTS_MAX)]
    keyframes: Annotated[list[Keyframe], Meta(max_length=PARTS_MAX)]
    key_events: Annotated[list[KeyEvent], Meta(max_length=ENTRIES_MAX)]
    verdicts: Annotated[list[Verdict], Meta(max_length=ENTRIES_MAX)]


class CheckedRecording(Struct, frozen=True):
    """A valid recording, as rows of the database.

    run: the values for the run's own row. start_us: the earliest moment that it can show.
    command_times: the times of the entries that log a command, by seq.
    """

    run: dict[str, Any]
    rows: dict[Any, list[dict[str, Any]]]
    verdicts: list[dict[str, Any]]
    start_us: int
    command_seqs: list[int]
    command_times: dict[int, int]


class RecordingError(RunFileError):
    """A recording is damaged, too large, or belongs to another run. problem: see `describe_problem`."""

    def __init__(self, problem: str) -> None:
        super().__init__(translate("error-run-file-recording", problem=describe_problem(problem)))
        self.problem = problem


def limits() -> dict[str, int]:
    """Return the limits of a recording, by the name of the problem that exceeding one is."""
    return {"entries": ENTRIES_MAX, "bytes": UNPACKED_BYTES_MAX, "part": PART_BYTES_MAX, "parts": PARTS_MAX}


def describe_problem(problem: str) -> str:
    """Describe one of `limits`, "other" for the recording of another run, "damaged", or "incomplete"."""
    limit = limits().get(problem, 0)
    return translate(
        "error-recording-problem", problem=problem, count=f"{limit:,}", megabytes=limit // 1_000_000
    )


# -- saving -----------------------------------------------------------------------------------------


def read_recording(
    reader: Reader, stored: StoredRun, last_seq: int, digests: Mapping[int, str], command_seqs: list[int]
) -> Recording:
    """Read a run's log up to an entry. Raises RecordingError if it is too large."""
    run, first_seq, size = stored.run, stored.first_seq, 0
    if last_seq - first_seq >= ENTRIES_MAX:
        raise RecordingError("entries")
    budget = reader.throttle.begin()

    def unpacked(data: bytes) -> bytes:
        nonlocal size
        plain = zstd.decompress(data)
        if (size := size + len(plain)) > UNPACKED_BYTES_MAX:
            raise RecordingError("bytes")
        budget.checkpoint()
        return plain

    def rows(table: Any, kind: type[Struct], from_seq: int) -> Sequence[Any]:
        query = select(*(getattr(table, name) for name in kind.__struct_fields__))
        query = query.where(table.seq.between(from_seq, last_seq)).order_by(table.seq)
        with reader.database.reading() as connection:
            parts = [part.condition(table, table.seq) for part in segments(connection, run)]
            return [row for part in parts for row in connection.execute(query.where(part))]

    parts = _chunks_between(reader, run, first_seq, last_seq)
    return Recording(
        first_seq,
        stored.start_seq,
        Talks(reader.database).early_roles(run) if first_seq else "",
        command_seqs,
        [Chunk(digests.get(seq, ""), unpacked(data)) for seq, data in parts],
        [
            Keyframe(row.seq, row.at_us, row.digest, unpacked(row.data))
            for row in rows(models.Keyframe, Keyframe, first_seq - 1)
        ],
        [KeyEvent(*row) for row in rows(models.Landmark, KeyEvent, first_seq)],
        [Verdict(*row) for row in rows(models.Verdict, Verdict, 0)],  # An earlier violation still counts.
    )


def _chunks_between(reader: Reader, run: str, first_seq: int, last_seq: int) -> Iterator[tuple[int, bytes]]:
    """Yield the last entry and the data of each chunk, cut to a range."""
    for chunk in reader.chunks(run, first_seq):
        if first_seq > last_seq or chunk.first_seq > first_seq:
            return
        data, end = chunk.data, min(chunk.last_seq, last_seq)
        if (chunk.first_seq, chunk.last_seq) != (first_seq, end):
            *_, data = chunks.pack(
                chunks.unpack(data)[first_seq - chunk.first_seq : end + 1 - chunk.first_seq]
            )
        yield end, data
        first_seq = end + 1


def pack(recording: Recording) -> PackedRecording:
    """Encode and compress a recording. Its parts are compressed together, because they repeat each other."""
    plain = msgspec.msgpack.encode(recording)
    data = zstd.compress(plain, SMALL_LEVEL if len(plain) <= SMALL_BYTES else LEVEL)
    return PackedRecording(checksum_of(data), data)


def checksum_of(data: bytes) -> str:
    """Return the hash that detects accidental damage. It proves nothing about a recording's origin."""
    return blake2b(data, digest_size=16).hexdigest()


# -- opening ----------------------------------------------------------------------------------------


def unpack(packed: PackedRecording) -> CheckedRecording:
    """Decompress and validate a recording. Raises RecordingError."""
    try:
        _require(checksum_of(packed.data) == packed.checksum)
        plain = zstd.decompress_start(packed.data, UNPACKED_BYTES_MAX + 1)
        if len(plain) > UNPACKED_BYTES_MAX:
            raise RecordingError("bytes")
        return _checked(_decode_within_limits(plain))
    except RecordingError:
        raise
    except msgspec.MsgspecError, ValueError, TypeError, OverflowError, RecursionError:
        raise RecordingError("damaged") from None


def _decode_within_limits(plain: bytearray) -> Recording:
    """Decode a recording without its entries, and count those. Checking them takes a hundred times as long."""
    try:
        recording = msgspec.msgpack.decode(plain, type=Recording)
    except msgspec.ValidationError as error:
        exceeded = re.findall(r"of length <= (\d+)", str(error))
        problems = (problem for problem, limit in limits().items() if str(limit) in exceeded)
        raise RecordingError(next(problems, "damaged")) from None
    counts = accumulate(chunks.count_entries(chunk.data) for chunk in recording.chunks)
    if any(count > ENTRIES_MAX for count in counts):
        raise RecordingError("entries")
    return recording


def _require(condition: object) -> None:
    if not condition:
        raise RecordingError("damaged")


def _checked(recording: Recording) -> CheckedRecording:
    log, first_seq = _LogChecker(recording), recording.first_seq
    chunk_rows = [log.add(chunk) for chunk in recording.chunks]
    keyframes = [_keyframe_row(one) for one in recording.keyframes]
    _require(recording.start_seq <= first_seq and (keyframes or not first_seq))
    _require_ascending([one.seq for one in recording.keyframes], first_seq - 1, log.seq)
    _require_ascending([one.seq for one in recording.key_events], first_seq, log.seq)
    _require_ascending(recording.command_seqs, 0, log.seq)
    for keyframe in recording.keyframes:
        _require(keyframe.seq < first_seq or log.times[keyframe.seq - first_seq] == keyframe.at_us)
    for event in recording.key_events:
        _require(log.times[event.seq - first_seq] == event.at_us)
        msgspec.json.decode(event.fields, type=_Fields)
    for verdict in recording.verdicts:
        msgspec.json.decode(verdict.fields, type=_Fields)
        msgspec.json.decode(verdict.proof, type=list[int])
        _require(verdict.seq <= log.seq)
    run = {name: getattr(recording, name) for name in ("first_seq", "start_seq", "early_roles")}
    run |= {"head_seq": log.seq, "head_us": log.times[-1], "digest": recording.chunks[-1].digest}
    run["bytes"] = sum(len(row["data"]) for row in (*chunk_rows, *keyframes))
    key_events = [asdict(one) for one in recording.key_events]
    return CheckedRecording(
        run,
        {models.Chunk: chunk_rows, models.Keyframe: keyframes, models.Landmark: key_events},
        [asdict(one) for one in recording.verdicts],
        recording.keyframes[0].at_us if first_seq else 0,
        recording.command_seqs,
        log.command_times,
    )


def _require_ascending(seqs: list[int], first_seq: int, last_seq: int) -> None:
    _require(all(one < other for one, other in pairwise([first_seq - 1, *seqs, last_seq + 1])))


def _keyframe_row(keyframe: Keyframe) -> dict[str, Any]:
    state = _STATE.decode(keyframe.data)
    _require(any(state.values()) or keyframe.seq <= 0)
    msgspec.json.encode(state)  # The REST API cannot send MessagePack's extension types.
    return asdict(keyframe) | {"data": chunks.pack_view(state)}


class _LogChecker:
    """Checks that chunks form one log. Digests can be checked only in a log that has its first entry."""

    def __init__(self, recording: Recording) -> None:
        self.seq = recording.first_seq - 1
        self.times: list[int] = []
        self.command_times: dict[int, int] = {}
        self._digest = None if recording.first_seq else Digest()

    def add(self, chunk: Chunk) -> dict[str, Any]:
        """Check the next chunk, and return its row."""
        first_seq, wires = self.seq + 1, chunks.unpack_columns(chunk.data)
        _require(wires)
        for wire in wires:
            self._add_entry(wire)
        _require(self._digest is None or chunk.digest in ("", self._digest.hex))
        first_us, last_us, data = chunks.pack(wires)
        bounds = {"first_seq": first_seq, "last_seq": self.seq, "first_us": first_us, "last_us": last_us}
        return bounds | {"digest": chunk.digest, "data": data}

    def _add_entry(self, wire: bytes) -> None:
        seq, at_us, cause, event, _ = entry = _ENTRY.decode(wire)
        msgspec.json.encode(entry)
        _require(seq == self.seq + 1 and (cause is None or cause < seq) and isinstance(event[0], str))
        _require(not self.times or self.times[-1] <= at_us)
        self.seq = seq
        self.times.append(at_us)
        if event[0] == "command-taken":
            self.command_times[seq] = at_us
        if self._digest is not None:
            self._digest.add(wire)
