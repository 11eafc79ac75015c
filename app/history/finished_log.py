"""Store the log of a run that was executed elsewhere."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from msgspec.structs import asdict
from sqlalchemy import insert, update

from app.history.database import Database, query_timeout
from app.history.models import Chunk, Keyframe, Landmark, Replay, Run
from app.history.recorder import verdict_row, write_verdicts
from app.teaching.recordings.log import RunLog

BATCH_ROWS = 200


def store_log(database: Database, run: str, log: RunLog, pause: Callable[[], None]) -> None:
    """Give a hidden run its log, and reveal it as unloaded. pause: called between transactions."""
    keyframes = [
        {"seq": chunk.last_seq, "at_us": chunk.last_us, "digest": chunk.digest, "data": chunk.keyframe}
        for chunk in log.chunks
        if chunk.keyframe
    ]
    chunks = [{key: value for key, value in asdict(one).items() if key != "keyframe"} for one in log.chunks]
    _insert(database, run, {Chunk: chunks, Keyframe: keyframes, Landmark: log.landmarks}, pause)
    last, size = log.chunks[-1], sum(len(chunk.data) + len(chunk.keyframe) for chunk in log.chunks)
    head = {"head_seq": last.last_seq, "head_us": last.last_us, "digest": last.digest}
    with database.writing() as connection:
        if log.verdicts:
            write_verdicts(connection, run, [verdict_row(run, verdict) for verdict in log.verdicts])
        connection.execute(update(Run).where(Run.run == run).values(**head, bytes=size, state="unloaded"))


def store_recorded_log(
    database: Database,
    run: str,
    rows: dict[Any, list[dict[str, Any]]],
    verdicts: list[dict[str, Any]],
    values: dict[str, Any],
    report: str,
    pause: Callable[[], object],
) -> None:
    """Give a hidden run the log from a file. values: for the run's own row. report: see `models.Replay`."""
    _insert(database, run, rows, pause)
    with database.writing() as connection:
        if verdicts:
            write_verdicts(connection, run, [row | {"run": run} for row in verdicts])
        connection.execute(insert(Replay), {"run": run, "plan": "", "report": report})
        connection.execute(update(Run).where(Run.run == run).values(**values))


def _insert(
    database: Database, run: str, rows_by_table: dict[Any, list[dict[str, Any]]], pause: Callable[[], object]
) -> None:
    for table, rows in rows_by_table.items():
        for start in range(0, len(rows), BATCH_ROWS):
            # The final, durable transaction also synchronises these.
            with query_timeout(), database.relaxed.begin() as connection:
                connection.execute(insert(table).values(run=run), rows[start : start + BATCH_ROWS])
            pause()
