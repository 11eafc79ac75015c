"""Charts, diagrams and live slides in the API."""

from __future__ import annotations

import json
from typing import Any

import pytest
from flask.testing import FlaskClient

from app.formats.talk import ACTIONS_MAX
from app.server.common.talk_actions import parse_talk_with_actions

API = "/api/v1"
KILL = {"type": "kill-node", "node": "s1"}
SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "stringData": {"key": "hunter2"}}
SUBMIT_SECRET = {"type": "submit-manifest", "manifest": json.dumps([SECRET])}


def talk_with(**fields: Any) -> dict[str, Any]:
    return {"title": "Mine", "steps": [{"at_us": 0, "caption": "", **fields}]}


@pytest.mark.parametrize(
    "fields",
    [
        {"actions": [KILL]},
        {"actions": []},
        {"diagram": {"span_us": 5}},
        {"chart": {"name": "requests", "scope": "default/web", "span_us": 0}},
    ],
)
def test_kind_of_slide_is_stored(client: FlaskClient, run: str, fields: dict[str, Any]) -> None:
    recording = client.post(f"{API}/runs/{run}/talks", json={"talk": talk_with(**fields)}).get_json()[
        "recording"
    ]
    [step] = client.get(f"{API}/runs/{recording}/talk").get_json()["talk"]["steps"]
    assert fields.items() <= step.items()


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"actions": [{"type": "format-disk"}]}, "not a valid command"),
        ({"actions": [{"type": "kill-node", "node": 3}]}, "not a valid command"),
        ({"actions": [{"type": "together", "commands": [{}]}]}, "not a valid command"),
        ({"actions": [KILL] * (ACTIONS_MAX + 1)}, "actions"),
        ({"actions": [KILL | {"node": "s" * 30_000}]}, "too long"),
        ({"actions": [KILL], "text_only": True}, "only be one of"),
        ({"actions": [SUBMIT_SECRET]}, "Secret"),
        ({"actions": [{"type": "together", "commands": [KILL, SUBMIT_SECRET]}]}, "Secret"),
        ({"actions": [SUBMIT_SECRET | {"manifest": "kind: Secret\nstringData: {key: hunter2}"}]}, "Secret"),
    ],
)
def test_invalid_action_is_rejected(fields: dict[str, Any], problem: str) -> None:
    with pytest.raises(ValueError, match=problem) as error:
        parse_talk_with_actions(talk_with(**fields), 0)
    assert "hunter2" not in str(error.value)


def test_server_rejects_an_action_with_a_secret(client: FlaskClient, run: str) -> None:
    response = client.post(f"{API}/runs/{run}/talks", json={"talk": talk_with(actions=[SUBMIT_SECRET])})
    assert response.status_code == 422
