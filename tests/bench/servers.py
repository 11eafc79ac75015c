"""Servers for benchmarks."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.server import ROOT, ServerProcess


@contextmanager
def idle_server(checkout: Path = ROOT) -> Iterator[ServerProcess]:
    """Start a server and pause its default run."""
    with tempfile.TemporaryDirectory() as folder:
        server = ServerProcess(Path(folder), checkout=checkout)
        server.start()
        try:
            server.set_playback(server.request("GET", "/api/v1/runs")["default"], playing=False)
            yield server
        finally:
            server.kill()
