"""Who sent a command. This is stored beside the command, and never enters the log."""

from __future__ import annotations

from typing import Literal, NamedTuple

SenderRole = Literal["operator", "student", "guest", "kubernetes"]


class Sender(NamedTuple):
    """role: "guest" is a member of an audience, and "kubernetes" a client such as kubectl. student: an ID."""

    role: SenderRole
    student: str | None = None

    @classmethod
    def of(cls, student: str) -> Sender:
        """Return a student, or for "" whoever has the drive role."""
        return cls("student", student) if student else cls("operator")
