"""REST API for entries, keyframes, key events and exports: all views of a run agree."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest
from flask.testing import FlaskClient

from app.vocabulary.state import fold

ACCEPT_MSGPACK = {"Accept": "application/msgpack"}


def head(client: FlaskClient, run: str) -> int:
    seq: int = client.get(f"/api/v1/runs/{run}").get_json()["head_seq"]
    return seq


def entries(client: FlaskClient, run: str, query: str) -> Any:
    return client.get(f"/api/v1/runs/{run}/entries?{query}").get_json()


@pytest.mark.slow
def test_pagination_returns_every_entry_once(client: FlaskClient, run: str) -> None:
    seqs: list[int] = []
    next_seq: int | None = 0
    while next_seq is not None:
        page = entries(client, run, f"from_seq={next_seq}&limit=7")
        seqs += [entry["seq"] for entry in page["entries"]]
        next_seq = page["next"]
    assert seqs == list(range(head(client, run) + 1))


def test_filters_by_type_node_and_time(client: FlaskClient, run: str) -> None:
    everything = entries(client, run, "limit=5000")["entries"]
    sent = entries(client, run, "type=message-sent&limit=5000")["entries"]
    assert sent == [entry for entry in everything if entry["type"] == "message-sent"]
    by_node = entries(client, run, "node=s2&limit=5000")["entries"]
    assert by_node
    assert all("s2" in entry.values() for entry in by_node)
    middle_us = everything[len(everything) // 2]["at_us"]
    late = entries(client, run, f"from_us={middle_us}&limit=5000")["entries"]
    assert late == [entry for entry in everything if entry["at_us"] >= middle_us]
    early = entries(client, run, f"to_us={middle_us}&limit=5000")["entries"]
    assert early == [entry for entry in everything if entry["at_us"] <= middle_us]


def test_msgpack_entries_use_the_wire_format(client: FlaskClient, run: str) -> None:
    response = client.get(f"/api/v1/runs/{run}/entries?from_seq=0&to_seq=4", headers=ACCEPT_MSGPACK)
    assert response.content_type == "application/msgpack"
    wires = msgspec.msgpack.decode(response.data)
    assert [wire[0] for wire in wires] == [0, 1, 2, 3, 4]
    named = entries(client, run, "from_seq=0&to_seq=4")["entries"]
    assert [wire[3][0] for wire in wires] == [entry["type"] for entry in named]


def test_a_keyframe_is_the_fold_of_the_entries_up_to_it(client: FlaskClient, run: str) -> None:
    keyframe = msgspec.msgpack.decode(client.get(f"/api/v1/runs/{run}/keyframe").data)
    state: Any = {}
    response = client.get(
        f"/api/v1/runs/{run}/entries?to_seq={keyframe['seq']}&limit=5000", headers=ACCEPT_MSGPACK
    )
    for wire in msgspec.msgpack.decode(response.data) if keyframe["seq"] >= 0 else []:
        fold(state, wire[4])
    assert {kind: items for kind, items in state.items() if items} == {
        kind: items for kind, items in keyframe["view"].items() if items
    }


def test_state_is_empty_before_the_first_keyframe(client: FlaskClient, run: str) -> None:
    first = msgspec.msgpack.decode(client.get(f"/api/v1/runs/{run}/keyframe?at_us=0").data)
    assert first["seq"] >= -1
    empty = msgspec.msgpack.decode(client.get(f"/api/v1/runs/{run}/keyframe?seq=0").data)
    assert (empty["seq"], empty["view"]) == (-1, {})


def test_landmarks_list_key_events(client: FlaskClient, run: str) -> None:
    response = client.post(
        f"/api/v1/runs/{run}/commands", json={"id": "k", "command": {"type": "kill-node", "node": "s3"}}
    )
    seq = response.get_json()["seq"]
    items = client.get(f"/api/v1/runs/{run}/landmarks").get_json()["landmarks"]
    assert items[0][2] == "run-started"
    killed = [mark for mark in items if mark[2] == "node-killed"]
    assert [(mark[0], mark[3]["node"]) for mark in killed] == [(seq + 1, "s3")]
    by_kind = client.get(f"/api/v1/runs/{run}/landmarks?kind=node-killed").get_json()["landmarks"]
    by_node = client.get(f"/api/v1/runs/{run}/landmarks?node=s3").get_json()["landmarks"]
    assert by_kind == killed
    assert killed[0] in by_node


def test_correct_run_has_no_verdicts(client: FlaskClient, run: str) -> None:
    assert client.get(f"/api/v1/runs/{run}/verdicts").get_json() == {"verdicts": [], "next": None}


def test_unknown_entry_type_is_rejected(client: FlaskClient, run: str) -> None:
    response = client.get(f"/api/v1/runs/{run}/entries?type=message-sent,unicorn")
    assert response.status_code == 422
    assert "unicorn" in response.get_json()["error"]["sentence"]


@pytest.mark.slow
def test_every_listed_export_can_be_downloaded(client: FlaskClient, run: str) -> None:
    listed = client.get("/api/v1/exports").get_json()["exports"]
    assert {export["file"] for export in listed} >= {
        "entries.csv",
        "pods.jsonl",
        "jepsen.edn",
        "perfetto.json",
    }
    for export in listed:
        response = client.get(f"/api/v1/runs/{run}/exports/{export['file']}")
        assert (response.status_code, bool(export["about"])) == (200, True)
        assert response.headers["Content-Disposition"] == f'attachment; filename="{run}-{export["file"]}"'
    rows = client.get(f"/api/v1/runs/{run}/exports/entries.jsonl").text.splitlines()
    assert len(rows) == head(client, run) + 1


def test_unknown_export_is_404(client: FlaskClient, run: str) -> None:
    response = client.get(f"/api/v1/runs/{run}/exports/pods.doc")
    assert response.status_code == 404
    assert response.get_json()["error"]["sentence"].startswith(
        "Unknown export pods.doc. Available exports: entries.csv,"
    )
    assert client.get("/api/v1/runs/none/exports/pods.csv").status_code == 404
