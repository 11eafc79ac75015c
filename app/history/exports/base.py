"""Types and helpers shared by the export writers."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

import msgspec
from msgspec import Struct

from app.vocabulary.base import ClusterState

EntryDict = dict[str, Any]
"""A log entry as a dict: `seq`, `at_us`, `cause`, `type` and the fields of its event."""
Row = dict[str, Any]
Writer = Callable[..., Iterator[str] | Iterator[bytes]]
"""Turns facts or a `RunSegment` into chunks of a file, so that a long run can be streamed."""


class RunSegment(Struct, frozen=True):
    """A time range of a run, with the cluster state at its start.

    metadata: the run's metadata, with everything that a standalone page needs to play it.
    state: the cluster state after entry `seq`, which is the last before the start of the range, `from_us`.
    entries: the following wire entries, up to the end of the range, `until_us`.
    """

    metadata: dict[str, Any]
    state: ClusterState
    seq: int
    from_us: int
    entries: Iterable[Sequence[Any]]
    until_us: int = 0


class Export(Struct, frozen=True):
    """An export format.

    writers: the writer for each file extension. The first is the default.
    machines_max: the most machines that the target tool can handle.
    file_label: the base name of its files, if different from the option of `synod runs export`.
    playable: its writers take a `RunSegment` instead of facts.
    with_state: as `playable`, but without metadata or a talk. The second argument is a folder to work in, or None.
    required_file: a front-end build file that it requires.
    history_types: if given, its writers get only entries of these types, but from the start of the log on. Their
    second argument is the start of the time range.
    """

    writers: dict[str, Writer]
    machines_max: int | None = None
    file_label: str = ""
    playable: bool = False
    required_file: Path | None = None
    history_types: tuple[str, ...] = ()
    with_state: bool = False

    @property
    def is_available(self) -> bool:
        """Whether the required build file exists."""
        return self.required_file is None or self.required_file.exists()


class OpenRows:
    """A buffer for rows that are still open. Rows are released in start order, as early as possible."""

    def __init__(self) -> None:
        self._rows: deque[tuple[Hashable, Row]] = deque()
        self._open: dict[Hashable, Row] = {}

    def begin(self, name: Hashable, row: Row) -> None:
        """Open a row."""
        self._open[name] = row
        self._rows.append((name, row))

    def get(self, name: Hashable) -> Row | None:
        """Return the open row with this name, or None."""
        return self._open.get(name)

    def end(self, name: Hashable, **fields: Any) -> None:
        """Complete a row. An unknown name is ignored, because that row began before the exported range."""
        row = self._open.pop(name, None)
        if row is not None:
            row.update(fields)

    def names(self) -> list[Hashable]:
        """Return the names of all open rows."""
        return list(self._open)

    def pop_completed(self) -> Iterator[Row]:
        """Yield the completed rows that no open row precedes."""
        while self._rows and self._open.get(self._rows[0][0]) is not self._rows[0][1]:
            yield self._rows.popleft()[1]

    def pop_all(self) -> Iterator[Row]:
        """Yield all remaining rows, complete or not. Call this at the end of the log."""
        while self._rows:
            yield self._rows.popleft()[1]


def spaced_json(value: Any) -> str:
    """Encode JSON on one line, with a space after each comma and colon. `json.dumps` takes five times as long."""
    return msgspec.json.format(msgspec.json.encode(value), indent=0).decode()
