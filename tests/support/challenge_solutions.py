"""Commands that solve challenges."""

from __future__ import annotations

from typing import Any

from app.teaching.challenges.challenge import Challenge
from app.vocabulary.ids import SECOND

Plain = dict[str, Any]


def at(second: float, type: str, **fields: Any) -> Plain:
    return {"at_us": int(second * SECOND), "command": {"type": type, **fields}}


def empty_two_nodes(_: Challenge) -> list[Plain]:
    empty = [at(26, "drain-node", node=node) for node in ("c1", "c2")]
    return empty + [at(46, "uncordon-node", node=node) for node in ("c1", "c2")]
