"""Add the runs that a class has been shown, and give a timeout no latency (database format 16).

Earlier releases did not record which runs a class had seen, so an upgraded class starts without any.
"""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0022"
down_revision = "0021"
branch_labels = None
depends_on = None

# A branch reads the rows up to its fork from its ancestors. CROSS JOIN makes SQLite start with the segments.
OPERATIONS = """
    WITH RECURSIVE segment (run, holder, first_seq, last_seq) AS (
        SELECT run, run, first_seq, 9223372036854775807 FROM run WHERE state <> 'gone'
        UNION ALL
        SELECT s.run, r.parent, s.first_seq, r.forked_at_seq
        FROM segment s JOIN run r ON r.run = s.holder WHERE r.parent IS NOT NULL
    )
    SELECT s.run, t.begun_seq AS seq, client, session, number, operation, key, expected, value, begun_us, ended_us,
        status, result, {latency} AS latency_us
    FROM segment s CROSS JOIN operation t WHERE t.run = s.holder AND t.seq BETWEEN s.first_seq AND s.last_seq
"""


def _replace_operations(latency: str) -> None:
    is_sqlite = op.get_bind().dialect.name == "sqlite"
    if is_sqlite:
        op.execute("DROP VIEW synod_operations")
    # Replacing a view keeps its grants, and the views that users have built on it.
    query = OPERATIONS.format(latency=latency)
    op.execute(f"CREATE {'' if is_sqlite else 'OR REPLACE'} VIEW synod_operations AS {query}")


def upgrade() -> None:
    op.create_table(
        "shown_run",
        sa.Column(
            "classroom",
            sa.BigInteger(),
            sa.ForeignKey("classroom.number", ondelete="CASCADE"),
            primary_key=True,
        ),
        sa.Column("run", sa.String(16), primary_key=True),
        sa.Column("is_shown", sa.Boolean(), nullable=False),
    )
    _replace_operations("CASE WHEN status <> 'unknown' THEN ended_us - begun_us END")
