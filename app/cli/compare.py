"""`synod compare`: run one workload under several scheduler profiles."""

from __future__ import annotations

from typing import Any

import click

from app.cli.base import CliError, command, read_text
from app.cli.options import json_option, set_option, simulation_options
from app.cli.output import echo, print_json, print_row, sentence, warn
from app.cli.simulate import check_until, read_arrivals
from app.i18n import span_text, translate
from app.i18n.columns import pad_right

PROFILES_MAX = 4
METRICS = {
    "bound": "cli-metric-pods-placed",
    "waiting": "cli-metric-pods-pending",
    "nodes_used_max": "cli-metric-peak-nodes",
    "mean_tasks_imbalance_milli": "cli-metric-tasks-imbalance",
    "mean_tasks_jain_milli": "cli-metric-tasks-jain",
    "mean_cpu_imbalance_milli": "cli-metric-cpu-imbalance",
    "mean_cpu_jain_milli": "cli-metric-cpu-jain",
    "mean_fragmentation_cpu_ppm": "cli-metric-cpu-fragmented-pending",
    "mean_typical_cpu_ppm": "cli-metric-cpu-fragmented-typical",
    "mean_typical_gpu_ppm": "cli-metric-gpu-fragmented-typical",
    "waited_p50_us": "cli-metric-wait-median",
    "waited_p95_us": "cli-metric-wait-p95",
    "waited_max_us": "cli-metric-wait-max",
    "preempted": "cli-metric-pods-preempted",
}
"""Metric -> message ID of its label."""
COLUMNS = (38, 24)


@command("compare", local=True)
@click.option("--scenario", default="datacenter", show_default=True)
@set_option
@click.option("--profile", "names", multiple=True)
@click.option("--workload")
@simulation_options("10ms")
@click.option("--list", "listing", is_flag=True)
@json_option
def compare(
    scenario: str,
    names: tuple[str, ...],
    seed: int,
    until: int,
    listing: bool,
    as_json: bool,
    **workload_options: Any,
) -> None:
    """Simulate each profile and print the metrics side by side."""
    if listing:
        _print_built_ins(as_json)
        return
    if until < 1:
        raise click.UsageError(translate("cli-compare-zero-time"))
    from app.scenarios import ScenarioError
    from app.scenarios.trace import TraceError
    from app.server.experiments.comparisons import compare_placements, rejection_text

    try:
        profiles = _load_profiles(names)
        loaded, workload, commands = _load_workload(scenario, **workload_options)
    except (ScenarioError, TraceError) as error:
        raise CliError(str(error)) from None
    check_until((timed["at_us"] for timed in commands), until)
    for profile in profiles:
        if profile.unknown_plugins:
            warn(
                translate(
                    "cli-compare-unknown-plugins",
                    plugins=", ".join(profile.unknown_plugins),
                    profile=profile.name,
                )
            )
    results = _simulate_profiles(loaded, seed, until, commands, profiles)
    for result_row in results:
        if result_row["refused"]:
            raise CliError(rejection_text(result_row["refused"]))
    inputs = {"scenario": loaded.name, "seed": seed, "workload": workload, "until_us": until}
    _print_report({**inputs, **compare_placements(results), "sides": results}, as_json)


def _load_profiles(names: tuple[str, ...]) -> list[Any]:
    from app.orchestration.scheduler.custom_plugins import custom_plugin_names
    from app.scenarios.library import load_profile, profile_with

    custom = custom_plugin_names()
    if custom and len(names) < 2:
        return [load_profile(names[0] if names else "default"), profile_with(custom)]
    if not 2 <= len(names) <= PROFILES_MAX:
        raise click.UsageError(translate("cli-compare-profile-count", max=PROFILES_MAX, given=len(names)))
    return [load_profile(name) for name in names]


def _load_workload(
    name: str,
    settings: dict[str, str],
    workload: str | None,
    script: str | None,
    trace: tuple[str, str] | None,
    gap_max: int,
    compress: int,
    limit: int | None,
) -> tuple[Any, str, list[dict[str, Any]]]:
    """Return the scenario, the name of the workload and its timed commands."""
    from app.scenarios import load_scenario, with_compute
    from app.scenarios.library import load_workload, read_workload
    from app.scenarios.trace import read_nodes
    from app.world.registry import plain_command

    sources = {"--workload": workload, "--commands": script, "--trace": trace}
    given = [option for option, value in sources.items() if value]
    if len(given) > 1:
        raise click.UsageError(translate("cli-compare-several-workloads", options=given))
    scenario = load_scenario(name, settings)
    if trace:
        nodes = read_nodes(read_text(trace[0]), trace[0])
        pods = read_arrivals(read_text(trace[1]), trace[1], gap_max, compress, limit)
        scenario = with_compute(scenario, nodes)
        return scenario, "trace", [{"at_us": 3_000_000, "command": plain_command(pods), "where": trace[1]}]
    loaded = (
        load_workload("mixed" if workload is None else workload)
        if script is None
        else read_workload(read_text(script), script)
    )
    pairs = zip(loaded.commands, loaded.where, strict=True)
    return scenario, loaded.name, [{**timed, "where": where} for timed, where in pairs]


def _simulate_profiles(
    scenario: Any, seed: int, until_us: int, commands: list[Any], profiles: list[Any]
) -> list[dict[str, Any]]:
    """Simulate the profiles in parallel, one process each, and return their results."""
    from app.experiments.workers.pool import LocalPool
    from app.scenarios.library import with_profile
    from app.server.common.scenario_text import text_of

    pool = LocalPool(len(profiles))
    try:
        inputs = {"seed": seed, "commands": commands, "until_us": until_us, "to_us": until_us, "frozen": None}
        futures = [
            pool.submit("side", scenario=text_of(with_profile(scenario, profile)), **inputs)
            for profile in profiles
        ]
        results = []
        for profile, future in zip(profiles, futures, strict=True):
            result = future.result()
            del result["frozen"]
            results.append({"profile": profile.name, **result})
        return results
    finally:
        pool.close()


def _print_built_ins(as_json: bool) -> None:
    from app.scenarios.library import load_profile, load_workload, shipped_profiles, shipped_workloads

    profiles = {name: load_profile(name).about for name in shipped_profiles()}
    workloads = {name: load_workload(name).about for name in shipped_workloads()}
    if as_json:
        print_json({"profiles": profiles, "workloads": workloads})
        return
    for kind, descriptions in ((translate("cli-profile"), profiles), (translate("cli-workload"), workloads)):
        for name, description in descriptions.items():
            echo(f"{pad_right(kind, 9)} {name:<22} {description}")


def _print_report(report: dict[str, Any], as_json: bool) -> None:
    if as_json:
        print_json(report)
        return
    results = report["sides"]
    print_row("", [result_row["profile"] for result_row in results], COLUMNS)
    for name, label in METRICS.items():
        print_row(
            translate(label),
            [format_metric(name, result_row["figures"][name]) for result_row in results],
            COLUMNS,
        )
    echo(sentence(report["sentence"]))


def format_metric(name: str, value: int) -> str:
    """Format a metric in the unit that its name ends with. A negative value means that there is none."""
    from app.server.experiments.comparisons import format_thousandths

    if value < 0:
        return "-"
    if name.endswith("_us"):
        return span_text(value)
    if name.endswith("_ppm"):
        return f"{value / 10_000:.1f} %"
    return format_thousandths(value) if name.endswith("_milli") else f"{value:,}"
