"""Commands that submit a simulation command to a live run: `node kill`, `kv put` and so on.

Most are built from `actions.gen.json`, which lists the fields of each simulation command. Importing the commands
themselves would load the whole simulation.
"""

from __future__ import annotations

import json
import os
import sys
import time
from functools import cache
from pathlib import Path
from typing import Any

import click

from app.cli.base import CliError, Command, command
from app.cli.client import Server, server_options
from app.cli.failures import NEGATIVE_STATUS, UNKNOWN_STATUS
from app.cli.key_value import OPERATION_TAGS, format_result
from app.cli.last_import import imported_run
from app.cli.leader import with_leader
from app.cli.options import (
    Decorator,
    Rate,
    RenamedChoice,
    combine,
    force_json_option,
    ignore_not_found_option,
)
from app.cli.outcomes import POLL_S, ending_types, outcome_sentence, wait_for_ending
from app.cli.output import echo, is_readable, one_line, print_result, sentence, warn
from app.i18n import translate, translate_code

TABLE = Path(__file__).with_name("actions.gen.json")
COMMIT_WAIT_S = 10.0  # Long enough for an election and a commit in `classroom`, at normal speed.
EXIT_STATUS = {
    "ok": 0,
    "submitted": 0,
    "failed": NEGATIVE_STATUS,
    "pending": UNKNOWN_STATUS,
    "unknown": UNKNOWN_STATUS,
}
OPTION_NAMES = {"way": "--direction", "times": "--factor"}
"""Fields whose option is not named after them."""
METAVARS = {"per_1000_s": "RATE", "claims": "SENDER"}


@cache
def _table() -> dict[str, Any]:
    table: dict[str, Any] = json.loads(TABLE.read_text("utf-8"))
    return table


def submit(
    server: Server,
    run_path: str,
    fields: dict[str, Any],
    id: str | None = None,
    ignore_not_found: bool = False,
) -> Any:
    """Submit a command, and return the server's response."""
    body = {"id": id or os.urandom(16).hex(), "command": fields, "ignore_not_found": ignore_not_found}
    response = server.request("POST", f"{run_path}/commands", json=body)
    for warning in response.get("warnings", ()):
        warn(warning)
    return response


def print_position(accepted: dict[str, Any], **result: Any) -> None:
    """Print a command's position in the log, which is null if it was ignored. A terminal gets only the sentences."""
    print_result({"at_us": accepted.get("at_us"), "seq": accepted.get("seq"), **result})


def wait_for_result(server: Server, run_path: str, accepted: dict[str, Any]) -> dict[str, Any]:
    """Wait for a pending command, unless the run is paused, and return its result."""
    result, deadline_s = accepted, time.monotonic() + COMMIT_WAIT_S
    while result.get("status") == "pending":
        result = server.request("GET", f"{run_path}/commands/{accepted['seq']}")
        if result["status"] != "pending" or result["paused"] or time.monotonic() >= deadline_s:
            break
        time.sleep(POLL_S)
    return result


def report_result(result: dict[str, Any]) -> int:
    """Print a command's result on stderr, and return its exit status."""
    warn(sentence(result["sentence"]))
    if result["status"] == "pending" and result["paused"]:
        return 0
    return CliError.exit_code if result.get("reason") == "NotFound" else EXIT_STATUS[result["status"]]


def _report_ending(server: Server, run_path: str, fields: dict[str, Any], accepted: dict[str, Any]) -> int:
    """Wait for a command whose result only the event log has, print its result, and return its exit status."""
    status, entry = wait_for_ending(server, run_path, fields, accepted["seq"], COMMIT_WAIT_S)
    print_position(accepted, status=status, result=entry and entry.get("result"))
    if entry is None:
        warn(
            sentence(
                translate(
                    "cli-no-result-yet", command=fields["type"], run=accepted["run"], seq=str(accepted["seq"])
                )
            )
        )
    elif fields["type"] not in OPERATION_TAGS:
        warn(sentence(translate_code("event", entry["type"], entry)))
    elif status != "ok":
        (echo if is_readable() else warn)(
            one_line(outcome_sentence(server, run_path, accepted["seq"]) or status)
        )
    elif is_readable():
        echo(format_result(fields, entry))
    return EXIT_STATUS.get(status, NEGATIVE_STATUS)


def _imported_run_for(fields: dict[str, Any]) -> str | None:
    """Return the run of the last import for a drain, and for other commands that name one of its nodes."""
    if "node" not in fields:
        return None
    return imported_run(None if fields["type"] == "drain-node" else fields["node"])


def _suggest_load(server: Server, run_path: str, fields: dict[str, Any]) -> None:
    """Name a load that suits a Service's pods, unless it already has settings."""
    summary = server.request("GET", f"{run_path}/summary")
    key = f"{fields.get('namespace', 'default')}/{fields.get('service')}"
    if (load := summary.get("suggested_loads", {}).get(key)) and key not in summary["services"]:
        warn(translate("request-suggested", options=f"--rate {load['rate']} --work-ms {load['work_ms']}"))


def send(
    server: Server, fields: dict[str, Any], id: str | None = None, ignore_not_found: bool = False
) -> None:
    """Submit a command, report its result, and exit with its status."""
    run_path = server.run_path(announce=False, preferred=_imported_run_for(fields))
    if fields["type"] == "set-requests" and fields.keys().isdisjoint(("rate", "work_ms")):
        _suggest_load(server, run_path, fields)
    fields = with_leader(server, run_path, fields)
    accepted = submit(server, run_path, fields, id, ignore_not_found)
    if ending_types(fields):
        sys.exit(_report_ending(server, run_path, fields, accepted))
    print_position(accepted)
    result = wait_for_result(server, run_path, accepted)
    if "ignored" in result:
        problem = result["ignored"]["sentence"]
    elif (
        ignore_not_found and result.get("reason") == "NotFound" and fields["type"] in _table()["need_object"]
    ):
        problem = result["message"]
    else:
        sys.exit(report_result(result))
    warn(translate("cli-ignored-not-found", command=fields["type"], problem=sentence(problem)))


action_options = combine(click.option("--id", metavar="KEY"), force_json_option, server_options)


def build_action(path: str, tag: str) -> Command:
    """Build the command that submits `tag`. Required fields become arguments, and the others options."""
    fields = _table()["commands"][tag]

    def submit_action(server: Server, id: str | None, ignore_not_found: bool = False, **values: Any) -> None:
        for field in fields:
            if field.get("optional") and values[field["name"]] is None:
                del values[field["name"]]
        send(server, {"type": tag, **values}, id, ignore_not_found)

    optional = [ignore_not_found_option] if tag in _table()["need_object"] else []
    parameters = combine(*(_parameter(tag, field) for field in fields), *optional)
    # A negative number looks like an option.
    signed = any(field["type"] == "int" for field in fields[:2])
    declare = command(path, context_settings={"ignore_unknown_options": signed})
    return declare(parameters(action_options(submit_action)))


def _parameter(tag: str, field: dict[str, Any]) -> Decorator:
    name, kind = field["name"], field["type"]
    if "default" not in field:
        callback = _canonical_kind if name == "kind" and tag != "forge-message" else None
        return click.argument(name, type=_type(field), metavar=METAVARS.get(name), callback=callback)
    names = (OPTION_NAMES.get(name, f"--{name.replace('_', '-')}"), name)
    if kind == "bool":
        return click.option(*names, is_flag=True)
    if kind == "list":
        return click.option(*names, multiple=True)
    if kind == "str-map":
        return click.option(*names, multiple=True, metavar="KEY=VALUE", callback=_parse_pairs)
    if kind == "int-map":
        return click.option(*names, multiple=True, metavar="KEY=NUMBER", callback=_parse_numbers)
    return click.option(
        *names, type=_type(field), default=field["default"], show_default=bool(field["default"])
    )


def _type(field: dict[str, Any]) -> Any:
    if field["name"] == "per_1000_s":
        return Rate()
    if field["name"] == "way":
        return RenamedChoice({"inbound": "deaf", "outbound": "mute", "both": "both"})
    return click.INT if field["type"] == "int" else click.STRING


def _canonical_kind(ctx: click.Context, param: click.Parameter, kind: str | None) -> str | None:
    """Return the spelling that Kubernetes uses for a kind. Unknown kinds are left for the server to check."""
    return next((known for known in _table()["kinds"] if kind and known.lower() == kind.lower()), kind)


def _parse_pairs(ctx: click.Context, param: click.Parameter, values: tuple[str, ...]) -> dict[str, str]:
    for text in values:
        if "=" not in text:
            raise click.BadParameter(
                translate("cli-wrong-form", value=repr(text), form="KEY=VALUE"), ctx, param
            )
    return dict(text.split("=", 1) for text in values)


def _parse_numbers(ctx: click.Context, param: click.Parameter, values: tuple[str, ...]) -> dict[str, int]:
    pairs = _parse_pairs(ctx, param, values)
    for key, text in pairs.items():
        if not text.removeprefix("-").isdecimal():
            problem = translate("cli-wrong-form", value=repr(f"{key}={text}"), form="KEY=NUMBER")
            raise click.BadParameter(problem, ctx, param)
    return {key: int(text) for key, text in pairs.items()}


@command("runs send")
@click.argument("tag", metavar="TYPE")
@click.argument("fields", nargs=-1, metavar="[KEY=VALUE]...", callback=_parse_pairs)
@ignore_not_found_option
@action_options
def send_any(
    server: Server, tag: str, fields: dict[str, str], id: str | None, ignore_not_found: bool
) -> None:
    """Submit a command by its type. Plugin commands have no dedicated CLI subcommand."""
    send(
        server,
        {**{name: _json_or_text(text) for name, text in fields.items()}, "type": tag},
        id,
        ignore_not_found,
    )


def _json_or_text(text: str) -> Any:
    try:
        return json.loads(text, parse_constant=str)
    except ValueError:
        return text


@command("traffic")
@click.argument("state", type=click.Choice(["on", "off"]))
@action_options
def traffic(server: Server, state: str, id: str | None) -> None:
    """Submit a `set-background` command."""
    send(server, {"type": "set-background", "on": state == "on"}, id)


@command("fault partition")
@click.argument("groups", nargs=-1, required=True)
@click.option("--label", default="")
@action_options
def partition(server: Server, groups: tuple[str, ...], label: str, id: str | None) -> None:
    """Submit a `partition` command."""
    send(server, {"type": "partition", "groups": [group.split(",") for group in groups], "label": label}, id)


@command("fault nemesis")
@click.argument("per_1000_s", type=Rate(), metavar="RATE")
@click.option("--faults", default="")
@click.option("--seed", type=click.INT, default=0)
@action_options
def nemesis(server: Server, per_1000_s: int, faults: str, seed: int, id: str | None) -> None:
    """Submit a `set-nemesis` command."""
    names = [name for name in faults.split(",") if name]
    selection = {"faults": names} if names else {"faults": _table()["nemesis_faults"], "only_inside": True}
    send(server, {"type": "set-nemesis", "per_1000_s": per_1000_s, "seed": seed, **selection}, id)
