"""Shrink a finding of `synod search` in this process, with progress on stderr."""

from __future__ import annotations

import time

from app.cli.output import print_progress_line, warn
from app.experiments.search.finding import Finding
from app.experiments.search.shrink import Shrinker
from app.i18n import translate
from app.world.scenario import Scenario

REPORT_INTERVAL_S = 1.0


def shrink_with_progress(scenario: Scenario, finding: Finding, budget_s: float) -> Finding:
    """Return the shortest schedule that is found within the time budget."""
    next_report_s = 0.0

    def report(shrinker: Shrinker) -> None:
        nonlocal next_report_s
        if time.monotonic() >= next_report_s:
            next_report_s = time.monotonic() + REPORT_INTERVAL_S
            line = translate("test-shrink-progress", tests=shrinker.tests, count=len(shrinker.best.steps))
            print_progress_line(line)

    warn(translate("test-shrinking", seed=str(finding.seed), count=len(finding.steps)))
    shrinker = Shrinker(scenario, finding, on_progress=report, budget_s=budget_s)
    shortest = shrinker.shrink()
    print_progress_line("")
    if shrinker.timed_out:
        warn(translate("cli-shrink-timed-out", seconds=budget_s))
    return shortest
