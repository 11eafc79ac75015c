"""Measure the time from a new clone with empty caches to the first page, with `uv run synod` and with `make run`."""

from __future__ import annotations

import os
import subprocess
import sys
import time
import urllib.request
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from tests.bench.measure import Row
from tests.support.server import ROOT, ServerProcess

ROUNDS = 3
COMMANDS = ("make", "run"), (str(ROOT / ".build/uv/bin/uv"), "run", "synod")


def first_page_s(command: tuple[str, ...], repository: Path = ROOT) -> float:
    """Clone the last commit, and return the wall time until the command serves the dashboard."""
    with TemporaryDirectory() as temporary:
        folder, python = Path(temporary), os.path.realpath(sys.executable)
        subprocess.run(["git", "clone", "--quiet", repository, folder / "synod"], check=True)
        caches = {name: str(folder / name) for name in ("UV_CACHE_DIR", "PIP_CACHE_DIR", "npm_config_cache")}
        variables = {"PYTHON": python, "UV_PYTHON": python, "PYTHONDONTWRITEBYTECODE": "", "MAKEFLAGS": ""}
        server = ServerProcess(folder, caches | variables, command, folder / "synod")
        started_s = time.perf_counter()
        try:
            server.start()
            urllib.request.urlopen(server.url).close()
            return time.perf_counter() - started_s
        finally:
            server.kill()


def run() -> list[Row]:
    rounds = [[first_page_s(command) for command in COMMANDS] for _ in range(ROUNDS)]
    make_s, uv_s = map(median, zip(*rounds, strict=True))
    return [
        Row("first_start", "make run", make_s, "s"),
        Row("first_start", "uv run synod", uv_s, "s", uv_s / make_s, "make run (lower is better)"),
        Row("first_start", "load average, five minutes", os.getloadavg()[1], "processes"),
    ]
