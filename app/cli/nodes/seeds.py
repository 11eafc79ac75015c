"""`synod test --seeds`: search in worker processes, and shrink the first failure."""

from __future__ import annotations

import os
import signal
import sys
from contextlib import closing
from typing import Any

import msgspec

from app.cli.base import CliError
from app.cli.campaign import print_progress
from app.cli.output import print_progress_line, warn
from app.experiments.node_search import NONDETERMINISTIC, SLOW_FAILURES, ProgramShrinker
from app.experiments.search.campaign import Campaign, Tally
from app.experiments.search.finding import Finding
from app.experiments.search.shrink import Shrinker
from app.experiments.workers.pool import LocalPool
from app.i18n import translate, translate_code
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import TestOptions

PROGRESS_LINES = 10
"""How many progress lines a search prints if stderr is not a terminal."""


def starts_correctly(options: TestOptions, seed: int) -> bool:
    """Return whether the programs start. Raises CliError if they are plain programs, and StartError."""
    run = LocalRun(options, seed)
    with closing(run.driver):
        run.start()
    if run.observer.verdict is None and not run.driver.deterministic:
        raise CliError(translate("test-seeds-need-determinism"))
    return run.observer.verdict is None


def search(variants: list[TestOptions], first_seed: int, seeds: int, workers: int | None) -> Campaign:
    """Try seeds until one fails. The workers are always local: a program is never sent to a Dask cluster."""
    printed: set[int] = set()

    def on_progress(current: Campaign) -> None:
        part = current.tally.seeds_done * PROGRESS_LINES // seeds
        if sys.stderr.isatty() or (0 < part < PROGRESS_LINES and part not in printed):
            printed.add(part)
            print_progress(current, final=False)

    campaign = Campaign(
        variants[0].scenario(), Tally(first_seed, seeds, first_seed), True, "", "", on_progress
    )
    campaign.job = "program_trials", {"options": msgspec.json.encode(variants).decode()}
    with closing(LocalPool(workers or os.cpu_count() or 1)) as pool:
        campaign.run(pool)
    print_progress(campaign, final=True)
    return campaign


def shrink(options: TestOptions, finding: Finding) -> Finding | None:
    """Return the shortest schedule with the same failure, or None if the failure cannot be shrunk.

    Ctrl-C ends the shrinking with the shortest schedule so far.
    """
    if finding.verdict == NONDETERMINISTIC or finding.verdict.code in SLOW_FAILURES:
        return None
    # Shrinking takes a while, and may be interrupted.
    reason = translate_code("verdict", finding.verdict.code, finding.verdict.fields).partition("\n")[0]
    warn(translate("test-seed-failed", seed=str(finding.seed), reason=reason))
    if LocalRun(options, finding.seed).finish().first_difference():
        return None
    warn(translate("test-shrinking-steps", count=len(finding.steps)))

    def on_progress(shrinker: Shrinker) -> None:
        if sys.stderr.isatty():
            line = translate("test-shrink-progress", tests=shrinker.tests, count=len(shrinker.best.steps))
            print_progress_line(line)

    shrinker = ProgramShrinker(options, finding, on_progress)
    try:
        shrinker.shrink()
    except KeyboardInterrupt as interrupt:
        if getattr(interrupt, "number", signal.SIGINT) != signal.SIGINT:
            raise
    print_progress_line("")
    return shrinker.best


def summary(campaign: Campaign) -> dict[str, Any]:
    """Return the `search` field of the report."""
    tally = campaign.tally
    reached: dict[str, dict[int, int]] = {"unknown": {}, "unconfirmed": {}, "outage": {}}
    for key, value in campaign.coverage.items():
        kind, seed = key.split()
        reached[kind][int(seed)] = value
    worst_seed = max(sorted(reached["outage"]), key=reached["outage"].__getitem__)
    return {
        "first_seed": tally.first_seed,
        "seeds": tally.seeds_done,
        "unknown_seeds": sorted(reached["unknown"]),
        "unconfirmed_seeds": sorted(reached["unconfirmed"]),
        "longest_outage": {"seed": worst_seed, "duration_us": reached["outage"][worst_seed]},
        "seeds_per_s": tally.seeds_per_s,
        "virtual_h": tally.virtual_h,
    }
