"""`synod scenario`: list the built-in scenarios, and print a scenario or the schema of scenario files."""

from __future__ import annotations

import click

from app.cli.base import CliError, command
from app.cli.options import json_option, plugin_option, set_option
from app.cli.output import echo, one_line, print_file, print_json
from app.i18n import translate, translate_or


@command("scenario list")
@json_option
def list_scenarios(as_json: bool) -> None:
    """Print the name and description of each built-in scenario."""
    from app.scenarios import load_shipped, shipped

    rows = [
        {
            "name": scenario.name,
            "about": translate_or(f"scenario-{scenario.name}", scenario.about),
            "protocol": scenario.protocol,
            "replicas": len(scenario.members()),
            "compute_nodes": len(scenario.of_role("compute")),
        }
        for scenario in map(load_shipped, shipped())
    ]
    if as_json:
        print_json(rows)
        return
    width = max(map(len, shipped()))
    for row in rows:
        echo(f"{row['name']:<{width}}  {row['about']}")


@command("scenario show", local=True)
@click.argument("scenario")
@set_option
@plugin_option
@json_option
def show(scenario: str, settings: dict[str, str], as_json: bool) -> None:
    """Print a complete scenario file, after comments with what it tolerates and its short settings."""
    from app.scenarios import ScenarioError, load_scenario, to_plain
    from app.scenarios.design import short_values, timeout_warning
    from app.scenarios.tolerance import tolerance_text
    from app.scenarios.writer import full_yaml

    try:
        loaded = load_scenario(scenario, settings)
    except ScenarioError as error:
        raise CliError(str(error)) from None
    if as_json:
        print_json(to_plain(loaded))
        return
    comments = [tolerance_text(loaded), timeout_warning(loaded), translate("cli-scenario-short")]
    comments += [f"  {name}: {value}" for name, value in short_values(loaded).items()]
    print_file([*(f"# {one_line(line)}\n" for line in comments if line), full_yaml(loaded)])


@command("scenario schema")
def schema() -> None:
    """Print the JSON Schema of scenario files."""
    from app.scenarios.schema import schema_text

    echo(schema_text(), nl=False)
