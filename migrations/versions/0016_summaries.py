"""Add the summaries of runs, and the documented views.

SQLite cannot rebuild a table that a view uses, so a later migration that does must drop and recreate the views.
"""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0016"
down_revision = "0015"
branch_labels = None
depends_on = None

END_US = "CASE WHEN r.state <> 'failed' AND r.reached_us > r.head_us THEN r.reached_us ELSE r.head_us END"
LINES = "FROM summary_line l JOIN run r ON r.run = l.run"
VIEWS = {
    "synod_events": f"SELECT l.run, l.seq, l.at_us, l.kind, l.code, l.node, l.role, l.text {LINES}",
    "synod_outages": f"""
        SELECT l.run, l.seq, l.at_us, l.until_us, COALESCE(l.until_us, {END_US}) - l.at_us AS length_us, l.code AS cause
        {LINES} WHERE l.kind = 'outage'
    """,
    "synod_runs": f"""
        SELECT r.run, r.name, r.scenario, r.seed, r.created_at, {END_US} AS length_us, r.violations,
            r.head_seq - COALESCE(s.last_seq, -1) AS unread_entries
        FROM run r LEFT JOIN summary s ON s.run = r.run WHERE r.state <> 'gone'
    """,
}


def _required(kind: Any, *names: str) -> list[sa.Column[Any]]:
    return [sa.Column(name, kind, nullable=False) for name in names]


def _run() -> sa.Column[Any]:
    return sa.Column("run", sa.String(16), sa.ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)


def upgrade() -> None:
    op.create_table(
        "summary", _run(), *_required(sa.BigInteger(), "last_seq", "last_us"), *_required(sa.Text(), "state")
    )
    op.create_table(
        "summary_line",
        _run(),
        sa.Column("number", sa.BigInteger(), primary_key=True, autoincrement=False),
        *_required(sa.BigInteger(), "seq", "at_us", "occurrences"),
        sa.Column("until_us", sa.BigInteger()),
        *_required(sa.Text(), "kind", "code", "node", "role", "fields", "text", "words"),
    )
    for name, query in VIEWS.items():
        op.execute(f"CREATE VIEW {name} AS {query}")
