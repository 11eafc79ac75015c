"""`synod simulate`: run a scenario in this process, at full speed."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, NoReturn

import click
import msgspec
from click.core import ParameterSource

from app.cli import output
from app.cli.base import CliError, command, read_text
from app.cli.cluster_health import describe_health
from app.cli.failures import FAILURE_STATUS, NEGATIVE_STATUS, UNKNOWN_STATUS
from app.cli.options import ignore_not_found_option, json_option, set_option, simulation_options
from app.cli.output import echo, print_json, seconds, sentence, warn
from app.cli.summary import format_summary
from app.i18n import translate, translate_code
from app.i18n.columns import pad_left

if TYPE_CHECKING:
    from app.experiments.execute import Summary
    from app.runs.results import ResultTracker
    from app.runs.until import Until
    from app.vocabulary.base import Entry
    from app.world.report.reporter import Reporter
    from app.world.runner import CommandRejectedError
    from app.world.world import World

TIME_FIELDS = {
    "until_us": ("cli-report-time-limit", 1),
    "virtual_s": ("cli-report-virtual-time", 1_000_000),
    "wall_s": ("cli-report-wall-time", 1_000_000),
}
"""Field of the report -> its label on a terminal, and its unit in microseconds."""


@command("simulate", local=True)
@click.argument("scenario")
@set_option
@simulation_options("2s")
@click.option("--until-event", metavar="EVENT")
@ignore_not_found_option
@json_option
def simulate(
    scenario: str,
    settings: dict[str, str],
    seed: int,
    until: int,
    script: str | None,
    trace: tuple[str, str] | None,
    gap_max: int,
    compress: int,
    limit: int | None,
    until_event: str | None,
    ignore_not_found: bool,
    as_json: bool,
) -> None:
    """Simulate a scenario and print a report."""
    from app.runs.until import UntilError, parse_until
    from app.scenarios import ScenarioError, load_scenario, with_compute
    from app.scenarios.trace import TraceError, read_nodes
    from app.world.initial import impossible_warning
    from app.world.runner import Timed

    try:
        loaded = load_scenario(scenario, settings)
        commands = read_commands(script) if script is not None else []
        if trace:
            nodes, pods = trace
            loaded = with_compute(loaded, read_nodes(read_text(nodes), nodes))
            commands.insert(0, Timed(0, read_arrivals(read_text(pods), pods, gap_max, compress, limit), pods))
        stop = None if until_event is None else parse_until(until_event)
    except (ScenarioError, TraceError, UntilError, ValueError) as error:
        raise CliError(str(error)) from None
    check_until((timed.at_us for timed in commands if stop is None), until)
    if stop is not None and stop.at_us is not None:
        until, stop = min(until, stop.at_us), None
    report, problems, status = _run(loaded, seed, until, commands, stop, ignore_not_found)
    event_missed = stop is not None and not report["happened"]
    if event_missed:
        problems.append(translate("cli-event-missed", event=until_event, seconds=f"{report['virtual_s']:g}"))
    _print_outcome(report, as_json, [impossible_warning(loaded), *problems])
    sys.exit(NEGATIVE_STATUS if report["violations"] or event_missed else status)


def _print_outcome(report: dict[str, Any], as_json: bool, problems: list[str]) -> None:
    _print_report(report, as_json)
    for problem in filter(None, problems):
        warn(problem)


def _run(
    scenario: Any, seed: int, until_us: int, commands: list[Any], stop: Until | None, ignore_not_found: bool
) -> tuple[dict[str, Any], list[str], int]:
    """Return the report, the messages for stderr, and the exit status unless an invariant is violated."""
    from app.checking.health import assess
    from app.experiments.execute import Summary, execute
    from app.runs.results import ResultTracker
    from app.world.report.text import summary_report
    from app.world.runner import CommandRejectedError, SimulationFailedError
    from app.world.world import World

    world, summary = World(scenario, seed), Summary()
    world.omit_display()
    world.reporter.keeps_history = True
    tracker, started_s = ResultTracker(world), time.perf_counter()
    batches = execute(world, commands, until_us, stop is not None, ignore_not_found)
    try:
        happened = _consume(batches, summary, world.reporter, tracker if commands else None, stop)
    except CommandRejectedError as error:
        raise rejected_command(error, world) from None
    except SimulationFailedError as error:
        _exit_after_crash(error, scenario.name, seed, summary.entries)
    report = {
        "scenario": scenario.name,
        "seed": seed,
        "until_us": until_us,
        "digest": summary.digest.hex,
        "entries": summary.entries,
        "decided_commands": summary.decided,
        "tasks_done": world.reporter.report(world.now_us, ()).figures.performance.finished_tasks,
        "violations": summary.violations,
        "virtual_s": round(world.now_us / 1_000_000, 6),
        "wall_s": round(time.perf_counter() - started_s, 3),
        "health": assess(world.view()),
        **({} if stop is None else {"happened": happened}),
    }
    report["summary"] = summary_report(world.reporter, world.now_us, scenario.protocol)
    problems, status = command_problems(tracker, world, ignore_not_found)
    if any(verdict.status == "unknown" for verdict in summary.verdicts):
        status = status or UNKNOWN_STATUS
    return report, _verdict_messages(summary, scenario.protocol) + problems, status


def _exit_after_crash(error: Exception, scenario: str, seed: int, seq: int) -> NoReturn:
    warn(translate("cli-simulation-crashed-at", scenario=scenario, seed=str(seed), seq=str(seq)))
    # The author of a plugin needs the traceback.
    warn(str(error))
    sys.exit(FAILURE_STATUS)


def _verdict_messages(summary: Summary, protocol: str) -> list[str]:
    return [
        f"{translate('cli-entry', seq=str(verdict.seq))}: {verdict.check}: "
        + translate_code("verdict", verdict.code, verdict.fields, protocol)
        for verdict in summary.verdicts
    ]


def rejected_command(error: CommandRejectedError, world: World) -> CliError:
    """Return the error for a command of a file that the simulation rejected."""
    from app.runs.results import local_run_label, rejection_message

    return CliError(
        sentence(f"{error.timed.where}: {rejection_message(error.refused, local_run_label(world))}")
    )


def command_problems(tracker: ResultTracker, world: World, ignore_not_found: bool) -> tuple[list[str], int]:
    """Return a message for each write that failed or has no result, and the exit status."""
    from app.runs.results import local_run_label

    problems = [(result, tracker.missing_target_message(result)) for result in tracker.problems()]
    if ignore_not_found:
        problems = [
            (result, missing)
            for result, missing in problems
            if not (missing and tracker.needs_object(result))
        ]
    label = local_run_label(world)
    messages = [sentence(missing or result.describe(label)) for result, missing in problems]
    if any(missing for _, missing in problems):
        return messages, CliError.exit_code
    statuses = {result.status for result, _ in problems}
    return messages, NEGATIVE_STATUS if "failed" in statuses else UNKNOWN_STATUS if statuses else 0


def _consume(
    batches: Iterable[list[Entry]],
    summary: Summary,
    reporter: Reporter,
    tracker: ResultTracker | None,
    stop: Until | None,
) -> bool:
    """Read a simulation's entries to its end or until the stop condition is met. Return whether it was met."""
    for entries in batches:
        known_verdicts = len(summary.verdicts)
        summary.add_entries(entries)
        reporter.add_verdicts(summary.verdicts[known_verdicts:], entries)
        if tracker is not None:
            tracker.add(entries)
        if stop is not None and any(
            [*map(stop.matches_entry, entries), *map(stop.matches_verdict, summary.verdicts[known_verdicts:])]
        ):
            return True
    return False


def read_commands(path: str) -> list[Any]:
    """Read a file of timed commands. Raises ScenarioError if it is malformed."""
    from app.experiments.execute import timed_commands
    from app.scenarios.library import read_workload

    return timed_commands(read_workload(read_text(path), path))


def check_until(times_us: Iterable[int], until_us: int) -> None:
    """Raise CliError if the default of --until would leave out commands."""
    is_default = click.get_current_context().get_parameter_source("until") is ParameterSource.DEFAULT
    if is_default and (last_us := max(times_us, default=0)) > until_us:
        raise CliError(translate("cli-until-too-early", last=seconds(last_us), until=seconds(until_us)))


def read_arrivals(text: str, path: str, gap_max: int, compress: int, limit: int | None) -> Any:
    """Return the command that replays the pods of a trace. Only `limit` may leave some out. Raises CliError."""
    from app.scenarios.trace import TraceError, TraceScaling, read_trace

    try:
        trace = read_trace(text, TraceScaling(gap_max, compress, limit), path)
    except TraceError as error:
        raise CliError(str(error)) from None
    if limit is None and len(trace.rows) < trace.total:
        counts = {"count": f"{len(trace.rows):,}", "total": f"{trace.total:,}"}
        raise CliError(translate("cli-trace-too-long", file=path, **counts))
    return trace.command()


def _describe_state(health: Any, summary: dict[str, Any]) -> str:
    """Describe the storage nodes, after what is still wrong although they work."""
    kinds = dict.fromkeys(
        one["kind"] for one in summary["episodes"] if one["ongoing"] and one["severity"] != "warning"
    )
    if not kinds or health.status not in ("healthy", "reduced", "degraded"):
        return describe_health(health)
    names = [translate_code("episode", f"name-{kind}") for kind in kinds]
    return translate("cli-report-ongoing", episodes="; ".join(names), health=describe_health(health))


def _print_report(report: dict[str, Any], as_json: bool) -> None:
    if as_json:
        print_json(msgspec.to_builtins(report))
        return
    summary = report.pop("summary")
    rows = list(report.items())
    changes = summary["figures"]["fault_tolerance"]["leader_changes"]
    rows.insert(list(report).index("tasks_done"), ("leader_changes", changes))
    for name, value in rows:
        label = translate("cli-report-" + name.replace("_", "-"))
        if name in TIME_FIELDS and output.is_terminal():
            message, unit_us = TIME_FIELDS[name]
            label, text = translate(message), seconds(round(value * unit_us))
        elif name == "health":
            text = _describe_state(value, summary)
        elif isinstance(value, bool):
            text = translate("cli-yes" if value else "cli-no")
        else:
            text = f"{value:,}" if isinstance(value, int) and name != "seed" else value
        echo(f"{pad_left(label, 17)}  {text}")
    echo(format_summary(summary))
