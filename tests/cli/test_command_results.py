"""No entry point reports success for a command that names something missing or whose result is not known."""

from __future__ import annotations

import json
import uuid
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlencode

import pytest
from click.testing import Result
from flask import Flask

import synod
from app import create_app
from app.cli import actions, outcomes
from app.server.viewers import ViewerService
from app.world.registry import decode_command
from tests.cli.inputs import WEB
from tests.cli.missing_targets import MISSING, MISSING_ID, cases, cli_arguments, unclassified_fields
from tests.cli.serving import serving
from tests.patience import PATIENCE_S, eventually
from tests.web.conftest import settings

CASES = dict(cases())


class Harness:
    """A server, and the run that CLI commands and REST requests act on."""

    def __init__(self, app: Flask, url: str, run: str) -> None:
        self.app, self.url, self.run = app, url, run

    def rest(self, path: str, body: Any = None) -> Any:
        method = "GET" if body is None else "POST"
        return self.app.test_client().open(f"/api/v1/runs/{self.run}{path}", method=method, json=body)

    def post(self, command: dict[str, Any], id: str = "") -> Any:
        return self.rest("/commands", {"id": id or uuid.uuid4().hex, "command": command})

    def cli(self, *args: str, **options: Any) -> Result:
        return self.app.test_cli_runner().invoke(
            args=[*args, "--server", self.url, "--run", self.run], **options
        )

    def new_run(self, scenario: str, playing: bool = True) -> Harness:
        run = self.app.test_client().post("/api/v1/runs", json={"scenario": scenario}).json["run"]
        other = Harness(self.app, self.url, run)
        other.rest("/pace", {"speed": 10})
        eventually(lambda: other.rest("").json["now_us"] > 6_000_000, "6 s")
        other.rest("/pace", {"playing": playing, "speed": 2})
        return other

    def final_result(self, seq: int) -> dict[str, Any]:
        self.rest("/pace", {"playing": True})
        eventually(lambda: self.rest(f"/commands/{seq}").json["status"] != "pending", "a result")
        return self.rest(f"/commands/{seq}").json


@pytest.fixture(scope="module")
def paused(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Harness]:
    app = create_app(settings(tmp_path_factory.mktemp("results")))
    with serving(app) as url:
        harness = Harness(app, url, app.extensions["synod"].runs.registry.default)
        harness.rest("/pace", {"playing": False})
        yield harness


@pytest.fixture(params=["classroom", "raft"])
def live(
    paused: Harness, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Harness]:
    monkeypatch.setattr(actions, "COMMIT_WAIT_S", PATIENCE_S)
    harness = paused.new_run(request.param)
    yield harness
    harness.rest("/pace", {"playing": False})


def simulate(app: Flask, *commands: tuple[int, dict[str, Any]], until: str = "1ms") -> Result:
    script = json.dumps([{"at_us": at_us, "command": command} for at_us, command in commands])
    args = ["simulate", "classroom", "--until", until, "--json", "--commands", "-"]
    return app.test_cli_runner().invoke(args=args, input=script)


def assert_names(message: str, run_label: str) -> None:
    assert MISSING in message or str(MISSING_ID) in message
    assert run_label in message


def test_every_text_field_of_the_registry_is_classified() -> None:
    assert unclassified_fields() == []


@pytest.mark.sweep
@pytest.mark.parametrize("command", CASES.values(), ids=CASES)
def test_missing_target_fails_at_every_entry_point(paused: Harness, command: dict[str, Any]) -> None:
    label, head_seq = f'run "classroom" ({paused.run})', paused.rest("").json["head_seq"]
    response = paused.post(command)
    assert response.status_code == 409
    assert_names(response.json["refused"]["sentence"], label)
    services = paused.app.extensions["synod"]
    answer = ViewerService(services.runs, services.classroom).submit_command(
        paused.run, uuid.uuid4().hex, command
    )
    assert answer == {"ok": False, **response.json}
    if args := cli_arguments(command):
        result = paused.cli(*args)
        assert (result.exit_code, result.stdout) == (2, "")
        assert_names(result.stderr, label)
    assert paused.rest("").json["head_seq"] == head_seq

    result = simulate(paused.app, (0, command))
    assert result.exit_code == 2
    assert_names(result.stderr, 'run "classroom" (seed 42)')
    with pytest.raises(synod.Error) as error:
        synod.Run().do(command["type"], **{name: value for name, value in command.items() if name != "type"})
    assert_names(str(error.value), 'run "classroom" (seed 42)')


@pytest.mark.parametrize(
    ("language", "expected"),
    [
        ("en", 'Node "c9" not found in run "classroom" (ID). Available nodes: c1-c6.\n'),
        ("zh", '运行 "classroom" (ID) 中找不到节点 "c9"。可用节点：c1-c6。\n'),
    ],
)
def test_message_lists_the_available_nodes(paused: Harness, language: str, expected: str) -> None:
    result = paused.cli("node", "drain", "c9", env={"SYNOD_LANG": language})
    assert result.stderr == expected.replace("ID", paused.run)


@pytest.mark.slow
@pytest.mark.parametrize("args", [("pod", "explain", MISSING), ("runs", "log", "--node", MISSING)])
def test_read_commands_fail_for_a_missing_target(paused: Harness, args: tuple[str, ...]) -> None:
    result = paused.cli(*args)
    assert result.exit_code == 2
    assert_names(result.stderr, f'run "classroom" ({paused.run})')


def test_node_without_matching_entries_is_not_an_error(paused: Harness) -> None:
    assert paused.cli("runs", "log", "--node", "x1", "--type", "node-killed").exit_code == 0


@pytest.mark.parametrize(
    "args", [["kubeconfig"], ["runs", "show"], ["node", "restart", "s1"], ["runs", "log", "--type", MISSING]]
)
def test_default_run_is_named_on_stderr(paused: Harness, args: list[str]) -> None:
    result = paused.app.test_cli_runner().invoke(args=[*args, "--server", paused.url])
    assert result.stderr.count(f'"classroom" ({paused.run})') == 1


@pytest.mark.slow
def test_cli_reports_the_committed_result(live: Harness) -> None:
    assert live.cli("apply", "-", input=WEB).exit_code == 0
    scaled = live.cli("object", "scale", "deployment", "web", "2")
    assert (scaled.exit_code, list(json.loads(scaled.stdout))) == (0, ["at_us", "seq"])
    assert scaled.stderr.startswith("Applied scale-object in run")
    for args in (
        ("object", "set-image", "Deployment", "web", "web:2", "--container", MISSING),
        ("node", "untaint", "c1", MISSING),
    ):
        result = live.cli(*args)
        assert result.exit_code == 2
        assert_names(result.stderr, live.run)
    assert [live.cli("job", "submit", "1", "--name", "twice").exit_code for _ in range(2)] == [0, 1]


@pytest.mark.sweep
def test_uncommitted_object_can_be_named_and_others_cannot(live: Harness) -> None:
    live.rest("/pace", {"playing": False})
    live.cli("apply", "-", input=WEB)
    scaled = live.cli("object", "scale", "Deployment", "web", "2")
    assert scaled.exit_code == 0
    assert "which is paused. It is not committed yet" in scaled.stderr
    assert live.cli("object", "scale", "Deployment", MISSING, "2").exit_code == 2
    assert live.cli("node", "drain", "s1").exit_code == 2


@pytest.mark.slow
def test_only_one_of_two_concurrent_deletions_succeeds(live: Harness) -> None:
    live.cli("apply", "-", input="apiVersion: v1\nkind: ConfigMap\nmetadata: {name: once}")
    live.rest("/pace", {"playing": False})
    command = {"type": "delete-object", "kind": "ConfigMap", "name": "once"}
    accepted = [live.post(command, id).json for id in ("a", "b")]
    assert [one["status"] for one in accepted] == ["pending", "pending"]
    results = [live.final_result(one["seq"]) for one in accepted]
    assert sorted((one["status"], one["reason"]) for one in results) == [("failed", "NotFound"), ("ok", "")]
    assert live.post(command, "a").json == accepted[0]


@pytest.mark.slow
def test_write_without_quorum_is_pending_and_then_unknown(
    live: Harness, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(actions, "COMMIT_WAIT_S", 0)
    for node in ("s1", "s2", "s3"):
        assert live.cli("node", "kill", node).stderr.startswith("Applied kill-node")
    cordoned = live.cli("node", "cordon", "c1")
    assert (cordoned.exit_code, "not committed yet" in cordoned.stderr) == (3, True)
    assert live.cli("node", "drain", MISSING).exit_code == 2
    live.cli("node", "kill", "api1")
    assert live.final_result(json.loads(cordoned.stdout)["seq"])["status"] == "unknown"
    assert live.rest("/commands/0").status_code == 404


@pytest.mark.slow
def test_operation_of_a_client_that_crashes_is_unknown_or_was_never_sent(paused: Harness) -> None:
    harness = paused.new_run("explore", playing=False)
    put = {"type": "put-key", "client": "w1", "key": "x", "value": "1"}
    seqs = [harness.post(put).json["seq"] for _ in range(9)]
    harness.post({"type": "kill-node", "node": "w1"})
    server: Any = SimpleNamespace(
        request=lambda _, path, fields=None: harness.rest(f"{path}?{urlencode(fields or {})}").json
    )
    statuses = [outcomes.wait_for_ending(server, "", put, seq, 0)[0] for seq in (seqs[0], seqs[-1])]
    assert statuses == ["unknown", "failed"]


def test_recorded_command_with_a_missing_target_still_replays(paused: Harness) -> None:
    command = {"type": "drain-node", "node": "c9"}
    recorded = synod.Run()
    recorded.advance(5)
    # Earlier releases accepted it, as `World.take` does by default.
    recorded._record(recorded._world.take(decode_command(command)))
    recorded._record(recorded._world.advance(8_000_000))
    assert recorded.entries_of("submission-failed")
    result = simulate(paused.app, (5_000_000, command), until="8s")
    assert (result.exit_code, json.loads(result.stdout)["digest"]) == (2, recorded.digest)


def test_python_accepts_yaml_like_a_commands_file(paused: Harness) -> None:
    scale = {"kind": "Deployment", "name": "web", "replicas": 2}
    run = synod.Run()
    run.advance(5)
    run.do("submit-manifest", manifest=WEB)
    run.advance("1ms")
    run.do("scale-object", **scale)
    assert [one.status for one in run.results] == ["pending", "pending"]
    run.advance("2999ms")
    assert [one.status for one in run.results] == ["ok", "ok"]
    submit = {"type": "submit-manifest", "manifest": WEB}
    result = simulate(
        paused.app, (5_000_000, submit), (5_001_000, {"type": "scale-object", **scale}), until="8s"
    )
    assert (result.exit_code, result.stderr, json.loads(result.stdout)["digest"]) == (0, "", run.digest)
    with pytest.raises(synod.Error, match="Line 1: invalid YAML"):
        run.do("submit-manifest", manifest="a: b: c")


def test_python_raises_when_a_target_is_missing_at_commit() -> None:
    run = synod.Run()
    run.advance(5)
    run.do("untaint-node", node="c1", key=MISSING)
    with pytest.raises(synod.Error, match='untaint-node failed in run "classroom"'):
        run.advance(3)
    assert (run.now_s, run.results[0].status) == (8, "failed")
    run.advance(1)


@pytest.mark.slow
def test_only_the_first_requests_get_a_suggested_load(live: Harness) -> None:
    service = "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}"
    assert live.cli("apply", "-", input=f"{WEB}---\n{service}").exit_code == 0
    assert "--rate 20 --work-ms 1," in live.cli("object", "set-requests", "web").stderr
    assert "--rate" not in live.cli("object", "set-requests", "web", "--retries", "1").stderr


@pytest.mark.slow
def test_traffic_is_a_recorded_command(paused: Harness) -> None:
    run = paused.new_run("explore")
    assert run.cli("traffic", "on").exit_code == 0
    until_us = run.rest("/pace", {"speed": 100}).json["now_us"] + 30_000_000
    eventually(lambda: run.rest("").json["now_us"] > until_us, "30 s of traffic")
    run.rest("/pace", {"playing": False})
    assert run.cli("traffic", "off").exit_code == 0
    landmarks = run.rest("/landmarks").json["landmarks"]
    assert [fields["on"] for _, _, tag, fields in landmarks if tag == "background-set"] == [True, False]
    assert "task-requested" not in {tag for _, _, tag, _ in landmarks}


def test_raw_kubectl_request_without_a_run_is_told_the_path(paused: Harness) -> None:
    path = "/api/v1/namespaces/default/pods/web/eviction"
    response = paused.app.test_client().post(path, headers={"User-Agent": "kubectl/v1.32.0"})
    assert (response.status_code, response.json["kind"]) == (404, "Status")
    assert f"/k8s/RUN{path}" in response.json["message"]
