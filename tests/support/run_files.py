"""Saving and opening run files over REST."""

from __future__ import annotations

import json
from typing import Any

from flask.testing import FlaskClient

from tests.patience import eventually


def saved(client: FlaskClient, run: str) -> dict[str, Any]:
    """Return a run's file without its recording, so that it is replayed."""
    response = client.get(f"/api/v1/runs/{run}/file?include_recording=false")
    assert response.headers["Content-Disposition"] == f'attachment; filename="{run}.synod"'
    return dict(json.loads(response.text))


def opened(client: FlaskClient, file: Any) -> Any:
    text = file if isinstance(file, str) else json.dumps(file)
    return client.post("/api/v1/files", json={"file": text})


def wait_for_import(client: FlaskClient, response: Any, status: int = 202) -> dict[str, Any]:
    """Poll an import until it ends, check that its progress never decreases, and return its final state."""
    assert response.status_code == status, response.text
    result = [response.get_json()]

    def is_finished() -> bool:
        result.append(client.get(f"/api/v1/openings/{result[0]['opening']}").get_json())
        return bool(result[-1]["state"] != "running")

    eventually(is_finished, "the file is opened")
    progress = [one["reached_ppm"] for one in result]
    assert progress == sorted(progress)
    return dict(result[-1])
