"""What holds for every kind of job: limits, cancellation, timeouts, kept results, and separate workers for students."""

from __future__ import annotations

import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextvars import Context
from unittest.mock import Mock

import pytest

from app.experiments.measure.scalability import SIZES
from app.experiments.workers.jobs import JOBS
from app.history.ownership import Creator, creator
from app.server.common.errors import RefusedError
from app.server.experiments import measurements
from app.server.experiments.measurement_store import MeasurementStore
from app.server.jobs import job as kinds
from app.server.process.threads import ThreadHost
from tests.patience import PATIENCE_S, eventually
from tests.support.class_members import Class, error
from tests.support.permissions import API
from tests.support.pools import ScriptedPool

FAILOVER = {"question": "failover", "settings": {"observe": "1s"}}
KINDS = {
    "measurement": kinds.MEASUREMENT,
    "search": kinds.SEARCH,
    "comparison": kinds.COMPARISON,
    "futures": kinds.WHAT_IF,
    "opening": kinds.IMPORT,
}
"""The field with a job's ID -> its kind."""


class Pools(list):
    """The pools that the server has created. `script` has the arguments of the next ones."""

    script: dict

    def of(self, job):
        return [pool for pool in self if job in pool.jobs]


@pytest.fixture(autouse=True)
def stop_waits_until_jobs_are_saved(monkeypatch):
    monkeypatch.setattr("app.server.jobs.service.CLOSE_S", PATIENCE_S)


@pytest.fixture
def pools(monkeypatch):
    created = Pools()
    created.script = {}

    def pool(_host, _size, interactive=False):
        created.append(ScriptedPool(**created.script))
        return created[-1]

    monkeypatch.setattr(ThreadHost, "pool", pool)
    return created


@pytest.fixture
def room(tmp_path, pools):
    with Class(tmp_path, scenario="explore") as started:
        yield started


def request(room, name, number=0):
    """Request a job that runs until it is stopped."""
    post = room.lecturer.post
    if name == "opening":
        saved = room.lecturer.get(f"/runs/{room.run}/file").json
        return post("/openings", file=json.dumps(saved | {"until_us": 86_400_000_000}))
    return {
        "measurement": lambda: post("/measurements", **FAILOVER, seeds=100 + number),
        "search": lambda: post("/searches"),
        "comparison": lambda: post("/comparisons", profiles=["default", "binpack"]),
        "futures": lambda: post(f"/runs/{room.run}/futures"),
    }[name]()


def path_of(response, name="measurement"):
    assert response.status_code == 202, response.text
    return f"/{({'search': 'searches', 'futures': 'futures'}).get(name, f'{name}s')}/{response.json[name]}"


def ended(member, path):
    eventually(lambda: member.get(path).json["state"] != "running", "the job ends")
    return member.get(path).json


@pytest.mark.sweep
@pytest.mark.parametrize("name", KINDS)
def test_job_beyond_the_limit_is_rejected_until_one_is_cancelled(room, name):
    kind = KINDS[name]
    first, *others = (path_of(request(room, name, number), name) for number in range(kind.running_max))
    assert error(request(room, name, 10)) == (409, kind.limit_code)
    assert room.lecturer.client.delete(API + first).status_code == 200
    assert request(room, name, 10).status_code == 202
    assert ended(room.lecturer, first)["state"] == "stopped"
    assert {room.lecturer.get(path).json["state"] for path in others} == {"running"}


@pytest.mark.sweep
@pytest.mark.parametrize("name", KINDS)
def test_job_stops_at_its_time_limit(room, name, monkeypatch):
    path = path_of(request(room, name), name)
    monkeypatch.setattr(kinds, "TIMEOUT_MIN", 0)
    status = ended(room.lecturer, path)
    assert status["state"] == "stopped"
    assert "time limit" in status["sentence" if name == "opening" else "error"]


@pytest.mark.sweep
@pytest.mark.parametrize("name", [name for name in KINDS if name != "opening"])
def test_job_fails_with_its_workers(room, pools, name):
    pools.script = {"fails": True}
    status = ended(room.lecturer, path_of(request(room, name), name))
    assert (status["state"], "worker" in status["error"]) == ("failed", True)


@pytest.mark.slow
def test_running_job_outlasts_any_number_of_later_ones(room):
    first = path_of(request(room, "futures"), "futures")
    for _ in range(kinds.WHAT_IF.kept + 1):
        room.lecturer.client.delete(API + path_of(request(room, "futures"), "futures"))
    assert room.lecturer.get(first).json["state"] == "running"


@pytest.mark.slow
@pytest.mark.parametrize("event", ["restart", "crash", "failed workers", "full disk"])
def test_finished_trials_survive(room, pools, tmp_path, monkeypatch, event):
    pools.script = {"answers": 1, "fails": event in ("failed workers", "full disk")}
    if event == "full disk":
        monkeypatch.setattr(MeasurementStore, "save", Mock(side_effect=OSError("No space left")))
    if event == "crash":
        monkeypatch.setattr(measurements, "MEASUREMENT", kinds.MEASUREMENT._replace(save_s=0))
    path = path_of(request(room, "measurement"))
    eventually(lambda: room.lecturer.get(path).json["done"] == 1, "a trial finishes")
    if event == "crash":
        store, name = room.synod.measurements, path.rpartition("/")[2]
        eventually(lambda: store.stored(name).result.done == 1, "the trial is stored")
        monkeypatch.setattr(MeasurementStore, "save", lambda *_: None)
    restarts = not pools.script["fails"]
    if restarts:
        room.synod.stop()
    with Class(tmp_path) if restarts else room as current:
        status = ended(current.lecturer, path)
        assert status["state"] == ("stopped" if restarts else "failed")
        assert status["result"]["rows"][0]["trials"] == 1
        assert current.lecturer.get(f"{path}/exports/csv").status_code == 200


@pytest.mark.slow
def test_student_measurement_is_separate_and_listed_and_ends_with_the_class(room, pools):
    path = path_of(room.join("Ana").post("/measurements", **FAILOVER))
    eventually(lambda: pools.of("measure"), "the student's worker is busy")
    pools.script = {"answers": 1}
    own = path_of(room.lecturer.post("/measurements", **FAILOVER, seeds=1))
    assert ended(room.lecturer, own)["state"] == "done"
    assert [pool.low_priority for pool in pools] == [True, False]
    assert [job["kind"] for job in room.lecturer.get("/class/jobs").json["jobs"]] == ["measurement"]
    room.lecturer.post("/class/renew")
    assert ended(room.lecturer, path)["state"] == "stopped"


@pytest.mark.slow
def test_only_a_student_measurement_has_a_budget_of_worker_time(room, pools, monkeypatch):
    monkeypatch.setattr(measurements, "STUDENT_WORKER_MIN", 0)
    pools.script, student = {"answers": 99}, room.join()
    status = ended(student, path_of(student.post("/measurements", **FAILOVER, seeds=4)))
    assert (status["state"], status["done"], "computing time" in status["error"]) == ("stopped", 2, True)
    path = path_of(room.lecturer.post("/measurements", **FAILOVER, seeds=4))
    assert ended(room.lecturer, path)["state"] == "done"


@pytest.mark.slow
def test_opening_a_trial_uses_a_private_worker_that_ends_with_its_job(room, pools):
    pools.script, student = {"answers": 1}, room.join()
    path = path_of(student.post("/measurements", **FAILOVER, seeds=1))
    ended(student, path)
    pools.script = {}
    with ThreadPoolExecutor() as threads:
        opening = threads.submit(student.post, f"{path}/open", seed=1)
        eventually(lambda: pools.of("measure_replay"), "the trial is being replayed")
        (job,) = room.lecturer.get("/class/jobs").json["jobs"]
        room.lecturer.client.delete(f"{API}/class/jobs/{job['job']}")
        assert error(opening.result()) == (409, "job-stopped")
    assert [(pool.jobs, pool.closed) for pool in pools.of("measure_replay")] == [(["measure_replay"], True)]


def test_short_jobs_time_out_and_checks_wait_behind_no_query(room, pools):
    def call(student, job):
        creator.set(Creator(student))
        with pytest.raises(RefusedError, match="No response"):
            room.synod.processes.call(job)

    room.synod.runs.settings = room.synod.settings.model_copy(update={"api_timeout_s": 0.01})
    for student, job in (("ana", "follow"), ("ben", "exercise"), ("ana", "why"), ("", "balance")):
        Context().run(call, student, job)
    assert [pool.jobs for pool in pools] == [["follow", "why"], ["exercise"], ["balance"]]


@pytest.mark.slow
def test_scalability_curve_is_measured_once_and_resumes(tmp_path, pools, monkeypatch):
    measured = []

    def point(storage, compute, **_):
        measured.append((storage, compute))
        if len(measured) == 2:
            pools.script = {}
        return {"storage": storage, "compute": compute}

    monkeypatch.setitem(JOBS, "scalability", point)
    for count in (2, len(SIZES), len(SIZES)):
        pools.script = {"answers": 1}
        with Class(tmp_path, scalability=True) as room:
            eventually(lambda: len(room.synod.scalability()["points"]) == count, "it is measured")  # noqa: B023
            assert room.synod.scalability()["measuring"] is (count < len(SIZES))
    assert measured == list(SIZES)


@pytest.mark.slow
def test_job_table_and_tasks_need_no_processes():
    modules = ("workers.jobs", "workers.tasks", "measure", "search.campaign")
    code = "".join(f"import app.experiments.{name};" for name in modules) + "import sys; print(*sys.modules)"
    loaded = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout
    assert not {"subprocess", "select", "signal", "distributed", "numpy"} & set(loaded.split())


@pytest.mark.parametrize("pool", ["share", "interactive"])
def test_stopped_server_starts_no_worker(room, pools, pool):
    room.synod.stop()
    with pytest.raises(kinds.ServerStoppingError):
        getattr(room.synod.processes, pool)()
    assert pools == []
