"""Commands that start, inspect and control runs on a server."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterable
from typing import Any

import click

from app.cli.base import CliError, command, read_text
from app.cli.client import Server, server_options
from app.cli.failures import NEGATIVE_STATUS, FailureError
from app.cli.last_import import forget_import, imported_run
from app.cli.leader import with_leader
from app.cli.options import (
    DURATION,
    SEQ,
    NumberRange,
    RenamedChoice,
    force_json_option,
    seed_option,
    set_option,
    trace_options,
)
from app.cli.output import counted, echo, format_fields, is_terminal, print_result, seconds, sentence, warn
from app.cli.summary import format_summary
from app.i18n import translate

ENTRY_HEADER_FIELDS = ("seq", "at_us", "cause", "type")


def format_run(meta: dict[str, Any], cluster: Iterable[tuple[str, str]] = ()) -> str:
    """Format the REST description of a run for a terminal, followed by the rows in `cluster`."""
    state = ("playing" if meta["playing"] else "paused") if meta["state"] == "live" else meta["state"]
    progress = [
        ("cli-field-time", seconds(meta["now_us"])),
        ("cli-field-entries", f"{meta['head_seq'] + 1:,}"),
        ("cli-field-violations", f"{meta['violations']:,}"),
    ]
    if rebuilding := meta.get("rebuilding"):
        # A replay's counters are known only when it has finished.
        progress = [("cli-field-time", translate("cli-rebuilding", time=seconds(rebuilding["reached_us"])))]
    return format_fields(
        [
            ("cli-field-run", meta["run"]),
            ("cli-field-name", meta.get("name", "")),
            ("cli-field-scenario", meta["scenario"]),
            ("cli-field-seed", str(meta["seed"])),
            ("cli-field-parent", meta.get("parent", "")),
            ("cli-field-state", translate(f"cli-state-{state}")),
            ("cli-field-speed", f"{meta['speed']:g}x"),
            *progress,
            *cluster,
            ("cli-field-error", meta.get("error") or meta.get("waiting", "")),
        ]
    )


def print_warnings(report: dict[str, Any]) -> None:
    """Print what did not carry over into a replayed run."""
    for warning in report.get("warnings", ()):
        warn(sentence(warning))


def _scenario_text(path: str) -> str:
    """Return a file for the server, which validates it. If it extends another file, return the result instead."""
    from app.scenarios import ScenarioError, load_scenario
    from app.scenarios.loader import extends_file
    from app.scenarios.writer import full_yaml

    text = read_text(path)
    try:
        return full_yaml(load_scenario(path)) if extends_file(text) else text
    except ScenarioError as error:
        raise CliError(str(error)) from None


@command("runs new")
@click.argument("scenario")
@set_option
@seed_option
@click.option("--commands", "script", metavar="FILE")
@click.option("--until", type=DURATION)
@force_json_option
@server_options
def new(
    server: Server, scenario: str, settings: dict[str, str], seed: int, script: str | None, until: int | None
) -> None:
    """Start a run of a built-in scenario or a scenario file."""
    from app.scenarios.loader import SUFFIXES

    if script is not None or until is not None:
        from app.cli.open_file import open_run_file
        from app.cli.scripted_run import scripted_run_file

        text, status = scripted_run_file(scenario, settings, seed, script, until)
        status = open_run_file(server, text) or status
        forget_import()
        sys.exit(status)
    body: dict[str, Any] = {"seed": seed, "settings": settings} if settings else {"seed": seed}
    if scenario.lower().endswith(tuple(SUFFIXES)):
        body["scenario_yaml"] = _scenario_text(scenario)
    else:
        body["scenario"] = scenario
    created = server.request("POST", "/runs", json=body)
    print_result(created, format_run)
    print_warnings(created)
    forget_import()


@command("runs resume")
@force_json_option
@server_options
def resume(server: Server) -> None:
    """Make a recorded run live again."""
    _print_rebuilt(server, server.request("POST", f"{server.run_path()}/open"))


def _print_rebuilt(server: Server, meta: dict[str, Any]) -> None:
    """Print a run once it is live. Raises FailureError if it could not be rebuilt."""
    if meta.get("rebuilding"):
        meta |= server.rebuilt_run(path := f"/runs/{meta['run']}")
        if meta["state"] == "stored":  # Its replay has differed, which the next attempt is rejected for.
            meta |= server.request("POST", f"{path}/open")
    print_result(meta, format_run)
    if meta["state"] == "failed":
        raise FailureError(meta["error"])


@command("runs show")
@click.option("--from", "from_us", type=DURATION)
@click.option("--to", "--until", "to_us", type=DURATION)
@force_json_option
@server_options
def show(server: Server, **times: int | None) -> None:
    """Print the state of a run."""
    bounds = {name: at_us for name, at_us in times.items() if at_us is not None}
    path = server.run_path()

    def format_with_cluster(meta: dict[str, Any]) -> str:
        from app.cli.cluster_health import cluster_fields

        if "summary" not in meta:
            return format_run(meta)
        fields = format_run(meta, cluster_fields(server, path, meta["head_seq"]))
        if bounds:
            fields += "\n\n" + translate(
                "summary-range", **{name: meta["summary"][name] for name in (*times, "partial")}
            )
        sent = server.request("GET", f"{path}/senders", fields=bounds)["commands"] if is_terminal() else ()
        return f"{fields}\n\n{format_summary(meta['summary'], 11, sent)}"

    meta = server.request("GET", path)
    while (
        not meta.get("rebuilding") and meta["head_seq"] >= 0 and not meta.get("summary", {}).get("complete")
    ):
        meta["summary"] = server.request("GET", f"{path}/summary", fields=bounds)
    print_result(meta, format_with_cluster)


@command("runs delete")
@click.argument("runs", metavar="RUN...", nargs=-1, required=True)
@click.option("--yes", is_flag=True)
@server_options
def delete(server: Server, runs: tuple[str, ...], yes: bool) -> None:
    """Delete runs, after checking that all of them exist."""
    paths = {}
    for run in runs:
        server.run = run
        if not run:
            raise CliError(sentence(translate("refused-run-unknown", run='""')))
        paths[run] = server.run_path()
        if server.request("GET", f"{paths[run]}/private")["notes"]:
            warn(translate("cli-delete-notes", run=run))
    if not yes and not sys.stdin.isatty():
        raise CliError(translate("cli-delete-needs-yes"))
    if not yes and not click.confirm(translate("cli-delete-confirm", runs=list(paths)), err=True):
        sys.exit(NEGATIVE_STATUS)
    for run, path in paths.items():
        server.request("DELETE", path)
        echo(translate("cli-run-deleted", run=run))


@command("runs playback")
@click.option("--play/--pause", "playing", default=None)
@click.option("--speed", type=NumberRange(0.05, 100))
@click.option("--step", type=RenamedChoice({"entry": "entry", "message": "message", "key-event": "landmark"}))
@click.option("--until", metavar="TIME")
@click.option("--until-event", metavar="EVENT")
@force_json_option
@server_options
def playback(server: Server, until: str | None, until_event: str | None, **options: Any) -> None:
    """Change the playback state of a run."""
    options["until"] = until or until_event
    body = {name: value for name, value in options.items() if value is not None}
    if not body:
        raise click.UsageError(translate("cli-playback-needs-option"))
    print_result(server.request("POST", f"{server.run_path()}/pace", json=body), format_run)


@command("runs log")
@click.option("--from-seq", type=SEQ, default=0, show_default=True)
@click.option("--to-seq", type=SEQ)
@click.option("--from", "from_us", type=DURATION)
@click.option("--to", "--until", "to_us", type=DURATION)
@click.option("--type", "types")
@click.option("--node")
@click.option("--search", "text")
@click.option("--limit", type=click.IntRange(1, 5_000), default=100, show_default=True)
@force_json_option
@server_options
def log(server: Server, types: str | None, **filters: Any) -> None:
    """Print log entries."""
    query = {name: value for name, value in (filters | {"type": types}).items() if value is not None}
    if "to_us" in query and query["to_us"] < query.get("from_us", 0):
        raise CliError(translate("cli-export-reversed-range"))
    run_path = server.run_path()
    path, query = f"{run_path}/entries", with_leader(server, run_path, query)
    # The server scans a long log in batches, so a page can be shorter than its limit.
    while query["limit"] > 0 and query["from_seq"] is not None:
        page = server.request("GET", path, fields=query)
        for entry in page["entries"]:
            print_result(entry, _format_entry)
        query |= {"limit": query["limit"] - len(page["entries"]), "from_seq": page["next"]}
    is_default = (
        click.get_current_context().get_parameter_source("limit") is click.core.ParameterSource.DEFAULT
    )
    if query["from_seq"] is not None and is_default:
        warn(translate("cli-log-continues", seq=str(query["from_seq"])))


def _format_entry(entry: dict[str, Any]) -> str:
    fields = [
        f"{name}={_format_value(value)}" for name, value in entry.items() if name not in ENTRY_HEADER_FIELDS
    ]
    return f"{entry['seq']:>7} {seconds(entry['at_us']):>11}  {entry['type']:<22} {' '.join(fields)}".rstrip()


def _format_value(value: Any) -> str:
    is_word = isinstance(value, str) and value and value.isprintable() and " " not in value
    return str(value) if is_word else json.dumps(value, ensure_ascii=False, separators=(",", ":"))


@command("runs branch")
@click.argument("of", metavar="[RUN]", required=False)
@click.option("--at", type=DURATION)
@force_json_option
@server_options
def branch(server: Server, at: int | None, of: str | None) -> None:
    """Branch a run at a virtual time, or at its last entry."""
    # A run of another simulation version is replayed before the server responds.
    server.run, server.timeout_s = of or server.run, None
    path = server.run_path()
    # After a crash, the end of the log is known only when the run has been rebuilt.
    meta = server.rebuilt_run(path)
    seq = meta["head_seq"]
    if at is not None:
        if at > meta["now_us"]:
            times = {"at": seconds(at), "now": seconds(meta["now_us"])}
            raise CliError(translate("cli-branch-in-future", run=meta["run"], **times))
        later = server.request("GET", f"{path}/entries", fields={"from_us": at + 1, "limit": 1})["entries"]
        seq = later[0]["seq"] - 1 if later else seq
    if seq < 0:
        raise CliError(translate("cli-branch-empty", run=meta["run"]))
    created = server.request("POST", f"{path}/branch", json={"at_seq": seq})
    _print_rebuilt(server, created)
    print_warnings(created)
    if created.get("not_reapplied"):
        sys.exit(NEGATIVE_STATUS)


@command("runs replay-trace")
@click.argument("nodes")
@click.argument("pods")
@trace_options("2s")
@force_json_option
@server_options
def replay_trace(
    server: Server, nodes: str, pods: str, gap_max: int, compress: int, limit: int | None
) -> None:
    """Upload a trace and start a run that replays it."""
    from app.cli.simulate import read_arrivals

    form: dict[str, Any] = {"gap_max_s": str(gap_max / 1_000_000), "compress": str(compress)}
    if limit is not None:
        form["limit"] = str(limit)
    for name, path in (("nodes", nodes), ("pods", pods)):
        form[name] = (f"{name}.csv", read_text(path), "text/csv")
    read_arrivals(form["pods"][1], pods, gap_max, compress, limit)  # Reject a trace that would be cut short.
    print_result(server.request("POST", "/trace", fields=form), _format_trace_run)


def _format_trace_run(created: dict[str, Any]) -> str:
    nodes, pods = counted("cli-count-nodes", created["nodes"]), counted("cli-count-pods", created["pods"])
    return translate("cli-trace-started", run=created["run"], nodes=nodes, pods=pods)


@command("kubeconfig")
@click.argument("of", metavar="[RUN]", required=False)
@server_options
def kubeconfig(server: Server, of: str | None) -> None:
    """Print the kubeconfig of a run."""
    server.run = of or server.run
    path = server.run_path(preferred=imported_run())
    echo(server.request("GET", f"{path}/kubeconfig")["kubeconfig"], nl=False)
