"""`--ignore-not-found` and its equivalents, for every command that needs an existing object."""

from __future__ import annotations

import json
import uuid
from collections.abc import Iterator
from typing import Any

import pytest
from click.testing import CliRunner, Result

import synod
from app import create_app
from app.cli import actions
from app.cli.groups import load, root
from app.cli.tree import walk
from app.environment.config import Settings
from app.world.registry import decode_command
from app.world.targets import needs_object
from tests.cli.missing_targets import PATHS, cases, cli_arguments
from tests.cli.serving import serving

Fields = dict[str, Any]
FLAG = "--ignore-not-found"
CASES = {
    name: command
    for name, command in cases()
    if command["type"] in PATHS and not name.endswith(".namespace")
    if needs_object(decode_command(command)) or command["type"] == "remove-node"
} | {"missing taint": {"type": "untaint-node", "node": "c1", "key": "gone"}}
STILL_FAIL = [
    {"type": "kill-node", "node": "gone"},
    {"type": "remove-node", "node": "s1"},
    {
        "type": "submit-manifest",
        "manifest": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: gone}",
    },
]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Any, str, str]]:
    url = f"sqlite:///{tmp_path_factory.mktemp('ignore') / 'synod.db'}"
    app = create_app(Settings(database_url=url, scalability=False, scenario="classroom"))
    with serving(app) as address:
        client, path = app.test_client(), f"/api/v1/runs/{app.extensions['synod'].runs.registry.default}"
        client.post(f"{path}/pace", json={"playing": True, "speed": 5})
        yield client, path, address


@pytest.fixture(autouse=True)
def wait_for_commits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(actions, "COMMIT_WAIT_S", 600)
    monkeypatch.setattr(actions, "POLL_S", 0.01)


def fields_of(command: Fields) -> Fields:
    return {name: value for name, value in command.items() if name != "type"}


def simulate(commands: list[Fields], *options: str) -> Result:
    script = json.dumps([{"at_us": 5_000_000, "command": command} for command in commands])
    arguments = ["simulate", "classroom", "--until", "15s", "--json", "--commands", "-", *options]
    return CliRunner().invoke(root(), arguments, input=script)


def test_exactly_these_commands_have_the_option() -> None:
    accepting = {path for path, _ in walk() if any(FLAG in one.opts for one in load(path).params)}
    expected = {PATHS[command["type"]] for command in CASES.values()}
    assert {"pod delete", "job delete", "object delete", "pod evict", "node untaint"} <= expected
    assert accepting == expected | {"runs send", "simulate", "pod explain"}


@pytest.mark.sweep
@pytest.mark.parametrize("command", CASES.values(), ids=CASES)
def test_command_line(server: tuple[Any, str, str], command: Fields) -> None:
    arguments = [*cli_arguments(command), "--server", server[2]]
    assert CliRunner().invoke(root(), arguments).exit_code == 2
    result = CliRunner().invoke(root(), [*arguments, FLAG])
    assert (result.exit_code, list(json.loads(result.stdout))) == (0, ["at_us", "seq"])
    assert result.stderr.startswith(f"Ignored {command['type']}: ")
    assert "not found" in result.stderr


@pytest.mark.parametrize("arguments", ["pod delete gone", "runs send delete-pod name=gone"])
def test_notice_is_translated_for_a_named_and_the_generic_command(
    server: tuple[Any, str, str], arguments: str
) -> None:
    result = CliRunner().invoke(root(), f"{arguments} {FLAG} --server {server[2]}", env={"SYNOD_LANG": "zh"})
    assert (result.exit_code, result.stderr.startswith("已忽略 delete-pod")) == (0, True)


def test_rest(server: tuple[Any, str, str]) -> None:
    client, path, _ = server

    def post(command: Fields, **options: bool) -> Any:
        return client.post(f"{path}/commands", json={"id": uuid.uuid4().hex, "command": command, **options})

    for name, command in CASES.items():
        assert post(command).status_code == (201 if name == "missing taint" else 409)
        response = post(command, ignore_not_found=True)
        if command["type"] == "remove-node":
            assert (response.status_code, response.json["ignored"]["code"]) == (200, "unknown-node")
        else:
            assert response.status_code == 201
    assert post(STILL_FAIL[0], ignore_not_found=True).status_code == 409


def test_python_and_a_command_file_agree() -> None:
    run = synod.Run()
    run.advance(5)
    for command in CASES.values():
        entries = run.do(command["type"], ignore_not_found=True, **fields_of(command))
        assert bool(entries) == (command["type"] != "remove-node")
    run.advance(10)
    assert {(result.status, result.reason) for result in run.results} == {("failed", "NotFound")}
    result = simulate(list(CASES.values()), FLAG)
    assert (result.exit_code, result.stderr, json.loads(result.stdout)["digest"]) == (0, "", run.digest)


def test_option_does_not_change_the_digest() -> None:
    strict, lenient = (simulate([CASES["delete-pod.name"]], *options) for options in ((), (FLAG,)))
    assert (strict.exit_code, lenient.exit_code) == (2, 0)
    assert json.loads(strict.stdout)["digest"] == json.loads(lenient.stdout)["digest"]


def test_existing_object_is_deleted() -> None:
    run = synod.Run()
    run.advance(5)
    run.do("submit-manifest", manifest="apiVersion: v1\nkind: ConfigMap\nmetadata: {name: once}")
    for _ in range(2):
        run.advance(1)
        run.do("delete-object", kind="ConfigMap", name="once", ignore_not_found=True)
    run.advance(3)
    assert [result.status for result in run.results] == ["ok", "ok", "failed"]


@pytest.mark.parametrize("command", STILL_FAIL, ids=lambda command: command["type"])
def test_other_errors_remain(server: tuple[Any, str, str], command: Fields) -> None:
    assert simulate([command], FLAG).exit_code == 2
    pairs = [f"{name}={value}" for name, value in fields_of(command).items()]
    arguments = ["runs", "send", command["type"], *pairs, FLAG, "--server", server[2]]
    assert CliRunner().invoke(root(), arguments).exit_code == 2

    def apply() -> None:
        run = synod.Run()
        run.do(command["type"], ignore_not_found=True, **fields_of(command))
        run.advance(9)

    with pytest.raises(synod.Error):
        apply()
