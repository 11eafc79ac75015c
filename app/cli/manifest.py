"""`synod submit-manifest`: as `kubectl apply -f`."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterator
from typing import Any

import click

from app.cli.acts import Server, acting, send
from app.cli.base import command, read_text, tell

ASK_S = 0.25
PATIENCE_S = 30.0
"""No answer for so long: the API server may have been switched off, and what it had not sent is lost."""


@command("submit-manifest")
@click.argument("file")
@acting
def submit_manifest(file: str, server: str, token: str | None, run: str | None) -> None:
    """Apply manifests of any kind from a YAML FILE (- for stdin), and tell of each object what became of it.

    Exit status 1: at least one was refused. The answers go to stderr; stdout has where the command was taken.
    """
    from app.orchestration.manifests.schemas import without_schemas

    text = without_schemas(read_text(file, "manifest"))
    taken = send(server, token, run, {"type": "submit-manifest", "manifest": text})
    line, refused = Server(server, token), False
    for one in _answers(line, f"/runs/{line.run(run)}/manifests/{taken['seq']}"):
        tell(one["sentence"], err=True)
        refused = refused or one.get("did") == "refused"
    if refused:
        sys.exit(1)


def _answers(line: Server, path: str) -> Iterator[dict[str, Any]]:
    """Each answer once, in the order of the manifest; at the end why no more come, if there is something to say."""
    told, heard_s = 0, time.monotonic()
    while True:
        state = line.ask("GET", path)
        for one in state["objects"][told:]:
            if one["number"] != told + 1 or one["did"] == "waiting":
                break
            told, heard_s = told + 1, time.monotonic()
            yield one
        if state["state"] != "going" or time.monotonic() - heard_s > PATIENCE_S:
            if state["state"] != "done" or state["idle"]:
                yield {"sentence": f"{state['sentence']}."}
            return
        time.sleep(ASK_S)
