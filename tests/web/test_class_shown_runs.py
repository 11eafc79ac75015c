"""A run of the lecturer's is private until it is shown, for students and for the watch token alike."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock

import pytest

from app.kubeapi.http.access import secret_of
from app.server.common.permissions import embed_token
from app.web.route_access import Grant, Permission
from tests.patience import eventually
from tests.support.class_members import Class, Member, error
from tests.support.class_polls import call
from tests.support.permissions import API, WATCH, Socket, expected_permission, routes
from tests.support.talk_server import talk_at
from tests.web.conftest import browser, running

SECRET = "exam-answer"
WRITE = {"type": "put-key", "client": "w1", "key": "x", "value": "1"}
DUMP = (
    '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}, "status": {"allocatable": {"cpu": "4"}}}'
)


@pytest.fixture(scope="module")
def room(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Class]:
    with Class(tmp_path_factory.mktemp("class"), token_watch=WATCH) as started:
        yield started


@pytest.fixture
def desk(room: Class) -> Iterator[Socket]:
    """The lecturer's dashboard, which leads the class."""
    socket = room.socket(room.lecturer, "/room")
    yield socket
    socket.handlers["disconnect"](socket.sid)


@pytest.fixture(params=["student", "watch token"])
def reader(request: pytest.FixtureRequest, room: Class) -> Member:
    return room.join() if request.param == "student" else room.with_token(WATCH)


def new_run(member: Member) -> str:
    run = member.paused(member.post("/runs", scenario="classroom", playing=False))
    assert member.post(f"/runs/{run}/commands", id="a", command=WRITE).status_code == 201
    assert member.post(f"/runs/{run}/pace", until="2s", speed=100, wait=True).status_code == 200
    return run


def reads(member: Member, run: str) -> bool:
    status = member.get(f"/runs/{run}").status_code
    assert status in (200, 403)
    return status == 200


def shown(room: Class) -> set[str]:
    return {row["run"] for row in room.lecturer.get("/class/runs").json["runs"]}


def listed(member: Member, search: str = "") -> set[str]:
    return {row["run"] for row in member.get(f"/runs?search={search}").json["runs"]}


def talk_of(room: Class, run: str) -> str:
    return room.lecturer.post(f"/runs/{run}/talks", talk=talk_at(1)).json["recording"]


def opened_file(room: Class) -> str:
    student = room.join()
    file = student.get(f"/runs/{new_run(student)}/file").text
    return room.lecturer.post("/files", file=file).json["run"]


def opened_talk(room: Class) -> str:
    file = room.lecturer.get(f"/runs/{talk_of(room, new_run(room.lecturer))}/file").text
    return room.lecturer.post("/files", file=file).json["run"]


def withdrawn(room: Class) -> str:
    run = new_run(room.lecturer)
    room.withdraw(run)
    return run


def branch(room: Class, run: str, **options) -> str:
    head_seq = room.lecturer.get(f"/runs/{run}").json["head_seq"]
    return room.lecturer.post(f"/runs/{run}/branch", at_seq=head_seq, **options).json["run"]


@pytest.mark.slow
@pytest.mark.inventory
def test_no_route_reveals_a_private_run(room: Class, reader: Member) -> None:
    lecturer = room.lecturer
    run = new_run(lecturer)
    lecturer.client.put(f"{API}/runs/{run}/name", json={"name": SECRET})
    talk = lecturer.post(f"/runs/{run}/talks", talk=talk_at(1) | {"title": SECRET}).json["recording"]
    sides = lecturer.post(f"/runs/{run}/repeat", settings={"heartbeat": "500ms"}).json["runs"]
    for rule, method in routes(room.app):
        if expected_permission(rule, method) is Permission.PUBLIC or rule.rule == "/metrics":
            continue
        is_page = room.app.view_functions[rule.endpoint].access.grant is Grant.PAGE
        names_run = bool({"run", "other"} & rule.arguments) and not is_page
        for one, other in (
            ((run, room.run), (room.run, run), sides) if "other" in rule.arguments else [(run, "")]
        ):
            values = dict.fromkeys(rule.arguments, "1") | {"run": one, "other": other}
            path = rule.build({name: values[name] for name in rule.arguments})[1]
            response = reader.client.open(path, method=method, json=None if method in ("GET", "HEAD") else [])
            assert response.status_code == 403 or not names_run, (method, path)
            assert not any(text in response.text for text in (SECRET, run, talk, *sides)), (method, path)
    for query in (SECRET, run, "classroom", "talks"):
        assert not {run, talk} & listed(reader, query)
    assert reader.client.get(f"/k8s/{run}/api/v1/nodes").status_code == 403
    assert room.socket(reader).emit("join", run=run) == "run-private"


def test_nothing_that_is_derived_from_the_watch_token_opens_a_private_run(room: Class) -> None:
    run, visitor = new_run(room.lecturer), browser(room.app)
    for one, status in ((run, 403), (room.run, 200)):
        assert visitor.get(f"/k8s/{one}~{secret_of(WATCH, one)}/api/v1/nodes").status_code == status
    without_class = room.synod.settings.model_copy(update={"class_mode": False})
    assert room.with_token(embed_token(without_class, run)).get(f"/runs/{run}").status_code == 401
    assert room.with_token(WATCH).get(f"/runs/{room.run}/embed").status_code == 403


@pytest.mark.slow
@pytest.mark.parametrize(
    ("make", "least"),
    [
        pytest.param(lambda room: new_run(room.lecturer), "present", id="own run"),
        pytest.param(lambda room: branch(room, room.run), "present", id="branch of a shown run"),
        pytest.param(lambda room: talk_of(room, new_run(room.lecturer)), "present", id="talk"),
        pytest.param(opened_file, "present", id="a student's file"),
        pytest.param(opened_talk, "present", id="a talk's file"),
        pytest.param(lambda room: room.lecturer.post("/clusters", objects=DUMP).json["run"], "present", id="cluster"),
        pytest.param(lambda room: branch(room, room.join().sandbox()), "present", id="copy of a sandbox"),
        pytest.param(lambda room: branch(room, withdrawn(room)), "present", id="branch of a withdrawn run"),
        pytest.param(withdrawn, "show", id="withdrawn run"),
        pytest.param(lambda room: room.join().sandbox(), "project", id="sandbox"),
    ],
)  # fmt: skip
def test_what_it_takes_to_bring_the_class_to_a_run(room: Class, desk: Socket, make, least: str) -> None:
    run, student, steps = make(room), room.join(), ["open", "return", "present", "show", "project"]
    eventually(lambda: room.lecturer.get(f"/runs/{run}").json["rebuilding"] is None, "the run is ready")
    viewer = room.socket(room.lecturer)
    assert viewer.emit("join", run=run) == viewer.emit("move", run=room.run, to=run) == ""
    for how in steps[:-1]:
        assert desk.emit("host", run=run, how=how) == ""
        is_shown = steps.index(how) >= steps.index(least)
        assert (student.get("/class").json["screen"] == run) == (run in shown(room)) == is_shown, how
        assert reads(student, run) == is_shown, how


@pytest.mark.parametrize(
    ("params", "leads"),
    [
        pytest.param({"how": "present"}, True, id="the leader moves on"),
        pytest.param({"how": "present", "move": False}, False, id="a reloaded tab while another leads"),
        pytest.param({"how": "present", "move": False, "tab": "a"}, True, id="the leader reconnects"),
        pytest.param({"how": "present", "code": "STALE"}, False, id="a tab from an expired session"),
        pytest.param({"how": "show", "code": "STALE"}, True, id="a click in that tab"),
        pytest.param({"how": "open"}, False, id="a tab that only looks"),
    ],
)
def test_only_the_leading_tab_shows_runs(room: Class, desk: Socket, reader, params, leads) -> None:
    desk.emit("host", run=room.run, tab="a")
    run, tab = new_run(room.lecturer), room.socket(room.lecturer, "/room")
    response = call(tab, "host", run=run, **params)
    assert response["questions"]
    assert response["leads"] == (response["desk"]["run"] == run) == reads(reader, run) == leads
    tab.handlers["disconnect"](tab.sid)
    assert (run in listed(reader)) == leads


@pytest.mark.parametrize("is_lecturer", [False, True])
def test_viewers_learn_of_a_presenters_run_once_it_is_shown(
    room: Class, desk: Socket, monkeypatch, is_lecturer
) -> None:
    run, presenter = new_run(room.lecturer), room.socket(room.lecturer)
    watcher = room.socket(room.lecturer if is_lecturer else room.with_token(WATCH))
    assert watcher.emit("join", run=room.run) == presenter.emit("join", run=run) == ""
    monkeypatch.setattr(room.synod.runs.hub.transport, "send", send := Mock())

    def moves() -> list[str]:
        return [
            data["title"]
            for (event, data, sid), _ in send.call_args_list
            if (event, sid) == ("moved", watcher.sid)
        ]

    presenter.emit("move", run=room.run, to=run, title=SECRET)
    assert moves() == []
    desk.emit("host", run=run)
    assert moves() == [SECRET]


def test_talk_and_its_detours_are_shown_and_withdrawn_together(room: Class, desk: Socket) -> None:
    talk = talk_of(room, new_run(room.lecturer))
    desk.emit("host", run=talk, how="present")
    detour = room.lecturer.paused(room.lecturer.get(f"/runs/{branch(room, talk, detour=True)}"))
    desk.emit("host", run=detour, how="present")
    assert [reads(room.join(), run) for run in (detour, talk)] == [True, True]
    room.withdraw(talk)
    later = room.lecturer.paused(room.lecturer.get(f"/runs/{branch(room, talk, detour=True)}"))
    desk.emit("host", run=later, how="present")
    assert [reads(room.join(), run) for run in (detour, later, talk)] == [False, False, False]


def test_withdrawing_ends_every_access_and_leaves_the_copies(room: Class, desk: Socket, reader) -> None:
    run, student = new_run(room.lecturer), room.join()
    desk.emit("host", run=run)
    viewer, url, copy = room.socket(reader), reader.kubernetes_url(run), student.branch(run)
    assert viewer.emit("join", run=run) == ""
    assert run not in {row["run"] for row in room.withdraw(run).json["runs"]}
    assert error(reader.get(f"/runs/{run}/file")) == (403, "run-private")
    assert room.synod.runs.hub.viewers[viewer.sid].run == ""
    assert browser(room.app).get(f"{url}/api/v1/nodes").status_code == 403
    assert room.synod.classroom.audience._class_session().run == reader.get("/class").json["screen"] != run
    assert reads(student, copy)


def test_failed_join_with_another_token_does_not_escape_a_withdrawal(room: Class) -> None:
    student, run = room.join(), new_run(room.lecturer)
    own = student.sandbox()
    embed = student.get(f"/runs/{own}/embed").json["token"]
    student.client.delete(f"{API}/runs/{own}")
    room.show(run)
    viewer = room.socket(student)
    assert [viewer.emit("join", run=run), viewer.emit("join", run=own, token=embed)] == ["", "run-unknown"]
    assert room.synod.runs.hub.viewers[viewer.sid].scope == ""
    room.withdraw(run)
    assert room.synod.runs.hub.viewers[viewer.sid].run == ""


def test_talk_that_is_saved_under_a_runs_id_is_shown_and_withdrawn_with_it(room: Class, desk: Socket) -> None:
    run, student = new_run(room.lecturer), room.join()
    body = {"revision": 0, "talk": talk_at(1)}
    talk = room.lecturer.client.put(f"{API}/runs/{run}/talk", json=body).json["recording"]
    room.show(run)
    assert reads(student, talk)
    room.withdraw(talk)
    desk.emit("host", run=run, how="present")
    assert [reads(student, one) for one in (run, talk)] == [False, False]


@pytest.mark.slow
def test_student_gets_their_own_experiment_in_place_of_a_withdrawn_one(room: Class) -> None:
    student, path = room.join(), "/experiments/availability/open"
    shared = student.post(path).json["runs"]
    assert room.join().post(path).json["runs"] == shared
    room.withdraw(shared[1])
    own = student.post(path).json["runs"]
    assert [reads(student, run) for run in (shared[1], *own)] == [False, True, True]


@pytest.mark.parametrize(("how", "is_shown"), [("show", True), ("open", False)])
def test_reset_shows_the_new_run_only_while_the_class_is_led_there(
    room: Class, desk: Socket, how, is_shown
) -> None:
    run = new_run(room.lecturer)
    room.show(run)
    desk.emit("host", run=run, how=how)
    successor = room.lecturer.paused(room.lecturer.post(f"/runs/{run}/afresh?replace=true"))
    assert reads(room.join(), successor) == is_shown


@pytest.mark.slow
def test_shared_link_to_a_comparison_outlasts_its_runs_until_it_is_withdrawn(room: Class, reader) -> None:
    lecturer, runs = room.lecturer, room.synod.runs
    sides = lecturer.post(f"/runs/{new_run(lecturer)}/repeat", settings={"heartbeat": "500ms"}).json["runs"]
    path = "/runs/{}/comparison/{}".format(*sides)
    for run in sides:
        assert reader.get(path).status_code == 403
        room.show(run)
    runs.call_in_loop(lambda: runs.registry.discard(sides[1]), run=sides[1])  # It expires.
    assert reader.get(path).json["has_source"] is True
    assert sides[1] in shown(room)
    room.withdraw(sides[1])
    assert reader.get(path).status_code == 403


@pytest.mark.slow
def test_class_does_not_inherit_the_work_on_a_shared_cluster(tmp_path: Path) -> None:
    with running(tmp_path) as app:
        alone = Member(browser(app))
        earlier = alone.paused(alone.get(f"/runs/{app.extensions['synod'].runs.registry.default}"))
        assert alone.post(f"/runs/{earlier}/commands", id="a", command=WRITE).status_code == 201
    with Class(tmp_path) as first:
        assert (reads(first.join(), earlier), reads(first.lecturer, earlier)) == (False, True)
        first.lecturer.post(f"/runs/{first.run}/commands", id="a", command=WRITE)
        run = new_run(first.lecturer)
        first.show(run)
    with Class(tmp_path) as room:
        assert shown(room) == {room.run, run} == {first.run, run}
        room.withdraw(room.run)
        assert reads(room.join(), room.run) is False
        assert shown(room) == {room.join().get("/class").json["screen"], run}
        room.lecturer.post("/class/renew")
        assert reads(room.join(), run) is False
        shared = room.synod.runs.registry.default
    with running(tmp_path):
        pass
    with Class(tmp_path) as later:
        assert reads(later.join(), shared) is False


@pytest.mark.slow
def test_searches_and_measurements_of_the_lecturer_are_private(room: Class, reader: Member) -> None:
    lecturer = room.lecturer
    search = lecturer.post("/searches", scenario="search", seeds=1).json["search"]
    measurement = lecturer.post("/measurements", question="failover", scenario="classroom", seeds=2)
    path = f"/measurements/{measurement.json['measurement']}"
    eventually(lambda: lecturer.get(path).json["state"] == "done", "the measurement is done")
    assert reader.get("/searches").json["searches"] == reader.get("/measurements").json["measurements"] == []
    for private in (f"/searches/{search}", path, f"{path}/exports/csv"):
        assert error(reader.get(private)) == (403, "lecturer-only")


@pytest.mark.parametrize("link", ["watch", "classmate", "wrong"])
def test_no_link_replaces_a_students_identity(room: Class, link: str) -> None:
    student = room.join()
    own, token = student.token, {"watch": WATCH, "classmate": room.join().token}.get(link, link)
    for path in ("/", f"/r/{room.run}", f"/embed/{room.run}", f"/class/{room.code}", "/join"):
        student.client.get(f"{path}?token={token}")
        assert student.token == own, path
    assert student.client.post(f"{API}/class/join?token={token}", json={"code": room.code}).status_code == 200
    assert student.token == own


def test_only_a_participants_latest_connection_votes(room: Class, desk: Socket) -> None:
    run, student = room.lecturer.paused(room.lecturer.post("/runs", scenario="classroom")), room.join()
    room.lecturer.post(f"/runs/{run}/pace", until="8s", speed=100, wait=True)
    assert desk.emit("host", run=run) == desk.emit("ask", question="next-leader") == ""
    old, new = room.socket(student, "/room"), room.socket(student, "/room")
    assert old.emit("attend") == new.emit("attend") == new.emit("vote", option="s3") == ""
    assert old.emit("vote", option="s2") == "vote-superseded"
    assert new.handlers["attend"](new.sid)["you"]["vote"] == "s3"
    assert old.emit("attend") == old.emit("vote", option="s2") == "", "another tab joins again first"
