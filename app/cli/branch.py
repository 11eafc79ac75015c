"""`synod branch`: another future of a run."""

from __future__ import annotations

import json

import click

from app.cli.acts import Server, acting
from app.cli.base import DURATION, Sentence, command
from app.cli.open_file import print_warnings


@command("branch")
@click.option(
    "--at", type=DURATION, help="The virtual time from which the new run goes on.  [default: the last entry]"
)
@click.argument("of", metavar="[RUN]", required=False)
@acting
def branch(at: int | None, of: str | None, server: str, token: str | None, run: str | None) -> None:
    """Begin a run with the same past as another: it is paused at that instant, and takes its own commands from there on."""
    # A run of another simulation version is replayed before the server responds.
    line = Server(server, token, timeout_s=None)
    name = line.run(of or run)
    meta = line.ask("GET", f"/runs/{name}")
    seq = meta["head_seq"]
    if at is not None:
        if at > meta["now_us"]:
            raise Sentence(
                f"--at {at / 1e6:g}s is later than run {name} has come: {meta['now_us'] / 1e6:g}s."
            )
        later = line.ask("GET", f"/runs/{name}/entries?from_us={at + 1}&limit=1")["entries"]
        seq = later[0]["seq"] - 1 if later else seq
    if seq < 0:
        raise Sentence(f"Run {name} has no entry yet.")
    made = line.ask("POST", f"/runs/{name}/branch", {"at_seq": seq})
    click.echo(json.dumps(made))
    print_warnings(made)
