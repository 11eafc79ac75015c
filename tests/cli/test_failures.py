"""A command that cannot finish exits with status 4, which no verdict uses, and explains why in one line."""

from __future__ import annotations

import errno
import json
import os
import re
import shlex
import sqlite3
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result
from flask import Flask

from app import ROOT, create_app
from app.checking import linearizability
from app.cli.conformance import runner as conformance_runner
from app.cli.groups import load, root
from app.cli.tree import GROUP, walk
from app.environment.config import Settings
from app.experiments.workers.client import Worker
from app.history import database as database_module
from app.history.archive import Archive
from app.history.database import Database
from app.vocabulary.base import Refused
from app.world.host import Host
from tests.cli.serving import serving
from tests.history.conftest import Recording

Cli = Callable[..., Result]
FAILED = 4
NODE = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}}
FILES = {
    "cluster.json": NODE | {"status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}}},
    "history.jsonl": {"process": 0, "type": "invoke", "f": "read", "value": None},
    "cases.json": {
        "cases": [
            {
                "id": "one",
                "plugin": "NodeName",
                "extension_point": "filter",
                "nodes": [NODE],
                "pod": {"spec": {}},
                "expected": {"fits": True},
            }
        ]
    },
}
TEST = "test -w echo --bin node.py --time-limit 1"
SEARCH = "search --seeds 2 --workers 1"
needs_posix = pytest.mark.skipif(
    os.name == "nt" or not os.path.exists("/dev/full"), reason="needs Unix with /dev/full"
)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a directory with the inputs of the commands, and a database with the run `r1`."""
    folder = tmp_path_factory.mktemp("failures")
    for name, content in FILES.items():
        (folder / name).write_text(json.dumps(content) + "\n")
    assert CliRunner().invoke(root(), ["init", str(folder)]).exit_code == 0
    database = Database(f"sqlite:///{folder / 'synod.db'}")
    database.upgrade()
    recording = Recording(Archive(database, 1 << 40))
    recording.advance(2_000_000)
    recording.flush()
    database.dispose()
    return folder


@pytest.fixture(scope="module")
def app(folder: Path) -> Flask:
    return create_app(Settings(database_url=f"sqlite:///{folder / 'synod.db'}"))


@pytest.fixture(params=["synod", "flask"])
def cli(request: pytest.FixtureRequest, app: Flask, folder: Path, monkeypatch: pytest.MonkeyPatch) -> Cli:
    monkeypatch.chdir(folder)
    monkeypatch.setattr(tempfile, "tempdir", str(folder))
    monkeypatch.setenv("SYNOD_DATABASE_URL", f"sqlite:///{folder / 'synod.db'}")
    if request.param == "flask":
        return lambda line, **options: app.test_cli_runner().invoke(args=shlex.split(line), **options)
    return lambda line, **options: CliRunner().invoke(root(), line, **options)


def raising(error: BaseException) -> Callable[..., Any]:
    def fail(*_: Any, **__: Any) -> None:
        raise error.with_traceback(None)  # Otherwise its traceback grows with every call.

    return fail


@pytest.fixture
def simulation_bug(monkeypatch: pytest.MonkeyPatch) -> None:
    run_instant = Host.run_instant

    def fail_after_the_start(host: Host) -> None:
        if host.now_us > 0:
            raise KeyError("bug")
        run_instant(host)

    monkeypatch.setattr(Host, "run_instant", fail_after_the_start)


def assert_failure(result: Result, message: str, lines: int = 1) -> None:
    assert result.exit_code == FAILED, result.output
    assert message in result.stderr
    assert len(result.stderr.splitlines()) == lines, result.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    ("error", "message"),
    [
        (KeyError("bug"), "Internal error: KeyError: 'bug' (traceback in "),
        (MemoryError(), "The command ran out of memory."),
        (OSError(errno.ENOSPC, "No space left"), "The command could not finish (No space left)."),
    ],
)
def test_every_command_reports_an_unexpected_exception(
    error: Exception, message: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any
) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    for path in (path for path, source in walk() if source != GROUP):
        command = load(path)
        monkeypatch.setattr(command, "callback", raising(error))
        monkeypatch.setattr(command, "local", False)  # Skip reading the settings.
        with command.make_context(path, [], resilient_parsing=True) as ctx, pytest.raises(SystemExit) as end:
            command.invoke(ctx)
        [line] = capsys.readouterr().err.splitlines()
        assert (path, end.value.code, line.startswith(message)) == (path, FAILED, True), line


@pytest.mark.parametrize(
    "line",
    [
        "compare-protocols --seconds 1",
        "predict cluster.json --drain n",
        "pod explain web --scenario classroom",
        "lesson check a-vote",
        f"challenge score {shlex.quote(str(ROOT / 'tests/challenges/data/attempt-b5.synod'))}",
        pytest.param(TEST, marks=needs_posix),
    ],
)
@pytest.mark.usefixtures("simulation_bug")
def test_exception_in_the_simulation(cli: Cli, line: str) -> None:
    result = cli(line)
    assert_failure(result, "Internal error: KeyError: 'bug'")
    assert result.stdout == ""
    [traceback] = re.findall(r"traceback in (.*)\)", result.stderr)
    assert "in fail" in Path(traceback).read_text()


@pytest.mark.usefixtures("simulation_bug")
@pytest.mark.parametrize("line", ["runs verify r1", "runs verify r1 --json"])
def test_exception_in_a_replay_is_not_a_difference(cli: Cli, line: str) -> None:
    result = cli(line)
    assert (result.exit_code, result.output) == (FAILED, "Internal error: KeyError: 'bug'.\n")


@pytest.mark.usefixtures("simulation_bug")
def test_simulate_prints_the_traceback(cli: Cli) -> None:
    result = cli("simulate classroom")
    assert (result.exit_code, result.stdout) == (FAILED, "")
    assert "KeyError: 'bug'" in result.stderr


def test_lack_of_memory_is_not_a_finding(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Host, "run_instant", raising(MemoryError()))
    assert_failure(cli("search --seed 1"), "out of memory")


@pytest.mark.parametrize(
    ("line", "module", "function"),
    [
        ("check history.jsonl --model register", linearizability, "check"),
        ("conformance cases.json", conformance_runner, "check"),
    ],
)
def test_exception_in_a_checker(
    cli: Cli, line: str, module: Any, function: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(module, function, raising(KeyError("bug")))
    assert_failure(cli(line), "KeyError: 'bug'")


@pytest.fixture
def dying_workers(monkeypatch: pytest.MonkeyPatch) -> None:
    start = Worker._ensure_process

    def start_and_kill(worker: Worker) -> subprocess.Popen[bytes]:
        process = start(worker)
        process.kill()
        return process

    monkeypatch.setattr(Worker, "_ensure_process", start_and_kill)
    # Where processes start slowly, a progress line would precede the error.
    monkeypatch.setattr("app.experiments.search.campaign.REPORT_INTERVAL_S", float("inf"))


@pytest.mark.sweep
@pytest.mark.usefixtures("dying_workers")
@pytest.mark.parametrize(
    "line",
    [
        "search-all --bug ignores-accepted-values --dry-run --workers 1",
        "compare --profile default --profile binpack",
        pytest.param(f"{TEST} --seeds 2 --workers 1", marks=needs_posix),
    ],
)
def test_lost_worker(cli: Cli, line: str) -> None:
    assert_failure(cli(line), "A worker failed: the worker process died.")


@pytest.mark.usefixtures("dying_workers")
@pytest.mark.parametrize(
    ("language", "message"), [("en", "died.\nResume with: "), ("zh", "。\n继续执行请运行：")]
)
def test_failed_search_prints_its_resume_command(cli: Cli, language: str, message: str) -> None:
    result = cli(f"{SEARCH} --database sqlite:///other.db", env={"SYNOD_LANG": language})
    assert_failure(result, message, lines=2)
    assert result.stderr.endswith(" search --scenario search --database sqlite:///other.db --resume\n")


def test_search_gives_up_on_a_lost_database(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    other = sqlite3.connect("lost.db")
    monkeypatch.setattr(database_module, "REQUEST_RETRY_S", 0)
    monkeypatch.setattr(database_module, "THREADED_LOCK_TIMEOUT_S", 0)
    monkeypatch.setattr(
        "app.experiments.search.campaign.Campaign.run", lambda *_: other.execute("BEGIN EXCLUSIVE")
    )
    with closing(other):
        result = cli(f"{SEARCH} --database sqlite:///lost.db")
    assert_failure(result, "database is locked", lines=2)
    assert result.stderr.endswith("--resume\n")


@pytest.mark.parametrize(
    "line",
    [
        SEARCH,
        "runs",
        "runs verify r1",
        "runs diff r1 r1",
        "runs export r1 --synod -",
        "class-results",
        "db-upgrade",
    ],
)
def test_unreachable_database(cli: Cli, line: str, closed_address: str) -> None:
    result = cli(f"{line} --database postgresql://me:secret@{closed_address}/synod")
    assert_failure(result, "Check --database.")
    assert "secret" not in result.stderr


@pytest.mark.parametrize("line", ["node kill s1", "apply cluster.json", "runs show", "pod explain web"])
def test_unreachable_server(cli: Cli, line: str, closed_address: str) -> None:
    assert_failure(cli(f"{line} --server http://{closed_address}"), "Start one with 'make run'")


@pytest.fixture(scope="module")
def served(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Any, str]]:
    app = create_app(
        Settings(
            database_url=f"sqlite:///{tmp_path_factory.mktemp('served') / 'synod.db'}", scalability=False
        )
    )
    with serving(app) as url:
        yield app.extensions["synod"], url


@pytest.mark.parametrize(
    "command",
    [
        pytest.param(raising(KeyError("bug")), id="internal error"),
        pytest.param(lambda *_, **__: Refused("run-waits", {"problem": "disk is full"}), id="lost database"),
        pytest.param(lambda *_, **__: Refused("run-failed", {"run": "r1"}), id="failed run"),
    ],
)
def test_failure_in_the_server(
    cli: Cli, served: tuple[Any, str], command: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    synod, url = served
    monkeypatch.setattr(synod.runs, "command", command)
    result = cli(f"node kill s1 --server {url}")
    assert (result.exit_code, result.stdout) == (FAILED, "")


@pytest.mark.parametrize(
    ("line", "method"),
    [
        ("runs export r1 --synod out.synod", "replace"),
        pytest.param(TEST, "open", marks=[needs_posix, pytest.mark.slow]),
    ],
)
def test_full_disk(cli: Cli, line: str, method: str, monkeypatch: pytest.MonkeyPatch) -> None:
    original = getattr(Path, method)

    def fail_for_output(path: Path, *arguments: Any, **options: Any) -> Any:
        if path.name in ("out.synod.part", "report.json"):
            raise OSError(errno.ENOSPC, "No space left on device")
        return original(path, *arguments, **options)

    monkeypatch.setattr(Path, method, fail_for_output)
    result = cli(line)
    assert result.exit_code == FAILED
    assert result.stderr.endswith("No space left on device.\n")


def run_synod(line: str, folder: Path, **options: Any) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, str(ROOT / "synod.py"), *line.split()]
    return subprocess.run(command, cwd=folder, stderr=subprocess.PIPE, text=True, **options)


@pytest.mark.slow
@needs_posix
def test_verdict_that_cannot_be_written(folder: Path) -> None:
    with open("/dev/full", "w") as full:
        result = run_synod("check history.jsonl --model register", folder, stdout=full)
    assert result.returncode == FAILED
    assert result.stderr.endswith("The command could not finish (No space left on device).\n")


def test_closed_pipe(folder: Path) -> None:
    reader, writer = os.pipe()
    os.close(reader)
    with open(writer, "w") as pipe:
        result = run_synod("--version", folder, stdout=pipe)
    assert (result.returncode, result.stderr) == (141, "")
