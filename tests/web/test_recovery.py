"""While a run is rebuilt, every request gets the answer of the finished run, or is told to try again."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pytest
from werkzeug.routing import Rule
from werkzeug.serving import make_server

from app.runs.info import Origin
from app.runs.rebuild import Rebuild
from app.server.common.scenario_text import scenario_text
from app.vocabulary.ids import SECOND
from app.web.api.models import ListedRun, RunMeta
from app.world.registry import COMMANDS
from tests.cli.missing_targets import valid_command
from tests.patience import eventually
from tests.support.permissions import CONNECTION_EVENTS, EVENTS, Socket
from tests.web.conftest import browser, start_app

API = "/api/v1"
Plain = dict[str, Any]
NOT_YET = "not yet"
UNTIL_US, HELD_AT_US = 3 * SECOND, SECOND
POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "web"},
    "spec": {"containers": [{"name": "c", "image": "web"}]},
}
COMMANDS_BEFORE = [
    {"at_us": 2 * SECOND, "command": {"type": "submit-manifest", "manifest": json.dumps([POD])}},
    {"at_us": UNTIL_US, "command": {"type": "cordon-node", "node": "c1"}},
]
"""The second one is still pending when the run is paused."""
PARAMETERS = {"namespace": "default", "name": "web", "pod": "web", "file": "pods.csv", "message": 1}
BODIES: dict[str, Plain] = {
    "open": {},
    "name": {"name": ""},
    "notes": {"at_us": None, "text": ""},
    "afresh": {},
    "verify": {},
    "commands": {"id": "new", "command": {"type": "kill-node", "node": "missing"}},
    "pace": {"until": "10s"},
    "documents": {"kind": "Pod", "key": "default/web", "fields": {"metadata": {"name": "web"}}},
    "preview": {"manifest": json.dumps(POD)},
    "talk": {"revision": 9, "talk": None},
    "talks": {"talk": {"title": "Mine", "steps": [{"at_us": 0, "caption": "One"}]}},
    "repeat": {"until_us": HELD_AT_US},
    "futures": {"count": 1, "horizon_s": 0.01},
}
"""A body for each route that changes or copies a run, by the last part of its path."""
WELL_FORMED: dict[str, Plain] = {
    "together": {"commands": [valid_command("kill-node")]},
    "submit-manifest": {"manifest": json.dumps(POD)},
}
CHANGING = [f"POST {API}/runs/<run>/{route}" for route in ("futures", "pace")]
"""These are sent only during the rebuild, and must be refused."""
KUBERNETES_PATHS = ("api/v1/pods", "api/v1/namespaces/default/pods/web", "api/v1/nodes", "apis", "version")
VOLATILE = ("bytes", "recording", "rebuilding", "pace_changes", "true_speed", "viewers")
OF_A_NEW_RUN = ("run", "created_at", "digest", "head_seq", "now_us", "reached_us")


class Server:
    """The app on a database, with one paused run."""

    def __init__(self, folder: Path, run: str = "") -> None:
        self.app = start_app(folder, scenario="intro")
        self.synod = synod = self.app.extensions["synod"]
        synod.runs.set_pace(synod.runs.registry.default, False, None, None)
        source = ("datacenter", scenario_text("datacenter"), 1, COMMANDS_BEFORE, UNTIL_US)
        self.run = run or synod.replays.record(*source, Origin("trace", {}))["run"]
        self.client = browser(self.app)
        # The first read of an object ties virtual time to the wall clock, which a run file records.
        self.client.get(f"/k8s/{self.run}/api/v1/pods")

    def meta(self) -> Plain:
        return dict(self.client.get(f"{API}/runs/{self.run}").get_json())

    def wait_until(self, condition: Callable[[Any], bool]) -> None:
        eventually(lambda: condition(self.meta()["rebuilding"]), "the rebuild has come that far")

    def requests(self) -> Iterator[tuple[str, str, str, Plain | None]]:
        """Yield a name, method, URL and body for every route that is about a run."""
        seqs = [command.seq for command in self.synod.runs.archive.commands(self.run)]
        for rule in self.app.url_map.iter_rules():
            for method in (
                sorted(set(rule.methods or ()) - {"HEAD", "OPTIONS"}) if "run" in rule.arguments else ()
            ):
                yield from self._requests_to(rule, method, seqs)

    def _requests_to(
        self, rule: Rule, method: str, seqs: list[int]
    ) -> Iterator[tuple[str, str, str, Plain | None]]:
        if ("other" in rule.arguments and method != "GET") or "/remedies" in rule.rule:
            return  # These read the runs as GET does, and then start or stop background work.
        if "/class/" in rule.rule:
            return  # These only change who may read a run.
        variants: list[Plain] = [{"seq": seq} for seq in seqs] if "seq" in rule.arguments else [{}]
        if "path" in rule.arguments and not rule.defaults:
            variants = [
                {"path": path} for path in (KUBERNETES_PATHS if method == "GET" else KUBERNETES_PATHS[1:2])
            ]
        for variant in variants:
            built = rule.build(
                {**PARAMETERS, "run": self.run, "other": self.run, **variant}, append_unknown=False
            )
            assert built is not None, f"add the parameters of {rule} to PARAMETERS"
            body = None
            if method not in ("GET", "DELETE"):
                bodies = BODIES | {"branch": {"at_seq": seqs[0]}}
                body = POD if rule.rule.startswith("/k8s/") else bodies[rule.rule.rpartition("/")[2]]
            yield " ".join([method, rule.rule, *map(str, variant.values())]), method, built[1], body

    def answers(self, rebuilding: bool) -> Plain:
        """Send every request, and return the comparable part of each response."""
        found = {}
        for name, method, url, body in self.requests():
            if name != f"DELETE {API}/runs/<run>" and (rebuilding or name not in CHANGING):
                found[name] = comparable(self.client.open(url, method=method, json=body), self.run)
        listed = self.client.get(f"{API}/runs").get_json()["runs"]
        found["GET /runs"] = without(next(meta for meta in listed if meta["run"] == self.run), VOLATILE)
        return found

    def socket_answers(self) -> Plain:
        found = {}
        for namespace, handlers in self.app.extensions["sockets"].server.handlers.items():
            socket = Socket(self, namespace, None)  # type: ignore[arg-type]
            for event in sorted(set(handlers) - CONNECTION_EVENTS, key=list(EVENTS[namespace]).index):
                params = {"command": BODIES["commands"], "pace": {"speed": 1}}.get(
                    event, EVENTS[namespace][event][1]
                )
                response = handlers[event](socket.sid, {"run": self.run, "to": self.run, **params})
                code = response.get("refused", {}).get("code")
                run = response["run"] if isinstance(response.get("run"), dict) else {}
                found[f"{namespace} {event}"] = (
                    NOT_YET if code == "run-not-ready" else (code, without(run, VOLATILE))
                )
                if code == "run-not-ready" and event == "host":
                    break  # The other events need the session that this one opens.
            handlers["disconnect"](socket.sid)
        return found


def without(plain: Plain, names: tuple[str, ...]) -> Plain:
    return {name: value for name, value in plain.items() if name not in names}


def comparable(response: Any, run: str) -> Any:
    body = response.get_json(silent=True)
    assert response.status_code not in (422, 500), response.text
    if not isinstance(body, dict):
        return response.status_code, response.data
    if "Retry-After" in response.headers:
        is_kubernetes = (response.status_code, body.get("reason")) == (503, "ServiceUnavailable")
        assert is_kubernetes or (body.get("error") or body["refused"])["code"] == "run-not-ready"
        return NOT_YET
    is_new_run = "rebuilding" in body and body["run"] != run
    return response.status_code, without(body, VOLATILE + (OF_A_NEW_RUN if is_new_run else ()))


@contextmanager
def held_rebuild() -> Iterator[None]:
    """Stop rebuilds at `HELD_AT_US`, before the first command. Those that end before `UNTIL_US` are not held."""
    released, original = threading.Event(), Rebuild.slice

    def held(rebuild: Rebuild, max_entries: int) -> bool:
        is_due = rebuild._run_state.world.now_us >= HELD_AT_US and rebuild.reached_us >= UNTIL_US
        return not (is_due and not released.wait(0.001)) and original(rebuild, min(max_entries, 50))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Rebuild, "slice", held)
        try:
            yield
        finally:
            released.set()


@pytest.fixture(autouse=True)
def no_snapshots(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.runs.snapshot.Snapshots.due", lambda *arguments, **options: False)


@pytest.fixture
def servers() -> Iterator[list[Server]]:
    started: list[Server] = []
    yield started
    for server in started:
        server.synod.stop()


def observe_rebuild(server: Server) -> Plain:
    server.wait_until(lambda progress: progress and progress["at_us"] >= HELD_AT_US)
    server.synod.runs.rebuild_wait_s = 0
    found = server.answers(rebuilding=True) | server.socket_answers()
    for tag in COMMANDS:
        body = {"id": tag, "command": valid_command(tag) | WELL_FORMED.get(tag, {})}
        response = server.client.post(f"{API}/runs/{server.run}/commands", json=body)
        assert comparable(response, server.run) == NOT_YET, (tag, response.text)
    assert server.meta()["rebuilding"] is not None
    server.synod.runs.rebuild_wait_s = server.synod.settings.api_timeout_s
    return found


def assert_same_or_not_yet(during: Plain, finished: Plain) -> None:
    assert {name: during[name] for name in CHANGING} == dict.fromkeys(CHANGING, NOT_YET)
    answered = {name: answer for name, answer in during.items() if answer != NOT_YET}
    assert answered == {name: finished[name] for name in answered}
    assert NOT_YET not in finished.values()


@pytest.mark.slow
@pytest.mark.parametrize("cause", ["restart", "unloading"])
@pytest.mark.inventory
def test_every_request_during_recovery(tmp_path: Path, servers: list[Server], cause: str) -> None:
    servers.append(server := Server(tmp_path))
    synod, run = server.synod, server.run
    before = server.answers(rebuilding=False) | server.socket_answers()
    with held_rebuild():
        if cause == "restart":
            synod.stop()
            servers.append(server := Server(tmp_path, run))
        else:
            synod.runs.call_in_loop(lambda: synod.runs.registry.close(run, "unloaded"))
            assert without(server.meta(), (*VOLATILE, "state")) == without(
                before["GET /runs"], ("state", *ListedRun.model_fields.keys() - RunMeta.model_fields.keys())
            )
            synod.runs.call_in_loop(lambda: synod.runs.registry.load(run))
        during = observe_rebuild(server)
    assert_same_or_not_yet(during, before)
    assert during[f"GET {API}/runs/<run>/entries"] != NOT_YET, "the recording stays readable"
    server.wait_until(lambda progress: progress is None)
    assert server.answers(rebuilding=False) | server.socket_answers() == before


@pytest.mark.slow
def test_every_request_to_a_new_branch(
    tmp_path: Path, servers: list[Server], monkeypatch: pytest.MonkeyPatch
) -> None:
    # The digest is empty until the last entry exists.
    monkeypatch.setitem(globals(), "VOLATILE", (*VOLATILE, "digest"))
    servers.append(server := Server(tmp_path))
    parent = server.meta()
    with held_rebuild():
        created = server.client.post(
            f"{API}/runs/{server.run}/branch", json={"at_seq": parent["head_seq"]}
        ).get_json()
        server.run = created["run"]
        during = observe_rebuild(server)
    assert (created["head_seq"], created["now_us"]) == (parent["head_seq"], UNTIL_US + 1)
    server.wait_until(lambda progress: progress is None)
    finished = server.answers(rebuilding=False) | server.socket_answers()
    assert_same_or_not_yet(during, finished)


def test_branch_that_was_unloaded_unfinished_is_completed_for_a_reader(
    tmp_path: Path, servers: list[Server]
) -> None:
    servers.append(server := Server(tmp_path))
    synod, head_seq = server.synod, server.meta()["head_seq"]
    entries = f"entries?from_seq={head_seq - 5}&to_seq={head_seq}"
    with held_rebuild():
        branch = synod.replays.branch(server.run, head_seq)["run"]
        synod.runs.call_in_loop(lambda: synod.runs.registry.close(branch, "unloaded"))
        assert synod.runs.meta(branch)["head_seq"] == head_seq
    found, expected = (
        server.client.get(f"{API}/runs/{run}/{entries}").get_json() for run in (branch, server.run)
    )
    assert found == expected


@pytest.mark.slow
@pytest.mark.parametrize("arguments", ["runs branch", "node kill s1", "runs playback --step entry"])
def test_command_line_waits_for_the_rebuild(
    tmp_path: Path, servers: list[Server], monkeypatch: pytest.MonkeyPatch, arguments: str
) -> None:
    servers.append(first := Server(tmp_path))
    first.synod.stop()
    with ExitStack() as held:
        held.enter_context(held_rebuild())
        servers.append(server := Server(tmp_path, first.run))
        # The rebuild continues only when the command says that it waits.
        monkeypatch.setattr("app.cli.client.warn", lambda _message: held.close())
        http = make_server("127.0.0.1", 0, server.app, threaded=True)
        threading.Thread(target=http.serve_forever, args=(0.01,), daemon=True).start()
        options = ["--server", f"http://127.0.0.1:{http.port}", "--run", server.run]
        result = server.app.test_cli_runner().invoke(args=[*arguments.split(), *options])
        http.shutdown()
        assert (result.exit_code, server.meta()["rebuilding"]) == (0, None), result.output
    printed = json.loads(result.stdout)
    assert printed.get("now_us", printed.get("at_us")) >= UNTIL_US
