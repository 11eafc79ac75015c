"""A recorded run, or a stretch of it, written as one of the exports."""

from __future__ import annotations

from collections.abc import Iterator

import msgspec

from app.exports import EXPORTS, Stretch
from app.history.archive import StoredRun
from app.history.breaks import Stint
from app.history.reader import Reader
from app.runs.about import about
from app.server.verdicts import checks, verdicts
from app.world.wire import by_name

VERDICTS_MAX = 1_000
"""So many of a run stand in a page that is a file."""


def saved(
    reader: Reader,
    stored: StoredRun,
    name: str,
    ending: str,
    from_us: int = 0,
    to_us: int | None = None,
    stint: Stint | None = None,
) -> Iterator[str]:
    """The file, piece by piece. stint: rests in between."""
    export, run = EXPORTS[name], stored.run
    write = export.endings[ending]
    if not export.plays:
        return write(map(by_name, reader.stretch(run, from_us, to_us, stint)))
    from_us, until_us = min(from_us, stored.head_us), stored.head_us if to_us is None else to_us
    kept = reader.starting_keyframe(run, at_us=from_us - 1)
    entries = (entry for entry in reader.stretch(run, kept.at_us, to_us, stint) if entry[0] > kept.seq)
    told = about(stored) | {"head_seq": stored.head_seq, "now_us": min(until_us, stored.head_us)}
    told |= {"state": "stored", "playing": False, "speed": 1.0, "true_speed": 0.0}
    # The page has no server to ask, so what it would be told is in the file.
    said, _ = verdicts(reader, stored, limit=VERDICTS_MAX)
    told["answers"] = {f"/runs/{run}/verdicts": {"verdicts": said, "next": None}, "/checks": checks()}
    picture = msgspec.msgpack.decode(kept.view)
    return write(Stretch(told, picture, kept.seq, max(from_us, kept.at_us), entries))
