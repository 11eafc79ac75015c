"""`synod search-all`: regenerate the built-in counterexample of each planted bug."""

from __future__ import annotations

import sys
import time
from typing import TYPE_CHECKING, Any

import click
from msgspec.structs import replace

from app.cli.base import CliError, command
from app.cli.campaign import worker_pool
from app.cli.options import json_option, set_option
from app.cli.output import counted, echo, print_json
from app.cli.search import workers_option
from app.i18n import translate
from app.i18n.columns import pad_left, pad_right

if TYPE_CHECKING:
    from app.consensus.planted_bug import PlantedBug
    from app.experiments.search.finding import Finding

CANDIDATES = 4
"""Findings to shrink for each bug, earliest violation first. The shortest result is saved."""
SHORT_ENOUGH_STEPS = 12
"""Stop shrinking candidates once one has at most this many steps."""
RARE_AFTER_SEEDS = 300
"""After this many seeds, settle for one finding instead of `CANDIDATES`."""
SEEDS_PER_JOB = 25
SIDE_EFFECT_CHECKS = ("progress", "no-crash")
"""Checks that a safety bug can also fail, without demonstrating the bug itself."""


@command("search-all", local=True)
@click.option("--bug", "only", multiple=True)
@click.option("--scenario", default="search", show_default=True)
@set_option
@click.option("--seeds", type=click.IntRange(1, 1_000_000), default=5_000, show_default=True)
@workers_option
@click.option("--missing", is_flag=True)
@click.option("--dry-run", is_flag=True)
@json_option
def search_all(
    only: tuple[str, ...],
    scenario: str,
    settings: dict[str, str],
    seeds: int,
    workers: int | None,
    missing: bool,
    dry_run: bool,
    as_json: bool,
) -> None:
    """Find, shrink and save a counterexample for each selected bug."""
    from app.experiments.search import counterexamples
    from app.experiments.search.finding import SEARCHABLE_PROTOCOLS
    from app.scenarios import ScenarioError, load_scenario

    known = [row["id"] for row in counterexamples.switch_rows() if row["protocol"] in SEARCHABLE_PROTOCOLS]
    unknown = next((name for name in only if name not in known), None)
    if unknown is not None:
        raise CliError(translate("cli-unknown-bug", bug=repr(unknown), bugs=", ".join(known)))
    if settings and not dry_run:  # A saved counterexample has only the name of its scenario.
        raise click.UsageError(translate("cli-set-needs", option="--dry-run"))
    try:
        loaded = load_scenario(scenario, settings)
    except ScenarioError as error:
        raise CliError(str(error)) from None
    bugs = [name for name in known if not only or name in only]
    if missing:
        bugs = [name for name in bugs if not _reproduces(name)]
    rows = []
    with worker_pool(workers) as pool:
        for name in bugs:
            rows.append(_regenerate(pool, loaded, scenario, name, seeds, dry_run))
            if not as_json:
                echo(_format_row(rows[-1]))
    missed = [row["switch"] for row in rows if not row["check"]]
    if as_json:
        print_json({"switches": rows, "missed": missed})
    if missed:
        sys.exit(1)


def _reproduces(bug: str) -> bool:
    """Return whether the bug has a saved counterexample that still fails the same check."""
    from app.experiments.search import counterexamples

    if bug not in counterexamples.names():
        return False
    finding = counterexamples.load(bug)
    violation = counterexamples.replay_counterexample(finding).violation
    return violation is not None and violation.check == finding.verdict.check


def _format_row(row: dict[str, Any]) -> str:
    if not row["check"]:
        return f"{row['switch']:<36} {translate('cli-bug-not-found', seeds=counted('cli-count-seeds', row['seeds']))}"
    seed = pad_right(translate("cli-seed", seed=str(row["seed"])), 11)
    steps = pad_left(counted("cli-count-steps", row["steps"]), 8)
    return f"{row['switch']:<36} {row['check']:<22} {seed} {steps}, {row['seconds']:.0f} s"


def _regenerate(pool: Any, base: Any, name: str, bug: str, seeds: int, dry_run: bool) -> dict[str, Any]:
    """Find, shrink and save the counterexample of one bug. Return its row of the report."""
    from app.experiments.search import counterexamples
    from app.experiments.search.finding import from_plain, plant_bug, replay_finding
    from app.server.common.scenario_text import text_of

    started_s = time.monotonic()
    scenario = plant_bug(base, bug)
    text = text_of(scenario)
    tried, candidates = _find_candidates(pool, text, name, bug, seeds)
    row: dict[str, Any] = {
        "switch": bug,
        "seeds": tried,
        "check": "",
        "seed": 0,
        "found_steps": 0,
        "steps": 0,
    }
    shrunk: list[Finding] = []
    while candidates and not any(len(finding.steps) <= SHORT_ENOUGH_STEPS for finding in shrunk):
        batch, candidates = candidates[: pool.size], candidates[pool.size :]
        futures = [pool.submit("shrunk", scenario=text, finding=finding) for finding in batch]
        results = [from_plain(future.result()) for future in futures]
        # A schedule that also breaks the correct protocol does not demonstrate the bug.
        correct = replace(scenario, switches=())
        shrunk += [finding for finding in results if not replay_finding(correct, finding).violations]
    if shrunk:
        best = min(shrunk, key=lambda finding: (len(finding.steps), finding.until_us, finding.seed))
        row |= {"check": best.verdict.check, "seed": best.seed, "steps": len(best.steps)}
        if not dry_run:
            counterexamples.save(best)
    return {**row, "seconds": round(time.monotonic() - started_s, 1)}


def _find_candidates(
    pool: Any, text: str, name: str, bug: str, seeds: int
) -> tuple[int, list[dict[str, Any]]]:
    """Return the number of seeds tried, and the findings that demonstrate the bug rather than a stalled cluster."""
    from app.experiments.search.finding import SEARCHABLE_PROTOCOLS, switches_of

    definition = next(
        candidate
        for protocol in SEARCHABLE_PROTOCOLS
        for candidate in switches_of(protocol)
        if candidate.id == bug
    )
    job = {"scenario": text, "name": name, "switch": bug, "until_found": False, "keep": CANDIDATES}
    found: list[dict[str, Any]] = []
    tried = 0
    while tried < seeds and len(found) < (CANDIDATES if tried < RARE_AFTER_SEEDS else 1):
        futures = [
            pool.submit("trials", **job, first=first, count=min(SEEDS_PER_JOB, seeds - first))
            for first in range(tried, min(seeds, tried + SEEDS_PER_JOB * pool.size), SEEDS_PER_JOB)
        ]
        for future in futures:
            result = future.result()
            tried += result["tried"]
            found += [candidate for candidate in result["found"] if _demonstrates(candidate, definition)]
    found.sort(key=lambda candidate: (candidate["until_us"], candidate["seed"]))
    return tried, found[:CANDIDATES]


def _demonstrates(finding: dict[str, Any], bug: PlantedBug) -> bool:
    check = finding["verdict"]["check"]
    return check in bug.caught_by or (bug.kind != "liveness" and check not in SIDE_EFFECT_CHECKS)
