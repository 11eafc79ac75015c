"""Acceptance test with the real kubectl and the official Python client.

The commands are in `shared/kubectl/acceptance.sh`.
"""

import json
import os
import re
import subprocess
import sys
import urllib.request
from pathlib import Path

import pytest

from tests.api_schema import VIOLATION
from tests.patience import PATIENCE_S
from tests.support.server import ServerProcess

ROOT = Path(__file__).parents[2]


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    command = (sys.executable, "-m", "tests.support.checked_server")
    server = ServerProcess(tmp_path_factory.mktemp("kubernetes"), {"SYNOD_SCENARIO": "datacenter"}, command)
    server.start()
    yield server
    server.stop()
    assert not {line for line in server.log.read_text().splitlines() if line.startswith(VIOLATION)}


@pytest.fixture(scope="module")
def python(tmp_path_factory):
    """Create an interpreter with the newer official client, which validates responses more strictly."""
    folder = tmp_path_factory.mktemp("client") / "venv"
    for command in (
        [".ci/uv.sh", "venv", "--quiet", folder],
        [".ci/install.sh", folder, ".ci/requirements-client.txt"],
    ):
        subprocess.run(command, cwd=ROOT, check=True, timeout=PATIENCE_S)
    return folder / "bin" / "python"


@pytest.mark.slow
def test_kubectl_and_python_client_pass_the_acceptance_script(server, python, shared_dir):
    with urllib.request.urlopen(f"{server.url}/api/v1/runs", timeout=PATIENCE_S) as answer:
        run = json.load(answer)["default"]
    settings = {
        "KUBECTL": str(Path(sys.executable).with_name("kubectl")),
        "PYTHON": str(python),
        "WITH_EXEC": "1",
        "WITH_STRICT": "1",
        # Generous timeouts that only catch a hang, since the machine may be busy.
        "T": "120",
        "ROLLOUT_MAX": "120",
    }
    process = subprocess.run(
        ["bash", str(shared_dir / "kubectl" / "acceptance.sh"), f"{server.url}/k8s/{run}"],
        env={**os.environ, **settings}, capture_output=True, text=True,
    )  # fmt: skip
    summary = process.stdout.splitlines()[-1]
    output = process.stdout + process.stderr + server.log_tail()
    assert re.fullmatch(r"[1-9]\d* passed, 0 failed, 0 skipped", summary), output
