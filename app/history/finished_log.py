"""Store the log of a run that was executed elsewhere."""

from __future__ import annotations

from collections.abc import Callable

from msgspec.structs import asdict
from sqlalchemy import insert, update

from app.history.database import Database, query_timeout
from app.history.models import Chunk, Keyframe, Landmark, Run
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
    for table, rows in ((Chunk, chunks), (Keyframe, keyframes), (Landmark, log.landmarks)):
        for start in range(0, len(rows), BATCH_ROWS):
            # The final, durable transaction also synchronises these.
            with query_timeout(), database.relaxed.begin() as connection:
                connection.execute(insert(table).values(run=run), rows[start : start + BATCH_ROWS])
            pause()
    last, size = log.chunks[-1], sum(len(chunk.data) + len(chunk.keyframe) for chunk in log.chunks)
    head = {"head_seq": last.last_seq, "head_us": last.last_us, "digest": last.digest}
    with database.writing() as connection:
        if log.verdicts:
            write_verdicts(connection, run, [verdict_row(run, verdict) for verdict in log.verdicts])
        connection.execute(update(Run).where(Run.run == run).values(**head, bytes=size, state="unloaded"))
