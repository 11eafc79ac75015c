"""`synod apply`: the equivalent of `kubectl apply -f`."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterator
from typing import Any

import click

from app.cli.actions import print_position, report_result, submit, wait_for_result
from app.cli.base import command, read_text
from app.cli.client import Server, server_options
from app.cli.failures import NEGATIVE_STATUS
from app.cli.options import force_json_option
from app.cli.output import one_line, sentence, warn

POLL_S = 0.25
STALL_TIMEOUT_S = 30.0
"""Stop waiting after this long without progress: the API server may have crashed and lost its unsent requests."""


@command("apply")
@click.argument("file")
@force_json_option
@server_options
def apply(server: Server, file: str) -> None:
    """Submit a manifest and print the result for each object."""
    from app.orchestration.manifests.schemas import without_schemas

    text = without_schemas(read_text(file))
    run_path, rejected = server.run_path(announce=False), False
    accepted = submit(server, run_path, {"type": "submit-manifest", "manifest": text})
    print_position(accepted)
    for outcome in _outcomes(server, f"{run_path}/manifests/{accepted['seq']}"):
        warn(one_line(outcome["sentence"]))
        rejected = rejected or outcome.get("did") == "refused"
    result = wait_for_result(server, run_path, accepted)
    status = report_result(result)
    sys.exit(NEGATIVE_STATUS if rejected or result["status"] == "failed" else status)


def _outcomes(server: Server, path: str) -> Iterator[dict[str, Any]]:
    """Yield each object's outcome in manifest order, then a summary unless all of them took effect."""
    reported, progress_s = 0, time.monotonic()
    while True:
        state = server.request("GET", path)
        for outcome in state["objects"][reported:]:
            if outcome["number"] != reported + 1 or outcome["did"] == "waiting":
                break
            reported, progress_s = reported + 1, time.monotonic()
            yield outcome
        if state["state"] != "going" or time.monotonic() - progress_s > STALL_TIMEOUT_S:
            if state["state"] != "done" or state["idle"]:
                yield {"sentence": sentence(state["sentence"])}
            return
        time.sleep(POLL_S)
