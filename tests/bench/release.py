"""Servers for benchmarks that compare this checkout with a release."""

from __future__ import annotations

import subprocess
import tempfile
from contextlib import ExitStack
from pathlib import Path

from tests.browser.rig import ROOT, ServerProcess

RELEASE = "cd48150"


def released_checkout(stack: ExitStack) -> Path | None:
    """Unpack the release into a temporary directory. Return None if the Git history lacks it."""
    archive = subprocess.run(["git", "archive", RELEASE], cwd=ROOT, capture_output=True)
    if archive.returncode:
        return None
    release = Path(stack.enter_context(tempfile.TemporaryDirectory()))
    subprocess.run(["tar", "-x", "-C", release], input=archive.stdout, check=True)
    return release


def idle_server(stack: ExitStack, checkout: Path) -> ServerProcess:
    """Start a server and pause its default run."""
    server = ServerProcess(Path(stack.enter_context(tempfile.TemporaryDirectory())), checkout=checkout)
    server.start()
    stack.callback(server.kill)
    server.set_playback(server.request("GET", "/api/v1/runs")["default"], playing=False)
    return server
