"""Repeating stored runs over REST: results, seeds, long runs, errors and students."""

from __future__ import annotations

import pytest

from app.runs.info import Origin
from app.server.common.scenario_text import scenario_text
from tests.patience import eventually
from tests.support.class_members import Class, Member, error
from tests.support.web_service import deployment, manifest, service

pytestmark = pytest.mark.slow
S = 1_000_000
THREE = {"settings": {"replicas": 3}}


def kill(node):
    return {"type": "kill-node", "node": node}


def record(app, until_s, *actions):
    commands = [{"at_us": at_s * S, "command": command} for at_s, command in actions]
    source = "explore", scenario_text("explore"), 1, commands, until_s * S, Origin("trace", {})
    return app.extensions["synod"].replays.record(*source)["run"]


def repeat(member, run, **change):
    response = member.post(f"/runs/{run}/repeat", **change)
    assert response.status_code == 201, response.text
    one, other = response.json["runs"]
    return one, other, f"/runs/{one}/comparison/{other}"


def finish(member, path):
    eventually(lambda: member.get(path).json["state"] != "running", "the seeds end")
    return member.get(path).json


@pytest.fixture
def user(client):
    return Member(client)


@pytest.fixture(scope="module")
def two_kills(app):
    return record(app, 16, (8, {"type": "together", "commands": [kill("s3"), kill("s5")]}))


@pytest.fixture(scope="module")
def website(app):
    submit = {"type": "submit-manifest", "manifest": manifest(service(), deployment())}
    return record(app, 12, (4, submit), (10, {"type": "set-requests", "service": "web"}), (11, kill("s2")))


def test_options_interpret_the_record(user, two_kills):
    options = user.get(f"/runs/{two_kills}/repeat").json
    assert [(one["text"], one["meaning"]) for one in options["actions"]] == [
        ("kill s3 and s5", "kill a follower ×2")
    ]
    assert len(options["suggestions"]) == 3
    for suggestion in options["suggestions"]:
        assert user.get(repeat(user, two_kills, **suggestion["change"])[2]).json["inputs"]


def test_no_change_gives_the_same_log(user, two_kills):
    one, other, path = repeat(user, two_kills)
    assert user.get(path).json["sentence"].startswith("Both sides have the same cluster and actions")
    difference = user.get(f"/runs/{one}/difference/{other}").json
    assert (one, difference["same"], difference["goes_on"]) == (two_kills, True, "")


def test_verdict_comes_only_from_seeds_which_are_stored_only_when_watched(app, user, two_kills):
    _, other, path = first = repeat(user, two_kills, **THREE)
    count, single = len(user.get("/runs").json["runs"]), user.get(path).json
    assert (single["names"], single["verdict"]) == (["5 replicas", "3 replicas"], None)
    assert single["figures"][0]["values"] == [[0], [user.get(f"/runs/{other}/summary").json["downtime_us"]]]
    assert 8 * S < single["parts_us"] < 16 * S

    app.extensions["synod"].run_comparisons._recent.clear()  # As after a restart.
    user.post(path, seeds=8)
    result = finish(user, path)
    assert (result["done"], result["verdict"], result["change"]) == (8, "worse", THREE)
    assert (repeat(user, two_kills, **THREE), len(user.get("/runs").json["runs"])) == (first, count)
    assert "3 个副本" in user.client.get(f"/api/v1{path}", headers={"Accept-Language": "zh"}).json["sentence"]

    watched = user.post(f"{path}/open", seed=5).json["runs"][1]
    messages = next(row["values"][1][4] for row in result["figures"] if row["name"] == "messages")
    assert user.get(f"/runs/{watched}/summary").json["figures"]["scalability"]["messages"] == messages


def test_action_that_cannot_be_repeated_qualifies_the_verdict(user, two_kills):
    path = repeat(user, two_kills, **THREE, pin=[1])[2]
    user.post(path, seeds=7)
    result = finish(user, path)
    assert result["sentence"].endswith("Not every action could be repeated.")
    assert "s5" in result["notes"][0]


def test_seeds_can_be_cancelled(user, two_kills):
    path = repeat(user, two_kills, remove=[1])[2]
    assert user.post(path, seeds=200).json["state"] == "running"
    assert user.client.delete(f"/api/v1{path}").json["state"] == "stopped"


def test_any_two_runs_are_compared_by_their_inputs(app, user, website):
    safe = deployment(lifecycle={"preStop": {"sleep": {"seconds": 5}}})
    other = record(app, 9, (4, {"type": "submit-manifest", "manifest": manifest(service(), safe)}))
    result = user.get(f"/runs/{website}/comparison/{other}").json
    assert (result["names"], result["until_us"]) == (["no preStop sleep", "a preStop sleep of 5 s"], 9 * S)


def test_quiet_gaps_are_shortened_but_not_while_a_task_runs(app, user):
    task = {"type": "submit-tasks", "count": 1, "duration_ms": 90_000}
    run = record(app, 500, (150, task), (220, kill("s1")))
    one, _, path = repeat(user, run, **THREE)
    result = user.get(path).json
    submitted_us, killed_us = (action["at_us"] for action in result["actions"][0])
    assert (submitted_us, killed_us - submitted_us) == (27 * S, 70 * S)
    assert result["until_us"] < 150 * S
    assert result["notes"][0].startswith("Quiet gaps")
    assert user.get(f"/runs/{one}/summary").json["tasks_finished"] == 1


def test_settling_continues_copies_and_leaves_the_original(user, two_kills):
    runs = two_kills, *repeat(user, two_kills, **THREE, settle=True)[:2]
    assert [user.get(f"/runs/{run}").json["now_us"] for run in runs] == [16 * S, 28 * S, 28 * S]


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"settings": {"replicas": 0}}, "replicas"),
        ({"settings": {"scheduler": "/etc/profile.yaml"}}, "scheduler"),
        ({"settings": {"compute_nodes": 4_000}, "settle": True}, "the limit is 500,000"),
        ({"remove": [9]}, "Its actions are 1, 2 and 3"),
        ({"edit": {"2": {"retries": 99}}}, "retries"),
        ({"edit": {"2": {"retrys": 1}}}, "retrys"),
        ({"edit": {"2": {"type": "heal-network"}}}, "cannot be edited"),
        ({"edit": {"1": {"manifest": "kind: ["}}}, "Action 1"),
        ({"edit": {"3": {"node": "s9"}}}, "s9"),
    ],
)
def test_invalid_change_is_rejected_and_creates_nothing(user, website, change, words):
    count = len(user.get("/runs").json["runs"])
    response = user.post(f"/runs/{website}/repeat", **change)
    assert (response.status_code, len(user.get("/runs").json["runs"])) == (422, count)
    assert words in response.json["error"]["sentence"]


def test_secret_in_an_edited_manifest_stays_out_of_the_comparison(user, website):
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "a"},
        "stringData": {"key": "hunter2"},
    }
    path = repeat(user, website, edit={"1": {"manifest": manifest(service(), secret)}})[2]
    assert "hunter2" not in user.get(path).text


def test_student_owns_the_result_and_has_a_quota(tmp_path):
    with Class(tmp_path, student_runs_max=3) as lecture:
        ana, ben = lecture.join("Ana"), lecture.join("Ben")
        one, other = ana.post("/experiments/security/open").json["runs"]
        paths = [
            f"/runs/{one}/comparison/{other}",
            repeat(ana, one, **THREE)[2],
            f"/runs/{other}/comparison/{one}",
        ]
        assert (ben.get(paths[0]).status_code, ben.post(f"/runs/{one}/repeat").status_code) == (403, 403)
        assert error(ana.post(f"/runs/{one}/repeat", seed=9))[1] == "student-runs-max"
        assert [ana.post(path, seeds=200).status_code for path in paths] == [202, 202, 409]
