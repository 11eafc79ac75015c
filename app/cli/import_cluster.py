"""`synod runs import-cluster`: start a run from a dump of a real cluster."""

from __future__ import annotations

from collections.abc import Iterable

import click

from app.cli.base import command, load_settings
from app.cli.client import RejectedError, Server, server_options
from app.cli.last_import import remember_import
from app.cli.open_file import wait_for_import
from app.cli.options import force_json_option, seed_option
from app.cli.output import print_result, warn
from app.i18n import translate


@command("runs import-cluster")
@click.argument("paths", metavar="PATH...", nargs=-1, required=True)
@seed_option
@force_json_option
@server_options
def import_cluster(server: Server, paths: tuple[str, ...], seed: int) -> None:
    """Upload Kubernetes objects, without their credentials, and start a run with them."""
    from app.cli.dump_files import in_files, read_dump
    from app.history.signing import load_or_create_key
    from app.scenarios.cluster_import import redact
    from app.scenarios.redaction.placeholders import sender_key

    dump, unrelated = read_dump(paths)
    nodes = [str(one["metadata"].get("name")) for one in dump.documents if one["kind"] == "Node"]
    if not nodes:
        from app.scenarios.cluster_import.dump import DUMP_COMMAND

        raise in_files(paths, translate("error-import-no-node", command=DUMP_COMMAND))
    # The server must not receive the values. If it is this user's own, it has the same key.
    replaced = redact(dump, sender_key(load_or_create_key(load_settings().snapshot_key)))
    server.timeout_s = None
    try:
        job = server.request("POST", "/openings/cluster", json={"objects": dump.text(), "seed": seed})
    except RejectedError as error:
        raise in_files(paths, error.message) from None
    job = wait_for_import(server, job)
    if job["state"] != "done":
        raise in_files(paths, job["sentence"])
    created = job["cluster"]
    run, counts = created["run"], created["counts"]
    remember_import(run, nodes)
    report = {"left_out": [*unrelated, *created["left_out"]], "assumed": created.get("assumed", [])}
    report["replaced"] = list(replaced)
    print_result({"run": run, "counts": counts, **report}, lambda _: translate("cli-run-started", run=run))
    warn(translate("cli-import-summary", run=run, counts=", ".join(map(_counted, counts.items()))))
    print_report(**report)


def print_report(left_out: Iterable[str], assumed: Iterable[str], replaced: Iterable[str] = ()) -> None:
    """Print on stderr what an import skipped, assumed and replaced."""
    for reason in left_out:
        warn(translate("cli-import-skipped", reason=reason))
    for assumption in assumed:
        warn(translate("cli-import-assumed", assumption=assumption))
    for values in replaced:
        warn(translate("import-replaced-line", values=values))


def _counted(item: tuple[str, int]) -> str:
    kind, count = item[0].partition(".")[0], item[1]
    ending = "none" if count == 1 or kind.endswith("cy") else "es" if kind.endswith("s") else "s"
    return translate("cli-import-count", kind=kind, ending=ending, number=f"{count:,}")
