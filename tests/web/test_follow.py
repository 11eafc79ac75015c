"""REST API for following a subject and reading a message."""

import pytest

from app.runs.info import Origin
from app.scenarios import load_scenario
from app.server.common.scenario_text import text_of

SECOND = 1_000_000


@pytest.fixture(scope="module")
def written(app):
    """Record a run that ends while its write is on the way to the leader, and return its path."""
    synod = app.extensions["synod"]
    synod.start()
    write = {"at_us": 10 * SECOND, "command": {"type": "put-key", "client": "w1", "key": "x", "value": "7"}}
    with app.app_context():
        text = text_of(load_scenario("explore"))
        meta = synod.replays.record("explore", text, 3, [write], 10 * SECOND + 1_000, Origin("trace", {}))
    return f"/api/v1/runs/{meta['run']}"


def get(client, path, **query):
    """Repeat a request while the run is being rebuilt or replayed."""
    while True:
        response = client.get(path, query_string=query)
        if "run-not-ready" not in response.text and response.json.get("state") != "replaying":
            return response


def test_steps_continue_beyond_the_end_of_the_run(client, written):
    command = get(client, f"{written}/follow").json["last_command"]
    followed = get(client, f"{written}/follow", command=command).json
    head_seq = client.get(written).json["head_seq"]
    assert [step["code"] for step in followed["steps"] if step["seq"] <= head_seq] == ["sent"]
    assert followed["steps"][-1]["code"] == "learned"
    fields = get(client, f"{written}/messages/{followed['messages'][0]}", at_us=10 * SECOND).json["fields"]
    assert dict(fields)["command"] == {"commands": [["put", "x", "7"]]}


@pytest.mark.parametrize(
    ("path", "query", "status"),
    [
        ("follow", {"node": "s9"}, 404),
        ("follow", {"command": -1}, 422),
        ("messages/1", {"at_us": 9 * SECOND}, 404),
    ],
)
def test_bad_requests_are_rejected(client, written, path, query, status):
    assert get(client, f"{written}/{path}", **query).status_code == status
