"""Run the node programs in `programs/` with `synod test`."""

from __future__ import annotations

import json
import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

from click.testing import CliRunner

from app.cli.groups import root
from app.cli.nodes.init import GO_MODULE, LIBRARIES
from app.environment.builds import node_and_npm
from tests.support.required import NODE_PROGRAMS, require_unix

PROGRAMS = Path(__file__).parent / "programs"
RAFT = (
    "-w lin-kv --node-count 3 --time-limit 5 --rate 30 --concurrency 4n --latency 40"
    " --nemesis partition,kill --nemesis-interval 2"
)
GO_BIN = Path(__file__).parents[2] / ".build" / "go-bin"


def install(folder: Path) -> Path:
    """Copy the libraries and the programs into one folder, as a user would have them."""
    for source in (LIBRARIES, PROGRAMS):
        shutil.copytree(source, folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(LIBRARIES / "synod_node.go", folder / "go")
    (folder / "go" / "go.mod").write_text(GO_MODULE)
    return folder


def path_with_go() -> str | None:
    """Return a PATH whose Go can build for WASI, or None. `.ci/go.sh` may have installed one."""
    path = os.pathsep.join([str(GO_BIN), os.environ["PATH"]])
    go = shutil.which("go", path=path)
    return (
        path
        if go and b"wasip1" in subprocess.run([go, "tool", "dist", "list"], capture_output=True).stdout
        else None
    )


def node_js() -> str:
    """Return the Node.js that builds the front end."""
    return node_and_npm()[0]


def command(folder: Path, program: str) -> list[str]:
    """Return the command line for a file name and its arguments. Python starts faster without its packages."""
    name, *arguments = program.split()
    interpreter = {".py": [sys.executable, "-S"], ".cjs": [node_js()]}.get(Path(name).suffix, [])
    return [*interpreter, str(folder / name), *arguments]


def synod_test(folder: Path, program: str, options: str) -> tuple[int, dict]:
    """Return the exit status and the report of a test."""
    require_unix(NODE_PROGRAMS)
    interpreter, *arguments = command(folder, program)
    common = ["--json", "--output", str(folder / "results"), "--program-timeout", "300", "--bin", interpreter]
    result = CliRunner().invoke(root(), ["test", *shlex.split(options), *common, "--", *arguments])
    assert result.stdout, f"{result.output}{result.exception!r}"
    return result.exit_code, json.loads(result.stdout)
