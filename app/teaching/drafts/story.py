"""Choose the part of a run to tell, collect its candidates, and assemble the talk."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from itertools import groupby, islice, takewhile

from msgspec import Struct

from app.formats.talk import Talk
from app.teaching.drafts import frame
from app.teaching.drafts.actions import action_candidates, is_action
from app.teaching.drafts.charts import ReadSeries, chart_slides
from app.teaching.drafts.consensus import ConsensusReader, leader_candidates
from app.teaching.drafts.harms import harm_candidates
from app.teaching.drafts.model import LEADERSHIP, Candidate, sentence, telling
from app.teaching.drafts.model import Log as Log
from app.teaching.drafts.pods import PodReader
from app.teaching.drafts.selection import select
from app.teaching.drafts.services import ServiceReader
from app.teaching.drafts.steps import StepWriter
from app.teaching.drafts.workloads import WorkloadReader
from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.report.incidents import incident_key
from app.world.report.model import Report
from app.world.wire import entry_as_dict

QUIET_US = 600 * SECOND
"""A draft tells the latest actions, back to a pause of this length."""
ENTRIES_MAX = 300_000
CALM_US = 12 * SECOND
"""After this long, the stage's rates no longer include the last failure."""
_TOLD_BETTER_BY = {
    "ready": (("served", "website", "crash-loop"), 8 * SECOND),
    "no-leader": (("campaign",), SECOND),
    "unanswered": (("operation-timed-out",), 0),
    "operation-read": (("stale-read",), 0),
}
"""By kind of candidate: the kinds that make its step redundant, if one is this close."""


class Draft(Struct):
    """shortened: the run has actions or episodes that the talk leaves out. incidents: the keys of those that it tells."""

    talk: Talk
    shortened: bool
    incidents: set[str]


def story_start_us(actions_us: Sequence[int], until_us: int) -> int:
    """Return the moment before the latest series of actions."""
    times = sorted({at_us for at_us in actions_us if at_us <= until_us})
    start_us = times[-1] if times else until_us
    for at_us in reversed(times):
        if start_us - at_us <= QUIET_US:
            start_us = at_us
    return max(0, start_us - 1)


def draft_talk(
    report: Report, protocol: str, log: Log, series: ReadSeries, from_us: int, until_us: int
) -> Draft:
    """Draft a talk about a time range, in the current language. The report must cover that range."""
    actions_us = [line.at_us for line in report.lines if line.kind == "action" and is_action(line)]
    changes_us = [*actions_us, *(episode.to_us or episode.from_us for episode in report.episodes)]
    end_us = min(until_us, max([from_us, *actions_us]) + QUIET_US)
    candidates = _candidates(report, protocol, log, from_us, end_us)
    ongoing = [episode for episode in report.episodes if episode.overlaps(end_us)]
    if candidates and not ongoing:
        end_us = min(end_us, max([candidates[-1].at_us, *changes_us]) + CALM_US)
    is_cut = any(at_us > end_us for at_us in changes_us)

    while candidates and candidates[0].kind == "website":  # The opening introduces it.
        del candidates[0]
    start_us = max(from_us, min(map(_start_us, candidates), default=end_us) - 1)
    selected = select(candidates)
    writer, stops_us = StepWriter(log, protocol, start_us), _stops_us(candidates, end_us)
    for candidate in (candidate for candidate in selected if candidate.is_step):
        writer.tell(candidate, stops_us[candidate])
    incidents = [incident for incident in report.incidents if from_us <= incident.at_us <= end_us]
    title = frame.title(report, incidents, writer.headings)

    introduction = StepWriter(log, protocol, start_us)
    is_about_consensus = {step.emphasis for step in writer.steps} != {"kubernetes"}
    for slide in frame.opening(introduction.advance(start_us), is_about_consensus):
        introduction.append(slide)
    if candidates:
        state = writer.advance(end_us)
        writer.catch_up(is_about_consensus)
        outcome = [sentence("continues")] if is_cut else frame.totals(report, from_us, end_us)
        closing = frame.closing(state, introduction.steps + writer.steps, ongoing, outcome)
        for slide in (*chart_slides(series, start_us, end_us), closing):
            writer.append(slide)
    omitted = set(candidates) - set(selected)
    is_shortened = is_cut or any(candidate.lines or candidate.role == "harm" for candidate in omitted)
    steps = [frame.title_slide(title, protocol, introduction.steps[0]), *introduction.steps, *writer.steps]
    # Of slides in a row with the same words, only the first says something.
    steps = [next(same) for _, same in groupby(steps, lambda step: (step.heading, step.caption))]
    return Draft(Talk(title, steps), is_shortened, _told_incidents(report, candidates, selected))


def _told_incidents(report: Report, candidates: list[Candidate], selected: list[Candidate]) -> set[str]:
    actions = [candidate for candidate in candidates if candidate.lines]
    keys = {
        one.key for one in report.incidents if one.cause and telling(actions, one.at_us, one.seq) in selected
    }
    return keys | {incident_key(candidate.episode) for candidate in selected if candidate.episode}


def _start_us(candidate: Candidate) -> int:
    return candidate.lines[0].at_us if candidate.lines else candidate.at_us


def _candidates(report: Report, protocol: str, log: Log, from_us: int, to_us: int) -> list[Candidate]:
    """Return all that could be told, in order of time."""
    results, times_us = _read(report, protocol, log, from_us, to_us)
    results = [result for result in results if result.at_us <= to_us]
    lines = [line for line in report.lines if from_us <= line.at_us <= to_us]
    found = [*action_candidates(lines, results), *results]
    found += [*harm_candidates(report, times_us, protocol), *leader_candidates(report)]
    for candidate in found:
        if candidate.episode and candidate.episode.overlaps(from_us):
            candidate.at_us = max(candidate.at_us, from_us)
    found = [candidate for candidate in found if from_us <= candidate.at_us <= to_us]
    for candidate in found:
        if _is_redundant(candidate, found):
            candidate.describe, candidate.lines = None, []
    return _without_website_setup(sorted(found, key=lambda candidate: candidate.at_us))


def _is_redundant(candidate: Candidate, candidates: list[Candidate]) -> bool:
    if candidate.kind not in _TOLD_BETTER_BY:
        return False
    kinds, within_us = _TOLD_BETTER_BY[candidate.kind]
    return any(
        other.kind.startswith(kinds) and abs(other.at_us - candidate.at_us) <= within_us
        for other in candidates
    )


def _read(
    report: Report, protocol: str, log: Log, from_us: int, to_us: int
) -> tuple[list[Candidate], dict[int, int]]:
    """Return the candidates in a story's first entries, and when its episodes become visible."""
    cursor, times_us = log(from_us or -1), {}
    state, seqs = cursor.state, {episode.seq for episode in report.episodes}
    workloads = WorkloadReader(state)
    readers = [ConsensusReader(state, report, protocol), workloads, ServiceReader(state), PodReader(state)]
    for entry in islice(takewhile(lambda entry: entry.at_us <= to_us, cursor.remaining()), ENTRIES_MAX):
        fold(state, entry.changes)
        if entry.seq in seqs:
            times_us[entry.seq] = entry.at_us
        for reader in readers:
            reader.now_us = entry.at_us
            for kind, key, _ in entry.changes:
                if kind in reader.on_change:
                    reader.on_change[kind](kind, key)
            if handler := reader.on_event.get(entry.event[0]):
                handler(entry_as_dict(entry))
    times_us.update(workloads.backoffs_us)
    return [candidate for reader in readers for candidate in reader.candidates], times_us


def _without_website_setup(candidates: list[Candidate]) -> list[Candidate]:
    """Leave out how a website was set up, if nothing went wrong before it was healthy."""
    setup: list[Candidate] = []
    omitted = {candidate for candidate in candidates if candidate.kind == "ready" and not candidate.is_step}
    for candidate in candidates:
        if candidate.kind in ("created", "load-started") or (setup and candidate.kind == "ready"):
            setup.append(candidate)
        elif candidate.kind == "website":
            omitted.update(setup)
            setup = []
        elif candidate.role == "harm" and LEADERSHIP not in candidate.about:
            setup = []
    return [candidate for candidate in candidates if candidate not in omitted]


def _stops_us(candidates: list[Candidate], end_us: int) -> dict[Candidate, int]:
    """Return when each step stops: once it has settled, but before the next action or harm, even an untold one."""
    changes = (candidate for candidate in candidates if candidate.lines or candidate.role == "harm")
    limits_us = [*(candidate.at_us for candidate in changes), end_us + 1]
    stops_us = {}
    for candidate in candidates:
        last_us = max([candidate.at_us, *(line.at_us for line in candidate.lines)])
        limit_us = limits_us[bisect_right(limits_us, last_us)]
        stops_us[candidate] = min(candidate.at_us + candidate.settle_us, limit_us - 1)
    return stops_us
