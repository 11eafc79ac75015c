"""The files of `shared/cases/files`: regression cases that were once misread or rejected."""

from __future__ import annotations

import json
import shlex
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import Result

from app import create_app
from tests.support.server import ServerProcess
from tests.web.conftest import settings

# file -> (command, exit status, expected output). {server} is replaced by the test server.
CASES: dict[str, tuple[str, int, str]] = {
    "history-independent.jsonl": ("check {} --model cas-register --init null", 0, "valid"),
    "verdicts-bom/h.jsonl": ("check {} --model cas-register", 0, "valid"),
    "pods-gpu-spec.csv": ("simulate datacenter --trace nodes.csv {} --until 5s", 0, "violations  0"),
    "pods-10001.csv": ("runs replay-trace nodes.csv {} {server}", 2, "10,001 pods, and a run replays at most 10,000"),
    "pod-memory-129e6.yaml": ("apply {} {server}", 0, '"seq"'),
    "history-empty.jsonl": ("check {} --model cas-register", 2, "no client operations"),
    "scenario-escaped-emoji.yaml": ("runs new {} {server}", 0, '"run"'),
    "deployment-from-kubectl-get.yaml": ("apply {} {server}", 0, '"seq"'),
    "manifest-trailing-dashes.yaml": ("apply {} {server}", 0, '"seq"'),
    "manifest-helm-template-output.yaml": ("apply {} {server}", 0, '"seq"'),
    "manifest-utf16.yaml": ("apply {} {server}", 0, '"seq"'),
    "commands-bom.jsonl": ("simulate classroom --until 8s --commands {}", 0, "violations  0"),
    "manifest-tab-indented.json": ("apply {} {server}", 0, '"seq"'),
    "profile-tab-indented.json": ("compare --profile default --profile {} --until 5s", 0, "pods placed"),
    "manifest-tabs-between.yaml": ("apply {} {server}", 0, '"seq"'),
    "manifest-merge-key.yaml": ("apply {} {server}", 0, '"seq"'),
    "commands-yaml-manifest.jsonl": ("simulate classroom --until 8s --commands {}", 0, "violations  0"),
    "pods-semicolons.csv": ("runs replay-trace nodes.csv {} {server}", 0, '"pods": 2'),
    "pods-sep-line.csv": ("runs replay-trace nodes.csv {} {server}", 0, '"pods": 2'),
    "pods-empty-rows.csv": ("runs replay-trace nodes.csv {} {server}", 0, '"pods": 2'),
    "history.edn": ("check {} --model cas-register --init null", 0, "valid"),
    "manifest-nbsp.yaml": ("apply {} {server}", 2, "Line 11: invalid YAML: it contains no-break spaces"),
    "manifest-fence.yaml": ("apply {} {server}", 0, '"seq"'),
    "manifest-helm-source.yaml": ("apply {} {server}", 2, "Line 11: invalid YAML: this is a template"),
}  # fmt: skip


OTHER_PODS = ("pod-memory-129e6.yaml", "manifest-tab-indented.json")
"""These define a different pod under the same name as the other files, so each needs its own run."""


@pytest.fixture(scope="module")
def synod(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Callable[[str], Result]]:
    """Yield a function that runs a command line: `synod("check h.jsonl")`."""
    server = ServerProcess(tmp_path_factory.mktemp("server"))
    server.start()
    app = create_app(settings(tmp_path_factory.mktemp("cli")))

    def run(command: str) -> Result:
        words = shlex.split(command.replace("{server}", f"--server {server.url}"))
        result = app.test_cli_runner().invoke(args=words)
        # A trace of 10,000 pods would otherwise keep playing during the remaining tests.
        if "--server" in words:
            server.pause_all()
        return result

    yield run
    app.extensions["synod"].stop()
    server.stop()


@pytest.fixture
def files(shared_dir: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    folder = shared_dir / "cases" / "files"
    monkeypatch.chdir(folder)
    return folder


@pytest.mark.sweep
@pytest.mark.parametrize("file", CASES)
def test_file_is_accepted_or_its_problem_is_named(synod: Any, files: Path, tmp_path: Path, file: str) -> None:
    command, status, message = CASES[file]
    path = files / file
    if file == "pods-10001.csv":
        path = tmp_path / file
        heading = "name,cpu_milli,memory_mib,num_gpu,gpu_milli,creation_time,deletion_time,scheduled_time"
        path.write_text("\n".join([heading, *(f"p{n},1,1,0,0,{n},{n + 60},{n}" for n in range(10_001))]))
    if file in OTHER_PODS:
        command += f" --run {json.loads(synod('runs new classroom {server}').output)['run']}"
    result = synod(command.replace("{}", shlex.quote(str(path))))
    assert (result.exit_code, message in result.output) == (status, True), result.output


@pytest.mark.inventory
def test_every_listed_file_has_a_case(files: Path) -> None:
    listed = json.loads((files / "index.json").read_text())
    assert {row["file"].split(" ")[0] for row in listed} == set(CASES)


@pytest.mark.slow
def test_opens_all_runs_of_another_database(synod: Any, shared_dir: Path, tmp_path: Path) -> None:
    """The database was recorded by the first release, and is compressed as it would be for sharing."""
    result = synod(f"runs open {shared_dir / 'compat' / '1' / 'synod.sqlite.gz'} {{server}}")
    assert result.exit_code == 0, result.output
    assert result.output.count('"identical"') == 5
    broken = tmp_path / "broken.sqlite"
    broken.write_bytes(b"SQLite format 3\0 and nothing more")
    result = synod(f"runs open {broken} {{server}}")
    assert (result.exit_code, "is not a database that Synod can read" in result.output) == (2, True), (
        result.output
    )
