"""Measurements over REST: results, progress, cancelling, storage, exports, trials as runs, and students' limits."""

from __future__ import annotations

import csv
import xml.etree.ElementTree as ET

import pytest

from app.server.experiments import measurement_store
from tests.patience import eventually
from tests.support.class_members import Class, Member, error
from tests.support.measurements import measured
from tests.support.what_if_api import finish
from tests.web.conftest import browser, running

FAILOVER = {"question": "failover", "scenario": "datacenter:raft", "vary": {"replicas": [3, 5]}, "seeds": 8}
FAILOVER["settings"] = {"observe": "1s"}
LONG = {"question": "availability", "seeds": 5_000}


@pytest.fixture
def user(client):
    return Member(client)


def begin(member, **request):
    response = member.post("/measurements", **request)
    assert response.status_code == 202, response.text
    return f"/measurements/{response.json['measurement']}"


def cancel(member, path):
    return member.client.delete(f"/api/v1{path}")


def test_result_is_that_of_the_python_function(user):
    status = finish(user, begin(user, **FAILOVER))
    assert (status["state"], status["done"], status["trials"]) == ("done", 16, 16)
    five = measured("failover", "datacenter:raft", 8, replicas=5, observe="1s")["rows"][0]
    row = status["result"]["rows"][1]
    assert (row["settings"], row["median"], row["interval"]) == (
        {"replicas": "5"},
        five["median"],
        five["interval"],
    )


@pytest.mark.slow
def test_same_request_returns_the_stored_result_in_each_language(user):
    english = finish(user, begin(user, **FAILOVER))
    again = user.client.post("/api/v1/measurements", json=FAILOVER, headers={"Accept-Language": "zh"}).json
    assert (again["measured_at"], again["result"]["rows"]) == (
        english["measured_at"],
        english["result"]["rows"],
    )
    assert again["result"]["title"] != english["result"]["title"]
    assert again["measurement"] in [
        one["measurement"] for one in user.get("/measurements").json["measurements"]
    ]


def test_exports(user):
    path = begin(user, **FAILOVER)
    result = finish(user, path)["result"]
    rows = list(csv.DictReader(user.get(f"{path}/exports/csv").text.lstrip("\ufeff").splitlines()))
    assert [row["setting:replicas"] for row in rows] == ["3", "5"]
    chart = ET.fromstring(user.get(f"{path}/exports/svg").text)
    assert result["chart"]["x"]["label"] in "".join(chart.itertext())


@pytest.mark.slow
def test_slowest_trial_opens_as_a_run_with_the_measured_failover(user):
    path = begin(user, **FAILOVER)
    slowest = finish(user, path)["result"]["rows"][1]["slowest"]
    run = user.post(f"{path}/open", row=1, seed=slowest["seed"]).json["run"]
    eventually(lambda: user.get(f"/runs/{run}").json["rebuilding"] is None, "the run is ready")
    events = user.get(f"/runs/{run}/landmarks").json["landmarks"]
    (killed_us,) = (event[1] for event in events if event[2] == "node-killed")
    later_us = [event[1] - killed_us for event in events if event[2].startswith("leader-")]
    assert round(1e6 * slowest["value"]) in later_us
    assert user.get(f"/runs/{run}").json["playing"] is False


@pytest.mark.parametrize(("row", "seed"), [(2, 1), (0, 0), (0, 9)])
def test_trial_that_was_not_measured_is_not_found(user, row, seed):
    path = begin(user, **FAILOVER)
    finish(user, path)
    assert error(user.post(f"{path}/open", row=row, seed=seed)) == (404, "trial-unknown")


@pytest.mark.parametrize(
    ("changes", "named"),
    [
        ({"question": "speed"}, "question"),
        ({"scenario": "../pyproject.toml"}, "pyproject"),
        ({"vary": {"replicas": [3, 0]}}, "replicas"),
        ({"vary": {"replicsa": [3]}}, "replicsa"),
        ({"settings": {"election_timeout": "soon"}}, "election_timeout"),
        ({"seeds": 10**9}, "seeds"),
    ],
)
def test_invalid_request_names_the_setting(user, changes, named):
    response = user.post("/measurements", **FAILOVER | changes)
    assert response.status_code in (404, 422)
    assert named in response.json["error"]["sentence"]


@pytest.mark.slow
def test_cancelling_keeps_the_finished_trials(user):
    path = begin(user, **LONG)
    eventually(lambda: user.get(path).json["done"] > 0, "a trial finishes")
    assert user.get(path).json["provisional"]["rows"][0]["trials"] > 0
    cancel(user, path)
    status = finish(user, path)
    assert (status["state"], status["result"]["complete"]) == ("stopped", False)
    assert 0 < status["result"]["rows"][0]["trials"] == status["done"] < status["trials"]


@pytest.mark.slow
def test_result_survives_a_restart(tmp_path):
    with running(tmp_path) as app:
        user = Member(browser(app))
        before = finish(user, path := begin(user, **FAILOVER))
    with running(tmp_path) as app:
        assert finish(Member(browser(app)), path) == before


@pytest.mark.slow
def test_student_has_one_measurement_at_a_time_and_owns_its_trials(tmp_path, monkeypatch):
    monkeypatch.setattr(measurement_store, "STUDENT_RESULTS_MAX", 1)
    with Class(tmp_path) as lecture:
        ana, ben = lecture.join("Ana"), lecture.join("Ben")
        kept = begin(lecture.lecturer, **FAILOVER)
        assert error(ana.post("/measurements", **LONG | {"seeds": 5_001})) == (422, "student-trials-max")
        long = begin(ana, **LONG)
        assert error(ana.post("/measurements", **FAILOVER)) == (409, "student-measuring")
        assert error(cancel(ben, long)) == (403, "lecturer-only")
        cancel(ana, long)
        finish(ana, long)

        path = begin(ana, **FAILOVER)
        finish(ana, path)
        run = ana.post(f"{path}/open", seed=1).json["run"]
        assert (ana.get(f"/runs/{run}").status_code, ben.get(f"/runs/{run}").status_code) == (200, 403)
        assert (ana.get(long).status_code, finish(lecture.lecturer, kept)["state"]) == (404, "done")
