"""Draft a talk from a scripted run, as the server does from a stored one."""

from functools import partial

import msgspec

from app.formats.talk import parse_talk
from app.teaching.drafts import story
from app.teaching.drafts.actions import is_action
from app.teaching.drafts.steps import CAPTION_CHARS
from app.vocabulary.cursor import StateCursor
from app.world.report.reporter import Reporter
from app.world.report.series.build import series_of
from app.world.report.series.recorder import Recorder
from app.world.wire import encode_entry


def drafted(run, with_title=False):
    report, wires = run.report(), [encode_entry(entry) for entry in run.entries]
    from_us = story.story_start_us(
        [line.at_us for line in report.lines if line.kind == "action" and is_action(line)], report.to_us
    )
    protocol = run.picture["run"]["run"]["constants"]["protocol"]
    reporter = Reporter(run._world.scenario.clients.session.timeout_us)
    reporter.record_series(Recorder())
    reporter.read_or_stop(run.entries)
    draft = story.draft_talk(
        report,
        protocol,
        lambda at_us: StateCursor(None, wires).advance(at_us=at_us),
        partial(series_of, reporter, report.to_us),
        from_us,
        report.to_us,
    )
    parse_talk(msgspec.to_builtins(draft.talk), report.to_us)
    assert all(0 < len(step.caption) <= CAPTION_CHARS for step in draft.talk.steps)
    title, *steps = draft.talk.steps
    assert (title.text_only, title.heading, title.at_us) == (True, draft.talk.title, steps[0].at_us)
    assert all(step.heading and step.notes and step.subject.parts for step in steps)
    if not with_title:
        del draft.talk.steps[0]
    return draft
