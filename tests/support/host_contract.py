"""What the services do on every host. A subclass supplies `host`, a `HostClient`."""

from __future__ import annotations

import sqlite3
from contextlib import closing

import pytest

from app.experiments.replay_jobs import digests
from app.scenarios import load_scenario, shipped
from app.scenarios.pasted import read_manifest
from app.server.common.scenario_text import scenario_text, text_of
from tests.patience import eventually
from tests.support.measurements import measured

SCENARIOS = (*shipped(), "classroom:raft", "datacenter:raft")
PODS = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 40
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx, resources: {requests: {cpu: 100m}}}]}
"""


def followed(host, run, query):
    while (response := host.get(f"/runs/{run}/follow?{query}"))["state"] == "replaying":
        pass
    return response


class HostContract:
    def test_viewer_receives_the_effect_of_its_command(self, host):
        run = host.paused_run()
        assert host.emit("join", run=run)["ok"]
        accepted = host.emit("command", run=run, id="kill", command={"type": "kill-node", "node": "s1"})
        assert (
            host.emit("command", run=run, id="kill", command={"type": "kill-node", "node": "s1"}) == accepted
        )
        assert host.emit("pace", run=run, playing=True)["run"]["playing"]
        eventually(lambda: host.head_seq() > accepted["seq"], "a frame follows the command")
        assert host.emit("pace", run=run, playing=False)["ok"]
        assert host.emit("pace", run=run, speed="fast")["refused"]["code"] == "event-malformed"
        assert len(host.get(f"/runs/{run}/entries?type=node-killed")["entries"]) == 1

    @pytest.mark.parametrize("scenario", SCENARIOS)
    def test_digest_is_that_of_this_python(self, host, scenario):
        run, commands = host.paused_run(scenario, 6), []
        victim = "a1" if scenario.endswith("decree") else "s1"
        for command, seconds in (
            ({"type": "kill-node", "node": victim}, 12),
            ({"type": "restart-node", "node": victim}, 20),
        ):
            commands.append({"at_us": host.command(run, **command)["at_us"], "command": command})
            meta = host.play_to(run, seconds)
        expected = digests(scenario_text(scenario), 7, commands, meta["now_us"] + 1, [meta["head_seq"]])
        assert expected["digests"] == {meta["head_seq"]: meta["digest"]}

    def test_large_cluster_is_scheduled_alike_with_and_without_numpy(self, host):
        run = host.post(
            "/runs", scenario="datacenter", settings={"compute_nodes": "60"}, seed=7, playing=False
        )["run"]
        host.play_to(run, 2)
        command = {"type": "submit-manifest", "manifest": read_manifest(PODS)}
        commands = [{"at_us": host.command(run, **command)["at_us"], "command": command}]
        meta, scenario = host.play_to(run, 5), text_of(load_scenario("datacenter", {"compute_nodes": "60"}))
        expected = digests(scenario, 7, commands, meta["now_us"] + 1, [meta["head_seq"]])
        assert expected["digests"] == {meta["head_seq"]: meta["digest"]}
        assert host.get(f"/runs/{run}/balance")["figures"]["bound"] == 40

    def test_branch_and_file_reproduce_their_run(self, host):
        run = host.paused_run()
        host.command(run, type="put-key", client="w1", key="x", value="一")
        meta = host.play_to(run, 4)
        branch = host.post(f"/runs/{run}/branch", at_seq=meta["head_seq"])["run"]
        eventually(lambda: host.get(f"/runs/{branch}")["digest"] == meta["digest"], "the branch is rebuilt")
        opening = host.post("/openings", file=host.download(f"/runs/{run}/file").decode())["opening"]
        opened = host.finished(f"/openings/{opening}")["run"]
        assert host.get(f"/runs/{opened}/replay")["recorded"]
        assert host.post(f"/runs/{opened}/verify")["identical"]
        assert host.play_to(opened, 5)["digest"] == host.play_to(run, 5)["digest"]

    def test_talk_is_recorded_copied_and_opened_from_its_file(self, host):
        talk = {"title": "Mine", "steps": [{"at_us": 1_000_000, "caption": "One"}]}
        made = host.post(f"/runs/{host.paused_run('explore', 3)}/talks", talk=talk)
        copy = host.post(f"/runs/{made['recording']}/talks")["recording"]
        opening = host.post("/openings", file=host.download(f"/runs/{copy}/file").decode())["opening"]
        assert host.get(f"/runs/{host.finished(f'/openings/{opening}')['run']}/talk")["talk"] == made["talk"]

    def test_write_is_followed_with_the_source_of_its_rules(self, host):
        run = host.paused_run("explore:raft", 10)
        seq = host.command(run, type="put-key", client="w1", key="x", value="1")["seq"]
        host.play_to(run, 14)
        assert "def matches(" in str(followed(host, run, f"command={seq}")["sources"])

    def test_other_ending_of_a_write_becomes_a_branch(self, host):
        run = host.paused_run("explore", 10)
        host.command(run, type="partition", groups=[["s1", "s2"], ["s3", "s4", "s5"]])
        seq = host.command(run, type="put-key", client="w1", key="x", value="7", via="s1")["seq"]
        host.play_to(run, 11)
        for node in ("w1", "s1"):
            host.command(run, type="kill-node", node=node)
        host.command(run, type="heal-network")
        host.play_to(run, 18)
        branch = host.post(f"/runs/{run}/alternatives/{seq}/branch")["run"]
        outcomes = [host.get(f"/runs/{one}/summary")["outcomes"][-1] for one in (run, branch)]
        assert {outcome["reason"] for outcome in outcomes} == {"replaced", "recovered"}

    def test_exercise_is_checked(self, host):
        eventually(lambda: host.post("/lessons/a-vote/open")["state"] == "done", "the lesson is open")
        lesson = host.get("/lessons/a-vote")
        step = next(step for step in lesson["steps"] if step["check"])
        run = host.post(f"/runs/{lesson['run']}/branch", at_seq=step["seq"])["run"]
        assert host.get(f"/runs/{run}/exercise")["state"] == "open"
        for goal in step["check"]["goals"]:
            for move in goal["solution"]:
                host.command(run, **move["command"])
        host.post(f"/runs/{run}/pace", playing=True, speed=20)
        eventually(lambda: host.get(f"/runs/{run}/exercise")["state"] == "solved", "the exercise is solved")
        host.post(f"/runs/{run}/pace", playing=False)

    def test_challenge_is_scored(self, host):
        run = host.post("/challenges/two-faults/open")["run"]
        assert host.get(f"/runs/{run}/challenge")["score"]["state"] == "playing"

    def test_measurement_has_the_result_of_this_python(self, host):
        request = {
            "question": "failover",
            "scenario": "datacenter:raft",
            "seeds": 4,
            "settings": {"observe": "1s"},
        }
        path = f"/measurements/{host.post('/measurements', **request)['measurement']}"
        (row,) = host.finished(path)["result"]["rows"]
        assert row["median"] == measured("failover", "datacenter:raft", 4, observe="1s")["rows"][0]["median"]
        assert host.post(f"{path}/open", row=0, seed=1)["run"]

    def test_measurement_shows_progress_and_can_be_cancelled(self, host):
        request = {"question": "failover", "seeds": 5_000, "settings": {"observe": "1s"}}
        path = f"/measurements/{host.post('/measurements', **request)['measurement']}"
        eventually(lambda: host.get(path)["done"], "a trial has finished")
        host.call("DELETE", path)
        status = host.finished(path)
        assert status["state"] == "stopped"
        assert 0 < status["done"] < 5_000

    def test_search_what_if_and_comparison_finish(self, host):
        search = host.post("/searches", switch="prepare-quorum-too-small", seeds=200)["search"]
        what_if = host.post(f"/runs/{host.paused_run()}/futures", count=2, horizon_s=2)["futures"]
        comparison = host.post("/comparisons", profiles=["default", "spread"], until_s=3)["comparison"]
        assert host.finished(f"/searches/{search}")["violations"] > 0
        assert len(host.finished(f"/futures/{what_if}")["outcomes"]) == 2
        assert host.finished(f"/comparisons/{comparison}")["state"] == "done"

    def test_every_export_is_written(self, host):
        run = host.paused_run("datacenter", 2)
        host.command(run, type="submit-manifest", manifest=PODS)
        host.command(run, type="put-key", client="w1", key="x", value="1")
        host.play_to(run, 3)
        for export in host.get("/exports")["exports"]:
            assert host.download(f"/runs/{run}/exports/{export['file']}")
        with closing(sqlite3.connect(":memory:")) as file:
            file.deserialize(host.download(f"/runs/{run}/exports/run.sqlite"))
            assert file.execute(
                "SELECT value FROM state WHERE kind = 'key' AND field = 'value' AND id = 'x'"
            ).fetchall() == [("1",)]

    def test_errors_are_in_the_language_of_each_request(self, host):
        chinese = host.get("/runs/missing", status=404, language="zh")["error"]
        english = host.get("/runs/missing", status=404)["error"]
        assert chinese["code"] == english["code"] == "run-unknown"
        assert (chinese["sentence"].isascii(), english["sentence"].isascii()) == (False, True)
        assert host.get("/nothing", status=404)["error"]["code"] == "not-found"

    def test_acknowledged_command_survives_a_crash(self, host):
        run = host.paused_run()
        seq = host.command(run, type="kill-node", node="s2")["seq"]
        host.crash()
        (entry,) = host.get(f"/runs/{run}/entries?from_seq={seq}&limit=1")["entries"]
        assert "s2" in str(entry)
        host.play_to(run, 5)
        assert host.post(f"/runs/{run}/verify")["identical"]
