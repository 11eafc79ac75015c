"""The table `replay`: the plan of a run's first execution while it lasts, and its report afterwards."""

from __future__ import annotations

import time
from collections import deque
from collections.abc import Mapping

from sqlalchemy import Connection, bindparam, delete, select, update

from app.history.models import Command, Replay, Run

BATCH_S = 0.01
STATEMENT_ROWS_MAX = 32


def assign_seqs(connection: Connection, run: str, pending: deque[tuple[int, int]]) -> None:
    """Store and remove `(n, seq)` pairs for up to `BATCH_S`. SQLite rewrites each row, which can be megabytes."""
    if not connection.execute(select(Replay.plan != "").where(Replay.run == run)).scalar():
        pending.clear()  # The replay has finished, and its commands may have other numbers.
    row = (Command.run == run) & (Command.n == bindparam("old_n"))
    statement = update(Command).where(row).values(seq=bindparam("new_seq"))
    until_s, count = time.monotonic() + BATCH_S, 1
    while pending:
        pairs = [pending.popleft() for _ in range(min(count, len(pending)))]
        connection.execute(statement, [{"old_n": n, "new_seq": seq} for n, seq in pairs])
        if time.monotonic() >= until_s:
            return
        count = min(2 * count, STATEMENT_ROWS_MAX)


def finish_replay(
    connection: Connection, run: str, seqs: Mapping[int, int], report: str, warnings: int
) -> None:
    """Store the report, and keep only the accepted commands, numbered without gaps. Calling it again changes nothing.

    seqs: the entry of each accepted command, by command number. `assign_seqs` has stored them.
    """
    pending = (Replay.run == run) & (Replay.plan != "")
    if connection.execute(update(Replay).where(pending).values(plan="", report=report)).rowcount == 0:
        return
    connection.execute(update(Run).where(Run.run == run).values(replay_warnings=warnings))
    row = (Command.run == run) & (Command.n == bindparam("old_n"))
    numbers = connection.execute(select(Command.n).where(Command.run == run)).scalars()
    if rejected := [{"old_n": n} for n in numbers if n not in seqs]:
        connection.execute(delete(Command).where(row), rejected)
    if rows := [{"old_n": old, "new_n": n} for n, old in enumerate(sorted(seqs), 1) if n != old]:
        # In ascending order, each new number is free by the time it is assigned.
        connection.execute(update(Command).where(row).values(n=bindparam("new_n")), rows)
