"""`synod pod explain`: explain the scheduling of a pod, in a run on a server or in a local simulation."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from typing import Any
from urllib.parse import quote

import click

from app.cli.base import CliError, command, load_settings
from app.cli.client import Server, server_options
from app.cli.options import (
    INTEGER_MAX,
    SEQ,
    ignore_not_found_option,
    json_option,
    plugin_option,
    run_options,
    set_option,
)
from app.cli.output import print_json, print_lines, sentence, warn
from app.cli.simulate import check_until, command_problems, read_commands, rejected_command
from app.i18n import span_text, translate, translate_code
from app.i18n.columns import pad_left, pad_right

NODES_PRINTED_MAX = 20


@command("pod explain")
@click.argument("pod")
@click.option("--seq", type=SEQ)
@click.option("--attempt", type=click.IntRange(1, INTEGER_MAX))
@click.option("--scenario")
@set_option
@run_options
@click.option("--profile")
@ignore_not_found_option
@plugin_option
@json_option
@server_options
def explain(
    server: Server,
    pod: str,
    seq: int | None,
    scenario: str | None,
    attempt: int | None,
    as_json: bool,
    **simulation: Any,
) -> None:
    """Print a pod's scheduling attempts, its events and suggested remedies."""
    namespace, _, name = pod.rpartition("/")
    namespace, status = namespace or "default", 0
    if scenario is None and simulation["settings"]:
        raise click.UsageError(translate("cli-set-needs", option="--scenario"))
    if scenario is None:
        path = f"{server.run_path()}/pods/{quote(namespace, safe='')}/{quote(name, safe='')}/why"
        explanation = server.request("GET", path, fields={} if seq is None else {"seq": seq})
    elif server.run or seq is not None:
        raise click.UsageError(translate("cli-explain-scenario-and-run"))
    else:
        explanation, status = _explain_locally(f"{namespace}/{name}", scenario, **simulation)
    if as_json:
        print_json(explanation)
    else:
        _print_explanation(explanation, attempt)
    sys.exit(status)


def _read_inputs(
    name: str, settings: dict[str, str], profile: str | None, script: str | None
) -> tuple[Any, list[Any]]:
    """Load the scenario with its scheduler profile, and the commands."""
    from app.scenarios import ScenarioError, load_scenario
    from app.scenarios.library import load_profile, with_profile

    load_settings()
    try:
        scenario = load_scenario(name, settings)
        if profile is not None:
            scenario = with_profile(scenario, load_profile(profile))
        return scenario, [] if script is None else read_commands(script)
    except ScenarioError as error:
        raise CliError(str(error)) from None


def _explain_locally(
    key: str,
    name: str,
    settings: dict[str, str],
    seed: int,
    until: int,
    script: str | None,
    profile: str | None,
    ignore_not_found: bool,
) -> tuple[dict[str, Any], int]:
    """Simulate a scenario. Return the same explanation as the REST API, and the exit status of its commands."""
    from app.experiments.execute import execute
    from app.experiments.placement.explain import closest_pod, explain
    from app.runs.results import ResultTracker
    from app.server.queries.explanations import with_messages
    from app.world.runner import CommandRejectedError
    from app.world.world import World

    scenario, commands = _read_inputs(name, settings, profile, script)
    check_until((timed.at_us for timed in commands), until)
    world = World(scenario, seed)
    tracker = ResultTracker(world)
    try:
        for entries in execute(world, commands, until, ignore_not_found=ignore_not_found):
            tracker.add(entries)
    except CommandRejectedError as error:
        raise rejected_command(error, world) from None
    problems, status = command_problems(tracker, world, ignore_not_found)
    for problem in problems:
        warn(problem)
    if status == CliError.exit_code:
        sys.exit(status)
    try:
        return with_messages(explain(world.view(), scenario.scheduler, key)), status
    except KeyError:
        where = {"scenario": scenario.name, "seed": str(seed), "seconds": f"{until / 1_000_000:g}"}
        where["closest"] = closest_pod(world.view(), key)
        raise CliError(translate("cli-explain-no-pod", pod=f'"{key}"', **where)) from None


def _print_explanation(explanation: dict[str, Any], number: int | None) -> None:
    """Print what the dashboard shows, with the details of attempt `number` or else of the last attempt."""
    print_lines(sentence(explanation["sentence"]))
    attempts = {attempt["attempt"]: attempt for attempt in explanation["attempts"]}
    for attempt in explanation["attempts"]:
        outcome = (
            translate("cli-explain-bound", node=attempt["node"]) if attempt["node"] else attempt["message"]
        )
        at_s = f"{attempt['at_us'] / 1_000_000:.3f}"
        print_lines(
            translate("cli-explain-attempt", attempt=str(attempt["attempt"]), seconds=at_s, outcome=outcome)
        )
    if attempts:
        if number is not None and number not in attempts:
            recorded = ", ".join(map(str, attempts))
            raise CliError(
                translate("cli-explain-no-attempt", attempt=number, pod=explanation["pod"], kept=recorded)
            )
        selected = attempts[number or max(attempts)]
        nominated = any(
            one["nominated"] == selected["node"] for n, one in attempts.items() if n < selected["attempt"]
        )
        for line in (*_attempt_notes(selected, nominated), *_node_table(selected)):
            print_lines(line)
    for event in explanation["events"]:
        repeats = f" (x{event['count']})" if event["count"] > 1 else ""
        print_lines(f"{event['type']} {event['reason']}{repeats}: {event['message']}")
    for suggestion in explanation["suggestions"]:
        print_lines(translate("cli-explain-suggestion", suggestion=suggestion["sentence"]))


def _attempt_notes(attempt: dict[str, Any], nominated: bool) -> Iterator[str]:
    """Describe an attempt with the dashboard's messages. `nominated`: an earlier attempt nominated its node."""
    waited = span_text(attempt["waited_us"]) if attempt["waited_us"] else ""
    rows, nodes = attempt["rows"], attempt["nodes"]
    evaluated = max(len(rows), attempt["feasible"] + sum(row["refused"] is not None for row in rows))
    sampled = bool(rows) and evaluated < nodes and not attempt["counts"]
    nominated = nominated and sampled and evaluated == 1
    if attempt["node"]:
        round_, leader = attempt["ballot"]
        at = f"{attempt['at_us'] / 1_000_000:.3f}"
        reason = "why-highest" if attempt["feasible"] > 1 else "why-kept" if nominated else "why-only"
        picked = translate_code("ui", "why-picked", {**attempt, "at": at, "ballot": f"{round_}.{leader}"})
        yield f"{picked} {translate_code('ui', reason, {'node': attempt['node']})}"
    if sampled and not nominated:
        yield translate_code("ui", "why-looked", {"looked": evaluated, "nodes": nodes})
    yield translate_code("ui", "why-summary", {**attempt, "waited": waited})
    if attempt["tied"] > 1:
        rest = "..." if attempt["tied"] > len(attempt["ties"]) else ""
        yield translate_code(
            "ui", "why-ties", {"count": attempt["tied"], "nodes": ", ".join(attempt["ties"]), "rest": rest}
        )
    if attempt["woke"]:
        yield translate_code("ui", "why-retried", {"woke": ", ".join(attempt["woke"])})
    if attempt["same_as"]:
        yield translate_code("ui", "why-same", {"attempt": attempt["same_as"]})
    if attempt["nominated"]:
        yield translate_code("ui", "why-nominated", {"node": attempt["nominated"]})
    for victim in attempt["victims"]:
        where = translate("cli-explain-victim-node", node=victim["node"], priority=str(victim["priority"]))
        yield f"{translate('cli-explain-victim')} {victim['pod']} {where}: {victim['why']}"


def _node_table(attempt: dict[str, Any]) -> Iterator[str]:
    """Format the nodes of an attempt: feasible nodes by score, then the nodes that were filtered out."""
    rows = sorted(
        attempt["rows"],
        key=lambda row: (row["refused"] is not None, -row["total"], row["node"] != attempt["node"]),
    )
    if any(row["scores"] for row in rows):
        node, total = (
            pad_right(translate("cli-explain-node"), 20),
            pad_left(translate("cli-explain-total"), 6),
        )
        yield f"  {node} {total}  {translate('cli-explain-scores')}"
    for row in rows[:NODES_PRINTED_MAX]:
        if row["refused"] is None:
            marker = " *" if row["node"] == attempt["node"] else "  "
            scores = ", ".join(
                f"{plugin} {weighted} ({raw}, {normalised})"
                for plugin, (raw, normalised, weighted) in row["scores"].items()
            )
            yield f"{marker}{row['node']:<20} {row['total']:>6}  {scores}"
        else:
            reasons = "; ".join(f"{plugin}: {', '.join(texts)}" for plugin, texts in row["refused"].items())
            yield f"  {row['node']:<20} {'-':>6}  {reasons}"
    if len(rows) > NODES_PRINTED_MAX:
        yield f"  {translate('cli-explain-more-nodes', number=str(len(rows) - NODES_PRINTED_MAX))}"
    for reason, nodes in attempt["counts"].items():
        yield f"  {nodes:>6} {translate('cli-explain-nodes')}: {reason}"
