"""Summarise who led a recorded run, and when nobody could commit.

The log is read backwards from keyframe to keyframe. A keyframe says since when its leader has led, so all entries of
that period are skipped. The cost therefore depends on the number of leader changes, up to a limit, and not on the
length of the log.
"""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from msgspec import Struct

from app.history.archive import StoredRun
from app.history.batching import QueryBudget
from app.history.reader import EMPTY, EntryFilter, Reader, StoredKeyframe

KEYFRAMES_MAX = 24
EVENTS_MAX = 1_000
"""The limit for the leader events between two keyframes."""

Ballot = tuple[int, str]
Unknown = Literal["", "trimmed", "limit"]


class Period(Struct, frozen=True):
    """The time from `from_us` until the next period. leader: "" if no leader could commit."""

    from_us: int
    leader: str = ""
    ballot: Ballot | None = None


class Leaders(Struct, frozen=True):
    """The periods from the first leader until `to_us`. unknown: why earlier periods are missing, or ""."""

    periods: list[Period]
    to_us: int
    unknown: Unknown


class _Tally(Struct):
    leader: str = ""
    since_us: int | None = None
    changes: int = 0


class _Tallies(Struct):
    leadership: _Tally = msgspec.field(default_factory=_Tally)


class _Memory(Struct):
    ballot: Any = None


class _State(Struct):
    """The part of a keyframe that is decoded."""

    tally: _Tallies = msgspec.field(default_factory=_Tallies)
    memory: dict[str, _Memory] = {}


def leaders_of(reader: Reader, run: StoredRun) -> Leaders:
    """Return the leaders and outages in the recorded part of a run."""
    budget, until_us = reader.throttle.begin(), run.head_us
    periods: list[Period] = []
    unknown: Unknown = "limit"
    for _ in range(KEYFRAMES_MAX):
        keyframe = reader.keyframe(run.run, at_us=until_us)
        if keyframe is EMPTY and run.first_seq > 0:
            unknown = "trimmed"
            break
        state = msgspec.msgpack.decode(keyframe.view, type=_State)
        ballots = {node: memory.ballot for node, memory in state.memory.items()}
        later = _periods_after(reader, run.run, keyframe, until_us, ballots.copy(), budget)
        if later is None:
            break
        periods[:0] = later
        tally = state.tally.leadership
        if not tally.changes:
            unknown = ""
            break
        from_us = keyframe.at_us if tally.since_us is None else tally.since_us
        periods.insert(0, _period(from_us, tally.leader, ballots))
        until_us = from_us - 1
    return Leaders(_merged(periods), run.head_us, unknown)


def _periods_after(
    reader: Reader,
    run: str,
    keyframe: StoredKeyframe,
    until_us: int,
    ballots: dict[str, Any],
    budget: QueryBudget,
) -> list[Period] | None:
    """Return the periods that begin between a keyframe and `until_us`, or None if a limit is reached."""
    entry_filter = EntryFilter(keyframe.seq + 1, to_us=until_us, tags=("leader-ready", "leadership-tallied"))
    entries, next_seq = reader.entries(run, entry_filter, EVENTS_MAX, budget)
    if next_seq is not None or not budget.checkpoint():
        return None
    periods = []
    for _seq, at_us, _cause, (tag, node, *fields), _changes in entries:
        if tag == "leader-ready":
            ballots[node] = fields[0]
        else:
            periods.append(_period(at_us, node, ballots))
    return periods


def _period(from_us: int, leader: str, ballots: dict[str, Any]) -> Period:
    ballot = ballots.get(leader)
    return Period(from_us, leader, (ballot[0], ballot[1]) if ballot else None)


def _merged(periods: list[Period]) -> list[Period]:
    """Join the parts of an outage that spans several keyframes."""
    return [one for at, one in enumerate(periods) if at == 0 or one.leader or periods[at - 1].leader]
