"""The position that a run reports while it is not in memory or is being rebuilt."""

from __future__ import annotations

from typing import Any

import msgspec

from app.runs.info import Origin
from app.runs.ports import StoredRun


def promised_seq(stored: StoredRun, last_command_seq: int = -1) -> int:
    """Return the last entry that clients know of. It is past the stored log in a new branch, or after a crash."""
    fields = msgspec.json.decode(stored.origin, type=Origin).fields if stored.origin else {}
    return max(stored.head_seq, last_command_seq, int(fields.get("head_seq", -1)))


def stored_position(stored: StoredRun, head_seq: int) -> dict[str, Any]:
    """Return the fields of a run's metadata that describe how far it has come. head_seq: see `promised_seq`."""
    return {
        "head_seq": head_seq,
        "now_us": stored.head_us if stored.state == "failed" else max(stored.head_us, stored.reached_us),
        "digest": stored.digest if head_seq == stored.head_seq else "",
        "violations": stored.violations,
    }
