"""Output, errors and exit statuses of the commands. These tests use the released spellings; see test_tree.py."""

from __future__ import annotations

import json
import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import click
import msgspec
import pytest
from flask import Flask
from sqlalchemy import delete

from app.cli.options import Duration
from app.history.archive import Archive
from app.history.database import Database
from app.history.models import Chunk
from tests.cli.serving import serving
from tests.history.conftest import Recording
from tests.support.migrations import migrated
from tests.support.saved_secrets import ENCODED, SUBMIT

KEYS = [
    "scenario",
    "seed",
    "until_us",
    "digest",
    "entries",
    "decided_commands",
    "tasks_done",
    "violations",
    "virtual_s",
    "wall_s",
    "health",
    "summary",
]


@pytest.mark.slow
def test_simulate_reports_exactly_these_keys(cli: Any) -> None:
    report = json.loads(cli("simulate", "classroom", "--seed", "7", "--until", "5s", "--json").output)
    assert list(report) == KEYS
    assert (report["scenario"], report["seed"], report["until_us"]) == ("classroom", 7, 5_000_000)
    assert (report["virtual_s"], report["violations"]) == (5.0, 0)


@pytest.mark.slow
def test_simulate_digest_depends_only_on_the_seed(cli: Any) -> None:
    def digest(seed: str) -> str:
        line = cli("simulate", "classroom", "--seed", seed, "--until", "3s", "--json").output
        return str(json.loads(line)["digest"])

    assert digest("1") == digest("1")
    assert digest("1") != digest("2")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("until_event", "happened", "status"), [("leader-elected", True, 0), ("leader=s9", False, 1)]
)
def test_simulate_until_event(cli: Any, until_event: str, happened: bool, status: int) -> None:
    arguments = ("simulate", "classroom", "--until", "10s", "--until-event", until_event, "--json")
    result = cli(*arguments)
    report = json.loads(result.output.splitlines()[0])
    assert (report["happened"], result.exit_code) == (happened, status)
    assert (report["virtual_s"] < 10) is happened


@pytest.mark.slow
def test_simulate_with_commands(cli: Any, tmp_path: Path) -> None:
    script = tmp_path / "script.jsonl"
    lines = [
        '{"at_us": 3000000, "command": {"type": "submit-tasks", "count": 2, "duration_ms": 1000}}',
        "",
        "# and a comment",
        '{"at_us": 1500000, "command": {"type": "kill-node", "node": "s1"}}',
    ]
    script.write_text("\n".join(lines))
    report = json.loads(
        cli("simulate", "classroom", "--until", "30s", "--commands", str(script), "--json").output
    )
    assert report["tasks_done"] == 2
    baseline = json.loads(cli("simulate", "classroom", "--until", "30s", "--json").output)
    assert baseline["digest"] != report["digest"]
    from_stdin = cli(
        "simulate", "classroom", "--until", "30s", "--commands", "-", "--json", stdin="\n".join(lines)
    )
    assert json.loads(from_stdin.output)["digest"] == report["digest"]


@pytest.mark.slow
def test_simulate_exits_with_1_on_a_violation(cli: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    from app.checking.invariants import Checker
    from app.checking.verdict import INVALID, Verdict

    def planted(self: Checker, entries: Any) -> list[Verdict]:
        seqs = [entry.seq for entry in entries]
        return [Verdict("agreement", INVALID, 5, (5,), "agreement", {})] if 5 in seqs else []

    monkeypatch.setattr(Checker, "on_entries", planted)
    result = cli("simulate", "classroom", "--until", "1s", "--json")
    assert result.exit_code == 1
    assert '"violations": 1' in result.output
    assert "entry 5: agreement" in result.output
    stopped = cli("simulate", "classroom", "--until", "1s", "--until-event", "broken", "--json")
    assert '"happened": true' in stopped.output
    assert '"virtual_s": 1.0' not in stopped.output


@pytest.mark.slow
def test_simulate_a_trace(cli: Any, tmp_path: Path) -> None:
    nodes, pods = tmp_path / "nodes.csv", tmp_path / "pods.csv"
    nodes.write_text("sn,cpu_milli,memory_mib,gpu,model\nn-0,4000,8192,0,\nn-1,4000,8192,1,G\n")
    heading = "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,pod_phase,creation_time,deletion_time,scheduled_time"
    rows = [f"p-{n},500,256,0,0,,LS,Running,{n * 1000},{n * 1000 + 120},{n * 1000}" for n in range(4)]
    pods.write_text("\n".join([heading, *rows]))
    result = cli("simulate", "classroom", "--until", "60s", "--trace", str(nodes), str(pods), "--json")
    assert result.exit_code == 0, result.output
    assert json.loads(result.output)["tasks_done"] == 4


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "message"),
    [
        pytest.param("{", "line 1: invalid JSON:", id="not JSON"),
        pytest.param("[" * 100_000, "line 1: invalid JSON:", id="nested too deeply"),
        pytest.param(
            '{"at_us": 1}',
            'line 1: each line must be {"at_us": N, "command": {"type": ...}}.',
            id="no command",
        ),
        pytest.param(
            '{"at_us": 1, "command": {"type": "restart-node", "node": "s1"}}', "s1 is not down", id="rejected"
        ),
    ],
)
def test_commands_file_errors_name_the_line(cli: Any, tmp_path: Path, line: str, message: str) -> None:
    script = tmp_path / "script"
    script.write_text(line)
    result = cli("simulate", "classroom", "--commands", str(script))
    assert result.exit_code == 2
    assert f"{script}, " in result.output
    assert message in result.output


@pytest.mark.parametrize(
    ("text", "us"),
    [
        ("60s", 60_000_000),
        ("2", 2_000_000),
        ("500ms", 500_000),
        ("1.5s", 1_500_000),
        ("2m", 120_000_000),
        ("7us", 7),
    ],
)
def test_durations(text: str, us: int) -> None:
    assert Duration().convert(text, None, None) == us


@pytest.mark.parametrize("text", ["", "s", "-1s", "1e3", "١s", "1 2", "1d"])
def test_invalid_durations(text: str) -> None:
    with pytest.raises(click.UsageError):
        Duration().convert(text, None, None)


@pytest.mark.slow
def test_options_accept_dashes_and_underscores(cli: Any) -> None:
    one = cli("simulate", "classroom", "--until", "1s", "--gap-max", "3s", "--json")
    two = cli("simulate", "classroom", "--until", "1s", "--gap_max", "3s", "--json")
    assert (one.exit_code, two.exit_code) == (0, 0)


@pytest.fixture
def archive(app: Flask) -> Iterator[Archive]:
    database = Database(migrated(app.extensions["synod"].settings.database))
    yield Archive(database, 1 << 40)
    database.dispose()


@pytest.mark.slow
def test_verify_reports_identical_or_the_first_difference(cli: Any, archive: Archive) -> None:
    recording = Recording(archive)
    recording.advance(12_000_000)
    result = cli("runs", "verify", "r1")
    assert (result.exit_code, result.output.strip()) == (
        0,
        f"identical, {len(recording.wire_entries):,} entries",
    )
    assert "r1" in cli("runs").output
    assert json.loads(cli("runs", "--json").output)[0]["run"] == "r1"
    with archive.database.durable.begin() as connection:
        connection.execute(delete(Chunk).where(Chunk.first_seq == 0))
    result = cli("runs", "verify", "r1")
    assert result.exit_code == 1
    assert result.output.startswith("different")


@pytest.mark.slow
def test_verify_ignores_entries_recorded_after_it_started(
    cli: Any, archive: Archive, monkeypatch: pytest.MonkeyPatch
) -> None:
    recording = Recording(archive)
    recording.advance(6_000_000)
    at_start, count = archive.get("r1"), len(recording.wire_entries)
    recording.advance(12_000_000)
    monkeypatch.setattr("app.cli.database.find_run", lambda archive, run: at_start)
    result = cli("runs", "verify", "r1")
    assert (result.exit_code, result.output.strip()) == (0, f"identical, {count:,} entries")


@pytest.mark.slow
@pytest.mark.parametrize(("scenario", "epoch"), [("classroom", "ballot"), ("raft", "term")])
def test_diff_reports_the_divergence_and_metrics(
    cli: Any, archive: Archive, scenario: str, epoch: str
) -> None:
    for name in ("calm", "same", "killed"):
        recording = Recording(archive, name, preset=scenario)
        recording.advance(8_000_000)
        if name == "killed":
            memory = recording.world.view()["memory"]
            leader = next(name for name, its in memory.items() if its.get("leading"))
            recording.kill(leader)
        recording.advance(16_000_000)
    assert cli("runs", "diff", "calm", "same").output.startswith("the same, ")
    result = cli("runs", "diff", "calm", "killed")
    assert result.exit_code == 1
    lines = result.output.splitlines()
    assert lines[0].startswith("the same up to 8.0 s, ")
    assert f"  killed: command: kill {leader}" in lines, result.output
    assert re.search(r"^leader changes +0 +1$", result.output, re.M), result.output
    assert set(re.findall(r"\b(?:ballot|term)\b", result.output)) == {epoch}, result.output
    report = json.loads(cli("runs", "diff", "calm", "killed", "--json").output)
    assert (report["same"], [side["run"] for side in report["sides"]]) == (False, ["calm", "killed"])
    assert cli("runs", "diff", "calm", "none").exit_code == 2


@pytest.mark.slow
def test_export_saves_a_run_as_files(cli: Any, archive: Archive, tmp_path: Path) -> None:
    recording = Recording(archive)
    recording.advance(12_000_000)
    lines, edn, none = (str(tmp_path / name) for name in ("e.JSONL", "h.edn", "none/e.csv"))
    assert (
        cli(
            "runs", "export", "r1", "--entries", lines, "--jepsen", edn, "--from", "3s", "--to", "5s"
        ).exit_code
        == 0
    )
    rows = [json.loads(line) for line in Path(lines).read_text("utf-8").splitlines()]
    wires = [msgspec.msgpack.decode(wire) for wire in recording.wire_entries]
    assert [row["seq"] for row in rows] == [it[0] for it in wires if 3_000_000 <= it[1] <= 5_000_000]
    assert cli("check", edn, "--model", "cas-register").output.startswith("unknown"), "no response by 5 s"
    assert cli("runs", "export", "r1", "--jepsen", edn, "--from", "3s").exit_code == 0
    assert cli("check", edn, "--model", "cas-register").output.startswith("valid")
    assert cli("runs", "export", "r1", "--operations", "-").output.startswith("\ufeffclient,")
    piped = cli("runs", "export", "r1", "--sqlite", "-").stdout_bytes
    assert cli("runs", "export", "r1", "--sqlite", str(tmp_path / "run.sqlite")).exit_code == 0
    assert (tmp_path / "run.sqlite").read_bytes() == piped
    for arguments, message in {
        ("r1", "--sqlite", str(archive.database.durable.url.database)): "is Synod's own database.",
        ("--pods", "-"): "This database has no default run.",
        ("r1",): "Specify at least one of --synod, --entries, --operations",
        ("r1", "--pods", "pods.txt"): "with one of the extensions .csv, .jsonl (got 'pods.txt').",
        ("r1", "--pods", lines, "--entries", lines): "Each format needs a different file name",
        ("r1", "--pods", "-", "--from", "5s", "--to", "3s"): "--to must not be earlier than --from",
        ("r1", "--entries", none): f"Cannot write {none}: No such file or directory.",
        ("r9", "--pods", "-"): "Run 'r9' not found. Newest runs: r1.",
    }.items():
        result = cli("runs", "export", *arguments)
        assert (result.exit_code, message in result.stderr) == (2, True), result.stderr
    assert not list(tmp_path.rglob("*.part"))
    run_file = tmp_path / "r1.synod"
    assert cli("runs", "export", "r1", "--synod", str(run_file)).exit_code == 0
    assert json.loads(run_file.read_text("utf-8"))["digests"].popitem()[0] == str(
        len(recording.wire_entries) - 1
    )


@pytest.mark.slow
def test_db_upgrade(cli: Any, app: Flask) -> None:
    path = Path(app.extensions["synod"].settings.database.removeprefix("sqlite:///"))
    assert cli("db-upgrade").output.startswith("up to date: ")
    assert cli("runs").output.strip() == "no runs yet"
    assert path.stat().st_size > 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "status", "message"),
    [
        (["runs"], 0, "no runs yet"),
        (["runs", "--json"], 0, "[]"),
        (["runs", "verify", "r1"], 2, "Run 'r1' not found. No runs have been recorded."),
    ],
)
def test_read_only_commands_do_not_create_the_database(
    cli: Any, app: Flask, line: list[str], status: int, message: str
) -> None:
    """The file may have been moved for a moment, while a server runs."""
    result = cli(*line)
    assert (result.exit_code, result.output[: len(message)]) == (status, message)
    assert not Path(app.extensions["synod"].settings.database.removeprefix("sqlite:///")).exists()


@pytest.fixture
def server(app: Flask) -> Iterator[str]:
    """Yield the URL of a live server."""
    with serving(app) as url:
        yield url


@pytest.mark.slow
def test_a_saved_run_opens_on_a_server(cli: Any, server: str, tmp_path: Path) -> None:
    run = json.loads(cli("runs", "--json").output)[0]["run"]
    file = str(tmp_path / "saved.synod")
    assert cli("runs", "export", run, "--synod", file).exit_code == 0
    result = cli("runs", "open", file, "--server", server)
    assert json.loads(result.stdout)["recorded"], result.stderr
    assert re.search(r"^Run \w+: shown as recorded, without a replay\.$", result.stderr, re.M), result.stderr


@pytest.mark.slow
def test_secret_values_are_saved_only_on_request(cli: Any, app: Flask, server: str, tmp_path: Path) -> None:
    synod, file = app.extensions["synod"], tmp_path / "saved.synod"
    run = synod.runs.registry.default
    synod.runs.command(run, "secret", SUBMIT)
    synod.runs.flush_run(run)
    result = cli("runs", "export", run, "--synod", str(file))
    assert result.stderr.startswith("The values of these Secrets were omitted: login. Use --include-secrets")
    assert ENCODED not in file.read_text()
    result = cli("runs", "open", str(file), "--server", server)
    assert json.loads(result.stdout)["omitted_secrets"] == ["default/login"]
    assert result.stderr.endswith("missing for 1 Secret.\nThese Secrets have no values: login.\n")
    assert cli("runs", "export", run, "--synod", str(file), "--include-secrets").stderr == ""
    assert (ENCODED in file.read_text(), file.stat().st_mode & 0o777) == (True, 0o600)
    assert "omitted_secrets" not in json.loads(cli("runs", "open", str(file), "--server", server).stdout)
    assert cli("runs", "export", run, "--pods", "-", "--include-secrets").exit_code == 2


@pytest.mark.slow
def test_open_skips_unreadable_runs_of_a_database(cli: Any, app: Flask, server: str, tmp_path: Path) -> None:
    assert cli("runs", "new", "classroom", "--seed", "3", "--server", server).exit_code == 0
    older, newer = reversed([one["run"] for one in json.loads(cli("runs", "--json").output)])
    for run in (older, newer):
        app.extensions["synod"].runs.flush_run(run)
    original, copy = (
        app.extensions["synod"].settings.database.removeprefix("sqlite:///"),
        tmp_path / "copy.sqlite",
    )
    with closing(sqlite3.connect(original)) as source, closing(sqlite3.connect(copy)) as target:
        source.backup(target)
        target.execute("UPDATE run SET scenario_text = '{}' WHERE run = ?", (newer,))
        target.commit()
    assert app.test_client().delete(f"/api/v1/runs/{newer}").status_code < 300
    result = cli("runs", "open", str(copy), "--server", server)
    assert (result.exit_code, len(result.stdout.splitlines())) == (2, 1), result.output
    assert f"Run {newer} was not imported. Its data is damaged." in result.stderr
    assert result.stderr.endswith("The database was not imported whole.\n")


@pytest.mark.slow
def test_leader_names_the_node_that_leads(cli: Any, server: str) -> None:
    def run(line: str) -> Any:
        return cli(*line.split(), "--server", server, "--run", created["run"])

    created = json.loads(cli("runs", "new", "explore", "--until", "5s", "--server", server).stdout)
    for line in ("fault cut-link s2 leader", "fault partition leader s2", "node kill leader"):
        assert run(line).exit_code == 0, line
    commands = [
        json.loads(one)["command"] for one in run("runs log --type command-taken").stdout.splitlines()
    ]
    assert (commands[-3]["dst"], commands[-2]["groups"], commands[-1]["node"]) == (
        "s1",
        [["s1"], ["s2"]],
        "s1",
    )
    result = run("node kill leader")
    assert (result.exit_code, "no leader at the moment" in result.stderr) == (2, True)
    assert [run(f"node {verb} leader").exit_code for verb in ("add", "kill")] == [0, 0], "a node of that name"


@pytest.mark.slow
def test_commands_on_a_live_server(cli: Any, server: str) -> None:
    def run(*arguments: str, status: int = 0) -> str:
        result = cli(*arguments, "--server", server)
        assert result.exit_code == status, result.output
        return str(result.stderr if status else result.stdout)

    accepted = json.loads(run("node", "kill", "s1", "--id", "once"))
    assert set(accepted) == {"seq", "at_us"}
    assert json.loads(run("node", "kill", "s1", "--id", "once")) == accepted
    assert re.fullmatch(
        r'Run "classroom" \(\w+\): s1 is already down.\n', run("node", "kill", "s1", status=2)
    )
    run("node", "restart", "s1")
    run("fault", "partition", "s1,s2", "s3,s4,s5", "--label", "a test")
    run("fault", "heal-network")
    assert json.loads(run("runs", "playback", "--pause"))["playing"] is False
    run("kv", "put", "w1", "k1", "17")
    run("job", "submit", "3", "--cpu-milli", "100")
    run("job", "submit", "3", "--cpu_milli", "100")
    assert json.loads(run("runs", "show"))["playing"] is False
    lines = run("runs", "log", "--type", "node-killed", "--limit", "5").splitlines()
    assert [json.loads(line)["node"] for line in lines] == ["s1"]
    created = json.loads(run("runs", "new", "classroom", "--seed", "3"))
    assert created["seed"] == 3
    assert "nope" in run("runs", "new", "nope", status=2)
    run("runs", "playback", "--pause", "--run", created["run"])
