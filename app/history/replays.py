"""The table `replay`: the plan of a run's first execution while it lasts, and its report afterwards."""

from __future__ import annotations

from collections.abc import Mapping

from sqlalchemy import Connection, bindparam, delete, select, update

from app.history.models import Command, Replay, Run


def finish_replay(
    connection: Connection, run: str, seqs: Mapping[int, int], report: str, warnings: int
) -> None:
    """Store the report, and keep only the accepted commands, numbered without gaps. Calling it again changes nothing.

    seqs: the entry of each accepted command, by command number.
    """
    pending = (Replay.run == run) & (Replay.plan != "")
    if connection.execute(update(Replay).where(pending).values(plan="", report=report)).rowcount == 0:
        return
    connection.execute(update(Run).where(Run.run == run).values(replay_warnings=warnings))
    row = (Command.run == run) & (Command.n == bindparam("old_n"))
    numbers = connection.execute(select(Command.n).where(Command.run == run)).scalars()
    if rejected := [{"old_n": n} for n in numbers if n not in seqs]:
        connection.execute(delete(Command).where(row), rejected)
    if seqs:
        # In ascending order, each new number is free by the time it is assigned.
        rows = [{"old_n": old, "new_n": n, "new_seq": seqs[old]} for n, old in enumerate(sorted(seqs), 1)]
        connection.execute(
            update(Command).where(row).values(n=bindparam("new_n"), seq=bindparam("new_seq")), rows
        )
