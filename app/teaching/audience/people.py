"""Audience members and their display names."""

from __future__ import annotations

import re
import unicodedata

from app.vocabulary.base import Refused

NAME_MAX = 24
"""The maximum length of a name, in characters."""
JOINERS = "\u200c\u200d"
"""Zero-width joiners, which some scripts and many emoji need. No other invisible character is allowed in a name."""


class Person:
    """An audience member.

    Attributes:
        key: A secret that the phone presents when it reconnects.
        student: Their ID in the class, or "" for a guest.
        id: The public identifier.
        connections: The number of open connections.
        disconnected_s: When the last one closed, or None while connected.
        voting_sid: Their latest connection, which is the only one that may vote.
        machine: The node that this person controls.
        correct, answered: Correct answers and total answers.
    """

    __slots__ = (
        "answered",
        "connections",
        "correct",
        "disconnected_s",
        "id",
        "key",
        "machine",
        "muted",
        "name",
        "student",
        "voting_sid",
    )

    def __init__(self, id: int, key: str, name: str, student: str = "") -> None:
        self.id, self.key, self.name, self.student = id, key, name, student
        self.connections = 0
        self.disconnected_s: float | None = None
        self.muted = False
        self.machine = self.voting_sid = ""
        self.correct = self.answered = 0


def parse_name(text: str) -> str | Refused:
    """Normalise and validate a display name."""
    name = re.sub(r"\s+", " ", unicodedata.normalize("NFC", text[: 20 * NAME_MAX])).strip()
    if not 1 <= len(name) <= NAME_MAX or len(text) > 20 * NAME_MAX:
        return Refused("name-length", {"name": text[: 2 * NAME_MAX], "most": NAME_MAX})
    invalid = next(
        (character for character in name if not (character.isprintable() or character in JOINERS)), None
    )
    if invalid is not None or not name.strip(JOINERS):
        return Refused("name-invisible", {"character": f"U+{ord(invalid or name[0]):04X}"})
    return name
