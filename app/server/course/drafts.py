"""Draft a talk from a stored run. Only the entries of its latest actions are read, however long it is."""

from __future__ import annotations

import msgspec

from app.history.report_progress import StoredScenario
from app.server.control import RunControl
from app.teaching.drafts.story import Draft, draft_talk, story_start_us
from app.vocabulary.cursor import StateCursor


def draft_from(runs: RunControl, run: str, until_us: int | None) -> Draft:
    """Raises RefusedError, which is a RunNotReadyError until the run's report is complete."""
    stored, report = runs.flush_run(run), runs.report(run)
    reader, budget = runs.reader, runs.reader.throttle.begin()
    oldest_us = reader.starting_keyframe(run, 0).at_us if stored.first_seq else 0
    end_us = max(oldest_us, report.to_us if until_us is None else min(until_us, report.to_us))
    actions_us = [one.at_us for one in runs.archive.commands(run) if one.command.get("verb") != "read"]
    others_us = [line.at_us for line in report.lines if line.kind != "leader"]
    from_us = max(oldest_us, story_start_us(actions_us or others_us, end_us))
    if report.omitted_lines or report.omitted_episodes:
        report = runs.report(run, from_us)

    def log(at_us: int) -> StateCursor:
        return reader.cursor(run, at_us=at_us, budget=budget)

    protocol = msgspec.json.decode(stored.scenario_text, type=StoredScenario).protocol
    draft = draft_talk(report, protocol, log, from_us, end_us)
    draft.shortened |= any(at_us < from_us for at_us in actions_us)
    return draft
