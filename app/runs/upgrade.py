"""Resume a run of another simulation version, or one that uses a plugin, if the current code reproduces its log."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from app.checking.verdict import Verdict
from app.runs.lane import Lane
from app.runs.ports import Archive, Journal, StoredRun
from app.vocabulary.base import ClusterState, Entry


class UpgradeJournal:
    """The journal of a run while it is checked. It records nothing, so a run that diverges stays as it was.

    Entries that follow the stored log are buffered until `commit`.
    """

    def __init__(self, stored: StoredRun, archive: Archive, core_version: str, resumed: bool) -> None:
        self._stored, self._archive, self._core_version = stored, archive, core_version
        self._resumed = resumed
        self._entries: list[tuple[Entry, bytes]] = []
        self._verdicts: list[Verdict] = []

    def commit(self) -> Journal:
        """Assign the run to this simulation version and return its real journal. Raises OSError."""
        stored = self._stored
        if stored.core_version != self._core_version:
            self._archive.set_version(
                stored.run, self._core_version, stored.upgraded_from or stored.core_version
            )
        journal = self._archive.open_journal(stored.run, resumed=self._resumed)
        for entry, wire in self._entries:
            journal.add(entry, wire)
        for verdict in self._verdicts:
            journal.verdict(verdict)
        return journal

    def add(self, entry: Entry, wire: bytes) -> None:
        if entry.seq > self._stored.head_seq:
            self._entries.append((entry, wire))

    def verdict(self, verdict: Verdict) -> None:
        if verdict.seq > self._stored.head_seq:
            self._verdicts.append(verdict)

    def command(self, *arguments: Any, **options: Any) -> None:
        raise AssertionError("a run accepts no commands while it is rebuilt")

    commands = command

    def replayed(
        self, seqs: Mapping[int, int], report: str, warnings: int, pause: Callable[[], None] = lambda: None
    ) -> None:
        raise AssertionError("an unfinished replay is not upgraded")

    def lease(self, reached_us: int) -> None: ...

    def flush(
        self,
        digest: str,
        view: Callable[[], ClusterState] | None,
        now_s: float,
        force: bool = False,
        interval_s: float = 0.0,
    ) -> None: ...

    def snapshot(self, payload: bytes, seq: int) -> None: ...

    def pace(self, playing: bool, speed: float, reached_us: int) -> None: ...

    def end(self, state: str, error: str = "") -> None:
        if state != "halted":
            self._archive.stop_resuming(self._stored.run)


def open_journal(
    stored: StoredRun, archive: Archive, core_version: str, check: bool, resumed: bool, lane: Lane
) -> Journal:
    """Return the journal with which a run starts.

    Args:
        check: It must reproduce its log, even if the version is the same.
        resumed: A restart opens it, not a user.
    """
    if stored.core_version == core_version and not check:
        return archive.open_journal(stored.run, lane.compute, resumed)
    return UpgradeJournal(stored, archive, core_version, resumed)
