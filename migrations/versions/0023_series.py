"""Add the points of each run's series (database format 17).

They are computed with the summary, which is recomputed for the runs of earlier releases.
"""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0023"
down_revision = "0022"
branch_labels = None
depends_on = None


def _run_column() -> sa.Column[str]:
    return sa.Column("run", sa.String(16), sa.ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)


def upgrade() -> None:
    op.create_table(
        "series_seconds",
        _run_column(),
        sa.Column("seq", sa.BigInteger(), primary_key=True, autoincrement=False),
        sa.Column("from_us", sa.BigInteger(), primary_key=True, autoincrement=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("data", sa.LargeBinary(), nullable=False),
        sa.Column("size", sa.Integer(), nullable=False),
    )
    op.create_table(
        "series_minute",
        _run_column(),
        sa.Column("from_us", sa.BigInteger(), primary_key=True, autoincrement=False),
        sa.Column("to_us", sa.BigInteger(), nullable=False),
        sa.Column("seq", sa.BigInteger(), nullable=False),
        sa.Column("data", sa.LargeBinary(), nullable=False),
    )
