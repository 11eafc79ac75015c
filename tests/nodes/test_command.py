"""`synod test` with real processes: verdicts, errors, files and cleanup."""

import json
import shlex
import signal
import subprocess
import sys
from pathlib import Path

import psutil
import pytest

from app import ROOT
from app.experiments.node_search import ProgramShrinker
from app.nodes.harness.crash_log import CrashLog
from tests.nodes.scripted import arguments, run_test, synod
from tests.patience import PATIENCE_S, eventually

PARTITIONED = "-w broadcast --node-count 3 --time-limit 3 --rate 10 --nemesis partition"


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("behaviour", "code", "words"),
    [
        ("not-json", "not-json", "debug: hello"),
        ("not-a-message", "not-a-message", "`src`"),
        ("too-deep", "too-deep", "100 levels"),
        ("unknown-source", "unknown-source", '"src": "me"'),
        ("unknown-destination", "unknown-destination", "n99"),
        ("wrong-init", "wrong-setup-response", "init_ok"),
        ("rejects-init", "setup-rejected", 'init: "no handler"'),
        ("no-reply-id", "wrong-reply-id", "in_reply_to"),
        ("wrong-type", "wrong-response", 'Expected "echo_ok"'),
        ("missing-field", "wrong-response", "required field `echo`"),
        ("error-without-code", "wrong-response", "`code`"),
        ("exits", "exited", "status 1\nhandling Message 1\nout of ideas"),
        ("long-line", "line-too-long", "4,000,000"),
        ("floods", "too-much-output", "10,000"),
        ("after-idle", "after-idle", "{}"),
        ("wrong-wake-time", "wrong-control", "1.5"),
    ],
)
def test_a_program_that_breaks_the_protocol_is_explained(behaviour, code, words):
    status, report = run_test(behaviour)
    assert (status, report["verdict"], report["code"]) == (2, "error", f"program-{code}")
    assert "n0" in report["reason"]
    assert words in report["reason"]


@pytest.mark.parametrize(("behaviour", "code"), [("not-json", "not-json"), ("exits", "exited")])
def test_a_plain_program_gets_the_same_errors(behaviour, code):
    assert run_test(behaviour, f"--real-time --time-limit {PATIENCE_S}")[1]["code"] == f"program-{code}"


@pytest.mark.parametrize(
    ("behaviour", "options", "codes"),
    [
        ("no-flush", "--program-timeout 0.2", ["no-response"]),
        # On a busy machine, the process may not even start within the timeout.
        ("no-newline", "--program-timeout 1", ["no-newline", "no-response"]),
        ("hangs", "--program-timeout 1", ["hung", "no-response"]),
        ("hangs", "--real-time --time-limit 0.1 --rate 100", ["silent"]),
    ],
)
def test_a_silent_program_is_explained(behaviour, options, codes, monkeypatch):
    # Synod does not blame a program for its silence if Synod itself has lagged.
    monkeypatch.setattr("app.nodes.harness.driver.STALLED_S_MAX", PATIENCE_S)
    status, report = run_test(behaviour, options)
    assert status == 2
    assert report["code"].removeprefix("program-") in codes


@pytest.mark.parametrize(
    ("content", "mode", "words"),
    [
        (None, 0, "no such file"),
        (b"#!/bin/sh\n", 0o644, "chmod +x"),
        (b"print(1)\n", 0o755, "must begin with a line such as"),
        (b"\xef\xbb\xbf#!/bin/sh\n", 0o755, "byte order mark"),
        (b"#!/no/such/python\n", 0o755, "interpreter does not exist"),
        (b"#!/bin/sh\r\n", 0o755, "CRLF"),
        (b"#!/usr/bin/env sh\r\n", 0o755, "CRLF"),
    ],
)
def test_a_program_that_cannot_start_is_explained(content, mode, words):
    if content is not None:
        Path("node").write_bytes(content)
        Path("node").chmod(mode)
    result = synod("test", "-w", "echo", "--bin", "./node")
    assert (result.exit_code, result.stdout) == (2, "")
    assert words in result.stderr
    assert not Path("synod-results").exists()


@pytest.mark.parametrize(
    "options",
    [
        "--concurrency 0",
        "--concurrency 2x",
        "--availability 1.5",
        "--availability nan",
        "--nemesis clock",
        "--consistency-models causal",
        "--node-count 51",
        "--rate -1",
        "--nodes n1,n1",
        "--nodes c1",
        "--nodes ,",
        "–-nemesis partition",
        "—nemesis partition",
        "−w echo",
        "--seeds 2 --seed 1",
        "--seeds 2 --real-time",
    ],
)
def test_usage_errors_name_the_option(options):
    result = synod("test", "--bin", "true", *options.split())
    assert result.exit_code == 2
    assert options.split()[0] in result.stderr


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("behaviour", "options", "status", "code"),
    [
        ("correct", "--availability total", 0, "workload-valid"),
        ("sometimes-refuses", "--availability 0.5", 0, "workload-valid"),
        ("sometimes-refuses", "--availability total", 1, "availability-too-low"),
        ("refuses", "", 3, "workload-no-success"),
        ("correct", "--rate 0", 3, "workload-no-success"),
        ("correct", PARTITIONED, 1, "workload-invalid"),
    ],
)
def test_exit_status(behaviour, options, status, code):
    found, report = run_test(behaviour, options)
    assert (found, report["code"]) == (status, code)


@pytest.mark.slow
@pytest.mark.parametrize(("behaviour", "status", "seeds"), [("correct", 0, [5, 6, 7]), ("refuses", 3, [5])])
def test_test_count_repeats_until_a_test_is_not_valid(behaviour, status, seeds):
    result = synod(*arguments(behaviour, "--test-count 3 --seed 5 --json"))
    assert result.exit_code == status
    assert [json.loads(line)["seed"] for line in result.stdout.splitlines()] == seeds


@pytest.mark.slow
@pytest.mark.parametrize(
    ("behaviour", "anomalies"),
    [("correct", set()), ("truncates", {"unseen"}), ("rereads", {"nonmonotonic-poll"})],
)
def test_final_polls_read_every_log_to_its_end_and_then_stop(behaviour, anomalies):
    _, report = run_test(behaviour, "-w kafka --rate 100")
    assert {anomaly["name"] for anomaly in report["anomalies"]} == anomalies
    assert report["operations"]["count"] < 150


@pytest.mark.slow
def test_statistics():
    _, report = run_test("correct", "-w broadcast --node-count 3 --rate 100 --latency 50")
    broadcasts, count = report["operations"]["by_function"]["broadcast"]["ok"], report["operations"]["count"]
    assert 80 < count < 120
    assert report["availability"] == 1
    assert report["messages"] == {
        "servers": 2 * broadcasts,
        "clients": 2 * count,
        "per_operation": round(2 * broadcasts / count, 2),
    }
    assert report["latency_ms"]["max"] < 0.01
    assert 25 < report["stable_latency_ms"]["max"] <= 50.5


def test_nondeterminism_shows_the_first_differing_message():
    result = synod(*arguments("nondeterministic"))
    assert result.exit_code == 2
    assert 'The first difference, after n0 received {"echo":"Message 1"' in result.stdout
    assert result.stdout.count('"pid": ') == 2


@pytest.mark.slow
def test_the_same_seed_gives_the_same_run():
    texts = [
        Path(run_test("correct", f"{PARTITIONED} --seed {seed}")[1]["run_file"]).read_text()
        for seed in (1, 1, 2)
    ]
    first, second, other = (json.loads(text)["digests"] for text in texts)
    assert first == second != other
    assert "scripted_node" not in texts[0]
    assert sys.executable not in texts[0]


@pytest.mark.slow
def test_the_folder_has_the_logs_and_a_history_for_synod_check():
    run_test("correct", "--output echo")
    assert "handling Message 1" in Path("echo/n0.log").read_text()
    run_test("correct", f"{PARTITIONED} --output broadcast")
    result = synod("check", "broadcast/history.jsonl", "--model", "set")
    assert result.exit_code == 1
    assert "lost" in result.stdout


@pytest.mark.slow
def test_a_search_shrinks_a_failure_and_prints_a_command_that_reproduces_it():
    status, report = run_test("correct", f"{PARTITIONED} --seeds 3 --workers 1")
    assert status == 1
    assert [step["command"]["type"] for step in report["steps"]] == ["partition", "invoke-operation"]
    again = synod(*shlex.split(report["reproduce"])[1:])
    assert again.exit_code == 1
    assert report["anomalies"][0]["description"] in again.stdout


@pytest.mark.slow
def test_ctrl_c_ends_the_shrinking_and_keeps_the_shortest_schedule_so_far(monkeypatch):
    outcome = ProgramShrinker.outcome

    def interrupted(shrinker, steps, until_us):
        if len(shrinker.best.steps) < len(shrinker._finding.steps):
            raise KeyboardInterrupt
        return outcome(shrinker, steps, until_us)

    monkeypatch.setattr(ProgramShrinker, "outcome", interrupted)
    status, report = run_test("correct", f"{PARTITIONED} --seeds 3 --workers 1")
    assert status == 1
    assert 2 < len(report["steps"]) < report["search"]["steps"]
    assert synod(*shlex.split(report["reproduce"])[1:]).exit_code == 1


def test_a_search_rejects_a_plain_program():
    command = shlex.join([sys.executable, *arguments("correct")[-3:]])
    result = synod("test", "--seeds", "2", "--bin", "sh", "--", "-c", f"unset SYNOD_SEED; {command}")
    assert result.exit_code == 2
    assert "needs a deterministic program" in result.stderr


def is_gone(pid):
    try:
        return psutil.Process(pid).status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


@pytest.mark.slow
@pytest.mark.parametrize("ending", [None, signal.SIGTERM, signal.SIGKILL])
def test_no_process_is_left_behind(ending):
    options = f"--log-stderr --real-time --time-limit {PATIENCE_S if ending else 0.1}"
    command = [sys.executable, str(ROOT / "synod.py"), *arguments("has-children", options)]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as process:
        pids = [int(pid) for pid in next(line for line in process.stderr if "pids" in line).split()[-3:]]
        if ending:
            process.send_signal(ending)
        process.communicate()
    eventually(lambda: all(map(is_gone, pids)), "the node and its children have exited")


@pytest.mark.parametrize("frames", [0, 11, 12, 5_000])
@pytest.mark.parametrize(
    "cause", ["panic: nil map", "fatal error: deadlock", "thread 'main' panicked at a.rs:1:", "TypeError: x"]
)
def test_the_cause_of_a_crash_is_shown_once(cause, frames):
    log = CrashLog()
    for line in ["Error: an earlier one", *["working"] * 50, cause, *["  frame"] * frames]:
        log.add(line)
    assert [line for line in log.lines() if ":" in line] == [cause]
    assert len(log.lines()) <= 21
