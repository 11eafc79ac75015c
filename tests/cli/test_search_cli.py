"""`synod search`: output, invalid input, interruption and reproducing a finding."""

from __future__ import annotations

import json
import os
import shlex
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from app.history.database import Database
from app.history.searches import Searches
from app.protocols import PROTOCOLS
from tests.support.checker_limits import lower_linearizability_limits
from tests.support.migrations import migrated

ROOT = Path(__file__).parent.parent.parent
QUICK = ("--bug", "ignores-accepted-values")


@pytest.mark.slow
def test_every_accepted_bug_is_listed(cli: Any) -> None:
    rows = json.loads(cli("search", "--list-bugs", "--json").output)
    lines = cli("search", "--list-bugs").output.splitlines()[::2]
    labelled = {line.split()[0]: "[Harmless variant]" in line for line in lines}
    expected = {
        one.id: one in spec.controls
        for spec in PROTOCOLS.values()
        for one in (*spec.switches, *spec.controls)
    }
    assert {row["id"]: row["kind"] == "control" for row in rows} == labelled == expected
    assert expected["raft-without-pre-vote"]
    assert all(row["sentence"] and row["source"] for row in rows)


def test_every_harmless_variant_is_documented() -> None:
    page = (ROOT / "docs/reference/search.md").read_text("utf-8")
    assert [one.id for spec in PROTOCOLS.values() for one in spec.controls if f"`{one.id}`" not in page] == []


@pytest.mark.slow
def test_printed_command_reproduces_the_finding(cli: Any) -> None:
    result = cli("search", *QUICK, "--seeds", "40", "--workers", "2", "--until-found", "--shrink", "--json")
    assert result.exit_code == 0, result.output
    report = json.loads(result.stdout)
    assert {"seeds", "violations", "findings", "seeds_per_s"} <= set(report)
    finding = report["findings"][0]
    assert finding["shrunk"] <= finding["steps"]
    program, *arguments = shlex.split(finding["command"])
    assert program == "flask"
    replayed = json.loads(cli(*arguments, "--json").stdout)
    [reproduced] = replayed["findings"]
    assert (replayed["seeds"], replayed["violations"]) == (1, 1)
    assert all(reproduced[name] == finding[name] for name in ("seed", "check", "code", "sentence"))
    assert len(reproduced["schedule"]) == finding["steps"]


@pytest.mark.slow
def test_correct_protocol_has_no_violations(cli: Any) -> None:
    result = cli("search", "--seeds", "12", "--workers", "1", "--json")
    report = json.loads(result.stdout)
    assert (result.exit_code, report["seeds"], report["violations"], report["findings"]) == (0, 12, 0, [])
    assert "12 of 12 seeds" in result.stderr


@pytest.mark.slow
def test_slow_design_gets_a_warning_and_no_violation(cli: Any) -> None:
    result = cli(
        "search",
        "--scenario",
        "search:raft",
        "--set",
        "regions=3",
        "--set",
        "round_trip=150ms",
        "--seed",
        "0",
    )
    assert result.exit_code == 3
    assert "may never keep a leader" in result.stderr
    assert "election_timeout allows" in result.stdout
    assert "lower round_trip" in result.stdout


@pytest.mark.slow
def test_exhaustive(cli: Any) -> None:
    report = json.loads(cli("search", *QUICK, "--exhaustive", "--json").stdout)
    assert report["violations"] > 0
    assert report["findings"][0]["sentence"]


@pytest.mark.slow
def test_clean_exhaustive_search_says_what_it_leaves_out(cli: Any) -> None:
    output = cli("search", "--bug", "announces-others-slots", "--exhaustive").stdout
    assert "0 violations" in output
    assert "(3 acceptors, 2 ballots, 1 slot), whatever the settings. It has no catch-up" in output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        pytest.param(
            ["--scenario", "nowhere"],
            "Scenario 'nowhere' not found. Use the path of a .yaml file or a built-in scenario: autoscaling,",
            id="scenario",
        ),
        pytest.param(
            ["--bug", "nonsense"],
            "Invalid scenario: switches has the unknown planted bug 'nonsense'. Available:",
            id="switch",
        ),
        pytest.param(["--seeds", "0"], "--seeds", id="no seeds"),
        pytest.param(["--seeds", "many"], "--seeds", id="a word"),
        pytest.param(["--workers", "0"], "--workers", id="no workers"),
        pytest.param(["--seed", "-1"], "--seed", id="a negative seed"),
        pytest.param(["--loud"], "--loud", id="an unknown option"),
        pytest.param(
            ["--resume"],
            "no stopped search with --scenario search.",
            id="nothing to resume",
        ),
        pytest.param(
            ["--resume", *QUICK],
            "--bug ignores-accepted-values. Omit --resume",
            id="nothing to resume for a bug",
        ),
        pytest.param(["--resume", "--seed", "3"], "cannot be combined with --seed", id="one seed resumed"),
        pytest.param(
            ["--resume", "--exhaustive"],
            "cannot be combined with --exhaustive",
            id="exhaustive search resumed",
        ),
    ],
)
def test_invalid_input_prints_one_line(cli: Any, arguments: list[str], message: str) -> None:
    result = cli("search", *arguments)
    assert result.exit_code == 2
    assert message in result.stderr
    assert len(result.stderr.strip().splitlines()) == 1


@pytest.mark.slow
def test_incomplete_check_is_reported_instead_of_a_violation(cli: Any, monkeypatch) -> None:
    lower_linearizability_limits(monkeypatch)
    result = cli("search", "--scenario", "datacenter", "--seed", "7")
    assert result.exit_code == 3
    assert "0 violations" in result.output
    assert "1 seed was not checked completely. Seed 7: Some operations on " in result.output


@pytest.mark.slow
def test_search_all_rejects_an_unknown_bug(cli: Any) -> None:
    result = cli("search-all", "--bug", "nonsense", "--dry-run")
    assert (result.exit_code, "nonsense" in result.stderr) == (2, True)


def start(
    database: Path, *arguments: str, program: tuple[str, ...] = ("-m", "synod")
) -> subprocess.Popen[str]:
    """Start a command in a subprocess."""
    return subprocess.Popen(
        [sys.executable, *program, *arguments],
        cwd=ROOT,
        env={**os.environ, "SYNOD_DATABASE_URL": f"sqlite:///{database}"},
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )


@pytest.mark.slow
def test_ctrl_c_saves_progress_for_resume(cli: Any, tmp_path: Path) -> None:
    database = tmp_path / "searches.sqlite"
    process = start(database, "search", "--seeds", "40", "--workers", "2", "--first-seed", "5", "--json")
    assert process.stderr is not None
    for line in process.stderr:
        if not line.startswith("0 of"):
            break
    process.send_signal(signal.SIGINT)
    out, errors = process.communicate()
    stopped = json.loads(out)
    assert (process.returncode, stopped["state"]) == (130, "stopped"), errors
    assert stopped["seeds"] < 40
    command = errors.strip().splitlines()[-1].removeprefix("Stopped. Resume with: flask ")
    resume = *shlex.split(command), "--database", f"sqlite:///{database}"
    for option, message in (
        ("--seeds=41", "--seeds is 41,"),
        ("--first-seed=0", "has 5."),
        ("--until-found", "is on, "),
    ):
        rejected = cli(*resume, option)
        assert (rejected.exit_code, message in rejected.stderr, stopped["search"] in rejected.stderr) == (
            2,
            True,
            True,
        )
    out, errors = start(database, *shlex.split(command), "--seeds=40", "--json").communicate()
    report = json.loads(out)
    assert (report["state"], report["search"]) == ("done", stopped["search"]), errors
    # Seeds that were in progress at the interrupt are tried again, but counted only once.
    assert report["seeds"] == 40


INTERRUPTED = """
import importlib, os, runpy, signal, sys
signal.signal(signal.SIGINT, signal.default_int_handler)  # background jobs of a shell inherit SIG_IGN
place = importlib.import_module(sys.argv[1])
*holders, name = sys.argv[2].split(".")
for holder in holders:
    place = getattr(place, holder)
original = getattr(place, name)
def interrupted(*args, **kwargs):
    setattr(place, name, original)
    os.kill(os.getpid(), signal.SIGINT)
    return original(*args, **kwargs)
setattr(place, name, interrupted)
program, sys.argv[:3] = "flask" if sys.argv[2] == "create_app" else "synod", [""]
runpy.run_module(program, run_name="__main__")
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("moment", "options", "state"),
    [
        pytest.param("app create_app", [], None, id="importing the application"),
        pytest.param("app.scenarios load_scenario", [], None, id="loading the scenario"),
        pytest.param("app.history.database Database.upgrade", [], None, id="opening the database"),
        pytest.param("app.experiments.workers.pool LocalPool.__init__", [], None, id="starting workers"),
        pytest.param("app.history.searches Searches.create", [], "stopped", id="creating the search"),
        pytest.param(
            "app.experiments.search.campaign Campaign.run", [], "stopped", id="before the first seed"
        ),
        pytest.param(
            "app.experiments.search.campaign Campaign._submit_jobs", [], "stopped", id="trying seeds"
        ),
        pytest.param("app.history.searches Searches.save", [], "stopped", id="saving progress"),
        pytest.param(
            "app.cli.campaign _shrink_first",
            ["--shrink", "--seeds=2"],
            "done",
            id="shrinking a finding",
        ),
        pytest.param("app.experiments.search.finding try_seed", ["--seed=3"], None, id="a single seed"),
        pytest.param(
            "app.experiments.search.exhaustive explore", ["--exhaustive"], None, id="exhaustive search"
        ),
    ],
)
def test_ctrl_c_at_any_moment(tmp_path: Path, moment: str, options: list[str], state: str | None) -> None:
    database = tmp_path / "searches.sqlite"
    migrated(f"sqlite:///{database}")
    arguments = ["search", "--seeds", "60", "--workers", "1", *options]
    process = start(database, *moment.split(), *arguments, program=("-c", INTERRUPTED))
    out, errors = process.communicate()
    assert process.returncode == 130, errors
    assert not any(word in errors for word in ("Traceback", "Aborted", "Error")), errors
    assert ("--resume" if state == "stopped" else "nterrupted") in errors.strip().splitlines()[-1], out
    assert stored_states(database) == ([state] if state else [])


def stored_states(database: Path) -> list[str]:
    """Return the state of each stored search."""
    db = Database(f"sqlite:///{database}")
    states = [one.state for one in Searches(db).newest()]
    db.dispose()
    return states


@pytest.mark.slow
@pytest.mark.parametrize(
    ("seconds", "message"), [("0", "Shrinking stopped after 0 s"), ("600", "Schedules tried")]
)
def test_shrinking_reports_its_progress_and_prints_a_schedule(cli: Any, seconds: str, message: str) -> None:
    result = cli("search", *QUICK, "--workers", "1", "--until-found", "--shrink", "--shrink-seconds", seconds)
    assert message in result.stderr
    assert " ms  " in result.stdout
