"""Read when the commands of a run were sent, and by whom."""

from __future__ import annotations

from typing import Any

from msgspec import Struct
from sqlalchemy import select

from app.history.database import Database
from app.history.models import Command, Student
from app.vocabulary.sender import SenderRole

LISTED_MAX = 1_000


class SentCommand(Struct, frozen=True):
    """The command at entry `seq`. sent_at: ISO 8601, UTC. student_name: only for those who may read a class's results."""

    seq: int
    at_us: int
    sent_at: str
    sender: SenderRole
    student_name: str | None = None


def sent_commands(
    database: Database,
    run: str,
    from_us: int = 0,
    to_us: int | None = None,
    with_names: bool = False,
    limit: int | None = LISTED_MAX,
) -> list[SentCommand]:
    """Return the first commands in an inclusive range whose sending is known, except for kubectl's reads."""
    query: Any = select(Command.seq, Command.at_us, Command.sent_at, Command.sender)
    if with_names:
        query = query.add_columns(Student.name).outerjoin(Student, Student.student == Command.student)
    query = query.where(Command.run == run, Command.sent_at.is_not(None), Command.at_us >= from_us)
    query = query.where(Command.seq >= 0, ~Command.command.contains('"verb":"read"'))
    if to_us is not None:
        query = query.where(Command.at_us <= to_us)
    with database.reading() as connection:
        return [SentCommand(*row) for row in connection.execute(query.order_by(Command.n).limit(limit))]
