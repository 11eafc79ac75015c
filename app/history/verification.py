"""Compare a recorded log with a replay of the same run."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import zip_longest
from typing import Any

import msgspec

from app.i18n import translate
from app.world.wire import is_same_entry

BLOCK = 1_000


class Difference(msgspec.Struct, frozen=True):
    """The first differing entry. A side is None if its log has no such entry."""

    seq: int
    recorded: list[Any] | None
    executed: list[Any] | None


class Verification(msgspec.Struct, frozen=True):
    """The result of a comparison.

    Attributes:
        elsewhere: The run was recorded by another simulation version.
    """

    identical: bool
    entries: int
    first_difference: Difference | None
    elsewhere: bool = False

    @property
    def sentence(self) -> str:
        """A summary such as `identical, 4,812 entries`, or a description of the first difference."""
        if self.first_difference is None:
            return translate("error-identical", count=format(self.entries, ","))
        why = translate("error-other-version") if self.elsewhere else ""
        return _describe_difference(self.first_difference) + why


def _describe_difference(difference: Difference) -> str:
    if difference.executed is None:
        return translate("error-replay-short", seq=format(difference.seq, ","))
    if difference.recorded is None:
        return translate(
            "error-replay-long",
            seq=format(difference.seq, ","),
            type=difference.executed[3][0],
            time=str(difference.executed[1]),
        )
    is_same_event = (difference.recorded[1], difference.recorded[3][0]) == (
        difference.executed[1],
        difference.executed[3][0],
    )
    what = translate(
        "error-replay-details" if is_same_event else "error-replay-entries",
        recorded=difference.recorded[3][0],
        recorded_at=str(difference.recorded[1]),
        replayed=difference.executed[3][0],
        replayed_at=str(difference.executed[1]),
    )
    return translate("error-replay-differs", seq=format(difference.seq, ","), detail=what)


def compare(recorded: Iterable[bytes], executed: Iterable[bytes], first_seq: int = 0) -> Verification:
    """Compare two logs entry by entry, from `first_seq` to the end of the recorded one."""
    count = 0
    for seq, (left, right) in enumerate(zip_longest(recorded, executed), first_seq):
        if left is None:
            break
        if right is None or not is_same_entry(left, right):
            return Verification(False, count, Difference(seq, _plain(left), _plain(right)))
        count += 1
    return Verification(True, count, None)


def block_digests(recorded: Iterable[bytes], digest: Any) -> dict[int, str]:
    """Return the digests at the end of every block and of the log, by seq. The log must begin with entry 0."""
    digests: dict[int, str] = {}
    seq = -1
    for seq, wire in enumerate(recorded):
        digest.add(wire)
        if (seq + 1) % BLOCK == 0:
            digests[seq] = digest.hex
    if seq >= 0:
        digests[seq] = digest.hex
    return digests


def first_block_that_differs(recorded: dict[int, str], executed: dict[int, str]) -> tuple[int, int] | None:
    """Return (first seq, last seq) of the earliest block whose digests differ, or None."""
    agreed = -1
    for seq in sorted(recorded):
        if recorded[seq] != executed.get(seq):
            return agreed + 1, seq
        agreed = seq
    return None


def _plain(wire: bytes | None) -> list[Any] | None:
    return None if wire is None else msgspec.msgpack.decode(wire, type=list[Any])
