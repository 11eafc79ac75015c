"""Continue a summary of another version that cannot be recomputed, because retention has removed entries.

Its reporter's state is unusable. A new reporter takes its totals from the stored rows, and the rest from the cluster state.
"""

from __future__ import annotations

from typing import Any

import msgspec
from sqlalchemy import Connection, func, select

from app.history import models
from app.history.batching import QueryBudget
from app.history.legacy import unversioned_totals
from app.history.reader import Reader
from app.history.summary_rows import episode_from, line_from
from app.world.report.context import Context
from app.world.report.latencies import Latencies
from app.world.report.reporter import Reporter


class Totals(msgspec.Struct):
    """The fields of `Context` that outlive a version. Every later version must be able to decode them."""

    counts: dict[str, int] = {}
    latencies: dict[str, Latencies] = {}
    services: dict[str, dict[str, Any]] = {}
    violated: list[str] = []
    first_leader_us: int | None = None
    led_before_us: int = 0
    first_outage_us: int | None = None


def encode_totals(context: Context) -> str:
    """Return `Summary.totals`."""
    return msgspec.json.encode({name: getattr(context, name) for name in Totals.__struct_fields__}).decode()


def continue_summary(reporter: Reporter, reader: Reader, summary: Any, budget: QueryBudget) -> None:
    """Let a new reporter continue a row of `models.Summary`. What was ongoing ends, unless the state still shows it."""
    context, seq = reporter.context, max(summary.last_seq, summary.kept_seq)
    with reader.database.reading() as connection:
        totals = (
            msgspec.json.decode(summary.totals, type=Totals)
            if summary.version
            else Totals(**unversioned_totals(connection, summary))
        )
        for name, value in msgspec.structs.asdict(totals).items():
            setattr(context, name, value)
        _continue_lines(connection, reporter, summary.run, summary.last_us)
        _continue_episodes(connection, reporter, summary.run, seq, summary.last_us)
    context.partial = True
    cursor = reader.cursor(summary.run, seq, budget=budget)
    if cursor.seq > seq:
        return  # The next update skips to this keyframe.
    counts = dict(context.counts)
    reporter.skip_to(seq, summary.last_us, cursor.state, summary.last_us)
    # No entry was skipped, and the current leader is already listed and counted.
    context.counts |= counts
    reporter.lines = {
        number: line for number, line in reporter.lines.items() if not line or line.kind == "outage"
    }


def _continue_lines(connection: Connection, reporter: Reporter, run: str, at_us: int) -> None:
    table, lines, downtime = models.SummaryLine, reporter.context.lines, reporter.context.downtime
    lines.count = (
        connection.scalar(select(func.max(table.number)).where(table.run == run, table.number > 0)) or 0
    )
    totals = select(table).where(table.run == run, table.kind.in_(("requests", "tasks")))
    lines.totals = {row.code: line_from(row) for row in connection.execute(totals)}
    is_outage = (table.run == run) & (table.kind == "outage")
    length_us = func.coalesce(func.sum(func.coalesce(table.until_us, at_us) - table.at_us), 0)
    downtime.count, downtime.ended_us = map(
        int, connection.execute(select(func.count(), length_us).where(is_outage)).one()
    )
    for row in connection.execute(
        select(table).where(is_outage).order_by(table.number.desc()).limit(1)
    ).all():
        downtime.recent = [line := line_from(row)]
        if line.until_us is None:
            line.until_us, reporter.lines[line.number] = at_us, line


def _continue_episodes(connection: Connection, reporter: Reporter, run: str, seq: int, at_us: int) -> None:
    table, episodes = models.Episode, reporter.context.episodes
    kinds = (
        select(table.kind, func.count(), func.max(table.number)).where(table.run == run).group_by(table.kind)
    )
    for kind, count, number in connection.execute(kinds):
        episodes.counts[kind], episodes.count = count, max(episodes.count, number)
    for episode in map(
        episode_from, connection.execute(select(table).where(table.run == run, table.to_us.is_(None)))
    ):
        if episode.down_since_us is not None:
            episode.cost.downtime_us += at_us - episode.down_since_us
        episode.to_us, episode.end_seq, episode.down_since_us = at_us, seq, None
        reporter.episodes[episode.number] = episode
