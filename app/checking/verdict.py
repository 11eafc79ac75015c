"""Checker verdicts."""

from __future__ import annotations

from typing import Any

from msgspec import Struct

VALID = "valid"
UNKNOWN = "unknown"
STALLED = "stalled"
INVALID = "invalid"
STATUSES = (VALID, UNKNOWN, STALLED, INVALID)
"""From best to worst."""
NOT_CHECKED = "not-checked"


class Verdict(Struct, frozen=True):
    """A checker's finding about a log.

    check: the rule, such as "agreement" or "promises".
    status: VALID, INVALID, STALLED (no progress, but no violation) or UNKNOWN. An incomplete check is never VALID.
    seq: the entry at which it was detected.
    entries: the seqs of the entries that prove it, in order.
    code, fields: the ID and arguments of its message, in the `verdict` section of the catalogue.
    assumption: the faults outside the fault model that explain it, or "" if the protocol is at fault.
    """

    check: str
    status: str
    seq: int
    entries: tuple[int, ...]
    code: str
    fields: dict[str, str | int]
    assumption: str = ""


def not_checked(check: str, seq: int, what: str, limit: int) -> Verdict:
    """Return the verdict for an entry that a check skipped, because it keeps only the last `limit` of `what`."""
    return Verdict(check, UNKNOWN, seq, (seq,), NOT_CHECKED, {"check": check, "what": what, "limit": limit})


def forget_oldest(records: dict[Any, Any], limit: int, check: str, seq: int, what: str) -> list[Verdict]:
    """Drop the oldest record if there are more than `limit`, and then report that the check is incomplete."""
    if len(records) <= limit:
        return []
    del records[next(iter(records))]
    return [not_checked(check, seq, what, limit)]


def worst(statuses: list[str]) -> str:
    """Return the worst of the statuses, or VALID if there are none."""
    return max(statuses, key=STATUSES.index, default=VALID)
