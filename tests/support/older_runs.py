"""Runs that are stored as if by an older simulation version."""

from __future__ import annotations

from typing import Any

from flask.testing import FlaskClient
from sqlalchemy import update

from app.history.models import Run
from tests.patience import eventually
from tests.support.run_files import opened


def play(client: FlaskClient, run: str) -> str:
    eventually(lambda: client.get(f"/api/v1/runs/{run}").get_json()["rebuilding"] is None, "the run is ready")
    client.post(f"/api/v1/runs/{run}/pace", json={"playing": True, "speed": 20})
    return f"/k8s/{run}"


def new_run(client: FlaskClient) -> str:
    run: str = client.post("/api/v1/runs", json={"scenario": "classroom", "seed": 7}).get_json()["run"]
    play(client, run)
    eventually(
        lambda: client.get(f"/api/v1/runs/{run}").get_json()["now_us"] > 15_000_000, "a leader is elected"
    )
    return run


def pause(client: FlaskClient, run: str) -> dict[str, Any]:
    return dict(client.post(f"/api/v1/runs/{run}/pace", json={"playing": False}).get_json())


def stored_as_older(client: FlaskClient, file: dict[str, Any], **changes: Any) -> str:
    """Return a closed copy of a run, marked with another simulation version."""
    synod, run = client.application.extensions["synod"], opened(client, file).get_json()["run"]
    synod.runs.call_in_loop(
        lambda: synod.runs.registry.close(run) if run in synod.runs.registry.live else None
    )
    with synod.runs.database.writing() as connection:
        connection.execute(update(Run).where(Run.run == run).values(core_version="b0", **changes))
    return str(run)
