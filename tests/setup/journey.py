"""Start a clone as the README says, kill the leader, ask What if, and compare a digest with Linux's.

Usage: `uv run python -m tests.setup.journey FILE`, where FILE has the output of `synod simulate classroom --seed 7 --json`
on Linux. The GitHub workflow runs this on each system, and `make test-windows` under Wine.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from app.environment import builds
from tests.patience import PATIENCE_S, eventually
from tests.support.server import ROOT, ServerProcess


@contextmanager
def serving(folder: Path) -> Iterator[ServerProcess]:
    server = ServerProcess(folder, {"SYNOD_LANG": "en"}, (os.environ["UV"], "run", "synod"))
    server.log.write_bytes(b"")
    server.spawn()
    try:
        server.wait_ready()
        eventually(lambda: server.url in server.log_tail(), "the URL is printed")
        yield server
    finally:
        print(server.log_tail(), flush=True)
        server.kill()


def get(server: ServerProcess, path: str) -> str:
    with urllib.request.urlopen(server.url + path, timeout=PATIENCE_S) as response:
        return response.read().decode()


def synod(server: ServerProcess, line: str) -> Any:
    """Run a command outside the clone, as in an activated environment, and return its JSON output, if any."""
    print(f"$ synod {line}", flush=True)
    variables = server.environment() | {"SYNOD_SERVER": server.url}
    command = [str(shutil.which("synod")), *line.split()]
    output = subprocess.check_output(command, cwd=server.folder, env=variables)
    return json.loads(output) if "--json" in command else None


def check_builds(server: ServerProcess) -> None:
    scripts = re.findall(r'<script[^>]* src="\.([^"]+)"', get(server, "/"))
    assert scripts
    assert all(get(server, script) for script in scripts)
    for step in builds.BACKGROUND:
        eventually((ROOT / step.output / builds.STAMP).exists, f"the step {step.name} is done")
    assert "Getting started" in get(server, "/manual/")


def check_failover(server: ServerProcess) -> None:
    run = server.create_run(scenario="classroom", seed=7)

    def leader() -> str:
        server.play_for(run, 15)
        elections = server.request("GET", f"/api/v1/runs/{run}/entries?type=leader-elected")["entries"]
        return elections[-1]["node"]

    killed = leader()
    synod(server, f"node kill {killed} --run {run}")
    assert leader() != killed
    remedies = synod(server, f"runs repeat {run} --suggest --json")
    assert remedies["rows"], remedies
    assert all(row["done"] and not row["error"] for row in remedies["rows"]), remedies
    print(remedies["figure"], remedies["mean"], flush=True)
    synod(server, f"runs export {run} --html run.html")
    assert (server.folder / "run.html").stat().st_size


def main(linux_digest: str) -> None:
    with TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        with serving(Path(folder)) as server:
            check_builds(server)
            check_failover(server)
            assert synod(server, "simulate classroom --seed 7 --json")["digest"] == linux_digest
            assert "Warning" not in server.log_tail()
        with serving(Path(folder)) as server:
            assert server.log_tail() == f"Synod: {server.url}", "a second start prints only the URL"
    print(
        f"The journey passed on {sys.platform} with Python {sys.version.split()[0]}. Digest: {linux_digest}"
    )


if __name__ == "__main__":
    main(json.loads(Path(sys.argv[1]).read_bytes())["digest"])
