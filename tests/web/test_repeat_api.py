"""Repeating stored runs over REST: results, seeds, long runs, errors and students."""

from __future__ import annotations

import json

import pytest

from app.experiments.repeat.question import Question
from app.runs.info import Origin
from app.server.common.scenario_text import scenario_text
from app.server.repeat import remedies as remedies_module
from tests.support.class_members import Class, Member, error
from tests.support.web_service import deployment, manifest, service
from tests.support.what_if_api import THREE, S, finish, kill, record, remedies, repeat, restart

pytestmark = pytest.mark.slow


def history(member, run):
    return [line["text"] for line in member.get(f"/runs/{run}/summary").json["lines"]]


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
    assert options["suggestions"] == []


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

    restart(app)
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


def test_list_is_tested_without_creating_runs_and_its_row_opens_with_the_same_verdict(app, user):
    run = record(app, 11, (10, kill("s1")))
    count, found = (
        len(user.get("/runs").json["runs"]),
        remedies(user, run, changes=[{"settings": {"compute_nodes": 7}}, {"edit": {"1": {"node": "s2"}}}]),
    )
    first, irrelevant, edited = found["rows"]
    assert found["subject"].startswith("The leader s1 was killed at 10 s, and the cluster had no leader for ")
    assert (first["title"], first["label"], found["summary"]) == ("Halve the election timeout", "Better", "")
    assert (irrelevant["label"], irrelevant["price"]) == ("No clear difference", "1 more machine")
    assert (edited["title"], [row["is_own"] for row in found["rows"]]) == (
        "Kill s2 at 10 s",
        [False, True, True],
    )
    assert len(user.get("/runs").json["runs"]) == count
    assert user.get(f"/runs/{run}/repeat").json["suggestions"][0]["change"] == first["change"]
    restart(app)
    opened = user.get(repeat(user, run, **first["change"], settle=True)[2]).json
    assert (opened["verdict"], opened["figures"][0]["texts"]) == ("better", first["texts"])


def test_draft_ends_with_the_best_tested_remedy_and_reuses_its_seeds(app, user, monkeypatch):
    run = record(app, 16, (10, kill("s1")))
    assert user.get(f"/runs/{run}/draft").json["remedy"] is None
    best, _ = remedies(user, run, None, until_us=11 * S, changes=[{"settings": {"compute_nodes": 7}}])["rows"]
    draft = user.get(f"/runs/{run}/draft").json
    remedy = draft["remedy"]
    assert (remedy["change"], remedy["until_us"], remedy["label"]) == (best["change"], 11 * S, "Better")
    assert user.get(f"/runs/{run}/draft?until_us={9 * S}").json["remedy"] is None, "The crash is not told"
    recording = user.post(f"/runs/{run}/talks", talk=draft["talk"]).json["recording"]
    tested = user.get(f"/runs/{recording}/repeat").json["tested"]
    assert (tested[0], [one["label"] for one in tested]) == (remedy, ["Better", "No clear difference"])

    monkeypatch.setattr("app.server.repeat.results.Results._submit", None)
    path = repeat(user, run, **remedy["change"], until_us=remedy["until_us"], settle=True)[2]
    shown = user.post(path, add_seeds=True).json
    assert (shown["state"], shown["figures"][0]["texts"]) == ("done", best["texts"])
    restart(app)
    assert user.get(f"/runs/{run}/draft").json["remedy"]["change"] == best["change"]


def test_row_states_nothing_that_it_may_take_back(app, user, monkeypatch):
    run, snapshots, describe = record(app, 14, (13, kill("s1"))), [], remedies_module._describe
    require_interest = remedies_module._Inquiry.require_interest

    def observe(inquiry):
        """This is called before every seed."""
        snapshots.append([describe(inquiry, inquiry.baseline, row) for row in inquiry.rows])
        require_interest(inquiry)

    monkeypatch.setattr(remedies_module._Inquiry, "require_interest", observe)
    finished = remedies(user, run, changes=[{"settings": {"compute_nodes": 7}}])["rows"]
    assert any(0 < row["done"] < row["seeds"] for rows in snapshots for row in rows)
    for rows in snapshots:
        for row, last in zip(rows, finished, strict=True):
            for field in ("means", "texts", "verdict", "fate", "label", "sentence", "effects", "price"):
                assert not row[field] or row[field] == last[field], field


def test_list_says_when_nothing_helps(app, user):
    run = record(app, 12, (10, {"type": "isolate-node", "node": "w2"}))
    assert remedies(user, run)["summary"].startswith("None of these")


def test_list_of_a_deleted_run_says_that_it_is_gone(app, user):
    run = record(app, 12, (10, {"type": "kill-node", "node": "s1"}))
    path = f"/runs/{run}/remedies/{user.post(f'/runs/{run}/remedies').json['id']}"
    user.client.delete(f"/api/v1/runs/{run}")
    assert error(user.client.delete(f"/api/v1{path}")) == error(user.get(path)) == (404, "run-unknown")


def test_run_past_the_limit_is_refused_before_the_list_begins(user, two_kills, monkeypatch):
    monkeypatch.setattr("app.experiments.repeat.timing.ENTRIES_MAX", 100)
    response = user.post(f"/runs/{two_kills}/remedies")
    assert error(response) == (422, "repeat-too-long")
    assert "rewind the run" in response.json["error"]["sentence"]


def test_row_about_another_episode_says_so_and_opens_on_it(app, user):
    run = record(app, 26, (10, {"type": "isolate-node", "node": "s1"}))
    number = user.get(f"/runs/{run}/summary").json["episodes"][0]["number"]
    row = next(row for row in remedies(user, run, episode=number)["rows"] if row["subject"] == "Two leaders")
    opened = user.get(repeat(user, run, **row["change"], settle=True, episode=number)[2]).json
    assert (opened["verdict"], opened["figures"][0]["texts"]) == (row["verdict"], row["texts"])
    assert any(from_us <= opened["parts_us"] < to_us for from_us, to_us in opened["periods"][0])


def test_list_stops_when_nobody_waits(app, user, monkeypatch):
    monkeypatch.setattr("app.server.repeat.remedies.ABANDONED_S", -1)
    assert remedies(user, record(app, 12, (9, kill("s1"))))["state"] == "stopped"


@pytest.mark.parametrize("is_long", [False, True])
def test_what_happened_is_the_original(app, user, monkeypatch, is_long):
    monkeypatch.setattr(Question, "is_long", lambda *_: is_long)
    lost = [(90, kill(node)) for node in ("s3", "s4", "s5")]
    run = record(app, 301, *lost, (210, {"type": "heal-everything"}), (300, kill("s2")))
    one, _, path = repeat(user, run, settings={"replicas": 7}, settle=True)
    result, downtime_us = user.get(path).json, user.get(f"/runs/{run}/summary").json["downtime_us"]
    assert (history(user, one), result["shows_original"]) == (history(user, run), True)
    assert (result["figures"][0]["values"], downtime_us // S) == ([[downtime_us], [0]], 120)
    assert [action["at_us"] // S for action in result["actions"][1]] == [90, 90, 90, 210, 300]
    assert [bool(gaps) for gaps in result["gaps"]] == [False, is_long]


def test_link_keeps_its_verdict_and_rebuilds_its_runs(app, user):
    run = record(app, 30, (10, kill("s1")), (20, kill("s2")))
    one, other, path = repeat(user, run, **THREE)
    user.post(path, seeds=10)
    before, histories = finish(user, path), [history(user, side) for side in (one, other)]
    assert user.post(path, seeds=1).json == before
    for side in (one, other):
        assert user.client.delete(f"/api/v1/runs/{side}").status_code < 300
    restart(app)
    assert user.get(path).json == before | {"has_runs": False, "has_source": False}
    assert (before["verdict"], user.get(f"/runs/{other}/comparison/{one}").json["verdict"]) == (
        "worse",
        "better",
    )
    assert [history(user, side) for side in user.post(f"{path}/open").json["runs"]] == histories


def test_same_role_is_the_same_input(app, user):
    runs = [record(app, 12, (10, kill(node))) for node in ("s4", "s5")]
    assert user.get("/runs/{}/comparison/{}".format(*runs)).json["inputs"] == []


def test_only_new_sides_that_are_neither_named_nor_continued_expire(app, user, monkeypatch):
    run, replays = record(app, 9, (8, kill("s2"))), app.extensions["synod"].replays
    request = {"source": run, "until_us": 9 * S, "commands": 1, "change": {"remove": [1]}, "seed": 1}
    origin = Origin("repeat", {"source": run, "run": run, "request": json.dumps(request)})
    released = replays.record("explore", scenario_text("explore"), 1, [], 9 * S, origin)["run"]
    assert user.get(f"/runs/{run}/comparison/{released}").json["change"] == {"remove": [1]}
    unused, named, continued = (repeat(user, run, settings={"replicas": count})[1] for count in (3, 4, 6))
    user.client.put(f"/api/v1/runs/{named}/name", json={"name": "Mine"})
    user.post(f"/runs/{continued}/commands", id="a", command=kill("s1"))
    monkeypatch.setattr("app.server.runs.replays.DETOURS_MAX", 1)
    replays.expire_detours()
    assert [user.get(f"/runs/{one}").status_code for one in (unused, named, continued, released)] == [
        404,
        200,
        200,
        200,
    ]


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


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"edit": {"3": {"node": "s9"}}}, "s9"),
        ({"edit": {"3": {"node": "s2"}}}, "changes nothing"),
        ({"edit": {"2": {"retries": 0}}}, "changes nothing"),
        ({"settings": {"replicas": 5, "scheduler": "default"}}, "changes nothing"),
    ],
)
def test_list_rejects_a_change_that_cannot_have_an_effect(user, website, change, words):
    response = user.post(f"/runs/{website}/remedies", changes=[change])
    assert response.status_code == 422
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


def test_students_share_experiments_and_looking_uses_no_quota(tmp_path):
    with Class(tmp_path, student_runs_max=2) as lecture:
        ana, ben = lecture.join("Ana"), lecture.join("Ben")
        one, other = ana.post("/experiments/security/open").json["runs"]
        assert ben.post("/experiments/security/open").json["runs"] == [one, other]
        ana.post(shared := f"/runs/{one}/comparison/{other}", seeds=8)
        assert finish(ana, shared)["verdict"] == ben.post(shared, seeds=8).json["verdict"] == "better"
        assert [ana.post(f"{shared}/open", seed=seed).status_code for seed in range(7)] == [201] * 7
        assert len(lecture.app.extensions["synod"].runs.archive.runs()) <= 3 + 10
        ana.sandbox()
        assert ana.post("/runs", scenario="explore").status_code == 201
        _, side, path = repeat(ana, one, **THREE)
        assert (
            error(ana.client.put(f"/api/v1/runs/{side}/name", json={"name": "Mine"}))[1] == "student-runs-max"
        )
        assert ben.get(path).status_code == 403
        ana.client.delete(f"/api/v1/runs/{side}")
        assert [member.get(path).status_code for member in (ana, ben)] == [200, 403]
        assert ben.get(f"/runs/{one}/remedies/{remedies(ana, one)['id']}").status_code == 404
        paths = [shared, path, repeat(ana, one, settings={"replicas": 7})[2]]
        assert [ana.post(path, seeds=200).status_code for path in paths] == [202, 202, 409]


def test_comparison_is_listed_with_its_source_and_change(user, two_kills):
    _, changed, _ = repeat(user, two_kills, settings={"replicas": 7})
    listed = {
        one["run"]: [one.get(field) for field in ("source", "change", "protocol", "replicas")]
        for one in user.get("/runs").json["runs"]
    }
    assert listed[two_kills] == ["", None, "multipaxos", 5]
    assert listed[changed] == [two_kills, "7 replicas", "multipaxos", 7]


def test_clear_answer_takes_seven_seeds_unless_more_are_requested(app, user):
    run = record(app, 14, (8, kill("s1")))
    for seeds, count in ((None, 7), (9, 9)):
        [row] = remedies(user, run, seeds)["rows"]
        assert (row["verdict"], row["done"], row["seeds"]) == ("better", count, count)
