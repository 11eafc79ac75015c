"""Draft a talk from a stored run. Only the entries of its latest actions are read, however long it is."""

from __future__ import annotations

from functools import partial

import msgspec

from app.experiments.repeat import subject
from app.formats.note import Note
from app.formats.talk import StepSides
from app.history.notes import Notes
from app.history.report_progress import StoredScenario
from app.server.control import RunControl
from app.teaching.drafts.notes import add_notes
from app.teaching.drafts.sides import Opening, record_sides
from app.teaching.drafts.story import Draft, Log, draft_talk, story_start_us


def draft_from(runs: RunControl, run: str, until_us: int | None, with_notes: bool = False) -> Draft:
    """Raises RefusedError, which is a RunNotReadyError until the run's report is complete."""
    stored, report, oldest_us = runs.flush_run(run), runs.report(run), _oldest_us(runs, run)
    end_us = max(oldest_us, report.to_us if until_us is None else min(until_us, report.to_us))
    actions_us = [
        taken.at_us
        for taken in runs.archive.commands(run)
        if taken.command.get("verb") != "read" and taken.command.get("type") != "set-background"
    ]
    others_us = [line.at_us for line in report.lines if line.kind != "leader"]
    notes = _notes_until(runs, run, until_us) if with_notes else []
    others_us += [note.at_us for note in notes if note.at_us is not None]
    from_us = max(oldest_us, story_start_us(actions_us or others_us, end_us))
    if report.omitted_lines or report.omitted_episodes:
        report = runs.report(run, from_us)
    protocol = msgspec.json.decode(stored.scenario_text, type=StoredScenario).protocol
    draft = draft_talk(report, protocol, _logs(runs, run)[0], partial(runs.series, run), from_us, end_us)
    draft.shortened |= any(at_us < from_us for at_us in actions_us)
    add_notes(draft, notes, oldest_us)
    return draft


def _notes_until(runs: RunControl, run: str, until_us: int | None) -> list[Note]:
    if notes := Notes(runs.database).of(run):
        now_us = runs.meta(run)["now_us"]
        last_us = now_us if until_us is None else min(until_us, now_us)
        notes = [note for note in notes if (note.at_us or 0) <= last_us]
    return notes


def sides_from(
    runs: RunControl, pair: tuple[str, str], figure: str, until_us: int | None, opening: Opening | None
) -> StepSides | None:
    """Record two stored runs for a comparison step. Raises RefusedError, as `draft_from` does."""
    from_us = max(_oldest_us(runs, run) for run in pair)
    end_us = min(runs.report(run).to_us for run in pair)
    end_us = end_us if until_us is None else min(until_us, end_us)
    end_us = max(from_us, end_us)
    if opening is None:
        at_us, has_pods = subject.opening(None, [runs.report(run).episodes for run in pair], end_us)
        opening = Opening((max(from_us, at_us),) * 2, bool(has_pods))
    return record_sides(_logs(runs, *pair), figure, from_us, end_us, opening)


def _oldest_us(runs: RunControl, run: str) -> int:
    return runs.reader.starting_keyframe(run, 0).at_us if runs.flush_run(run).first_seq else 0


def _logs(runs: RunControl, *names: str) -> list[Log]:
    # Separate budgets would count each other's pauses as work, and pause for ever longer.
    budget = runs.reader.throttle.begin()
    return [partial(runs.reader.cursor, run, None, budget=budget) for run in names]
