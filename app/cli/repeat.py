"""`synod runs repeat`: repeat a run on a server with a change, and print the comparison."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Sequence
from typing import Any

import click
from click.core import ParameterSource

from app.cli.base import command
from app.cli.client import Server, server_options
from app.cli.failures import FailureError
from app.cli.options import DURATION, SEED, force_json_option, set_option
from app.cli.output import one_line, print_result, seconds
from app.i18n import translate
from app.i18n.columns import table_lines

POLL_S = 0.3
ACTION = click.IntRange(1, 1_000_000)


def _parse_edits(ctx: click.Context, param: click.Parameter, texts: tuple[str, ...]) -> dict[str, Any]:
    edits: dict[str, Any] = {}
    for text in texts:
        if not (found := re.fullmatch(r"([0-9]{1,6})\.(\w+)=(.*)", text, re.DOTALL)):
            raise click.BadParameter(
                translate("cli-wrong-form", value=repr(text), form="2.retries=1"), ctx, param
            )
        number, field, value = found.groups()
        is_literal = re.fullmatch(r"0|-?[1-9][0-9]{0,17}|true|false|null", value) and field not in (
            "key",
            "value",
        )
        edits.setdefault(number, {})[field] = json.loads(value) if is_literal else value
    return edits


@command("runs repeat")
@click.argument("of", metavar="[RUN]", required=False)
@set_option
@click.option("--remove", type=ACTION, metavar="N", multiple=True)
@click.option("--edit", metavar="N.FIELD=VALUE", multiple=True, callback=_parse_edits)
@click.option("--pin", type=ACTION, metavar="N", multiple=True)
@click.option("--seed", type=SEED)
@click.option("--seeds", type=click.IntRange(0, 200), default=20, show_default=True)
@click.option("--until", type=DURATION)
@click.option("--episode", type=ACTION, metavar="N")
@click.option("--suggest", is_flag=True)
@force_json_option
@server_options
def repeat(
    server: Server, of: str | None, seeds: int, until: int | None, suggest: bool, **change: Any
) -> None:
    """Repeat a run with a change."""
    server.run, server.timeout_s = of or server.run, None
    request = {"until_us": until, "episode": change.pop("episode")}
    is_default = click.get_current_context().get_parameter_source("seeds") is ParameterSource.DEFAULT
    count = {} if is_default else {"seeds": seeds}
    if suggest:
        if change.pop("seed") is not None:
            raise click.UsageError(translate("repeat-error-suggest-seed"))
        path, request = (
            f"{server.run_path()}/remedies",
            request | count | {"changes": [change] * any(change.values())},
        )
        result = server.request("POST", path, json=request)
        result = _finished(server, f"{path}/{result['id']}", result)
        print_result(result, _format_list)
        _require_finished(result)
        return
    for settle in (False, True):
        one, other = server.request(
            "POST", f"{server.run_path()}/repeat", json=change | request | {"settle": settle}
        )["runs"]
        result = server.request("GET", path := f"/runs/{one}/comparison/{other}")
        if not (result["is_pending"] and result["inputs"] and seeds > 1 and until is None):
            break
    if seeds:
        result = _finished(server, path, server.request("POST", path, json=count | {"add_seeds": is_default}))
    print_result(
        {"run": other, "runs": [one, other], "url": f"{server.url}/beside/{one}/{other}", **result}, _format
    )
    _require_finished(result)


def _require_finished(result: dict[str, Any]) -> None:
    if result["state"] in ("failed", "stopped"):
        raise FailureError(result["error"] or translate("cli-job-stopped"))


def _finished(server: Server, path: str, result: dict[str, Any]) -> dict[str, Any]:
    try:
        while result["state"] == "running":
            time.sleep(POLL_S)
            result = server.request("GET", path)
    except KeyboardInterrupt:
        server.request("DELETE", path)
        raise
    return result


def _price(result: dict[str, Any]) -> str:
    return translate("compare-price", price=result["price"]) if result["price"] else ""


def _row_figure(row: dict[str, Any], baseline: str) -> str:
    """Return a row's result. One that is about another problem than the list says so."""
    if row.get("subject") and row["texts"]:
        return f"{row['subject']}{translate('list-colon')}{' → '.join(row['texts'])}"
    if row["texts"] and row["texts"][0] != baseline:  # It has more seeds or a longer period.
        return " → ".join(row["texts"])
    return "".join(row["texts"][1:])


def _format_list(result: dict[str, Any]) -> str:
    rows = result["rows"]
    table = [
        ["", result["figure"], ""],
        [translate("compare-as-it-was"), result["text"], ""],
        *([one["title"], _row_figure(one, result["text"]), one["label"] or one["error"]] for one in rows),
    ]
    others = [
        f"--episode {one['number']}: {one['text']}"
        for one in result["episodes"]
        if len(result["episodes"]) > 1
    ]
    method = translate("compare-method", total=min(one["seeds"] for one in rows)) if rows else ""
    details = [[one["sentence"], _price(one)] for one in rows]
    return _paragraphs(
        [
            [result["subject"], result["error"]],
            [*table_lines(table), method],
            *details,
            [result["summary"], result.get("note", "")],
            others,
        ]
    )


def _paragraphs(sections: Sequence[Sequence[str]]) -> str:
    return "\n\n".join("\n".join(map(one_line, filter(None, lines))) for lines in sections if any(lines))


def _format(result: dict[str, Any]) -> str:
    actions = [
        [str(one["number"]), seconds(one["at_us"]), one["meaning"], ", ".join(one["names"]), one["problem"]]
        for one in result["actions"][1]
    ]
    figures = [
        ["", *result["names"], ""],
        *([one["label"], *one["texts"], one["remark"]] for one in result["figures"]),
    ]
    sections = [
        [result["label"], result["sentence"], _price(result), result["error"], *result["notes"]],
        [*table_lines(figures if result["figures"] else []), result["rest"]],
        [f"{one['label']}{translate('list-colon')}{' → '.join(one['values'])}" for one in result["inputs"]],
        table_lines(actions),
        [translate("repeat-created", run=result["run"], url=result["url"])],
    ]
    return _paragraphs(sections)
