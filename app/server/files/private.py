"""List what a copy of a run leaves out unless its user asks for it."""

from __future__ import annotations

from msgspec import Struct

from app.history.archive import Archive
from app.history.batching import QueryBudget
from app.history.notes import Notes
from app.history.talks import Talks
from app.orchestration.api.secrets import secret_names


class PrivateContent(Struct, frozen=True):
    """notes: on the run and its moments. speaker_notes: the slides that have any. secrets: those with values."""

    notes: int = 0
    speaker_notes: int = 0
    secrets: list[str] = []


def private_content(archive: Archive, run: str, budget: QueryBudget | None = None) -> PrivateContent:
    """Count the notes of a run and its talk, and name its Secrets as `namespace/name`."""
    talk = Talks(archive.database).get(run, images=()).talk
    commands = archive.commands(run, budget.checkpoint if budget else None)
    return PrivateContent(
        len(Notes(archive.database).of(run)),
        sum(bool(step.notes) for step in talk.steps) if talk else 0,
        sorted({name for one in commands if one.secrets for name in secret_names(one.command)}),
    )
