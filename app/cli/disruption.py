"""`synod predict`: predict what draining a node or losing a zone does to a real cluster, without a server."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from typing import TYPE_CHECKING

import click

from app.cli.base import command
from app.cli.click_messages import only_once
from app.cli.import_cluster import print_report
from app.cli.options import seed_option
from app.cli.output import print_json, print_lines, print_progress_line
from app.i18n import translate
from app.i18n.columns import table_lines

if TYPE_CHECKING:
    from app.experiments.disruption.results import Prediction

EXIT_STATUS = {"safe": 0, "unsafe": 1, "unknown": 3}


@command("predict")
@click.argument("paths", metavar="DUMP...", nargs=-1, required=True)
@click.option("--drain", metavar="NODE", multiple=True, callback=only_once)
@click.option("--lose-zone", metavar="ZONE", multiple=True, callback=only_once)
@click.option("--each-node", is_flag=True)
@click.option("--accept", metavar="DOUBT", multiple=True)
@seed_option
@click.option("--json", "as_json", is_flag=True)
def predict_disruption(
    paths: tuple[str, ...],
    drain: str | None,
    lose_zone: str | None,
    each_node: bool,
    accept: tuple[str, ...],
    seed: int,
    as_json: bool,
) -> None:
    """Print the prediction, and exit with the status of its verdict."""
    import msgspec

    from app.cli.dump_files import in_files, read_dump
    from app.experiments.disruption import Question, predict
    from app.experiments.disruption.doubts import accepted_names
    from app.experiments.disruption.results import DRAIN, LOSE_ZONE
    from app.scenarios import ScenarioError
    from app.scenarios.cluster_import import read_cluster

    if (drain is not None) + (lose_zone is not None) + each_node != 1:
        raise click.UsageError(translate("whatif-one-action", choices="--drain, --lose-zone, --each-node"))
    try:
        accept = accepted_names(accept)
    except ValueError as error:
        raise click.UsageError(str(error)) from None
    question = Question(DRAIN, drain, accept) if lose_zone is None else Question(LOSE_ZONE, lose_zone, accept)
    dump, unrelated = read_dump(paths)
    try:
        found = predict(read_cluster(dump), question, seed, _show_progress)
    except ScenarioError as error:
        raise in_files(paths, error) from None
    found = msgspec.structs.replace(found, left_out=(*unrelated, *found.left_out))
    if as_json:
        print_json(msgspec.to_builtins(found))
    else:
        if each_node:
            print_lines(*_table(found.results), "")
        print_report(found.left_out, found.assumed)
        for prediction in found.results:
            print_lines(*_lines(prediction, list_moves=not each_node))
    sys.exit(EXIT_STATUS[found.verdict])


def _show_progress(done: int, total: int) -> bool:
    if total > 1 and sys.stderr.isatty():
        line = translate("whatif-progress", number=done + 1, total=total)
        print_progress_line(line, final=done + 1 == total)
    return True


def _table(predictions: list[Prediction]) -> list[str]:
    rows = [[translate(f"whatif-column-{name}") for name in ("node", "verdict", "moved", "problems", "data")]]
    for one in predictions:
        counts = (len(one.moved), len(one.problems), len(one.local_data))
        rows.append([one.target, translate(f"whatif-verdict-{one.verdict}"), *map(str, counts)])
    return table_lines(rows)


def _lines(prediction: Prediction, list_moves: bool) -> Iterator[str]:
    verdict = translate(f"whatif-verdict-{prediction.verdict}")
    summary = translate(
        f"whatif-{prediction.action}", target=prediction.target, verdict=verdict, count=len(prediction.moved)
    )
    yield f"{summary} {prediction.caveat}".rstrip()
    moves = [
        translate("whatif-move", pod=one.pod, to=one.to, preempted=one.preempted) for one in prediction.moved
    ]
    empty_budgets = dict.fromkeys(key for one in prediction.outages for key in one.empty_budgets)
    sections = {
        "unknown": prediction.unknown,
        "accepted": prediction.accepted,
        "risks": prediction.risks,
        **{
            name: [
                translate("whatif-problem", pod=one.pod, reason=one.reason)
                for one in getattr(prediction, name)
            ]
            for name in ("blocked", "pending", "lost")
        },
        "outages": [
            translate("whatif-outage", workload=one.workload, recovers=one.recovers)
            for one in prediction.outages
        ]
        + [translate("whatif-empty-budget", budget=key) for key in empty_budgets],
        "data": [
            translate("whatif-problem", pod=one.pod, reason=one.reason) for one in prediction.local_data
        ],
        "moved": moves if list_moves else [],
    }
    for name, lines in sections.items():
        if lines:
            yield "  " + translate(f"whatif-heading-{name}")
            yield from (f"    {line}" for line in lines)
    if prediction.verdict == "unknown":
        yield "  " + translate("whatif-next-step", names=",".join(prediction.doubts))
