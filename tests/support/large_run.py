"""Make a stored run large without simulating it."""

from __future__ import annotations

import random

from sqlalchemy import insert, update

from app.history.archive import Archive
from app.history.lineage import insert_rows
from app.history.models import Chunk, Landmark, Operation, Run

CHUNKS_PER_MB, CHUNK_BYTES, ROWS_PER_MB = 40, 25_000, 400


def store_large_run(archive: Archive, run: str, megabytes: int) -> None:
    """Store a run with this much filler in its chunks. It is marked as failed, so that no server resumes it."""
    archive.create(run, "classroom", "{}", 1, "core")
    chunk = {"run": run, "first_us": 0, "last_us": 0, "digest": "", "data": random.randbytes(CHUNK_BYTES)}
    landmark = {"run": run, "at_us": 0, "kind": "node-killed", "node": "s1", "fields": "{}"}
    operation = {
        "number": 0,
        "begun_us": 0,
        "client": "w1",
        "session": "",
        "operation": "get",
        "status": "ok",
    }
    for start in range(0, megabytes * ROWS_PER_MB, ROWS_PER_MB):
        seqs = range(start, start + ROWS_PER_MB)
        with archive.database.relaxed.begin() as connection:
            connection.execute(
                insert(Chunk), [chunk | {"first_seq": n, "last_seq": n} for n in seqs[:CHUNKS_PER_MB]]
            )
            connection.execute(insert(Landmark), [landmark | {"seq": n} for n in seqs])
            insert_rows(connection, run, Operation, [operation | {"seq": n, "begun_seq": n} for n in seqs])
            size = Run.bytes + CHUNKS_PER_MB * CHUNK_BYTES
            connection.execute(update(Run).where(Run.run == run).values(bytes=size, state="failed"))
