"""The cases of the `limits` benchmark that upload a file."""

from __future__ import annotations

import gzip
import json
import tempfile
import time
from pathlib import Path
from typing import Any

from sqlalchemy import update

from app.history.archive import Archive, StoredCommand
from app.history.database import Database
from app.history.models import Run
from tests.bench.limit_cases import CONFIG_MAPS, Client, case, config_map
from tests.docs.limits import LIMITS

ON_REQUEST = ("full-run-file", "full-database-upload")
"""These run only when named. They take minutes, because the run has to execute every write."""
WRITE_BYTES = 1_000_000
WRITE_INTERVAL_US = 100_000


def file_of_writes(client: Client, size: int) -> dict[str, Any]:
    """Return a run file of almost `size` bytes, which repeats a large write under different names."""
    client.start()
    client.post(f"/k8s/{{run}}/{CONFIG_MAPS}", config_map("first-name", {"k": "x" * WRITE_BYTES}))
    file: dict[str, Any] = client.get("/api/v1/runs/{run}/file")
    write = file["commands"][0]
    text = json.dumps(write)
    file["commands"] = [
        json.loads(text.replace("first-name", f"m{n}")) | {"at_us": write["at_us"] + n * WRITE_INTERVAL_US}
        for n in range(size // len(text) - 1)
    ]
    file["until_us"] = file["commands"][-1]["at_us"] + WRITE_INTERVAL_US
    return file


def wait_for_import(client: Client, opening: dict[str, Any]) -> None:
    while opening["state"] == "running":
        time.sleep(0.2)
        opening = client.get(f"/api/v1/openings/{opening['opening']}")
    assert (opening["state"], opening["left_out"]) == ("done", {}), opening


@case
def scenario_file(client: Client) -> None:
    client.start()
    text = json.dumps(client.get("/api/v1/runs/{run}/file")["scenario"])
    padding = "# comment\n" * ((LIMITS["Scenario file, bytes"] - len(text)) // 10)
    client.start(scenario_yaml=padding + text)


@case
def compressed_upload(client: Client) -> None:
    data = b"a,b\r\n" * (LIMITS["Decompressed input file over REST, bytes"] // 5)
    client.send("POST", "/api/v1/texts", 200, body=gzip.compress(data))


@case
def full_run_file(client: Client) -> None:
    file = file_of_writes(client, LIMITS["Run file, bytes"])
    wait_for_import(client, client.post("/api/v1/openings", {"file": json.dumps(file)}, 202))


@case
def database_upload(client: Client) -> None:
    """A tenth of the limit."""
    upload_database(client, LIMITS["Uploaded database, decompressed bytes"] // 10)


@case
def full_database_upload(client: Client) -> None:
    upload_database(client, LIMITS["Uploaded database, decompressed bytes"])


def upload_database(client: Client, size: int) -> None:
    """Upload one run, whose commands fill the database."""
    file = file_of_writes(client, size - 2 * WRITE_BYTES)
    commands = [
        StoredCommand(n, str(n), item["at_us"], n, item["command"])
        for n, item in enumerate(file["commands"], 1)
    ]
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "runs.sqlite"
        database = Database(f"sqlite:///{path}")
        database.upgrade()
        archive = Archive(database, 1 << 62)
        archive.create(
            "uploaded", file["name"], json.dumps(file["scenario"]), file["seed"], file["behaviour"]
        )
        archive.store_commands("uploaded", commands, file["until_us"])
        with database.writing() as connection:
            connection.execute(update(Run).values(head_seq=len(commands), head_us=file["until_us"]))
        database.dispose()
        opening = client.send("POST", "/api/v1/openings/database", 202, body=path.read_bytes())
    wait_for_import(client, opening)
