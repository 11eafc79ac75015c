"""`synod compare-protocols`: run one random fault schedule under each consensus protocol."""

from __future__ import annotations

import sys

import click

from app.cli.base import CliError, command
from app.cli.options import json_option, seed_option, set_option
from app.cli.output import print_json, print_row, warn
from app.i18n import span_text, translate

METRICS = {
    "decided": "cli-metric-commands-decided",
    "messages": "cli-metric-messages",
    "messages_a_command_milli": "cli-metric-messages-per-command",
    "elections": "cli-metric-elections-won",
    "leaderless_us": "cli-metric-time-without-leader",
    "answered": "cli-metric-operations-answered",
    "lost": "cli-metric-operations-lost",
    "violations": "cli-metric-violations",
}
"""Metric -> message ID of its label."""
COLUMNS = (30, 14)


@command("compare-protocols", local=True)
@click.argument("scenario", default="classroom")
@set_option
@seed_option
@click.option("--seconds", type=click.IntRange(1, 86_400), default=180, show_default=True)
@json_option
def compare_protocols(
    scenario: str, settings: dict[str, str], seed: int, seconds: int, as_json: bool
) -> None:
    """Simulate each protocol and print the metrics side by side."""
    from app.experiments.fault_schedule import generate_schedule, run_schedule
    from app.experiments.search.finding import SEARCHABLE_PROTOCOLS
    from app.scenarios import ScenarioError, load_scenario
    from app.world.variants import in_protocol

    until_us = seconds * 1_000_000
    try:
        loaded = load_scenario(scenario, settings)
        variants = {name: in_protocol(loaded, name) for name in SEARCHABLE_PROTOCOLS}
        commands = generate_schedule(next(iter(variants.values())), seed, until_us)
    except ScenarioError as error:
        raise CliError(str(error)) from None
    sides = {name: run_schedule(variant, seed, commands, until_us) for name, variant in variants.items()}
    faults = len(commands) // 2  # One command starts a fault, and one ends it.
    if as_json:
        print_json(
            {"scenario": scenario, "seed": seed, "until_us": until_us, "faults": faults, "sides": sides}
        )
    else:
        print_row(translate("cli-faults-in", count=faults, time=span_text(until_us)), sides, COLUMNS)
        for name, label in METRICS.items():
            indent = "  " if name == "messages_a_command_milli" else ""
            print_row(
                indent + translate(label), [_format(name, side[name]) for side in sides.values()], COLUMNS
            )
        warn(translate("cli-one-seed"))
    if any(side["violations"] for side in sides.values()):
        sys.exit(1)


def _format(name: str, value: int) -> str:
    if name.endswith("_us"):
        return span_text(value) if value else "0 s"
    return f"{value / 1_000:.1f}" if name.endswith("_milli") else f"{value:,}"
