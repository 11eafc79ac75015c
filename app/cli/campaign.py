"""Start, resume and interrupt the multi-seed searches of `synod search`, and report their progress."""

from __future__ import annotations

import os
import shlex
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import click
from click.core import ParameterSource

from app.cli.base import DATABASE_URL, CliError, load_settings
from app.cli.database import open_database
from app.cli.failures import RESUME_COMMAND, SIGNAL_STATUS, FailureError
from app.cli.interrupts import Interrupts
from app.cli.output import counted, print_progress_line, warn
from app.cli.served_database import results_database_url
from app.i18n import translate

ACTIVITY_WAIT_S = 1.5
"""A running search saves its progress twice a second, so its record changes within this time."""
SAVED_OPTIONS = ("seeds", "first_seed", "until_found")
"""Options that are stored with a search. If they are given with --resume, they must match."""


def run_campaign(
    scenario: Any,
    params: dict[str, Any],
    workers: int | None,
    shrink_s: int | None,
    resume: bool,
    interrupts: Interrupts,
) -> dict[str, Any]:
    """Run a search that is recorded in the database. Return its report, with the exit `status`.

    params: name, switch (the planted bug), seeds, first_seed and until_found.
    shrink_s: the time budget for shrinking the first finding, or None not to shrink it.
    """
    from app.history.searches import Searches
    from app.server.experiments import search_records

    with open_database(results_database_url()) as database, worker_pool(workers) as pool:
        searches = Searches(database)
        resumed = _find_resumable(searches, scenario, params) if resume else None
        stored, campaign, state = _search(searches, scenario, params, resumed, pool, interrupts)
        status, shrunk = 0, {}
        if campaign.stopped:
            status = SIGNAL_STATUS + interrupts.number
            warn(translate("cli-search-stopped", command=_resume_command(params)))
        elif shrink_s is not None:
            shrunk = _shrink_first(searches, stored, scenario, shrink_s)
        record = search_records.report(searches, stored.search)
    if shrunk:
        record["findings"][0] |= shrunk
    return _report(campaign, state, record) | {"status": status}


def _search(
    searches: Any, scenario: Any, params: dict[str, Any], resumed: Any, pool: Any, interrupts: Interrupts
) -> tuple[Any, Any, str]:
    """Return the stored search, its campaign and its final state. Once it is stored, a signal stops it cleanly."""
    from app.runs.engine import core_version
    from app.server.experiments import search_records

    running: list[Any] = []

    def stop() -> None:
        for active in running:
            active.stop()

    def save_progress(current: Any) -> None:
        print_progress(current, final=False)
        search_records.save_progress(searches, stored, current, "running")

    version, meta = core_version(), click.get_current_context().meta
    with interrupts.graceful(stop):
        stored = resumed or search_records.begin(searches, scenario, **params, core_version=version)
        campaign = search_records.campaign_of(stored, save_progress)
        running.append(campaign)
        if interrupts.number:
            campaign.stop()
        meta[RESUME_COMMAND] = _resume_command(params)
        state = search_records.run_campaign(searches, stored, campaign, pool)
        del meta[RESUME_COMMAND]
        print_progress(campaign, final=True)
    return stored, campaign, state


def _report(campaign: Any, state: str, record: dict[str, Any]) -> dict[str, Any]:
    from app.experiments.search import coverage

    tally = campaign.tally
    return {
        "seeds": tally.seeds_done,
        "violations": tally.violations,
        "incomplete": record["incomplete"],
        "first_incomplete": record["first_incomplete"],
        "findings": record["findings"],
        "seeds_per_s": tally.seeds_per_s,
        "virtual_h": tally.virtual_h,
        "state": state,
        "reached": coverage.summarize(campaign.coverage),
        "search": record["search"],
    }


def _search_options(params: dict[str, Any]) -> str:
    """Return the options that identify a search."""
    from app.scenarios.design import label_arguments

    bug = f" --bug {shlex.quote(params['switch'])}" if params["switch"] else ""
    return f"--scenario {label_arguments(params['name'])}{bug}"


def _resume_command(params: dict[str, Any]) -> str:
    from sqlalchemy import make_url

    from app.environment.release import COMMAND

    url = click.get_current_context().meta.get(DATABASE_URL)
    if not url and results_database_url() != load_settings().database:
        url = results_database_url()  # The server that named it may have stopped by then.
    if url and make_url(url).password:
        url = make_url(url).render_as_string(hide_password=True)
    database = f" --database {shlex.quote(url)}" if url else ""
    return f"{COMMAND} search {_search_options(params)}{database} --resume"


def _find_resumable(searches: Any, scenario: Any, params: dict[str, Any]) -> Any:
    """Return the search to resume. Raises CliError if there is none, or if its options differ."""
    from app.runs.engine import core_version
    from app.server.common.scenario_text import text_of

    stored = searches.unfinished(text_of(scenario), params["switch"], core_version())
    if stored is None:
        outdated = searches.stopped(params["name"], params["switch"])
        if outdated is None:
            raise CliError(translate("cli-resume-none", options=_search_options(params)))
        changed = "version" if outdated.core_version != core_version() else "scenario"
        raise CliError(translate("cli-resume-outdated", search=outdated.search, changed=changed))
    for name in SAVED_OPTIONS:
        given, saved = params[name], getattr(stored, name)
        if _is_explicit(name) and given != saved:
            values = {"given": _format_option(given), "saved": _format_option(saved)}
            option = f"--{name.replace('_', '-')}"
            raise CliError(translate("cli-resume-mismatch", option=option, search=stored.search, **values))
    _check_idle(searches, stored)
    return stored


def _check_idle(searches: Any, stored: Any) -> None:
    """Raise CliError if a server or another terminal is still running the search."""
    if stored.state != "running":
        return
    time.sleep(ACTIVITY_WAIT_S)
    current = searches.get(stored.search)
    if current is not None and current.wall_ms != stored.wall_ms:
        raise CliError(translate("cli-resume-running", search=stored.search))


def _is_explicit(name: str) -> bool:
    source = click.get_current_context().get_parameter_source(name)
    return source not in (ParameterSource.DEFAULT, ParameterSource.DEFAULT_MAP)


def _format_option(value: int) -> str:
    return translate("cli-on" if value else "cli-off") if isinstance(value, bool) else f"{value:,}"


def _shrink_first(searches: Any, stored: Any, scenario: Any, budget_s: int) -> dict[str, Any]:
    """Shrink and save the first finding, and return its schedule and settings for the report."""
    from app.cli.shrinking import shrink_with_progress
    from app.experiments.search.finding import describe_schedule, from_plain, to_plain

    findings = searches.findings(stored.search, 1)
    if not findings:
        return {}
    shortest = shrink_with_progress(scenario, from_plain(findings[0].shrunk or findings[0].content), budget_s)
    searches.save_shrunk(findings[0].finding, to_plain(shortest))
    return describe_schedule(shortest)


@contextmanager
def worker_pool(workers: int | None) -> Iterator[Any]:
    """Yield the Dask cluster of SYNOD_DASK_SCHEDULER, or a pool of local processes (by default, one per CPU)."""
    from app.experiments.workers.pool import SchedulerUnreachableError, WorkerPoolError, create_pool

    try:
        pool = create_pool(load_settings().dask_scheduler, workers or os.cpu_count() or 1)
    except SchedulerUnreachableError as error:
        raise FailureError(str(error)) from None
    except WorkerPoolError as error:
        raise CliError(str(error)) from None
    try:
        yield pool
    finally:
        pool.close()


def print_progress(campaign: Any, final: bool) -> None:
    """Print a progress line on stderr. On a terminal it replaces the previous one."""
    tally = campaign.tally
    line = translate(
        "cli-search-progress",
        done=f"{tally.seeds_done:,}",
        seeds=counted("cli-count-seeds", tally.seeds),
        rate=f"{tally.seeds_per_s:,.1f}",
        hours=f"{tally.virtual_h:.3f}",
        violations=counted("cli-count-violations", tally.violations),
    )
    if not final:
        line = translate("cli-search-remaining", progress=line, time=_format_remaining(tally.left_s))
    print_progress_line(line, final)


def _format_remaining(seconds: float) -> str:
    if seconds < 90:
        return f"{seconds:.0f} s"
    return f"{seconds / 60:.0f} min" if seconds < 5_400 else f"{seconds / 3600:.1f} h"
