"""Record runs on a test server, and ask "what if?" about them over REST."""

from __future__ import annotations

from app.runs.info import Origin
from app.server.common.scenario_text import scenario_text
from tests.patience import eventually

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


def restart(app):
    """Forget everything that What if keeps in memory."""
    app.extensions["synod"]._create_stored_services()


def remedies(member, run, seeds=10, **body):
    response = member.post(f"/runs/{run}/remedies", seeds=seeds, **body)
    assert response.status_code == 202, response.text
    return finish(member, f"/runs/{run}/remedies/{response.json['id']}")
