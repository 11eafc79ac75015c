"""The two ways to choose placeholders. Equal values get the same one, and different values never do."""

from __future__ import annotations

import re
from collections.abc import Callable
from hashlib import blake2b

from app.orchestration.objects.redacted import PREFIX

Placeholders = Callable[[str], str]
DIGEST_BYTES = 8
COMMANDS = "c"
"""The series for the commands of a file or a program, which are read without their scenario."""
BLOCK = 1_000_000
"""More values than a scenario or a manifest can hold."""


def sender_key(secret: bytes, student: str = "") -> bytes:
    """Derive the key of a student, or for "" of the drive role. With another's key, one could test guesses."""
    return blake2b(student.encode(), key=secret, person=b"placeholders", digest_size=32).digest()


def keyed(key: bytes) -> Placeholders:
    """Return keyed digests, for what a server receives. They hold across runs, branches and restarts."""
    return lambda text: (
        PREFIX + blake2b(text.encode(errors="replace"), key=key, digest_size=DIGEST_BYTES).hexdigest()
    )


class Numbered:
    """Numbers in order of appearance, for files and programs, whose runs must be the same on every machine."""

    def __init__(self, series: str = "", earlier: str = "") -> None:
        self._prefix, self._highest = PREFIX + series, 0
        self._numbers: dict[str, int] = {}
        self.avoid(earlier)

    def avoid(self, text: str) -> None:
        """Continue after the block of the numbers in a text. It may hold further ones as Base64 or in a Secret."""
        for number in re.findall(rf"{self._prefix}(\d{{1,12}})\b", text):
            self._highest = max(self._highest, (int(number) // BLOCK + 1) * BLOCK)

    def __call__(self, text: str) -> str:
        if text not in self._numbers:
            self._numbers[text] = self._highest = self._highest + 1
        return f"{self._prefix}{self._numbers[text]}"
