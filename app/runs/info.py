"""Run metadata that is the same for live and stored runs."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec
from msgspec import Struct

from app.i18n import translate_code
from app.i18n.titles import translate_title

if TYPE_CHECKING:
    from app.runs.ports import StoredRun


class Origin(Struct, frozen=True):
    """What created a run, unless a user simply chose a scenario. code and fields select an `origin-*` message."""

    code: str
    fields: dict[str, str | int]

    @classmethod
    def parse(cls, serialized: str) -> Origin:
        return msgspec.json.decode(serialized, type=cls) if serialized else cls("", {})

    def as_recorded(self) -> Origin:
        """Mark the origin of a run whose log is the recording in its file; see `is_recorded_file`."""
        return Origin(self.code, self.fields | {"recorded": 1})

    def serialize(self) -> str:
        """Serialise the origin for the database."""
        return msgspec.json.encode(self).decode()


def origin_text(serialized: str) -> str:
    """Describe a stored origin, or return "" if there is none."""
    if not serialized:
        return ""
    origin = msgspec.json.decode(serialized, type=Origin)
    title = title_of(serialized)
    return translate_code("origin", origin.code, origin.fields | ({"title": title} if title else {}))


def title_of(serialized: str) -> str:
    """Return the title of the demo, lesson or challenge that created a run, or ""."""
    fields = msgspec.json.decode(serialized, type=Origin).fields if serialized else {}
    return translate_title(str(fields["title"]), str(fields.get("lesson", ""))) if "title" in fields else ""


def code_of(serialized: str) -> str:
    """Return the code of a stored origin, or "" if there is none."""
    return msgspec.json.decode(serialized, type=Origin).code if serialized else ""


def field_of(serialized: str, name: str) -> str:
    """Return a field of a stored origin, or ""."""
    return str(Origin.parse(serialized).fields.get(name, ""))


def is_talk(serialized: str) -> bool:
    """Return whether a run is the recording of a user's talk."""
    return code_of(serialized) == "talk"


def is_recorded_file(serialized: str) -> bool:
    """Return whether a run was opened from the recording in its file, without a replay."""
    return bool(field_of(serialized, "recorded"))


def is_scratch(serialized: str) -> bool:
    """Return whether a run expires unless it is given a name or a note."""
    return code_of(serialized) == "detour" or bool(field_of(serialized, "expires"))


def script_of(serialized: str) -> str:
    """Return the ID of the demo file that a run is the recording of, or ""."""
    return field_of(serialized, "script")


def parent_of(serialized: str) -> str:
    """Return the run that this one continues from, possibly on another server, or ""."""
    return field_of(serialized, "run")


def branched_at_us(serialized: str) -> int | None:
    """Return the time up to which a branch or what-if run inherited its parent's commands, or None for other runs."""
    at_us = msgspec.json.decode(serialized, type=Origin).fields.get("at_us") if serialized else None
    return None if at_us is None else int(at_us)


def run_metadata(stored: StoredRun) -> dict[str, Any]:
    """Return the metadata that does not depend on playback."""
    return {
        "run": stored.run,
        "scenario": stored.scenario,
        "seed": stored.seed,
        "core_version": stored.upgraded_from or stored.core_version,
        "current_version": stored.core_version,
        "created_at": stored.created_at,
        "origin": origin_text(stored.origin),
        "origin_code": code_of(stored.origin),
        "parent": parent_of(stored.origin),
        "name": stored.name,
        "owner": stored.owner,
        "replay_warnings": stored.replay_warnings,
    }
