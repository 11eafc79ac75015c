"""Check histories of sets, queues, counters, banks and transactions for named anomalies."""

from __future__ import annotations

import json
import time
from typing import Any, NamedTuple

from app.cli.base import CliError
from app.cli.histories import History
from app.cli.output import counted, echo, print_json, print_lines
from app.i18n import translate

PRINTED_MAX = 20
"""Maximum number of anomalies in text output. --json lists all of them."""


class Findings(NamedTuple):
    """The result of an anomaly check. `reason` explains an unknown verdict."""

    verdict: str
    anomalies: list[Any]
    reason: str | None = None


def find_anomalies(path: str, history: History, checker: Any, semantics: Any, budget: int) -> Findings:
    """Check a history that was read from `path`. Raises CliError for bad input."""
    from app.checking.histories import InconclusiveError, anomalies

    try:
        found = anomalies(history.operations, checker, semantics, budget)
    except InconclusiveError as error:
        reason = str(error)
        return Findings("unknown", [], reason[0].upper() + reason[1:])
    except ValueError as error:
        raise CliError(f"{path}: {error}") from None
    return Findings("invalid" if found else "valid", found)


def check_anomalies(path: str, checker: Any, semantics: Any, budget: int, as_json: bool) -> str:
    """Check a history, print the result and return the verdict."""
    started_s = time.process_time()
    history = History(path, checker, semantics)
    verdict, found, reason = find_anomalies(path, history, checker, semantics, budget)
    report = {
        "history": path,
        "model": checker.name,
        "consistency": checker.consistency_of(history.operations),
        "verdict": verdict,
        "reason": reason,
        "operations": len(history.operations),
        "seconds": round(time.process_time() - started_s, 3),
        "anomalies": [
            {
                "name": anomaly.name,
                "about": anomaly.description,
                "operations": list(map(operation_json, anomaly.operations)),
            }
            for anomaly in found
        ],
    }
    if as_json:
        print_json(report)
    else:
        print_verdict(report, "cli-check-anomaly-verdict")
        _print_anomalies(found, history)
    return verdict


def print_verdict(report: dict[str, Any], message: str, **arguments: str) -> None:
    """Print the summary line of a check, followed by the reason if the verdict is unknown."""
    summary = translate(
        message,
        verdict=translate(f"cli-verdict-{report['verdict']}"),
        operations=counted("cli-count-operations", report["operations"]),
        model=report["model"],
        seconds=str(report["seconds"]),
        consistency=report["consistency"],
        **arguments,
    )
    echo(summary)
    if report["reason"]:
        echo(report["reason"])


def _print_anomalies(found: list[Any], history: History) -> None:
    for anomaly in found[:PRINTED_MAX]:
        print_lines(f"{anomaly.name}{translate('list-colon')}{anomaly.description}")
        for number, operation in enumerate(anomaly.operations, 1):
            start, text = history.position(operation.invoked), format_operation(operation)
            print_lines("  " + translate("cli-check-step", number=str(number), start=start, operation=text))
    if len(found) > PRINTED_MAX:
        echo(translate("cli-check-more-anomalies", number=f"{len(found) - PRINTED_MAX:,}"))


def format_operation(operation: Any) -> str:
    """Format an operation with its result: `read 3 of process 1`."""
    value = operation.value if operation.result is None else operation.result
    return translate(
        "cli-operation", operation=f"{operation.f} {json.dumps(value)}", process=str(operation.process)
    )


def operation_json(operation: Any) -> dict[str, Any]:
    """Describe an operation for JSON output, with the lines of its invocation and completion."""
    return {
        "line": operation.invoked,
        "ended_line": operation.returned,
        "process": operation.process,
        "f": operation.f,
        "key": operation.key,
        "value": operation.value,
        "result": operation.result,
    }
