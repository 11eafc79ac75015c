"""A test as a live run (`synod test --open`), and its recording on a server that does not have the program."""

import json
import os
import signal
import subprocess
import sys
import threading
import uuid
from pathlib import Path

import pytest

from app import ROOT, create_app
from app.cli.nodes.results import run_file_text
from app.nodes.cluster.settings import Settings
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import Program, TestOptions
from app.server.runs.program_test import LiveTest
from app.vocabulary.ids import SECOND
from tests.cli.serving import serving
from tests.nodes.reporting_raft import Style, run_raft
from tests.nodes.scripted import NODE, arguments, run_test, synod
from tests.patience import PATIENCE_S, eventually
from tests.support.required import runs_node_programs
from tests.web.conftest import settings

API = "/api/v1"


@pytest.fixture
def app(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    app = create_app(settings(tmp_path))
    with serving(app):
        yield app


def open_file(client, text):
    """Open a run file, check that it replays identically, and return the run's path."""
    job = client.post(f"{API}/openings", json={"file": text}).json
    path = f"{API}/openings/{job['opening']}"
    result = eventually(
        lambda: (found := client.get(path).json)["state"] != "running" and found, "the import ends"
    )
    opened = f"{API}/runs/{result['run']}"
    assert result["identical"] or client.post(f"{opened}/verify").json["identical"], result
    return opened


def events(client, path, kind):
    return client.get(f"{path}/entries?type={kind}").json["entries"]


@pytest.mark.slow
@pytest.mark.parametrize("real_time", [False, True])
def test_a_user_kills_restarts_and_pauses_a_live_test(app, real_time):
    service, client, finished = app.extensions["synod"].runs, app.test_client(), threading.Event()
    program = Program((sys.executable, "-S", NODE, "correct"), ".", real_time)
    timeout_us = PATIENCE_S * SECOND
    options = TestOptions(program, Settings("echo", 2, setup_timeout_us=timeout_us), 2, timeout_us, 50_000)
    test = LiveTest(service, options, 1, None, [], finished.set)
    path = f"{API}/runs/{test.run}"

    def submit(kind):
        body = {"id": uuid.uuid4().hex, "command": {"type": kind, "node": "n0"}}
        assert client.post(f"{path}/commands", json=body).status_code < 300

    def wait_for_logs():
        count = len(test.observer.logs.get("n0", ()))
        eventually(lambda: len(test.observer.logs.get("n0", ())) > count, "n0 handles a request")

    client.post(f"{path}/pace", json={"playing": True})
    wait_for_logs()
    for kind in ("pause-node", "resume-node", "kill-node", "restart-node"):
        submit(kind)
    eventually(lambda: len(events(client, path, "program-ready")) == 3, "n0 has restarted")
    assert client.post(f"{path}/pace", json={"playing": False, "speed": 10}).json["speed"] == (
        1 if real_time else 10
    )
    client.post(f"{path}/pace", json={"playing": True})
    wait_for_logs()
    service.call_in_loop(lambda: service.registry.close(test.run))
    assert finished.is_set()
    replayed = open_file(client, client.get(f"{path}/file").text)
    assert events(client, replayed, "test-phase-changed")[-1]["phase"] == "aborted"
    logged = events(client, replayed, "program-logged")[0]
    received = next(
        one for one in events(client, replayed, "program-input") if one["cause"] == logged["cause"]
    )
    assert real_time or logged["text"] == f"handling {json.loads(received['body'])['echo']}"


@runs_node_programs
def test_a_live_deterministic_test_equals_a_local_one(app):
    program, finished = Program((sys.executable, "-S", NODE, "correct"), "."), threading.Event()
    workload = Settings("echo", 3, setup_timeout_us=PATIENCE_S * SECOND)
    options = TestOptions(
        program, workload, 3, SECOND, 50_000, nemeses=("kill", "pause"), nemesis_interval_us=300_000
    )
    service = app.extensions["synod"].runs
    test = LiveTest(service, options, 3, None, [], finished.set)
    service.set_pace(test.run, True, 100.0, None)
    assert finished.wait(PATIENCE_S)
    assert service.stored(test.run).digest == LocalRun(options, 3).finish().digest.hex


@pytest.mark.slow
def test_a_saved_failure_replays_and_exports_without_the_program(app):
    _, report = run_test(
        "correct", "-w broadcast --node-count 3 --time-limit 3 --rate 10 --nemesis partition"
    )
    client = app.test_client()
    path = open_file(client, Path(report["run_file"]).read_text())
    assert client.get(f"{API}/runs").json["runs"][0]["default_name"] == "Broadcast"
    (verdict,) = client.get(f"{path}/verdicts").json["verdicts"]
    assert (verdict["verdict"], verdict["sentence"]) == ("invalid", report["reason"])
    proof = [entry for entry in events(client, path, "operation-ended") if entry["seq"] in verdict["proof"]]
    assert [entry["at_us"] for entry in proof] == [
        one["ended_us"] for one in report["anomalies"][0]["operations"]
    ]
    assert client.get(f"{path}/exports/operations.csv").text.count("\n") == report["operations"]["count"] + 1
    Path("history.edn").write_text(client.get(f"{path}/exports/jepsen.edn").text)
    assert synod("check", "history.edn", "--model", "set").exit_code == 1
    assert client.post(f"{path}/branch", json={"at_seq": 50}).json["error"]["code"] == "run-needs-programs"
    assert client.get(f"{path}/operations").json["error"]["code"] == "run-has-own-checker"


@pytest.mark.slow
def test_saved_state_reports_replay_with_the_same_violation(app):
    run = run_raft(Style(mistake="forgets-term", snapshot_every=5), 0)
    run.driver.close()
    client = app.test_client()
    path = open_file(client, run_file_text(run))
    (verdict,) = client.get(f"{path}/verdicts").json["verdicts"]
    assert (verdict["verdict"], tuple(verdict["proof"])) == ("invalid", run.observer.verdict.entries)
    assert verdict["sentence"].startswith("Terms must never decrease")
    assert events(client, path, "leader-elected")


@pytest.mark.slow
def test_open_prints_the_report_and_exits_with_the_verdict_when_stopped(tmp_path):
    command = [sys.executable, str(ROOT / "synod.py"), *arguments("refuses", "--open --output out")]
    environment = {**os.environ, "BROWSER": "true", "SYNOD_PORT": "0"}
    with subprocess.Popen(
        command, cwd=tmp_path, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        output = ""
        while not ("Ctrl-C" in output and "Synod: http" in output) and (line := process.stdout.readline()):
            output += line
        process.send_signal(signal.SIGTERM)
        process.communicate()
    assert "Unknown: No operation succeeded" in output
    assert process.returncode == 3
    assert (tmp_path / "out" / "run.synod").exists()
