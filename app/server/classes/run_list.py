"""The list of runs that a caller sees."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

import msgspec

from app.history.archive import LISTED_MAX, StoredRun
from app.history.notes import Notes
from app.history.ownership import LECTURER, owners_of
from app.history.report_progress import StoredScenario
from app.history.run_filters import RunFilters
from app.history.run_search import search_runs
from app.history.talks import Talks
from app.runs.info import code_of, field_of, is_talk, parent_of
from app.server.classes.classroom import Classroom
from app.server.common.errors import RefusedError
from app.server.common.run_names import change_name, default_names, search_labels
from app.server.control import RunControl

SHARED_RUNS_MAX = 100
"""How many of the shown runs a student's list has. A search finds the others."""
BATCH_RUNS = 100
"""How many runs are described before the live runs get a turn."""
LARGE_PERCENT = 5
"""A run that takes more than this share of the storage limit is large."""
UPDATE_S = 1.0
"""How long a search may spend on entries that no summary has read yet."""


def visible_runs(runs: RunControl, classroom: Classroom, student: str, owner: str | None) -> dict[str, Any]:
    """Return `{runs, default}`.

    Args:
        student: The caller if they are a student or `WATCHER`, or "".
        owner: List only this student's sandboxes.

    In a class, sandboxes are listed only for their owner or on request, so they never displace the lecturer's runs.
    """
    archive, default = runs.archive, runs.registry.default
    if owner is not None:
        stored = archive.runs(owner=owner) if student in ("", owner) else []
    elif student:
        shared = archive.get_many(list(classroom.shared_runs()), SHARED_RUNS_MAX)
        stored = archive.runs(owner=student) + [run for run in shared if run.owner != student]
    elif classroom.enabled:
        stored = archive.runs(owner="") + archive.runs(owner=LECTURER)
        stored.sort(key=lambda run: run.created_at, reverse=True)
    else:
        return {"runs": _described(runs, runs.registry.listed()), "default": default}
    if student:
        default = classroom.home_of(student) or classroom.screen
    if owner is None:
        missing = {default, classroom.screen} - {run.run for run in stored}
        stored += filter(None, map(archive.get, sorted(missing)))
    return {"runs": _described(runs, stored), "default": default}


def matching_runs(
    runs: RunControl,
    classroom: Classroom,
    student: str,
    owner: str | None,
    query: str,
    filters: RunFilters,
    drives_all: bool,
) -> dict[str, Any]:
    """Search all runs that `visible_runs` may list. `unread` counts those whose summaries are still incomplete."""
    if refused := filters.refusal(runs.database):
        raise RefusedError(refused.code, 422, **refused.fields)
    owners = [*owners_of(student), ""] if classroom.enabled else None
    if owner is not None:
        owners = [owner] if student in ("", owner) else []
    budget = runs.reader.throttle.begin(UPDATE_S)
    unread = runs.summaries.update_all(budget, owners)
    labels = search_labels(runs.archive, owners)
    driven = set(labels) if drives_all else set()
    if student:
        driven = {run for run, *_ in runs.archive.labels([student])}
        readable = classroom.shared_runs() | driven
        labels = {run: label for run, label in labels.items() if run in readable}
    found = search_runs(runs.database, query, labels, budget, filters, runs.summaries.unreadable, driven)
    default = (classroom.home_of(student) or classroom.screen) if student else runs.registry.default
    listed = _described(runs, runs.archive.get_many(found.runs[:LISTED_MAX]))
    return {
        "runs": [run | {"match": found.matches.get(run["run"])} for run in listed],
        "default": default,
        "unread": unread,
        "conditions": found.conditions,
        "notes": found.notes,
    }


def add_run_notes(runs: RunControl, listed: list[dict[str, Any]], student: str, drives_all: bool) -> None:
    """Add its note, and the number of all its notes, to each listed run that the caller drives."""
    driven = {run["run"]: run for run in listed if drives_all or (student and run["owner"] == student)}
    for run, notes in Notes(runs.database).of_runs(driven).items():
        driven[run].update(note=notes[0].text if notes[0].at_us is None else "", note_count=len(notes))


def shown_runs(runs: RunControl, classroom: Classroom) -> list[dict[str, Any]]:
    """Describe the runs that the whole class may read, newest first. Raises RefusedError without a class.

    The expired side of a comparison has no name. It is listed while a link can rebuild it.
    """
    archive, shared = runs.archive, classroom.shared_runs()
    stored = archive.get_many(list(shared))
    rows = [
        (run.run, run.name or name, run.created_at)
        for run, name in zip(stored, default_names(archive, stored), strict=True)
    ]
    rows += [
        (run, "", "") for run in sorted(shared - {run.run for run in stored}) if archive.links.has_run(run)
    ]
    return [
        {"run": run, "name": name, "created_at": created_at, "is_default": run == runs.registry.default}
        for run, name, created_at in rows
    ]


def _described(runs: RunControl, stored: Sequence[Any]) -> list[dict[str, Any]]:
    def metas(batch: Sequence[StoredRun]) -> list[dict[str, Any]]:
        return [runs.registry.meta_of(run) for run in batch]

    described, talks = [], Talks(runs.database).holders()
    # The recording of a deleted talk is kept only for Undo.
    stored = [run for run in stored if run.run in talks or not is_talk(run.origin)]
    for start in range(0, len(stored), BATCH_RUNS):
        batch = stored[start : start + BATCH_RUNS]
        rows = zip(
            batch, runs.call_in_loop(partial(metas, batch)), default_names(runs.archive, batch), strict=True
        )
        described += [
            meta
            | _cluster(run)
            | _change(run)
            | _storage(run, runs.settings.retain_bytes)
            | {"default_name": name, "is_talk": run.run in talks, "source": field_of(run.origin, "source")}
            for run, meta, name in rows
        ]
    return described


def _storage(run: StoredRun, retain_bytes: int) -> dict[str, int | bool]:
    return {
        "bytes": run.bytes,
        "is_large": 100 * run.bytes > LARGE_PERCENT * retain_bytes,
        "is_trimmed": run.missing_reason == "retention",
    }


def _change(run: StoredRun) -> dict[str, str]:
    is_changed_side = code_of(run.origin) == "repeat" and parent_of(run.origin)
    return {"change": change_name(run.change)} if is_changed_side else {}


def _cluster(run: StoredRun) -> dict[str, str | int]:
    try:
        scenario = msgspec.json.decode(run.scenario_text, type=StoredScenario)
    except msgspec.DecodeError:
        return {}  # A damaged run is still listed, so that it can be deleted.
    return {"protocol": scenario.protocol, "replicas": scenario.count("storage")}
