"""Lets a live run take commands from a source that advances with it: the node programs of `synod test --open`."""

from __future__ import annotations

from collections.abc import Sequence
from secrets import token_hex
from typing import Protocol

import msgspec

from app.runs.ports import CommandRow, Journal
from app.runs.responses import CommandAccepted, ResponseCache
from app.runs.run_state import RunState
from app.vocabulary.base import Command, Entry

REAL_TIME_SLICE_US = 25_000
SLICE_US = 200_000
"""The most virtual time that a feed advances in one turn, so that requests are served in between."""


class Feed(Protocol):
    """Advances a run's simulation in place of the run, and passes the results to a `FeedRecorder`."""

    @property
    def finished(self) -> bool: ...

    @property
    def real_time(self) -> bool:
        """Whether `advance` runs in real time, which fixes the run's speed at 1x."""
        ...

    @property
    def now_us(self) -> int: ...

    def next_at_us(self) -> int | None: ...

    def advance(self, until_us: int) -> None: ...

    def suspend(self) -> None:
        """Do nothing until the next `advance`."""
        ...

    def close(self) -> None: ...


class FeedRecorder:
    """Buffers a feed's commands, which are too many to commit one by one. `store` precedes any frame or flush."""

    def __init__(self, run_state: RunState, responses: ResponseCache, journal: Journal) -> None:
        self._run_state, self._responses, self._journal = run_state, responses, journal
        self._rows: list[CommandRow] = []
        self._prefix = token_hex(8)

    def append(self, entries: Sequence[Entry]) -> None:
        self._run_state.append(entries)

    def record(self, command: Command, entries: Sequence[Entry]) -> None:
        taken = CommandAccepted(entries[0].seq, entries[0].at_us)
        id = f"{self._prefix}-{taken.seq}"
        self._responses.add_accepted(id, taken)
        self._rows.append(
            (self._responses.commands, id, taken.at_us, taken.seq, msgspec.to_builtins(command), {})
        )
        self.append(entries)

    def store(self) -> None:
        """Record the buffered commands. Raises OSError."""
        if self._rows:
            self._journal.commands(self._rows)
            self._rows = []
