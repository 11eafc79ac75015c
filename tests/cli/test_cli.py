"""The `flask` commands: what they print, what they refuse, and with which status."""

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
from click.testing import CliRunner, Result
from flask import Flask
from werkzeug.serving import make_server

from app import create_app
from app.cli import acts
from app.cli.base import Duration
from tests.history.conftest import Recording
from tests.web.conftest import settings
from tests.web.test_saved_secrets import ENCODED, SUBMIT

KEYS = [
    "scenario",
    "seed",
    "until_us",
    "digest",
    "entries",
    "decided_commands",
    "leader_changes",
    "tasks_done",
    "violations",
    "virtual_s",
    "wall_s",
]


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Flask]:
    app = create_app(settings(tmp_path))
    yield app
    app.extensions["synod"].stop()


@pytest.fixture
def flask(app: Flask) -> Any:
    """`flask("simulate", "classroom")` runs a command."""

    def run(*arguments: str, stdin: str | None = None) -> Result:
        return app.test_cli_runner().invoke(args=list(arguments), input=stdin)

    return run


def test_simulate_reports_exactly_these_keys(flask: Any) -> None:
    report = json.loads(flask("simulate", "classroom", "--seed", "7", "--until", "5s", "--json").output)
    assert list(report) == KEYS
    assert (report["scenario"], report["seed"], report["until_us"]) == ("classroom", 7, 5_000_000)
    assert (report["virtual_s"], report["violations"]) == (5.0, 0)


def test_simulate_is_the_same_twice_and_another_with_another_seed(flask: Any) -> None:
    def digest(seed: str) -> str:
        line = flask("simulate", "classroom", "--seed", seed, "--until", "3s", "--json").output
        return str(json.loads(line)["digest"])

    assert digest("1") == digest("1")
    assert digest("1") != digest("2")


@pytest.mark.parametrize(
    ("until_event", "happened", "status"), [("leader-elected", True, 0), ("leader=s9", False, 1)]
)
def test_simulate_until_something_happens(flask: Any, until_event: str, happened: bool, status: int) -> None:
    arguments = ("simulate", "classroom", "--until", "10s", "--until-event", until_event, "--json")
    result = flask(*arguments)
    report = json.loads(result.output.splitlines()[0])
    assert (report["happened"], result.exit_code) == (happened, status)
    assert (report["virtual_s"] < 10) is happened


def test_simulate_with_commands(flask: Any, tmp_path: Path) -> None:
    script = tmp_path / "script.jsonl"
    lines = [
        '{"at_us": 3000000, "command": {"type": "submit-tasks", "count": 2, "duration_ms": 1000}}',
        "",
        "# and a comment",
        '{"at_us": 1500000, "command": {"type": "kill-node", "node": "s1"}}',
    ]
    script.write_text("\n".join(lines))
    report = json.loads(
        flask("simulate", "classroom", "--until", "30s", "--commands", str(script), "--json").output
    )
    assert report["tasks_done"] == 2
    plain = json.loads(flask("simulate", "classroom", "--until", "30s", "--json").output)
    assert plain["digest"] != report["digest"]
    by_stdin = flask(
        "simulate", "classroom", "--until", "30s", "--commands", "-", "--json", stdin="\n".join(lines)
    )
    assert json.loads(by_stdin.output)["digest"] == report["digest"]


def test_simulate_exits_with_1_when_an_invariant_is_broken(
    flask: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    from app.checking.invariants import Checker
    from app.checking.verdict import INVALID, Verdict

    def planted(self: Checker, entries: Any) -> list[Verdict]:
        seqs = [entry.seq for entry in entries]
        return [Verdict("agreement", INVALID, 5, (5,), "agreement", {})] if 5 in seqs else []

    monkeypatch.setattr(Checker, "on_entries", planted)
    result = flask("simulate", "classroom", "--until", "1s", "--json")
    assert result.exit_code == 1
    assert '"violations": 1' in result.output
    assert "entry 5: agreement" in result.output
    stopped = flask("simulate", "classroom", "--until", "1s", "--until-event", "broken", "--json")
    assert '"happened": true' in stopped.output
    assert '"virtual_s": 1.0' not in stopped.output


def test_simulate_a_trace(flask: Any, tmp_path: Path) -> None:
    nodes, pods = tmp_path / "nodes.csv", tmp_path / "pods.csv"
    nodes.write_text("sn,cpu_milli,memory_mib,gpu,model\nn-0,4000,8192,0,\nn-1,4000,8192,1,G\n")
    heading = "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,pod_phase,creation_time,deletion_time,scheduled_time"
    rows = [f"p-{n},500,256,0,0,,LS,Running,{n * 1000},{n * 1000 + 120},{n * 1000}" for n in range(4)]
    pods.write_text("\n".join([heading, *rows]))
    result = flask("simulate", "classroom", "--until", "60s", "--trace", str(nodes), str(pods), "--json")
    assert result.exit_code == 0, result.output
    assert json.loads(result.output)["tasks_done"] == 4


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        pytest.param(("simulate",), "SCENARIO", id="no scenario"),
        pytest.param(("simulate", "nope"), "classroom, datacenter", id="unknown scenario"),
        pytest.param(("simulate", "no.yaml"), "no.yaml", id="no such file"),
        pytest.param(("simulate", "classroom", "--seed", "-1"), "-1", id="negative seed"),
        pytest.param(("simulate", "classroom", "--seed", "x"), "'x'", id="seed x"),
        pytest.param(("simulate", "classroom", "--until", "soon"), "soon", id="until soon"),
        pytest.param(("simulate", "classroom", "--until", "100000h"), "30 days", id="until for ever"),
        pytest.param(
            ("simulate", "classroom", "--commands", "none.jsonl"), "none.jsonl", id="no commands file"
        ),
        pytest.param(("simulate", "classroom", "--trace", "a.csv", "b.csv"), "a.csv", id="no trace"),
        pytest.param(("simulate", "classroom", "--frobnicate"), "--frobnicate", id="unknown option"),
        pytest.param(("simulate", "classroom", "twice"), "twice", id="one argument too many"),
        pytest.param(("verify", "none"), "There is no run 'none'", id="verify no run"),
        pytest.param(("verify",), "RUN", id="verify nothing"),
        pytest.param(("kill", "s1", "--server", "nonsense"), "nonsense", id="no address"),
        pytest.param(("kill", "s1", "--server", "http://NOBODY"), "make run", id="no server"),
        pytest.param(("kill",), "NODE", id="kill nobody"),
        pytest.param(("rate", "fast"), "fast", id="rate is no number"),
        pytest.param(("partition",), "GROUPS", id="no groups"),
        pytest.param(
            ("submit-manifest", "none.yaml", "--server", "http://NOBODY"), "none.yaml", id="no file"
        ),
        pytest.param(("pace", "--speed", "1000", "--server", "http://NOBODY"), "1000", id="too fast"),
    ],
)
def test_wrong_input_is_one_sentence_and_status_2(
    flask: Any, nobody: str, arguments: tuple[str, ...], says: str
) -> None:
    result = flask(*(argument.replace("NOBODY", nobody) for argument in arguments))
    assert result.exit_code == 2
    assert says in result.output
    assert len(result.output.strip().splitlines()) == 1


@pytest.mark.parametrize(
    ("line", "says"),
    [
        pytest.param("{", "line 1: not JSON", id="not JSON"),
        pytest.param("[" * 100_000, "line 1: not JSON", id="nested too deeply"),
        pytest.param('{"at_us": 1}', "line 1: a line is", id="no command"),
        pytest.param(
            '{"at_us": 1, "command": {"type": "restart-node", "node": "s1"}}', "s1 is not down", id="refused"
        ),
    ],
)
def test_a_script_that_cannot_be_used_says_where(flask: Any, tmp_path: Path, line: str, says: str) -> None:
    script = tmp_path / "script"
    script.write_text(line)
    result = flask("simulate", "classroom", "--commands", str(script))
    assert result.exit_code == 2
    assert f"{script}, " in result.output
    assert says in result.output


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
def test_durations_that_are_none(text: str) -> None:
    with pytest.raises(click.UsageError):
        Duration().convert(text, None, None)


def test_options_take_dashes_and_underscores(flask: Any) -> None:
    one = flask("simulate", "classroom", "--until", "1s", "--gap-max", "3s", "--json")
    two = flask("simulate", "classroom", "--until", "1s", "--gap_max", "3s", "--json")
    assert (one.exit_code, two.exit_code) == (0, 0)


def test_verify_says_identical_or_names_the_difference(flask: Any, app: Flask) -> None:
    from sqlalchemy import delete

    from app.history.archive import Archive
    from app.history.database import Database
    from app.history.models import Chunk

    database = Database(app.extensions["synod"].settings.database)
    database.upgrade()
    recording = Recording(Archive(database, 1 << 40))
    recording.advance(12_000_000)
    result = flask("verify", "r1")
    assert (result.exit_code, result.output.strip()) == (0, f"identical, {len(recording.wires):,} entries")
    assert "r1" in flask("runs").output
    assert json.loads(flask("runs", "--json").output)[0]["run"] == "r1"
    with database.durable.begin() as connection:
        connection.execute(delete(Chunk).where(Chunk.first_seq == 0))
    result = flask("verify", "r1")
    assert result.exit_code == 1
    assert result.output.startswith("different")
    database.dispose()


def test_diff_names_what_parts_two_runs_and_what_came_of_it(flask: Any, app: Flask) -> None:
    from app.history.archive import Archive
    from app.history.database import Database

    database = Database(app.extensions["synod"].settings.database)
    database.upgrade()
    archive = Archive(database, 1 << 40)
    for name in ("calm", "same", "killed"):
        recording = Recording(archive, name)
        recording.advance(8_000_000)
        if name == "killed":
            memory = recording.world.view()["memory"]
            leader = next(name for name, its in memory.items() if its.get("leading"))
            recording.kill(leader)
        recording.advance(16_000_000)
    assert flask("diff", "calm", "same").output.startswith("the same, ")
    result = flask("diff", "calm", "killed")
    assert result.exit_code == 1
    lines = result.output.splitlines()
    assert lines[0].startswith("the same up to 8.0 s, ")
    assert f"  killed: somebody asked: kill {leader}" in lines, result.output
    assert re.search(r"^elections +1 +2$", result.output, re.M), result.output
    told = json.loads(flask("diff", "calm", "killed", "--json").output)
    assert (told["same"], [side["run"] for side in told["sides"]]) == (False, ["calm", "killed"])
    assert flask("diff", "calm", "none").exit_code == 2
    database.dispose()


def test_export_saves_a_run_as_files(flask: Any, app: Flask, tmp_path: Path) -> None:
    from app.history.archive import Archive
    from app.history.database import Database

    database = Database(app.extensions["synod"].settings.database)
    database.upgrade()
    recording = Recording(Archive(database, 1 << 40))
    recording.advance(12_000_000)
    database.dispose()
    lines, edn, none = (str(tmp_path / name) for name in ("e.JSONL", "h.edn", "none/e.csv"))
    assert (
        flask("export", "r1", "--entries", lines, "--jepsen", edn, "--from", "3s", "--to", "5s").exit_code
        == 0
    )
    told = [json.loads(line) for line in Path(lines).read_text("utf-8").splitlines()]
    wires = [msgspec.msgpack.decode(wire) for wire in recording.wires]
    assert [row["seq"] for row in told] == [it[0] for it in wires if 3_000_000 <= it[1] <= 5_000_000]
    assert flask("check", edn, "--model", "cas-register").output.startswith("valid")
    assert flask("export", "r1", "--operations", "-").output.startswith("\ufeffclient,")
    for wrong, sentence in {
        ("r1",): "Say what to save: --synod, --entries, --operations",
        ("r1", "--pods", "pods.txt"): "--pods is 'pods.txt'; allowed is a name that ends in .csv or .jsonl.",
        ("r1", "--pods", lines, "--entries", lines): "Two things cannot be saved as one file",
        ("r1", "--pods", "-", "--from", "5s", "--to", "3s"): "--to is before --from",
        ("r1", "--entries", none): "cannot be written: No such file or directory.",
        ("r9", "--pods", "-"): "There is no run 'r9'; the newest are: r1.",
    }.items():
        result = flask("export", *wrong)
        assert (result.exit_code, sentence in result.stderr) == (2, True), result.stderr
    assert not list(tmp_path.rglob("*.part"))
    whole = tmp_path / "r1.synod"
    assert flask("export", "r1", "--synod", str(whole)).exit_code == 0
    assert json.loads(whole.read_text("utf-8"))["digests"].popitem()[0] == str(len(recording.wires) - 1)


def test_db_upgrade(flask: Any, app: Flask) -> None:
    path = Path(app.extensions["synod"].settings.database.removeprefix("sqlite:///"))
    assert flask("db-upgrade").output.startswith("up to date: ")
    assert flask("runs").output.strip() == "no runs yet"
    assert path.stat().st_size > 0


@pytest.mark.parametrize(
    ("line", "status", "says"),
    [
        (["runs"], 0, "no runs yet"),
        (["runs", "--json"], 0, "[]"),
        (["verify", "r1"], 2, "There is no run 'r1'; the newest are: none."),
    ],
)
def test_who_only_looks_makes_no_database(
    flask: Any, app: Flask, line: list[str], status: int, says: str
) -> None:
    """The file may have been moved for a moment, while a server runs."""
    result = flask(*line)
    assert (result.exit_code, result.output[: len(says)]) == (status, says)
    assert not Path(app.extensions["synod"].settings.database.removeprefix("sqlite:///")).exists()


@pytest.fixture
def server(app: Flask) -> Iterator[str]:
    """A live server for the acting commands."""
    from threading import Thread

    app.extensions["synod"].start()
    server = make_server("127.0.0.1", 0, app, threaded=True)
    thread = Thread(target=server.serve_forever)
    thread.start()
    yield f"http://127.0.0.1:{server.server_port}"
    server.shutdown()
    thread.join()
    server.server_close()


def test_a_saved_run_opens_on_a_server(flask: Any, server: str, tmp_path: Path) -> None:
    run = json.loads(flask("runs", "--json").output)[0]["run"]
    file = str(tmp_path / "saved.synod")
    assert flask("export", run, "--synod", file).exit_code == 0
    result = flask("open", file, "--server", server)
    assert json.loads(result.stdout)["identical"], result.stderr
    assert re.search(r"^Run \w+: identical, [\d,]+ entries\.$", result.stderr, re.M), result.stderr


def test_secret_values_are_saved_only_on_request(flask: Any, app: Flask, server: str, tmp_path: Path) -> None:
    synod, file = app.extensions["synod"], tmp_path / "saved.synod"
    run = synod.registry.default
    synod.command(run, "secret", SUBMIT)
    synod.settle(run)
    result = flask("export", run, "--synod", str(file))
    assert result.stderr.startswith("The values of these Secrets were omitted: login. Use --include-secrets")
    assert ENCODED not in file.read_text()
    result = flask("open", str(file), "--server", server)
    assert json.loads(result.stdout)["omitted_secrets"] == ["default/login"]
    assert result.stderr.endswith("missing for 1 Secret.\nThese Secrets have no values: login.\n")
    assert flask("export", run, "--synod", str(file), "--include-secrets").stderr == ""
    assert (ENCODED in file.read_text(), file.stat().st_mode & 0o777) == (True, 0o600)
    assert "omitted_secrets" not in json.loads(flask("open", str(file), "--server", server).stdout)
    assert flask("export", run, "--pods", "-", "--include-secrets").exit_code == 2


def test_of_a_database_it_opens_each_run_that_it_can(
    flask: Any, app: Flask, server: str, tmp_path: Path
) -> None:
    assert flask("new-run", "classroom", "--seed", "3", "--server", server).exit_code == 0
    older, newer = reversed([one["run"] for one in json.loads(flask("runs", "--json").output)])
    for run in (older, newer):
        app.extensions["synod"].settle(run)
    own, copy = app.extensions["synod"].settings.database.removeprefix("sqlite:///"), tmp_path / "copy.sqlite"
    with closing(sqlite3.connect(own)) as here, closing(sqlite3.connect(copy)) as there:
        here.backup(there)
        there.execute("UPDATE run SET scenario_text = '{}' WHERE run = ?", (older,))
        there.commit()
    result = flask("open", str(copy), "--server", server)
    assert (result.exit_code, len(result.stdout.splitlines())) == (2, 1), result.output
    assert f"Run {older} is left out: The scenario cannot be used: " in result.stderr
    assert result.stderr.endswith("1 of 2 runs could not be opened.\n")


def test_acting_on_a_live_server(flask: Any, server: str) -> None:
    def act(*arguments: str, status: int = 0) -> str:
        result = flask(*arguments, "--server", server)
        assert result.exit_code == status, result.output
        return str(result.output)

    taken = json.loads(act("kill", "s1", "--id", "once"))
    assert set(taken) == {"seq", "at_us"}
    assert json.loads(act("kill", "s1", "--id", "once")) == taken
    assert act("kill", "s1", status=2).strip() == "s1 is down already."
    act("restart", "s1")
    act("partition", "s1,s2", "s3,s4,s5", "--label", "a test")
    act("heal")
    act("put", "w1", "k1", "17")
    act("submit", "3", "--cpu-milli", "100")
    act("submit", "3", "--cpu_milli", "100")
    assert json.loads(act("pace", "--stop"))["playing"] is False
    assert json.loads(act("show-run"))["playing"] is False
    lines = act("entries", "--type", "node-killed", "--limit", "5").splitlines()
    assert [json.loads(line)["node"] for line in lines] == ["s1"]
    made = json.loads(act("new-run", "classroom", "--seed", "3"))
    assert made["seed"] == 3
    assert "nope" in act("new-run", "nope", status=2)
    act("pace", "--stop", "--run", made["run"])


def test_every_plain_command_of_the_registry_has_one(app: Flask) -> None:
    from app.cli.acts import BY_HAND, SHORT
    from app.world.registry import COMMANDS

    names = set(app.cli.commands)
    for tag in COMMANDS:
        assert tag in BY_HAND or SHORT.get(tag, tag) in names, tag
    assert {"partition", "submit-manifest", "trace", "simulate", "verify", "runs", "db-upgrade"} <= names


@pytest.mark.parametrize(
    ("line", "sent"),
    [
        pytest.param(
            ["add-node", "c9", "--labels", "disk=ssd", "--labels", "of=a=b"],
            {"type": "add-node", "node": "c9", "labels": {"disk": "ssd", "of": "a=b"}},
            id="a map",
        ),
        pytest.param(
            ["set-descheduler", "--strategies", "RemoveDuplicates"],
            {"type": "set-descheduler", "strategies": ("RemoveDuplicates",)},
            id="a list",
        ),
        pytest.param(
            ["set-descheduler", "--thresholds", "cpu=20", "--target-thresholds", "cpu=50", "--once"],
            {
                "type": "set-descheduler",
                "thresholds": {"cpu": 20},
                "target_thresholds": {"cpu": 50},
                "once": True,
            },
            id="a map of numbers",
        ),
        pytest.param(["label-node", "c1", "disk"], {"type": "label-node", "value": None}, id="nothing given"),
    ],
)
def test_options_that_may_be_given_several_times(line, sent, monkeypatch):
    given: list[dict[str, Any]] = []
    monkeypatch.setattr(acts, "send", lambda server, token, run, command, id: given.append(command))
    command = next(command for command in acts.generated() if command.name == line[0])
    result = CliRunner().invoke(command, line[1:])
    assert result.exit_code == 0, result.output
    assert given[0] | sent == given[0]


def test_a_pair_that_is_no_number_is_refused():
    command = next(command for command in acts.generated() if command.name == "set-descheduler")
    result = CliRunner().invoke(command, ["--thresholds", "cpu=half"])
    assert result.exit_code == 2
    assert "'cpu=half' is not KEY=NUMBER" in result.output


def test_a_pair_without_its_sign_is_refused():
    command = next(command for command in acts.generated() if command.name == "add-node")
    result = CliRunner().invoke(command, ["c9", "--labels", "disk"])
    assert (result.exit_code, "'disk' is not KEY=VALUE" in result.output) == (2, True)
