"""`synod runs repeat`: repeat a run on a server with a change, and print the comparison."""

from __future__ import annotations

import json
import re
import time
from typing import Any

import click

from app.cli.base import command
from app.cli.client import Server, server_options
from app.cli.options import DURATION, SEED, force_json_option, set_option
from app.cli.output import print_result, seconds
from app.cli.summary import printable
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
@force_json_option
@server_options
def repeat(server: Server, of: str | None, seeds: int, until: int | None, **change: Any) -> None:
    """Repeat a run with a change."""
    server.run, server.timeout_s = of or server.run, None
    one, other = server.request("POST", f"{server.run_path()}/repeat", json=change | {"until_us": until})[
        "runs"
    ]
    path = f"/runs/{one}/comparison/{other}"
    result = server.request("POST", path, json={"seeds": seeds}) if seeds else server.request("GET", path)
    try:
        while result["state"] == "running":
            time.sleep(POLL_S)
            result = server.request("GET", path)
    except KeyboardInterrupt:
        server.request("DELETE", path)
        raise
    print_result(
        {"run": other, "runs": [one, other], "url": f"{server.url}/beside/{one}/{other}", **result}, _format
    )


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
        [result["sentence"], result["error"], *result["notes"]],
        [*table_lines(figures if result["figures"] else []), result["rest"]],
        [f"{one['label']}{translate('list-colon')}{' → '.join(one['values'])}" for one in result["inputs"]],
        table_lines(actions),
        [translate("repeat-created", run=result["run"], url=result["url"])],
    ]
    return "\n\n".join("\n".join(map(printable, filter(None, lines))) for lines in sections if any(lines))
