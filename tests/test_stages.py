"""A `make test` stage leaves no process behind when it finishes, hangs or is interrupted."""

import importlib.util
import json
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.patience import eventually

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="needs /proc")

STAGES = Path(__file__).parent.parent / ".ci" / "stages.py"
# Like the test servers, this process starts its own session. It prints its PID once it is running.
SERVER = "import os, time; os.setsid(); print(os.getpid(), flush=True); time.sleep(3600)"
START_SERVER = f"""
import subprocess, sys
server = subprocess.Popen([sys.executable, "-c", {SERVER!r}], stdout=subprocess.PIPE, text=True)
print("server", server.stdout.readline(), flush=True)
"""


@pytest.fixture
def stages(tmp_path, monkeypatch):
    spec = importlib.util.spec_from_file_location("stages", STAGES)
    module = importlib.util.module_from_spec(spec)
    monkeypatch.setitem(sys.modules, "stages", module)
    spec.loader.exec_module(module)
    module.LOGS = tmp_path
    return module


def server_pid(output):
    (line,) = [line for line in output.splitlines() if line.startswith("server")]
    return int(line.split()[1])


def is_running(pid):
    try:
        return Path(f"/proc/{pid}/cmdline").read_bytes() != b""
    except OSError:
        return False


def test_child_processes_end_with_stage(stages):
    stage = stages.Stage("done", [sys.executable, "-c", START_SERVER])
    assert stages.execute(stage)
    assert not is_running(server_pid(stage.output))


def test_silent_stage_is_killed_with_its_children(stages):
    stage = stages.Stage("still", [sys.executable, "-c", START_SERVER + "server.wait()"], quiet_s=5)
    assert not stages.execute(stage)
    assert not is_running(server_pid(stage.output))
    assert stage.output.endswith("stopped: it had printed nothing for 5 s\n")


def test_failure_stops_only_the_stages_that_need_it(stages):
    failing = stages.Stage("tool", ["false"])
    tolerant = stages.Stage("tolerant", ["false"], waits_for=("tool", "not selected"))
    dependent = stages.Stage("dependent", ["true"], after=("tolerant",))
    stages.Runner([failing, tolerant, dependent]).run()
    assert [stage.outcome for stage in (failing, tolerant, dependent)] == ["FAILED", "FAILED", "not run"]


def test_time_of_every_stage_that_ran_is_recorded_until_the_next_run(stages):
    selected = [stages.Stage("build", ["true"]), stages.Stage("lint", ["false"], after=("build",))]
    stages.Runner(selected).run()
    records = stages.LOGS / stages.STAGE_TIMES
    assert list(map(json.loads, records.read_text().splitlines())) == [
        {"stage": stage.name, "wall_s": round(stage.seconds, 1)} for stage in selected
    ]
    stages.forget(selected)
    assert not records.exists()


def test_make_test_builds_nothing_and_ci_runs_no_stage_twice(stages):
    quick, rest = (stages.select_stages([], targets, None) for targets in ({"test"}, {"check", "test-slow"}))
    assert [stage.name for stage in quick] == ["vitest", "pytest"]
    selections = [
        [word for stage in selected for word in stage.command if word.startswith(("--project", "not wide"))]
        for selected in (quick, rest)
    ]
    assert selections == [
        ["--project=quick", "not wide and not slow"],
        ["--project=slow*", "not wide and slow and not inventory"],
    ]


def test_shards_divide_the_stages_and_stories_between_them(stages):
    whole = stages.select_stages([], {"test-seeds"}, None)
    parts = [stage for shard in stages.SHARDS for stage in stages.in_shard(whole, shard)]
    names = [stage.name for stage in parts if stage.name not in stages.BUILDS]
    assert names == [stage.name for stage in whole if stage.name not in stages.BUILDS]
    ranges = [stage.command[1].split("=")[1].split("-") for stage in parts if "statements" in stage.name]
    seeds = [seed for first, last in ranges for seed in range(int(first), int(last) + 1)]
    assert seeds == list(range(90_000, 91_000))


def test_inventories_start_before_all_other_tests_and_type_checkers(stages):
    selected = stages.select_stages([], {"check", "test-slow"}, None)
    checks = [stage for stage in selected if stage.name not in stages.BUILDS]
    assert [stage.name for stage in checks[:3]] == ["ruff", "format", "inventories"]
    assert str(Path("tests/properties/test_behaviour.py")) in checks[2].command


def test_resumed_run_repeats_builds_then_failed_tests_then_what_has_not_passed(stages):
    def selected():
        tests = stages.Stage("tests", ["false", stages.RESUME_PLUGIN])
        return [
            stages.Stage("mypy", ["true"]),
            stages.Stage("lint", ["false"]),
            stages.Stage("lessons", ["true"]),
            tests,
        ]

    first = selected()
    stages.Runner(first).run()
    first[-1].outcomes.write_text('["a", "passed"]\n["b", "failed"]\n')
    assert [(stage.name, stage.options) for stage in stages.resumed(selected())] == [
        ("lessons", ()),
        ("tests again", ("--only=failed",)),
        ("lint", ()),
        ("tests", ("--only=new",)),
    ]
    assert len(stages.resumed([stages.Stage("mypy", ["true", "--other-selection"])])) == 1
    stages.forget(first)
    assert [stage.name for stage in stages.resumed(selected())] == ["lessons", "mypy", "lint", "tests"]


@pytest.mark.slow
def test_resumed_tests_are_those_that_failed_or_did_not_run(tmp_path):
    def run(*options):
        plugins = ("-p", "xdist", "-n", "1", "-p", "tests.resume", f"--outcomes={tmp_path / 'outcomes'}")
        variables = {"PYTHONPATH": str(STAGES.parents[1]), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        command = [sys.executable, "-m", "pytest", "-rpf", *plugins, *options]
        done = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True)
        return done.returncode == 0, re.findall(
            r"^(?:PASSED|FAILED) \S+::test_(\w)", done.stdout, re.MULTILINE
        )

    module = "def test_a(): pass\ndef test_b(): assert {}\ndef test_c(): pass\n"
    (tmp_path / "test_it.py").write_text(module.format(False))
    assert run("-k", "not test_c") == (False, ["a", "b"])
    assert run("--only=new") == (True, ["c"])
    (tmp_path / "test_it.py").write_text(module.format("True, 'fixed'"))
    assert run("--only=failed") == (True, ["b"])
    assert run("--only=failed") == (True, [])
    assert sorted(run("--shard=1/2")[1] + run("--shard=2/2")[1]) == ["a", "b", "c"]


def test_system_packages_are_not_installed_unasked(tmp_path):
    (tmp_path / "apt-get").write_text("#!/bin/sh\ntouch called")
    (tmp_path / "apt-get").chmod(0o755)
    command, variables = (
        [STAGES.with_name("apt.sh"), "A test", "tool"],
        {"PATH": f"{tmp_path}:{os.environ['PATH']}"},
    )
    done = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True)
    assert "sudo apt install tool" in done.stderr
    assert not (tmp_path / "called").exists()


def test_progress_and_skips_are_read_from_the_output(stages):
    stage = stages.Stage("pytest", [])
    stage.log.write_text(".. [  4%]\n.. [ 12%]\n.")
    assert stages.progress(stage) == "pytest 12%"
    assert stages.skip_reasons("SKIPPED [2] a.py:1: needs Go\nSKIPPED [3] b.py:7: needs Go") == {
        "needs Go": 5
    }


def test_report_ends_with_failed_test_names(stages, capsys):
    """The names must be visible even if only the end of a long output is kept."""
    lines = [
        "tests/runs/test_live.py:12: AssertionError",
        "FAILED tests/runs/test_live.py::test_a - assert 1 == 2",
        "ERROR tests/web/test_edge.py::test_b[x - y]",
        "FAILED tests/browser/test_work.py::test_c",
        " FAIL  src/wire/frame_queue.test.ts > frames that wait > a small one",
        " FAIL  src/wire/frame_queue.test.ts > frames that wait > a small one",
    ]
    failed = stages.Stage("pytest", [], outcome="FAILED", output="\n".join(lines))
    stages.report([stages.Stage("ruff", [], outcome="passed", output=lines[1]), failed], 1.0)
    assert [line for line in capsys.readouterr().out.splitlines() if line.startswith("failed: ")] == [
        "failed: tests/runs/test_live.py::test_a - assert 1 == 2",
        "failed: tests/web/test_edge.py::test_b[x - y]",
        "failed: tests/browser/test_work.py::test_c",
        "failed: src/wire/frame_queue.test.ts > frames that wait > a small one",
        "failed: tests/runs/test_live.py:12: AssertionError",
    ]


@pytest.mark.parametrize("output", ["INTERNALERROR> oops\n3003 passed in 61.20s", "....", ""])
def test_stage_that_died_does_not_look_like_a_pass(stages, capsys, output):
    passed = stages.Stage("inventories", [], outcome="passed", tests={"passed": 5})
    stages.report([passed, stages.Stage("pytest", [], outcome="FAILED", output=output)], 1.0)
    printed = capsys.readouterr().out
    assert "0 failed" not in printed
    assert printed.endswith("FAILED: these stages did not pass: pytest\n")


@pytest.mark.sweep
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM], ids=["Ctrl-C", "kill"])
def test_interrupt_kills_all_processes(tmp_path, number):
    stage = f"stages.Stage('only', [sys.executable, '-c', {START_SERVER + 'server.wait()'!r}])"
    program = f"""
import pathlib, signal, sys
signal.signal(signal.SIGINT, signal.default_int_handler)
sys.path.insert(0, {str(STAGES.parent)!r})
import stages
stages.LOGS = pathlib.Path({str(tmp_path)!r})
stages.all_stages = lambda targets: [{stage}]
sys.argv = ["stages.py"]
sys.exit(stages.main())
"""
    process = subprocess.Popen([sys.executable, "-c", program], stdout=subprocess.PIPE, text=True)
    log = tmp_path / "only.log"
    eventually(lambda: log.exists() and log.read_text().count("\n") > 1, "the stage's server runs")
    server = server_pid(log.read_text())
    assert is_running(server)
    process.send_signal(number)
    assert "stopping" in process.communicate()[0]
    assert process.returncode == 130
    assert not is_running(server)
