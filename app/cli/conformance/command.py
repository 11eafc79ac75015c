"""`synod conformance`: run test cases from Kubernetes against Synod's scheduler and controllers."""

from __future__ import annotations

import json
import sys
from typing import Any

import click

from app.cli.base import CliError, command
from app.cli.failures import NEGATIVE_STATUS, UNKNOWN_STATUS, FailureError
from app.cli.options import json_option, plugin_option
from app.cli.output import print_json, print_lines
from app.i18n import translate
from app.i18n.columns import pad_left, pad_right

COLUMN_WIDTHS = {"agree": 5, "disagree": 8, "unsupported": 13}


@command("conformance", local=True)
@click.argument("paths", metavar="PATH...", nargs=-1, required=True)
@plugin_option
@json_option
def conformance(paths: tuple[str, ...], as_json: bool) -> None:
    """Run the cases and print how many agree with Kubernetes."""
    from app.cli.conformance.adapters import ADAPTERS
    from app.cli.conformance.cases import CaseFileError, load
    from app.cli.conformance.runner import UNSUPPORTED, report, run
    from app.cli.conformance.scheduler import plugin_adapters
    from app.orchestration.scheduler.custom_plugins import custom_plugin_names

    try:
        cases = load(paths)
    except CaseFileError as error:
        raise CliError(str(error)) from None
    verdicts = run(cases, ADAPTERS | plugin_adapters(custom_plugin_names()))
    result = report(verdicts)
    if as_json:
        print_json(result)
    else:
        _print_report(result)
        for verdict in verdicts:
            if verdict.outcome == UNSUPPORTED:
                print_lines(f"{translate('cli-conformance-unsupported')}: {verdict.case.id}: {verdict.why}")
    if raised := next((verdict for verdict in verdicts if verdict.exception), None):
        raise FailureError(
            translate("cli-internal-error", error=f"{raised.case.id}: {raised.exception}", file="")
        )
    if result["disagree"]:
        sys.exit(NEGATIVE_STATUS)
    if not result["agree"]:
        sys.exit(UNKNOWN_STATUS)


def _print_report(result: dict[str, Any]) -> None:
    rows = [*result["by_plugin"].items(), (translate("cli-conformance-all"), result)]
    width = max(len(name) for name, _ in rows)
    headings = [
        pad_left(translate(f"cli-conformance-{column}"), size) for column, size in COLUMN_WIDTHS.items()
    ]
    print_lines("  ".join([" " * width, *headings]))
    for name, counts in rows:
        cells = [f"{counts[column]:>{size},}" for column, size in COLUMN_WIDTHS.items()]
        print_lines("  ".join([pad_right(name, width), *cells]))
    for case in result["disagreements"]:
        print_lines(translate("cli-conformance-disagrees", case=case["id"]))
        print_lines(f"  {pad_right(translate('cli-conformance-expected'), 8)} {json.dumps(case['expected'])}")
        print_lines(
            f"  {pad_right(translate('cli-conformance-got'), 8)} {json.dumps(case['got'], default=str)}"
        )
    for case in result.get("passed_over", ()):
        print_lines(translate("cli-conformance-ignored", case=case["id"], fields=", ".join(case["fields"])))
