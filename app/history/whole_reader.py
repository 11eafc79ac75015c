"""Read a log for a result that is wrong unless it is whole, such as an export, while the run may lose entries."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from app.history.archive import StoredRun
from app.history.models import Run
from app.history.reader import EntryFilter, Reader, StoredChunk, StoredKeyframe
from app.i18n import translate
from app.vocabulary.errors import SynodError


class EntriesLostError(SynodError):
    """Deletion or retention removed entries before they were read."""

    status, code = 409, "entries-lost"

    def __init__(self) -> None:
        super().__init__(translate("error-export-interrupted"))


class WholeReader(Reader):
    """A reader that raises EntriesLostError instead of skipping an entry that one of `runs` had, or ending early.

    Retention may still remove the entries that have been read.
    """

    def __init__(self, reader: Reader, *runs: StoredRun) -> None:
        super().__init__(reader.database)
        self.throttle = reader.throttle
        self._runs = {stored.run: stored for stored in runs}

    def chunks(self, run: str, from_seq: int) -> Iterator[StoredChunk]:
        for chunk in super().chunks(run, from_seq):
            if chunk.first_seq > from_seq:
                raise EntriesLostError
            from_seq = chunk.last_seq + 1
            yield chunk
        if from_seq <= self._runs[run].head_seq:
            raise EntriesLostError

    def starting_keyframe(self, run: str, seq: int | None = None, at_us: int | None = None) -> StoredKeyframe:
        found = super().starting_keyframe(run, seq, at_us)
        if (seq is not None and found.seq > seq) or (at_us is not None and found.at_us > at_us):
            self.require(run, 0)
        return found

    def require(self, run: str, from_seq: int) -> None:
        """Check that a run exists, and has lost nothing from an entry on. Call this after reading its other rows."""
        with self._engine.connect() as connection:
            first_seq = connection.scalar(select(Run.first_seq).where(Run.run == run))
        # A read that starts exactly at a new first entry may have been moved there.
        if first_seq is None or (first_seq > self._runs[run].first_seq and first_seq >= from_seq):
            raise EntriesLostError

    def _start_seq(self, run: str, entry_filter: EntryFilter) -> int:
        start_seq = super()._start_seq(run, entry_filter)
        self.require(run, start_seq)
        return start_seq
