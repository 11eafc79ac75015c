"""Add the version of summaries, and episodes, client operations and pods with their views (database format 12).

Existing summaries get version 0, so the server recomputes them and fills the new tables.
"""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0018"
down_revision = "0017"
branch_labels = None
depends_on = None

END_US = "CASE WHEN r.state <> 'failed' AND r.reached_us > r.head_us THEN r.reached_us ELSE r.head_us END"
COUNTS = """failed_requests, unanswered_operations, unanswered_api_requests, failed_tasks, rerun_tasks, stale_reads,
    overwritten_writes, accepted_forgeries"""
RUNS = f"""
    SELECT r.run, r.name, r.scenario, r.seed, r.created_at, {END_US} AS length_us, r.violations,
        r.head_seq - COALESCE(s.last_seq, -1) AS unread_entries {{columns}}
    FROM run r LEFT JOIN summary s ON s.run = r.run {{condition}} WHERE r.state <> 'gone'
"""
# A branch reads the rows up to its fork from its ancestors. CROSS JOIN makes SQLite start with the segments.
SHARED = """
    WITH RECURSIVE segment (run, holder, first_seq, last_seq) AS (
        SELECT run, run, first_seq, 9223372036854775807 FROM run WHERE state <> 'gone'
        UNION ALL
        SELECT s.run, r.parent, s.first_seq, r.forked_at_seq
        FROM segment s JOIN run r ON r.run = s.holder WHERE r.parent IS NOT NULL
    )
    SELECT s.run, t.begun_seq AS seq, {columns} FROM segment s CROSS JOIN {table} t
    WHERE t.run = s.holder AND t.seq BETWEEN s.first_seq AND s.last_seq
"""
VIEWS = {
    "synod_runs": RUNS.format(
        columns=", s.protocol, s.replicas, s.compute_nodes", condition="AND s.version > 0"
    ),
    "synod_episodes": f"""
        SELECT e.run, number, seq, kind, severity, reason, affected, from_us, to_us,
            COALESCE(to_us, {END_US}) - from_us AS length_us, cause_seq, cause_code,
            downtime_us + COALESCE({END_US} - down_since_us, 0) AS downtime_us, {COUNTS}
        FROM episode e JOIN run r ON r.run = e.run
    """,
    "synod_operations": SHARED.format(
        table="operation",
        columns="""client, session, number, operation, key, expected, value, begun_us, ended_us, status, result,
            ended_us - begun_us AS latency_us""",
    ),
    "synod_placements": SHARED.format(
        table="placement",
        columns="""pod, owner, created_us, node, bound_us, attempts, started_us, restarts, phase, finished_us,
            deleted_us, reason""",
    ),
}


def _columns(kind: Any, names: str, nullable: bool = False, **options: Any) -> list[sa.Column[Any]]:
    return [sa.Column(name.strip(), kind, nullable=nullable, **options) for name in names.split(",")]


def _summary_columns() -> list[sa.Column[Any]]:
    return [
        *_columns(sa.BigInteger(), "version, replicas, compute_nodes", server_default="0"),
        *_columns(sa.BigInteger(), "kept_seq", server_default="-1"),
        *_columns(sa.Text(), "totals, protocol", server_default=""),
        *_columns(sa.Boolean(), "partial", server_default=sa.false()),
    ]


def _create(name: str, key: str, *columns: sa.Column[Any]) -> None:
    op.create_table(
        name,
        sa.Column("run", sa.String(16), sa.ForeignKey("run.run", ondelete="CASCADE"), primary_key=True),
        *_columns(sa.Integer(), "size"),
        *_columns(sa.BigInteger(), key, primary_key=True, autoincrement=False),
        *columns,
        sqlite_with_rowid=False,
    )


def upgrade() -> None:
    op.execute("DROP VIEW synod_runs")
    for column in _summary_columns():
        op.add_column("summary", column)
    _create(
        "episode",
        "number",
        *_columns(sa.BigInteger(), f"seq, from_us, downtime_us, {COUNTS}"),
        *_columns(sa.BigInteger(), "to_us, end_seq, down_since_us, cause_seq", nullable=True),
        *_columns(sa.Text(), "kind, severity, reason, affected, details, cause"),
        *_columns(sa.Text(), "cause_code", nullable=True),
    )
    _create(
        "operation",
        "seq, begun_seq",
        *_columns(sa.BigInteger(), "number, begun_us"),
        *_columns(sa.BigInteger(), "ended_us", nullable=True),
        *_columns(sa.Text(), "client, session, operation, status"),
        *_columns(sa.Text(), "key, expected, value, result", nullable=True),
    )
    _create(
        "placement",
        "seq, begun_seq",
        *_columns(sa.BigInteger(), "attempts, restarts"),
        *_columns(
            sa.BigInteger(), "created_us, bound_us, started_us, finished_us, deleted_us", nullable=True
        ),
        *_columns(sa.Text(), "pod, owner, phase"),
        *_columns(sa.Text(), "node, reason", nullable=True),
    )
    for name, query in VIEWS.items():
        op.execute(f"CREATE VIEW {name} AS {query}")
