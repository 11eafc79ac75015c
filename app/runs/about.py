"""What a run is, as lists and pages name it: the same for one that is live and one that is not."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct

from app.runs.ports import StoredRun
from app.words import word
from app.words.titles import title_told


class Origin(Struct, frozen=True):
    """Why a run was made, if not by somebody who chose a scenario: a code of the words, section "origin", and its fields."""

    code: str
    fields: dict[str, str | int]

    def recorded(self) -> str:
        """As the database keeps it."""
        return msgspec.json.encode(self).decode()


def origin_text(recorded: str) -> str:
    """The sentence of an origin, "" for a run of its own."""
    if not recorded:
        return ""
    origin = msgspec.json.decode(recorded, type=Origin)
    titles = {name: title_told(str(text)) for name, text in origin.fields.items() if name == "title"}
    return word("origin", origin.code, origin.fields | titles)


def code_of(recorded: str) -> str:
    """The code of an origin, "" for a run of its own."""
    return msgspec.json.decode(recorded, type=Origin).code if recorded else ""


def parent_of(recorded: str) -> str:
    """The run that it goes on from, which may be one of another server, or ""."""
    if not recorded:
        return ""
    origin = msgspec.json.decode(recorded, type=Origin)
    return str(origin.fields.get("run", ""))


def about(stored: StoredRun) -> dict[str, Any]:
    """What never changes of a run."""
    return {
        "run": stored.run,
        "scenario": stored.scenario,
        "seed": stored.seed,
        "core_version": stored.upgraded_from or stored.core_version,
        "current_version": stored.core_version,
        "created_at": stored.created_at,
        "origin": origin_text(stored.origin),
        "parent": parent_of(stored.origin),
        "name": stored.name,
        "replay_warnings": stored.replay_warnings,
    }
