"""Share log prefixes between runs: a branch stores only its own entries and reads earlier ones from its ancestors.

Only whole chunks are shared, so a branch's own entries begin at most one chunk before its fork. A deleted run is
hidden but keeps the entries that its branches use, until the last of those branches is deleted.

Each run uses the entries from its own `first_seq` on. A row is deleted only when no run uses it; see `trimming.py`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, Insert, bindparam, delete, exists, func, insert, select, update

from app.checking.verdict import INVALID
from app.history.models import (
    Chunk,
    Command,
    CountedRow,
    Keyframe,
    Operation,
    Placement,
    Replay,
    ReportState,
    Run,
    RunNote,
    RunTalk,
    SeriesSeconds,
    Summary,
    TalkImage,
    Verdict,
)

GONE = "gone"
"""The state of a deleted run that still has rows, or of a new one until its commands are stored."""
IS_DELETED = (Run.state == GONE) & (Run.opened_at == "")
IS_TALK = Run.origin.startswith('{"code":"talk"')
HAS_TALK = Run.run.in_(select(RunTalk.run).where(RunTalk.data != "").correlate(None)) & ~Run.origin.contains(
    '"script":'
)
"""The recording of a talk file does not count, because it can be made again."""
_HAD_TALK = IS_TALK & Run.run.in_(select(RunTalk.run))
IS_CONTINUED = exists().where(Command.run == Run.run, ~Command.id.startswith("script-"))
"""Somebody has sent the run a command, in addition to those that it was created with."""
IS_LABELLED = (Run.name != "") | Run.run.in_(select(RunNote.run).correlate(None))
"""Somebody has given the run a name or a note, and so wants to keep it."""
IS_REBUILDABLE = Run.origin.endswith('"expires":1}}') & ~IS_CONTINUED & ~IS_LABELLED
"""A side of a comparison that nobody has labelled or continued. Opening the comparison rebuilds it."""
_IS_UNLABELLED_DETOUR = Run.origin.startswith('{"code":"detour"') & ~IS_LABELLED
EXPIRES = (_IS_UNLABELLED_DETOUR | IS_REBUILDABLE | _HAD_TALK) & ~HAS_TALK
"""An unlabelled detour or side of a comparison, or the recording of a deleted talk, whose deletion can still be undone."""
MAX_SEQ = (1 << 63) - 1
SHARED_ROWS = (Operation, Placement, ReportState, SeriesSeconds)
"""The counted rows that are shared and trimmed with the entry `seq`."""
ROW_BYTES = {"sqlite": 45, "postgresql": 140}
"""About what a `CountedRow` and its key take, apart from its text."""
# Frequent statements are built once, because that costs several times as much as executing them.
_FORK = select(Run.parent, Run.forked_at_seq).where(Run.run == bindparam("id"))
_FIRST_SEQ = select(Run.first_seq).where(Run.run == bindparam("id"))
_ADD_BYTES = update(Run).where(Run.run == bindparam("id")).values(bytes=Run.bytes + bindparam("added"))


class Segment(Struct, frozen=True):
    """A segment of a run's log that is stored under `run`, ending at `last_seq`."""

    run: str
    last_seq: int

    def condition(self, table: Any, seq: Any) -> Any:
        """Return the condition for a table's rows in this segment.

        Args:
            seq: The table's sequence number column.
        """
        same_run = table.run == self.run
        return same_run if self.last_seq == MAX_SEQ else same_run & (seq <= self.last_seq)


def segments(connection: Connection, run: str) -> list[Segment]:
    """Return the segments of a run's log in order: its ancestors' first, then its own."""
    found = [Segment(run, MAX_SEQ)]
    while True:
        row = connection.execute(_FORK, {"id": found[0].run}).one_or_none()
        if row is None or row.parent is None:
            return found
        found.insert(0, Segment(row.parent, row.forked_at_seq))


def segment_of(connection: Connection, run: str, seq: int) -> Segment:
    """Return the segment that holds, or will hold, an entry."""
    return next(segment for segment in segments(connection, run) if seq <= segment.last_seq)


def has_whole_log(connection: Connection, run: str, first_seq: int, head_seq: int) -> bool:
    """Return whether a run's chunks have every entry of a range."""
    query = select(Chunk.first_seq, Chunk.last_seq).order_by(Chunk.first_seq)
    for part in segments(connection, run):
        for chunk in connection.execute(query.where(part.condition(Chunk, Chunk.last_seq))):
            if chunk.first_seq <= first_seq <= chunk.last_seq:
                first_seq = chunk.last_seq + 1
    return first_seq > head_seq


def share_prefix(connection: Connection, run: str, source: str, last_seq: int) -> None:
    """Make an empty run share another's entries up to `last_seq`, limited to complete chunks that still exist."""
    # The source may have been deleted meanwhile, and have gaps. The lock keeps it whole until the branch exists.
    lock = update(Run).where(Run.run == source, Run.state != GONE).values(bytes=Run.bytes)
    if connection.execute(lock).rowcount:
        _share_prefix(connection, run, source, first_seq_of(connection, source), last_seq)
        start = connection.execute(select(Run.start_seq, Run.early_roles).where(Run.run == source)).one()
        connection.execute(update(Run).where(Run.run == run, Run.first_seq > 0).values(**start._asdict()))


def _share_prefix(connection: Connection, run: str, source: str, first_seq: int, last_seq: int) -> None:
    base = segment_of(connection, source, last_seq)
    # Exclude the last chunk, which may still be rewritten with more entries.
    final = select(func.max(Chunk.first_seq)).where(Chunk.run == base.run).scalar_subquery()
    query = select(Chunk.last_seq, Chunk.last_us, Chunk.digest).order_by(Chunk.first_seq.desc()).limit(1)
    shared = (Chunk.run == base.run) & Chunk.last_seq.between(first_seq, last_seq) & (Chunk.first_seq < final)
    row = connection.execute(query.where(shared, Chunk.digest != "")).one_or_none()
    if row is None:
        # Any shared entries are stored under an ancestor of the other run.
        ancestors = segments(connection, base.run)[:-1]
        if ancestors:
            _share_prefix(connection, run, ancestors[-1].run, first_seq, ancestors[-1].last_seq)
        return
    values = {"parent": base.run, "forked_at_seq": row.last_seq, "first_seq": first_seq}
    head = {"head_seq": row.last_seq, "head_us": row.last_us, "digest": row.digest}
    connection.execute(update(Run).where(Run.run == run).values(**values, **head))
    invalid = (Verdict.verdict == INVALID) & (Verdict.assumption == "")
    violations = sum(
        connection.execute(
            select(func.count()).select_from(Verdict).where(segment.condition(Verdict, Verdict.seq), invalid)
        ).scalar_one()
        for segment in segments(connection, run)[:-1]
    )
    connection.execute(update(Run).where(Run.run == run).values(violations=violations))


def mark_deleted(connection: Connection, run: str) -> None:
    """Mark a run as deleted. `Cleanup` removes its rows, except for the entries that its branches use."""
    # Clearing `opened_at` makes any remaining recorder see that it no longer owns the run.
    cleared = dict.fromkeys(("name", "origin", "change", "early_roles", "opened_at"), "")
    connection.execute(update(Run).where(Run.run == run).values(state=GONE, **cleared))
    for table in (Replay, Summary, RunTalk, TalkImage, RunNote):
        connection.execute(delete(table).where(table.run == run))


def first_seq_of(connection: Connection, run: str) -> int:
    """Return the run's oldest entry that retention has kept. Older rows may remain for other branches."""
    return connection.execute(_FIRST_SEQ, {"id": run}).scalar() or 0


class UnusedRange(Struct, frozen=True):
    """Entries `start <= seq < end` that are stored under `run`, and that no run uses."""

    run: str
    start: int
    end: int

    def condition(self, table: Any) -> Any:
        """Return the condition for the rows of a table whose `seq` is in this range."""
        return (table.run == self.run) & (table.seq >= self.start) & (table.seq < self.end)

    def chunks(self) -> Any:
        """Return the condition for the chunks that lie entirely in this range."""
        begins = Chunk.first_seq.between(self.start, self.end - 1)
        return (Chunk.run == self.run) & begins & (Chunk.last_seq < self.end)

    def keyframes(self) -> Any:
        """Return the condition for its keyframes, except one that the next entry builds on."""
        return self.condition(Keyframe) & (Keyframe.seq < self.end - 1)


class Relative(Struct, frozen=True):
    """A run whose log equals another's up to `shared_seq`. depth: the number of its ancestors."""

    run: str
    first_seq: int
    shared_seq: int
    depth: int


def relatives(connection: Connection, run: str) -> list[Relative]:
    """Return a run, with a `shared_seq` of `MAX_SEQ`, and all runs that have a common ancestor with it."""
    own = segments(connection, run)
    last_seqs = {part.run: part.last_seq for part in own}
    found: dict[str, Relative] = {}
    kept = []
    for row, _, depth in _descendants(connection, own[0].run):
        if row.run in last_seqs:
            shared_seq = last_seqs[row.run]
        else:
            shared_seq = min(found[row.parent].shared_seq, row.forked_at_seq)
        found[row.run] = Relative(row.run, row.first_seq, shared_seq, depth)
        if row.state != GONE:
            kept.append(found[row.run])
    return kept


def _descendants(connection: Connection, owner: str) -> Iterator[tuple[Any, int, int]]:
    """Yield `(row, end, depth)` for a run and its branches, parents first. Each shares the entries before `end`."""
    columns = select(Run.run, Run.parent, Run.forked_at_seq, Run.first_seq, Run.state)
    level = [(row, MAX_SEQ, 0) for row in connection.execute(columns.where(Run.run == owner))]
    while level:
        yield from level
        ends, depth = {row.run: end for row, end, _ in level}, level[0][2] + 1
        branches = connection.execute(columns.where(Run.parent.in_(list(ends))))
        level = [(row, min(ends[row.parent], row.forked_at_seq + 1), depth) for row in branches]


def unused_ranges(
    connection: Connection, owner: str, first_seqs: Mapping[str, int] = {}
) -> list[UnusedRange]:
    """Return the ranges stored under `owner` that neither it nor a branch uses.

    Args:
        first_seqs: Assume that these runs begin at these entries.
    """
    used = [
        (first_seqs.get(row.run, row.first_seq), end)
        for row, end, _ in _descendants(connection, owner)
        if row.state != GONE
    ]
    ranges, position = [], 0
    for start, end in sorted(span for span in used if span[0] < span[1]):
        if position < start:
            ranges.append(UnusedRange(owner, position, start))
        position = max(position, end)
    return ranges if position == MAX_SEQ else [*ranges, UnusedRange(owner, position, MAX_SEQ)]


def size_of(table: Any) -> Any:
    """Return the expression for the bytes with which a row counts towards the limit."""
    return table.size if issubclass(table, CountedRow) else func.length(table.data)


@cache
def insert_into(table: Any) -> Insert:
    """Return a table's INSERT statement, which is built only once."""
    return insert(table)


def insert_rows(connection: Connection, run: str, table: type[CountedRow], rows: list[dict[str, Any]]) -> int:
    """Insert rows under a run, update its size, and return the bytes added."""
    added, fixed = 0, ROW_BYTES[connection.dialect.name]
    for row in rows:
        row["run"] = run
        row["size"] = fixed + sum([len(value) for value in row.values() if type(value) in (str, bytes)])
        added += row["size"]
    if rows:
        connection.execute(insert_into(table), rows)
        connection.execute(_ADD_BYTES, {"id": run, "added": added})
    return added


def delete_rows(connection: Connection, run: str, table: Any, condition: Any) -> int:
    """Delete rows of a run that count towards the limit, update its size, and return the bytes freed."""
    freed = int(connection.execute(select(func.sum(size_of(table))).where(condition)).scalar() or 0)
    if freed:
        connection.execute(delete(table).where(condition))
        connection.execute(_ADD_BYTES, {"id": run, "added": -freed})
    return freed
