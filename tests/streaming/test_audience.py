"""Audience sessions on a real server: the presenter console and phones."""

from __future__ import annotations

import urllib.error
import urllib.request
from collections.abc import Callable, Iterator

import pytest

from tests.patience import PATIENCE_S, eventually
from tests.streaming.phones import AudienceClient
from tests.streaming.viewers import ViewerClient
from tests.support.server import ServerProcess

DRIVE, WATCH = "drive-token", "watch-token"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    tokens = {"SYNOD_TOKEN_DRIVE": DRIVE, "SYNOD_TOKEN_WATCH": WATCH}
    process = ServerProcess(tmp_path_factory.mktemp("room"), tokens)
    process.start()
    yield process
    process.stop()


@pytest.fixture
def connect(server: ServerProcess) -> Iterator[Callable[..., AudienceClient]]:
    """Return a function that opens a connection with an optional token."""
    lines: list[AudienceClient] = []

    def open_connection(token: str | None = None) -> AudienceClient:
        lines.append(AudienceClient(server.url, token))
        return lines[-1]

    yield open_connection
    for connection in lines:
        connection.close()


@pytest.fixture
def run(server: ServerProcess) -> Iterator[str]:
    yield str(server.request("POST", "/api/v1/runs", {"scenario": "classroom", "seed": 7})["run"])
    server.pause_all()


@pytest.fixture
def console(connect: Callable[..., AudienceClient], run: str) -> Iterator[AudienceClient]:
    console = connect(DRIVE)
    assert console.call("host", run=run)["ok"]
    yield console
    console.call("end")


@pytest.fixture
def code(console: AudienceClient, run: str) -> str:
    return str(console.call("host", run=run)["code"])


@pytest.mark.slow
def test_phone_joins_with_only_the_code(
    server: ServerProcess, connect: Callable[..., AudienceClient], code: str
) -> None:
    with urllib.request.urlopen(f"{server.url}/join/{code}", timeout=PATIENCE_S) as page:
        assert page.status == 200
    phone = connect()
    assert phone.enter("WRONG")["refused"]["code"] == "room-unknown"
    assert phone.rejection_code("vote", option="s1") == "not-entered"
    assert phone.enter(code.lower())["you"]["name"] == "Ana"
    update = eventually(lambda: phone.last.get("show"), "the cluster state")
    assert set(update["picture"]["node"]) > {"s1", "s5", "c6"}


@pytest.mark.sweep
@pytest.mark.parametrize("token", [None, WATCH, "wrong"])
def test_hosting_requires_the_drive_token(
    connect: Callable[..., AudienceClient], run: str, token: str | None
) -> None:
    assert connect(token).rejection_code("host", run=run) == "watch-only"


def test_session_code_grants_no_access_to_the_run(
    server: ServerProcess, connect: Callable[..., AudienceClient], code: str
) -> None:
    phone = connect()
    assert phone.enter(code)["ok"]
    assert phone.rejection_code("ask", question="decided") == "no-desk"
    assert phone.rejection_code("end") == "no-desk"
    assert phone.rejection_code("act", id="1", act="kill") == "no-part"
    with pytest.raises(urllib.error.HTTPError, match="401") as raised:
        urllib.request.urlopen(f"{server.url}/api/v1/runs", timeout=PATIENCE_S)
    raised.value.close()


def test_repeated_requests_do_not_reach_another_poll(
    connect: Callable[..., AudienceClient], console: AudienceClient, code: str
) -> None:
    phone = connect()
    phone.enter(code)
    first = console.call("ask", question="decided", replaces="")["desk"]["asked"]["id"]
    assert phone.call("vote", option="yes", poll=first)["ok"]
    repeated = console.call("ask", question="decided", replaces="")["desk"]["asked"]
    assert (repeated["id"], len(repeated["votes"])) == (first, 1)
    second = console.call("ask", question="decided", replaces=first)["desk"]["asked"]
    assert (second["id"] != first, second["votes"]) == (True, [])
    assert phone.rejection_code("vote", option="yes", poll=first) == "vote-replaced"


def test_prediction_is_graded_by_the_run(
    server: ServerProcess,
    connect: Callable[..., AudienceClient],
    console: AudienceClient,
    code: str,
    run: str,
) -> None:
    phone = connect()
    phone.enter(code)
    assert console.call("ask", question="decided")["ok"]
    assert phone.call("vote", option="yes")["you"]["vote"] == "yes"
    console.wait_for("desk.asked.votes.0.1", "yes")
    server.request("POST", f"/api/v1/runs/{run}/pace", {"playing": True, "speed": 20})
    phone.wait_for("show.asked.state", "told")
    assert phone.last["show"]["asked"]["answer"] == "yes"
    assert phone.last["show"]["asked"]["proof"]["tag"] == "value-chosen"
    phone.wait_for("you.right", 1)
    assert phone.rejection_code("vote", option="no") == "vote-late"


@pytest.mark.slow
def test_reconnected_phone_keeps_its_identity(
    connect: Callable[..., AudienceClient], console: AudienceClient, code: str
) -> None:
    phone = connect()
    phone.enter(code)
    console.call("rule", parts=True)
    console.call("ask", question="next-leader")
    phone.call("hold", machine="s3")
    phone.call("vote", option="s2")
    phone.close()
    console.wait_for("desk.people.0.here", False)
    phone.connect()
    you = phone.enter(code)["you"]
    assert (you["name"], you["part"], you["vote"]) == ("Ana", "s3", "s2")


def test_participant_controls_the_node_they_hold(
    server: ServerProcess,
    connect: Callable[..., AudienceClient],
    console: AudienceClient,
    code: str,
    run: str,
) -> None:
    phone = connect()
    phone.enter(code)
    console.call("rule", parts=True)
    assert phone.call("hold", machine="c2")["you"]["part"] == "c2"
    accepted = phone.call("act", id="once", act="kill")
    assert phone.call("act", id="once", act="kill") == accepted
    assert phone.rejection_code("act", id="twice", act="kill") == "already-down"
    path = f"/api/v1/runs/{run}/entries?from_seq={accepted['seq']}&to_seq={accepted['seq']}"
    entry = server.request("GET", path)["entries"][0]
    assert entry["command"] == {"type": "kill-node", "node": "c2"}
    assert "Ana" not in str(entry)
    phone.wait_for("show.picture.node.c2.state", "down")


def test_phones_receive_captions(
    server: ServerProcess, connect: Callable[..., AudienceClient], code: str, run: str
) -> None:
    phone, presenter = connect(), ViewerClient(server.url, run, DRIVE).connect()
    phone.enter(code)
    assert presenter.join()["ok"]
    assert presenter.call("say", {"run": run, "title": "Kill the leader", "text": "It loses its power."})[
        "ok"
    ]
    phone.wait_for("show.said.text", "It loses its power.")
    presenter.close()
    phone.wait_for("show.said", None)


@pytest.mark.slow
def test_session_can_move_to_another_run(
    server: ServerProcess, connect: Callable[..., AudienceClient], console: AudienceClient, code: str
) -> None:
    phone = connect()
    phone.enter(code)
    console.call("rule", parts=True)
    phone.call("hold", machine="s1")
    other = server.request("POST", "/api/v1/runs", {"scenario": "single-decree", "seed": 7})["run"]
    assert console.call("host", run=other, code=code)["code"] == code
    phone.wait_for("show.run", other)
    phone.wait_for("you.part", "")
    assert "p1" in phone.last["show"]["picture"]["node"]


def test_leaving_ends_all_connections_of_a_participant(
    connect: Callable[..., AudienceClient], console: AudienceClient, code: str
) -> None:
    connection, same = connect(), connect()
    connection.enter(code)
    same.enter(code)
    assert connection.call("leave")["ok"]
    same.wait_for("over.why", "left")
    assert same.rejection_code("hold", machine="s1") == "not-entered"
    console.wait_for("desk.people", [])


def test_session_can_be_restored_with_its_code(connect: Callable[..., AudienceClient], run: str) -> None:
    console, phone = connect(DRIVE), connect()
    assert console.rejection_code("host", run=run, code="OIL10") == "room-unknown"
    assert console.call("host", run=run, code="ABCDE")["code"] == "ABCDE", (
        "as sent by a dashboard after a restart"
    )
    assert phone.enter("ABCDE")["ok"]
    console.call("end")


def test_kicked_participant_loses_access(
    connect: Callable[..., AudienceClient], console: AudienceClient, code: str
) -> None:
    phone, other = connect(), connect()
    phone.enter(code)
    other.enter(code, "Ben")
    console.wait_for("desk.people.1.name", "Ben")
    console.call("kick", person=console.last["desk"]["people"][0]["id"])
    phone.wait_for("over.why", "kicked")
    assert phone.rejection_code("vote", option="s1") == "not-entered"
    assert phone.enter(code)["refused"]["code"] == "room-closed-to-you"
    console.call("end")
    other.wait_for("over.why", "ended")
    assert other.enter(code, "Ben")["refused"]["code"] == "room-unknown"


def test_viewer_drives_only_with_the_drive_token(server: ServerProcess) -> None:
    run = server.request("GET", "/api/v1/runs")["default"]
    anonymous = ViewerClient(server.url, run)
    with pytest.raises(Exception, match=r"refused|namespaces"):
        anonymous.connect()
    anonymous.close()
    watcher, pause = ViewerClient(server.url, run, WATCH).connect(), {"run": run, "playing": False}
    joined = watcher.join()
    assert (joined["ok"], joined["driver"], joined["access"]["whose"]) == (True, False, "default")
    assert watcher.call("pace", pause)["refused"]["code"] == "watch-only"
    assert watcher.call("join", {"run": run, "token": DRIVE})["driver"] is True
    assert watcher.call("pace", pause)["ok"]
    watcher.close()
