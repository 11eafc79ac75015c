"""Export a recorded run, or a time range of it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import chain, islice, takewhile
from pathlib import Path
from typing import Any

import msgspec

from app.formats.talk import Talk
from app.history.archive import Archive, StoredRun
from app.history.batching import QueryBudget
from app.history.exports import EXPORTS, RunSegment
from app.history.notes import Notes
from app.history.reader import Reader
from app.history.senders import sent_commands
from app.history.series import series_for_page
from app.history.slide_charts import charts_of
from app.history.talks import Talks
from app.history.whole_reader import WholeReader
from app.i18n import translate
from app.runs.info import is_talk, run_metadata
from app.server.common.errors import RefusedError
from app.server.common.talk_past import SlideCharts
from app.server.common.verdicts import checks, verdicts
from app.server.files.run_file import end_us_of
from app.world.wire import entry_as_dict

VERDICTS_MAX = 1_000
"""The maximum number of verdicts in a standalone HTML export."""
CHUNK_CHARS = 64 * 1_024


def export_warnings(reader: Reader, stored: StoredRun, from_us: int, to_us: int | None) -> list[str]:
    """Return a sentence about the part of a range that a run has lost. Raises RefusedError if it has none of it."""
    if from_us > (end_us := max(stored.head_us, stored.reached_us)):
        raise RefusedError("range-empty", 422, from_us=from_us, to_us=end_us)
    if not stored.first_seq:
        return []
    if to_us is not None and to_us < (first_us := reader.starting_keyframe(stored.run, 0).at_us):
        raise RefusedError("range-trimmed", 409, first_us=first_us, reason=stored.missing_reason)
    first = f"{stored.first_seq:,}"
    return [translate("cli-export-truncated", run=stored.run, seq=first, reason=stored.missing_reason)]


def export_chunks(
    reader: Reader,
    stored: StoredRun,
    name: str,
    extension: str,
    from_us: int = 0,
    to_us: int | None = None,
    budget: QueryBudget | None = None,
    include_notes: bool = False,
    folder: Path | None = None,
) -> Iterator[str] | Iterator[bytes]:
    """Return the exported file as an iterator of chunks. It raises EntriesLostError rather than leave entries out.

    Args:
        budget: Yields between batches.
        include_notes: The page also has the run's notes, and a demo's speaker notes.
        folder: Where to build a file that cannot be streamed. The default is the system's temporary folder.
    """
    export, run = EXPORTS[name], stored.run
    write = export.writers[extension]
    if export.playable:
        return _paced(write(_page_segment(reader, stored, from_us, to_us, budget, include_notes)), budget)
    reader = WholeReader(reader, stored)
    if export.history_types:
        history = map(entry_as_dict, reader.of_types(run, export.history_types, to_us, budget))
        return _joined(write(history, from_us))
    if export.with_state:
        return _paced(write(_state_segment(reader, stored, from_us, to_us, budget), folder), budget)
    return _joined(write(map(entry_as_dict, reader.events_between(run, from_us, to_us, budget))))


def _page_segment(
    reader: Reader,
    stored: StoredRun,
    from_us: int,
    to_us: int | None,
    budget: QueryBudget | None,
    include_notes: bool,
) -> RunSegment:
    """Return the content of an offline page, with the steps of the talk and the notes that are in its range."""
    archive, held = Archive(reader.database, 1 << 62), Talks(reader.database).get(stored.run)
    talk, recording = held.shared(include_notes), archive.get(held.run) or stored
    notes = Notes(reader.database).of(stored.run) if include_notes else []
    if talk and from_us <= talk.first_us < reader.starting_keyframe(stored.run, -1).at_us:
        stored = recording  # The source has lost these events, but the talk's recording has them.
    whole, path = WholeReader(reader, stored), f"/runs/{stored.run}"
    if talk and is_talk(stored.origin):
        to_us = talk.end_us if to_us is None else min(to_us, talk.end_us)
        stored = msgspec.structs.replace(stored, head_seq=whole.seq_at(stored.run, talk.end_us - 1))
    segment = _segment(whole, stored, talk, from_us, to_us, budget)
    answers, last_us = segment.metadata["answers"], float("inf") if to_us is None else to_us
    in_range = [one for one in notes if one.at_us is None or from_us <= one.at_us <= last_us]
    answers[f"{path}/notes"] = {"notes": msgspec.to_builtins(in_range)}
    if talk:
        charts = SlideCharts(archive, reader, recording)
        for key, (chart, at_us) in charts_of(talk).items():
            if from_us <= at_us <= last_us:
                answers[f"{path}/slide-chart?{key}"] = charts.read(chart, at_us)
    return segment


def _joined(lines: Iterator[Any]) -> Iterator[str]:
    """Join lines into large chunks, because each costs a system call. The first goes alone, to start the download."""
    yield from islice(lines, 1)
    held, size = [], 0
    for line in lines:
        held.append(line)
        size += len(line)
        if size >= CHUNK_CHARS:
            yield "".join(held)
            held, size = [], 0
    yield "".join(held)


def _paced(chunks: Iterable[Any], budget: QueryBudget | None) -> Iterator[Any]:
    """Yield to other work between chunks, for a writer that also works while it reads no entries."""
    for chunk in chunks:
        yield chunk
        if budget is not None:
            budget.checkpoint()


def _state_segment(
    reader: Reader, stored: StoredRun, from_us: int, to_us: int | None, budget: QueryBudget | None
) -> RunSegment:
    """Return the part of a time range that the log covers."""
    last_us = stored.reached_us if end_us_of(stored) == stored.reached_us else stored.head_us
    until_us = last_us if to_us is None else min(to_us, last_us)
    cursor = reader.cursor(stored.run, stored.head_seq, from_us - 1, budget)
    # The oldest keyframe of a trimmed run already has the changes of its first entry.
    oldest = takewhile(lambda entry: entry[0] <= cursor.seq, reader.events_between(stored.run, from_us))
    recorded = takewhile(lambda entry: entry.seq <= stored.head_seq, cursor.remaining())
    entries: Iterator[Any] = chain(oldest, recorded)
    start_us = max(from_us, cursor.at_us)
    state = cursor.state if start_us <= until_us else {}
    in_range = takewhile(lambda entry: entry[1] <= until_us, entries)
    sent = {one.seq: one for one in sent_commands(reader.database, stored.run, from_us, to_us, limit=None)}
    return RunSegment({"sent": sent}, state, cursor.seq, start_us, in_range, until_us)


def _segment(
    reader: WholeReader,
    stored: StoredRun,
    talk: Talk | None,
    from_us: int,
    to_us: int | None,
    budget: QueryBudget | None,
) -> RunSegment:
    """Return a time range, with the steps of the talk that are in it."""
    run, end_us = stored.run, max(stored.head_us, talk.end_us if talk else 0)
    from_us, until_us = min(from_us, stored.head_us), end_us if to_us is None else min(to_us, end_us)
    cursor = reader.cursor(run, stored.head_seq, from_us - 1, budget)
    entries = takewhile(
        lambda entry: entry.seq <= stored.head_seq and (to_us is None or entry.at_us <= to_us),
        cursor.remaining(),
    )
    metadata: dict[str, Any] = run_metadata(stored) | {"head_seq": stored.head_seq, "now_us": until_us}
    metadata |= {"state": "stored", "playing": False, "speed": 1.0, "true_speed": 0.0}
    # A standalone page has no server, so embed the API responses that it needs.
    verdict_rows, _ = verdicts(reader, stored, limit=VERDICTS_MAX)
    reader.require(run, cursor.seq + 1)
    metadata["answers"] = {
        f"/runs/{run}/verdicts": {"verdicts": verdict_rows, "next": None},
        f"/runs/{run}/talk": {"revision": 0, "talk": None},
        f"/runs/{run}/recorded-series": series_for_page(reader, stored, cursor, until_us, budget),
        "/checks": checks(),
    }
    if talk and (steps := [step for step in talk.steps if from_us <= step.at_us <= until_us]):
        in_range = msgspec.structs.replace(talk, steps=steps).without_unused_images()
        metadata["answers"][f"/runs/{run}/talk"] = {
            "revision": 0,
            "talk": msgspec.to_builtins(in_range),
            "trimmed": in_range.first_us < cursor.at_us,
        }
    return RunSegment(metadata, cursor.state, cursor.seq, max(from_us, cursor.at_us), entries, until_us)
