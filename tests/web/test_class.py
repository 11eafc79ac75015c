"""A server in class mode: joining, ownership, the projector, results and restarts."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from app.web.route_access import Grant, Permission
from tests.patience import eventually
from tests.support.class_members import Class, Member, error
from tests.support.permissions import API, EVENTS, WATCH, declared_access, expected_permission, routes
from tests.support.saved_secrets import ENCODED, SUBMIT
from tests.web.conftest import Browser, browser

KILL = {"type": "kill-node", "node": "s1"}
CHALLENGE = "two-faults"


@pytest.fixture(scope="module")
def room(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Class]:
    with Class(tmp_path_factory.mktemp("class"), token_watch=WATCH) as started:
        yield started


# -- joining ------------------------------------------------------------------------------------------


def test_only_submitting_the_form_adds_a_student(room: Class) -> None:
    before = room.lecturer.get("/class/students").json["students"]
    visitor = Member(browser(room.app))
    assert "Set-Cookie" not in visitor.client.get(f"/class/{room.code}").headers
    assert error(visitor.get("/runs")) == (401, "token-unknown")
    assert error(visitor.post("/class/join", code="wrong")) == (404, "class-code")
    for name in ("a" * 41, "a\nb", "a\x00"):
        assert visitor.post("/class/join", code=room.code, name=name).status_code == 422
    assert room.lecturer.get("/class/students").json["students"] == before


def test_joining_again_keeps_the_identity(room: Class) -> None:
    student = room.join()
    name = f"Student {len(room.lecturer.get('/class/students').json['students'])}"
    for member, role in ((student, "student"), (room.lecturer, "drive")):
        token = member.token
        assert member.post("/class/join", code=room.code).json["role"] == role
        assert member.token == token
    assert student.get("/class").json["name"] == name
    assert student.post("/class/name", name=" 李明 ").json["name"] == "李明"
    assert student.sandbox() == student.sandbox() == student.get("/runs").json["default"]
    assert room.with_token(student.token[:-1]).get("/runs").status_code == 401


def test_only_a_student_hands_a_browser_over_without_the_code(room: Class) -> None:
    computer = room.join("First")
    sandbox = computer.sandbox()
    assert computer.post("/class/join", code="", name="Second", hand_over=True).status_code == 201
    assert computer.get("/class").json["name"] == "Second"
    assert error(computer.get(f"/runs/{sandbox}")) == (403, "sandbox-private")
    assert room.row("First")["run"] == sandbox
    assert error(Member(browser(room.app)).post("/class/join", code="", hand_over=True)) == (
        404,
        "class-code",
    )
    assert room.lecturer.post("/class/join", code=room.code, hand_over=True).json["role"] == "drive"


@pytest.mark.slow
def test_a_whole_class_joins_from_one_address_and_is_limited_per_student(tmp_path: Path) -> None:
    with Class(tmp_path, students_max=200, limit_per_minute=210) as room:
        students = [room.join() for _ in range(200)]
        assert error(Member(browser(room.app)).post("/class/join", code=room.code)) == (409, "class-full")
        assert [students[0].get("/class").status_code for _ in range(211)] == [200] * 210 + [429]
        assert students[1].get("/class").status_code == 200


@pytest.mark.slow
def test_server_without_a_class_has_no_join_link(client: Browser) -> None:
    assert error(client.post(f"{API}/class/join", json={"code": "abc"})) == (404, "class-off")


# -- what a student may do ----------------------------------------------------------------------------

LECTURER_ONLY = {
    "GET /metrics",
    *(
        route.replace(" ", f" {API}")
        for route in (
            "GET /class/students",
            "GET /class/runs",
            "PUT /class/runs/<run>",
            "DELETE /class/runs/<run>",
            "GET /class/questions.csv",
            "GET /class/results.csv",
            "POST /class/projector",
            "POST /class/renew",
            "POST /clusters/what-if",
            "GET /comparisons",
            "POST /comparisons",
            "GET /comparisons/<comparison>",
            "DELETE /comparisons/<comparison>",
            "POST /comparisons/<comparison>/open",
            "POST /searches",
            "GET /searches/<search>",
            "GET /findings/<finding>",
            "POST /findings/<finding>/open",
            "DELETE /searches/<search>",
            "POST /runs/<run>/futures",
            "GET /futures/<futures>",
            "DELETE /futures/<futures>",
            "POST /futures/<futures>/open",
            "POST /openings/database",
        )
    ),
}
WITHOUT_CONTROL = {"branch", "talks", "afresh", "documents", "repeat", "remedies", "<remedies>"}
"""The only requests other than GET that a student may send for the lecturer's run."""


def test_every_route_is_either_granted_or_known_to_be_denied(room: Class) -> None:
    protected = {
        f"{method} {rule.rule}"
        for rule, method in routes(room.app)
        if method not in ("HEAD", "OPTIONS") and expected_permission(rule, method) is not Permission.PUBLIC
    }
    granted = {f"{method} {rule}" for (method, rule), it in declared_access(room.app).items() if it.grant}
    assert granted <= protected
    assert protected - granted == LECTURER_ONLY


@pytest.mark.slow
@pytest.mark.parametrize("whose", ["own", "lecturer", "classmate"])
@pytest.mark.inventory
def test_every_route_with_a_student_token(room: Class, whose: str) -> None:
    student = room.join()
    own = student.sandbox()
    run = {"own": own, "lecturer": room.run, "classmate": room.join().sandbox()}[whose]
    grants = {route: access.grant for route, access in declared_access(room.app).items()}
    for rule, method in routes(room.app):
        grant = grants.get(("GET" if method == "HEAD" else method, rule.rule))
        built = rule.build(dict.fromkeys(rule.arguments, "1") | {"run": run, "other": own}, False)
        assert built is not None
        allowed = grant is not None or expected_permission(rule, method) is Permission.PUBLIC
        if allowed and "run" in rule.arguments and grant is not Grant.PAGE and whose != "own":
            last = rule.rule.rpartition("/")[2]
            reads = (method in ("GET", "HEAD") and last not in ("embed", "notes")) or last in WITHOUT_CONTROL
            allowed = whose == "lecturer" and (reads or "/comparison/" in rule.rule)
        if (whose, method, rule.rule) == ("own", "DELETE", f"{API}/runs/<run>"):
            continue  # The remaining routes need the run.
        body = None if method in ("GET", "HEAD") else []
        status = student.client.open(built[1], method=method, json=body).status_code
        assert status not in (401, 403, 500) if allowed else status == 403, f"{method} {rule}: {status}"
    compared = student.get(f"/runs/{own}/difference/{run}")
    assert (compared.status_code == 403) == (whose == "classmate")


def test_every_socket_event_with_a_student_token(room: Class) -> None:
    student = room.join()
    allowed = {
        student.sandbox(): {"join", "command", "pace", "slow_motion", "say", "leave"},
        room.run: {"join", "leave"},
        room.join().sandbox(): {"leave"},
    }
    live, audience = room.socket(student), room.socket(student, "/room")
    for run, events in allowed.items():
        codes = {
            event: live.emit(event, run=run, to=room.run, **params)
            for event, (_, params) in EVENTS["/live"].items()
        }
        assert {event for event, code in codes.items() if not code} == events
        codes = {
            event: audience.emit(event, run=run, **params) for event, (_, params) in EVENTS["/room"].items()
        }
        assert {event for event, code in codes.items() if not code} == {"attend", "leave"}


@pytest.mark.slow
def test_joining_an_own_run_gives_no_control_over_another(room: Class) -> None:
    student = room.join()
    socket = room.socket(student)
    assert socket.emit("join", run=student.sandbox()) == ""
    assert socket.emit("command", run=room.run, id="1", command=KILL) == "not-your-run"


@pytest.mark.slow
def test_every_new_run_belongs_to_its_student(room: Class) -> None:
    student, classmate = room.join(), room.join()
    home, file = student.sandbox(), student.get(f"/runs/{room.run}/file").text
    opening = student.post("/openings", file=file).json["opening"]
    eventually(lambda: student.get(f"/openings/{opening}").json["state"] == "done", "the file is open")
    assert error(classmate.client.delete(f"{API}/openings/{opening}")) == (404, "opening-unknown")
    created = {
        home,
        opening,
        student.branch(room.run),
        student.paused(student.post("/runs", scenario="raft")),
        student.paused(student.post(f"/runs/{room.run}/afresh")),
        student.paused(student.post("/files", file=file)),
        student.paused(student.post(f"/challenges/{CHALLENGE}/open")),
    }
    listed = student.get("/runs").json["runs"]
    assert {run["run"] for run in listed[:7]} == created
    assert room.run in {run["run"] for run in listed[7:]}
    by_owner = f"/runs?owner={listed[0]['owner']}"
    for other in (classmate, room.lecturer):
        assert created.isdisjoint(run["run"] for run in other.get("/runs").json["runs"])
    assert classmate.get(by_owner).json["runs"] == room.with_token(WATCH).get(by_owner).json["runs"] == []
    assert {run["run"] for run in room.lecturer.get(by_owner).json["runs"]} == created


@pytest.mark.slow
def test_lesson_opened_by_a_student_is_shared_and_read_only(room: Class) -> None:
    student, lesson = room.join("Reader"), room.lecturer.get("/lessons").json["lessons"][0]
    path = f"/lessons/{lesson['id']}/open"
    run = eventually(lambda: student.post(path).json["run"], "the lesson is recorded")
    assert error(student.post(f"/runs/{run}/pace", playing=True)) == (403, "not-your-run")
    assert room.join().branch(run)
    assert room.synod.runs.archive.default_run().run != run
    assert student.post("/class/progress", lesson=lesson["id"], step=10**30).status_code == 422
    assert student.post("/class/progress", lesson="missing", step=1).status_code == 404


def test_student_cannot_test_guesses_against_the_placeholders_of_others(room: Class) -> None:
    student = room.join()
    run = student.sandbox()
    real = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "a", "uid": "1"},
        "data": {"a": "b"},
    }

    def placeholders(member: Member) -> set[str]:
        url = f"{member.kubernetes_url(run)}/api/v1/namespaces/default/configmaps?dryRun=All"
        [previewed] = member.post(f"/runs/{run}/preview", manifest=json.dumps(real)).json["objects"]
        return {one["data"]["a"] for one in (browser(room.app).post(url, json=real).json, previewed["after"])}

    [own], [other] = placeholders(student), placeholders(room.lecturer)
    assert own != other


def test_kubeconfig_controls_only_the_students_own_run(room: Class) -> None:
    student, kubectl = room.join(), browser(room.app)
    own, other = student.sandbox(), room.join().sandbox()
    url, nodes = student.kubernetes_url(own), "/api/v1/nodes"
    create, team = "/api/v1/namespaces?dryRun=All", {"metadata": {"name": "team"}}
    assert kubectl.post(url + create, json=team).status_code == 201
    assert kubectl.get(student.kubernetes_url(room.run) + nodes).status_code == 200
    assert kubectl.post(student.kubernetes_url(room.run) + create, json=team).status_code == 403
    for run in (room.run, other):
        assert kubectl.get(url.replace(own, run) + nodes).status_code == 401
    assert student.client.get(f"/k8s/{other}{nodes}").status_code == 403
    assert room.with_token(url.rpartition("~")[2]).get("/runs").status_code == 401


@pytest.mark.slow
def test_copy_of_the_lecturers_run_has_no_secret_values(room: Class) -> None:
    lecturer, student = room.lecturer, room.join()

    def with_secret(member: Member) -> str:
        run = member.paused(member.post("/runs", scenario="classroom"))
        assert member.post(f"/runs/{run}/commands", id="a", command=SUBMIT).status_code == 201
        member.post(f"/runs/{run}/pace", playing=True, speed=100)
        path = f"/k8s/{run}/api/v1/namespaces/default/secrets/login"
        eventually(lambda: member.client.get(path).status_code == 200, "the Secret is stored")
        return member.paused(member.get(f"/runs/{run}"))

    def reveals(member: Member, run: str) -> list[bool]:
        paths = (f"{API}/runs/{run}/file?include_secrets=true", f"/k8s/{run}/api/v1/secrets")
        return [ENCODED in member.client.get(path).text for path in paths]

    run = with_secret(lecturer)
    room.show(run)
    assert reveals(student, run) == reveals(student, student.branch(run)) == [False, False]
    assert reveals(lecturer, lecturer.branch(run)) == [True, True]
    assert reveals(student, student.branch(with_secret(student))) == [True, True]


@pytest.mark.slow
def test_full_server_names_the_setting_only_to_the_lecturer(tmp_path: Path) -> None:
    with Class(tmp_path, runs_max=1) as room:
        room.lecturer.post(f"/runs/{room.run}/pace", playing=True)
        room.socket(room.lecturer).emit("join", run=room.run)
        assert room.join().post("/class/sandbox").status_code == 200
        for member, is_named in ((room.join(), False), (room.lecturer, True)):
            response = member.post("/runs", scenario="classroom")
            assert error(response) == (409, "too-many-runs")
            assert ("SYNOD_RUNS_MAX" in response.text) == is_named


# -- the lecturer -------------------------------------------------------------------------------------


def test_classmates_can_watch_a_sandbox_only_while_it_is_projected(room: Class) -> None:
    owner, classmate = room.join("Owner"), room.join()
    run = owner.sandbox()
    assert error(room.lecturer.post("/class/projector", run=room.run)) == (409, "not-a-sandbox")
    assert not room.row("Owner")["online"]
    room.lecturer.post("/class/projector", run=run)
    assert classmate.get("/class").json["screen"] == run
    sockets = [room.socket(owner), room.socket(classmate)]
    assert [socket.emit("join", run=run) for socket in sockets] == ["", ""]
    assert room.row("Owner")["online"]
    assert error(classmate.post(f"/runs/{run}/pace", playing=True)) == (403, "not-your-run")
    assert room.lecturer.post("/class/projector", run="").json["screen"] == room.run
    assert error(classmate.get(f"/runs/{run}")) == (403, "sandbox-private")
    assert [room.synod.runs.hub.viewers[socket.sid].run for socket in sockets] == [run, ""]


@pytest.mark.slow
def test_watch_token_reads_metrics_but_neither_results_nor_the_join_link(room: Class) -> None:
    watcher = room.with_token(WATCH)
    assert watcher.client.get("/metrics").status_code == 200
    for path in ("/class/students", "/class/results.csv", "/class/questions.csv", "/class/runs"):
        assert error(watcher.get(path)) == (403, "lecturer-only")
    assert room.lecturer.get("/class/students").json["join_path"] == f"/class/{room.code}"


@pytest.mark.slow
def test_win_is_recorded_without_a_page_and_only_for_its_player(room: Class) -> None:
    name = "=王芳"
    winner, copier = room.join(name), room.join("Copier")
    run = winner.paused(winner.post(f"/challenges/{CHALLENGE}/open"))
    partition = {"type": "partition", "groups": [["s2", "s3"], ["s4", "s5", "w1", "w2"]]}
    for number, command in enumerate((KILL, partition)):
        assert winner.post(f"/runs/{run}/commands", id=str(number), command=command).status_code == 201
    winner.post(f"/runs/{run}/pace", playing=True, speed=100)
    eventually(lambda: room.row(name)["challenges"][CHALLENGE]["state"] == "won", "the win is recorded")
    winner.post(f"/runs/{run}/pace", playing=False)
    winner.post(f"/challenges/{CHALLENGE}/open")

    room.lecturer.post("/class/projector", run=run)
    for copy in (
        copier.branch(run),
        copier.post("/files", file=winner.get(f"/runs/{run}/file").text).json["run"],
    ):
        assert copier.get(f"/runs/{copy}/challenge").json["score"]["state"] == "won"
    room.lecturer.post("/class/projector", run="")
    assert room.row("Copier")["challenges"] == {}

    exported = room.lecturer.get("/class/results.csv").data
    assert exported.startswith(b"\xef\xbb\xbfnumber,name,")
    rows = {row["name"]: row for row in csv.DictReader(io.StringIO(exported.decode("utf-8-sig")))}
    cells = [rows[f"'{name}"][f"{CHALLENGE}:{part}"] for part in ("result", "commands", "attempts")]
    assert cells == ["won", "2", "2"]


@pytest.mark.slow
def test_class_survives_a_restart_and_a_new_class_revokes_it(tmp_path: Path) -> None:
    with Class(tmp_path) as first:
        student = first.join("Ana")
        run = student.sandbox()
        url = student.kubernetes_url(run) + "/api/v1/nodes"
    with Class(tmp_path) as room:
        assert (room.code, room.lecturer.token, room.run) == (first.code, first.lecturer.token, first.run)
        student, kubectl = room.with_token(student.token), browser(room.app)
        assert student.sandbox() == run
        assert kubectl.get(url).status_code == 200
        socket = room.socket(student)
        assert socket.emit("join", run=run) == ""

        assert room.lecturer.post("/class/renew").json["students"] == []
        assert student.get(f"/runs/{run}").status_code == kubectl.get(url).status_code == 401
        assert socket.emit("pace", run=run, playing=True) == "not-connected"
        assert socket.sid not in room.synod.runs.hub.viewers
        assert error(student.post("/class/join", code=first.code)) == (404, "class-code")
        assert student.post("/class/join", code=room.code).json["name"] == "Student 1"
        assert room.lecturer.get(f"/runs/{run}").status_code == 200


def test_student_reads_only_the_notes_of_their_own_demo(room: Class) -> None:
    student = room.join()
    own, shared = student.sandbox(), room.lecturer.paused(room.lecturer.post("/runs", scenario="raft"))
    room.show(shared)
    body = {
        "revision": 0,
        "talk": {"title": "Talk", "steps": [{"at_us": 0, "caption": "Hi", "notes": "private"}]},
    }
    for member, run, status in ((student, shared, 403), (room.lecturer, shared, 200), (student, own, 200)):
        assert member.client.put(f"{API}/runs/{run}/talk", json=body).status_code == status
    assert "private" in student.get(f"/runs/{own}/talk?notes=true").text
    assert student.get(f"/runs/{shared}/talk?notes=true").status_code == 403
    assert student.get(f"/runs/{shared}/talk").json["talk"]["steps"][0]["notes"] == ""
    assert [talk["run"] for talk in student.get("/talks").json["talks"]] == [own]


def test_student_resets_only_their_own_run(room):
    student = room.join()
    assert student.post(f"/runs/{room.run}/afresh?replace=true").status_code == 403
    student.paused(student.post(f"/runs/{student.sandbox()}/afresh?replace=true"))


def test_reset_run_becomes_the_sandbox(room):
    student = room.join()
    first = student.sandbox()
    second = student.paused(student.post(f"/runs/{first}/afresh?replace=true"))
    assert student.sandbox() == student.get("/runs").json["default"] == second
    assert student.client.delete(f"/api/v1/runs/{first}").status_code < 300
    assert student.sandbox() == second


def test_branch_becomes_the_sandbox_only_after_an_upgrade(room):
    student = room.join()
    first = student.sandbox()
    branch = student.branch(first)
    assert student.sandbox() == first
    archive, version = room.synod.runs.archive, room.synod.runs.engine.core_version
    archive.set_version(first, version, "b0")  # It has replayed identically, so it can continue.
    assert student.sandbox() == first
    archive.set_version(first, "b0", "")
    student.branch(first)
    assert student.sandbox() == branch
