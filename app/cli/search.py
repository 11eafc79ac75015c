"""`synod search`: simulate many seeds in worker processes, looking for an invariant violation."""

from __future__ import annotations

import sys
import time
from typing import Any

import click

from app.cli.base import CliError, command
from app.cli.campaign import run_campaign
from app.cli.failures import NEGATIVE_STATUS, UNKNOWN_STATUS
from app.cli.interrupts import Interrupts
from app.cli.options import SEED, json_option, set_option
from app.cli.output import counted, echo, print_json, print_lines, sentence, warn
from app.cli.served_database import source_options
from app.i18n import translate

SEEDS_MAX = 100_000_000

workers_option = click.option("--workers", type=click.IntRange(1, 256))


@command("search", local=True)
@click.option("--scenario", default="search", show_default=True)
@set_option
@click.option("--bug", default="")
@click.option("--seeds", type=click.IntRange(1, SEEDS_MAX), default=1_000, show_default=True)
@click.option("--first-seed", type=SEED, default=0, show_default=True)
@click.option("--seed", type=SEED)
@workers_option
@click.option("--until-found", is_flag=True)
@click.option("--exhaustive", is_flag=True)
@click.option("--shrink", "shrinking", is_flag=True)
@click.option("--shrink-seconds", type=click.IntRange(0, 86_400), default=60, show_default=True)
@click.option("--resume", is_flag=True)
@click.option("--list-bugs", is_flag=True)
@source_options
@json_option
def search(
    scenario: str,
    settings: dict[str, str],
    bug: str,
    seed: int | None,
    workers: int | None,
    exhaustive: bool,
    shrinking: bool,
    shrink_seconds: int,
    resume: bool,
    list_bugs: bool,
    as_json: bool,
    **seed_range: Any,
) -> None:
    """Search many seeds, one seed, or every interleaving, and print the findings."""
    if list_bugs:
        _print_bugs(as_json)
        return
    if resume and (exhaustive or seed is not None):
        raise CliError(translate("cli-resume-conflict", option="--exhaustive" if exhaustive else "--seed"))
    shrink_s = shrink_seconds if shrinking else None
    with Interrupts() as interrupts:
        loaded, label = _load_with_bug(scenario, settings, bug)
        if not exhaustive:
            _warn_about(loaded)
        if exhaustive:
            report = _search_exhaustively(loaded, bug)
        elif seed is not None:
            report = _try_seed(loaded, label, bug, seed, shrink_s)
        else:
            params = {"name": label, "switch": bug, **seed_range}
            report = run_campaign(loaded, params, workers, shrink_s, resume, interrupts)
        status = report.pop("status", 0)
        _print_report(report, as_json)
    sys.exit(status or _exit_status(report, loaded, exhaustive or seed_range["until_found"]))


def _exit_status(report: dict[str, Any], scenario: Any, must_find: bool) -> int:
    """Return the status of a finished search. A violation is the expected result only of a planted bug."""
    from app.experiments.search.counterexamples import switch_rows

    has_bug = any(row["id"] in scenario.switches for row in switch_rows())
    if report["violations"]:
        return 0 if has_bug else NEGATIVE_STATUS
    return UNKNOWN_STATUS if report.get("incomplete") or (has_bug and must_find) else 0


def _load_with_bug(scenario: str, settings: dict[str, str], bug: str) -> tuple[Any, str]:
    """Return the scenario, and the label from which the commands that reproduce a finding are built."""
    from app.experiments.search.finding import plant_bug
    from app.scenarios import ScenarioError, load_scenario
    from app.scenarios.design import LABEL_MAX, full_label

    label = full_label(scenario, settings)
    if settings and len(label) > LABEL_MAX:
        raise CliError(translate("cli-set-too-long", limit=LABEL_MAX))
    try:
        return plant_bug(load_scenario(scenario, settings), bug), label
    except ScenarioError as error:
        raise CliError(str(error)) from None


def _warn_about(scenario: Any) -> None:
    from app.scenarios.design import timeout_warning

    if warning := timeout_warning(scenario):
        warn(warning)


def _print_bugs(as_json: bool) -> None:
    from app.experiments.search.counterexamples import switch_rows

    bugs, variants = switch_rows(), switch_rows(harmless=True)
    if as_json:
        print_json([*bugs, *variants])
        return
    width = max(len(row["id"]) for row in (*bugs, *variants))
    for label, rows in (("", bugs), (f"[{translate('cli-harmless-variant')}] ", variants)):
        for row in rows:
            echo(f"{row['id']:<{width}} {label}{row['sentence']}")
            echo(f"{'':<{width}} {row['source']}")


def _try_seed(scenario: Any, name: str, bug: str, seed: int, shrink_s: int | None) -> dict[str, Any]:
    """Simulate one seed in this process, and return a report with its full fault schedule."""
    from app.cli.shrinking import shrink_with_progress
    from app.experiments.search.campaign import IncompleteSeed, incomplete_summary
    from app.experiments.search.finding import try_seed

    started_s = time.perf_counter()
    outcome, finding = try_seed(scenario, seed, name, bug)
    rate = round(1 / max(time.perf_counter() - started_s, 1e-6), 2)
    findings = []
    if finding is not None:
        steps = len(finding.steps)
        if shrink_s is not None:
            finding = shrink_with_progress(scenario, finding, shrink_s)
        shrunk = None if shrink_s is None else len(finding.steps)
        findings = [{**_finding_json(finding), "steps": steps, "shrunk": shrunk}]
    incomplete = IncompleteSeed(seed, outcome.unknown[0]) if outcome.unknown and not findings else None
    return {
        "seeds": 1,
        "violations": len(findings),
        **incomplete_summary(0, incomplete),
        "findings": findings,
        "seeds_per_s": rate,
        "entries": outcome.entries,
    }


def _finding_json(finding: Any) -> dict[str, Any]:
    from app.experiments.search.finding import describe_schedule

    return {
        "seed": finding.seed,
        "check": finding.verdict.check,
        "code": finding.verdict.code,
        "sentence": finding.sentence,
        "seq": finding.verdict.seq,
        "until_us": finding.until_us,
        "command": finding.command_line(),
        **describe_schedule(finding),
    }


def _search_exhaustively(scenario: Any, bug: str) -> dict[str, Any]:
    from app.experiments.search.exhaustive import explore

    started_s = time.perf_counter()
    try:
        explored = explore(scenario.protocol, scenario.switches)
    except ValueError as error:
        raise CliError(sentence(str(error))) from None
    elapsed_s = max(time.perf_counter() - started_s, 1e-6)
    return {
        "seeds": explored.states,
        "violations": explored.violations,
        "findings": [{"switch": bug, "sentence": text} for text in explored.sentences],
        "seeds_per_s": round(explored.states / elapsed_s, 2),
        "states": explored.states,
        "instance": explored.instance,
    }


def _print_report(report: dict[str, Any], as_json: bool) -> None:
    if as_json:
        print_json(report)
        return
    tried = counted("cli-count-states" if "states" in report else "cli-count-seeds", report["seeds"])
    violations = counted("cli-count-violations", report["violations"])
    echo(
        translate("cli-search-summary", tried=tried, violations=violations, rate=f"{report['seeds_per_s']:,}")
    )
    if "instance" in report:
        echo(translate("cli-search-instance", instance=report["instance"].partition(":")[0]))
    if first := report.get("first_incomplete"):
        details = {"seed": str(first["seed"]), "message": first["message"]}
        echo(translate("ui-search-incomplete", count=report["incomplete"], **details))
    # Coverage counts pairs of a target's state and a fault, such as "candidate kill-node".
    if (coverage := report.get("reached")) and coverage["pairs"]:
        rarest = ", ".join(f"{pair} ({count})" for pair, count in coverage["seldom"].items())
        echo(translate("cli-search-coverage", pairs=str(coverage["pairs"]), rarest=rarest))
    for finding in report["findings"]:
        if "seed" in finding:
            echo(
                f"{translate('cli-seed', seed=str(finding['seed']))}: {finding['check']}: {finding['sentence']}"
            )
            echo(f"  {finding['command']}")
        else:
            echo(finding["sentence"])
        drawn = finding.get("overrides", {})
        values = drawn | drawn.get("consensus", {})
        if settings := [f"{name}={value}" for name, value in values.items() if not isinstance(value, dict)]:
            echo(f"  {translate('cli-seed-settings', settings=', '.join(settings))}")
        for step in finding.get("schedule", ()):
            print_lines(f"  {step['at_us'] / 1_000:>10.3f} ms  {step['sentence']}")
