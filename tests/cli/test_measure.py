"""`synod measure` and `synod.measure`."""

from __future__ import annotations

import errno
import itertools
import json
import os
import signal
from contextlib import nullcontext
from types import SimpleNamespace

import pytest

import synod
from app.cli import measure as command
from app.experiments.measure import QUESTIONS
from app.runs.engine import core_version
from app.server.experiments.measurement_store import MeasurementStore
from app.server.files.run_file import open_file
from tests.support.pools import ScriptedPool

FAILOVER = ("measure", "failover", "datacenter:raft", "--vary", "replicas=3,5", "--workers", "1")


def test_command_offers_every_question():
    assert tuple(QUESTIONS) == command.QUESTIONS


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("3, 5,7", ["3", "5", "7"]),
        ("[a, b],[c]", ["[a, b]", "[c]"]),
        ("{a/b: 1ms, a/c: 2ms},5ms,", ["{a/b: 1ms, a/c: 2ms}", "5ms"]),
    ],
)
def test_vary_splits_at_commas_outside_brackets(text, values):
    assert command.split_values(text) == values


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("arguments", "named"),
    [
        (("--vary", "replicas=3,0"), "replicas"),
        (("--vary", "replicas"), "replicas"),
        (("--vary", "replicas=3", "--vary", "replicas=5"), "twice"),
        (("--set", "election_timeout=fast"), "election_timeout"),
        (("--seeds", "0"), "seeds"),
        (("--csv", "missing/rows.csv"), "rows.csv"),
        (("nowhere",), "nowhere"),
    ],
)
def test_invalid_input_is_named_in_one_line(cli, arguments, named):
    result = cli("measure", "failover", *arguments)
    assert (result.exit_code, result.stdout, result.stderr.count("\n")) == (2, "", 1)
    assert named in result.stderr


@pytest.mark.slow
def test_result_is_printed_stored_and_saved(cli, app, tmp_path):
    files = {name: tmp_path / name for name in ("csv", "svg", "slowest")}
    options = [word for name, path in files.items() for word in (f"--{name}", str(path))]
    shown = json.loads(cli(*FAILOVER, "--seeds", "8", "--set", "observe=1s", "--json", *options).stdout)
    same = synod.measure(
        "failover", "datacenter:raft", vary={"replicas": [3, 5]}, settings={"observe": "1s"}, seeds=8
    )
    assert shown["rows"] == same.rows
    assert (files["csv"].read_bytes().decode(), files["svg"].read_text("utf-8")) == (
        same.to_csv(),
        same.to_svg(),
    )
    server = app.extensions["synod"]
    server.start()
    assert MeasurementStore(server.runs.database, core_version()).get(shown["measurement"]).result.complete
    assert open_file(server.runs, server.replays, files["slowest"].read_text("utf-8"))["identical"]
    slowest = max((row["slowest"] for row in same.rows), key=lambda trial: trial["value"])
    saved = json.loads(files["slowest"].read_text("utf-8"))
    assert (saved["seed"], (saved["until_us"] - 1 - saved["cursor_us"]) / 1e6) == tuple(slowest.values())


@pytest.mark.slow
def test_ctrl_c_prints_the_trials_so_far(cli, monkeypatch):
    monkeypatch.setattr(
        command.Progress, "show", lambda _, done, total, share: done and os.kill(os.getpid(), signal.SIGINT)
    )
    result = cli(*FAILOVER, "--seeds", "5000")
    assert result.exit_code == 130
    assert "Median (95% interval)" in result.stdout
    assert "of 10,000 trials" in result.stdout


@pytest.mark.slow
def test_full_database_loses_neither_the_table_nor_the_files(cli, monkeypatch, tmp_path):
    def fail(*arguments):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(MeasurementStore, "save", fail)
    result = cli(*FAILOVER, "--seeds", "1", "--csv", str(tmp_path / "rows.csv"))
    assert (result.exit_code, (tmp_path / "rows.csv").read_text("utf-8").count("\n")) == (4, 3)
    assert "Median (95% interval)" in result.stdout
    assert "No space left" in result.stderr


def test_progress_says_that_it_waits_for_a_worker(monkeypatch, capsys):
    monkeypatch.setattr(command, "time", SimpleNamespace(monotonic=itertools.count(0, 10).__next__))
    command.Progress(lambda: True).show(0, 120)
    assert capsys.readouterr().err.startswith("Waiting for a worker")


def test_python_function_saves_any_trial(tmp_path):
    result = synod.measure("failover", settings={"replicas": 3}, seeds=2)
    result.save_trial(tmp_path / "trial.synod", 0, 77)
    assert json.loads((tmp_path / "trial.synod").read_text("utf-8"))["seed"] == 77
    with pytest.raises(synod.Error, match="row"):
        result.save_trial(tmp_path / "trial.synod", 1)


@pytest.mark.parametrize(
    ("options", "named"),
    [({"vary": {"replicas": 3}}, "replicas"), ({"workers": 0}, "workers"), ({"vary": ["a"]}, "vary")],
)
def test_python_function_names_an_invalid_argument(options, named):
    with pytest.raises(synod.Error, match=named):
        synod.measure("failover", **options)


def test_finished_trials_are_printed_and_stored_when_the_workers_fail(cli, monkeypatch):
    saved = []
    monkeypatch.setattr(command, "worker_pool", lambda _: nullcontext(ScriptedPool(answers=1, fails=True)))
    monkeypatch.setattr(MeasurementStore, "save", lambda _, result: saved.append(result.done))
    result = cli("measure", "failover", "--set", "observe=1s", "--json")
    assert (result.exit_code, json.loads(result.stdout)["rows"][0]["trials"], saved) == (4, 1, [1])
    assert "A worker failed" in result.stderr
