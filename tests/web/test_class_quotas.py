"""Students' quotas: no student can lock out or displace the lecturer or a classmate."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from app.runs.capacity import STUDENT_LIVE_MAX
from app.server.jobs.job import IMPORT
from app.server.jobs.service import JOBS_MAX
from tests.patience import eventually
from tests.support.class_members import Class, Member, error
from tests.support.permissions import API, declared_access

DAY_US = 86_400_000_000
RUNS_MAX = 5
WITHOUT_BACKGROUND_WORK = {
    "DELETE /measurements/<measurement>", "POST /class/answers",
    "DELETE /class/jobs/<job>", "DELETE /openings/<opening>", "DELETE /runs/<run>", "POST /class/name",
    "POST /class/progress", "POST /class/sandbox", "POST /lessons/<lesson>/open", "POST /runs/<run>/commands",
    "POST /runs/<run>/documents", "POST /runs/<run>/open",
    "POST /runs/<run>/pace", "PUT /runs/<run>/name", "PUT /runs/<run>/notes",
    "DELETE /links/<first>/<second>",
}  # fmt: skip
"""These only drive a run in memory, or record a lesson once for everyone."""


@pytest.fixture
def room(tmp_path: Path) -> Iterator[Class]:
    with Class(tmp_path, scenario="intro", student_runs_max=RUNS_MAX, runs_max=12) as started:
        yield started


def new_run(member: Member) -> str:
    created = member.post("/runs", scenario="intro")
    assert created.status_code == 201, created.text
    return str(created.json["run"])


def saved_file(room: Class, until_us: int) -> str:
    return json.dumps(room.lecturer.get(f"/runs/{room.run}/file").json | {"until_us": until_us})


def begin_long_imports(room: Class, student: Member) -> list[str]:
    runs = [student.post("/openings", file=saved_file(room, DAY_US)).json["opening"] for _ in range(JOBS_MAX)]
    eventually(lambda: set(runs) <= set(room.synod.runs.registry.live), "the imports are replaying")
    return runs


def test_every_request_that_starts_work_has_a_quota(room: Class) -> None:
    without_quota = {
        f"{method} {rule.removeprefix(API)}"
        for (method, rule), access in declared_access(room.app).items()
        if access.grant and method != "GET" and not (access.job or access.queues)
    }
    assert without_quota == WITHOUT_BACKGROUND_WORK


def test_student_keeps_a_limited_number_of_runs_and_can_delete_one(room: Class) -> None:
    student, classmate = room.join(), room.join()
    others = {
        new_run(room.lecturer),
        new_run(classmate),
        classmate.paused(classmate.post("/runs", scenario="intro")),
    }
    runs = [new_run(student) for _ in range(RUNS_MAX)]
    assert set(room.synod.runs.registry.live) == {room.run, *others, *runs[-STUDENT_LIVE_MAX:]}
    for path, body in (("/runs", {"scenario": "intro"}), ("/openings", {"file": saved_file(room, 1)})):
        assert error(student.post(path, **body)) == (409, "student-runs-max")
    assert classmate.client.delete(f"{API}/runs/{runs[0]}").status_code == 403
    room.lecturer.post("/class/projector", run=runs[-1])
    for run in (runs[0], runs[-1]):
        assert student.client.delete(f"{API}/runs/{run}").status_code == 204
        assert student.get(f"/runs/{run}").status_code == 404
        new_run(student)
    assert student.get("/class").json["projected"] == ""


@pytest.mark.slow
def test_students_who_request_the_same_measurement_can_each_list_and_leave_it(room: Class) -> None:
    ana, ben = room.join("Ana"), room.join("Ben")
    request = {"question": "failover", "scenario": "datacenter", "seeds": 5_000}
    (name,) = {student.post("/measurements", **request).json["measurement"] for student in (ana, ben)}

    def listed(student: Member) -> list[str]:
        return [row["measurement"] for row in student.get("/measurements").json["measurements"]]

    assert listed(ana) == listed(ben) == [name]
    assert ana.client.delete(f"/api/v1/measurements/{name}").json["state"] == "stopped"
    assert (listed(ana), ben.get(f"/measurements/{name}").json["state"]) == ([], "running")
    assert ben.client.delete(f"/api/v1/measurements/{name}").status_code == 200
    eventually(lambda: ben.get(f"/measurements/{name}").json["state"] == "stopped", "it stops")


@pytest.mark.slow
def test_full_class_displaces_neither_the_lecturer_nor_a_playing_classmate(tmp_path: Path) -> None:
    with Class(tmp_path, scenario="intro", runs_max=3) as room:
        first, second, third, fourth = (room.join() for _ in range(4))
        kept = {room.run, new_run(room.lecturer), new_run(first)}
        extra, latest = new_run(second), new_run(second)
        kept |= {latest, new_run(third)}
        assert set(room.synod.runs.registry.live) == kept, f"only {extra} makes room"
        assert error(fourth.post("/runs", scenario="intro")) == (409, "too-many-runs")
        kept.add(new_run(room.lecturer))
        assert set(room.synod.runs.registry.live) == kept


@pytest.mark.slow
def test_long_imports_block_only_their_own_student(room: Class) -> None:
    students = [room.join(f"S{number}") for number in range(IMPORT.running_max // JOBS_MAX)]
    runs = [run for student in students for run in begin_long_imports(room, student)]
    student, classmate, small = students[0], room.join(), saved_file(room, 1)
    for method, rule in (route for route, access in declared_access(room.app).items() if access.job):
        path = rule.replace("<run>", runs[0]).replace("<other>", runs[1]).replace("<", "").replace(">", "")
        assert error(student.client.open(path, method=method, json={})) == (409, "student-jobs-max"), rule
    for member in (classmate, room.lecturer):
        opening = member.post("/openings", file=small).json["opening"]
        eventually(lambda: member.get(f"/openings/{opening}").json["state"] == "done", "the file is open")  # noqa: B023
    jobs = room.row("S0")["jobs"]
    assert [job["kind"] for job in jobs] == ["import"] * JOBS_MAX
    assert classmate.get("/class/jobs").json["jobs"] == []
    assert error(classmate.client.delete(f"{API}/class/jobs/{jobs[0]['job']}")) == (404, "job-unknown")
    assert room.lecturer.client.delete(f"{API}/class/jobs/{jobs[0]['job']}").status_code == 204
    assert student.post("/files", file=small).status_code == 201
    eventually(
        lambda: student.get(f"/openings/{runs[0]}").json["state"] == "stopped", "the import has stopped"
    )
    assert student.get(f"/runs/{runs[0]}").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("restart", [False, True])
def test_new_class_stops_the_work_of_the_old_one(room: Class, tmp_path: Path, restart: bool) -> None:
    student = room.join("Ada")
    playing, imports = new_run(student), begin_long_imports(room, student)
    if restart:
        room.synod.stop()
    with Class(tmp_path) if restart else room as current:
        assert len(current.row("Ada")["jobs"]) == JOBS_MAX
        current.lecturer.post("/class/renew")
        eventually(lambda: not any(map(current.synod.runs.archive.get, imports)), "the imports are deleted")
        assert set(current.synod.runs.registry.live) == {current.run}
        assert not current.synod.runs.stored(playing).playing


@pytest.mark.slow
def test_job_ends_with_its_response(room: Class) -> None:
    student = room.join()
    run = student.sandbox()
    for _ in range(JOBS_MAX + 1):
        assert student.get(f"/runs/{run}/exports/events.jsonl").text
        assert student.get(f"/runs/{run}/exports/missing").status_code == 404
    assert student.post(f"/runs/{run}/verify").json["identical"]
    assert student.get("/class/jobs").json["jobs"] == []
